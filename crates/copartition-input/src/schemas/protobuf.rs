//! Protobuf's encoding of a key, and the indexes that name its message.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition::key::{Candidate, candidates};
use prost_reflect::prost::Message;
use prost_reflect::prost_types::FileDescriptorProto;
use prost_reflect::{DynamicMessage, FileDescriptor, MessageDescriptor, SerializeOptions};
use protox::Compiler;
use protox::file::{
    ChainFileResolver, File, FileResolver, GoogleFileResolver, IncludeFileResolver,
};

use super::ordered_json::OrderedJson;
use super::protobuf_built_ins;
use super::schema_source::SchemaSource;

/// A registry has no name for the schema itself.
const NAME: &str = "copartition-key.proto";

#[derive(Clone)]
pub(super) struct ProtobufSchema(FileDescriptor);

impl ProtobufSchema {
    pub(super) fn parse(text: &SchemaSource) -> Result<Self, String> {
        let own = (NAME.into(), text.text.clone());
        let mut files = ChainFileResolver::new();
        files.add(GoogleFileResolver::new());
        files.add(Texts(text.references.iter().cloned().chain([own]).collect()));
        if let Some(folder) = &text.import_directory {
            files.add(IncludeFileResolver::new(folder.clone()));
        }
        files.add(Texts(protobuf_built_ins::files()));
        let mut compiler = Compiler::with_file_resolver(files);
        compiler.open_file(NAME).map_err(|why| why.to_string())?;
        compiler.descriptor_pool().get_file_by_name(NAME).map(Self).ok_or("it is empty".into())
    }

    pub(super) fn field_names(&self, message: Option<&str>) -> Vec<String> {
        let Ok((_, message)) = self.message(message) else { return Vec::new() };
        message.fields().map(|field| field.name().into()).collect()
    }

    /// Returns the indexes of the message, and its bytes.
    pub(super) fn encode(
        &self,
        value: &OrderedJson,
        message: Option<&str>,
    ) -> Result<(Vec<u32>, Vec<u8>), String> {
        let (indexes, message) = self.message(message)?;
        let message = DynamicMessage::deserialize(message, value.to_value());
        let message = message.map_err(|why| why.to_string())?;
        if message.fields().any(|(_, value)| value.as_map().is_some_and(|map| map.len() > 1)) {
            return Err("a map with several entries has other bytes in each client".into());
        }
        Ok((indexes, message.encode_to_vec()))
    }

    /// Decodes key bytes with their schema id. Clients write the indexes in three ways.
    pub(super) fn decode(&self, key: &[u8]) -> Option<OrderedJson> {
        candidates(key).into_iter().find_map(|candidate| {
            let (indexes, payload) = match candidate {
                Candidate::SchemaIdPrefix { payload, .. } => (vec![0], payload),
                Candidate::SchemaIdPrefixProtobuf { message_indexes, payload, .. }
                | Candidate::SchemaIdPrefixProtobufDeprecated {
                    message_indexes, payload, ..
                } => (message_indexes, payload),
                _ => return None,
            };
            let (_, message) = self.messages().into_iter().find(|(at, _)| *at == indexes)?;
            let message = DynamicMessage::decode(message, payload).ok()?;
            if message.unknown_fields().next().is_some() {
                return None;
            }
            let options =
                SerializeOptions::new().stringify_64_bit_integers(false).use_proto_field_name(true);
            let mut text = serde_json::Serializer::new(Vec::new());
            message.serialize_with_options(&mut text, &options).ok()?;
            serde_json::from_slice(&text.into_inner()).ok()
        })
    }

    /// Finds a message by its short or full name; without a name, the first one.
    fn message(&self, name: Option<&str>) -> Result<(Vec<u32>, MessageDescriptor), String> {
        let is_it = |it: &MessageDescriptor| {
            name.is_none_or(|name| [it.name(), it.full_name()].contains(&name))
        };
        let messages = self.messages();
        messages.iter().find(|(_, message)| is_it(message)).cloned().ok_or_else(|| {
            let names: Vec<&str> = messages.iter().map(|(_, message)| message.name()).collect();
            format!(
                "no message is called {}; there are: {}",
                name.unwrap_or("so"),
                names.join(", ")
            )
        })
    }

    /// Returns every message with its indexes, the outer ones first.
    fn messages(&self) -> Vec<(Vec<u32>, MessageDescriptor)> {
        let outer = (0..).zip(self.0.messages()).map(|(at, message)| (vec![at], message));
        let mut messages: Vec<_> = outer.collect();
        let mut next = 0;
        while let Some((indexes, message)) = messages.get(next).cloned() {
            let inner = (0..).zip(message.child_messages());
            messages.extend(inner.map(|(at, inner)| ([&indexes[..], &[at]].concat(), inner)));
            next += 1;
        }
        messages
    }
}

/// The names and the texts of files.
struct Texts(Vec<(String, String)>);

impl FileResolver for Texts {
    fn open_file(&self, name: &str) -> Result<File, protox::Error> {
        let found = self.0.iter().find(|(known, _)| known == name);
        let (_, text) = found.ok_or_else(|| protox::Error::file_not_found(name))?;
        // confluent-kafka registers a compiled file in base64, and some registries return it so.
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
