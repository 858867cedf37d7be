//! A schema as it is written, with the schemas that it refers to.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

/// The most bytes of a schema, or of a file with certificates.
pub(super) const MAX_FILE_BYTES: u64 = 8 << 20;

/// The language of a schema.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaLanguage {
    Avro,
    Protobuf,
    JsonSchema,
}

#[derive(PartialEq, Eq)]
pub(super) struct SchemaSource {
    pub(super) language: SchemaLanguage,
    pub(super) text: String,
    /// The name and the text of each schema that it refers to. Each stands after those that it needs.
    pub(super) references: Vec<(String, String)>,
    /// The folder with the files that it imports.
    pub(super) import_directory: Option<PathBuf>,
}

impl SchemaSource {
    pub(super) fn from_file(file: &Path) -> Result<Self, String> {
        let text = read_text_file(file)?;
        let language = match file.extension().and_then(|extension| extension.to_str()) {
            Some("avsc") => SchemaLanguage::Avro,
            Some("proto") => SchemaLanguage::Protobuf,
            Some("json") => SchemaLanguage::detect(&text),
            _ => return Err("a schema file must end in .avsc, .proto or .json".into()),
        };
        Ok(Self {
            language,
            text,
            references: Vec::new(),
            import_directory: file.parent().map(Into::into),
        })
    }
}

impl SchemaLanguage {
    /// Tells the language by the text. A type such as `string` is in both JSON Schema and Avro: it is
    /// Avro's unless a keyword says otherwise.
    pub(super) fn detect(text: &str) -> Self {
        let Ok(schema) = serde_json::from_str::<serde_json::Value>(text) else {
            return Self::Protobuf;
        };
        let keywords = ["$schema", "$ref", "title", "properties", "oneOf", "anyOf", "allOf"];
        let kind = schema.get("type").and_then(|kind| kind.as_str());
        let is_json_schema = kind != Some("record")
            && keywords.iter().any(|keyword| schema.get(keyword).is_some())
            || matches!(kind, Some("object" | "integer" | "number"));
        if is_json_schema { Self::JsonSchema } else { Self::Avro }
    }
}

/// Reads a small text file.
pub(super) fn read_text_file(file: &Path) -> Result<String, String> {
    let mut text = String::new();
    let read =
        File::open(file).and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_string(&mut text));
    match read.map_err(|why| why.to_string())? as u64 {
        ..=MAX_FILE_BYTES => Ok(text),
        _ => Err(format!("file must have at most {MAX_FILE_BYTES} bytes, got more")),
    }
}
