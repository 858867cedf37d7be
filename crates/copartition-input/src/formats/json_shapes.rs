//! Notices when the fields of JSON records change, as in files that were concatenated.
//!
//! Several tools omit the key's field if the key is null, so a key under another name would go
//! unnoticed. Each new set of field names is examined once, and recognized by its hash afterwards.
//!
//! The [glossary](crate#glossary) defines *slot*. An object's *shape* is what its set of field
//! names means: see `ObjectShape`.

use copartition_analysis::Error;

use super::dump_tools::{DumpTool, KNOWN_TOOLS};
use super::field_names;
use super::json_scanner::JsonScanner;
use super::parser::{excerpt, inconsistent_records_message};
use super::read_options::ReadOptions;
use super::row::{
    Cell, FIXED_SLOT_COUNT, HEADERS_SLOT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT,
    TOPIC_SLOT, VALUE_SLOT,
};

/// Remembers what each set of field names means.
#[derive(Clone)]
pub(super) struct ShapeCache {
    /// The field of each slot at the start of the input, as it was detected or named by an option.
    initial_fields: Vec<Option<String>>,
    /// The slots whose field an option names.
    explicit_slots: Vec<usize>,
    /// A direct-mapped cache from the hash of an object's field names to its shape.
    entries: [Option<(u64, ObjectShape)>; CACHE_SIZE],
    /// The fields that were seen next to the key or at the top level, in records with a key.
    keyed_names: Vec<String>,
    /// The fields that were seen there in records without a key, apart from Kafka's metadata.
    keyless_names: Vec<String>,
}

/// What the objects with one set of field names are.
#[derive(Clone, Copy)]
pub(super) enum ObjectShape {
    /// Records. The number is the same for all tools that write keys in the same way.
    Record(u8),
    LogLine,
}

/// What a new set of field names means.
pub(super) enum ShapeLookup {
    Known(ObjectShape),
    /// The record must be read again, with these fields.
    Renamed(Vec<Option<String>>),
}

const CACHE_SIZE: usize = 256;
/// How many field names of an object, or of all objects, are considered.
pub(super) const MAX_FIELD_NAMES: usize = 1000;

impl ShapeCache {
    pub(super) fn new(initial_fields: Vec<Option<String>>, options: &ReadOptions) -> Self {
        let is_explicit = |slot: &usize| match *slot {
            // The slots from `FIXED_SLOT_COUNT` on hold the fields of a key that has several.
            KEY_SLOT | FIXED_SLOT_COUNT.. => options.key_field.is_some(),
            slot => options.explicit_field(slot).is_some(),
        };
        let explicit_slots = (0..initial_fields.len()).filter(is_explicit).collect();
        Self {
            initial_fields,
            explicit_slots,
            entries: [None; CACHE_SIZE],
            keyed_names: Vec::new(),
            keyless_names: Vec::new(),
        }
    }

    /// Returns the cached shape for the hash of an object's field names.
    #[inline]
    pub(super) fn get(&self, hash: u64) -> Option<ObjectShape> {
        let (cached_hash, shape) = (*self.entries.get(cache_index(hash))?)?;
        (cached_hash == hash).then_some(shape)
    }

    /// Returns a number that grows whenever something is learned that later records depend on.
    pub(super) fn state_version(&self) -> u64 {
        (self.keyed_names.len() + self.keyless_names.len()) as u64
    }

    /// Examines an object whose `hash` is not cached, and that was read with `current_fields`.
    #[cold]
    pub(super) fn examine(
        &mut self,
        (object, hash): (&[u8], u64),
        current_fields: &[Option<String>],
        wrapper: Option<&str>,
    ) -> Result<ShapeLookup, Error> {
        let mut names = Vec::new();
        for_each_field_path(Cell::NestedJson(object), "", &mut |name| {
            if names.len() < MAX_FIELD_NAMES {
                names.push(name.to_string());
            }
        });

        let fields: Vec<_> =
            (0..self.initial_fields.len()).map(|slot| self.resolve_field(slot, &names)).collect();
        if fields != current_fields {
            self.entries.fill(None);
            return Ok(ShapeLookup::Renamed(fields));
        }

        let detected_key = if self.explicit_slots.contains(&KEY_SLOT) {
            None
        } else {
            fields.first().and_then(Option::as_deref)
        };
        let shape = match detected_key {
            Some(key) if !names.iter().any(|name| name == key) && is_log_line(&names) => {
                ObjectShape::LogLine
            }
            Some(key) if !self.record_and_check_names(key, &names) => {
                let requirement =
                    inconsistent_records_message("its key in a field with a recognized name");
                let hint = "; if this record has no key, name the key field with --key-field";
                return Err(Error::invalid_value(requirement + hint, excerpt(object)));
            }
            _ => ObjectShape::Record(key_encoding_class(&names, wrapper)),
        };
        if let Some(entry) = self.entries.get_mut(cache_index(hash)) {
            *entry = Some((hash, shape));
        }
        Ok(ShapeLookup::Known(shape))
    }

    /// Returns the field that fills a slot in a record with these field `names`.
    ///
    /// If the initial field `key` is missing, `Key` or `message_key` replaces it. A field that an
    /// option names is only replaced by another spelling of the same name.
    fn resolve_field(&self, slot: usize, names: &[String]) -> Option<String> {
        let initial_field = |slot: usize| self.initial_fields.get(slot).cloned().flatten();
        let conventional_field = |slot| field_names::find_conventional(names, slot).ok().flatten();
        let Some(initial) = initial_field(slot) else {
            // Later records may name their topic even if the first ones did not.
            if slot == TOPIC_SLOT && initial_field(PARTITION_SLOT).is_some() {
                return conventional_field(TOPIC_SLOT).filter(|name| !name.contains('.'));
            }
            return None;
        };
        if names.contains(&initial) {
            return Some(initial);
        }
        let respelled = field_names::resolve_explicit(names, &initial);
        if names.contains(&respelled) {
            return Some(respelled);
        }

        // A field with an unusual name was chosen for its content, so no conventional one replaces
        // it.
        let is_conventional = field_names::is_conventional(&initial, slot) || initial.contains('.');
        if self.explicit_slots.contains(&slot) || !is_conventional {
            return Some(initial);
        }

        // A value may have a field `key` too, so the replacement must be next to the partition. The
        // object that used to contain the field does not replace it either.
        let is_beside_partition = |field: &String| {
            parent(field)
                == conventional_field(PARTITION_SLOT).as_deref().map(parent).unwrap_or_default()
        };
        let is_former_parent = |field: &String| {
            parent(&initial) == field && names.iter().any(|name| parent(name) == field)
        };
        let replacement = conventional_field(slot)
            .filter(|field| is_beside_partition(field) && !is_former_parent(field));
        replacement.or(Some(initial))
    }

    /// Remembers an object's field `names`, and returns whether records without a key still have
    /// only fields that records with a key have too. Any other field may be the key.
    ///
    /// After `{"key":"a","partition":1}`, the object `{"partition":2}` passes as a null key, but
    /// `{"id":"b","partition":2}` does not.
    fn record_and_check_names(&mut self, key: &str, names: &[String]) -> bool {
        let has_key = names.iter().any(|name| name == key);
        let seen = if has_key { &mut self.keyed_names } else { &mut self.keyless_names };
        let siblings = names.iter().filter(|name| [parent(key), ""].contains(&parent(name)));
        for name in siblings.filter(|name| has_key || !is_kafka_metadata(name)) {
            if seen.len() < MAX_FIELD_NAMES && !seen.contains(name) {
                seen.push(name.clone());
            }
        }

        let cannot_compare =
            self.keyed_names.is_empty() || self.keyed_names.len() == MAX_FIELD_NAMES;
        cannot_compare || self.keyless_names.iter().all(|name| self.keyed_names.contains(name))
    }
}

/// Returns a number for the default key encoding of the tool that writes these field `names`: the
/// index of the first known tool with that default.
fn key_encoding_class(names: &[String], wrapper: Option<&str>) -> u8 {
    let default_encoding = DumpTool::from_json_fields(names, wrapper).key_encodings.first();
    let index = KNOWN_TOOLS.iter().position(|tool| tool.key_encodings.first() == default_encoding);
    index.unwrap_or(0) as u8
}

/// Calls `visit` with the names of an object's fields, and with the dotted paths of the fields one
/// level below. `parent` is empty for a record.
pub(super) fn for_each_field_path(object: Cell<'_>, parent: &str, visit: &mut dyn FnMut(&str)) {
    // Every nested path repeats its parent's name, so a long name would multiply the memory.
    const MAX_PARENT_BYTES: usize = 100;
    let Cell::NestedJson(text @ [b'{', ..]) = object else { return };
    let _ = JsonScanner::new(text).scan_object(|scanner, name| {
        let path = format!("{parent}{}", String::from_utf8_lossy(name));
        let value = scanner.scan_value(1)?;
        visit(&path);
        if parent.is_empty() && path.len() <= MAX_PARENT_BYTES {
            for_each_field_path(value, &format!("{path}."), visit);
        }
        Ok(())
    });
}

/// Returns the cache entry for a hash. It uses the upper bits, which a multiplication mixes best.
#[inline]
const fn cache_index(hash: u64) -> usize {
    (hash >> 56) as usize % CACHE_SIZE
}

/// Returns a dotted path without its last name; empty for a top-level field.
fn parent(path: &str) -> &str {
    path.rsplit_once('.').map_or("", |(parent, _)| parent)
}

/// Returns whether a field holds something that Kafka stores next to a key, such as `offset` or
/// `leaderEpoch`. Such a field cannot be the key itself.
fn is_kafka_metadata(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    let words = ["schema", "size", "type", "epoch", "broker", "encoding", "error"];
    [PARTITION_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, TOPIC_SLOT, HEADERS_SLOT]
        .iter()
        .any(|slot| field_names::is_conventional(name, *slot))
        || words.iter().any(|word| lower.contains(word))
}

/// Returns whether an object is a structured log entry, with fields such as `level` and `msg`.
fn is_log_line(names: &[String]) -> bool {
    let has_one_of = |candidates: [&str; 2]| {
        names.iter().any(|name| candidates.iter().any(|other| name.eq_ignore_ascii_case(other)))
    };
    has_one_of(["level", "severity"]) && has_one_of(["msg", "message"])
}
