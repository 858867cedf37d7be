//! Recognizes the prefix that a schema registry's serializer writes before a key's payload.
//!
//! The prefix is a few magic bytes and then the id of the schema. Most clients hash it with the
//! rest of the key, so a new schema version usually moves a key to another partition.

use copartition::key::uuid;

use super::encoding::Encoding;

/// The layout of one registry's prefix.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PrefixFormat {
    /// The bytes before the id.
    magic: &'static [u8],
    /// The size of the id, which is big-endian.
    id_bytes: usize,
    /// The format's name in results.
    pub(crate) encoding: Encoding,
    /// The words that precede the id in a sentence.
    id_label: &'static str,
}

/// The known formats. A key has the first one that matches.
const PREFIX_FORMATS: [PrefixFormat; 4] = [
    // Apicurio's `DefaultIdHandler` before version 3, and `Legacy8ByteIdHandler` since: a zero byte
    // and a `long`. Ids count up from 1, so the upper half of the `long` is zero too.
    PrefixFormat {
        magic: &[0; 5],
        id_bytes: 4,
        encoding: Encoding::Apicurio,
        id_label: "Apicurio's 8-byte id",
    },
    // Confluent's format, which is also the default of Apicurio 3.
    PrefixFormat { magic: &[0], id_bytes: 4, encoding: Encoding::SchemaId, id_label: "schema id" },
    // AWS Glue's `SerializationDataEncoder`: the header version 3, a compression byte that is 0 for
    // none or 5 for zlib, and a UUID.
    PrefixFormat {
        magic: &[3, 0],
        id_bytes: 16,
        encoding: Encoding::Glue,
        id_label: "Glue's schema version",
    },
    PrefixFormat {
        magic: &[3, 5],
        id_bytes: 16,
        encoding: Encoding::Glue,
        id_label: "zlib and Glue's schema version",
    },
];

/// The smallest id that looks like random bytes instead of a counter. Lowering it would make strict
/// detection take more 16-byte keys with a real schema id for UUIDs.
const MIN_LARGE_ID: u128 = 1 << 24;

/// How readily the start of a key is read as a schema id prefix. Many binary keys only look as if
/// they had one: so does every `long` from 0 to 2^56.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PrefixDetection {
    /// Accept whatever a serializer could have written. This is for callers that have other
    /// evidence, such as the partitions.
    Lenient,
    /// Reject keys that are more likely a number or a UUID.
    Strict,
    /// Accept nothing, because the topic's other keys show that there is no prefix.
    Disabled,
}

/// The prefix of one key: its format and its schema id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct SchemaIdPrefix {
    /// An index into [`PREFIX_FORMATS`].
    format_index: u8,
    /// The big-endian id, padded with leading zeros.
    id: [u8; 16],
}

impl SchemaIdPrefix {
    /// Splits a key into its prefix and its payload, or returns `None` if it has no prefix.
    pub(crate) fn split(key: &[u8], detection: PrefixDetection) -> Option<(Self, &[u8])> {
        let (prefix, payload) =
            PREFIX_FORMATS.iter().zip(0..).find_map(|(format, format_index)| {
                let rest = key.strip_prefix(format.magic)?;
                let (id_bytes, payload) = rest.split_at_checked(format.id_bytes)?;
                let mut id = [0; 16];
                id.get_mut(16 - id_bytes.len()..)?.copy_from_slice(id_bytes);
                Some((Self { format_index, id }, payload))
            })?;

        let is_accepted = match detection {
            PrefixDetection::Lenient => true,
            PrefixDetection::Strict => prefix.is_plausible(key, payload),
            PrefixDetection::Disabled => false,
        };
        is_accepted.then_some((prefix, payload))
    }

    /// Returns whether a key is more likely this prefix and a payload than a number or a UUID.
    ///
    /// It accepts `00 00 00 00 07` followed by `user-3`. It rejects the `long` 42, whose id would
    /// be 0.
    fn is_plausible(self, key: &[u8], payload: &[u8]) -> bool {
        // No registry assigns the id 0.
        let has_valid_id = self.id != [0; 16];
        // A payload that starts with two zeros is more likely the rest of a fixed-width number.
        let has_valid_payload = !matches!(payload, [] | [0, 0, ..]);
        // One random UUID in 256 starts with a zero byte.
        let may_be_uuid = key.len() == 16 && self.has_large_id();
        has_valid_id && has_valid_payload && !may_be_uuid
    }

    /// Returns the layout of this prefix.
    pub(crate) fn format(self) -> &'static PrefixFormat {
        PREFIX_FORMATS.get(usize::from(self.format_index)).unwrap_or(&PREFIX_FORMATS[0])
    }

    /// Returns the length of the prefix in the key.
    pub(crate) fn byte_len(self) -> usize {
        self.format().magic.len() + self.format().id_bytes
    }

    /// Returns the schema id if it is an integer, or `None` if it is a UUID.
    pub(crate) fn numeric_id(self) -> Option<u32> {
        if self.format().id_bytes != size_of::<u32>() {
            return None;
        }
        self.id.last_chunk().map(|id| u32::from_be_bytes(*id))
    }

    /// Returns the schema id if the prefix has Confluent's format.
    pub(crate) fn confluent_id(self) -> Option<u32> {
        if self.format().encoding == Encoding::SchemaId { self.numeric_id() } else { None }
    }

    /// Returns whether the id is at least [`MIN_LARGE_ID`], as nearly all random bytes are.
    pub(crate) fn has_large_id(self) -> bool {
        u128::from_be_bytes(self.id) >= MIN_LARGE_ID
    }

    /// Returns whether two prefixes may really be an `int` or a `long`, such as a tenant id, plus
    /// the first byte of the next field.
    ///
    /// That byte would be the id's lowest, and the same in both. So it holds for the ids 0x0141 and
    /// 0x0241, but not for 7 and 8.
    pub(crate) fn may_be_numbers(self, other: Self) -> bool {
        match (self.numeric_id(), other.numeric_id()) {
            (Some(id), Some(other_id)) => id % 256 == other_id % 256,
            _ => false,
        }
    }

    /// Describes the prefix for a report, such as `with schema id 7`.
    pub(crate) fn describe(self) -> String {
        let id = match self.numeric_id() {
            Some(id) => id.to_string(),
            None => String::from_utf8_lossy(&uuid(self.id)).into_owned(),
        };
        format!("with {} {id}", self.format().id_label)
    }
}
