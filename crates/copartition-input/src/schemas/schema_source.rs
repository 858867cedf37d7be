//! The unparsed text of a schema and of the schemas to which it refers, from a registry or a file.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use copartition_analysis::{Error, SchemaLanguage};
use copartition_login::text_file;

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
    pub(super) fn from_file(file: &Path) -> Result<Self, Error> {
        let name = file.to_string_lossy();
        let bytes = read_bytes(file)?;
        let text = text_file::decode_file(&name, &bytes)?;
        let language = match file.extension().and_then(|extension| extension.to_str()) {
            Some("avsc") => SchemaLanguage::Avro,
            Some("proto") => SchemaLanguage::Protobuf,
            Some("json") => detect_language(&text),
            _ => {
                let message = "a schema file must end in .avsc, .proto or .json";
                return Err(Error::in_source(&name, message));
            }
        };
        // Protobuf has ASCII outside of its comments and options, and its parser checks that.
        if language != SchemaLanguage::Protobuf {
            text_file::require_decoded_lines(&name, &bytes)?;
        }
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

/// Reads and decodes a file of at most [`MAX_FILE_BYTES`]. An error names the file.
pub(super) fn read_text_file(file: &Path) -> Result<String, Error> {
    text_file::decode_file(&file.to_string_lossy(), &read_bytes(file)?)
}

fn read_bytes(file: &Path) -> Result<Vec<u8>, Error> {
    let name = file.to_string_lossy();
    let mut bytes = Vec::new();
    File::open(file)
        .and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes))
        .map_err(|error| Error::in_source(&name, error))?;
    if bytes.len() as u64 > MAX_FILE_BYTES {
        let message = format_args!("the file exceeds the size limit of {MAX_FILE_BYTES} bytes");
        return Err(Error::in_source(&name, message));
    }
    Ok(bytes)
}
