//! Notices when the members of JSON records change, as in files that were joined.
//!
//! Several tools leave out the key's member if the key is null, so a key under another name would go
//! unnoticed. Each new set of members is examined once, and known by its hash afterwards.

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

/// The sets of members that were seen.
#[derive(Clone)]
pub(super) struct ShapeCache {
    /// The field of each slot, as it was detected or given.
    first: Vec<Option<String>>,
    /// The slots whose field an option names.
    named: Vec<usize>,
    known: [Option<(u64, ObjectShape)>; KNOWN],
    /// The members beside the key's place in records with a key, and in records without one.
    with_key: Vec<String>,
    without_key: Vec<String>,
}

/// What the objects with the same members are.
#[derive(Clone, Copy)]
pub(super) enum ObjectShape {
    /// Records. The number is the same for all tools that write keys in the same way.
    Record(u8),
    LogLine,
}

/// What a new set of members means.
pub(super) enum ShapeLookup {
    Known(ObjectShape),
    /// The record must be read again, with these fields.
    Renamed(Vec<Option<String>>),
}

const KNOWN: usize = 256;
pub(super) const MAX_FIELD_NAMES: usize = 1000;

impl ShapeCache {
    pub(super) fn new(first: Vec<Option<String>>, fields: &ReadOptions) -> Self {
        let is_named = |slot: &usize| match *slot {
            KEY_SLOT | FIXED_SLOT_COUNT.. => fields.key_field.is_some(),
            slot => fields.explicit_field(slot).is_some(),
        };
        let named = (0..first.len()).filter(is_named).collect();
        Self { first, named, known: [None; KNOWN], with_key: Vec::new(), without_key: Vec::new() }
    }

    #[inline]
    pub(super) fn get(&self, hash: u64) -> Option<ObjectShape> {
        let (known, shape) = (*self.known.get(place(hash))?)?;
        (known == hash).then_some(shape)
    }

    /// Grows with everything that was learned and that later records depend on.
    pub(super) fn state_version(&self) -> u64 {
        (self.with_key.len() + self.without_key.len()) as u64
    }

    /// Examines an object that was read with the fields `used`.
    #[cold]
    pub(super) fn examine(
        &mut self,
        (object, hash): (&[u8], u64),
        used: &[Option<String>],
        wrapper: Option<&str>,
    ) -> Result<ShapeLookup, Error> {
        let mut has = Vec::new();
        for_each_field_path(Cell::NestedJson(object), "", &mut |name| {
            has.extend((has.len() < MAX_FIELD_NAMES).then(|| name.to_string()));
        });
        let fields: Vec<_> = (0..self.first.len()).map(|slot| self.field(slot, &has)).collect();
        if fields != used {
            self.known.fill(None);
            return Ok(ShapeLookup::Renamed(fields));
        }
        let key =
            fields.first().and_then(Option::as_deref).filter(|_| !self.named.contains(&KEY_SLOT));
        let shape = match key {
            Some(key) if !has.iter().any(|it| it == key) && is_log_line(&has) => {
                ObjectShape::LogLine
            }
            _ => {
                if key.is_some_and(|key| !self.fits_others(key, &has)) {
                    let wanted =
                        inconsistent_records_message("its key in a field with a usual name");
                    let hint = "; if this record has no key, name the key's field with --key-field";
                    return Err(Error::invalid_value(wanted + hint, excerpt(object)));
                }
                let usual = DumpTool::from_json_fields(&has, wrapper).key_encodings.first();
                ObjectShape::Record(
                    KNOWN_TOOLS
                        .iter()
                        .position(|tool| tool.key_encodings.first() == usual)
                        .unwrap_or(0) as u8,
                )
            }
        };
        if let Some(known) = self.known.get_mut(place(hash)) {
            *known = Some((hash, shape));
        }
        Ok(ShapeLookup::Known(shape))
    }

    /// Returns the field of a slot in a record with these members.
    fn field(&self, slot: usize, has: &[String]) -> Option<String> {
        let first = |slot: usize| self.first.get(slot).cloned().flatten();
        let usual = |slot| field_names::find_conventional(has, slot).ok().flatten();
        let Some(name) = first(slot) else {
            let is_wanted = slot == TOPIC_SLOT && first(PARTITION_SLOT).is_some();
            return is_wanted.then(|| usual(TOPIC_SLOT)).flatten().filter(|it| !it.contains('.'));
        };
        let similar =
            Some(field_names::resolve_explicit(has, &name)).filter(|similar| has.contains(similar));
        // A field with an unusual name was chosen for what it has, and no usual one stands for it.
        let is_usual = field_names::is_conventional(&name, slot) || name.contains('.');
        if has.contains(&name) || self.named.contains(&slot) || !is_usual {
            return similar.filter(|_| !has.contains(&name)).or(Some(name));
        }
        // A value may have a member `key` too, and an object is no key if its members are the fields.
        let is_beside_partition = |other: &String| {
            parent(other) == usual(PARTITION_SLOT).as_deref().map(parent).unwrap_or_default()
        };
        let is_parent = |other: &String| has.iter().any(|it| parent(it) == other);
        let other = usual(slot).filter(|other| {
            is_beside_partition(other) && !(parent(&name) == other && is_parent(other))
        });
        similar.or(other).or(Some(name))
    }

    /// Whether records without a key have only members that those with one have too. Any other
    /// member may be the key.
    fn fits_others(&mut self, key: &str, has: &[String]) -> bool {
        let has_key = has.iter().any(|name| name == key);
        let own = if has_key { &mut self.with_key } else { &mut self.without_key };
        let beside = has.iter().filter(|name| [parent(key), ""].contains(&parent(name)));
        for name in beside.filter(|name| has_key || !is_of_kafka(name)) {
            if own.len() < MAX_FIELD_NAMES && !own.contains(name) {
                own.push(name.clone());
            }
        }
        let is_open = self.with_key.is_empty() || self.with_key.len() == MAX_FIELD_NAMES;
        is_open || self.without_key.iter().all(|name| self.with_key.contains(name))
    }
}

/// Calls `put` with the names of an object's members, and with the paths of their members.
pub(super) fn for_each_field_path(object: Cell<'_>, parent: &str, put: &mut dyn FnMut(&str)) {
    // Each member of an object repeats its name.
    const LONGEST_PARENT: usize = 100;
    let Cell::NestedJson(text @ [b'{', ..]) = object else { return };
    let _ = JsonScanner::new(text).scan_object(|scanner, name| {
        let path = format!("{parent}{}", String::from_utf8_lossy(name));
        let value = scanner.scan_value(1)?;
        put(&path);
        if parent.is_empty() && path.len() <= LONGEST_PARENT {
            for_each_field_path(value, &format!("{path}."), put);
        }
        Ok(())
    });
}

/// The upper bits of a product are mixed best.
#[inline]
const fn place(hash: u64) -> usize {
    (hash >> 56) as usize % KNOWN
}

fn parent(path: &str) -> &str {
    path.rsplit_once('.').map_or("", |(parent, _)| parent)
}

/// Whether a member has something that Kafka stores beside a key.
fn is_of_kafka(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    let words = ["schema", "size", "type", "epoch", "broker", "encoding", "error"];
    [PARTITION_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, TOPIC_SLOT, HEADERS_SLOT]
        .iter()
        .any(|slot| field_names::is_conventional(name, *slot))
        || words.iter().any(|word| lower.contains(word))
}

fn is_log_line(has: &[String]) -> bool {
    let has_one_of = |names: [&str; 2]| {
        has.iter().any(|it| names.iter().any(|name| it.eq_ignore_ascii_case(name)))
    };
    has_one_of(["level", "severity"]) && has_one_of(["msg", "message"])
}
