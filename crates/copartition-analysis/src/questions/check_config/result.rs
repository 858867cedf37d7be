//! The result types of `check-config`, which serialize to its JSON document.

use copartition::Client;
use serde::Serialize;

use crate::key::Policy;

/// The partitioner that a client's configuration selects, and the effect of each setting.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CheckedConfig {
    /// The version of the JSON format.
    pub schema: u32,
    /// Whether keys go to the same partitions as with the target partitioner, and no setting is
    /// ignored, refused or deprecated. Null if the selected partitioner is unknown.
    pub passed: Option<bool>,
    /// The client's name.
    pub client: &'static str,
    /// The client version that was requested; null means the current version.
    pub version: Option<String>,
    /// A warning that the result may be wrong, because the client's version was not checked or its
    /// name does not say which back end the tool uses. Null if there is no such warning.
    pub version_note: Option<String>,
    /// A warning like version_note, about the name of the target partitioner.
    pub like_version_note: Option<String>,
    /// A description of the client, its versions and the setting that selects the partitioner. Null
    /// if custom code or an unknown value decides.
    pub resolved_to: Option<String>,
    /// The selected partitioner. Null if custom code or an unknown value decides, or if the
    /// producers differ. In that case keyed, empty_key and null_key are null too.
    pub partitioner: Option<&'static str>,
    /// How a non-empty key is partitioned, such as murmur2.
    pub keyed: Option<Policy>,
    /// How an empty key is partitioned, such as hashed.
    pub empty_key: Option<Policy>,
    /// How a null key is partitioned. With sticky, the client chooses the partition.
    pub null_key: Option<Policy>,
    /// The settings that affect partitioning, or appear to, in input order.
    pub settings: Vec<SettingFinding>,
    /// The names of all other settings.
    #[serde(rename = "not_known")]
    pub unrelated_names: Vec<String>,
    /// Notes about the client with this configuration.
    pub notes: Vec<ClientNote>,
    /// The comparison with the target partitioner; null if the selected partitioner is unknown.
    #[serde(rename = "like")]
    pub likeness: Option<ClientLikeness>,
    /// The other clients whose default partitioner sends every key to the same partition.
    pub same_keys_by_default: Vec<&'static str>,
    /// The other clients whose default partitioner sends keys to different partitions.
    pub other_keys_by_default: Vec<&'static str>,
    /// Instructions for confirming the result on the running service.
    pub confirm: &'static str,
    /// Whether the selected partitioner is unknown. The CLI then exits with status 3.
    pub cannot_tell: bool,
    /// The individual producers, if the settings describe more than one.
    #[serde(rename = "scopes")]
    pub producers: Vec<ProducerScope>,
    /// The services and containers that are not counted as producers: servers, consumers, and
    /// services that are unrelated to Kafka.
    pub other_services: Vec<String>,
    /// Whether the file has no settings, and no argument selects a partitioner either.
    #[serde(skip)]
    pub(super) has_only_empty_file: bool,
    /// Whether the file refers to a source that is not read.
    #[serde(skip)]
    pub(super) has_references: bool,
    /// Whether a setting selects the partitioner of any producer.
    #[serde(skip)]
    pub(super) has_partitioner_choice: bool,
}

/// One of several producers in a configuration.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProducerScope {
    /// A description of the producer: its service, profile and block of settings.
    pub name: String,
    /// The producer's partitioner; null if custom code or an unknown value decides.
    pub partitioner: Option<&'static str>,
    /// The comparison with the target partitioner; null if the producer's partitioner is unknown.
    #[serde(rename = "like")]
    pub likeness: Option<ClientLikeness>,
    /// The names of the producer's settings that affect partitioning, or appear to.
    pub settings: Vec<String>,
}

/// The effect of one setting.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SettingFinding {
    /// The setting's name as it appears in the input. The value is never included, because it may
    /// be a password.
    pub setting: String,
    /// What the client does with the setting.
    pub effect: Effect,
    /// A one-line explanation, which may be empty.
    pub text: String,
    /// The evidence: the client version that was run, or the source code that was read.
    pub source: &'static str,
}

/// What a client does with a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
pub enum Effect {
    /// The client uses the setting.
    Used,
    /// The client accepts the setting, but the setting has no effect.
    Ignored,
    /// The client fails, or does not start, with the setting.
    Refused,
    /// The client uses the setting, but a later version removes it.
    Deprecated,
    /// The setting is not understood and may select the partitioner, so the result names none.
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

    /// Returns whether a setting with this effect should be changed.
    pub const fn is_wrong(self) -> bool {
        matches!(self, Self::Ignored | Self::Refused | Self::Deprecated)
    }
}

/// A note about a client that does not belong to a single setting.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientNote {
    /// The text of the note.
    pub text: &'static str,
    /// The evidence: the client version that was run, or the source code that was read.
    pub source: &'static str,
}

/// A comparison of the selected partitioner with the target partitioner.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClientLikeness {
    /// The target partitioner.
    pub partitioner: &'static str,
    /// Whether both partitioners send every non-empty key to the same partition.
    pub same_keys: bool,
    /// Whether both partitioners treat an empty key in the same way.
    pub same_empty_key: bool,
    /// Whether both partitioners treat a null key in the same way. Two clients that each choose the
    /// partition at send time count as equal.
    pub same_null_key: bool,
    /// The setting that makes the client match the target, or the line of code that installs
    /// copartition's partitioner. Null if the client already matches, or if neither exists.
    pub remedy: Option<String>,
    /// The row of the client table that has the remedy, if it is one of the table's settings.
    #[serde(skip)]
    pub(super) remedy_row: Option<&'static Client>,
    /// The first client version that supports the remedy; an older client must be updated first.
    /// Null if all known versions support it.
    pub remedy_since: Option<&'static str>,
    /// A further condition for the client to match, now or with the remedy, phrased to follow "only
    /// if". Null if the settings are sufficient.
    pub condition: Option<&'static str>,
    /// The client's extension point for custom code that would make it match. Null if the client
    /// already matches, or if custom code cannot make it match.
    pub hook: Option<&'static str>,
}
