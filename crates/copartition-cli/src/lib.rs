//! The `copartition` CLI. It parses arguments, calls the other crates, and prints their results.
//! It is a library, so that a fuzz target can call [`run`].
//!
//! # How a command runs
//!
//! 1. `parse` turns the command line into one of the commands in `commands`.
//! 2. The command's own module, such as `verify`, converts its flags to the options of
//!    `copartition-analysis`. Flags that several commands share are in `args` and `schemas`.
//! 3. If the command needs records, `input` reads them from files or from a live topic.
//! 4. `output` prints the result on stdout, and `html_page` writes the page of `--html`.
//!
//! The doc comments on a command's arguments struct and on its fields are its `--help` text. Tests
//! run the examples in its `EXAMPLES` constant. The text of `-h` is in `help`.
//!
//! # Glossary
//!
//! - A **result** is what an analysis returns. It can be printed as JSON, NDJSON or CSV.
//! - A **report** is a result laid out for people, as terminal text or as an HTML **page**.
//! - A **note** is a line on stderr, so that it does not disturb a script that reads stdout.
//! - A **suggested command** is a next step that a report prints. The `to_cli_arguments` methods
//!   format the user's flags for it, so that it can be pasted.
//! - To **redact** is to hide sensitive text. Recognized passwords are always redacted, and keys
//!   are redacted with `--redact`.

#![cfg_attr(
    not(feature = "librdkafka"),
    allow(dead_code, reason = "the flags for live topics are parsed, but not used")
)]

mod args;
mod check_config;
mod choose_key;
mod clients;
mod commands;
mod compare;
mod completions;
mod csv_cell;
mod detached_value;
mod error;
mod explain;
mod find;
mod group;
mod help;
mod html_page;
mod identify;
mod input;
mod key_forms;
mod keys_for;
mod man;
mod output;
mod parse;
mod place;
mod placements;
mod plan;
mod progress;
mod scan;
mod schemas;
mod secret;
mod settings;
mod split_keys;
mod spread;
mod stderr;
mod tips;
mod tombstones;
mod unused_flags;
mod verify;
mod watch;
mod where_key;

use std::ffi::OsString;
use std::io::Write;
use std::process::ExitCode;

use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory};
use copartition_input::Properties;

use crate::commands::{Cli, Command};
use crate::error::{CliError, CliResult, EXIT_ERROR, EXIT_INCONCLUSIVE};
use crate::input::read_properties;
use crate::output::Output;
use crate::stderr::print_note;

/// Runs the CLI, and returns its exit status. `argv` starts with the program's name.
///
/// Results are written to `stdout`. Notes and errors go to the process's stderr.
pub fn run(argv: &[OsString], stdout: Box<dyn Write>, has_color: bool) -> ExitCode {
    let (cli, matches) = match parse::parse_command_line(argv) {
        Ok(parsed) => parsed,
        Err(error) => return parse::print_help_or_usage_error(error, argv),
    };
    let arguments = argv.get(1..).unwrap_or_default();
    let command_line =
        secret::redact_command_line(arguments, &cli.sensitive_operands(), cli.is_redacted());
    let mut output = Output::new(stdout, has_color, command_line);

    let (message, exit_code) = match execute(&cli, &matches, argv, &mut output) {
        Ok(exit_code) => return exit_code,
        Err(CliError::StdoutClosed) => return ExitCode::SUCCESS,
        Err(CliError::Message(message)) => (message, EXIT_ERROR),
        Err(CliError::Analysis(error)) => {
            let exit_code =
                if error.kind().is_inconclusive() { EXIT_INCONCLUSIVE } else { EXIT_ERROR };
            let message =
                if cli.is_redacted() { error.redacted().into() } else { error.to_string() };
            (message, exit_code)
        }
    };
    // Flush first, so that the error appears after any output that was written before it.
    let _ = output.flush();
    print_note(&detached_value::replacement_error(argv).unwrap_or(message));
    ExitCode::from(exit_code)
}

/// Returns the clap parser, which describes every command and flag.
pub fn parser() -> clap::Command {
    Cli::command()
}

/// Does the checks and the setup that all commands share, and then runs the command.
fn execute(cli: &Cli, matches: &ArgMatches, argv: &[OsString], output: &mut Output) -> CliResult {
    secret::reject_misplaced_property(argv, matches, parser)?;
    html_page::reject_input_as_page(matches, parser)?;
    if let Some(schemas) = cli.schemas() {
        let sub_matches = matches.subcommand().map_or(matches, |(_, sub_matches)| sub_matches);
        schemas
            .open(key_subjects(sub_matches), |url| read_registry_properties(sub_matches, url))?;
    }

    unused_flags::print_notes(&cli.command, matches);
    let exit_code = dispatch(&cli.command, output)?;
    output.flush()?;
    Ok(exit_code)
}

fn dispatch(command: &Command, output: &mut Output) -> CliResult {
    match command {
        Command::Where(args) => where_key::run(args, output),
        Command::Explain(args) => explain::run(args, output),
        Command::Key(args) => key_forms::run(args, output),
        Command::Place(args) => place::run(args, output),
        Command::Spread(args) => spread::run(args, output),
        Command::Identify(args) => identify::run(args, output),
        Command::SplitKeys(args) => split_keys::run(args, output),
        Command::Verify(args) => verify::run(args, output),
        Command::KeysFor(args) => keys_for::run(args, output),
        Command::ProbeKeys(args) => keys_for::run_probe_keys(args, output),
        Command::Compare(args) => compare::run(args, output),
        Command::ChooseKey(args) => choose_key::run(args, output),
        Command::Plan(args) => plan::run(args, output),
        Command::Group(args) => group::run(args, output),
        Command::Clients(args) => clients::run(args, output),
        Command::Settings(args) => settings::run(args, output),
        Command::CheckConfig(args) => check_config::run(args, output),
        Command::Find(args) => find::run(args, output),
        #[cfg(feature = "librdkafka")]
        Command::Scan(args) => scan::run(args, output),
        #[cfg(feature = "librdkafka")]
        Command::Watch(args) => watch::run(args, output),
        #[cfg(not(feature = "librdkafka"))]
        Command::Scan(_) | Command::Watch(_) => {
            Err(CliError::Message(input::NO_KAFKA_MESSAGE.into()))
        }
        Command::Completions(args) => completions::run(args, parser(), output),
        Command::Man(args) => man::run(args, parser(), output),
    }
}

/// Reads the properties of `-F`, `-X` and `-b` for the Schema Registry. The flags are looked up by
/// their ids, because commands declare them in different argument groups.
fn read_registry_properties(matches: &ArgMatches, url: &str) -> CliResult<Properties> {
    let file = matches.try_get_one::<OsString>("command_config").ok().flatten();
    let pairs = matches.try_get_many::<String>("property").ok().flatten();
    let mut servers = matches.try_get_one::<String>("bootstrap_server").ok().flatten();
    // The default of `-b` in `where` is only printed, and selects no cluster.
    if servers.is_some()
        && matches.value_source("bootstrap_server") == Some(ValueSource::DefaultValue)
    {
        servers = None;
    }
    read_properties(file, pairs.into_iter().flatten(), servers, Some(url))
}

/// Returns the registry subjects of the keys: the value of `--subject`, or else `TOPIC-key` for
/// each topic.
fn key_subjects(matches: &ArgMatches) -> Vec<String> {
    let values = |id| matches.try_get_many::<String>(id).ok().flatten().into_iter().flatten();
    match values("subject").next() {
        Some(subject) => vec![subject.clone()],
        None => {
            values("topic").chain(values("topics")).map(|topic| format!("{topic}-key")).collect()
        }
    }
}
