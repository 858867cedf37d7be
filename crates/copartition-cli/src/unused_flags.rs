//! Notes about flags that a command accepts, but that have no effect beside its other arguments.
//!
//! They are not errors, so that a script can pass the same flags to several commands. If the records
//! decide whether an option has an effect, the command's report says so instead.

use clap::ArgMatches;
use clap::parser::ValueSource;

use crate::commands::Command;
use crate::stderr::print_note;

/// The flags that only change how keys are shown, in a command that takes no key as an argument.
const KEY_DISPLAY_FLAGS: [&str; 3] = ["--show-key", "--schema-registry", "--key-schema"];

/// Prints a note for each flag on the command line that has no effect on the result.
pub(crate) fn print_notes(command: &Command, matches: &ArgMatches) {
    let Some((_, matches)) = matches.subcommand() else { return };
    let mut flags = FlagCheck { matches, reported: Vec::new() };
    flags.check_command(command);
    flags.check_format(command);
    flags.check_summary(command);

    if flags.is_given("--redact") {
        flags.report(&["--show-key"], "with --redact");
    }
    if flags.is_given("--no-key") {
        flags.report(&["--key-format"], "with --no-key");
    }
    let has_broker = match command {
        Command::Group(args) => args.connection.is_specified(),
        Command::Scan(_) => true,
        _ => flags.is_given("--topic"),
    };
    if !has_broker {
        flags.report(&["--timeout"], "without a broker");
    }
}

/// The flags of one command, and those of them that already have a note.
struct FlagCheck<'a> {
    matches: &'a ArgMatches,
    reported: Vec<&'static str>,
}

impl FlagCheck<'_> {
    /// Reports the flags that the command does not use in any output format.
    fn check_command(&mut self, command: &Command) {
        match command {
            Command::Where(args) if !args.key.is_stdin() => {
                self.report(&["--exact-bytes"], "unless keys are read from stdin");
            }
            Command::Place(_) => {
                let flags = ["--weight-field", "--offset-field", "--value-field", "--key-memory"];
                self.report(&flags, "on place, which prints one partition per row");
                // Without a key field, the partitions help to detect the keys.
                if self.is_given("--key-field") {
                    self.report(&["--partition-field"], "on place: verify checks partitions");
                }
                if !self.is_given("--since") && !self.is_given("--until") {
                    let flags = ["--timestamp-field", "--date-order"];
                    self.report(&flags, "on place without --since or --until");
                }
            }
            Command::Spread(args) => {
                if matches!(self.value("unassigned"), Some("apart" | "round-robin")) {
                    self.report(&["--seed"], "unless --unassigned is sticky or builtin");
                }
                self.report(&["--offset-field"], "on spread");
                if args.counts_only {
                    let flags = ["--key-memory", "--value-field"];
                    self.report(&[&flags[..], &KEY_DISPLAY_FLAGS].concat(), "with --counts-only");
                }
            }
            Command::Identify(_) => self.report(&["--top"], "on identify: split-keys lists keys"),
            Command::Plan(args) if !args.input.is_specified() => {
                let mut flags = args.input.file_flags();
                flags.extend(["--since", "--until", "--sample-keys", "--key-memory", "--top"]);
                flags.extend(KEY_DISPLAY_FLAGS);
                self.report(&flags, "without a file or a topic");
            }
            Command::Compare(_) if self.value("topics").is_none() => {
                self.report(&["--bootstrap-server"], "on the topics of --config");
            }
            Command::Find(args) if args.tombstones => {
                let flags = ["--partitioner", "--key-format", "--details"];
                let selectors = ["--subject", "--schema-id", "--message"];
                self.report(&[flags, selectors, KEY_DISPLAY_FLAGS].concat(), "with --tombstones");
            }
            _ => {}
        }
    }

    /// Reports the flags that the command uses only in other output formats.
    fn check_format(&mut self, command: &Command) {
        let Some(format) = self.value("format") else { return };
        let mut flags = Vec::new();
        if format != "table" {
            flags.push("--details");
        }
        match (command, format) {
            (Command::Place(_), "table") => flags.extend(KEY_DISPLAY_FLAGS),
            (Command::Where(args), "table") if args.key.is_stdin() => flags.push("--show-key"),
            (_, "table") => {}
            (
                Command::SplitKeys(_)
                | Command::Plan(_)
                | Command::ChooseKey(_)
                | Command::Scan(_)
                | Command::Find(_),
                _,
            ) => flags.push("--top"),
            // The page shows what the remaining flags select.
            _ if self.is_given("--html") => {}
            (Command::Spread(_), "csv") | (Command::Compare(_), "csv" | "ndjson") => {
                flags.push("--top")
            }
            (Command::Identify(_), _) => {
                flags.push("--all");
                if format == "csv" {
                    flags.push("--by");
                }
            }
            _ => {}
        }
        let condition = format!("with --format {format}");
        self.report(&flags, &condition);
    }

    /// Reports `--top` if the list that it limits is in the details, and those are not shown.
    fn check_summary(&mut self, command: &Command) {
        let is_list_in_details = match command {
            Command::Plan(_) => true,
            // A limit of 0 also removes the example from the summary.
            Command::Verify(args) => args.report.top != Some(0),
            _ => false,
        };
        let shows_details = self.is_given("--details") || self.is_given("--html");
        if is_list_in_details && self.value("format") == Some("table") && !shows_details {
            self.report(&["--top"], "without --details");
        }
    }

    /// Prints that each of `flags` has no effect under `condition`, if it is on the command line.
    fn report(&mut self, flags: &[&'static str], condition: &str) {
        for &flag in flags {
            if self.is_given(flag) && !self.reported.contains(&flag) {
                print_note(&format!("{flag} has no effect {condition}"));
                self.reported.push(flag);
            }
        }
    }

    /// Returns whether the user passed a flag, which the command need not have.
    fn is_given(&self, flag: &str) -> bool {
        let id = match flag {
            "--partitioner" => "name".into(),
            _ => flag.trim_start_matches('-').replace('-', "_"),
        };
        self.matches.ids().any(|present| *present == id)
            && self.matches.value_source(&id) == Some(ValueSource::CommandLine)
    }

    /// Returns the first value of the argument with this id, or else its default.
    fn value(&self, id: &str) -> Option<&str> {
        self.matches.try_get_raw(id).ok()??.next()?.to_str()
    }
}
