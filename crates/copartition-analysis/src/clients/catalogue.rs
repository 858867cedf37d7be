//! The result of the `clients` command: which partitioner each client uses with each setting, and
//! how that was verified.
//!
//! In the public names, `written` is a setting as users write it, `keyed` is the rule for non-empty
//! keys, and `known` says how the behavior was verified.

use copartition::{CLIENTS, Client, HashedInput, Known, PARTITIONERS, Partitioner, Usage};
use serde::Serialize;

use super::policy::describe_policy;
use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION, as_json};
use crate::key::{Policy, describe_hashed_input};
use crate::report::{Report, ReportBlock, Severity};

/// Every client with its settings, and every partitioner with its names.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Clients {
    /// The version of the JSON format.
    pub schema: u32,
    /// The settings of each client, in current and earlier versions.
    pub clients: Vec<ClientSetting>,
    /// The partitioners that these settings select, and the rules that can be used by their own
    /// names.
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
    /// The setting as a user of the client writes it, or the name that the client's code has for
    /// it.
    pub written: &'static str,
    /// Whether the client does this when nothing is set.
    pub default: bool,
    /// The partitioner's name.
    pub partitioner: &'static str,
    /// How a non-empty key is placed, such as murmur2.
    pub keyed: Policy,
    /// How an empty key is placed, such as hashed.
    pub empty_key: Policy,
    /// How a null key is placed; with sticky, the client chooses the partition.
    pub null_key: Policy,
    /// What is hashed: key, or another input such as database.
    #[serde(serialize_with = "as_json::hashed_input")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_input: HashedInput,
    /// The client's setting that chooses another input; null if the key is hashed.
    pub input_setting: Option<&'static str>,
    /// How the setting is used today: default, setting, retired or port.
    #[serde(serialize_with = "as_json::usage")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub usage: Usage,
    /// How the behavior was verified: run if the unmodified client was run, read if its source was
    /// read.
    #[serde(serialize_with = "as_json::known")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub known: Known,
    /// The versions that were run; null where none was.
    pub version: Option<&'static str>,
    /// The source that was read; null if the client was run.
    pub source: Option<&'static str>,
    /// Why the client is not run; null where it was.
    pub why_not_run: Option<&'static str>,
    /// The oldest version that was run or read; null if no versions are known.
    pub oldest_checked: Option<&'static str>,
    /// The newest version that was run or read; null if no versions are known.
    pub newest_checked: Option<&'static str>,
    /// Which version numbering is used, for a client that has two; otherwise null.
    pub numbering: Option<&'static str>,
    #[serde(skip)]
    row: &'static Client,
}

/// A partitioner, and every name that selects it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionerNames {
    /// The name that always means this partitioner.
    pub partitioner: &'static str,
    /// How a non-empty key is placed, such as murmur2.
    pub keyed: Policy,
    /// How an empty key is placed, such as hashed.
    pub empty_key: Policy,
    /// How a null key is placed; with sticky, the client chooses the partition.
    pub null_key: Policy,
    /// What is hashed: key, or another input such as database.
    #[serde(serialize_with = "as_json::hashed_input")]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed_input: HashedInput,
    /// The client's setting that chooses another input; null if the key is hashed.
    pub input_setting: Option<&'static str>,
    /// Its other names, such as settings and class names.
    pub aliases: &'static [&'static str],
    /// The clients that have it: by which setting, since when, and whether it is their default.
    pub clients: Vec<String>,
}

/// Lists every client with its settings, and every partitioner with its names.
///
/// ```
/// let catalogue = copartition_analysis::list_clients();
/// let java = &catalogue.clients[0];
/// assert_eq!((java.client, &*java.keyed.to_string(), java.default), ("java", "murmur2", true));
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
            keyed: Policy::Keyed(partitioner.keyed()),
            empty_key: Policy::Empty(partitioner.empty_key()),
            null_key: Policy::Null(partitioner.null_key()),
            hashed_input: partitioner.hashed_input(),
            input_setting: partitioner.input_setting(),
            usage: client.usage,
            known: client.known,
            version: client.known.version(),
            source: client.known.source(),
            why_not_run: client.known.why_not_run(),
            oldest_checked: client.checked.map(|(oldest, _)| oldest),
            newest_checked: client.checked.map(|(_, newest)| newest),
            numbering: client.numbering(),
            row: client,
        })
    }

    /// Returns whether this is a default or a setting of a current client. Retired versions and
    /// ports appear only in the report's details.
    fn is_current(&self) -> bool {
        matches!(self.row.usage, Usage::Default | Usage::Setting)
    }

    /// Returns the setting's line in the report: its partitioner, with a star for the default, and
    /// then the setting with its rule.
    fn to_fact(&self) -> (String, String) {
        let star = if self.default { "*" } else { " " };
        let mut behavior = describe_policy(self.keyed);
        // Some tools hash another input than the key, as Maxwell does with the database name.
        if let Some(partitioner) = self.row.partitioner()
            && partitioner.input_setting().is_some()
        {
            behavior += &format!(", by {}", partitioner.hashed_input().description());
        }
        (format!("{star} {}", self.partitioner), format!("{} ({behavior})", self.written))
    }

    /// Names the setting, and says how its behavior was verified: by running the client, or by
    /// reading its source.
    fn describe_evidence(&self) -> String {
        let evidence = match self.row.known {
            Known::Run(version) => format!("run: {version}"),
            Known::Read { source: "", why: reason } => format!("not run: {reason}"),
            Known::Read { source, .. } => format!("read: {source}"),
        };
        let checked = self.row.checked_versions().map(|versions| format!("checked: {versions}; "));
        format!("{} ({}): {}{evidence}", self.row, self.usage.name(), checked.unwrap_or_default())
    }
}

/// Describes the versions in which a client's current and earlier defaults were verified.
/// `settings` are all settings of that client.
fn describe_checked_versions(settings: &[ClientSetting]) -> Option<String> {
    let current_default =
        settings.iter().find(|setting| setting.default && setting.is_current())?;
    let mut text = current_default.row.checked_versions()?;
    for earlier in settings.iter().filter(|setting| setting.default && !setting.is_current()) {
        if let Some(versions) = earlier.row.checked_versions() {
            text += &format!("; {versions} with {}", earlier.partitioner);
        }
    }
    if let Some(numbering) = current_default.row.numbering() {
        text += &format!(" (the versions are {numbering})");
    }
    Some(text)
}

impl PartitionerNames {
    fn new(partitioner: &Partitioner) -> Self {
        let clients = CLIENTS.iter().filter(|client| client.partitioner == partitioner.name());
        Self {
            partitioner: partitioner.name(),
            keyed: Policy::Keyed(partitioner.keyed()),
            empty_key: Policy::Empty(partitioner.empty_key()),
            null_key: Policy::Null(partitioner.null_key()),
            hashed_input: partitioner.hashed_input(),
            input_setting: partitioner.input_setting(),
            aliases: partitioner.aliases(),
            clients: clients.map(ToString::to_string).collect(),
        }
    }

    /// Adds a section with the partitioner's policies, aliases and clients.
    fn add_to_report(&self, report: &mut Report) {
        let mut facts = Vec::new();
        if self.input_setting.is_some()
            && let Some(partitioner) = Partitioner::find(self.partitioner)
        {
            facts.push(("hashes", describe_hashed_input(partitioner)));
        }
        facts.push(("keys", describe_policy(self.keyed)));
        facts.push(("empty key", describe_policy(self.empty_key)));
        facts.push(("null key", describe_policy(self.null_key)));
        facts.extend(self.aliases.iter().map(|alias| ("alias", (*alias).into())));
        facts.extend(self.clients.iter().map(|client| ("client", client.clone())));

        report.add_heading(format!("Partitioner {}", self.partitioner));
        report.add_facts(facts);
    }
}

impl AnalysisResult for Clients {
    fn to_report(&self, _: &str, _: usize) -> Report {
        // The rows of one client are adjacent in the table.
        let current_clients: Vec<&[ClientSetting]> = self
            .clients
            .chunk_by(|setting, next| setting.client == next.client)
            .filter(|settings| settings.iter().any(ClientSetting::is_current))
            .collect();
        let headline = format!("{} clients; * marks each client's default", current_clients.len());
        let title = "Clients, and what each of their settings does".into();
        let mut report = Report::new(title, headline, Severity::Ok);

        for settings in current_clients {
            let current_settings = settings.iter().filter(|setting| setting.is_current());
            let mut facts: Vec<_> = current_settings.map(ClientSetting::to_fact).collect();
            if let Some(versions) = describe_checked_versions(settings) {
                facts.push(("  checked".into(), versions));
            }
            report.add_heading(settings.first().map_or("", |setting| setting.client));
            report.add_block(ReportBlock::Facts(facts));
        }
        report.add_next_step(
            "find the setting that makes one client match another, for example",
            "settings librdkafka --like java",
        );

        report.start_details();
        for partitioner in &self.partitioners {
            partitioner.add_to_report(&mut report);
        }
        let evidence = self.clients.iter().map(ClientSetting::describe_evidence);
        report.add_list("How each setting was checked", evidence.collect());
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
            "oldest_checked",
            "newest_checked",
            "numbering",
            "hashed_input",
            "input_setting",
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
                row.keyed.to_string(),
                row.empty_key.to_string(),
                row.null_key.to_string(),
                row.usage.name().into(),
                row.known.name().into(),
                CsvTable::optional_cell(row.version),
                CsvTable::optional_cell(row.source),
                CsvTable::optional_cell(row.why_not_run),
                CsvTable::optional_cell(row.oldest_checked),
                CsvTable::optional_cell(row.newest_checked),
                CsvTable::optional_cell(row.numbering),
                row.hashed_input.name().into(),
                CsvTable::optional_cell(row.input_setting),
            ]
        });
        CsvTable::new(header, rows)
    }
}
