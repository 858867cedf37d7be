//! The result of the `settings` command: the setting that makes a client place keys like a target
//! partitioner, such as `partitioner=murmur2_random` for librdkafka to match Java.
//! The core crate's [`MatchingSetting`] does the search. This module adds the JSON fields and the
//! report. A *policy* is what a partitioner does with null or empty keys.

use copartition::{
    Client, Error, HashedInput, Keyed, MatchingSetting, Partitioner, Snippet, Usage, client_rows,
    drop_in, drop_in_snippets, hook, resolve, resolve_client,
};
use serde::Serialize;

use super::other_topics_fact;
use super::policy::{describe_policy, places_keys_equally};
use super::recipe::Recipe;
use super::snippet::{add_setting, add_snippets};
use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::key::{Policy, hashed_input_note};
use crate::report::{Report, Severity};
use crate::status::Status;

/// Accompanies all advice of this report to change a producer.
const MOVED_KEYS_WARNING: &str = "a new partitioner can move nearly every key, and old records stay \
    where they are. If the topic has records, follow \
    docs/tasks/match-producers.md#5-change-a-live-topic";

/// The setting that makes a client put every key where another partitioner does.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Settings {
    /// The version of the JSON format.
    pub schema: u32,
    /// The client to configure.
    pub client: &'static str,
    /// The client version that was asked about; null for the current version.
    pub version: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// Why the result may be wrong for the name of the partitioner to match; null if there is no
    /// such doubt.
    pub like_version_note: Option<String>,
    /// The partitioner to match.
    #[serde(rename = "like")]
    pub target: &'static str,
    /// Whether this version has a setting that matches for every non-empty key.
    pub possible: bool,
    /// The setting or the code, as the client expects it; null if no setting does this. If
    /// `possible` is false, the client must be updated first.
    #[serde(rename = "written")]
    pub text: Option<&'static str>,
    /// The first version of the client with which this setting matches; null if all known ones do.
    pub since: Option<&'static str>,
    /// What else must be true for the client to match, as the words after "only if"; null if the
    /// setting is enough. Without a setting, it is the condition of `drop_in` or `hook`.
    pub condition: Option<&'static str>,
    /// What must be true for the other client to use the partitioner `like`, as the words after
    /// "only if".
    pub like_condition: Option<&'static str>,
    /// The partitioner that the setting selects; null if there is no such setting.
    pub partitioner: Option<&'static str>,
    /// Where the client accepts custom partitioning code, in the client's own words; null if it
    /// accepts none.
    pub hook: Option<&'static str>,
    /// The line that installs copartition's partitioner in the client; null if copartition has none
    /// for this client, and if the partitioner does not decide where a key goes.
    pub drop_in: Option<String>,
    /// How an empty key is placed.
    pub empty_key: PolicyDifference,
    /// How a null key is placed.
    pub null_key: PolicyDifference,
    /// The row of the client table that has the matching setting.
    #[serde(skip)]
    pub client_row: Option<&'static Client>,
    /// The setting that the client has now, if its name has one that is not the default.
    #[serde(skip)]
    current_setting: Option<&'static str>,
    /// Whether `current_setting` selects the same partitioner as the matching setting.
    #[serde(skip)]
    is_set_already: bool,
    /// Whether the client's partitioner already gives every non-empty key the target's partition.
    #[serde(skip)]
    has_same_keys: bool,
    /// The complete code for copartition's partitioner, which the report shows instead of
    /// `drop_in`.
    #[serde(skip)]
    snippets: Vec<Snippet>,
    /// The code for an API of the client that `snippets` does not cover.
    #[serde(skip)]
    recipe: Option<&'static Recipe>,
    /// If the partitioner to match ignores keys, the partitioners of its client that use them.
    #[serde(skip)]
    keyed_alternatives: Vec<&'static str>,
}

/// How the partitioner to match places an empty or null key, and how the configured client does.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PolicyDifference {
    /// The policy of the partitioner to match.
    #[serde(rename = "like")]
    pub target: Policy,
    /// The client's policy with the setting; null if there is no such setting.
    #[serde(rename = "set")]
    pub configured: Option<Policy>,
    /// Whether the two differ; null if there is no such setting.
    pub differs: Option<bool>,
}

/// Finds the setting that makes `client` match the partitioner `like`, using
/// [`MatchingSetting::find`].
///
/// # Errors
///
/// Fails if the client (`unknown_client`), its version, or the target `like`
/// (`unknown_partitioner`) is not known.
///
/// ```
/// let settings = copartition_analysis::find_matching_settings("librdkafka", "java")?;
/// assert_eq!(settings.text, Some("partitioner=murmur2_random"));
/// assert_eq!(settings.empty_key.differs, Some(false));
///
/// let old = copartition_analysis::find_matching_settings("sarama@1.40.0", "java")?;
/// assert_eq!((old.possible, old.since), (false, Some("1.50.0")));
///
/// let settings = copartition_analysis::find_matching_settings("java", "librdkafka")?;
/// assert!(settings.text.is_none() && settings.hook.is_some());
///
/// let settings = copartition_analysis::find_matching_settings("kafkajs", "sarama")?;
/// let written =
///     "createPartitioner: require('copartition/kafkajs').createPartitioner('sarama:hash')";
/// assert_eq!(settings.drop_in.as_deref(), Some(written));
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn find_matching_settings(client: &str, like: &str) -> Result<Settings, Error> {
    let matching = MatchingSetting::find(client, like)?;
    let current = matching.variant;
    let target_client = resolve(like)?.client;
    // A name can resolve to a partitioner that only a setting turns on.
    let row_in_use =
        current.or_else(|| resolve_client(client).ok()?.client.filter(|row| row.default));
    let MatchingSetting { client, version, like, row, possible, since, .. } = matching;
    let configured = matching.partitioner();
    Ok(Settings {
        schema: SCHEMA_VERSION,
        client,
        version: version.map(Into::into),
        version_note: matching.version_note.map(|note| note.to_string()),
        like_version_note: matching.like_version_note.map(|note| note.to_string()),
        target: like.name(),
        possible,
        text: row.map(|row| row.written),
        since,
        condition: matching.condition(),
        like_condition: matching.like_condition,
        partitioner: configured.map(Partitioner::name),
        hook: hook(client),
        drop_in: drop_in(client, like),
        empty_key: PolicyDifference::new(
            Policy::Empty(like.empty_key()),
            configured.map(Partitioner::empty_key).map(Policy::Empty),
        ),
        null_key: PolicyDifference::new(
            Policy::Null(like.null_key()),
            configured.map(Partitioner::null_key).map(Policy::Null),
        ),
        client_row: row,
        current_setting: current.and_then(Client::setting_name),
        is_set_already: current
            .zip(row)
            .is_some_and(|(current, advised)| current.partitioner == advised.partitioner),
        // Advice with a condition, such as another output of Fluentd, can change what is hashed.
        has_same_keys: matching.condition().is_none()
            && row_in_use.and_then(Client::partitioner).is_some_and(|in_use| {
                in_use.hashed_input() == like.hashed_input() && places_keys_equally(in_use, like)
            }),
        snippets: drop_in_snippets(client, like),
        recipe: Recipe::find(client, like),
        keyed_alternatives: match target_client {
            Some(row) if ignores_keys(like) => list_keyed_partitioners(row.name)?,
            _ => Vec::new(),
        },
    })
}

/// Returns the facts that a user must know before changing a producer's partitioner.
fn change_warnings() -> [(&'static str, String); 2] {
    [("warning", MOVED_KEYS_WARNING.into()), other_topics_fact()]
}

fn ignores_keys(partitioner: &Partitioner) -> bool {
    matches!(partitioner.keyed(), Keyed::Ignored(_) | Keyed::Partition0)
}

/// Returns the names of the partitioners that hash the key in a client's current version.
fn list_keyed_partitioners(client: &str) -> Result<Vec<&'static str>, Error> {
    let mut names = Vec::new();
    for row in client_rows(client)? {
        let has_rule = row.partitioner().and_then(Partitioner::rule).is_some();
        if has_rule && row.is_current() && !names.contains(&row.partitioner) {
            names.push(row.partitioner);
        }
    }
    Ok(names)
}

/// Formats a first version as ` (1.50.0 and later)`, and `None` as an empty string.
pub(crate) fn format_since_version(since: Option<&str>) -> String {
    since.map_or_else(String::new, |since| format!(" ({since} and later)"))
}

/// Returns the report fact that says when two partitioners with the same rule match, if exactly one
/// of them hashes a separate partition key instead of the record's key.
pub(crate) fn partition_key_condition(one: &str, other: &str) -> Option<(&'static str, String)> {
    let takes_partition_key = |name| {
        Partitioner::find(name)
            .is_some_and(|partitioner| partitioner.hashed_input() == HashedInput::PartitionKey)
    };
    let name = match (takes_partition_key(one), takes_partition_key(other)) {
        (true, false) => one,
        (false, true) => other,
        _ => return None,
    };
    Some(("only if", format!("the partition key of {name} is the record's key")))
}

impl PolicyDifference {
    fn new(target: Policy, configured: Option<Policy>) -> Self {
        Self { target, configured, differs: configured.map(|policy| policy != target) }
    }

    /// Returns whether a consumer can see a difference between the two policies. If both choose a
    /// partition at send time, such as sticky and random, neither is predictable, so it cannot.
    fn is_observable(&self) -> bool {
        let is_assigned = |policy: Policy| policy.assigner().is_none();
        self.differs == Some(true)
            && (is_assigned(self.target) || self.configured.is_some_and(is_assigned))
    }

    /// Describes both policies, or their common behavior if they are the same.
    fn describe(&self, settings: &Settings) -> String {
        let like = describe_policy(self.target);
        match self.configured.map(describe_policy) {
            Some(set) if set != like => {
                format!("{set} with this setting, {like} with {}", settings.target)
            }
            _ => format!("{like} with both"),
        }
    }
}

impl Settings {
    /// Returns a sentence that says that the partitioner to match ignores keys, if it does.
    pub fn ignored_keys_warning(&self) -> Option<String> {
        let target = Partitioner::find(self.target).filter(|target| ignores_keys(target))?;
        let mut warning = format!("{} ignores keys", self.target);
        if matches!(target.keyed(), Keyed::Partition0) {
            warning += " and sends every record to partition 0";
        }
        if !self.keyed_alternatives.is_empty() {
            let names = self.keyed_alternatives.join(" or ");
            warning += &format!(". If that producer partitions by key, use --like {names}");
        }
        Some(warning)
    }

    /// Creates the report. If the partitioner to match ignores keys, that becomes the headline,
    /// because the user has probably named a client and meant another of its settings.
    fn start_report(&self, title: String, outcome: String, severity: Severity) -> Report {
        let Some(warning) = self.ignored_keys_warning() else {
            return Report::new(title, outcome, severity);
        };
        let severity = if severity == Severity::Ok { Severity::Notice } else { severity };
        let mut report = Report::new(title, warning, severity);
        report.add_facts([("result", outcome)]);
        report
    }

    /// Returns the client's name with its version and current setting, as `client@version:setting`.
    fn client_name(&self) -> String {
        if let Some(row) = self.assumed_release() {
            return row.short_name().into();
        }
        let version = self.version.as_ref().map(|version| format!("@{version}"));
        let setting = self.current_setting.map(|setting| format!(":{setting}"));
        format!("{}{}{}", self.client, version.unwrap_or_default(), setting.unwrap_or_default())
    }

    /// Returns the row of the client's newest release, if the user's name leaves open which of two
    /// common releases is meant. The result is for the newest.
    fn assumed_release(&self) -> Option<&'static Client> {
        if self.version.is_some() || self.current_setting.is_some() {
            return None;
        }
        resolve_client(self.client).ok()?.client.filter(|row| row.short_name() != row.name)
    }

    /// Suggests the same question for the versions before those of `row`, which is a default.
    fn add_earlier_versions_step(&self, report: &mut Report, row: &Client) {
        if let Some(earlier) = row.earlier_default() {
            let description = format!("if you use {} {}", self.client, earlier.versions());
            let command = format!("settings {} --like {}", earlier.full_name(), self.target);
            report.add_next_step(description, command);
        }
    }

    /// Returns a name for the partitioner that the client has now. That is the client's name, with
    /// its default setting if the name alone stands for two partitioners.
    fn current_partitioner_name(&self) -> String {
        let name = self.client_name();
        if Partitioner::find(&name).is_none()
            && let Ok(resolved) = resolve_client(&name)
            && let Some(setting) = resolved.client.and_then(Client::setting_name)
        {
            return format!("{name}:{setting}");
        }
        name
    }

    /// Returns whether the report shows code that uses copartition.
    fn has_code(&self) -> bool {
        !self.snippets.is_empty() || self.recipe.is_some()
    }

    /// Returns what must be true for the code in `snippets` to work, if anything.
    fn snippet_condition(&self) -> Option<&'static str> {
        self.snippets.first()?.condition
    }

    /// Returns what the advice assumes about both clients. The report shows it beside the line to
    /// paste, because that line moves keys to wrong partitions if an assumption is false.
    fn assumptions(&self) -> impl Iterator<Item = (&'static str, String)> {
        let describe_target_condition =
            |condition| format!("it uses {} only if {condition}", self.target);
        let condition = match self.text {
            Some(_) => self.condition,
            None => self.condition.or(self.snippet_condition()),
        };
        // Confluent's Rust crate has the same name, and ignores the Python package's settings.
        let language_note = (self.client == "confluent-kafka")
            .then_some("this is for Python. For the Rust crate, name confluent-kafka-rust");
        let facts = [
            ("only if", condition.map(Into::into)),
            ("note", language_note.map(Into::into)),
            ("note", self.version_note.clone()),
            ("other client", self.like_condition.map(describe_target_condition)),
            ("other client", self.like_version_note.clone()),
        ];
        facts.into_iter().filter_map(|(label, text)| Some((label, text?)))
    }

    /// Builds the report for a client that has no matching setting. It offers code instead.
    fn report_without_setting(&self, title: String) -> Report {
        let (name, target) = (self.client_name(), self.target);
        let headline = format!("no setting makes {name} match {target}");
        let mut report = self.start_report(title, headline, Severity::Failure);
        if let Some(hook) = self.hook {
            report.add_paragraph(format!("To choose the partition in code, use {hook}."));
        }
        if let Some(partitioner) = Partitioner::find(target)
            && let Some(note) = hashed_input_note(partitioner)
        {
            let mut hint = String::from(
                "Your code can compute that partition with copartition's partition() function",
            );
            if partitioner.hashes_other_input() {
                hint += &format!(" and the partitioner {}", partitioner.keyed());
            }
            report.add_facts([("note", format!("{note}. {hint}"))]);
        }
        add_snippets(&mut report, &self.snippets);
        if let Some(recipe) = self.recipe {
            recipe.add_to(&mut report, target);
        }
        report.add_facts(self.assumptions());
        if let Some(row) = self.assumed_release() {
            self.add_earlier_versions_step(&mut report, row);
        }
        if !self.has_code() {
            self.add_alternative(&mut report);
        }
        report.add_facts(change_warnings());
        report
    }

    /// Says what else works for a client without code to paste. Changing the other producers may be
    /// easier than writing code for this client, or the only way.
    fn add_alternative(&self, report: &mut Report) {
        let (name, current) = (self.client_name(), self.current_partitioner_name());
        if resolve(&current).is_ok_and(|it| it.client.is_some_and(|row| row.usage == Usage::Port)) {
            return report.add_paragraph(format!(
                "Replace that code with copartition's partition function, and pass it the \
                 partitioner {}.",
                self.target
            ));
        }

        let target_client = resolve(self.target).ok().and_then(|resolved| resolved.client);
        let other = target_client.map(Client::full_name);
        // The other producers must not be told to stop partitioning by key.
        let uses_keys =
            resolve(&current).is_ok_and(|resolved| resolved.partitioner.rule().is_some());
        let can_other_match = other.as_ref().is_none_or(|other| {
            find_matching_settings(other, &current).is_ok_and(|reverse| {
                reverse.possible || reverse.has_code() || reverse.hook.is_some()
            })
        });

        if uses_keys && can_other_match {
            let start = if self.hook.is_some() { "Or make" } else { "Instead, make" };
            report.add_paragraph(format!("{start} the other producers match {name}."));
            let other = other.as_deref().unwrap_or("CLIENT");
            let description = format!("see how {other} can match {name}");
            report.add_next_step(description, format!("settings {other} --like {current}"));
        } else if self.hook.is_none() {
            report.add_paragraph(format!(
                "Instead, let {name} write to another topic, and forward its records with a client \
                 in which your code can choose the partition."
            ));
        }
    }

    /// Builds the report for the matching setting in `row`.
    fn report_with_setting(&self, title: String, row: &'static Client) -> Report {
        let (name, target) = (self.current_partitioner_name(), self.target);
        let is_in_use = self.is_set_already || (row.default && self.current_setting.is_none());
        let (headline, severity) = self.headline_with_setting(is_in_use);
        let mut report = self.start_report(title, headline, severity);

        if !is_in_use || !self.possible {
            add_setting(&mut report, row);
        } else if !self.is_set_already {
            report.add_facts([("default", row.written.into())]);
        }
        report.add_facts(self.assumptions());
        report.add_facts(partition_key_condition(row.partitioner, target));
        if (!is_in_use || !self.possible) && !self.has_same_keys {
            report.add_facts(change_warnings());
        }

        // If the default matches only since some version, suggest the command for older versions.
        if row.default && self.since.is_some() && self.possible {
            self.add_earlier_versions_step(&mut report, row);
        }
        if !is_in_use && !self.has_same_keys {
            let command =
                format!("plan -n PARTITIONS --partitioner {name} --to-partitioner {target}");
            report.add_next_step("see which keys this change moves", command);
        }

        // A policy that consumers can tell from the target's is always shown. The others are
        // details.
        let (mut observable_policies, mut other_policies) = (Vec::new(), Vec::new());
        for (label, policy) in [("empty key", &self.empty_key), ("null key", &self.null_key)] {
            let fact = (label, policy.describe(self));
            if policy.is_observable() {
                observable_policies.push(fact);
            } else {
                other_policies.push(fact);
            }
        }
        report.add_facts(observable_policies);

        report.start_details();
        report.add_facts(other_policies);
        let partitioner = self.partitioner.map(|partitioner| ("partitioner", partitioner.into()));
        let hook = self.hook.map(|hook| ("custom partitioner", hook.into()));
        report.add_facts(partitioner.into_iter().chain(hook));
        add_snippets(&mut report, &self.snippets);
        report.add_facts(self.snippet_condition().map(|condition| ("only if", condition.into())));
        if let Some(recipe) = self.recipe {
            recipe.add_to(&mut report, target);
        }
        report
    }

    /// Returns the headline for a matching setting, with its severity. `is_in_use` means that the
    /// client already has the setting, explicitly or by default.
    fn headline_with_setting(&self, is_in_use: bool) -> (String, Severity) {
        let (name, client, target) = (self.client_name(), self.client, self.target);
        if !self.possible
            && let Some(since) = self.since
        {
            let headline = format!(
                "no setting makes {name} match {target}; update {client} to {since} or later, then \
                 use this setting"
            );
            return (headline, Severity::Failure);
        }

        // A short version such as `1` can include releases that lack the setting.
        let is_relevant = |since: &&str| {
            self.version
                .as_ref()
                .is_none_or(|named| copartition::version::order(since, named).is_gt())
        };
        let versions = format_since_version(self.since.filter(is_relevant));
        let headline = if self.is_set_already {
            format!("{name}{versions} matches {target} already: no change is needed")
        } else if is_in_use {
            format!("{name}{versions} matches {target} by default: no setting is needed")
        } else if self.has_same_keys {
            format!(
                "keys already go to the same partitions with {name} as with {target}; this \
                 setting{versions} only changes where null or empty keys go"
            )
        } else {
            format!("use this setting to make {name}{versions} match {target}")
        };
        (headline, Severity::Ok)
    }
}

impl AnalysisResult for Settings {
    fn status(&self) -> Status {
        let has_setting = self.text.is_some() && self.client_row.is_some();
        let needs_update = self.since.is_some() && !self.possible;
        if has_setting && !needs_update { Status::Passed } else { Status::Failed }
    }

    fn to_report(&self, _: &str, _: usize) -> Report {
        let title = format!("How to make {} match {}", self.client_name(), self.target);
        match self.client_row {
            Some(row) => self.report_with_setting(title, row),
            None => self.report_without_setting(title),
        }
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
            self.target.into(),
            self.possible.to_string(),
            CsvTable::optional_cell(self.text),
            CsvTable::optional_cell(self.since),
            CsvTable::optional_cell(self.partitioner),
            CsvTable::optional_cell(self.hook),
            CsvTable::optional_cell(self.drop_in.as_deref()),
        ];
        for PolicyDifference { target, configured, differs } in [&self.empty_key, &self.null_key] {
            row.extend([
                target.to_string(),
                CsvTable::optional_cell(*configured),
                CsvTable::optional_cell(*differs),
            ]);
        }
        CsvTable::new(header, std::iter::once(row))
    }
}
