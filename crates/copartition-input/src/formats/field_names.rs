//! Finds fields by their names, in any letter case and with any spaces.

use super::row::{
    HEADERS_SLOT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
    WEIGHT_SLOT,
};

/// The usual names of each slot, the best first.
const USUAL: [(usize, &[&str]); 8] = [
    (KEY_SLOT, &["key"]),
    (PARTITION_SLOT, &["partition", "partitionid", "partitionnumber", "partitionno"]),
    (WEIGHT_SLOT, &["weight"]),
    (OFFSET_SLOT, &["offset"]),
    (
        TIMESTAMP_SLOT,
        &["timestamp", "ts", "timestampms", "rowtime", "createtime", "time", "datetime"],
    ),
    (VALUE_SLOT, &["value", "payload", "content"]),
    (HEADERS_SLOT, &["headers"]),
    (TOPIC_SLOT, &["topic", "topicname"]),
];

/// What a name may have before one of those, such as `message_key` or `kafka.partition`.
const PREFIXES: [&str; 8] = ["", "kafka", "message", "record", "msg", "row", "meta", "metadata"];

/// Names a slot in messages.
pub(super) fn slot_name(slot: usize) -> &'static str {
    usual_names(slot).first().copied().unwrap_or_default()
}

/// Returns the field that an option means: the one with its exact name, or else the only similar one.
pub(super) fn resolve_explicit(has: &[String], name: &str) -> String {
    let wanted = plain(name);
    let mut similar = has.iter().filter(|it| plain(it) == wanted && !wanted.is_empty());
    match (similar.next(), similar.next()) {
        (Some(only), None) => only.clone(),
        _ => name.into(),
    }
}

/// Returns the field with a usual name for a slot. Two with the same one are an error.
pub(super) fn find_conventional(has: &[String], slot: usize) -> Result<Option<String>, String> {
    let rank = |name: &String| {
        let plain = plain(name);
        PREFIXES.iter().enumerate().find_map(|(rank, prefix)| {
            let rest = plain.strip_prefix(prefix)?;
            let usual = usual_names(slot).iter().position(|usual| *usual == rest)?;
            Some((rank.min(1), usual, name != rest))
        })
    };
    let mut ranked: Vec<_> = has.iter().filter_map(|name| Some((rank(name)?, name))).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    match ranked.as_slice() {
        [(rank, one), (next, other), ..] if rank == next && one != other => {
            let what = slot_name(slot);
            Err(format!("add --{what}-field NAME: the {what} may be in {one} or in {other}"))
        }
        ranked => Ok(ranked.first().map(|(_, name)| (*name).clone())),
    }
}

/// Whether a field has a usual name for a slot.
pub(super) fn is_conventional(name: &str, slot: usize) -> bool {
    find_conventional(&[name.into()], slot) != Ok(None)
}

/// Whether a text is a valid name of a topic, and no number or date.
pub(super) fn may_be_topic(text: &[u8]) -> bool {
    text.iter().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte))
        && text.iter().any(u8::is_ascii_alphabetic)
}

/// Returns the field beside the key that has the id of its schema. In JSON, only later records may have it.
pub(super) fn find_schema_id_field(has: &[String], key: &str, is_json: bool) -> Option<String> {
    let parent = key.rfind('.').and_then(|dot| key.get(..=dot)).unwrap_or_default();
    let usual = format!("{parent}{}", if key == "Key" { "keySchemaId" } else { "key_schema_id" });
    let is_key = plain(key).ends_with("key");
    let found = has.iter().find(|name| plain(name) == plain(&usual)).cloned();
    found.or(is_json.then_some(usual)).filter(|_| is_key)
}

/// Finds a field whose name is usual for a time.
pub(super) fn find_timestamp_field(names: &[String]) -> Option<String> {
    let is_of_time = |name: &&String| {
        let lower = name.to_ascii_lowercase();
        let ends = ["time", "timestamp", "date", "_at", "_ts"];
        lower == "ts" || name.ends_with("At") || ends.iter().any(|end| lower.ends_with(end))
    };
    names.iter().find(is_of_time).cloned()
}

fn usual_names(slot: usize) -> &'static [&'static str] {
    USUAL.iter().find(|(it, _)| *it == slot).map_or(&[], |(_, names)| names)
}

/// Leaves only the letters and digits of a name, in lower case, and no remark such as `(UTC)`.
fn plain(name: &str) -> String {
    // A name may have 64 MiB, and is compared many times. So long a name must be given exactly.
    if name.len() > 1000 {
        return String::new();
    }
    // Text after the remark shows a label with its field, as in `Key (6 bytes): user-1`.
    let is_last =
        |remark: &str| remark.split_once(')').is_none_or(|(_, rest)| rest.trim().is_empty());
    let name = name.split_once(" (").filter(|(_, it)| is_last(it)).map_or(name, |(name, _)| name);
    name.chars().filter(|it| it.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
