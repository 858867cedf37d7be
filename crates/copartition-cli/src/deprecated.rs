//! Deprecated commands and flags, which existing scripts still use.
//!
//! They are added to the parser just before it runs, so the help, the manual pages and the
//! completions do not list them.
//!
//! | deprecated | replacement |
//! |---|---|
//! | `split`, `doctor`, `moves` | `split-keys`, `check-config`, `plan` |
//! | `partitioners` | `clients` |
//! | `keys-for --probe` | `probe-keys` |
//! | `--most-keys` | `--key-memory` |
//! | `spread --unkeyed` | `spread --unassigned` |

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

/// Parses the command line with `parser`, accepting deprecated names as well as current ones.
pub(crate) fn parse(
    parser: clap::Command,
    argv: &[OsString],
) -> Result<(Cli, ArgMatches), clap::Error> {
    let is_moves_command = argv.get(1).is_some_and(|command| command == "moves");
    let mut parser = add_deprecated_names(parser, is_moves_command);
    let matches = parser.try_get_matches_from_mut(argv)?;

    if let Some(("partitioners", sub_matches)) = matches.subcommand() {
        let command = Command::Partitioners(BasicReportArgs::from_arg_matches(sub_matches)?);
        return Ok((Cli { command }, matches));
    }

    let mut cli = Cli::from_arg_matches(&matches).map_err(|error| error.format(&mut parser))?;
    if let Some((_, sub_matches)) = matches.subcommand() {
        apply_deprecated_flags(&mut cli.command, sub_matches)?;
    }
    Ok((cli, matches))
}

/// Updates a parsed command with the deprecated flags, which its derived parser does not read.
fn apply_deprecated_flags(command: &mut Command, matches: &ArgMatches) -> Result<(), clap::Error> {
    match command {
        Command::SplitKeys(args) => args.max_keys = matches.get_one("most-keys").copied(),
        Command::Compare(args) => args.max_keys = matches.get_one("most-keys").copied(),
        Command::KeysFor(_) if matches.get_flag("probe") => {
            let mut args = ProbeKeysArgs::from_arg_matches(matches)?;
            // `keys-for` prints a table by default, but `probe-keys` prints NDJSON.
            if args.report.format() == OutputFormat::Table {
                args.report.set_format(OutputFormat::Ndjson);
            }
            *command = Command::ProbeKeys(args);
        }
        _ => {}
    }
    Ok(())
}

fn add_deprecated_names(parser: clap::Command, is_moves_command: bool) -> clap::Command {
    let hidden_flag = |name| Arg::new(name).long(name).hide(true);
    let most_keys = hidden_flag("most-keys").value_parser(parse_positive);
    // "name" is the id of `--partitioner`.
    let probe = hidden_flag("probe").action(ArgAction::SetTrue).conflicts_with_all([
        "name",
        "partition",
        "each",
        "prefix",
    ]);
    let partitioners = BasicReportArgs::augment_args(clap::Command::new("partitioners").hide(true))
        .about("List the partitioners. Deprecated: use `clients`");

    parser
        .mut_subcommand("split-keys", |command| command.alias("split").arg(&most_keys))
        .mut_subcommand("compare", |command| command.arg(&most_keys))
        .mut_subcommand("check-config", |command| command.alias("doctor"))
        .mut_subcommand("keys-for", |command| command.arg(probe))
        .mut_subcommand("spread", |command| command.mut_args(add_unkeyed_alias))
        .mut_subcommand("plan", |command| {
            let command = command.alias("moves");
            // Without `-P`, `plan` infers the partitioner from the records, while `moves` assumes
            // the default partitioner.
            if is_moves_command {
                command.mut_arg("name", |arg| arg.default_value(defaults::PARTITIONER))
            } else {
                command
            }
        })
        .subcommand(partitioners)
}

/// Adds the alias `--unkeyed` to `--unassigned`, and returns other arguments unchanged. This is
/// passed to `mut_args`, because `mut_arg` would move the flag to the end of the help.
fn add_unkeyed_alias(arg: Arg) -> Arg {
    if arg.get_id() == "unassigned" { arg.alias("unkeyed") } else { arg }
}

/// A JSON object with the schema version in front of the fields of `content`.
#[derive(Serialize)]
struct Versioned<T> {
    schema: u32,
    #[serde(flatten)]
    content: T,
}

/// The JSON document of the `partitioners` command.
#[derive(Serialize)]
struct PartitionerList {
    partitioners: Vec<PartitionerRow>,
}

/// One partitioner in the output of the `partitioners` command.
#[derive(Serialize)]
struct PartitionerRow {
    partitioner: &'static str,
    keyed: String,
    empty_key: String,
    missing_key: String,
    aliases: &'static [&'static str],
    clients: Vec<ClientSetting>,
}

/// A client's setting that selects a partitioner. The fields are copied from a [`Client`].
#[derive(Serialize)]
struct ClientSetting {
    client: &'static str,
    since: Option<&'static str>,
    until: Option<&'static str>,
    setting: Option<&'static str>,
    written: &'static str,
    default: bool,
}

/// Runs `copartition partitioners`. The table is that of `clients`, but the formats for scripts
/// have their own layout, with one row per partitioner.
pub(crate) fn run_partitioners(args: &BasicReportArgs, output: &mut Output) -> CliResult {
    let rows = PARTITIONERS.iter().map(PartitionerRow::new);
    match args.format() {
        OutputFormat::Table => {
            output.write_report(&list_clients().to_report("", 0), true)?;
        }
        OutputFormat::Json => {
            let content = PartitionerList { partitioners: rows.collect() };
            output.write_json(&Versioned { schema: SCHEMA_VERSION, content })?;
        }
        OutputFormat::Ndjson => {
            for content in rows {
                output.write_ndjson(&Versioned { schema: SCHEMA_VERSION, content })?;
            }
        }
        OutputFormat::Csv => {
            output.write_csv([PartitionerRow::CSV_HEADER])?;
            output.write_csv(rows.map(PartitionerRow::into_csv_cells))?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

impl PartitionerRow {
    const CSV_HEADER: [&str; 6] =
        ["partitioner", "keyed", "empty_key", "missing_key", "aliases", "clients"];

    fn new(partitioner: &Partitioner) -> Self {
        let clients = clients_using(partitioner.name()).map(|client| ClientSetting {
            client: client.name,
            since: client.since,
            until: client.until,
            setting: client.setting_name(),
            written: client.written,
            default: client.default,
        });
        Self {
            partitioner: partitioner.name(),
            keyed: partitioner.keyed().to_string(),
            empty_key: deprecated::policy(&partitioner.empty_key().to_string()),
            missing_key: deprecated::policy(&partitioner.null_key().to_string()),
            aliases: partitioner.aliases(),
            clients: clients.collect(),
        }
    }

    fn into_csv_cells(self) -> [String; 6] {
        let clients: Vec<_> = clients_using(self.partitioner).map(ToString::to_string).collect();
        [
            self.partitioner.into(),
            self.keyed,
            self.empty_key,
            self.missing_key,
            self.aliases.join("; "),
            clients.join("; "),
        ]
    }
}

/// Returns the rows of the client table that use the partitioner with this name.
fn clients_using(partitioner: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |client| client.partitioner == partitioner)
}
