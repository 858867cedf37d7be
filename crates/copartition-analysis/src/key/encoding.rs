//! The names that results have for key forms and spellings.

use crate::names::named_enum;

named_enum! {
    /// How keys are serialized, or how their spelling deviates from the plain one.
    #[derive(PartialOrd, Ord, Hash)]
    pub enum Encoding {
        /// Plain text.
        Text = "text",
        /// A big-endian number of 4 bytes.
        Int = "int",
        /// A big-endian number of 8 bytes.
        Long = "long",
        /// A little-endian number.
        LittleEndian = "little-endian",
        /// The 16 bytes of a UUID.
        UuidBytes = "uuid-bytes",
        /// The 16 bytes of a UUID in .NET's byte order.
        UuidBytesLe = "uuid-bytes-le",
        /// Text with a UUID in upper case.
        UuidUpper = "uuid-upper",
        /// A UUID without hyphens.
        UuidHex = "uuid-hex",
        /// A string in quotes.
        Json = "json",
        /// A JSON object.
        JsonObject = "json-object",
        /// Kafka Connect's envelope of schema and payload.
        Envelope = "envelope",
        /// Kafka Connect's `Struct{...}`.
        Struct = "struct",
        /// A payload after Confluent's schema id.
        SchemaId = "schema-id",
        /// A payload after Apicurio's 8-byte id.
        Apicurio = "apicurio",
        /// A payload after AWS Glue's schema version.
        Glue = "glue",
        /// A Protobuf payload after its message indexes.
        MessageIndexes = "message-indexes",
        /// Bytes in no known format.
        Binary = "binary",
        /// Text that ends with whitespace.
        TrailingSpace = "trailing-space",
        /// Text that ends with NUL bytes.
        TrailingNul = "trailing-nul",
        /// Text in little-endian UTF-16.
        Utf16le = "utf-16le",
        /// Text in big-endian UTF-16.
        Utf16be = "utf-16be",
        /// Text with capital letters.
        Capitals = "capitals",
        /// A number with leading zeros.
        LeadingZeros = "leading-zeros",
    }
}
