//! The setting that makes one client match another.

use copartition::{
    Client, Error, HashedInput, MatchingSetting, Partitioner, Snippet, drop_in, drop_in_snippets,
    hook, resolve,
};
use serde::Serialize;

use super::snippet::{add_declarations, add_snippets};
use super::{describe_policy, is_unassigned_policy};
use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::deprecated;
use crate::key::hashed_input_note;
use crate::report::{Report, ReportBlock, Severity};
use crate::status::Status;

/// The setting that makes a client put every key where another partitioner does.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Settings {
    /// The version of this shape.
    pub schema: u32,
    /// The client to be set.
    pub client: &'static str,
    /// The client version in the question; null is the current one.
    pub version: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// The same for a version in the name of the other partitioner.
    pub like_version_note: Option<String>,
    /// The partitioner to match.
    pub like: &'static str,
    /// Whether this version has a setting that does so for every key of one byte or more.
    pub possible: bool,
    /// The setting or the code, as the client expects it; null if no setting does this. If `possible` is
    /// false, the client must be updated first.
    pub written: Option<&'static str>,
    /// The first version of the client with which this setting matches; null if all known ones do.
    pub since: Option<&'static str>,
    /// What else must be true for the client to match, as the words after "only if"; null if the
    /// setting is enough. Without a setting, it is the condition of `drop_in`.
    pub condition: Option<&'static str>,
    /// What must be true for the other client to use the partitioner `like`, in the same form.
    pub like_condition: Option<&'static str>,
    /// The partitioner that it gives the client; null where there is no such setting.
    pub partitioner: Option<&'static str>,
    /// Where the client accepts code that does this, in the client's own words; null if it accepts
    /// none.
    pub hook: Option<&'static str>,
    /// The line that installs copartition's partitioner in the client; null if copartition has none
    /// for this client, and if the partitioner does not decide where a key goes.
    pub drop_in: Option<String>,
    /// What happens to an empty key.
    pub empty_key: PolicyDifference,
    /// What happens without a key.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: PolicyDifference,
    /// The client's row with that setting.
    #[serde(skip)]
    pub client_row: Option<&'static Client>,
    /// The setting that the client has now, if its name has one that is not the default.
    #[serde(skip)]
    current_setting: Option<&'static str>,
    /// Whether that setting gives the same partitioner as the advised one.
    #[serde(skip)]
    is_set_already: bool,
    /// The complete code for copartition's partitioner, which the report shows instead of `drop_in`.
    #[serde(skip)]
    snippets: Vec<Snippet>,
}

/// What the other partitioner does, and what the client does with the setting.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PolicyDifference {
    /// The other partitioner's policy.
    pub like: String,
    /// The client's policy with the setting; null if there is no such setting.
    pub set: Option<String>,
    /// Whether the two differ; null if there is no such setting.
    pub differs: Option<bool>,
}

impl deprecated::HasDeprecatedForm for PolicyDifference {
    fn as_deprecated(&self) -> impl Serialize {
        let set = self.set.as_deref().map(deprecated::policy);
        Self { like: deprecated::policy(&self.like), set, differs: self.differs }
    }
}

/// Describes the setting that [`MatchingSetting::find`] finds.
///
/// # Errors
///
/// `unknown_client`, a version that is not known, and `unknown_partitioner`.
///
/// ```
/// let settings = copartition_analysis::find_matching_settings("librdkafka", "java")?;
/// assert_eq!(settings.written, Some("partitioner=murmur2_random"));
/// assert_eq!(settings.empty_key.differs, Some(false));
///
/// let old = copartition_analysis::find_matching_settings("sarama@1.40.0", "java")?;
/// assert_eq!((old.possible, old.since), (false, Some("1.50.0")));
///
/// let settings = copartition_analysis::find_matching_settings("java", "librdkafka")?;
/// assert!(settings.written.is_none() && settings.hook.is_some());
///
/// let settings = copartition_analysis::find_matching_settings("kafkajs", "sarama")?;
/// let written =
///     "createPartitioner: require('copartition/kafkajs').createPartitioner('sarama:hash')";
/// assert_eq!(settings.drop_in.as_deref(), Some(written));
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn find_matching_settings(client: &str, like: &str) -> Result<Settings, Error> {
    let found = MatchingSetting::find(client, like)?;
    let current = resolve(client)?.client.filter(|row| !row.default);
    let MatchingSetting { client, version, like, row, possible, since, .. } = found;
    let set = found.partitioner();
    Ok(Settings {
        schema: SCHEMA_VERSION,
        client,
        version: version.map(Into::into),
        version_note: found.version_note.map(|note| note.to_string()),
        like_version_note: found.like_version_note.map(|note| note.to_string()),
        like: like.name(),
        possible,
        written: row.map(|row| row.written),
        since,
        condition: found.condition(),
        like_condition: found.like_condition,
        partitioner: set.map(Partitioner::name),
        hook: hook(client),
        drop_in: drop_in(client, like),
        empty_key: PolicyDifference::new(like.empty_key(), set.map(Partitioner::empty_key)),
        null_key: PolicyDifference::new(like.null_key(), set.map(Partitioner::null_key)),
        client_row: row,
        current_setting: current.and_then(Client::setting_name),
        is_set_already: current.zip(row).is_some_and(|(now, to)| now.partitioner == to.partitioner),
        snippets: drop_in_snippets(client, like),
    })
}

/// Returns ` (1.50.0 and later)` for the first version that has something.
pub(crate) fn format_since_version(since: Option<&str>) -> String {
    since.map_or_else(String::new, |since| format!(" ({since} and later)"))
}

/// Returns a row's setting as it goes into a file: one property a line, each with one value.
pub(crate) fn format_for_pasting(written: &str) -> String {
    let is_property = |text: &str| text.contains('=') && !text.contains([' ', '(', '{']);
    let lines = written.split(", ").map(|line| line.split(" or ").next().unwrap_or(line));
    let lines: Vec<&str> = lines.collect();
    if lines.iter().all(|line| is_property(line)) { lines.join("\n") } else { written.into() }
}

/// Says when two partitioners with one rule match, if just one of them hashes a partition key.
pub(crate) fn partition_key_condition(one: &str, other: &str) -> Option<(&'static str, String)> {
    let takes_partition_key = |name| {
        Partitioner::find(name).is_some_and(|by| by.hashed_input() == HashedInput::PartitionKey)
    };
    let name = if takes_partition_key(one) { one } else { other };
    (takes_partition_key(one) != takes_partition_key(other))
        .then(|| ("only if", format!("the partition key of {name} is the record's key")))
}

impl PolicyDifference {
    fn new<P: PartialEq + ToString>(like: P, set: Option<P>) -> Self {
        Self {
            differs: set.as_ref().map(|set| *set != like),
            like: like.to_string(),
            set: set.map(|set| set.to_string()),
        }
    }

    /// Whether a reader of the topic can see a difference: where both choose when they send, no
    /// partition can be relied on.
    fn matters(&self) -> bool {
        let is_assigned = |policy: &str| !is_unassigned_policy(policy);
        self.differs == Some(true)
            && (is_assigned(&self.like) || self.set.as_deref().is_some_and(is_assigned))
    }

    fn told(&self, settings: &Settings) -> String {
        let like = describe_policy(&self.like);
        match self.set.as_deref().map(describe_policy) {
            Some(set) if set != like => {
                format!("{set} with this setting, {like} with {}", settings.like)
            }
            _ => format!("{like} with both"),
        }
    }
}

impl Settings {
    /// Returns the client's name with its version and its current setting.
    fn client_name(&self) -> String {
        let version = self.version.as_ref().map(|version| format!("@{version}"));
        let setting = self.current_setting.map(|setting| format!(":{setting}"));
        format!("{}{}{}", self.client, version.unwrap_or_default(), setting.unwrap_or_default())
    }

    fn snippet_condition(&self) -> Option<&'static str> {
        self.snippets.first()?.condition
    }

    /// Returns what the advice assumes about both clients. It stands beside the line to paste, because
    /// that line moves keys to wrong partitions if an assumption is false.
    fn assumptions(&self) -> impl Iterator<Item = (&'static str, String)> {
        let of_other = |condition| format!("it uses {} only if {condition}", self.like);
        let condition = match self.written {
            Some(_) => self.condition,
            None => self.condition.or(self.snippet_condition()),
        };
        let facts = [
            ("only if", condition.map(Into::into)),
            ("note", self.version_note.clone()),
            ("other client", self.like_condition.map(of_other)),
            ("other client", self.like_version_note.clone()),
        ];
        facts.into_iter().filter_map(|(name, text)| Some((name, text?)))
    }
}

impl AnalysisResult for Settings {
    fn status(&self) -> Status {
        let needs_update = self.since.is_some() && !self.possible;
        if self.written.zip(self.client_row).is_none() || needs_update {
            Status::Failed
        } else {
            Status::Passed
        }
    }

    fn to_report(&self, _: &str, _: usize) -> Report {
        let Self { client, like, .. } = self;
        let name = self.client_name();
        let title = format!("What makes {name} match {like}");
        let Some((written, row)) = self.written.zip(self.client_row) else {
            let verdict = format!("no setting makes {name} match {like}");
            let mut report = Report::new(title, verdict, Severity::Failure);
            report.add_facts(self.hook.map(|hook| ("needs code", hook.into())));
            if let Some(note) = Partitioner::find(like).and_then(hashed_input_note) {
                let way_out =
                    "Your code can get the partition for it from copartition's function partition";
                report.add_facts([("note", format!("{note}. {way_out}"))]);
            }
            add_snippets(&mut report, &self.snippets);
            report.add_facts(self.assumptions());
            let other = resolve(like).ok().and_then(|resolved| resolved.client);
            let other = other.map(|row| row.name);
            let can_match = |other: &&str| {
                find_matching_settings(other, &name)
                    .is_ok_and(|set| set.possible || !set.snippets.is_empty())
            };
            if self.snippets.is_empty()
                && let Some(other) = other.filter(can_match)
            {
                let what = format!("the other way round: {other} can match {name}");
                report.add_next_step(what, format!("settings {other} --like {name}"));
            }
            return report;
        };
        let is_in_use = self.is_set_already || row.default && self.current_setting.is_none();
        let later = format_since_version(self.since);
        let (verdict, mood) = match self.since.filter(|_| !self.possible) {
            Some(since) => {
                let verdict = format!(
                    "no setting makes {name} match {like}; update {client} to {since} or later, then \
                     use this"
                );
                (verdict, Severity::Failure)
            }
            None if self.is_set_already => {
                (format!("{name}{later} matches {like} already: no change is needed"), Severity::Ok)
            }
            None if is_in_use => (
                format!("{name}{later} matches {like} by default: no setting is needed"),
                Severity::Ok,
            ),
            None => (format!("this makes {name}{later} match {like}"), Severity::Ok),
        };
        let mut report = Report::new(title, verdict, mood);
        match is_in_use && self.possible {
            true if self.is_set_already => {}
            true => report.add_facts([("the default is", written.into())]),
            false => {
                report.add_block(ReportBlock::Code(format_for_pasting(written)));
                add_declarations(&mut report, written);
            }
        }
        report.add_facts(self.assumptions());
        report.add_facts(partition_key_condition(row.partitioner, like));
        let earlier = row.earlier_default().filter(|_| row.default && self.since.is_some());
        if let Some(earlier) = earlier.filter(|_| self.possible) {
            let command = format!("settings {} --like {like}", earlier.full_name());
            report.add_next_step(format!("{client} {}", earlier.versions()), command);
        }
        let policies = [("empty key", &self.empty_key), ("null key", &self.null_key)];
        let told = |matters| {
            let policies = policies.into_iter().filter(move |(_, it)| it.matters() == matters);
            policies.map(|(name, policy)| (name, policy.told(self)))
        };
        report.add_facts(told(true));
        if !is_in_use {
            let command =
                format!("plan -n PARTITIONS --partitioner {name} --to-partitioner {like}");
            report.add_next_step("old records do not move: what that means for a topic", command);
        }
        report.start_details();
        report.add_facts(told(false));
        report.add_facts(
            [
                self.partitioner.map(|set| ("partitioner", set.into())),
                self.hook.map(|hook| ("in code", hook.into())),
            ]
            .into_iter()
            .flatten(),
        );
        add_snippets(&mut report, &self.snippets);
        report.add_facts(self.snippet_condition().map(|condition| ("only if", condition.into())));
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        rows.write_standalone(self)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let header = [
            "client",
            "version",
            "like",
            "possible",
            "written",
            "since",
            "partitioner",
            "hook",
            "drop_in",
            "empty_key_like",
            "empty_key_set",
            "empty_key_differs",
            "null_key_like",
            "null_key_set",
            "null_key_differs",
        ];
        let mut row = vec![
            self.client.into(),
            CsvTable::optional_cell(self.version.as_deref()),
            self.like.into(),
            self.possible.to_string(),
            CsvTable::optional_cell(self.written),
            CsvTable::optional_cell(self.since),
            CsvTable::optional_cell(self.partitioner),
            CsvTable::optional_cell(self.hook),
            CsvTable::optional_cell(self.drop_in.as_deref()),
        ];
        for PolicyDifference { like, set, differs } in [&self.empty_key, &self.null_key] {
            row.extend([
                like.clone(),
                CsvTable::optional_cell(set.as_deref()),
                CsvTable::optional_cell(*differs),
            ]);
        }
        deprecated::with_deprecated_columns(CsvTable::new(header, std::iter::once(row)))
    }
}
