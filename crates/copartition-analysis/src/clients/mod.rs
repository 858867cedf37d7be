//! The catalogue: which partitioner each client uses with each setting, and how this is known.

mod by_rule;
mod fix;
mod policy;
mod settings;
mod skew_causes;
mod snippet;

use copartition::{CLIENTS, Client, Known, PARTITIONERS, Partitioner, Usage};
use serde::Serialize;

use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::deprecated;
use crate::key::{describe_hashed_input, input_description};
use crate::report::{Report, ReportBlock, Severity};

#[cfg(feature = "schema")]
pub(crate) use self::by_rule::RuleAndClients;
pub use self::by_rule::clients_using;
pub(crate) use self::by_rule::common_partitioner_name;
pub(crate) use self::by_rule::{
    common_client_names, ranked_rules, rule_usage, serialize_rule_with_clients,
};
pub(crate) use self::fix::likely_client_name;
pub use self::fix::{Fix, RemedySetting};
pub(crate) use self::policy::{describe_policy, is_unassigned_policy};
pub use self::settings::{PolicyDifference, Settings, find_matching_settings};
pub(crate) use self::settings::{
    format_for_pasting, format_since_version, partition_key_condition,
};
pub(crate) use self::skew_causes::{
    EMPTY_KEYS_HINT, explain_constant_partition, explain_empty_key_skew, explain_null_key_skew,
};
pub(crate) use self::snippet::{add_declarations, add_snippets};

/// Every client with its settings, and every partitioner with its names.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Clients {
    /// The version of this shape.
    pub schema: u32,
    /// The settings of each client, today's and earlier ones.
    pub clients: Vec<ClientSetting>,
    /// The partitioners that they give, and rules under their own names.
    pub partitioners: Vec<PartitionerNames>,
}

/// One setting of a client over a range of its versions.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientSetting {
    /// The client's name.
    pub client: &'static str,
    /// The first version that behaves like this; null if all known earlier versions do too.
    pub since: Option<&'static str>,
    /// The first version that no longer does; null if the current one still does.
    pub until: Option<&'static str>,
    /// The setting's short name, after the `:`; null when the client has no other.
    pub setting: Option<&'static str>,
    /// What a user of the client writes, or sees named in its code.
    pub written: &'static str,
    /// Whether the client does this when nothing is set.
    pub default: bool,
    /// The partitioner's name.
    pub partitioner: &'static str,
    /// What happens to a key, such as murmur2.
    pub keyed: String,
    /// What happens to an empty key, such as hashed.
    pub empty_key: String,
    /// Where a record without a key goes; with sticky the client picks.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: String,
    /// What is hashed: key, or another input such as database.
    pub hashed_input: &'static str,
    /// The client's setting that chooses another input; null if the key is hashed.
    pub input_setting: Option<&'static str>,
    /// How common it is today: default, setting, retired or port.
    pub usage: &'static str,
    /// How this is known: run where the unmodified client was run, read where its source was read.
    pub known: &'static str,
    /// The versions that were run; null where none was.
    pub version: Option<&'static str>,
    /// What was read; null where the client was run.
    pub source: Option<&'static str>,
    /// Why the client is not run; null where it was.
    pub why_not_run: Option<&'static str>,
    /// The oldest version that was run or read; null if no versions are known.
    pub oldest_checked: Option<&'static str>,
    /// The newest version that was run or read; null if no versions are known.
    pub newest_checked: Option<&'static str>,
    /// Whose version numbers these are, for a client that people know by two numberings; else null.
    pub numbering: Option<&'static str>,
    #[serde(skip)]
    row: &'static Client,
}

/// A partitioner, and every name that finds it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionerNames {
    /// The name that always means this partitioner.
    pub partitioner: &'static str,
    /// What happens to a key, such as murmur2.
    pub keyed: String,
    /// What happens to an empty key, such as hashed.
    pub empty_key: String,
    /// Where a record without a key goes; with sticky the client picks.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: String,
    /// What is hashed: key, or another input such as database.
    pub hashed_input: &'static str,
    /// The client's setting that chooses another input; null if the key is hashed.
    pub input_setting: Option<&'static str>,
    /// The other names that find it, such as settings and class names.
    pub aliases: &'static [&'static str],
    /// The clients that have it: by which setting, since when, and whether it is their default.
    pub clients: Vec<String>,
}

/// Lists every client with its settings, and every partitioner with its names.
///
/// ```
/// let catalogue = copartition_analysis::list_clients();
/// let java = &catalogue.clients[0];
/// assert_eq!((java.client, java.keyed.as_str(), java.default), ("java", "murmur2", true));
/// assert_eq!(catalogue.partitioners[0].aliases[0], "BuiltInPartitioner");
/// ```
pub fn list_clients() -> Clients {
    Clients {
        schema: SCHEMA_VERSION,
        clients: CLIENTS.iter().filter_map(ClientSetting::new).collect(),
        partitioners: PARTITIONERS.iter().map(PartitionerNames::new).collect(),
    }
}

impl ClientSetting {
    fn new(client: &'static Client) -> Option<Self> {
        let partitioner = client.partitioner()?;
        Some(Self {
            client: client.name,
            since: client.since,
            until: client.until,
            setting: client.setting_name(),
            written: client.written,
            default: client.default,
            partitioner: partitioner.name(),
            keyed: partitioner.keyed().to_string(),
            empty_key: partitioner.empty_key().to_string(),
            null_key: partitioner.null_key().to_string(),
            hashed_input: partitioner.hashed_input().name(),
            input_setting: partitioner.input_setting(),
            usage: client.usage.name(),
            known: client.known.name(),
            version: client.known.version(),
            source: client.known.source(),
            why_not_run: client.known.why_not_run(),
            oldest_checked: client.checked.map(|(oldest, _)| oldest),
            newest_checked: client.checked.map(|(_, newest)| newest),
            numbering: client.numbering(),
            row: client,
        })
    }

    /// Whether a current client does this; other rows are printed only as details.
    fn is_current(&self) -> bool {
        matches!(self.row.usage, Usage::Default | Usage::Setting)
    }

    /// Words to follow the rule's name, if it does not hash the key.
    fn other_input(&self) -> String {
        let other = self.row.partitioner().filter(|by| by.input_setting().is_some());
        other.map(|by| format!(", by {}", input_description(by.hashed_input()))).unwrap_or_default()
    }

    /// The setting, and how it is known what it does.
    fn known(&self) -> String {
        let known = match self.row.known {
            Known::Run(version) => format!("run: {version}"),
            Known::Read { source: "", why } => format!("not run: {why}"),
            Known::Read { source, .. } => format!("read: {source}"),
        };
        let checked = self.row.checked_versions().map(|versions| format!("checked: {versions}; "));
        format!("{} ({}): {}{known}", self.row, self.usage, checked.unwrap_or_default())
    }
}

/// The versions with which a client's default was checked, from its rows.
fn checked(rows: &[ClientSetting]) -> Option<String> {
    let default = rows.iter().find(|row| row.default && row.is_current())?.row;
    let whose = default.numbering().map(|whose| format!(" (the versions are {whose})"));
    let earlier = rows.iter().filter(|row| row.default && !row.is_current());
    let earlier = earlier.filter_map(|row| {
        Some(format!("; {} with {}", row.row.checked_versions()?, row.partitioner))
    });
    Some(default.checked_versions()? + &earlier.collect::<String>() + &whose.unwrap_or_default())
}

impl PartitionerNames {
    fn new(partitioner: &Partitioner) -> Self {
        let clients = CLIENTS.iter().filter(|client| client.partitioner == partitioner.name());
        Self {
            partitioner: partitioner.name(),
            keyed: partitioner.keyed().to_string(),
            empty_key: partitioner.empty_key().to_string(),
            null_key: partitioner.null_key().to_string(),
            hashed_input: partitioner.hashed_input().name(),
            input_setting: partitioner.input_setting(),
            aliases: partitioner.aliases(),
            clients: clients.map(ToString::to_string).collect(),
        }
    }
}

impl AnalysisResult for Clients {
    fn to_report(&self, _: &str, _: usize) -> Report {
        let of_clients = || self.clients.chunk_by(|one, next| one.client == next.client);
        let is_current = |rows: &&[ClientSetting]| rows.iter().any(ClientSetting::is_current);
        let verdict = format!(
            "{} clients; a star marks what each does by default",
            of_clients().filter(is_current).count()
        );
        let title = "Clients, and what each of their settings does".into();
        let mut report = Report::new(title, verdict, Severity::Ok);
        for rows in of_clients().filter(is_current) {
            report.add_heading(rows.first().map_or("", |row| row.client));
            let versions = checked(rows).map(|versions| ("  checked".into(), versions));
            let rows = rows.iter().filter(|row| row.is_current());
            let told = rows.map(|row| {
                let star = if row.default { "*" } else { " " };
                (
                    format!("{star} {}", row.partitioner),
                    format!(
                        "{} ({}{})",
                        row.written,
                        describe_policy(&row.keyed),
                        row.other_input()
                    ),
                )
            });
            report.add_block(ReportBlock::Facts(told.chain(versions).collect()));
        }
        report.add_next_step(
            "the setting that makes a client match another, such as",
            "settings librdkafka --like java",
        );
        report.start_details();
        for names in &self.partitioners {
            report.add_heading(format!("Partitioner {}", names.partitioner));
            let aliases = names.aliases.iter().map(|alias| ("other name", (*alias).into()));
            let clients = names.clients.iter().map(|client| ("client", client.clone()));
            let policies = [
                ("keys", describe_policy(&names.keyed)),
                ("empty key", describe_policy(&names.empty_key)),
                ("null key", describe_policy(&names.null_key)),
            ];
            let other =
                Partitioner::find(names.partitioner).filter(|_| names.input_setting.is_some());
            let input = other.map(|by| ("hashes", describe_hashed_input(by)));
            report.add_facts(input.into_iter().chain(policies).chain(aliases).chain(clients));
        }
        let known = self.clients.iter().map(ClientSetting::known);
        report.add_list("How it is known what each setting does", known.collect());
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.clients.iter().try_for_each(|client| rows.write_row("client", client))?;
        self.partitioners.iter().try_for_each(|names| rows.write_row("partitioner", names))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let header = [
            "client",
            "since",
            "until",
            "setting",
            "written",
            "default",
            "partitioner",
            "keyed",
            "empty_key",
            "null_key",
            "usage",
            "known",
            "version",
            "source",
            "why_not_run",
        ];
        let rows = self.clients.iter().map(|row| {
            vec![
                row.client.into(),
                CsvTable::optional_cell(row.since),
                CsvTable::optional_cell(row.until),
                CsvTable::optional_cell(row.setting),
                row.written.into(),
                row.default.to_string(),
                row.partitioner.into(),
                row.keyed.clone(),
                row.empty_key.clone(),
                row.null_key.clone(),
                row.usage.into(),
                row.known.into(),
                CsvTable::optional_cell(row.version),
                CsvTable::optional_cell(row.source),
                CsvTable::optional_cell(row.why_not_run),
            ]
        });
        // New columns come last, since programs may read the others by their position.
        let versions = self.clients.iter();
        let versions = versions.map(|it| {
            [it.oldest_checked, it.newest_checked, it.numbering].map(CsvTable::optional_cell)
        });
        let inputs = self
            .clients
            .iter()
            .map(|it| [it.hashed_input.into(), CsvTable::optional_cell(it.input_setting)]);
        deprecated::with_deprecated_columns(CsvTable::new(header, rows))
            .with_columns(["oldest_checked", "newest_checked", "numbering"], versions)
            .with_columns(["hashed_input", "input_setting"], inputs)
    }
}
