//! The ways in which producers write an entity as a key.

/// What a key stands for, such as one customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Entity {
    /// Entities of different families have nothing to do with each other.
    pub(crate) family: &'static str,
    pub(crate) number: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum KeyForm {
    Null,
    Empty,
    /// Such as `user-7`.
    Text,
    /// Such as `user7:order-27`: one of 20 tenants, and the entity.
    OfTenant,
    TrailingNul,
    TrailingSpace,
    TrailingNewline,
    TrailingCrLf,
    Capitalized,
    /// As .NET's `Encoding.Unicode` writes it.
    Utf16Le,
    Utf16Be,
    /// As Java's `UTF_16` writes it: big-endian, after a byte order mark.
    Utf16WithMark,
    Digits,
    LeadingZeros,
    Long,
    LittleEndian,
    /// Ids in which case matters: each differs from its neighbor only in the case of a letter.
    Base62,
    Uuid,
    UpperUuid,
    UuidBytes,
    /// As .NET's `Guid.ToByteArray()` writes it: the first three groups are little-endian.
    GuidBytes,
    Json,
    SpacedJson,
    /// Connect's `JsonConverter` with `schemas.enable=true`.
    Envelope,
    /// Avro in Confluent's framing, with this schema id.
    Avro(u32),
    /// Avro in Apicurio's framing, whose schema id has eight bytes.
    Apicurio(u64),
    /// Avro in the framing of AWS Glue, which names the schema's version by a UUID.
    Glue(u32),
    Protobuf,
    ProtobufWithoutIndex,
    /// The keys of Kafka Streams, which have the text inside.
    Window,
    WindowStore,
    JoinStore,
    Session,
    ForeignKey,
    /// The keys of `__consumer_offsets` and `__transaction_state`.
    OffsetCommit,
    Transaction,
}

impl Entity {
    pub(crate) fn text(self) -> String {
        format!("{}-{}", self.family, self.number)
    }

    pub(crate) fn tenant(self) -> String {
        format!("{}{}", self.family, self.number % 20)
    }

    fn uuid(self) -> u128 {
        let family =
            self.family.bytes().fold(0_u64, |sum, byte| sum.rotate_left(8) ^ u64::from(byte));
        random_uuid(family.rotate_left(24) ^ u64::from(self.number))
    }
}

impl KeyForm {
    /// Returns the key of a record that is written at this time.
    pub(crate) fn key(self, entity: Entity, time: i64) -> Option<Vec<u8>> {
        let (text, number) = (entity.text(), entity.number);
        let bytes = text.as_bytes();
        let length = bytes.len() as u8;
        let avro = [&[length * 2], bytes].concat();
        let protobuf = [&[0x0a, length], bytes].concat();
        let window = (time - time % 300_000).to_be_bytes();
        Some(match self {
            Self::Null => return None,
            Self::Empty => Vec::new(),
            Self::Text => text.into(),
            Self::OfTenant => format!("{}:order-{number}", entity.tenant()).into(),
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
            Self::Utf16WithMark => [vec![0xfe, 0xff], Self::Utf16Be.key(entity, time)?].concat(),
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
            Self::Window => [bytes, &window].concat(),
            Self::WindowStore => [bytes, &window, &[0; 4]].concat(),
            Self::JoinStore => [bytes, &time.to_be_bytes(), &[0, 0, 0, time as u8]].concat(),
            Self::Session => [bytes, &time.to_be_bytes(), &time.to_be_bytes()].concat(),
            Self::ForeignKey => {
                let primary = format!("invoice-{}", time % 997);
                [&[0, 0, 0, length], bytes, primary.as_bytes()].concat()
            }
            Self::OffsetCommit => {
                [&[0, 1, 0, length], bytes, b"\0\x06orders\0\0\0", &[(time % 7) as u8]].concat()
            }
            Self::Transaction => [&[0, 0, 0, length], bytes].concat(),
        })
    }
}

const KEY_SCHEMA: &str = r#"{"type":"struct","fields":[{"type":"string","optional":false,"field":"id"}],"optional":false,"name":"shop.Key"}"#;

/// Returns a UUID of version 4.
fn random_uuid(seed: u64) -> u128 {
    let random = fastrand::Rng::with_seed(seed).u128(..);
    random & !(0xf << 76 | 0x3 << 62) | 0x4 << 76 | 0x2 << 62
}

fn uuid_text(uuid: u128) -> String {
    let mut text = format!("{uuid:032x}");
    for at in [20, 16, 12, 8] {
        text.insert(at, '-');
    }
    text
}
