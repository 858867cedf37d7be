//! Groups the settings of a configuration by the producers that they reach.
//!
//! One file can configure many producers. They are found in three steps:
//!
//! 1. A file describes one or more **programs**, such as the services of Docker Compose
//!    (`programs.rs`).
//! 2. A program starts with one of its **profiles**, as in Spring Boot, or with none (`entry.rs`).
//! 3. It then has one or more **blocks** of settings, such as Spring Cloud Stream bindings or INI
//!    sections. Each block configures a producer or something else (`evidence.rs` and `blocks.rs`).
//!
//! Each combination of a program, a profile and a producer's block is one [`Producer`].

mod blocks;
mod entry;
mod evidence;
mod name_level;
mod programs;
mod role;

use copartition::Error;

use self::blocks::{Block, Blocks};
pub(super) use self::entry::Entries;
use self::entry::{Entry, Origin};
use self::evidence::SettingEvidence;
use self::programs::Program;
pub use self::programs::without_references;
use self::role::Role;
use super::client_config::ClientConfig;
use super::setting::Setting;

/// The largest number of producers that is accepted.
const MAX_PRODUCERS: usize = 200;

/// The most relevant settings that are accepted, where a setting counts once for each producer that
/// it reaches. Each producer is evaluated with all of its own, so this bounds the running time.
const MAX_EVALUATED_SETTINGS: usize = 2000;

/// The settings of a file and of the arguments, grouped by producer.
pub(super) struct Scopes<'a> {
    /// All settings, in input order.
    pub(super) settings: Vec<ScopedSetting<'a>>,
    /// The producers. There is always at least one.
    pub(super) producers: Vec<Producer>,
    /// The names of the services that are known servers, only consume, or show no sign of Kafka.
    pub(super) other_services: Vec<String>,
}

/// A setting, and the kind of client that it configures.
pub(super) struct ScopedSetting<'a> {
    pub(super) setting: Setting<'a>,
    pub(super) role: Role,
}

/// One producer, and the settings that reach it.
pub(super) struct Producer {
    /// A description of the producer's program, profile and block.
    pub(super) name: String,
    /// The indexes in [`Scopes::settings`] of the relevant settings that reach the producer. A
    /// later setting overrides an earlier one.
    pub(super) setting_indexes: Vec<usize>,
    /// Those of `setting_indexes` that may configure something other than Kafka, such as a cache.
    pub(super) doubtful_indexes: Vec<usize>,
}

impl<'a> Scopes<'a> {
    /// Groups `entries` by producer. `client` supplies only the client's name and version.
    pub(super) fn new(client: &ClientConfig<'a>, entries: &'a Entries) -> Result<Self, Error> {
        let mut settings = Vec::new();
        let mut analyzed_entries = Vec::new();
        for (index, entry) in entries.all.iter().enumerate() {
            let mut setting = entry.to_setting(client);
            let evidence = SettingEvidence::collect(entry, &setting, client);
            setting.precedence = evidence.precedence;
            settings.push(ScopedSetting { setting, role: evidence.role });
            analyzed_entries.push(AnalyzedEntry { index, entry, evidence });
        }
        let finder = ProducerFinder { entries: analyzed_entries };

        let (mut producing_programs, other_programs): (Vec<_>, Vec<_>) =
            entries.programs.iter().partition(|program| finder.has_producer(program));
        let empty_program = Program::default();
        let mut other_services = Vec::new();
        if producing_programs.is_empty() {
            // Without any sign of a producer, check the client's default and the arguments.
            producing_programs.push(&empty_program);
        } else {
            let services = other_programs.into_iter().filter(|program| program.is_service);
            other_services.extend(services.map(|program| program.name.clone()));
        }

        let mut producers = Vec::new();
        for program in producing_programs {
            for profile in finder.find_profiles(program) {
                producers.extend(finder.find_producers(program, profile));
                if producers.len() > MAX_PRODUCERS {
                    let subject = "the number of producers";
                    return Err(Error::key_range(subject, 1, MAX_PRODUCERS, "more"));
                }
            }
        }

        let evaluated: usize =
            producers.iter().map(|producer| producer.setting_indexes.len()).sum();
        if evaluated > MAX_EVALUATED_SETTINGS {
            let subject = "the number of producers times their settings that may affect partitions";
            return Err(Error::key_range(subject, 0, MAX_EVALUATED_SETTINGS, evaluated));
        }
        Ok(Self { settings, producers, other_services })
    }

    /// Returns copies of the settings that reach `producer`.
    pub(super) fn settings_of(&self, producer: &Producer) -> Vec<Setting<'a>> {
        producer
            .setting_indexes
            .iter()
            .filter_map(|index| self.settings.get(*index))
            .map(|scoped| scoped.setting.clone())
            .collect()
    }
}

/// An entry with its index in the input, and what it reveals about its block.
struct AnalyzedEntry<'a> {
    index: usize,
    entry: &'a Entry,
    evidence: SettingEvidence,
}

/// Finds the profiles and the producers of a program.
struct ProducerFinder<'a> {
    /// All entries, in input order.
    entries: Vec<AnalyzedEntry<'a>>,
}

impl<'a> ProducerFinder<'a> {
    /// Returns the entries that the file contains for `program`.
    fn file_entries(&self, program: &Program) -> impl Iterator<Item = &AnalyzedEntry<'a>> {
        program.setting_indexes.iter().filter_map(|index| self.entries.get(*index))
    }

    /// Returns the file's entries for `program`, followed by the arguments that apply to it.
    fn all_entries(&self, program: &Program) -> Vec<&AnalyzedEntry<'a>> {
        let arguments = self.entries.iter().filter(|analyzed| match analyzed.entry.origin {
            Origin::Argument { replaces: Some(index) } => program.setting_indexes.contains(&index),
            Origin::Argument { replaces: None } => true,
            _ => false,
        });
        self.file_entries(program).chain(arguments).collect()
    }

    /// Returns whether `program` is counted as having a producer.
    ///
    /// A service with only `depends_on: [kafka]` is counted, because its image may contain the rest
    /// of its configuration. A service with only consumer settings is not counted.
    fn has_producer(&self, program: &Program) -> bool {
        let evidence = || self.file_entries(program).map(|analyzed| &analyzed.evidence);
        let has_consumer_setting = evidence().any(|evidence| evidence.role == Role::Reader);
        if program.may_be_client && !has_consumer_setting {
            return true;
        }
        // An application's own file can import all settings of its producer.
        let has_reference = |analyzed: &AnalyzedEntry<'_>| {
            analyzed.entry.reference.is_some() && !analyzed.entry.is_inert
        };
        if !program.is_service && self.file_entries(program).any(has_reference) {
            return true;
        }
        !program.is_admin_tool && evidence().any(SettingEvidence::indicates_producer)
    }

    /// Returns all profiles that `program` can start with. `None` stands for a start without a
    /// profile, and is omitted if the file itself activates one of the profiles that it defines.
    fn find_profiles(&self, program: &Program) -> Vec<Option<&'a str>> {
        let entries = self.all_entries(program);
        let mut profiles = vec![None];
        for analyzed in &entries {
            let profile = analyzed.entry.profile.as_deref();
            if !profiles.contains(&profile) {
                profiles.push(profile);
            }
        }

        let mut activated = entries.iter().flat_map(|analyzed| &analyzed.entry.activated_profiles);
        if activated.any(|name| profiles.contains(&Some(name))) {
            // The first element is `None`, the start without a profile.
            profiles.remove(0);
        }
        profiles
    }

    /// Returns the producers that `program` has when it starts with `profile`. It stops at the
    /// first one above [`MAX_PRODUCERS`].
    fn find_producers(&self, program: &Program, profile: Option<&str>) -> Vec<Producer> {
        let mut entries = self.all_entries(program);
        entries.retain(|AnalyzedEntry { entry, .. }| {
            entry.profile.is_none() || entry.profile.as_deref() == profile
        });
        // Later entries override earlier ones, so the entries with the highest priority go last.
        // Within one priority, a profile's entries follow the general ones. The sort must be
        // stable, so that the input order decides among the rest.
        entries.sort_by_key(|AnalyzedEntry { entry, .. }| {
            (entry.origin.priority(), entry.profile.is_some())
        });

        let blocks = Blocks::find(entries.iter().map(|analyzed| &analyzed.evidence));
        // A setting with another role, such as that of a consumer, reaches no producer.
        let relevant: Vec<_> = entries
            .iter()
            .filter(|it| it.evidence.is_relevant && it.evidence.role == Role::Producer)
            .map(|analyzed| (analyzed, blocks.find_innermost(&analyzed.evidence)))
            .collect();

        let mut producers = Vec::new();
        for block in blocks.producers().take(MAX_PRODUCERS + 1) {
            let mut producer = Producer {
                name: describe_producer(program, profile, block),
                setting_indexes: Vec::new(),
                doubtful_indexes: Vec::new(),
            };
            for (AnalyzedEntry { index, evidence, .. }, owner) in &relevant {
                if evidence.is_shared || owner.is_some_and(|owner| block.inherits_from(owner)) {
                    producer.setting_indexes.push(*index);
                    if block.is_doubtful && !evidence.is_shared {
                        producer.doubtful_indexes.push(*index);
                    }
                }
            }
            producers.push(producer);
        }
        producers
    }
}

/// Returns a producer's name in reports, such as `service orders, profile prod, Kafka.Audit`.
fn describe_producer(program: &Program, profile: Option<&str>, block: &Block<'_>) -> String {
    let profile = profile.map(|name| format!("profile {name}")).unwrap_or_default();
    let mut names = vec![program.name.as_str(), &profile, block.name];
    names.retain(|name| !name.is_empty());
    if names.is_empty() { "default".into() } else { names.join(", ") }
}
