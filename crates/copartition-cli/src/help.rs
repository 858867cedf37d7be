//! Configures clap for the two forms of a command's help.
//!
//! `--help` and the manual pages have the doc comments of all arguments. `-h` has a [`Summary`].

mod summaries;

use std::ffi::OsString;

use clap::{Arg, Command};

use self::summaries::{SUMMARIES, Summary};

/// The terminal width that example commands must fit.
const MAX_EXAMPLE_WIDTH: usize = 80;

/// The help of `--details` in the commands that print how to repair a topic.
pub(crate) const REPAIR_DETAILS_HELP: &str = "Print the numbered steps that repair a fault, and \
    more details, such as the totals. docs/health.md explains the steps";

/// Prepares `parser` for the form of help that `argv` may ask for. Parsing is not affected.
///
/// One configuration cannot serve both forms, because clap hides an option's default and possible
/// values either in both or in neither.
pub(crate) fn configure(parser: Command, argv: &[OsString]) -> Command {
    let help_flag = argv.iter().find(|argument| *argument == "-h" || *argument == "--help");
    if help_flag.is_some_and(|flag| flag == "-h") {
        parser.mut_subcommands(summarize)
    } else {
        parser.mut_subcommands(fold_examples)
    }
}

/// Returns a command's line in the list of commands.
pub(crate) fn short_about(name: &str) -> &'static str {
    find_summary(name).map_or("", |summary| summary.about)
}

fn find_summary(name: &str) -> Option<&'static Summary> {
    SUMMARIES.iter().find(|summary| summary.command == name)
}

/// Replaces the help texts of `command` with those of its summary.
fn summarize(command: Command) -> Command {
    let Some(summary) = find_summary(command.get_name()) else { return command };
    let header = *command.get_styles().get_header();
    let name = summary.command;
    let [first, second] = summary.examples;
    let examples = format!(
        "{header}Examples:{header:#}\n  copartition {name} {first}\n  copartition {name} {second}"
    );
    command.about(summary.about).after_help(examples).mut_args(|arg| summarize_arg(arg, summary))
}

fn summarize_arg(arg: Arg, summary: &Summary) -> Arg {
    match summary.arguments.iter().enumerate().find(|(_, (id, _))| arg.get_id() == id) {
        Some((position, (_, text))) => {
            let has_value = arg.get_action().takes_values();
            arg.help(text)
                .help_heading(None)
                .display_order(position)
                .hide_default_value(has_value)
                .hide_possible_values(has_value)
        }
        None => arg.hide_short_help(true),
    }
}

/// Folds the long example commands of `--help`. If clap wrapped them, they could not be pasted.
fn fold_examples(command: Command) -> Command {
    let Some(examples) = command.get_after_help().map(ToString::to_string) else { return command };
    let fold = |line: &str| if line.starts_with("  $ ") { fold_command(line) } else { line.into() };
    command.after_help(examples.lines().map(fold).collect::<Vec<String>>().join("\n"))
}

/// Continues a long shell command on a second line, if possible before a flag or a pipe.
fn fold_command(line: &str) -> String {
    const CONTINUATION: &str = " \\";

    if line.len() > MAX_EXAMPLE_WIDTH
        && let Some(fitting) = line.get(..MAX_EXAMPLE_WIDTH - CONTINUATION.len())
        && let Some(index) = fitting.rfind(" -").max(fitting.rfind(" | ")).or(fitting.rfind(' '))
    {
        let (start, rest) = line.split_at(index);
        return format!("{start}{CONTINUATION}\n     {rest}");
    }
    line.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summaries_have_all_required_arguments_and_no_unknown_ones() {
        for command in crate::parser().get_subcommands() {
            let arguments =
                find_summary(command.get_name()).map_or(&[][..], |summary| summary.arguments);
            assert!(!arguments.is_empty(), "{command} has no summary");
            for (id, _) in arguments {
                assert!(command.get_arguments().any(|arg| arg.get_id() == id), "{command}: {id}");
            }
            for arg in command.get_arguments() {
                let is_needed = arg.is_positional() || arg.is_required_set();
                let is_listed = arguments.iter().any(|(id, _)| arg.get_id() == id);
                assert!(is_listed || !is_needed, "{command}: {}", arg.get_id());
            }
        }
    }
}
