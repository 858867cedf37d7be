//! Entities, and the forms in which simulated producers serialize them as keys.
//!
//! Kafka compares keys by their bytes. So one entity in two forms, such as `7` as text and as a
//! long, is two keys, which usually land on different partitions.

/// The thing that a key identifies, such as one customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entity {
    /// The type of the entity, such as `user`. Entities of different families are unrelated.
    pub(crate) family: &'static str,
    pub(crate) number: u32,
}

/// A way to serialize an entity. The examples are for entity 7 of the family `user`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum KeyForm {
    Null,
    Empty,
    /// `user-7`. Most other forms contain this text.
    Text,
    /// `user7:order-7`: one of 20 tenants, a colon, and the entity's number.
    WithTenant,
    TrailingNul,
    TrailingSpace,
    TrailingNewline,
    TrailingCrLf,
    /// `User-7`.
    Capitalized,
    /// Little-endian UTF-16, as .NET's `Encoding.Unicode` writes it.
    Utf16Le,
    Utf16Be,
    /// Big-endian UTF-16 after a byte order mark, as Java's `UTF_16` writes it.
    Utf16WithMark,
    /// `7`.
    Digits,
    /// `000000000007`.
    LeadingZeros,
    /// The number as eight big-endian bytes.
    Long,
    /// The number as eight little-endian bytes.
    LittleEndian,
    /// Case-sensitive ids: entities 6 and 7 are `x7qLm3Zk` and `x7QLm3Zk`.
    Base62,
    Uuid,
    UpperUuid,
    UuidBytes,
    /// The UUID as .NET's `Guid.ToByteArray()` writes it: the first three groups are little-endian.
    GuidBytes,
    /// `{"id":"user-7"}`.
    Json,
    /// `{"id": "user-7"}`.
    SpacedJson,
    /// JSON with its schema, as Connect's `JsonConverter` writes it with `schemas.enable=true`.
    Envelope,
    /// Avro after Confluent's prefix with this schema id.
    Avro(u32),
    /// Avro after Apicurio's prefix, whose schema id has eight bytes.
    Apicurio(u64),
    /// Avro after AWS Glue's prefix, whose schema version is a UUID derived from this number.
    Glue(u32),
    /// Protobuf after Confluent's prefix with schema id 9, and a message index.
    Protobuf,
    ProtobufWithoutIndex,
    /// A Kafka Streams windowed key: the text and the window's start.
    Window,
    /// A window store's key: the text, the window's start and a zero sequence number.
    WindowStore,
    /// A join store's key: the text, the record's timestamp and a sequence number.
    JoinStore,
    /// A session's key: the text, the session's end and its start.
    Session,
    /// A foreign-key join's key: the text with its length, and a primary key.
    ForeignKey,
    /// A key of `__consumer_offsets`, with the text as the consumer group.
    OffsetCommit,
    /// A key of `__transaction_state`, with the text as the transactional id.
    Transaction,
}

impl Entity {
    /// Returns the entity's name, such as `user-7`.
    pub(crate) fn text(self) -> String {
        format!("{}-{}", self.family, self.number)
    }

    /// Returns the name of the entity's tenant. Each family has 20 tenants.
    pub(crate) fn tenant(self) -> String {
        format!("{}{}", self.family, self.number % 20)
    }

    /// Returns a UUID that is always the same for this entity.
    fn uuid(self) -> u128 {
        let family_hash =
            self.family.bytes().fold(0_u64, |hash, byte| hash.rotate_left(8) ^ u64::from(byte));
        random_uuid(family_hash.rotate_left(24) ^ u64::from(self.number))
    }
}

impl KeyForm {
    /// Returns the key of `entity`, or `None` for a null key. Only the keys of Kafka Streams and of
    /// offset commits depend on `timestamp`.
    pub(crate) fn serialize(self, entity: Entity, timestamp: i64) -> Option<Vec<u8>> {
        let (text, number) = (entity.text(), entity.number);
        let bytes = text.as_bytes();
        let length = bytes.len() as u8;

        // Avro stores a string's length in zigzag encoding, which doubles it.
        let avro = [&[length * 2], bytes].concat();

        // `0x0a` is the tag of a string in field 1.
        let protobuf = [&[0x0a, length], bytes].concat();
        let window_start = (timestamp - timestamp % WINDOW_MILLIS).to_be_bytes();
        Some(match self {
            Self::Null => return None,
            Self::Empty => Vec::new(),
            Self::Text => text.into(),
            Self::WithTenant => format!("{}:order-{number}", entity.tenant()).into(),
            Self::TrailingNul => format!("{text}\0").into(),
            Self::TrailingSpace => format!("{text} ").into(),
            Self::TrailingNewline => format!("{text}\n").into(),
            Self::TrailingCrLf => format!("{text}\r\n").into(),
            Self::Capitalized => {
                let (first, rest) = text.split_at(1);
                (first.to_uppercase() + rest).into()
            }
            Self::Utf16Le => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            Self::Utf16Be => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            Self::Utf16WithMark => {
                [vec![0xfe, 0xff], Self::Utf16Be.serialize(entity, timestamp)?].concat()
            }
            Self::Digits => number.to_string().into(),
            Self::LeadingZeros => format!("{number:012}").into(),
            Self::Long => u64::from(number).to_be_bytes().into(),
            Self::LittleEndian => u64::from(number).to_le_bytes().into(),
            Self::Base62 => {
                let letter = if number % 2 == 0 { 'q' } else { 'Q' };
                format!("x7{letter}Lm{}Zk", number / 2).into()
            }
            Self::Uuid => uuid_text(entity.uuid()).into(),
            Self::UpperUuid => uuid_text(entity.uuid()).to_uppercase().into(),
            Self::UuidBytes => entity.uuid().to_be_bytes().into(),
            Self::GuidBytes => {
                let [a, b, c, d, e, f, g, h, rest @ ..] = entity.uuid().to_be_bytes();
                [[d, c, b, a, f, e, h, g], rest].concat()
            }
            Self::Json => format!(r#"{{"id":"{text}"}}"#).into(),
            Self::SpacedJson => format!(r#"{{"id": "{text}"}}"#).into(),
            Self::Envelope => {
                format!(r#"{{"schema":{KEY_SCHEMA},"payload":{{"id":"{text}"}}}}"#).into()
            }
            Self::Avro(id) => [&[0][..], &id.to_be_bytes(), &avro].concat(),
            Self::Apicurio(id) => [&[0][..], &id.to_be_bytes(), &avro].concat(),
            Self::Glue(id) => [&[3, 0][..], &random_uuid(id.into()).to_be_bytes(), &avro].concat(),
            Self::Protobuf => [&[0, 0, 0, 0, 9, 0][..], &protobuf].concat(),
            Self::ProtobufWithoutIndex => [&[0, 0, 0, 0, 9][..], &protobuf].concat(),
            Self::Window => [bytes, &window_start].concat(),
            Self::WindowStore => [bytes, &window_start, &[0; 4]].concat(),
            Self::JoinStore => {
                [bytes, &timestamp.to_be_bytes(), &[0, 0, 0, timestamp as u8]].concat()
            }
            Self::Session => [bytes, &timestamp.to_be_bytes(), &timestamp.to_be_bytes()].concat(),
            Self::ForeignKey => {
                let primary = format!("invoice-{}", timestamp % 997);
                [&[0, 0, 0, length], bytes, primary.as_bytes()].concat()
            }
            Self::OffsetCommit => {
                [&[0, 1, 0, length], bytes, b"\0\x06orders\0\0\0", &[(timestamp % 7) as u8]]
                    .concat()
            }
            Self::Transaction => [&[0, 0, 0, length], bytes].concat(),
        })
    }
}

/// The length of a Kafka Streams window: five minutes.
const WINDOW_MILLIS: i64 = 300_000;

/// The schema in a key of the form [`KeyForm::Envelope`].
const KEY_SCHEMA: &str = r#"{"type":"struct","fields":[{"type":"string","optional":false,"field":"id"}],"optional":false,"name":"shop.Key"}"#;

/// Returns a version 4 UUID that depends only on `seed`.
fn random_uuid(seed: u64) -> u128 {
    let random = fastrand::Rng::with_seed(seed).u128(..);
    let version_and_variant_mask = 0xf << 76 | 0x3 << 62;
    let version_and_variant = 0x4 << 76 | 0x2 << 62;
    (random & !version_and_variant_mask) | version_and_variant
}

/// Formats a UUID in lower case, with hyphens.
fn uuid_text(uuid: u128) -> String {
    let mut text = format!("{uuid:032x}");
    for position in [20, 16, 12, 8] {
        text.insert(position, '-');
    }
    text
}
