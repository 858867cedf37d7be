//! Parses the command line with clap, and improves what clap does with an invalid one.
//!
//! A bare topic name is accepted in place of `-t NAME`. Usage errors get the tips of `tips`, and
//! hide the credentials in a URL and the value of a `NAME=VALUE` argument.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use clap::builder::Resettable;
use clap::error::{ContextKind, ContextValue};
use clap::{ArgMatches, Args, Command, CommandFactory, FromArgMatches};
use copartition_analysis::escape_invisible;

use crate::commands::Cli;
use crate::error::EXIT_ERROR;
use crate::help;
use crate::input::{InputArgs, LIVE_TOPIC_IDS, PROPERTY_IDS, has_default_broker};
use crate::secret::redact_clap_error;
use crate::stderr::print_note;
use crate::tips::improve_tips;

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
