//! Looks up the settings of one producer in the rows of [`CLIENTS`] and in [`FACTS`].
//!
//! Each known setting gets a **finding**, such as "used" or "ignored". A setting that selects a
//! partitioner is also a [`Choice`].

use copartition::version::is_within;
use copartition::{
    CLIENTS, Client, Error, PARTITIONER_ROWS, Partitioner, client_parts, client_rows, drop_in,
    drop_in_snippets, resolve,
};

use super::choice::{Choice, Decision, deciding, remove_overridden};
use super::facts::{self, FACTS, Fact, Value, When};
use super::java_class;
use super::setting::{Gap, Setting, name_of};
use super::{ClientNote, Effect, SettingFinding, frameworks, suspicion};

/// The clients whose version is that of their librdkafka.
const NUMBERED_LIKE_LIBRDKAFKA: [&str; 4] =
    ["librdkafka", "confluent-kafka", "confluent-kafka-go", "confluent-kafka-dotnet"];

/// A client, its version, and the settings of one of its producers.
pub(super) struct ClientConfig<'a> {
    pub(super) client: &'static str,
    pub(super) version: Option<&'a str>,
    /// The row that applies if no setting chooses a partitioner.
    default_row: Option<&'static Client>,
    /// `java` or `librdkafka`, if the client is built on it and so accepts its settings too.
    base: Option<&'static str>,
    /// Whether the user named NestJS, which sends with kafkajs.
    is_nestjs: bool,
    settings: Vec<Setting<'a>>,
}

/// What the settings do together.
pub(super) struct Evaluation {
    pub(super) decision: Decision,
    /// What is known of each setting.
    pub(super) findings: Vec<Option<SettingFinding>>,
    /// The lines that bring back the default of Java's producer, if only its settings choose another.
    pub(super) undo: Option<String>,
}

impl<'a> ClientConfig<'a> {
    /// Reads `client[@version][:setting]`. The client has no settings yet.
    pub(super) fn new(asked: &'a str) -> Result<Self, Error> {
        let (name, version, setting) = client_parts(asked);
        // The second look-up is for its error, which quotes all that the user wrote.
        let rows: Vec<_> = client_rows(name).or_else(|_| client_rows(asked))?.collect();
        let client = rows.first().map_or("", |row| row.name);
        // The names of Spring Cloud Stream and Canal stand for hashes that a setting must turn on.
        let is_unset =
            |row: &&&Client| matches!(row.setting, "no_key_expression" | "no_partition_hash");
        let unset = rows.iter().filter(|_| setting.is_none()).find(is_unset);
        let default_row = unset.copied().or(resolve(asked)?.client);
        // Fluentd has librdkafka only in one of its outputs, and does not take its settings elsewhere.
        let is_binding = rows.iter().any(|row| {
            row.default && row.is_current() && row.partitioner.starts_with("librdkafka:")
        });
        let base = [("java", frameworks::is_on_java(client)), ("librdkafka", is_binding)];
        let base = base.into_iter().find(|&(base, is)| is && base != client).map(|(base, _)| base);
        let is_nestjs = asked.to_ascii_lowercase().contains("nestjs");
        Ok(Self { client, version, default_row, base, is_nestjs, settings: Vec::new() })
    }

    /// Returns the same client with these settings.
    pub(super) const fn with(&self, settings: Vec<Setting<'a>>) -> Self {
        Self { settings, ..*self }
    }

    /// Whether the client takes the properties of Java or of librdkafka.
    pub(super) fn has_properties(&self) -> bool {
        self.is("java") || self.is("librdkafka")
    }

    /// Returns the number of levels in front of the client's name for the first setting that chooses a
    /// partitioner, or fails to.
    pub(super) fn levels_before_partitioner(&self) -> Option<usize> {
        let prefix = self.settings.iter().find_map(|setting| {
            self.choice(setting).map(|choice| choice.prefix).or_else(|| {
                let fact = self.fact(setting, None).filter(|fact| fact.effect.is_wrong())?;
                setting.prefix(fact.setting).filter(|_| setting.says_partitioner())
            })
        });
        Some(prefix?.matches('.').count())
    }

    /// Whether a setting has a finding, or may get or change one beside other settings.
    pub(super) fn is_relevant(&self) -> bool {
        let facts = FACTS.iter().filter(|fact| self.is(fact.client));
        let mut names = facts.flat_map(|fact| match fact.when {
            When::Given(other) | When::NotGiven(other) | When::GivenAs(other, _) => {
                [fact.setting, other]
            }
            _ => [fact.setting, ""],
        });
        names.any(|name| !name.is_empty() && self.settings.iter().any(|it| it.is_named(name)))
            || self.settings.iter().any(|it| self.finding(it, None).is_some())
    }

    /// Whether a setting is wrong or not understood. A reference to another file is neither.
    pub(super) fn has_problem(&self) -> bool {
        let settings = self.settings.iter().filter(|it| !it.is_other_file());
        settings.filter_map(|it| self.finding(it, None)).any(|it| it.effect != Effect::Used)
    }

    /// Returns the selected partitioner, and what each setting does. A setting that is not
    /// understood could select any partitioner, so the result is then "cannot tell".
    pub(super) fn evaluate(&self) -> Evaluation {
        let choices =
            remove_overridden(self.settings.iter().filter_map(|it| self.choice(it)).collect());
        let chosen = deciding(&choices);
        let by_default = self.default_row.map(Decision::from_row).unwrap_or_default();
        let mut decision = chosen.map_or(by_default, |choice| choice.decision);
        let findings: Vec<_> =
            self.settings.iter().map(|it| self.finding(it, decision.partitioner)).collect();
        if findings.iter().flatten().any(|finding| finding.effect == Effect::Unknown) {
            decision = Decision::default();
        }
        let undo = chosen.filter(|choice| choice.is_java_setting).map(|_| self.undo(&choices));
        Evaluation { decision, findings, undo }
    }

    /// Returns the lines that restore Java's default. Removing `partitioner.class` is not enough,
    /// because `partitioner.ignore.keys` then takes effect again.
    fn undo(&self, choices: &[Choice<'_>]) -> String {
        let classes = choices.iter().filter(|choice| choice.known == "partitioner.class");
        let ignoring = self.settings.iter().filter(|setting| {
            setting.is_named("partitioner.ignore.keys") && setting.value_is_one_of(&["true"])
        });
        let classes = classes.map(|choice| format!("{} unset", choice.shown));
        let ignoring = ignoring.map(|setting| format!("{}=false", setting.shown()));
        classes.chain(ignoring).collect::<Vec<_>>().join("\n")
    }

    /// Returns notes about the client with this configuration.
    pub(super) fn notes(&self, partitioner: Option<&'static Partitioner>) -> Vec<ClientNote> {
        let notes = FACTS.iter().filter(|fact| fact.setting.is_empty());
        let notes = notes.filter(|fact| self.applies(fact, partitioner));
        notes.map(|fact| ClientNote { text: fact.text, source: fact.source }).collect()
    }

    /// Whether the tool's back end is known: a setting chooses it, or the lack of one does.
    pub(super) fn has_choice(&self) -> bool {
        self.default_row.is_some_and(|row| !row.default) || self.has_own_choice()
    }

    /// Whether a setting chooses the partitioner.
    pub(super) fn has_own_choice(&self) -> bool {
        self.settings.iter().any(|it| self.choice(it).is_some())
    }

    /// The client's rows at this version, and then those of its base.
    fn rows(&self) -> impl Iterator<Item = &'static Client> {
        self.all_rows().filter(|row| is_within(self.version_of(row.name), row.since, row.until))
    }

    fn all_rows(&self) -> impl Iterator<Item = &'static Client> {
        let own = CLIENTS.iter().filter(|row| row.name == self.client);
        own.chain(CLIENTS.iter().filter(|row| Some(row.name) == self.base))
    }

    /// The version of this client, or of its base.
    fn version_of(&self, client: &str) -> Option<&'a str> {
        match client {
            "java" => frameworks::java_version(self.client, self.version),
            "librdkafka" => {
                self.version.filter(|_| NUMBERED_LIKE_LIBRDKAFKA.contains(&self.client))
            }
            _ => self.version,
        }
    }

    /// Whether the client is this one, or is built on it.
    fn is(&self, client: &str) -> bool {
        client == self.client || Some(client) == self.base
    }

    /// Returns the partitioner that a setting selects; `None` if it selects none.
    fn choice<'b>(&self, setting: &'b Setting<'_>) -> Option<Choice<'b>> {
        let choice = |client: &str, known: &'static str, decision| Choice {
            shown: setting.shown(),
            known,
            prefix: setting.outer(known),
            precedence: Some(setting.precedence).filter(|_| !setting.is_bare_argument(known)),
            is_java_setting: client == "java",
            decision,
        };
        let from_row =
            |row: &'static Client| choice(row.name, name_of(row), Decision::from_row(row));
        if let Some(partitioner) = self.installed_drop_in(setting) {
            return Some(choice("", "", Decision::from_name(partitioner.name())));
        }
        if self.doubt(setting).is_some() {
            return None;
        }
        let Some(fact) = self.fact(setting, None) else { return self.row(setting).map(from_row) };
        let decision = match (fact.effect, fact.gives) {
            (Effect::Ignored | Effect::Refused, _) | (_, facts::WITH_ANOTHER) => return None,
            (_, "") => return self.row(setting).map(from_row),
            (_, facts::CODE) => Decision {
                row: None,
                partitioner: java_class::partitioner(setting, &self.settings),
            },
            (_, gives) => Decision::from_name(gives),
        };
        Some(choice(fact.client, fact.setting, decision))
    }

    /// Says why a known setting may not do what it seems to.
    fn doubt(&self, setting: &Setting<'_>) -> Option<(Effect, String)> {
        let unknown = |text: &str| Some((Effect::Unknown, text.into()));
        match setting.gap {
            Some(Gap::Unread) => {
                return unknown("it holds settings that could not be read: check them with -F");
            }
            Some(Gap::Quotes) if self.names_partitioner(setting) => {
                return unknown(
                    "the reader of this file may keep the quotes: give the value as an argument",
                );
            }
            _ if self.is_nestjs && setting.is_named("options.createPartitioner") => {
                return Some((Effect::Ignored, facts::NESTJS_OPTIONS.into()));
            }
            _ if self.is_unset(setting) => return None,
            _ => {}
        }
        frameworks::misplaced(self.client, setting).or_else(|| {
            let text = "its value is filled in later: give the real one as an argument";
            let is_open = setting.is_placeholder() && self.names_partitioner(setting);
            let is_replaced =
                |later: &Setting<'_>| !later.is_placeholder() && setting.is_named(later.name());
            let mut later = self.settings.iter().skip_while(|it| !std::ptr::eq(*it, setting));
            (is_open && !later.any(is_replaced)).then(|| (Effect::Unknown, text.into()))
        })
    }

    /// Returns what the client does with a setting; `None` if nothing links it to partitions.
    fn finding(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<SettingFinding> {
        let finding = |effect, text, source| SettingFinding {
            setting: setting.shown().to_string(),
            effect,
            text: String::from(text),
            source,
        };
        // The variables in the file itself replace those of another file.
        if setting.is_other_file() {
            let text = "these variables are in another file, and may choose the partitioner: check \
                        that file, and give its choice as an argument";
            return (!self.has_own_choice()).then(|| finding(Effect::Unknown, text, ""));
        }
        let is_class = || self.is("java") && java_class::is_part(setting, &self.settings);
        if self.is_part_of_drop_in(setting) || is_class() && self.doubt(setting).is_none() {
            let text = "copartition's partitioner; `unassigned` says where unassigned records go";
            return Some(finding(Effect::Used, text, ""));
        }
        if let Some((effect, text)) = self.doubt(setting) {
            return Some(finding(effect, &text, ""));
        }
        if setting.is_placeholder() && self.names_partitioner(setting) {
            return Some(finding(Effect::Used, "another setting gives its value", ""));
        }
        if let Some(fact) = self.fact(setting, partitioner) {
            return Some(finding(fact.effect, fact.text, fact.source));
        }
        if let Some(row) = self.row(setting) {
            let source = row.known.version().or(row.known.source());
            return Some(finding(Effect::Used, "", source.unwrap_or_default()));
        }
        if let Some((client, since)) = self.required_version(setting) {
            let text = format!("{client} has this since {since}: update it first");
            return Some(finding(Effect::Unknown, &text, ""));
        }
        if self.names_partitioner(setting) {
            return Some(finding(Effect::Unknown, "unknown value", ""));
        }
        if setting.is_partitioner_variable() {
            let (effect, text) = self.judge_variable();
            return Some(finding(effect, &text, ""));
        }
        suspicion::why_suspect(setting).map(|text| finding(Effect::Unknown, text, ""))
    }

    /// Says what becomes of a variable such as `APP_PARTITIONER`, whose name is not the client's own.
    fn judge_variable(&self) -> (Effect, String) {
        const EXAMPLE: &str = "partitioner=murmur2_random";
        if self.settings.iter().any(|it| it.is_argument() && self.choice(it).is_some()) {
            return (Effect::Used, "an argument says what the client gets".into());
        }
        let text = "it counts only if your program passes this variable on: give the setting that the \
                    client gets as an argument";
        match self.choice(&Setting::parse(EXAMPLE, self.client)) {
            Some(_) => (Effect::Unknown, format!("{text}, such as {EXAMPLE}")),
            None => (Effect::Unknown, text.into()),
        }
    }

    /// The copartition partitioner that a setting installs in the client, written as by
    /// [`find_matching_settings()`].
    fn installed_drop_in(&self, setting: &Setting<'_>) -> Option<&'static Partitioner> {
        let mut named = PARTITIONER_ROWS.iter().filter(|row| setting.code_contains(row.name()));
        named.find(|partitioner| {
            let is_call = |line: &str| {
                let call = line.split_once(" = ").map_or(line, |(_, call)| call);
                line.split(['"', '\'']).any(|text| text == partitioner.name())
                    && (setting.is_exactly(line) || setting.is_exactly(call))
            };
            let is_form = |code: &str| setting.is_exactly(code) || code.lines().any(is_call);
            drop_in(self.client, partitioner).is_some_and(|line| is_form(&line))
                || drop_in_snippets(self.client, partitioner)
                    .iter()
                    .any(|snippet| is_form(&snippet.code))
        })
    }

    /// Whether a setting installs a drop-in, or is a further line of code of the one that is installed.
    fn is_part_of_drop_in(&self, setting: &Setting<'_>) -> bool {
        let installs = |setting| self.installed_drop_in(setting).is_some();
        // The further lines are the same for every partitioner.
        let Some(any) = Partitioner::find(Partitioner::DEFAULT_NAME) else { return false };
        let snippets = drop_in_snippets(self.client, any);
        let mut lines =
            snippets.iter().flat_map(|snippet| snippet.imports.lines().chain(snippet.code.lines()));
        installs(setting)
            || lines.any(|line| setting.is_exactly(line)) && self.settings.iter().any(installs)
    }

    fn row(&self, setting: &Setting<'_>) -> Option<&'static Client> {
        let mut own = self.rows().filter(|row| row.name == self.client);
        let exact = own.find(|row| setting.is_exactly(row.written));
        // If this version of the client is too old to pass the setting on, its base never gets it.
        let is_too_new =
            self.required_version(setting).is_some_and(|(client, _)| client == self.client);
        let mut rows = self.rows().filter(|row| row.name == self.client || !is_too_new);
        exact.or_else(|| rows.find(|row| setting.matches_row(row)))
    }

    /// The client, and its first version that has the setting, if the given version is older.
    fn required_version(&self, setting: &Setting<'_>) -> Option<(&'static str, &'static str)> {
        let row = self.all_rows().find(|row| row.is_current() && setting.matches_row(row))?;
        let version = self.version_of(row.name)?;
        let since = row.since.filter(|since| !is_within(Some(version), Some(since), None))?;
        Some((row.name, since))
    }

    /// Whether the setting chooses the partitioner. Its value does not matter.
    fn names_partitioner(&self, setting: &Setting<'_>) -> bool {
        self.rows().any(|row| setting.has_name_of(row))
    }

    /// Whether it is what is written for no setting at all, such as `partitioner.class unset`.
    fn is_unset(&self, setting: &Setting<'_>) -> bool {
        let is_unset = |row: &Client| row.default || row.written.ends_with(" unset");
        self.rows().any(|row| is_unset(row) && setting.is_exactly(row.written))
    }

    /// Finds the first fact that fits a setting, the longest names first. A client's own facts come
    /// before those of its base.
    fn fact(
        &self,
        setting: &Setting<'_>,
        partitioner: Option<&'static Partitioner>,
    ) -> Option<&'static Fact> {
        // A default that is written out must not replace the choice of another setting.
        let is_unset = self.is_unset(setting);
        let named = FACTS.iter().filter(|fact| !is_unset || fact.gives == facts::WITH_ANOTHER);
        let named = named.filter(|fact| !fact.setting.is_empty() && self.is(fact.client));
        let named = named.filter_map(|fact| Some((fact, setting.prefix(fact.setting)?)));
        // A single word among the flags or variables of a service is that service's own setting.
        let is_own = !setting.name().contains(['.', '_']) && setting.shown() != setting.name();
        let reaches_client = |(fact, prefix): &(&Fact, &str)| {
            fact.client != "java"
                || !is_own && frameworks::passes(self.client, prefix, fact.setting)
        };
        let mut named: Vec<_> = named.filter(reaches_client).collect();
        let longest = named.iter().map(|(fact, _)| fact.setting.len()).max()?;
        named.retain(|(fact, _)| fact.setting.len() == longest);
        named.sort_by_key(|(fact, _)| fact.client != self.client);
        let found = named.into_iter().find(|(fact, _)| {
            let has_value = match fact.value {
                Value::Any => true,
                Value::Is(values) => setting.value_is_one_of(values),
                Value::IsNot(values) => !setting.value_is_one_of(values),
                Value::Has(sign) => setting.value.is_some_and(|value| value.contains(sign)),
                Value::Quoted => setting.is_quoted(),
            };
            has_value && self.applies(fact, partitioner)
        });
        found.map(|(fact, _)| fact)
    }

    /// Whether a fact is about this client, version and configuration.
    fn applies(&self, fact: &Fact, partitioner: Option<&'static Partitioner>) -> bool {
        let beside = |name| self.settings.iter().rfind(|setting| setting.is_named(name));
        let partitioner_is =
            |names: &[&str]| partitioner.is_some_and(|own| names.contains(&own.name()));
        self.is(fact.client)
            && is_within(self.version_of(fact.client), fact.since, fact.until)
            && match fact.when {
                When::Always => true,
                When::Wrapped => fact.client != self.client,
                When::Given(name) => beside(name).is_some(),
                When::NotGiven(name) => beside(name).is_none(),
                When::GivenAs(name, value) => {
                    beside(name).is_some_and(|setting| setting.value_is_one_of(&[value]))
                }
                When::By(names) => partitioner_is(names),
                When::NotBy(names) => partitioner.is_some() && !partitioner_is(names),
            }
    }
}
