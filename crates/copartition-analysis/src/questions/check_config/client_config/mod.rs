//! Evaluates the settings of one producer.
//!
//! Each setting is looked up in two tables. A **row** of [`CLIENTS`] says which partitioner a
//! setting selects. A **fact** of [`FACTS`] says that a setting is, for example, ignored or
//! deprecated, and takes priority over a row.
//!
//! This file has those lookups. With them, `choosing.rs` finds the partitioner that a setting
//! selects, and `assessing.rs` says what the client does with it, such as "used" or "ignored".

mod assessing;
mod choosing;

use std::cell::OnceCell;

use copartition::setting::Value;
use copartition::version::is_within;
use copartition::{
    CLIENTS, Client, Error, Partitioner, VersionNote, client_parts, client_rows, resolve_client,
};

use super::choice::{Decision, find_winner, remove_overridden};
use super::facts::{FACTS, Fact, Selection, ValuePattern, When};
use super::frameworks;
use super::result::{ClientNote, Effect, SettingFinding};
use super::setting::Setting;

/// The clients whose version number is also the version of the librdkafka that they contain.
const VERSIONED_LIKE_LIBRDKAFKA: [&str; 4] =
    ["librdkafka", "confluent-kafka", "confluent-kafka-go", "confluent-kafka-dotnet"];

/// A client, its version, and the settings of one of its producers.
pub(super) struct ClientConfig<'a> {
    /// The client's canonical name.
    pub(super) client: &'static str,
    /// The requested version, or `None` for the current one.
    pub(super) version: Option<&'a str>,
    /// The row that applies if no setting selects a partitioner.
    default_row: Option<&'static Client>,
    /// `java` or `librdkafka`, if the client is built on that client and so accepts its settings.
    base_client: Option<&'static str>,
    /// Whether the user wrote a version, even one that `version` omits because it is a package's.
    has_written_version: bool,
    /// Whether the user named NestJS, which is an alias of kafkajs in the client table.
    is_nestjs: bool,
    /// Whether the requested version is so new that the tables do not describe it.
    is_unknown_version: bool,
    settings: Vec<Setting<'a>>,
    /// What the settings select. It is found only once, because each of them can depend on it.
    choice_summary: OnceCell<ChoiceSummary>,
}

/// Which kinds of settings of a producer select a partitioner.
#[derive(Default)]
struct ChoiceSummary {
    has_choice: bool,
    has_argument: bool,
    /// Whether a setting installs one of copartition's own partitioners with a line of code.
    has_drop_in: bool,
}

/// The combined effect of one producer's settings.
pub(super) struct Evaluation {
    /// The partitioner that the settings select.
    pub(super) decision: Decision,
    /// One element per setting, which is `None` if the setting is unrelated to partitioning.
    pub(super) findings: Vec<Option<SettingFinding>>,
    /// The lines that restore the Java producer's default partitioner. It is `None` unless a
    /// setting of the Java producer is the one that selects the partitioner.
    pub(super) java_reset_lines: Option<String>,
}

impl<'a> ClientConfig<'a> {
    /// Creates a configuration without settings from `client[@version][:setting]`.
    pub(super) fn new(client_spec: &'a str) -> Result<Self, Error> {
        let (name, version, setting) = client_parts(client_spec);
        // The second lookup only improves the error, which then quotes all that the user wrote.
        let rows: Vec<_> = client_rows(name).or_else(|_| client_rows(client_spec))?.collect();
        let client = rows.first().map_or("", |row| row.name);

        // The plain names of Spring Cloud Stream and Canal resolve to hashes that a setting must
        // turn on. Separate rows describe what they do without that setting.
        let resolved = resolve_client(client_spec)?;
        let mut default_row = resolved.client;
        let unconfigured_row = rows
            .iter()
            .find(|row| matches!(row.setting, "no_key_expression" | "no_partition_hash"));
        if setting.is_none() && unconfigured_row.is_some() {
            default_row = unconfigured_row.copied();
        }

        Ok(Self {
            client,
            version,
            default_row,
            base_client: find_base_client(client, &rows),
            has_written_version: client_spec.contains('@'),
            is_nestjs: client_spec.to_ascii_lowercase().contains("nestjs"),
            is_unknown_version: resolved
                .version_note
                .and_then(VersionNote::why_settings_are_unknown)
                .is_some(),
            settings: Vec::new(),
            choice_summary: OnceCell::new(),
        })
    }

    /// Returns a configuration of the same client and version with `settings`.
    pub(super) const fn with_settings(&self, settings: Vec<Setting<'a>>) -> Self {
        Self { settings, choice_summary: OnceCell::new(), ..*self }
    }

    /// Returns whether the client accepts the properties of Java's producer or of librdkafka.
    pub(super) fn accepts_properties(&self) -> bool {
        self.is_or_wraps("java") || self.is_or_wraps("librdkafka")
    }

    /// Returns the selected partitioner and the effect of each setting.
    pub(super) fn evaluate(&self) -> Evaluation {
        let choices = self.settings.iter().filter_map(|setting| self.find_choice(setting));
        let choices = remove_overridden(choices.collect());
        let winner = find_winner(&choices);
        let mut decision = match winner {
            Some(choice) => choice.decision,
            None => self.default_row.map(Decision::from_row).unwrap_or_default(),
        };

        let findings: Vec<_> = self
            .settings
            .iter()
            .map(|setting| self.build_finding(setting, decision.partitioner))
            .collect();
        // A setting that is not understood could select any partitioner.
        if self.is_unknown_version
            || findings.iter().flatten().any(|finding| finding.effect == Effect::Unknown)
        {
            decision = Decision::default();
        }

        let is_java_choice = winner.is_some_and(|choice| choice.is_java_setting);
        let java_reset_lines = is_java_choice.then(|| self.format_java_reset_lines(&choices));
        Evaluation { decision, findings, java_reset_lines }
    }

    /// Returns the notes that apply to this configuration if it selects `partitioner`.
    pub(super) fn notes(&self, partitioner: Option<&'static Partitioner>) -> Vec<ClientNote> {
        FACTS
            .iter()
            .filter(|fact| fact.is_note() && !self.is_unknown_version)
            .filter(|fact| self.fact_applies(fact, partitioner))
            .map(|fact| ClientNote { text: fact.text, source: fact.source })
            .collect()
    }

    /// Returns the rows of the client and then those of its base client, for the requested version.
    fn rows_for_version(&self) -> impl Iterator<Item = &'static Client> {
        self.all_rows().filter(|row| is_within(self.version_of(row.name), row.since, row.until))
    }

    /// Returns the rows of the client and then those of its base client, for all versions.
    fn all_rows(&self) -> impl Iterator<Item = &'static Client> {
        let own_rows = CLIENTS.iter().filter(|row| row.name == self.client);
        let base_rows = CLIENTS.iter().filter(|row| Some(row.name) == self.base_client);
        own_rows.chain(base_rows)
    }

    /// Returns the version of `client`, which is this client or its base client. `None` stands for
    /// the current version, which is also assumed if the base client's version is unknown.
    fn version_of(&self, client: &str) -> Option<&'a str> {
        match client {
            "java" => frameworks::java_version(self.client, self.version),
            "librdkafka" if !VERSIONED_LIKE_LIBRDKAFKA.contains(&self.client) => None,
            _ => self.version,
        }
    }

    /// Returns whether this client is `client`, or is built on it.
    fn is_or_wraps(&self, client: &str) -> bool {
        client == self.client || Some(client) == self.base_client
    }

    /// Returns the row that describes `setting` and its value. A row of the client itself with
    /// exactly the setting's text is preferred.
    fn find_row(&self, setting: &Setting<'_>) -> Option<&'static Client> {
        let exact_row =
            self.rows_for_version().find(|row| row.name == self.client && setting.is_text_of(row));
        if exact_row.is_some() {
            return exact_row;
        }

        // If this client version is too old to pass the setting on, its base client never gets it.
        let is_client_too_old =
            self.find_required_version(setting).is_some_and(|(client, _)| client == self.client);
        self.rows_for_version()
            .filter(|row| row.name == self.client || !is_client_too_old)
            .find(|row| setting.matches_row(row))
    }

    /// If the requested version is too old for `setting`, returns the name of the client that needs
    /// an update (this client or its base client) and the first version that has the setting.
    fn find_required_version(&self, setting: &Setting<'_>) -> Option<(&'static str, &'static str)> {
        let row = self.all_rows().find(|row| row.is_current() && setting.matches_row(row))?;
        let version = self.version_of(row.name)?;
        let since = row.since?;
        // The version range starts at `since` and has no end.
        let is_too_old = !is_within(Some(version), Some(since), None);
        is_too_old.then_some((row.name, since))
    }

    /// Returns whether `setting` has the name of a setting that selects a partitioner, whatever
    /// its value is.
    fn has_partitioner_name(&self, setting: &Setting<'_>) -> bool {
        self.rows_for_version().any(|row| setting.has_name_of(row))
    }

    /// Returns whether `setting` is the client table's text for a default or for an absent setting,
    /// such as `partitioner.class unset`.
    fn is_explicit_default(&self, setting: &Setting<'_>) -> bool {
        self.rows_for_version()
            .filter(|row| row.default || row.typed_setting().value == Value::Unset)
            .any(|row| setting.is_text_of(row))
    }

    /// Returns the first fact that matches the name and the value of `setting`.
    ///
    /// `partitioner` is the selected partitioner, or `None` if it is unknown or not yet decided.
    /// With `None`, the facts that depend on the selected partitioner do not match.
    ///
    /// Only the facts with the longest matching name are considered, so `topic.partitioner` hides
    /// `partitioner`. The client's own facts come before those of its base client.
    fn find_fact(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<&'static Fact> {
        // A default that is written out must not override the choice of another setting.
        let is_explicit_default = self.is_explicit_default(setting);
        let mut candidates: Vec<&Fact> = FACTS
            .iter()
            .filter(|fact| {
                !is_explicit_default || fact.selection == Selection::ModifiesOtherSetting
            })
            .filter(|fact| self.fact_names_setting(fact, setting))
            .collect();

        let max_name_length = candidates.iter().map(|fact| fact.setting.len()).max()?;
        candidates.retain(|fact| fact.setting.len() == max_name_length);
        // The sort must be stable, because the order in `FACTS` decides among one client's facts.
        candidates.sort_by_key(|fact| fact.client != self.client);
        candidates.into_iter().find(|fact| {
            matches_value(setting, &fact.value) && self.fact_applies(fact, partitioner)
        })
    }

    /// Returns whether `fact` is about this client and about a setting with the name of `setting`.
    fn fact_names_setting(&self, fact: &Fact, setting: &Setting<'_>) -> bool {
        if fact.is_note() || !self.is_or_wraps(fact.client) {
            return false;
        }
        let Some(prefix) = setting.prefix_before(fact.setting) else { return false };
        if fact.client != "java" {
            return true;
        }

        // A one-word name among a service's flags or variables, such as `--partitioner`, is an
        // option of the application and not of the Java producer.
        let is_application_option =
            !setting.name().contains(['.', '_']) && setting.display_name() != setting.name();
        !is_application_option && frameworks::passes_to_producer(self.client, prefix, fact.setting)
    }

    /// Returns whether `fact` holds for this client, this version and the other settings.
    fn fact_applies(&self, fact: &Fact, partitioner: Option<&'static Partitioner>) -> bool {
        if !self.is_or_wraps(fact.client)
            || !is_within(self.version_of(fact.client), fact.since, fact.until)
        {
            return false;
        }

        let find_last = |name| self.settings.iter().rfind(|setting| setting.is_named(name));
        let partitioner_name = partitioner.map(Partitioner::name);
        match fact.when {
            When::Always => true,
            When::Wrapped => fact.client != self.client,
            When::JavaVersionUnknown => {
                self.has_written_version && self.version_of("java").is_none()
            }
            When::NoVersion => self.version.is_none(),
            When::Set(name) => find_last(name).is_some(),
            When::NotSet(name) => find_last(name).is_none(),
            When::SetTo(name, value) => {
                find_last(name).is_some_and(|setting| setting.value_is_one_of(&[value]))
            }
            When::PartitionerIs(names) => {
                partitioner_name.is_some_and(|name| names.contains(&name))
            }
            When::PartitionerIsNot(names) => {
                partitioner_name.is_some_and(|name| !names.contains(&name))
            }
        }
    }
}

/// Returns `java` or `librdkafka` if `client` is built on that client. `rows` are `client`'s rows.
fn find_base_client(client: &str, rows: &[&Client]) -> Option<&'static str> {
    if client != "java" && frameworks::uses_java_producer(client) {
        return Some("java");
    }

    // Only the default row counts: Fluentd uses librdkafka in just one of its outputs, and does not
    // accept librdkafka's settings elsewhere.
    let uses_librdkafka = rows
        .iter()
        .any(|row| row.default && row.is_current() && row.partitioner.starts_with("librdkafka:"));
    (client != "librdkafka" && uses_librdkafka).then_some("librdkafka")
}

/// Returns whether the value of `setting` matches a fact's `pattern`.
fn matches_value(setting: &Setting<'_>, pattern: &ValuePattern) -> bool {
    match *pattern {
        ValuePattern::Any => true,
        ValuePattern::OneOf(values) => setting.value_is_one_of(values),
        ValuePattern::NoneOf(values) => !setting.value_is_one_of(values),
        ValuePattern::Contains(needle) => setting.value.is_some_and(|value| value.contains(needle)),
        ValuePattern::Empty => setting.value.is_none() || setting.value_is_one_of(&["", "[]"]),
        ValuePattern::NonEmpty => !matches_value(setting, &ValuePattern::Empty),
        ValuePattern::Quoted => setting.has_literal_quotes(),
        ValuePattern::TrailingWhitespace => setting.has_trailing_whitespace,
    }
}
