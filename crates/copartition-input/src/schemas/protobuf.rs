//! Converts keys between JSON and Protobuf's binary encoding.
//!
//! A schema may define several messages. A key names its message by *message indexes*: `[1, 0]` is
//! the first message nested in the schema's second message.

use std::path::PathBuf;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition::key::{Candidate, candidates};
use prost_reflect::prost::Message;
use prost_reflect::prost_types::FileDescriptorProto;
use prost_reflect::{DynamicMessage, FileDescriptor, MessageDescriptor, SerializeOptions, Value};
use protox::Compiler;
use protox::file::{ChainFileResolver, File, FileResolver, GoogleFileResolver};

use super::ordered_json::OrderedJson;
use super::protobuf_built_ins;
use super::schema_source::{SchemaSource, read_text_file};

/// The file name under which the schema is compiled. A registry names only a schema's imports.
const ROOT_FILE_NAME: &str = "copartition-key.proto";

/// A compiled Protobuf schema.
#[derive(Clone)]
pub(super) struct ProtobufSchema(FileDescriptor);

impl ProtobufSchema {
    /// Compiles a schema. Imports are looked up among Google's well-known types, the schema's
    /// references, its directory and Confluent's built-in files, in that order.
    pub(super) fn parse(source: &SchemaSource) -> Result<Self, String> {
        let root_file = (ROOT_FILE_NAME.into(), source.text.clone());
        let mut files = ChainFileResolver::new();
        files.add(GoogleFileResolver::new());
        files.add(InMemoryFiles(source.references.iter().cloned().chain([root_file]).collect()));
        if let Some(directory) = &source.import_directory {
            files.add(DirectoryFiles(directory.clone()));
        }
        files.add(InMemoryFiles(protobuf_built_ins::files()));

        let mut compiler = Compiler::with_file_resolver(files);
        compiler.open_file(ROOT_FILE_NAME).map_err(|error| error.to_string())?;
        compiler
            .descriptor_pool()
            .get_file_by_name(ROOT_FILE_NAME)
            .map(Self)
            .ok_or("it is empty".into())
    }

    /// Returns the field names of the named message, or of the first message by default.
    pub(super) fn field_names(&self, message: Option<&str>) -> Vec<String> {
        let Ok((_, message)) = self.find_message(message) else { return Vec::new() };
        message.fields().map(|field| field.name().into()).collect()
    }

    /// Returns the name of the first top-level message, if the schema has several.
    pub(super) fn first_of_several_messages(&self) -> Option<String> {
        let mut messages = self.0.messages();
        let first = messages.next()?;
        messages.next().is_some().then(|| first.name().into())
    }

    /// Encodes a value as the named message, and returns the message indexes and the payload.
    pub(super) fn encode(
        &self,
        value: &OrderedJson,
        message: Option<&str>,
    ) -> Result<(Vec<u32>, Vec<u8>), String> {
        let (indexes, message) = self.find_message(message)?;
        let message = DynamicMessage::deserialize(message, value.to_value());
        let message = message.map_err(|error| error.to_string())?;
        if message.fields().any(|(_, value)| has_unordered_map(value)) {
            return Err(
                "a map with several entries has no fixed order, so its bytes differ between \
                 clients"
                    .into(),
            );
        }
        Ok((indexes, message.encode_to_vec()))
    }

    /// Decodes a key, including its schema id prefix.
    ///
    /// Clients write the message indexes in three ways: not at all, as zig-zag varints, or as plain
    /// varints (confluent-kafka's `use.deprecated.format`). The first interpretation that yields a
    /// message without unknown fields is used.
    pub(super) fn decode(&self, key: &[u8]) -> Option<OrderedJson> {
        candidates(key).into_iter().find_map(|candidate| {
            let (indexes, payload) = match candidate {
                // A key without indexes has the schema's first message.
                Candidate::SchemaIdPrefix { payload, .. } => (vec![0], payload),
                Candidate::SchemaIdPrefixProtobuf { message_indexes, payload, .. }
                | Candidate::SchemaIdPrefixProtobufDeprecated {
                    message_indexes, payload, ..
                } => (message_indexes, payload),
                _ => return None,
            };
            let (_, message) = self
                .all_messages()
                .into_iter()
                .find(|(message_indexes, _)| *message_indexes == indexes)?;
            let message = DynamicMessage::decode(message, payload).ok()?;
            if message.unknown_fields().next().is_some() {
                return None;
            }

            let options =
                SerializeOptions::new().stringify_64_bit_integers(false).use_proto_field_name(true);
            let mut serializer = serde_json::Serializer::new(Vec::new());
            message.serialize_with_options(&mut serializer, &options).ok()?;
            serde_json::from_slice(&serializer.into_inner()).ok()
        })
    }

    /// Finds a message and its indexes by its short or full name. The default is the first message.
    fn find_message(&self, name: Option<&str>) -> Result<(Vec<u32>, MessageDescriptor), String> {
        let has_name = |message: &MessageDescriptor| {
            name.is_none_or(|name| [message.name(), message.full_name()].contains(&name))
        };
        let messages = self.all_messages();
        messages.iter().find(|(_, message)| has_name(message)).cloned().ok_or_else(|| {
            let names: Vec<&str> = messages.iter().map(|(_, message)| message.name()).collect();
            match name {
                Some(name) => format!(
                    "the schema has no message {name}; its messages are: {}",
                    names.join(", ")
                ),
                None => "the schema has no messages".into(),
            }
        })
    }

    /// Returns every message with its indexes, in breadth-first order.
    fn all_messages(&self) -> Vec<(Vec<u32>, MessageDescriptor)> {
        let outer = (0..).zip(self.0.messages()).map(|(index, message)| (vec![index], message));
        let mut messages: Vec<_> = outer.collect();
        let mut next = 0;
        while let Some((indexes, message)) = messages.get(next).cloned() {
            let inner = (0..).zip(message.child_messages());
            messages.extend(inner.map(|(index, inner)| ([&indexes[..], &[index]].concat(), inner)));
            next += 1;
        }
        messages
    }
}

/// Returns whether a value contains a map with several entries, at any depth. Protobuf does not
/// define the order of those entries.
fn has_unordered_map(value: &Value) -> bool {
    match value {
        Value::Map(entries) => entries.len() > 1 || entries.values().any(has_unordered_map),
        Value::Message(message) => message.fields().any(|(_, value)| has_unordered_map(value)),
        Value::List(items) => items.iter().any(has_unordered_map),
        _ => false,
    }
}

/// Resolves imports from a directory. protox's own resolver rejects a byte order mark.
struct DirectoryFiles(PathBuf);

impl FileResolver for DirectoryFiles {
    fn open_file(&self, name: &str) -> Result<File, protox::Error> {
        let path = self.0.join(name);
        if !path.is_file() {
            return Err(protox::Error::file_not_found(name));
        }
        let text = read_text_file(&path).map_err(|error| protox::Error::new(error.to_string()))?;
        File::from_source(name, &text)
    }
}

/// Resolves imports from a list of `(file name, content)` pairs.
struct InMemoryFiles(Vec<(String, String)>);

impl FileResolver for InMemoryFiles {
    fn open_file(&self, name: &str) -> Result<File, protox::Error> {
        let file = self.0.iter().find(|(file_name, _)| file_name == name);
        let (_, text) = file.ok_or_else(|| protox::Error::file_not_found(name))?;

        // confluent-kafka registers a compiled file in base64, and some registries return that.
        let compiled = BASE64_STANDARD.decode(text).ok();
        match compiled.and_then(|bytes| FileDescriptorProto::decode(&*bytes).ok()) {
            Some(file) => {
                let file = FileDescriptorProto { name: Some(name.into()), ..file };
                Ok(File::from_file_descriptor_proto(file))
            }
            None => File::from_source(name, text),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use copartition_analysis::SchemaLanguage;

    const SCHEMA: &str = r#"
        syntax = "proto3";
        message Key { Inner single = 1; repeated Inner list = 2; map<string, Inner> named = 3; }
        message Inner { map<string, int32> counts = 1; }
    "#;

    #[test]
    fn a_nested_map_is_rejected_only_if_it_has_several_entries()
    -> Result<(), Box<dyn std::error::Error>> {
        let schema = ProtobufSchema::parse(&SchemaSource {
            language: SchemaLanguage::Protobuf,
            text: SCHEMA.into(),
            references: Vec::new(),
            import_directory: None,
        })?;

        for key in [r#"{"single":INNER}"#, r#"{"list":[INNER]}"#, r#"{"named":{"a":INNER}}"#] {
            let one_entry = key.replace("INNER", r#"{"counts":{"a":1}}"#);
            schema.encode(&serde_json::from_str(&one_entry)?, None)?;

            let two_entries = key.replace("INNER", r#"{"counts":{"a":1,"b":2}}"#);
            let result = schema.encode(&serde_json::from_str(&two_entries)?, None);
            assert!(result.is_err_and(|message| message.contains("several entries")), "{key}");
        }
        Ok(())
    }
}
