//! Which bytes of a key are hashed.

use copartition::key::{self, Candidate, candidates};
use copartition::{PartitionCount, Partitioner, Placement, Rule, group_partition};
use serde::{Serialize, Serializer};

use super::rule_input::RuleInput;
use super::schema_id_prefix::{PrefixDetection, SchemaIdPrefix};
use super::window::{after_time, strip_window_times};

/// Which bytes were hashed: the key's own or others.
///
/// A producer may hash other bytes than it writes: a number as text, a key without its schema id, or a text
/// before it is quoted. Or the key was read with the wrong deserializer. Kafka's own topics hash only
/// the key inside their keys; these forms are from the sources of Apache Kafka 4.1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum HashedForm {
    /// The key as it is.
    WholeKey,
    /// What stands behind a schema id.
    SchemaPayload,
    /// What stands inside a windowed key.
    TimeWindow,
    /// The text inside JSON's quotes.
    Unquoted,
    /// The text in JSON's quotes.
    Quoted,
    /// A number in decimal, where the key is its bytes.
    Decimal,
    /// A decimal number as four bytes.
    Int,
    /// A decimal number as eight bytes.
    Long,
    /// A UUID's 16 bytes, where the key is its text.
    UuidBytes,
    /// A UUID's text, where the key is its 16 bytes.
    UuidText,
    /// The group or transactional id in a key of `__consumer_offsets` or `__transaction_state`.
    Coordinator,
    /// The key before the end and the start of a session (`SessionKeySchema`).
    SessionWindow,
    /// The key before a time and a sequence number, in the changelog of a window store or of a join of
    /// streams (`WindowKeySchema.toStoreKeyBinary`).
    WindowStore,
    /// The key after a time and a side, in the changelog of an outer join
    /// (`TimestampedKeyAndJoinSideSerializer`).
    OuterJoin,
    /// The key between a time and a sequence number, in the changelog of a join with a grace period
    /// (`TimeFirstWindowKeySchema`).
    JoinBuffer,
    /// The foreign key after its length and before the primary key, in the changelog of a foreign-key
    /// join (`CombinedKeySchema`).
    ForeignKey,
}

impl HashedForm {
    /// Every form, the key itself first.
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

    /// The forms of Kafka's own topics. Of two that a key can both have, the stricter one is first.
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
        self.names().0
    }

    /// Returns what was hashed, in words.
    pub const fn description(self) -> &'static str {
        self.names().1
    }

    const fn names(self) -> (&'static str, &'static str) {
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

    /// Returns whether Kafka itself hashes keys in this form.
    pub fn is_internal(self) -> bool {
        Self::INTERNAL.contains(&self)
    }

    pub(crate) const fn is_window(self) -> bool {
        matches!(self, Self::TimeWindow | Self::SessionWindow | Self::WindowStore)
    }

    /// Returns the key inside a key of one of Kafka's own forms; `None` if it has another form.
    pub(crate) fn inner_key(self, key: &[u8]) -> Option<&[u8]> {
        let inner = match self {
            Self::TimeWindow => strip_window_times(key, 1),
            Self::SessionWindow => strip_window_times(key, 2),
            Self::WindowStore => strip_window_times(without_sequence(key)?, 1),
            Self::OuterJoin => match after_time(key)? {
                [0 | 1, inner @ ..] => Some(inner),
                _ => None,
            },
            Self::JoinBuffer => without_sequence(after_time(key.strip_prefix(&[0])?)?),
            Self::ForeignKey => foreign_key(key),
            Self::Coordinator => return coordinated(key),
            _ => None,
        };
        inner.filter(|inner| !inner.is_empty())
    }

    /// Returns where a rule puts a key if it hashes this form; `None` for a key that has no such form.
    #[inline]
    pub(crate) fn partition(self, rule: &Rule, key: &[u8], n: PartitionCount) -> Option<u32> {
        match self {
            Self::WholeKey => Some(rule.partition(key, n)),
            // No producer places these records.
            Self::Coordinator => Some(group_partition(as_printable_text(self.inner_key(key)?)?, n)),
            _ if self.is_internal() => Some(rule.partition(self.inner_key(key)?, n)),
            _ => Some(rule.partition(&self.hashed_bytes(key)?, n)),
        }
    }

    /// Returns where a record belongs in a topic of this form. A key of another form belongs nowhere:
    /// somebody else wrote it.
    pub(crate) fn place(
        self,
        by: &Partitioner,
        key: Option<&[u8]>,
        n: PartitionCount,
    ) -> Placement {
        let Some(key) = key.filter(|_| self != Self::WholeKey) else {
            return RuleInput::from_key(by, key).place(by, n);
        };
        match (self, self.inner_key(key)) {
            (_, None) => Placement::Refused,
            (Self::Coordinator, Some(id)) => {
                Placement::Partition(group_partition(&String::from_utf8_lossy(id), n))
            }
            (_, inner) => by.place(inner, n),
        }
    }

    /// Returns the bytes that a key has in this form; `None` for a key that has no such form.
    pub fn hashed_bytes(self, bytes: &[u8]) -> Option<Vec<u8>> {
        let number = || {
            let text = std::str::from_utf8(bytes).ok()?;
            let number: i64 = text.parse().ok()?;
            (number.to_string() == text).then_some(number)
        };
        match self {
            Self::WholeKey => return Some(bytes.to_vec()),
            Self::SchemaPayload => {
                return Some(SchemaIdPrefix::split(bytes, PrefixDetection::Lenient)?.1.to_vec());
            }
            _ if self.is_internal() => return self.inner_key(bytes).map(<[u8]>::to_vec),
            _ => {}
        }
        candidates(bytes).into_iter().find_map(|candidate| match (self, candidate) {
            (Self::Unquoted, Candidate::Json(text)) => Some(text.into_bytes()),
            (Self::Quoted, Candidate::Utf8(text)) => Some(key::json_string(text).into_bytes()),
            (Self::Decimal, Candidate::Int(number)) => Some(number.to_string().into_bytes()),
            (Self::Decimal, Candidate::Long(number)) => Some(number.to_string().into_bytes()),
            (Self::Int, Candidate::Utf8(_)) => {
                number().and_then(|number| number.try_into().ok()).map(|n| key::int(n).to_vec())
            }
            (Self::Long, Candidate::Utf8(_)) => number().map(|number| key::long(number).to_vec()),
            (Self::UuidBytes, Candidate::Uuid(uuid)) => Some(uuid.to_vec()),
            (Self::UuidText, Candidate::UuidBytes(uuid)) => Some(key::uuid(uuid).to_vec()),
            _ => None,
        })
    }
}

impl Serialize for HashedForm {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

/// The key without a sequence number, which has four bytes and is never negative.
fn without_sequence(key: &[u8]) -> Option<&[u8]> {
    let (rest, &[..0x80, _, _, _]) = key.split_last_chunk()? else { return None };
    Some(rest)
}

/// The bytes after their length of four bytes, if more follow them.
fn foreign_key(key: &[u8]) -> Option<&[u8]> {
    let (&[0, 0, high, low], both) = key.split_first_chunk()? else { return None };
    let (foreign, primary) = both.split_at_checked(usize::from(high) << 8 | usize::from(low))?;
    // Every long from 2^32 to 2^34 starts like that.
    let is_long = key.len() == 8 && as_printable_text(both).is_none();
    (!primary.is_empty() && !is_long).then_some(foreign)
}

/// The text behind a record type of two bytes and a length of two bytes.
fn coordinated(bytes: &[u8]) -> Option<&[u8]> {
    // Apache Kafka 4.2 has types to 16.
    let (&[0, kind @ 0..=31, high, low], bytes) = bytes.split_first_chunk()? else { return None };
    let id = bytes.get(..usize::from(high) << 8 | usize::from(low))?;
    // Only a consumer that commits without joining a group can have an empty id.
    as_printable_text(id)
        .filter(|id| !id.is_empty() || kind == 1 && !bytes.is_empty())
        .map(str::as_bytes)
}

/// The key as text; `None` if it is binary.
pub(crate) fn as_printable_text(key: &[u8]) -> Option<&str> {
    std::str::from_utf8(key).ok().filter(|text| !text.contains(char::is_control))
}
