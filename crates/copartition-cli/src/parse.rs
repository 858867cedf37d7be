//! Parses the command line with clap, and improves what clap does with an invalid one.
//!
//! A bare topic name is accepted in place of `-t NAME`. Usage errors get tips that suit this CLI,
//! and hide the credentials in a URL and the value of a `NAME=VALUE` argument.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use clap::builder::{Resettable, StyledStr};
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{ArgMatches, Args, Command, CommandFactory, FromArgMatches};
use copartition_analysis::escape_invisible;

use crate::commands::Cli;
use crate::error::EXIT_ERROR;
use crate::help;
use crate::input::{InputArgs, LIVE_TOPIC_IDS, PROPERTY_IDS, has_default_broker};
use crate::secret::redact_clap_error;
use crate::stderr::print_note;

/// Required flags, each with the tip that is printed when the flag is missing.
const MISSING_FLAG_TIPS: [(&str, &str); 2] = [
    ("--partitions", "`kafka-topics.sh --describe` prints a topic's partition count"),
    ("--to", "use --to for the new partition count, or --to-partitioner for the new partitioner"),
];

/// Parses `argv`, which starts with the program's name.
///
/// A topic may be named without `-t`, as in `copartition identify orders -b localhost:9092`. If
/// parsing fails for lack of a topic, it is retried with `-t` in front of each argument that could
/// be a topic's name. If no attempt succeeds, the first error is returned.
pub(crate) fn parse_command_line(argv: &[OsString]) -> Result<(Cli, ArgMatches), clap::Error> {
    let error = match parse_exactly(argv) {
        Ok(parsed) => return Ok(parsed),
        Err(error) => error,
    };
    if !is_topic_missing(&error) {
        return Err(error);
    }
    // The first two arguments are the program and the command.
    for (index, argument) in argv.iter().enumerate().skip(2) {
        if may_be_topic_name(&argument.to_string_lossy()) {
            let mut with_flag = argv.to_vec();
            with_flag.insert(index, "-t".into());
            if let Ok(parsed) = parse_exactly(&with_flag) {
                return Ok(parsed);
            }
        }
    }
    Err(error)
}

/// Parses `argv` once, without trying to correct it.
fn parse_exactly(argv: &[OsString]) -> Result<(Cli, ArgMatches), clap::Error> {
    let mut parser = help::configure(Cli::command(), argv);
    // `-X` and `-F` normally require a topic, but they can also configure a Schema Registry.
    if argv.iter().any(|argument| argument.as_encoded_bytes().starts_with(b"--schema-registry")) {
        parser = parser.mut_subcommands(allow_properties_without_topic);
    }
    let matches = parser.try_get_matches_from_mut(argv)?;
    let cli = Cli::from_arg_matches(&matches).map_err(|error| error.format(&mut parser))?;
    Ok((cli, matches))
}

/// Changes `command` so that `-X` and `-F` neither require `-t` nor make `-n` optional.
fn allow_properties_without_topic(command: Command) -> Command {
    let has_input_args =
        command.get_groups().any(|group| Some(group.get_id()) == InputArgs::group_id().as_ref());
    command.mut_args(|arg| match arg.get_id().as_str() {
        id if PROPERTY_IDS.contains(&id) => arg.requires(Resettable::Reset),
        "partitions" if has_input_args => arg
            .required_unless_present(Resettable::Reset)
            .required_unless_present_any(LIVE_TOPIC_IDS),
        _ => arg,
    })
}

/// Returns whether adding `-t` could fix `error`.
///
/// That is so if `--topic` is missing. It is also so if `--partitions` is missing, which only files
/// need, provided that a broker is configured outside the command line.
fn is_topic_missing(error: &clap::Error) -> bool {
    let Some(ContextValue::Strings(missing)) = error.get(ContextKind::InvalidArg) else {
        return false;
    };
    let is_missing = |flag: &str| missing.iter().any(|usage| usage.starts_with(flag));
    is_missing("--topic") || (is_missing("--partitions") && has_default_broker())
}

/// Returns whether an argument has only the characters of a Kafka topic name, and is neither a flag
/// nor an existing path. `orders` passes unless such a file exists, and `data/orders` does not.
fn may_be_topic_name(argument: &str) -> bool {
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    !argument.starts_with('-') && argument.bytes().all(is_legal) && !Path::new(argument).exists()
}

/// Prints what clap returned instead of parsed arguments, and returns the exit status. clap treats
/// `--help` and `--version` as errors too.
///
/// A usage error repeats the invalid argument, which may be a password, a key or a terminal control
/// sequence. So the message is redacted or escaped as needed.
pub(crate) fn print_help_or_usage_error(mut error: clap::Error, argv: &[OsString]) -> ExitCode {
    improve_tips(&mut error, argv);
    let error = redact_clap_error(error, argv);

    let arguments = || argv.iter().map(|argument| argument.to_string_lossy());
    let is_help = !error.use_stderr();
    if is_help {
        // A failed write is ignored, because a reader such as `head` may have closed the pipe.
        let _ = error.print();
    } else if arguments().any(|argument| argument.starts_with("--redact")) {
        let summary = error.kind().as_str().unwrap_or("invalid arguments");
        print_note(&format!("{summary} (details are hidden by --redact)"));
    } else if arguments().any(|argument| escape_invisible(&argument) != argument) {
        for line in error.render().to_string().lines() {
            eprintln!("{}", escape_invisible(line));
        }
    } else {
        let _ = error.print();
    }
    ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(EXIT_ERROR))
}

/// Adds, replaces or removes the tips in a usage error.
fn improve_tips(error: &mut clap::Error, argv: &[OsString]) {
    // The libraries call this function `partition`, for which clap would suggest `partitioners`.
    if let Some(ContextValue::String(command)) = error.get(ContextKind::InvalidSubcommand)
        && matches!(command.as_str(), "partition" | "partitions")
    {
        error.insert(ContextKind::SuggestedSubcommand, ContextValue::String("where".into()));
    }

    let tips = match error.get(ContextKind::InvalidArg).cloned() {
        Some(ContextValue::Strings(missing)) => tips_for_missing_flags(&missing, argv),
        Some(ContextValue::String(argument)) if error.kind() == ErrorKind::UnknownArgument => {
            // clap suggests passing an unknown argument as a value. That helps with a key such as
            // `-x`, but an unknown long flag is a typo.
            if argument.starts_with("--") {
                error.remove(ContextKind::Suggested);
            }
            if argument == "--sample"
                && let Some(tip) = tip_for_sample(argv)
            {
                // clap suggests `--sample-keys`, which reads the whole topic.
                error.remove(ContextKind::SuggestedArg);
                vec![tip]
            } else {
                Vec::from_iter(tip_for_stray_number(&argument, argv))
            }
        }
        _ => Vec::new(),
    };
    if !tips.is_empty() {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
    }
}

/// Returns the tips for missing flags, which clap lists in the form `--partitions <N>`.
fn tips_for_missing_flags(missing: &[String], argv: &[OsString]) -> Vec<StyledStr> {
    let is_missing = |flag: &str| missing.iter().any(|usage| usage.split(' ').next() == Some(flag));
    let tips = MISSING_FLAG_TIPS.into_iter().filter(|(flag, _)| is_missing(flag));
    let mut tips: Vec<StyledStr> = tips.map(|(_, tip)| tip.into()).collect();
    if is_missing("--partitions") && argv.get(1).is_some_and(|command| command == "where") {
        tips.push("`where` connects to no broker; `copartition find` searches a live topic".into());
    }
    tips
}

/// Says how a command that has `-o` reads less of a topic. Only `scan` has `--sample`.
fn tip_for_sample(argv: &[OsString]) -> Option<StyledStr> {
    let parser = Cli::command();
    let command = parser.find_subcommand(argv.get(1)?)?;
    if command.get_name() == "spread" {
        return Some("to read only the newest records, use '--since 1h'".into());
    }
    let has_offset_flag = command.get_arguments().any(|arg| arg.get_id() == "offset");
    has_offset_flag.then(|| "to read only the last N offsets of each partition, use '-o -N'".into())
}

/// Suggests `-n` for an unexpected integer, as in `where user-3 6`, if the command has that flag.
fn tip_for_stray_number(argument: &str, argv: &[OsString]) -> Option<StyledStr> {
    let parser = Cli::command();
    let command = parser.find_subcommand(argv.get(1)?)?;
    let has_count_flag = command.get_arguments().any(|arg| arg.get_short() == Some('n'));
    if !has_count_flag || !argument.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    Some(format!("for {argument} partitions, use '-n {argument}'").into())
}
