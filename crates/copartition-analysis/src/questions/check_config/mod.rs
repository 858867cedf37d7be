//! `check-config`: which partitioner a client's configuration selects, and which settings are
//! wrong.
//!
//! One file can configure several producers, so `scopes/` first groups the settings by producer.
//! `client_config.rs` then looks up each producer's settings in two tables. A **row** of the core's
//! [`CLIENTS`] says which partitioner a setting selects. A **fact** of `facts.rs` says what the
//! rows cannot, such as that a version ignores the setting. `merge.rs` combines the results.

mod choice;
mod client_config;
mod facts;
mod file_setting;
mod frameworks;
mod java_class;
mod merge;
mod quotes;
mod report;
mod scopes;
mod setting;
mod suspicion;

use copartition::{
    CLIENTS, EmptyKey, Error, Keyed, NullKey, Partitioner, Usage, VersionNote, client_parts,
    client_rows, resolve,
};
use serde::Serialize;

use self::client_config::ClientConfig;
pub use self::file_setting::{FileSetting, PathSegment, SettingValue};
use self::merge::Merged;
use self::scopes::{Entries, Scopes};
use crate::answer::SCHEMA_VERSION;
use crate::clients::find_matching_settings;
use crate::defaults;
use crate::deprecated;
use crate::limits::MAX_SETTINGS;

/// What a client's configuration does to the partitions of its records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CheckedConfig {
    /// The version of this shape.
    pub schema: u32,
    /// The client's name.
    pub client: &'static str,
    /// The client version in the question; null is the current one.
    pub version: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// The same for a version in the name of the other partitioner.
    pub like_version_note: Option<String>,
    /// The client, its versions and the setting that decides, in words; null where the user's code
    /// decides, or an unknown value.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub resolved_to: Option<String>,
    /// The partitioner that decides; null for "cannot tell": the user's code or an unknown value
    /// decides, or the producers differ. The same is true of the next three members.
    pub partitioner: Option<&'static str>,
    /// What happens to a key, such as murmur2.
    pub keyed: Option<String>,
    /// What happens to an empty key, such as hashed.
    pub empty_key: Option<String>,
    /// Where a record without a key goes; with sticky the client picks.
    #[serde(flatten, serialize_with = "deprecated::null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key: Option<String>,
    /// The settings that affect partitions, or whose names suggest it, in the given order.
    pub settings: Vec<SettingFinding>,
    /// The names of all other settings.
    pub not_known: Vec<String>,
    /// Notes about the client with this configuration.
    pub notes: Vec<ClientNote>,
    /// How it compares with another partitioner; null where it is not known who decides.
    pub like: Option<ClientLikeness>,
    /// The other clients whose default puts every key on the same partition.
    pub same_keys_by_default: Vec<&'static str>,
    /// The other clients whose default puts keys on other partitions.
    pub other_keys_by_default: Vec<&'static str>,
    /// How to check it on the running service, in words.
    pub confirm: &'static str,
    /// Whether it is not known where keys go. The command then exits with 3.
    pub cannot_tell: bool,
    /// Each producer, if the settings describe more than one.
    pub scopes: Vec<ProducerScope>,
    /// The services and containers that are not counted as producers: servers, consumers, unrelated ones.
    pub other_services: Vec<String>,
}

/// One of several producers in a configuration.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProducerScope {
    /// Its service, profile and block of settings, in words.
    pub name: String,
    /// Its partitioner; null where the user's code or an unknown value decides.
    pub partitioner: Option<&'static str>,
    /// How it compares with the other partitioner; null where its own one is not known.
    pub like: Option<ClientLikeness>,
    /// The names of its settings that affect partitions, or whose names suggest it.
    pub settings: Vec<String>,
}

/// What is known of one given setting.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SettingFinding {
    /// The setting's name as it was given; never its value, which might be a password.
    pub setting: String,
    /// What the client does with it.
    pub effect: Effect,
    /// More details in one line; may be empty.
    pub text: String,
    /// How this is known: the client that was run, or the source that was read.
    pub source: &'static str,
}

/// What a client does with a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Effect {
    /// The client uses it.
    Used,
    /// The client accepts it, and it has no effect.
    Ignored,
    /// The client does not start, or fails, with it.
    Refused,
    /// The client uses it, but a later version no longer has it.
    Deprecated,
    /// The setting is not understood, but may choose the partitioner. No partitioner is named then.
    Unknown,
}

impl Effect {
    /// Returns the effect's name, such as `ignored`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Used => "used",
            Self::Ignored => "ignored",
            Self::Refused => "refused",
            Self::Deprecated => "deprecated",
            Self::Unknown => "unknown",
        }
    }

    /// Returns whether the setting should be changed.
    pub const fn is_wrong(self) -> bool {
        matches!(self, Self::Ignored | Self::Refused | Self::Deprecated)
    }
}

/// What else to know about a client.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientNote {
    /// The note.
    pub text: &'static str,
    /// The source: what was run or read.
    pub source: &'static str,
}

/// How a configuration compares with another partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientLikeness {
    /// The other partitioner.
    pub partitioner: &'static str,
    /// Whether every key of one byte or more goes to the same partition.
    pub same_keys: bool,
    /// Whether the same happens to an empty key.
    pub same_empty_key: bool,
    /// Whether the same happens without a key. Two clients that choose the partition when they send
    /// count as the same.
    #[serde(flatten, serialize_with = "deprecated::same_null_key")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub same_null_key: bool,
    /// The setting that makes the client match the other one, or the line that installs copartition's
    /// partitioner; null where it already matches, and where neither does this.
    pub remedy: Option<String>,
    /// The first version of the client that has this setting; an older one must be updated first. Null
    /// if all known versions have it.
    pub remedy_since: Option<&'static str>,
    /// What else must be true for the client to match, now or with the remedy, as the words after "only
    /// if"; null if the settings are enough.
    pub condition: Option<&'static str>,
    /// Where the client accepts code that makes it match, in the client's own words; null where it
    /// already matches, and where code cannot do this.
    pub hook: Option<&'static str>,
}

const CONFIRM: &str = "a configuration does not prove what runs: send the keys that `copartition \
                       probe-keys` prints with the service, then run `copartition identify`";

/// Asks what a client's configuration does.
// It has no `Debug`, since a setting may hold a password.
#[derive(Clone, Default)]
pub struct CheckConfigOptions {
    /// Lines in the client's own words: `partitioner=murmur2_random`, `'partitioner': 'murmur2_random'`
    /// or what [`find_matching_settings()`] returns. If two contradict each other, the last one wins.
    pub settings: Vec<String>,
    /// The name of the partitioner to compare with; [`defaults::PARTITIONER`] by default.
    pub target_partitioner: Option<String>,
}

impl CheckConfigOptions {
    /// Returns what the settings of a client do, and whether its keys go to the same partitions as with
    /// `like`.
    ///
    /// `client` is its name, perhaps with a version or a setting's short name: `java@3.9.1`,
    /// `librdkafka:murmur2`.
    ///
    /// # Errors
    ///
    /// `unknown_client`, a version that is not known, `unknown_partitioner`, and more than
    /// [`MAX_SETTINGS`].
    ///
    /// ```
    /// use copartition_analysis::{CheckConfigOptions, Effect};
    ///
    /// let settings = vec!["partitioner=consistent".into(), "sticky.partitioning.linger.ms=50".into()];
    /// let checked = CheckConfigOptions { settings, target_partitioner: None }.run("confluent-kafka")?;
    /// assert_eq!(checked.partitioner, Some("librdkafka:consistent"));
    /// assert_eq!(checked.settings[1].effect, Effect::Ignored);
    /// assert!(!checked.like.unwrap().same_keys);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn run(&self, client: &str) -> Result<CheckedConfig, Error> {
        self.run_with_file(client, &[])
    }

    /// Returns the same for the settings of a file, which those of the options replace. There is one
    /// partitioner only if every producer in the file has it.
    ///
    /// # Errors
    ///
    /// As for [`run`](Self::run), and more than 200 producers.
    pub fn run_with_file(
        &self,
        client: &str,
        file: &[FileSetting],
    ) -> Result<CheckedConfig, Error> {
        let count = file.len() + self.settings.len();
        if count > MAX_SETTINGS {
            return Err(Error::key_range("the number of settings", 0, MAX_SETTINGS, count));
        }
        let (given, entries) = (ClientConfig::new(client)?, Entries::new(file, &self.settings));
        let scopes = Scopes::new(&given, &entries)?;
        let merged = Merged::new(&given, &scopes);
        let decision = merged.decision;
        let own = decision.partitioner;
        let other = resolve(self.target_partitioner.as_deref().unwrap_or(defaults::PARTITIONER))?;
        let likeness = |own: Option<&Partitioner>, undo| {
            own.map(|own| ClientLikeness::new(client, own, other.partitioner, undo)).transpose()
        };
        let like = likeness(own, merged.undo())?;
        let has_several = merged.producers.len() > 1;
        let producers = merged.producers.into_iter().filter(|_| has_several).map(|it| {
            let like = likeness(it.decision.partitioner, it.undo)?;
            let partitioner = it.decision.name();
            Ok(ProducerScope { name: it.name, partitioner, like, settings: it.settings })
        });
        let producers = producers.collect::<Result<_, Error>>()?;
        let defaults = CLIENTS.iter().filter(|row| {
            own.is_some() && row.default && row.usage == Usage::Default && row.name != given.client
        });
        let (same, others): (Vec<_>, Vec<_>) = defaults.partition(|row| {
            own.zip(row.partitioner()).is_some_and(|(own, it)| same_keys(own, it))
        });
        let names = |rows: Vec<&copartition::Client>| rows.iter().map(|row| row.name).collect();
        let mut version_note = VersionNote::with_setting(client, decision.row)?;
        if merged.has_choice {
            version_note = version_note.and_then(VersionNote::with_known_back_end);
        }
        Ok(CheckedConfig {
            schema: SCHEMA_VERSION,
            client: given.client,
            version: given.version.map(Into::into),
            version_note: version_note.map(|note| note.to_string()),
            like_version_note: other.version_note.map(|note| note.to_string()),
            resolved_to: decision.row.map(ToString::to_string),
            partitioner: own.map(Partitioner::name),
            keyed: own.map(|own| own.keyed().to_string()),
            empty_key: own.map(|own| own.empty_key().to_string()),
            null_key: own.map(|own| own.null_key().to_string()),
            settings: merged.findings,
            not_known: merged.not_known,
            notes: merged.notes,
            like,
            same_keys_by_default: names(same),
            other_keys_by_default: names(others),
            confirm: CONFIRM,
            cannot_tell: own.is_none(),
            scopes: producers,
            other_services: scopes.other_services,
        })
    }
}

impl ClientLikeness {
    fn new(
        client: &str,
        own: &Partitioner,
        like: &'static Partitioner,
        undo: Option<String>,
    ) -> Result<Self, Error> {
        let is_like_java = Partitioner::find("java").is_some_and(|java| same_keys(java, like));
        let same_keys = same_keys(own, like);
        let undo = undo.filter(|_| is_like_java && !same_keys);
        let matching = find_matching_settings(client, like.name())?;
        let condition = matching.condition;
        let remedy = (!same_keys).then_some(matching);
        let unassigned = |one: NullKey| matches!(one, NullKey::Unassigned(_));
        let empty_unassigned = |one: EmptyKey| matches!(one, EmptyKey::Unassigned(_));
        Ok(Self {
            partitioner: like.name(),
            same_keys,
            same_empty_key: own.empty_key() == like.empty_key()
                || empty_unassigned(own.empty_key()) && empty_unassigned(like.empty_key()),
            same_null_key: own.null_key() == like.null_key()
                || unassigned(own.null_key()) && unassigned(like.null_key()),
            remedy_since: remedy.as_ref().and_then(|remedy| remedy.since),
            condition,
            hook: remedy.as_ref().and_then(|remedy| remedy.hook),
            remedy: undo
                .or_else(|| other_input(client, own, like).map(Into::into))
                .or(remedy.and_then(|it| it.written.map(Into::into).or(it.drop_in))),
        })
    }
}

/// The client's setting that chooses what `like` hashes, if nothing else differs.
fn other_input(client: &str, own: &Partitioner, like: &Partitioner) -> Option<&'static str> {
    let differs = own.hashed_input() != like.hashed_input();
    let setting = own.input_setting().filter(|_| differs)?;
    let mut rows = client_rows(client_parts(client).0).ok()?;
    let row = rows.find(|row| row.partitioner == like.name() && row.written.contains(setting))?;
    (own.rule()?.name() == like.rule()?.name()).then_some(row.written)
}

/// Whether every key of one byte or more goes to the same partition: never where keys are ignored.
fn same_keys(one: &Partitioner, other: &Partitioner) -> bool {
    match (one.keyed(), other.keyed()) {
        (Keyed::Rule(rule), Keyed::Rule(its)) => {
            rule.name() == its.name() && one.hashed_input().can_equal(other.hashed_input())
        }
        (Keyed::Partition0, Keyed::Partition0) => true,
        _ => false,
    }
}
