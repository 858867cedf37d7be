//! Encodes and decodes keys that have an Avro, Protobuf or JSON schema, which comes from a Schema
//! Registry or a file.
//!
//! [`KeySchemas`] is the entry point. `registry` fetches a schema's text, `schema` parses and
//! applies it, and `versions` encodes one value with every version of a subject. Without the
//! `registry` feature, `no_key_schemas.rs` replaces all of that.

#[cfg(feature = "registry")]
mod authentication;
#[cfg(feature = "registry")]
mod avro;
#[cfg(feature = "registry")]
mod avro_decimal;
#[cfg(feature = "registry")]
mod avro_leniency;
#[cfg_attr(not(feature = "registry"), path = "no_key_schemas.rs")]
mod key_schemas;
#[cfg(feature = "registry")]
mod ordered_json;
#[cfg(feature = "registry")]
mod protobuf;
#[cfg(feature = "registry")]
mod protobuf_built_ins;
#[cfg(feature = "registry")]
mod proxy;
#[cfg(feature = "registry")]
mod registry;
#[cfg(feature = "registry")]
mod retries;
#[cfg(feature = "registry")]
mod schema;
#[cfg(feature = "registry")]
mod schema_source;
mod selector;
mod url;
#[cfg(feature = "registry")]
mod versions;

pub use self::key_schemas::KeySchemas;
pub use self::selector::SchemaSelector;
pub use self::url::split_credentials;
