//! Keys that have a schema: Avro, Protobuf or JSON Schema, from a Schema Registry or a file.

#[cfg(feature = "registry")]
mod authentication;
#[cfg(feature = "registry")]
mod avro;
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
