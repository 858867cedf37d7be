//! What the serializers of a schema registry write before a payload: fixed bytes, and then an id.

use copartition::key::uuid;

/// One registry's way to write the schema's id.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct PrefixFormat {
    start: &'static [u8],
    /// The id is big-endian.
    id_bytes: usize,
    /// Its name in answers.
    pub(crate) name: &'static str,
    /// What stands before the id in a sentence.
    words: &'static str,
}

/// A key has the first framing that fits.
const FRAMINGS: [PrefixFormat; 4] = [
    // Apicurio's `DefaultIdHandler` before version 3, then `Legacy8ByteIdHandler`: a zero and a long. Ids
    // count up from 1, so the upper half of the long is zero.
    PrefixFormat { start: &[0; 5], id_bytes: 4, name: "apicurio", words: "Apicurio's 8-byte id" },
    // Confluent's, which is also the default of Apicurio 3.
    PrefixFormat { start: &[0], id_bytes: 4, name: CONFLUENT, words: "schema id" },
    // AWS Glue's `SerializationDataEncoder`: the header's version, 0 or 5 for zlib, and a UUID.
    PrefixFormat { start: &[3, 0], id_bytes: 16, name: "glue", words: "Glue's schema version" },
    PrefixFormat {
        start: &[3, 5],
        id_bytes: 16,
        name: "glue",
        words: "zlib and Glue's schema version",
    },
];

const CONFLUENT: &str = "schema-id";

/// When the start of a key counts as a frame. Many binary keys only start like one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PrefixDetection {
    /// Whenever a serializer can write them, for a caller that has other evidence, such as the partitions.
    Lenient,
    /// Only if they are not rather a number or a UUID.
    Strict,
    /// Never, since the topic's other keys show that they are no frame.
    Disabled,
}

/// The framing and the schema's id in one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct SchemaIdPrefix {
    row: u8,
    /// A shorter id is at the end.
    id: [u8; 16],
}

impl SchemaIdPrefix {
    /// Splits a key into its frame and its payload.
    pub(crate) fn split(key: &[u8], strictness: PrefixDetection) -> Option<(Self, &[u8])> {
        let (frame, payload) = FRAMINGS.iter().zip(0..).find_map(|(framing, row)| {
            let rest = key.strip_prefix(framing.start)?;
            let (written, payload) = rest.split_at_checked(framing.id_bytes)?;
            let mut id = [0; 16];
            id.get_mut(16 - written.len()..)?.copy_from_slice(written);
            Some((Self { row, id }, payload))
        })?;
        let is_frame = match strictness {
            PrefixDetection::Lenient => true,
            // No registry gives out the id 0, a payload that starts with two zeros is rather a number of
            // fixed width, and one random UUID in 256 starts with a zero.
            PrefixDetection::Strict => {
                frame.id != [0; 16]
                    && !matches!(payload, [] | [0, 0, ..])
                    && !(key.len() == 16 && frame.has_large_id())
            }
            PrefixDetection::Disabled => false,
        };
        is_frame.then_some((frame, payload))
    }

    pub(crate) fn format(self) -> &'static PrefixFormat {
        FRAMINGS.get(usize::from(self.row)).unwrap_or(&FRAMINGS[0])
    }

    /// Returns how many bytes of the key it takes.
    pub(crate) fn byte_len(self) -> usize {
        self.format().start.len() + self.format().id_bytes
    }

    /// Returns the id, if it is a number.
    pub(crate) fn numeric_id(self) -> Option<u32> {
        self.id
            .last_chunk()
            .filter(|_| self.format().id_bytes == 4)
            .map(|id| u32::from_be_bytes(*id))
    }

    /// Returns the id, if it is in Confluent's framing.
    pub(crate) fn confluent_id(self) -> Option<u32> {
        self.numeric_id().filter(|_| self.format().name == CONFLUENT)
    }

    /// Returns whether the id is as large as random bytes are.
    pub(crate) fn has_large_id(self) -> bool {
        u128::from_be_bytes(self.id) >= 1 << 24
    }

    /// Returns whether two frames may be an `int` or a `long`, such as a tenant's, and the first byte of
    /// what follows it.
    pub(crate) fn may_be_numbers(self, other: Self) -> bool {
        self.numeric_id()
            .zip(other.numeric_id())
            .is_some_and(|(one, other)| one % 256 == other % 256)
    }

    /// Returns such words as `with schema id 7`.
    pub(crate) fn describe(self) -> String {
        let as_uuid = || String::from_utf8_lossy(&uuid(self.id)).into_owned();
        let id = self.numeric_id().map_or_else(as_uuid, |id| id.to_string());
        format!("with {} {id}", self.format().words)
    }
}
