//! The deprecated commands and flags, which scripts still use. Only the parser has them: the help,
//! the manual and the completions do not.

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{Arg, ArgAction, ArgMatches, Args, FromArgMatches};
use copartition::{CLIENTS, Client, PARTITIONERS, Partitioner};
use copartition_analysis::{AnalysisResult, SCHEMA_VERSION, defaults, deprecated, list_clients};
use serde::Serialize;

use crate::args::{BasicReportArgs, OutputFormat, parse_positive};
use crate::commands::{Cli, Command};
use crate::error::CliResult;
use crate::keys_for::ProbeKeysArgs;
use crate::output::Output;

/// Reads the arguments, in their current or their deprecated spelling.
pub(crate) fn parse(
    command: clap::Command,
    given: &[OsString],
) -> Result<(Cli, ArgMatches), clap::Error> {
    let is_moves = given.get(1).is_some_and(|command| command == "moves");
    let mut command = with_old_names(command, is_moves);
    let matches = command.try_get_matches_from_mut(given)?;
    if let Some(("partitioners", own)) = matches.subcommand() {
        let command = Command::Partitioners(BasicReportArgs::from_arg_matches(own)?);
        return Ok((Cli { command }, matches));
    }
    let mut arguments = Cli::from_arg_matches(&matches).map_err(|why| why.format(&mut command))?;
    let Some((_, own)) = matches.subcommand() else { return Ok((arguments, matches)) };
    match &mut arguments.command {
        Command::SplitKeys(args) => args.max_keys = own.get_one("most-keys").copied(),
        Command::Compare(args) => args.max_keys = own.get_one("most-keys").copied(),
        Command::KeysFor(_) if own.get_flag("probe") => {
            let mut args = ProbeKeysArgs::from_arg_matches(own)?;
            if args.report.format.format == OutputFormat::Table {
                args.report.format.format = OutputFormat::Ndjson;
            }
            arguments.command = Command::ProbeKeys(args);
        }
        _ => {}
    }
    Ok((arguments, matches))
}

fn with_old_names(command: clap::Command, is_moves: bool) -> clap::Command {
    let hidden = |name| Arg::new(name).long(name).hide(true);
    let most_keys = hidden("most-keys").value_parser(parse_positive);
    let probe = hidden("probe").action(ArgAction::SetTrue);
    let probe = probe.conflicts_with_all(["name", "partition", "each", "prefix"]);
    command
        .mut_subcommand("split-keys", |it| it.alias("split").arg(&most_keys))
        .mut_subcommand("compare", |it| it.arg(&most_keys))
        .mut_subcommand("check-config", |it| it.alias("doctor"))
        .mut_subcommand("keys-for", |it| it.arg(probe))
        .mut_subcommand("spread", |it| it.mut_args(with_old_flag))
        .mut_subcommand("plan", |it| match is_moves {
            // `plan` finds the partitioner in the records, and `moves` does not.
            true => it.alias("moves").mut_arg("name", |it| it.default_value(defaults::PARTITIONER)),
            false => it.alias("moves"),
        })
        .subcommand(
            BasicReportArgs::augment_args(clap::Command::new("partitioners").hide(true))
                .about("List the partitioners. Deprecated: use `clients`"),
        )
}

/// `mut_arg` would move the flag to the end of the help.
fn with_old_flag(flag: Arg) -> Arg {
    if flag.get_id() == "unassigned" { flag.alias("unkeyed") } else { flag }
}

#[derive(Serialize)]
struct Document<T> {
    schema: u32,
    #[serde(flatten)]
    content: T,
}

#[derive(Serialize)]
struct Table {
    partitioners: Vec<Row>,
}

#[derive(Serialize)]
struct Row {
    partitioner: &'static str,
    keyed: String,
    empty_key: String,
    missing_key: String,
    aliases: &'static [&'static str],
    clients: Vec<Setting>,
}

#[derive(Serialize)]
struct Setting {
    client: &'static str,
    since: Option<&'static str>,
    until: Option<&'static str>,
    setting: Option<&'static str>,
    written: &'static str,
    default: bool,
}

/// `copartition partitioners`, which `clients` replaced.
pub(crate) fn partitioners(args: &BasicReportArgs, out: &mut Output) -> CliResult {
    let rows = PARTITIONERS.iter().map(row);
    match args.format.format {
        OutputFormat::Table => {
            out.write_report(&list_clients().to_report("", 0), true)?;
        }
        OutputFormat::Json => {
            let content = Table { partitioners: rows.collect() };
            out.write_json(&Document { schema: SCHEMA_VERSION, content })?;
        }
        OutputFormat::Ndjson => {
            for content in rows {
                out.write_ndjson(&Document { schema: SCHEMA_VERSION, content })?;
            }
        }
        OutputFormat::Csv => {
            out.write_csv([[
                "partitioner",
                "keyed",
                "empty_key",
                "missing_key",
                "aliases",
                "clients",
            ]])?;
            out.write_csv(rows.map(|row| {
                let clients: Vec<_> = users(row.partitioner).map(ToString::to_string).collect();
                let (aliases, clients) = (row.aliases.join("; "), clients.join("; "));
                [
                    row.partitioner.into(),
                    row.keyed,
                    row.empty_key,
                    row.missing_key,
                    aliases,
                    clients,
                ]
            }))?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn users(partitioner: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |client| client.partitioner == partitioner)
}

fn row(partitioner: &Partitioner) -> Row {
    let clients = users(partitioner.name()).map(|client| Setting {
        client: client.name,
        since: client.since,
        until: client.until,
        setting: client.setting_name(),
        written: client.written,
        default: client.default,
    });
    Row {
        partitioner: partitioner.name(),
        keyed: partitioner.keyed().to_string(),
        empty_key: deprecated::policy(&partitioner.empty_key().to_string()),
        missing_key: deprecated::policy(&partitioner.null_key().to_string()),
        aliases: partitioner.aliases(),
        clients: clients.collect(),
    }
}
