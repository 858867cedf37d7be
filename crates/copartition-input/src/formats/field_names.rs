//! Finds the fields of an input by their names. Letter case, spaces and punctuation are ignored.
//!
//! The [glossary](crate#glossary) defines *slot*.

use super::row::{
    HEADERS_SLOT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
    WEIGHT_SLOT,
};

/// The conventional names of each slot in normalized form, the best first.
const CONVENTIONAL_NAMES: [(usize, &[&str]); 8] = [
    (KEY_SLOT, &["key"]),
    (PARTITION_SLOT, &["partition", "partitionid", "partitionnumber", "partitionno"]),
    (WEIGHT_SLOT, &["weight"]),
    (OFFSET_SLOT, &["offset"]),
    (
        TIMESTAMP_SLOT,
        &[
            "timestamp",
            "ts",
            "timestampms",
            "rowtime",
            "createtime",
            "time",
            "datetime",
            "logappendtime",
        ],
    ),
    (VALUE_SLOT, &["value", "payload", "content"]),
    (HEADERS_SLOT, &["headers"]),
    (TOPIC_SLOT, &["topic", "topicname"]),
];

/// What may precede a conventional name, as in `message_key` or `kafka.partition`.
const PREFIXES: [&str; 8] = ["", "kafka", "message", "record", "msg", "row", "meta", "metadata"];

/// Longer names are not normalized, and must be given exactly. A name may have 64 MiB, and is
/// compared many times.
const MAX_NORMALIZED_NAME_BYTES: usize = 1000;

/// How well a field's name fits a slot. A smaller rank is better. The derived order compares the
/// fields from top to bottom, so the first matters most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct NameRank {
    has_prefix: bool,
    /// The index among the slot's conventional names.
    name_index: usize,
    /// Whether the name is spelled differently from the conventional one, as `Key` is.
    is_inexact: bool,
}

/// Returns a slot's name for messages, such as `partition`.
pub(super) fn slot_name(slot: usize) -> &'static str {
    conventional_names(slot).first().copied().unwrap_or_default()
}

/// Returns the field that an option's `name` refers to: the only one that has the same normalized
/// name, or else `name` itself.
pub(super) fn resolve_explicit(names: &[String], name: &str) -> String {
    let normalized = normalize(name);
    let mut similar = names
        .iter()
        .filter(|candidate| normalize(candidate) == normalized && !normalized.is_empty());
    match (similar.next(), similar.next()) {
        (Some(only), None) => only.clone(),
        _ => name.into(),
    }
}

/// Returns the field with the best conventional name for a slot. A tie is an error.
///
/// `Key` and `message_key` are conventional for the key, and `api_key` is not.
pub(super) fn find_conventional(names: &[String], slot: usize) -> Result<Option<String>, String> {
    let rank = |name: &String| {
        let normalized = normalize(name);
        PREFIXES.iter().find_map(|prefix| {
            let rest = normalized.strip_prefix(prefix)?;
            let name_index = conventional_names(slot).iter().position(|known| *known == rest)?;
            Some(NameRank { has_prefix: !prefix.is_empty(), name_index, is_inexact: name != rest })
        })
    };
    let mut ranked: Vec<_> = names.iter().filter_map(|name| Some((rank(name)?, name))).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    match ranked.as_slice() {
        [(rank, first), (next_rank, second), ..] if rank == next_rank && first != second => {
            let meaning = slot_name(slot);
            Err(format!(
                "the {meaning} could be in the field {first} or {second}: choose one with \
                 --{meaning}-field NAME"
            ))
        }
        ranked => Ok(ranked.first().map(|(_, name)| (*name).clone())),
    }
}

/// Returns whether `name` is a conventional name for a slot.
pub(super) fn is_conventional(name: &str, slot: usize) -> bool {
    find_conventional(&[name.into()], slot) != Ok(None)
}

/// Returns whether a text is a valid topic name with at least one letter, which rules out numbers
/// and dates.
pub(super) fn may_be_topic(text: &[u8]) -> bool {
    text.iter().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte))
        && text.iter().any(u8::is_ascii_alphabetic)
}

/// Returns the field next to `key` that holds the id of the key's schema. In JSON the name is
/// assumed even if it is not in `names`, since only later records may have the field.
pub(super) fn find_schema_id_field(names: &[String], key: &str, is_json: bool) -> Option<String> {
    if !normalize(key).ends_with("key") {
        return None;
    }
    let parent = key.trim_end_matches(|character| character != '.');
    let conventional =
        // kafkactl, which writes `Key`, has the id in camel case.
        format!("{parent}{}", if key == "Key" { "keySchemaId" } else { "key_schema_id" });
    let found = names.iter().find(|name| normalize(name) == normalize(&conventional)).cloned();
    found.or(is_json.then_some(conventional))
}

/// Returns the first field whose name suggests a time, such as `created_at` or `orderDate`.
pub(super) fn find_timestamp_field(names: &[String]) -> Option<String> {
    let is_time_name = |name: &&String| {
        let lower = name.to_ascii_lowercase();
        let suffixes = ["time", "timestamp", "date", "_at", "_ts"];
        lower == "ts"
            || name.ends_with("At")
            || suffixes.iter().any(|suffix| lower.ends_with(suffix))
    };
    names.iter().find(is_time_name).cloned()
}

fn conventional_names(slot: usize) -> &'static [&'static str] {
    CONVENTIONAL_NAMES
        .iter()
        .find(|(named_slot, _)| *named_slot == slot)
        .map_or(&[], |(_, names)| names)
}

/// Returns the letters and digits of a name in lower case, without a final remark such as `(UTC)`.
fn normalize(name: &str) -> String {
    if name.len() > MAX_NORMALIZED_NAME_BYTES {
        return String::new();
    }

    // A remark with text after it is kept: `Key (6 bytes): user-1` is a label with its value.
    let is_final =
        |remark: &str| remark.split_once(')').is_none_or(|(_, rest)| rest.trim().is_empty());
    let name = match name.split_once(" (") {
        Some((before, remark)) if is_final(remark) => before,
        _ => name,
    };
    name.chars()
        .filter(|character| character.is_alphanumeric())
        .flat_map(char::to_lowercase)
        .collect()
}
