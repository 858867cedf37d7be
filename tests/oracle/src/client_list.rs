//! The declaration of `tests/clients.toml`, whose first lines explain the fields. The task runner
//! includes this file with `#[path]`.

#![expect(dead_code, reason = "the oracle and the task runner each read only some of the fields")]

use std::fmt;

use serde::Deserialize;

/// The path of the file in the checkout.
pub(crate) const CLIENT_LIST: &str = "tests/clients.toml";

/// The contents of the file. The versions of a client are listed newest first.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ClientList {
    #[serde(rename = "client")]
    pub(crate) clients: Vec<Client>,
}

/// One version of a Kafka client.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Client {
    /// The client's name in its package registry.
    pub(crate) package: String,
    pub(crate) version: String,
    #[serde(rename = "host")]
    pub(crate) language: Language,
    /// copartition's name for the client, or empty if that is the package name.
    #[serde(default)]
    pub(crate) name: String,
    /// The packages that are installed together with the client.
    #[serde(default, rename = "with")]
    pub(crate) extra_packages: Vec<String>,
    /// The interpreter version that the client needs, or empty if this machine's is suitable.
    #[serde(default)]
    pub(crate) runtime: String,
    /// Whether the client takes minutes to build, so that only `--all` runs it.
    #[serde(default)]
    pub(crate) slow: bool,
    /// Whether the package's later releases are out of scope, or are in no registry.
    #[serde(default)]
    pub(crate) old: bool,
    #[serde(default)]
    pub(crate) partitioners: Vec<Partitioners>,
    #[serde(default)]
    pub(crate) serializers: Vec<Serializers>,
    #[serde(default)]
    pub(crate) assigners: Vec<Assigners>,
    #[serde(rename = "sends")]
    pub(crate) sender: Option<Sender>,
    pub(crate) drop_in: Option<DropIn>,
    /// The version that is run in the place of `version`, and must give the same answers.
    #[serde(skip)]
    pub(crate) release: Option<String>,
}

/// The language or runtime of a client, which determines how it is installed and started.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Language {
    Jvm,
    Go,
    Rust,
    Python,
    Node,
    Erlang,
    Php,
    Ruby,
}

/// A program that asks for partitions.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Partitioners {
    pub(crate) program: String,
    /// The program's argument, in the client's own words, and the partitioner that it stands for.
    pub(crate) settings: Vec<(String, String)>,
    pub(crate) vectors: Option<String>,
    #[serde(default = "max_partition_count")]
    pub(crate) largest: u32,
    #[serde(default)]
    pub(crate) shortest: usize,
    #[serde(default)]
    pub(crate) keys: Keys,
    /// The FNV-1a hash of the keys that the client never delivers.
    pub(crate) stuck_hash: Option<u32>,
}

/// Which keys a client can be asked for.
#[derive(Clone, Copy, Default, Deserialize, PartialEq, Eq)]
pub(crate) enum Keys {
    #[default]
    #[serde(rename = "any")]
    Any,
    /// Any bytes, but not a null key.
    #[serde(rename = "not null")]
    NotNull,
    /// Keys that are UTF-8, and no key.
    #[serde(rename = "text")]
    Text,
    /// The name of a group: text, and not missing.
    #[serde(rename = "groups")]
    Groups,
    /// The key of a share group's state: `group:topicId:partition`, the id as Kafka writes a Uuid.
    #[serde(rename = "share groups")]
    ShareGroups,
}

/// A program that asks for the bytes of keys.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Serializers {
    pub(crate) program: String,
    #[serde(default)]
    pub(crate) setting: String,
    pub(crate) forms: Vec<String>,
    #[serde(default)]
    pub(crate) takes: Vec<Takes>,
    #[serde(default)]
    pub(crate) flips: bool,
}

/// A limit of the values that a client's serializers take.
#[derive(Clone, Copy, Deserialize)]
pub(crate) enum Takes {
    /// Python raises for a surrogate without its pair.
    #[serde(rename = "whole characters")]
    WholeCharacters,
    /// Schema ids of the JavaScript clients are signed, and 0 is none.
    #[serde(rename = "positive ids")]
    PositiveIds,
    /// A payload has to be a Protobuf message with one field of bytes, or none.
    #[serde(rename = "messages")]
    Messages,
}

/// A program that records what assigners do.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Assigners {
    pub(crate) program: String,
    #[serde(default)]
    pub(crate) setting: String,
    pub(crate) traces: Vec<String>,
}

/// A program of the `broker` suite that produces records with the client's own partitioner.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Sender {
    pub(crate) program: String,
    /// The partitioner settings. The program runs once with each.
    #[serde(default = "single_unnamed_variant")]
    pub(crate) settings: Vec<String>,
}

/// A program of the `broker` suite that produces records with copartition's drop-in partitioner
/// plugged into the client.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DropIn {
    /// The `NAME` in the file names `drop_in_NAME` (test program) and `NAME_producer` (example).
    pub(crate) program: String,
    /// Whether the program produces from several threads.
    #[serde(default)]
    pub(crate) threads: bool,
    /// The variants of the program. It runs once with each as its argument.
    #[serde(default = "single_unnamed_variant")]
    pub(crate) kinds: Vec<String>,
}

/// Returns the default list of variants, with which a program runs once and gets no argument.
fn single_unnamed_variant() -> Vec<String> {
    vec![String::new()]
}

/// Returns the largest partition count that Kafka's protocol can express.
fn max_partition_count() -> u32 {
    i32::MAX.unsigned_abs()
}

impl Client {
    /// Returns the subdirectory of `tests/oracle/` and `tests/interop/clients/` for the client.
    pub(crate) fn language_directory(&self) -> String {
        format!("{:?}", self.language).to_lowercase()
    }
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.package, self.version)
    }
}
