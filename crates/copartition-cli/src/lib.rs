//! The `copartition` command: it reads arguments, calls the other crates, and prints.
//!
//! A library, so that a fuzz target can call it.

mod args;
mod check_config;
mod choose_key;
mod clients;
mod commands;
mod compare;
mod completions;
mod csv_cell;
mod deprecated;
mod error;
mod explain;
mod find;
mod group;
mod html_page;
mod identify;
mod input;
mod key_forms;
mod keys_for;
mod man;
mod output;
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
mod verify;
mod watch;
mod where_key;

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

use clap::builder::{Resettable, StyledStr};
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ArgMatches, CommandFactory};
use copartition_analysis::escape_invisible;
use copartition_input::Properties;

use crate::commands::{Cli, Command};
use crate::error::{CliError, CliResult};
use crate::input::{has_default_broker, read_properties};
use crate::output::Output;

/// Does what the arguments say, the first of which is the name of the program. `out` gets the answer;
/// notes and errors are on stderr.
pub fn run(given: &[OsString], out: Box<dyn Write>, has_color: bool) -> ExitCode {
    let (arguments, matches) = match parse(given).or_else(|why| with_a_topic(why, given)) {
        Ok(parsed) => parsed,
        Err(why) => return misused(&secret::redact_clap_error(with_better_tip(why, given)), given),
    };
    let words = given.get(1..).unwrap_or_default();
    let command_line =
        secret::redact_command_line(words, &arguments.operands(), arguments.is_redacted());
    let mut out = Output::new(out, has_color, command_line);
    let opened = secret::reject_misplaced_property(given, &matches, parser).and_then(|()| {
        html_page::reject_input_as_page(&matches, parser)?;
        let schemas = arguments.schemas();
        schemas.map_or(Ok(()), |schemas| schemas.open(subjects(&matches), || properties(&matches)))
    });
    let done = opened.and_then(|()| match &arguments.command {
        Command::Where(args) => where_key::run(args, &mut out),
        Command::Explain(args) => explain::run(args, &mut out),
        Command::Key(args) => key_forms::run(args, &mut out),
        Command::Place(args) => place::run(args, &mut out),
        Command::Spread(args) => spread::run(args, &mut out),
        Command::Scan(args) => scan::run(args, &mut out),
        Command::Identify(args) => identify::run(args, &mut out),
        Command::SplitKeys(args) => split_keys::run(args, &mut out),
        Command::Verify(args) => verify::run(args, &mut out),
        Command::Watch(args) => watch::run(args, &mut out),
        Command::KeysFor(args) => keys_for::run(args, &mut out),
        Command::ProbeKeys(args) => keys_for::run_probe_keys(args, &mut out),
        Command::Compare(args) => compare::run(args, &mut out),
        Command::ChooseKey(args) => choose_key::run(args, &mut out),
        Command::Plan(args) => plan::run(args, &mut out),
        Command::Group(args) => group::run(args, &mut out),
        Command::Clients(args) => clients::run(args, &mut out),
        Command::Partitioners(args) => deprecated::partitioners(args, &mut out),
        Command::Settings(args) => settings::run(args, &mut out),
        Command::CheckConfig(args) => check_config::run(args, &mut out),
        Command::Find(args) => find::run(args, &mut out),
        Command::Completions(args) => completions::run(args, Cli::command(), &mut out),
        Command::Man(args) => man::run(args, Cli::command(), &mut out),
    });
    let done = done.and_then(|exit| out.flush().map(|()| exit));
    let cannot_tell = matches!(&done, Err(CliError::Analysis(why)) if why.kind() == copartition_analysis::ErrorKind::CannotTell);
    let text = match done {
        Ok(exit) => return exit,
        // The reader of stdout is gone.
        Err(CliError::StdoutClosed) => return ExitCode::SUCCESS,
        Err(CliError::Message(text)) => text,
        Err(CliError::Analysis(why)) if arguments.is_redacted() => why.redacted().into(),
        Err(CliError::Analysis(why)) => why.to_string(),
    };
    // The output before the error comes first.
    let _ = out.flush();
    stderr::print_note(&text);
    ExitCode::from(if cannot_tell { 3 } else { 2 })
}

/// Returns the parser of the arguments, which knows every command and flag.
pub fn parser() -> clap::Command {
    Cli::command()
}

/// Reads the arguments. `-X` and `-F` need a topic, unless they are for a registry.
fn parse(given: &[OsString]) -> Result<(Cli, ArgMatches), clap::Error> {
    let mut command = Cli::command();
    if given.iter().any(|word| word.as_encoded_bytes().starts_with(b"--schema-registry")) {
        let alone = |arg: Arg| match arg.get_id().as_str() {
            "property" | "command_config" => arg.requires(Resettable::Reset),
            _ => arg,
        };
        command = command.mut_subcommands(|command| command.mut_args(alone));
    }
    deprecated::parse(command, given)
}

/// Reads the properties of `-F` and `-X`, wherever the command has these flags.
fn properties(matches: &ArgMatches) -> CliResult<Properties> {
    let matches = matches.subcommand().map_or(matches, |(_, matches)| matches);
    let file = matches.try_get_one::<OsString>("command_config").ok().flatten();
    let pairs = matches.try_get_many::<String>("property").ok().flatten();
    read_properties(file, pairs.into_iter().flatten())
}

/// Returns the subject of `--subject`, or else that of each topic's keys.
fn subjects(matches: &ArgMatches) -> Vec<String> {
    let matches = matches.subcommand().map_or(matches, |(_, matches)| matches);
    let values = |id| matches.try_get_many::<String>(id).ok().flatten().into_iter().flatten();
    match values("subject").next() {
        Some(subject) => vec![subject.clone()],
        None => {
            values("topic").chain(values("topics")).map(|topic| format!("{topic}-key")).collect()
        }
    }
}

/// Reads the arguments again with `-t` in front of a word that names no file, if a topic is missing or the
/// partition count, which only files need: `copartition identify orders`.
fn with_a_topic(why: clap::Error, given: &[OsString]) -> Result<(Cli, ArgMatches), clap::Error> {
    let is_missing = |flag: &str| match why.get(ContextKind::InvalidArg) {
        Some(ContextValue::Strings(missing)) => missing.iter().any(|it| it.starts_with(flag)),
        _ => false,
    };
    let is_for_a_topic =
        is_missing("--topic") || is_missing("--partitions") && has_default_broker();
    let topics = (2..given.len()).filter(|at| {
        let word = given.get(*at).map(|word| word.to_string_lossy()).unwrap_or_default();
        let is_name = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        is_for_a_topic
            && !word.starts_with('-')
            && word.bytes().all(is_name)
            && !Path::new(&*word).exists()
    });
    let mut parsed = topics.filter_map(|at| {
        let (before, after) = given.split_at_checked(at)?;
        parse(&[before, &["-t".into()], after].concat()).ok()
    });
    parsed.next().ok_or(why)
}

/// clap's tip for an unknown argument is how to pass it as a value. Only a key such as -x is meant so;
/// a whole number is probably the partition count.
fn with_better_tip(mut why: clap::Error, all: &[OsString]) -> clap::Error {
    if let Some(ContextValue::Strings(missing)) = why.get(ContextKind::InvalidArg) {
        let tips = [
            ("--partitions", "the partition count is what `kafka-topics.sh --describe` prints"),
            ("--to", "--to is the partition count after the change; or use --to-partitioner"),
        ];
        let is_missing = |flag| missing.iter().any(|it| it.split(' ').next() == Some(flag));
        let tips = tips.into_iter().filter(|(flag, _)| is_missing(*flag));
        let tips: Vec<StyledStr> = tips.map(|(_, tip)| tip.into()).collect();
        if !tips.is_empty() {
            why.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
        }
        return why;
    }
    let Some(ContextValue::String(given)) = why.get(ContextKind::InvalidArg) else { return why };
    let given = given.clone();
    if why.kind() != ErrorKind::UnknownArgument {
        return why;
    }
    if given.starts_with("--") {
        why.remove(ContextKind::Suggested);
    }
    let arguments = Cli::command();
    let command = all.get(1).and_then(|name| arguments.find_subcommand(name));
    let has_count =
        command.is_some_and(|it| it.get_arguments().any(|it| it.get_short() == Some('n')));
    if has_count && given.bytes().all(|byte| byte.is_ascii_digit()) {
        let tip = StyledStr::from(format!("for {given} partitions, use '-n {given}'"));
        why.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip]));
    }
    why
}

/// Prints the help, or what is wrong with the arguments.
///
/// clap repeats invalid arguments in its message, and one of them may be a key.
fn misused(why: &clap::Error, given: &[OsString]) -> ExitCode {
    let is = |what: fn(&str) -> bool| given.iter().any(|given| what(&given.to_string_lossy()));
    if !why.use_stderr() {
        // For help, a failed write is ignored: the reader may be gone.
        let _ = why.print();
    } else if is(|given| given.starts_with("--redact")) {
        let what = why.kind().as_str().unwrap_or("the arguments are not understood");
        stderr::print_note(&format!("{what} (not shown because of --redact)"));
    } else if is(|given| escape_invisible(given) != given) {
        let text = why.render().to_string();
        text.lines().for_each(|line| eprintln!("{}", escape_invisible(line)));
    } else {
        let _ = why.print();
    }
    ExitCode::from(u8::try_from(why.exit_code()).unwrap_or(2))
}
