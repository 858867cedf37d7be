//! Evaluates the settings of one producer.
//!
//! Each setting is looked up in two tables. A **row** of [`CLIENTS`] says which partitioner a
//! setting selects. A **fact** of [`FACTS`] says that a setting is, for example, ignored or
//! deprecated, and takes priority over a row.
//!
//! A setting that concerns partitioning gets a [`SettingFinding`], such as "used" or "ignored". A
//! setting that selects a partitioner is also a [`PartitionerChoice`].
//!
//! An **argument** is a setting that the caller passes directly, and not in a file. A **drop-in**
//! is code that installs one of copartition's own partitioners in a client.

use std::cell::OnceCell;

use copartition::setting::Value;
use copartition::version::is_within;
use copartition::{
    CLIENTS, Client, Error, Partitioner, VersionNote, client_parts, client_rows, resolve_client,
};

use super::choice::{Decision, PartitionerChoice, find_winner, remove_overridden};
use super::facts::{FACTS, Fact, NESTJS_OPTIONS_HINT, Selection, ValuePattern, When};
use super::reference::Reference;
use super::result::{ClientNote, Effect, SettingFinding};
use super::setting::{Setting, Uncertainty, format_unset};
use super::{drop_ins, frameworks, java_class, nested_settings, suspicion};
use crate::report::shell_quote;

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
    /// What the settings decide by themselves, once a reference to another source has needed it.
    own_result: OnceCell<OwnResult>,
}

/// What a producer's settings decide without the other sources that they refer to.
#[derive(Default)]
struct OwnResult {
    /// Whether a setting selects a partitioner.
    has_choice: bool,
    /// Whether an argument selects a partitioner, or a setting selects one that ignores keys.
    has_final_choice: bool,
    has_wrong_setting: bool,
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

/// A [`SettingFinding`] without the setting's name.
struct Assessment {
    effect: Effect,
    text: String,
    source: &'static str,
}

impl Assessment {
    /// Creates an assessment that cites no source.
    fn new(effect: Effect, text: &str) -> Self {
        Self { effect, text: text.into(), source: "" }
    }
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
            own_result: OnceCell::new(),
        })
    }

    /// Returns a configuration of the same client and version with `settings`.
    pub(super) const fn with_settings(&self, settings: Vec<Setting<'a>>) -> Self {
        Self { settings, own_result: OnceCell::new(), ..*self }
    }

    /// Returns whether the client accepts the properties of Java's producer or of librdkafka.
    pub(super) fn accepts_properties(&self) -> bool {
        self.is_or_wraps("java") || self.is_or_wraps("librdkafka")
    }

    /// Finds the first setting that selects a partitioner, or tries to and is wrong. Returns the
    /// number of levels in its prefix, such as 2 for `app.orders.partitioner`.
    pub(super) fn partitioner_prefix_depth(&self) -> Option<usize> {
        let prefix = self.settings.iter().find_map(|setting| {
            if let Some(choice) = self.find_choice(setting) {
                return Some(choice.prefix);
            }
            let fact = self.find_fact(setting, None)?;
            if fact.effect.is_wrong() && setting.name_mentions_partitioner() {
                setting.prefix_before(fact.setting)
            } else {
                None
            }
        })?;
        Some(prefix.matches('.').count())
    }

    /// Returns whether any setting can affect the result: either it has a finding, or it may get or
    /// change one together with other settings.
    pub(super) fn has_relevant_setting(&self) -> bool {
        let is_mentioned_by_fact = FACTS
            .iter()
            .filter(|fact| self.is_or_wraps(fact.client))
            .flat_map(Fact::mentioned_settings)
            .any(|name| self.settings.iter().any(|setting| setting.is_named(name)));
        let is_in_topic_config =
            |setting| nested_settings::is_in_topic_config(self.client, setting);
        is_mentioned_by_fact
            || self.settings.iter().any(is_in_topic_config)
            || self.settings.iter().any(|setting| self.assess(setting, None).is_some())
    }

    /// Returns whether any setting is wrong or not understood. References to other sources do not
    /// count.
    pub(super) fn has_problem(&self) -> bool {
        self.settings
            .iter()
            .filter(|setting| setting.reference().is_none())
            .filter_map(|setting| self.assess(setting, None))
            .any(|assessment| assessment.effect != Effect::Used)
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

    /// Returns the lines that restore Java's default partitioner. Removing `partitioner.class` is
    /// not enough, because `partitioner.ignore.keys` then takes effect again.
    fn format_java_reset_lines(&self, choices: &[PartitionerChoice<'_>]) -> String {
        let mut lines = Vec::new();
        for choice in choices {
            if choice.known_name == "partitioner.class" {
                lines.push(format_unset(choice.display_name));
            }
        }
        for setting in &self.settings {
            if setting.is_named("partitioner.ignore.keys") && setting.value_is_one_of(&["true"]) {
                lines.push(format!("{}=false", setting.display_name()));
            }
        }
        lines.join("\n")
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

    /// Returns whether it is known which back end (Kafka library) a tool uses, for a tool that has
    /// several, as Fluentd has `kafka2` and `rdkafka2`. Either a setting selects the back end, or
    /// the configuration starts from a row other than the client's default.
    pub(super) fn is_back_end_known(&self) -> bool {
        self.default_row.is_some_and(|row| !row.default) || self.has_partitioner_choice()
    }

    /// Returns whether any setting selects a partitioner.
    pub(super) fn has_partitioner_choice(&self) -> bool {
        self.settings.iter().any(|setting| self.find_choice(setting).is_some())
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

    /// Returns the partitioner that `setting` selects, or `None` if it selects none.
    fn find_choice<'b>(&self, setting: &'b Setting<'_>) -> Option<PartitionerChoice<'b>> {
        let new_choice = |client: &str, known_name: &'static str, decision| PartitionerChoice {
            display_name: setting.display_name(),
            known_name,
            prefix: setting.prefix_or_parent(known_name),
            precedence: (!setting.is_bare_argument(known_name)).then_some(setting.precedence),
            is_java_setting: client == "java",
            decision,
        };
        let choice_from_row = || {
            let row = self.find_row(setting)?;
            let known_name = row.typed_setting().name.unwrap_or_default();
            Some(new_choice(row.name, known_name, Decision::from_row(row)))
        };

        if let Some(partitioner) = drop_ins::find_installed(self.client, setting) {
            // A drop-in is a line of code, and not a setting that a client defines. So the client's
            // name and the known name are both empty.
            return Some(new_choice("", "", Decision::from_name(partitioner.name())));
        }
        if self.find_caveat(setting).is_some() {
            return None;
        }

        let Some(fact) = self.find_fact(setting, None) else { return choice_from_row() };
        if matches!(fact.effect, Effect::Ignored | Effect::Refused) {
            return None;
        }
        let decision = match fact.selection {
            Selection::ModifiesOtherSetting => return None,
            Selection::FromClientTable => return choice_from_row(),
            Selection::CustomCode => Decision {
                row: None,
                partitioner: java_class::find_installed(setting, &self.settings),
            },
            // The name alone would mean the row of the newest version.
            Selection::Named(name) => self
                .rows_for_version()
                .find(|row| name.split_once(':') == Some((row.name, row.setting)))
                .filter(|row| !row.is_current())
                .map_or_else(|| Decision::from_name(name), Decision::from_row),
        };
        Some(new_choice(fact.client, fact.setting, decision))
    }

    /// Returns the reason why `setting` cannot be taken at face value, if there is one. For
    /// example, its value is a placeholder, or its prefix keeps it from reaching the producer.
    fn find_caveat(&self, setting: &Setting<'_>) -> Option<Assessment> {
        if setting.uncertainty == Some(Uncertainty::UnparsedSettings) {
            let text = "it contains settings that could not be read: check them with -F";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        if setting.uncertainty == Some(Uncertainty::Quotes) && self.has_partitioner_name(setting) {
            let text = "the program that reads this file may keep the quotes: pass the value as an \
                argument";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        if self.is_nestjs && setting.is_named("options.createPartitioner") {
            return Some(Assessment::new(Effect::Ignored, NESTJS_OPTIONS_HINT));
        }
        if let Some((effect, text)) =
            nested_settings::find_caveat(self.client, setting, &self.settings)
        {
            return Some(Assessment::new(effect, text));
        }
        if self.is_explicit_default(setting) {
            return None;
        }
        if let Some(text) = frameworks::describe_wrong_prefix(self.client, setting) {
            return Some(Assessment::new(Effect::Unknown, &text));
        }
        if self.is_partitioner_placeholder(setting) && !self.has_later_value(setting) {
            let text = "its value is a placeholder: pass the real value as an argument";
            return Some(Assessment::new(Effect::Unknown, text));
        }
        None
    }

    /// Returns whether `setting` would select the partitioner, but has a value such as `${CLASS}`.
    fn is_partitioner_placeholder(&self, setting: &Setting<'_>) -> bool {
        setting.is_placeholder() && self.has_partitioner_name(setting)
    }

    /// Returns whether a setting after `placeholder` supplies the real value for it.
    fn has_later_value(&self, placeholder: &Setting<'_>) -> bool {
        self.settings
            .iter()
            .skip_while(|setting| !std::ptr::eq(*setting, placeholder))
            .any(|later| !later.is_placeholder() && placeholder.is_named(later.name()))
    }

    /// Returns the result of [`assess`](Self::assess) together with the setting's name.
    fn build_finding(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<SettingFinding> {
        let mut assessment = self.assess(setting, partitioner)?;
        if self.is_unknown_version {
            assessment =
                Assessment::new(Effect::Unknown, "its effect in this version is not known");
        }
        let Assessment { effect, text, source } = assessment;
        Some(SettingFinding { setting: setting.display_name().into(), effect, text, source })
    }

    /// Returns what the client does with `setting`, or `None` if the setting is unrelated to
    /// partitioning. `partitioner` is the selected partitioner, if it is already known.
    fn assess(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<Assessment> {
        if let Some(reference) = setting.reference() {
            return self.assess_reference(reference);
        }
        if self.configures_copartition(setting) {
            let text = "copartition's partitioner; `unassigned` says where unassigned records go";
            return Some(Assessment::new(Effect::Used, text));
        }
        if let Some(caveat) = self.find_caveat(setting) {
            return Some(caveat);
        }
        if self.is_partitioner_placeholder(setting) {
            return Some(Assessment::new(Effect::Used, "another setting supplies its value"));
        }

        if let Some(fact) = self.find_fact(setting, partitioner) {
            return Some(Assessment {
                source: fact.source,
                ..Assessment::new(fact.effect, fact.text)
            });
        }
        if let Some(row) = self.find_row(setting) {
            let source = row.known.version().or(row.known.source()).unwrap_or_default();
            return Some(Assessment { source, ..Assessment::new(Effect::Used, "") });
        }
        self.assess_unlisted(setting)
    }

    /// Assesses a reference to another source. Returns `None` if that source cannot make a faulty
    /// configuration right, or cannot override the partitioner that is selected here.
    fn assess_reference(&self, reference: Reference) -> Option<Assessment> {
        let own = self.own_result.get_or_init(|| self.find_own_result());
        let is_decided = match reference {
            Reference::Variables => own.has_choice,
            Reference::Extends => own.has_choice || own.has_wrong_setting,
            Reference::SpringImport => own.has_final_choice || own.has_wrong_setting,
        };
        if is_decided {
            return None;
        }

        let mut text = format!(
            "{}, and may choose the partitioner: check them, and pass their partitioner setting as \
             an argument",
            reference.describe()
        );
        if own.has_choice {
            text += ". If they have none, pass the one that is used here";
        } else if let Some(default) = self.default_row {
            let separator = if default.written.starts_with('-') { "-- " } else { "" };
            text +=
                &format!(". If they have none, pass {separator}{}", shell_quote(default.written));
        }
        Some(Assessment::new(Effect::Unknown, &text))
    }

    fn find_own_result(&self) -> OwnResult {
        let mut own = OwnResult::default();
        for setting in self.settings.iter().filter(|setting| setting.reference().is_none()) {
            if let Some(choice) = self.find_choice(setting) {
                let ignores_keys =
                    choice.decision.partitioner.is_some_and(|it| it.rule().is_none());
                own.has_choice = true;
                own.has_final_choice |= setting.is_argument() || ignores_keys;
            }
            own.has_wrong_setting |=
                self.assess(setting, None).is_some_and(|found| found.effect.is_wrong());
        }
        own
    }

    /// Assesses a setting that matches neither a fact nor a row for this version.
    fn assess_unlisted(&self, setting: &Setting<'_>) -> Option<Assessment> {
        if let Some((client, since)) = self.find_required_version(setting) {
            let text = format!("this needs {client} {since} or later: update the client first");
            return Some(Assessment::new(Effect::Unknown, &text));
        }
        if self.has_partitioner_name(setting) {
            return Some(Assessment::new(Effect::Unknown, "unknown value"));
        }
        if setting.is_partitioner_variable() {
            return Some(self.assess_partitioner_variable());
        }
        suspicion::find_reason(setting).map(|reason| Assessment::new(Effect::Unknown, reason))
    }

    /// Assesses an environment variable such as `APP_PARTITIONER`. Only the application reads it,
    /// so its effect is unknown unless an argument states what the client receives.
    fn assess_partitioner_variable(&self) -> Assessment {
        const EXAMPLE: &str = "partitioner=murmur2_random";

        let mut arguments = self.settings.iter().filter(|setting| setting.is_argument());
        if arguments.any(|argument| self.find_choice(argument).is_some()) {
            return Assessment::new(Effect::Used, "an argument overrides it");
        }

        let hint = "it applies only if your program passes this variable to the client: pass the \
            resulting setting as an argument";
        let accepts_example = self.find_choice(&Setting::parse(EXAMPLE, self.client)).is_some();
        if accepts_example {
            Assessment::new(Effect::Unknown, &format!("{hint}, such as {EXAMPLE}"))
        } else {
            Assessment::new(Effect::Unknown, hint)
        }
    }

    /// Returns whether `setting` installs or configures one of copartition's own partitioners.
    fn configures_copartition(&self, setting: &Setting<'_>) -> bool {
        if drop_ins::is_drop_in_line(self.client, setting, &self.settings) {
            return true;
        }
        self.is_or_wraps("java")
            && java_class::is_class_or_its_option(setting, &self.settings)
            && self.find_caveat(setting).is_none()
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
