//! `tests/clients.toml`, which says what each member means.

use std::fmt;

use copartition::{PartitionCount, hash};
use serde::Deserialize;

use crate::{Result, vectors};

const PATH: &str = "tests/clients.toml";

/// Reads every client, in the file's order.
pub(crate) fn read() -> Result<Vec<Client>> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct File {
        client: Vec<Client>,
    }
    let file: File =
        toml::from_str(&vectors::read(PATH)?).map_err(|why| format!("{PATH}: {why}"))?;
    Ok(file.client)
}

/// A client at a version, and what it is run for.
#[derive(Deserialize)]
#[expect(dead_code, reason = "the task runner reads the rest; here a misspelled member is named")]
#[serde(deny_unknown_fields)]
pub(crate) struct Client {
    pub(crate) package: String,
    pub(crate) version: String,
    pub(crate) host: String,
    #[serde(default)]
    pub(crate) with: Vec<String>,
    #[serde(default)]
    pub(crate) partitioners: Vec<Partitioners>,
    #[serde(default)]
    pub(crate) serializers: Vec<Serializers>,
    #[serde(default)]
    pub(crate) assigners: Vec<Assigners>,
    #[serde(default)]
    name: String,
    #[serde(default)]
    runtime: String,
    #[serde(default)]
    slow: bool,
    #[serde(default)]
    old: bool,
    sends: Option<Sends>,
    drop_in: Option<DropIn>,
    /// The version that is run in the place of `version`, and must give the same answers.
    #[serde(skip)]
    pub(crate) release: Option<String>,
}

/// A program that asks for partitions.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Partitioners {
    pub(crate) program: String,
    /// The program's argument, in the client's own words, and the partitioner that it stands for.
    pub(crate) settings: Vec<(String, String)>,
    pub(crate) vectors: Option<String>,
    #[serde(default = "any_count")]
    pub(crate) largest: u32,
    #[serde(default)]
    pub(crate) shortest: usize,
    #[serde(default)]
    pub(crate) keys: Keys,
    /// The FNV-1a hash of the keys that the client never delivers.
    stuck_hash: Option<u32>,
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
#[derive(Deserialize)]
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
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Assigners {
    pub(crate) program: String,
    #[serde(default)]
    pub(crate) setting: String,
    pub(crate) traces: Vec<String>,
}

/// For the broker's tests.
#[derive(Deserialize)]
#[expect(dead_code, reason = "as above")]
#[serde(deny_unknown_fields)]
struct Sends {
    program: String,
    #[serde(default)]
    settings: Vec<String>,
}

#[derive(Deserialize)]
#[expect(dead_code, reason = "as above")]
#[serde(deny_unknown_fields)]
struct DropIn {
    program: String,
    #[serde(default)]
    threads: bool,
    #[serde(default)]
    kinds: Vec<String>,
}

fn any_count() -> u32 {
    PartitionCount::MAX
}

impl Client {
    /// The program's path in the checkout.
    pub(crate) fn path(&self, program: &str) -> String {
        format!("tests/oracle/{}/{program}", self.host)
    }

    /// Whether a program's answer names this client and the version that should be running.
    pub(crate) fn is_running(&self, client: &str, version: &str) -> bool {
        match &self.release {
            Some(release) => (client, version) == (&*self.package, &**release),
            None => self.is_named(client, version),
        }
    }

    /// Whether an answer names this client and its listed version. Where the package is out of
    /// reach, a program names its language.
    pub(crate) fn is_named(&self, client: &str, version: &str) -> bool {
        matches!(&*self.host, "erlang" | "php" | "ruby")
            || (client, version) == (&*self.package, &*self.version)
    }
}

impl fmt::Display for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.package, self.version)
    }
}

impl Partitioners {
    /// Whether the client can be asked for this key.
    pub(crate) fn takes(&self, key: Option<&[u8]>) -> bool {
        let Some(key) = key else { return matches!(self.keys, Keys::Any | Keys::Text) };
        let takes_bytes = matches!(self.keys, Keys::Any | Keys::NotNull);
        let is_taken = takes_bytes || std::str::from_utf8(key).is_ok();
        let is_stuck = self.stuck_hash.is_some_and(|stuck| hash::fnv1a(key) == stuck);
        is_taken && !is_stuck && (key.is_empty() || key.len() >= self.shortest)
    }

    /// Turns a random key into one that the client takes.
    pub(crate) fn fit(&self, mut key: Vec<u8>) -> Vec<u8> {
        match self.keys {
            Keys::ShareGroups => {
                let hex: String = key.iter().map(|byte| format!("{byte:02x}")).collect();
                return format!("group-{hex}:{hex:b<21.21}A:{}", key.len()).into_bytes();
            }
            // Bytes as the characters of Latin-1, most of which take two bytes of UTF-8.
            Keys::Text | Keys::Groups if std::str::from_utf8(&key).is_err() => {
                key = key.into_iter().map(char::from).collect::<String>().into_bytes();
            }
            _ => {}
        }
        if !key.is_empty() && key.len() < self.shortest {
            key.resize(self.shortest, 0);
        }
        key
    }
}
