//! [`InputContext`]: the facts about an input that change the repair steps, but not the findings.

use std::collections::BTreeMap;

use super::{Instruction, SuggestedCommand, shell_quote_path};

/// What the repair steps need to know about an input besides its records.
#[derive(Clone, Debug, Default)]
pub struct InputContext {
    /// Whether the analyzed keys are the records' keys.
    pub key_origin: KeyOrigin,
    /// The settings of a live topic.
    pub settings: TopicSettings,
    /// How Kafka's scripts authenticate to the topic's cluster.
    pub script_login: ScriptLogin,
    /// Whether the user writes options as Python's keyword arguments, and not as flags.
    pub has_keyword_arguments: bool,
}

/// Where in a record the analyzed key comes from. Partitioners and the topic copier hash only the
/// record's key. The variants are ordered by how much they restrict the advice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum KeyOrigin {
    /// It is the record's key.
    #[default]
    RecordKey,
    /// The user named a field, and the input does not show whether that is the record's key.
    Unknown,
    /// The user named a field, and the input has the record's key in another one.
    OtherField,
}

/// The settings of a topic, as far as the user may read them.
#[derive(Clone, Debug, Default)]
pub struct TopicSettings {
    /// The number of replicas of each partition, if it is known.
    pub replication_factor: Option<u32>,
    /// All settings by name, including the defaults. It is empty if they are not known.
    pub configs: BTreeMap<String, TopicConfig>,
}

/// The value of one setting of a topic.
#[derive(Clone, Debug)]
pub struct TopicConfig {
    /// The value that is in effect.
    pub value: String,
    /// Whether the value is set on the topic, instead of inherited from the brokers.
    pub is_override: bool,
}

/// What Kafka's scripts need as their `--command-config`.
#[derive(Clone, Debug, Default)]
pub enum ScriptLogin {
    /// They need no file, or the cluster is not known.
    #[default]
    None,
    /// They can use the user's properties file, which has this path.
    File(String),
    /// The user must write a file, because Java's client cannot use the given settings.
    NeedsJavaFile,
}

impl ScriptLogin {
    /// Adds `--command-config` to each step that runs one of Kafka's scripts.
    pub(crate) fn add_to_steps(&self, steps: &mut [Instruction]) {
        let (file, mut explanation) = match self {
            Self::None => return,
            Self::File(path) => (shell_quote_path(path), None),
            Self::NeedsJavaFile => (
                "JAVA_PROPERTIES".into(),
                Some(" JAVA_PROPERTIES is a file with your login in the format of Java's client."),
            ),
        };
        for step in steps {
            if let Some(SuggestedCommand::KafkaTool(command)) = &mut step.command {
                // The option goes before a redirection. A `>` in a quoted value is not one.
                let end = match command.rsplit_once(" > ") {
                    Some((program, target)) if !target.contains('\'') => program.len(),
                    _ => command.len(),
                };
                command.insert_str(end, &format!(" --command-config {file}"));
                step.text.extend(explanation.take());
            }
        }
    }
}
