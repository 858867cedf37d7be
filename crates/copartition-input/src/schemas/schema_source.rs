//! The unparsed text of a schema and of the schemas to which it refers, from a registry or a file.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use copartition_analysis::SchemaLanguage;

/// Maximum size of a schema file, a PEM file or a registry's response.
pub(super) const MAX_FILE_BYTES: u64 = 8 << 20;

/// Everything that is needed to parse a schema.
#[derive(PartialEq, Eq)]
pub(super) struct SchemaSource {
    pub(super) language: SchemaLanguage,
    pub(super) text: String,
    /// The name and the text of each referenced schema. Each comes after those on which it depends.
    pub(super) references: Vec<(String, String)>,
    /// The directory in which Protobuf imports are looked up, if the schema comes from a file.
    pub(super) import_directory: Option<PathBuf>,
}

impl SchemaSource {
    /// Reads a schema file, whose extension determines the language.
    pub(super) fn from_file(file: &Path) -> Result<Self, String> {
        let text = read_text_file(file)?;
        let language = match file.extension().and_then(|extension| extension.to_str()) {
            Some("avsc") => SchemaLanguage::Avro,
            Some("proto") => SchemaLanguage::Protobuf,
            Some("json") => detect_language(&text),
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

/// Detects a schema's language from its text. Anything that is not JSON is read as Protobuf.
///
/// `{"type":"string"}` is valid in both Avro and JSON Schema, and counts as Avro. It takes a
/// keyword such as `title`, or a type such as `object`, to count as JSON Schema.
pub(super) fn detect_language(text: &str) -> SchemaLanguage {
    let Ok(schema) = serde_json::from_str::<serde_json::Value>(text) else {
        return SchemaLanguage::Protobuf;
    };

    let keywords = ["$schema", "$ref", "title", "properties", "oneOf", "anyOf", "allOf"];
    let has_keyword = keywords.iter().any(|keyword| schema.get(keyword).is_some());
    let is_json_schema = match schema.get("type").and_then(|name| name.as_str()) {
        Some("record") => false,
        Some("object" | "integer" | "number") => true,
        _ => has_keyword,
    };
    if is_json_schema { SchemaLanguage::JsonSchema } else { SchemaLanguage::Avro }
}

/// Reads a UTF-8 file of at most [`MAX_FILE_BYTES`].
pub(super) fn read_text_file(file: &Path) -> Result<String, String> {
    let mut text = String::new();
    let length = File::open(file)
        .and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_string(&mut text))
        .map_err(|error| error.to_string())?;
    if length as u64 > MAX_FILE_BYTES {
        return Err(format!("the file exceeds the size limit of {MAX_FILE_BYTES} bytes"));
    }
    Ok(text)
}
