//! Replaces the tips in clap's usage errors. A tip names what does the job, or there is none.
//!
//! clap suggests any name that is spelled roughly like an unknown one, such as `--format` for
//! `--from`. Only the corrections of typos are kept, and usual guesses get tips of their own.

use std::borrow::Cow;
use std::ffi::OsString;
use std::path::Path;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Command, CommandFactory, ValueEnum};

use crate::args::OutputFormat;
use crate::commands::Cli;

/// Required flags, each with the tip that is printed when the flag is missing.
const MISSING_FLAG_TIPS: [(&str, &str); 2] = [
    ("--partitions", "`kafka-topics.sh --describe` prints a topic's partition count"),
    ("--to", "use --to for the new partition count, or --to-partitioner for the new partitioner"),
];

const BROKER_TIP: &str = "for a live topic, use '-b HOST:PORT -t TOPIC'";

/// A name of at least this length may have two typos, and a shorter one only one.
const MIN_LENGTH_FOR_TWO_TYPOS: usize = 7;

/// Adds, replaces or removes the tips in a usage error.
pub(crate) fn improve_tips(error: &mut clap::Error, argv: &[OsString]) {
    keep_corrections(error, ContextKind::InvalidSubcommand, ContextKind::SuggestedSubcommand);
    keep_corrections(error, ContextKind::InvalidArg, ContextKind::SuggestedArg);
    keep_corrections(error, ContextKind::InvalidValue, ContextKind::SuggestedValue);

    let parser = Cli::command();
    let command = argv.get(1).and_then(|name| parser.find_subcommand(name));
    let tips = match command {
        Some(command) => {
            let arguments = argv.iter().skip(2).map(|argument| argument.to_string_lossy());
            CommandLine { command, arguments: arguments.collect() }.find_tips(error)
        }
        None => find_tips_for_unknown_command(error),
    };
    if !tips.is_empty() {
        let tips = tips.into_iter().map(Into::into).collect();
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
    }
}

/// Removes the suggestions of the kind `suggested` that do not correct a typo in what was `typed`.
fn keep_corrections(error: &mut clap::Error, typed: ContextKind, suggested: ContextKind) {
    let mut names = match error.remove(suggested) {
        Some(ContextValue::String(name)) => vec![name],
        Some(ContextValue::Strings(names)) => names,
        _ => return,
    };
    let Some(ContextValue::String(typed)) = error.get(typed) else { return };
    names.retain(|name| is_typo(typed, name));
    if !names.is_empty() {
        error.insert(suggested, ContextValue::Strings(names));
    }
}

/// Returns whether `typed` is `name` with a typo. `--partitons` is one for `--partitions`, but `fix`
/// is none for `find`.
fn is_typo(typed: &str, name: &str) -> bool {
    let [typed, name] = [typed, name].map(|word| word.trim_start_matches('-').to_lowercase());
    let max_typos = if typed.len() >= MIN_LENGTH_FOR_TWO_TYPOS { 2 } else { 1 };
    strsim::osa_distance(&typed, &name) <= max_typos
}

fn find_tips_for_unknown_command(error: &mut clap::Error) -> Vec<String> {
    let Some(ContextValue::String(name)) = error.get(ContextKind::InvalidSubcommand) else {
        return Vec::new();
    };
    let tip = match name.as_str() {
        // The libraries call this function `partition`.
        "partition" | "partitions" => "`copartition where` prints the partition of a key",
        "copy" | "fix" | "repair" => {
            "no command writes to a topic. `copartition identify --details` prints the repair \
             steps, and `python -m copartition.copy` copies a topic"
        }
        _ => return Vec::new(),
    };
    error.remove(ContextKind::SuggestedSubcommand);
    vec![tip.into()]
}

/// A known command, and the arguments after its name.
struct CommandLine<'a> {
    command: &'a Command,
    arguments: Vec<Cow<'a, str>>,
}

impl CommandLine<'_> {
    fn find_tips(&self, error: &mut clap::Error) -> Vec<String> {
        match (error.kind(), error.get(ContextKind::InvalidArg).cloned()) {
            (ErrorKind::MissingRequiredArgument, Some(ContextValue::Strings(missing))) => {
                self.find_tips_for_missing_flags(&missing)
            }
            (ErrorKind::UnknownArgument, Some(ContextValue::String(argument))) => {
                let tip = self.find_tip_for_unknown_argument(&argument);
                if tip.is_some() {
                    error.remove(ContextKind::SuggestedArg);
                }
                // clap suggests passing the argument as a value, which helps with a key such as `-x`.
                let takes_key = ["key", "texts", "name"].iter().any(|id| self.has_operand(id));
                if argument.starts_with("--") || is_flag_of_any_command(&argument) || !takes_key {
                    error.remove(ContextKind::Suggested);
                }
                Vec::from_iter(tip)
            }
            (ErrorKind::ArgumentConflict, Some(ContextValue::String(flag)))
                if flag.starts_with("--topic ")
                    && error.get(ContextKind::PriorArg) == error.get(ContextKind::InvalidArg) =>
            {
                let name = self.command.get_name();
                vec![format!("{name} takes one topic; `copartition scan` checks several")]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the tips for missing flags, which clap lists in the form `--partitions <N>`.
    fn find_tips_for_missing_flags(&self, missing: &[String]) -> Vec<String> {
        let is_missing =
            |flag: &str| missing.iter().any(|usage| usage.split(' ').next() == Some(flag));
        if is_missing("--partitions") && self.has_flag("offset") && self.has_address_as_file() {
            return vec![BROKER_TIP.into()];
        }

        let tips = MISSING_FLAG_TIPS.into_iter().filter(|(flag, _)| is_missing(flag));
        let mut tips: Vec<String> = tips.map(|(_, tip)| tip.into()).collect();
        if is_missing("--partitions") && self.command.get_name() == "where" {
            tips.push(
                "`where` connects to no broker; `copartition find` searches a live topic".into(),
            );
        }
        tips
    }

    fn find_tip_for_unknown_argument(&self, argument: &str) -> Option<String> {
        if let Some(format) = self.find_requested_format(argument) {
            return Some(format!("use '--format {format}'"));
        }
        if argument.parse::<u64>().is_ok() {
            return self.find_tip_for_number(argument);
        }

        let name = self.command.get_name();
        let tip = match (name, argument) {
            ("spread", "--sample" | "--last") => {
                "to read only the newest records, use '--since 1h'"
            }
            (_, "--sample" | "--last") if self.has_flag("offset") => {
                "to read only the last N offsets of each partition, use '-o -N'"
            }
            (_, "--key") if self.has_operand("key") => {
                return Some(format!("the key is an argument: copartition {name} KEY"));
            }
            (_, "--key") if self.has_flag("key_field") => {
                "for the field that has the key, use '--key-field FIELD'"
            }
            ("choose-key", "--key-field") => "for a candidate key, use '--key FIELD'",
            ("plan", "--to-partitions") => "for the new partition count, use '--to N'",
            ("plan", "--from") => "for the current partition count, use '-n N'",
            ("keys-for", "--key-format") => "keys-for makes only text keys",
            ("choose-key", "-b" | "--bootstrap-server" | "-t" | "--topic") => {
                "choose-key reads only files. If a topic's values are JSON, save some with `kcat -C \
                 -e -c 100000 -b HOST:PORT -t TOPIC > events.ndjson`"
            }
            _ if is_address(argument) && self.has_flag("bootstrap_server") => {
                "for the broker, use '-b HOST:PORT'"
            }
            _ => return None,
        };
        Some(tip.into())
    }

    /// Returns the output format that an unknown flag asks for, as `--json` and `-o json` do.
    fn find_requested_format<'a>(&'a self, flag: &'a str) -> Option<&'a str> {
        let format = match flag {
            "-o" | "--output" => self.arguments.iter().skip_while(|word| *word != flag).nth(1)?,
            _ => flag.strip_prefix("--")?,
        };
        let format_flag = self.command.get_arguments().find(|arg| arg.get_id() == "format")?;
        let is_format = OutputFormat::from_str(format, false).is_ok()
            && format_flag.get_possible_values().iter().any(|value| value.get_name() == format);
        is_format.then_some(format)
    }

    /// Names the flag for an unexpected integer, as in `where user-3 6`.
    fn find_tip_for_number(&self, number: &str) -> Option<String> {
        let is_count =
            |word: &Cow<'_, str>| word.starts_with("-n") || word.starts_with("--partitions");
        if self.has_flag("partitions") && !self.arguments.iter().any(is_count) {
            Some(format!("for {number} partitions, use '-n {number}'"))
        } else if self.command.get_name() == "keys-for" {
            Some(format!("for keys on partition {number}, use '--partition {number}'"))
        } else {
            None
        }
    }

    /// Returns whether an argument that is neither a flag's value nor a file looks like a broker.
    fn has_address_as_file(&self) -> bool {
        let mut follows_flag = false;
        self.arguments.iter().any(|word| {
            let is_value = std::mem::replace(&mut follows_flag, word.starts_with('-'));
            !is_value && is_address(word) && !Path::new(word.as_ref()).exists()
        })
    }

    fn has_flag(&self, id: &str) -> bool {
        self.command.get_arguments().any(|arg| arg.get_id() == id)
    }

    fn has_operand(&self, id: &str) -> bool {
        self.command.get_positionals().any(|arg| arg.get_id() == id)
    }
}

/// Returns whether `word` ends like a broker's address: `localhost:9092` does, and `orders` does not.
fn is_address(word: &str) -> bool {
    let port = word.rsplit_once(':').map(|(_, port)| port);
    !word.starts_with('-') && port.is_some_and(|port| port.parse::<u16>().is_ok())
}

/// Returns whether `word` is a short flag such as `-n`, which is then not meant as a key.
fn is_flag_of_any_command(word: &str) -> bool {
    let parser = Cli::command();
    let mut flags = parser.get_subcommands().flat_map(Command::get_arguments);
    flags.any(|flag| flag.get_short().is_some_and(|letter| word == format!("-{letter}")))
}
