//! [`SerializerKind`], which names the serializers that write a form of a key.

use copartition::key::{Candidate, KeyFormat};

use crate::key::SchemaLanguage;

/// A group of serializers that write the same bytes for a value.
#[derive(Clone, Copy)]
pub(super) enum SerializerKind {
    Utf8,
    Json,
    KafkajsNumber,
    Int,
    Long,
    Short,
    Float,
    Double,
    Boolean,
    Uuid,
    UuidBytes,
    AvroString,
    AvroLong,
    JsonSchemaString,
    JsonSchemaInteger,
    Avro,
    Protobuf,
    JsonSchema,
    SchemaIdPrefix,
    SchemaIdPrefixProtobuf,
    SchemaIdPrefixProtobufDeprecated,
    TimeWindowed,
    SessionWindowed,
    /// Custom code that puts a schema id before plain bytes.
    NotEncoded,
    /// No serializer is known, as for a form that the core has added since this list was written.
    Unknown,
}

impl SerializerKind {
    pub(super) const fn from_format(format: KeyFormat) -> Self {
        match format {
            KeyFormat::Utf8 => Self::Utf8,
            KeyFormat::Int => Self::Int,
            KeyFormat::Long => Self::Long,
            KeyFormat::Uuid => Self::Uuid,
            KeyFormat::UuidBytes => Self::UuidBytes,
            KeyFormat::Short => Self::Short,
            KeyFormat::Float => Self::Float,
            KeyFormat::Double => Self::Double,
            KeyFormat::Boolean => Self::Boolean,
            KeyFormat::JsonString => Self::Json,
            KeyFormat::KafkajsNumber => Self::KafkajsNumber,
            _ => Self::Unknown,
        }
    }

    pub(super) const fn from_candidate(candidate: &Candidate<'_>) -> Self {
        match candidate {
            Candidate::Utf8(_) => Self::Utf8,
            Candidate::Int(_) => Self::Int,
            Candidate::Long(_) => Self::Long,
            Candidate::Uuid(_) => Self::Uuid,
            Candidate::UuidBytes(_) => Self::UuidBytes,
            Candidate::Short(_) => Self::Short,
            Candidate::Float(_) => Self::Float,
            Candidate::Double(_) => Self::Double,
            Candidate::Boolean(_) => Self::Boolean,
            Candidate::Json(_) => Self::Json,
            Candidate::SchemaIdPrefix { .. } => Self::SchemaIdPrefix,
            Candidate::SchemaIdPrefixProtobuf { .. } => Self::SchemaIdPrefixProtobuf,
            Candidate::SchemaIdPrefixProtobufDeprecated { .. } => {
                Self::SchemaIdPrefixProtobufDeprecated
            }
            Candidate::TimeWindowed { .. } => Self::TimeWindowed,
            Candidate::SessionWindowed { .. } => Self::SessionWindowed,
            _ => Self::Unknown,
        }
    }

    pub(super) const fn from_schema(format: SchemaLanguage) -> Self {
        match format {
            SchemaLanguage::Avro => Self::Avro,
            SchemaLanguage::Protobuf => Self::Protobuf,
            SchemaLanguage::JsonSchema => Self::JsonSchema,
        }
    }

    /// Names the serializers for a report.
    pub(super) const fn description(self) -> &'static str {
        match self {
            Self::Utf8 => "a string or raw bytes, from any client",
            Self::Json => {
                "a string as JSON: JSON.stringify, confluent_kafka's JSONSerializer since 2.11"
            }
            Self::KafkajsNumber => "a number, as kafkajs hashes it",
            Self::Int => "IntegerSerializer of Java and confluent_kafka",
            Self::Long => "Java's LongSerializer",
            Self::Short => "Java's ShortSerializer",
            Self::Float => "Java's FloatSerializer",
            Self::Double => "DoubleSerializer of Java and confluent_kafka",
            Self::Boolean => "Java's BooleanSerializer",
            Self::Uuid => "Java's UUIDSerializer",
            Self::UuidBytes => "a UUID's 16 bytes: Python's uuid.bytes, Go's uuid[:]",
            Self::AvroString => "Avro with a schema registry, for a string",
            Self::AvroLong => "Avro with a schema registry, for an int or a long",
            Self::JsonSchemaString => "JSON Schema with a schema registry, for a string",
            Self::JsonSchemaInteger => "JSON Schema with a schema registry, for an integer",
            Self::Avro => "Avro with a schema registry",
            Self::Protobuf => "Protobuf with a schema registry",
            Self::JsonSchema => "JSON Schema with a schema registry, without spaces",
            Self::NotEncoded => {
                "your own code, which puts the id before bytes that are not encoded"
            }
            Self::SchemaIdPrefix => {
                "Avro and JSON Schema with a schema registry; Protobuf of @platformatic/kafka and \
             @kafkajs/confluent-schema-registry"
            }
            Self::SchemaIdPrefixProtobuf => "Protobuf with a schema registry",
            Self::SchemaIdPrefixProtobufDeprecated => {
                "confluent_kafka's ProtobufSerializer with use.deprecated.format"
            }
            Self::TimeWindowed => {
                "Kafka Streams' TimeWindowedSerializer; Kafka Streams partitions by the inner key, as \
             kafka-streams:windowed"
            }
            Self::SessionWindowed => {
                "Kafka Streams' SessionWindowedSerializer; Kafka Streams partitions by the inner key, \
             as kafka-streams:session_windowed"
            }
            Self::Unknown => "an unknown serializer",
        }
    }
}
