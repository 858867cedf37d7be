//! The top-level clap parser: the list of commands, and the help that groups them by purpose.

use std::ffi::OsString;
use std::fmt::Write;

use clap::builder::styling::Styles;
use clap::{Parser, Subcommand};

use crate::args::KeyDisplayArgs;
use crate::check_config::CheckConfigArgs;
use crate::choose_key::ChooseKeyArgs;
use crate::clients::ClientsArgs;
use crate::compare::CompareArgs;
use crate::completions::CompletionsArgs;
use crate::explain::ExplainArgs;
use crate::find::FindArgs;
use crate::group::GroupArgs;
use crate::help::short_about;
use crate::identify::IdentifyArgs;
use crate::key_forms::KeyFormsArgs;
use crate::keys_for::{KeysForArgs, ProbeKeysArgs};
use crate::man::ManArgs;
use crate::place::PlaceArgs;
use crate::plan::PlanArgs;
use crate::scan::ScanArgs;
use crate::schemas::SchemaSourceArgs;
use crate::secret::SensitiveOperands;
use crate::settings::SettingsArgs;
use crate::split_keys::SplitKeysArgs;
use crate::spread::SpreadArgs;
use crate::verify::VerifyArgs;
use crate::watch::WatchArgs;
use crate::where_key::WhereArgs;

/// Compute the partition that each Kafka client chooses for a key, and diagnose partitioning
/// problems in topics. No command ever writes to a topic.
///
/// Exit status: 0 means success, 1 that a problem was found, 2 an error, and 3 "cannot tell" (for
/// example, because there is too little data).
#[derive(Parser)]
#[command(name = "copartition", version, help_template = help_template())]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

// A command's help text is the doc comment of its arguments struct. A doc comment on a variant
// would replace it.
#[derive(Subcommand)]
pub(crate) enum Command {
    Where(WhereArgs),
    Explain(ExplainArgs),
    Key(KeyFormsArgs),
    Place(PlaceArgs),
    Spread(SpreadArgs),
    Scan(ScanArgs),
    Identify(IdentifyArgs),
    SplitKeys(SplitKeysArgs),
    Verify(VerifyArgs),
    Watch(WatchArgs),
    KeysFor(KeysForArgs),
    ProbeKeys(ProbeKeysArgs),
    Compare(CompareArgs),
    ChooseKey(ChooseKeyArgs),
    Plan(PlanArgs),
    Group(GroupArgs),
    Clients(ClientsArgs),
    Settings(SettingsArgs),
    CheckConfig(CheckConfigArgs),
    Find(FindArgs),
    Completions(CompletionsArgs),
    Man(ManArgs),
}

impl Cli {
    /// Returns whether `--redact` is set, which hides keys in results and in errors.
    pub(crate) fn is_redacted(&self) -> bool {
        match &self.command {
            Command::Key(args) => args.redact,
            _ => self.key_display_args().is_some_and(|display| display.redact),
        }
    }

    /// Returns the positional arguments that are keys or client settings.
    pub(crate) fn sensitive_operands(&self) -> SensitiveOperands<'_> {
        let keys = match &self.command {
            Command::Where(args) => args.key.raw_keys(),
            Command::Explain(args) => args.key.raw_keys(),
            Command::Find(args) => args.key.raw_keys(),
            Command::Key(args) => &args.texts,
            Command::CheckConfig(args) => {
                return SensitiveOperands { keys: Vec::new(), settings: &args.settings };
            }
            _ => &[],
        };
        SensitiveOperands { keys: keys.iter().map(OsString::as_os_str).collect(), settings: &[] }
    }

    /// Returns the flags that name a Schema Registry or a schema file, if the command has them.
    pub(crate) fn schemas(&self) -> Option<&SchemaSourceArgs> {
        match &self.command {
            Command::Key(args) => Some(&args.schemas),
            _ => self.key_display_args().map(|display| &display.schemas),
        }
    }

    fn key_display_args(&self) -> Option<&KeyDisplayArgs> {
        match &self.command {
            Command::Where(args) => Some(&args.display),
            Command::Find(args) => Some(&args.report.display),
            Command::Explain(args) => Some(&args.display),
            Command::Place(args) => Some(&args.display),
            Command::Spread(args) => Some(&args.report.display),
            Command::Scan(args) => Some(&args.report.display),
            Command::Identify(args) => Some(&args.report.display),
            Command::SplitKeys(args) => Some(&args.report.display),
            Command::Verify(args) => Some(&args.report.display),
            Command::Watch(args) => Some(&args.display),
            Command::Compare(args) => Some(&args.report.display),
            Command::ChooseKey(args) => Some(&args.report.display),
            Command::Plan(args) => Some(&args.report.display),
            Command::Key(_)
            | Command::KeysFor(_)
            | Command::ProbeKeys(_)
            | Command::Group(_)
            | Command::Clients(_)
            | Command::Settings(_)
            | Command::CheckConfig(_)
            | Command::Completions(_)
            | Command::Man(_) => None,
        }
    }
}

/// The headings of the top-level help, each with the commands that are listed under it.
const GROUPS: [(&str, &[&str]); 6] = [
    ("Inspect a key", &["where", "explain", "key"]),
    (
        "Check topics",
        &["scan", "identify", "split-keys", "verify", "compare", "spread", "find", "watch"],
    ),
    ("Plan a change", &["plan", "choose-key"]),
    ("Configure clients", &["settings", "check-config", "clients"]),
    ("Compute partitions in bulk, or generate test keys", &["place", "keys-for", "probe-keys"]),
    ("Other commands", &["group", "completions", "man"]),
];

/// The rows under "Where to start" in the help: a symptom, and the command that finds its cause.
const SYMPTOMS: [(&str, &str); 5] = [
    ("You do not know which topics are affected", "scan"),
    ("Records with the same key are out of order", "identify"),
    ("One consumer has more load than the others", "spread"),
    ("A join misses records", "compare"),
    ("Deleted records come back", "split-keys"),
];

/// Builds the template of the top-level help. clap cannot group subcommands under headings, so the
/// template lists them itself.
fn help_template() -> String {
    // `{header}` switches the style on, and `{header:#}` switches it off.
    let header = *Styles::styled().get_header();
    let literal = *Styles::styled().get_literal();
    let mut help = String::from("{about-with-newline}\n{usage-heading} {usage}\n");

    // Writing to a `String` cannot fail, so the results are ignored.
    let _ = writeln!(help, "\n{header}Where to start:{header:#}");
    for (symptom, name) in SYMPTOMS {
        let _ = writeln!(help, "  {symptom:44}  {literal}{name}{literal:#}");
    }
    for (group, names) in GROUPS {
        let _ = writeln!(help, "\n{header}{group}:{header:#}");
        for name in names {
            let about = short_about(name);
            let _ = writeln!(help, "  {literal}{name:12}{literal:#}  {about}");
        }
    }
    help + &format!("\n{header}Options:{header:#}\n{{options}}{{after-help}}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_in_one_group() {
        let commands = Command::augment_subcommands(clap::Command::new("copartition"));
        let mut commands: Vec<&str> =
            commands.get_subcommands().map(clap::Command::get_name).collect();
        let mut grouped: Vec<&str> =
            GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        commands.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, commands);
    }
}
