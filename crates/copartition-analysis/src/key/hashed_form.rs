//! Which bytes a producer hashed to choose a key's partition, if not the key's own.
//!
//! When no partitioner explains a topic's whole keys, `inference` tries each [`HashedForm`]. The
//! *internal* forms are those of the topics that Kafka and Kafka Streams write themselves. Their
//! keys wrap an *inner key*, such as a user's key plus a window time, and only that is hashed.

use copartition::key::{self, Candidate, candidates};
use copartition::{PartitionCount, Partitioner, Placement, Rule, group_partition};
use serde::{Serialize, Serializer};

use super::key_form::as_printable_text;
use super::rule_input::RuleInput;
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use super::window::{strip_leading_time, strip_window_times};

/// The bytes that were hashed to choose a key's partition: the key itself, or something derived
/// from it.
///
/// A producer may hash other bytes than it writes: a number as text, a key without its schema id,
/// or a text before it is quoted. The key may also have been read with the wrong deserializer.
/// Kafka's internal topics hash only an inner key; those forms are taken from the sources of Apache
/// Kafka 4.1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum HashedForm {
    /// The key as it is.
    WholeKey,
    /// The payload that follows a schema id.
    SchemaPayload,
    /// The key before the start time of a window.
    TimeWindow,
    /// The content of a key that is a JSON string.
    Unquoted,
    /// A text key, quoted as a JSON string.
    Quoted,
    /// The decimal digits of a key that is a binary `int` or `long`.
    Decimal,
    /// The four-byte `int` for a key of decimal digits.
    Int,
    /// The eight-byte `long` for a key of decimal digits.
    Long,
    /// The 16 bytes of a key that is a UUID as text.
    UuidBytes,
    /// The text of a key that is a UUID as 16 bytes.
    UuidText,
    /// The group or transactional id in a key of `__consumer_offsets` or `__transaction_state`.
    Coordinator,
    /// The key before the end and the start of a session (`SessionKeySchema`).
    SessionWindow,
    /// The key before a time and a sequence number, in the changelog of a window store or of a
    /// stream-stream join (`WindowKeySchema.toStoreKeyBinary`).
    WindowStore,
    /// The key after a time and a join side, in the changelog of an outer join
    /// (`TimestampedKeyAndJoinSideSerializer`).
    OuterJoin,
    /// The key between a time and a sequence number, in the changelog of a join with a grace
    /// period (`TimeFirstWindowKeySchema`).
    JoinBuffer,
    /// The foreign key after its length and before the primary key, in the changelog of a
    /// foreign-key join (`CombinedKeySchema`).
    ForeignKey,
}

impl HashedForm {
    /// Every form, with `WholeKey` first.
    pub const ALL: [Self; 16] = [
        Self::WholeKey,
        Self::SchemaPayload,
        Self::TimeWindow,
        Self::Unquoted,
        Self::Quoted,
        Self::Decimal,
        Self::Int,
        Self::Long,
        Self::UuidBytes,
        Self::UuidText,
        Self::Coordinator,
        Self::SessionWindow,
        Self::WindowStore,
        Self::OuterJoin,
        Self::JoinBuffer,
        Self::ForeignKey,
    ];

    /// The forms of Kafka's internal topics. If a key can match two, the stricter form comes first.
    pub(crate) const INTERNAL: [Self; 7] = [
        Self::SessionWindow,
        Self::TimeWindow,
        Self::WindowStore,
        Self::OuterJoin,
        Self::JoinBuffer,
        Self::Coordinator,
        Self::ForeignKey,
    ];

    /// Returns the form's name, such as `int`.
    pub const fn name(self) -> &'static str {
        self.name_and_description().0
    }

    /// Describes what was hashed, such as `the number in decimal`.
    pub const fn description(self) -> &'static str {
        self.name_and_description().1
    }

    const fn name_and_description(self) -> (&'static str, &'static str) {
        match self {
            Self::WholeKey => ("itself", "the key bytes themselves"),
            Self::SchemaPayload => ("payload", "the payload behind the schema id"),
            Self::TimeWindow => ("inner", "the key inside the window"),
            Self::Unquoted => ("unquoted", "the text without JSON's quotes"),
            Self::Quoted => ("json", "the text in JSON's quotes"),
            Self::Decimal => ("decimal", "the number in decimal"),
            Self::Int => ("int", "the number as a 32-bit int"),
            Self::Long => ("long", "the number as a 64-bit long"),
            Self::UuidBytes => ("uuid-bytes", "the UUID's 16 bytes"),
            Self::UuidText => ("uuid", "the UUID's text"),
            Self::Coordinator => {
                ("coordinated", "the group or transactional id in a coordinator's key")
            }
            Self::SessionWindow => ("session", "the key inside the session"),
            Self::WindowStore => ("window-store", "the key inside a window store's key"),
            Self::OuterJoin => ("outer-join", "the key inside an outer join's key"),
            Self::JoinBuffer => ("join-buffer", "the key inside a join buffer's key"),
            Self::ForeignKey => ("foreign-key", "the foreign key inside a subscription's key"),
        }
    }

    /// Returns whether this is the form of one of Kafka's internal topics.
    pub fn is_internal(self) -> bool {
        Self::INTERNAL.contains(&self)
    }

    /// Returns whether keys of this form have the times of a window after their inner key.
    pub(crate) const fn is_window(self) -> bool {
        matches!(self, Self::TimeWindow | Self::SessionWindow | Self::WindowStore)
    }

    /// Extracts the inner key. Returns `None` if this form is not internal, or if the key does not
    /// have this form's layout.
    pub(crate) fn inner_key(self, key: &[u8]) -> Option<&[u8]> {
        let inner_key = match self {
            // The number says how many eight-byte timestamps follow the inner key.
            Self::TimeWindow => strip_window_times(key, 1)?,
            Self::SessionWindow => strip_window_times(key, 2)?,
            Self::WindowStore => strip_window_times(strip_sequence_number(key)?, 1)?,
            Self::OuterJoin => match strip_leading_time(key)? {
                // One byte says which side of the join the record is from.
                [0 | 1, inner_key @ ..] => inner_key,
                _ => return None,
            },
            Self::JoinBuffer => {
                // The layout is a zero byte, a time, the inner key and a sequence number.
                strip_sequence_number(strip_leading_time(key.strip_prefix(&[0])?)?)?
            }
            Self::ForeignKey => extract_foreign_key(key)?,
            // This is the only inner key that may be empty.
            Self::Coordinator => return extract_coordinator_id(key),
            _ => return None,
        };
        if inner_key.is_empty() { None } else { Some(inner_key) }
    }

    /// Returns the partition that a rule gives a key when it hashes this form, or `None` if the key
    /// does not have this form.
    #[inline]
    pub(crate) fn partition(
        self,
        rule: &Rule,
        key: &[u8],
        partition_count: PartitionCount,
    ) -> Option<u32> {
        match self {
            Self::WholeKey => Some(rule.partition(key, partition_count)),
            // The broker places these records with a fixed formula, so the rule does not matter.
            Self::Coordinator => {
                let id = as_printable_text(self.inner_key(key)?)?;
                Some(group_partition(id, partition_count))
            }
            _ if self.is_internal() => Some(rule.partition(self.inner_key(key)?, partition_count)),
            _ => Some(rule.partition(&self.hashed_bytes(key)?, partition_count)),
        }
    }

    /// Returns where a record belongs in a topic that hashes the whole key or an inner key.
    ///
    /// If an inner key is needed and the key has none, the result is [`Placement::Refused`]: some
    /// other producer must have written the record.
    pub(crate) fn place(
        self,
        partitioner: &Partitioner,
        key: Option<&[u8]>,
        partition_count: PartitionCount,
    ) -> Placement {
        let key = match key {
            Some(key) if self != Self::WholeKey => key,
            _ => return RuleInput::from_key(partitioner, key).place(partitioner, partition_count),
        };
        let Some(inner_key) = self.inner_key(key) else { return Placement::Refused };

        if self == Self::Coordinator {
            let id = String::from_utf8_lossy(inner_key);
            Placement::Partition(group_partition(&id, partition_count))
        } else {
            partitioner.place_input(Some(inner_key), partition_count)
        }
    }

    /// Returns the bytes that this form hashes for a key, or `None` if the key does not have this
    /// form.
    pub fn hashed_bytes(self, key: &[u8]) -> Option<Vec<u8>> {
        match self {
            Self::WholeKey => Some(key.to_vec()),
            Self::SchemaPayload => {
                let (_, payload) = SchemaIdPrefix::split(key, PrefixDetection::Lenient)?;
                Some(payload.to_vec())
            }
            _ if self.is_internal() => self.inner_key(key).map(<[u8]>::to_vec),
            _ => candidates(key).into_iter().find_map(|candidate| self.reserialize(candidate)),
        }
    }

    /// Serializes a decoded key in this form, or returns `None` if this form does not apply to it.
    fn reserialize(self, candidate: Candidate<'_>) -> Option<Vec<u8>> {
        match (self, candidate) {
            (Self::Unquoted, Candidate::Json(text)) => Some(text.into_bytes()),
            (Self::Quoted, Candidate::Utf8(text)) => Some(key::json_string(text).into_bytes()),
            (Self::Decimal, Candidate::Int(number)) => Some(number.to_string().into_bytes()),
            (Self::Decimal, Candidate::Long(number)) => Some(number.to_string().into_bytes()),
            (Self::Int, Candidate::Utf8(text)) => {
                let number = i32::try_from(parse_canonical_integer(text)?).ok()?;
                Some(key::int(number).to_vec())
            }
            (Self::Long, Candidate::Utf8(text)) => {
                Some(key::long(parse_canonical_integer(text)?).to_vec())
            }
            (Self::UuidBytes, Candidate::Uuid(uuid)) => Some(uuid.to_vec()),
            (Self::UuidText, Candidate::UuidBytes(uuid)) => Some(key::uuid(uuid).to_vec()),
            _ => None,
        }
    }
}

impl Serialize for HashedForm {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

/// Parses an integer that is written as a program would print it: `42`, but not `042` or `+42`.
fn parse_canonical_integer(text: &str) -> Option<i64> {
    let number: i64 = text.parse().ok()?;
    (number.to_string() == text).then_some(number)
}

/// Removes the four-byte sequence number from the end of a key. Returns `None` if those bytes are
/// a negative number, which a sequence number never is.
fn strip_sequence_number(key: &[u8]) -> Option<&[u8]> {
    let (rest, sequence_number) = key.split_last_chunk()?;
    (i32::from_be_bytes(*sequence_number) >= 0).then_some(rest)
}

/// Extracts the foreign key from a key that consists of a four-byte length below 2^16, a foreign
/// key of that length, and a primary key.
///
/// For `00 00 00 02 "eu" "order-7"` it returns `eu`. It rejects a key with no primary key.
fn extract_foreign_key(key: &[u8]) -> Option<&[u8]> {
    let (&[0, 0, length_high, length_low], both_keys) = key.split_first_chunk()? else {
        return None;
    };
    let length = usize::from(u16::from_be_bytes([length_high, length_low]));
    let (foreign_key, primary_key) = both_keys.split_at_checked(length)?;

    // Every `long` from 2^32 to 2^34 has this layout too, so an eight-byte key must contain text.
    let may_be_long = key.len() == size_of::<i64>() && as_printable_text(both_keys).is_none();
    (!primary_key.is_empty() && !may_be_long).then_some(foreign_key)
}

/// Extracts the group or transactional id from a key that starts with a two-byte record type, a
/// two-byte length, and an id of that length.
///
/// For `00 02 00 03 "app"` it returns `app`. It rejects a key whose id is not printable text.
fn extract_coordinator_id(key: &[u8]) -> Option<&[u8]> {
    // Apache Kafka 4.2 has record types up to 16, so this leaves room for new ones.
    const MAX_RECORD_TYPE: u8 = 31;
    const OFFSET_COMMIT_TYPE: u8 = 1;

    let (&[0, record_type @ 0..=MAX_RECORD_TYPE, length_high, length_low], rest) =
        key.split_first_chunk()?
    else {
        return None;
    };
    let length = usize::from(u16::from_be_bytes([length_high, length_low]));
    let id = as_printable_text(rest.get(..length)?)?;

    // Only a consumer that commits without joining a group can have an empty id. The key of an
    // offset commit continues after the id.
    let may_be_empty = record_type == OFFSET_COMMIT_TYPE && !rest.is_empty();
    (!id.is_empty() || may_be_empty).then_some(id.as_bytes())
}
