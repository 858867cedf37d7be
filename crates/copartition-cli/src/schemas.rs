//! The flags for keys that have an Avro, Protobuf or JSON schema.
//!
//! With a Schema Registry or a schema file, the CLI can decode keys for display, and encode a value
//! such as `42` to the key bytes that a producer would write.

use std::cell::OnceCell;
use std::ffi::{OsStr, OsString};

use clap::Args;
use copartition::key::KeyFormat;
use copartition_analysis::{KeyDecoderRef, SchemaKey, is_raw_bytes_format};
use copartition_input::{KeySchemas, Properties, SchemaSelector};

use crate::error::{CliError, CliResult};
use crate::stderr::print_note;

/// The heading of these flags in the help. It is set on each flag, because a heading on the struct
/// would also apply to the flags that follow the struct.
const HELP_HEADING: &str = "Keys with a schema";

/// The flags that say where the schemas of keys come from.
#[derive(Args, Clone, Default)]
pub(crate) struct SchemaSourceArgs {
    /// Fetch key schemas from this Schema Registry, and show keys decoded. Configure authentication
    /// and TLS with -F or -X, using properties such as basic.auth.user.info and
    /// schema.registry.ssl.ca.location
    #[arg(help_heading = HELP_HEADING, long, value_name = "URL")]
    schema_registry: Option<String>,
    /// Read the key schema from this file, and show keys decoded. Accepts .avsc (Avro), .proto
    /// (Protobuf) and .json (JSON Schema)
    #[arg(help_heading = HELP_HEADING, long, value_name = "FILE", conflicts_with = "schema_registry")]
    key_schema: Option<OsString>,
    /// The schemas, once [`open`](Self::open) has loaded them.
    #[arg(skip)]
    opened: OnceCell<&'static KeySchemas>,
}

/// The flags that select the schema with which a value is encoded.
#[derive(Args)]
pub(crate) struct SchemaSelectorArgs {
    /// The registry subject of the key schema. KEY is then a value, such as 42 or '{"id":42}', and
    /// is serialized with each version of the schema [default: TOPIC-key]
    #[arg(help_heading = HELP_HEADING, long, value_name = "NAME", requires = "schema_registry")]
    subject: Option<String>,
    /// The id of the key schema. With a registry, only this version is used. With a schema file,
    /// this is the id to put in the key bytes
    #[arg(help_heading = HELP_HEADING, long, value_name = "ID")]
    pub(crate) schema_id: Option<u32>,
    /// The Protobuf message type of the key [default: the first one in the schema]
    #[arg(help_heading = HELP_HEADING, long, value_name = "NAME")]
    message: Option<String>,
}

/// The flags `-X` and `-F` for commands that connect to a registry but not to a broker.
// No code reads these fields. `read_registry_properties` in `lib.rs` looks the flags up by their
// ids, which must equal those in `ConnectionArgs`.
#[derive(Args)]
pub(crate) struct RegistryPropertyArgs {
    /// Set a Schema Registry property. Put passwords in a file (-F) instead, because other users
    /// can see command-line arguments
    #[arg(help_heading = HELP_HEADING, short = 'X', value_name = "NAME=VALUE", requires = "schema_registry")]
    property: Vec<String>,
    /// Read Schema Registry properties from this file [default: kcat's configuration, which is
    /// $KCAT_CONFIG or ~/.config/kcat.conf]
    #[arg(help_heading = HELP_HEADING, short = 'F', long, value_name = "FILE", requires = "schema_registry")]
    command_config: Option<OsString>,
}

impl SchemaSourceArgs {
    /// Returns whether `--schema-registry` or `--key-schema` is set.
    pub(crate) fn is_specified(&self) -> bool {
        self.schema_registry.is_some() || self.key_schema.is_some()
    }

    /// Reads the schema file, or prepares the registry's client without connecting yet. `execute`
    /// in `lib.rs` calls this before the command runs. Until then, `decoder` and `encode_key`
    /// return `None`.
    ///
    /// `subjects` are the keys' subjects, which show in which of the registry's contexts a schema
    /// id is looked up. `load_properties` is only called for a registry, with its URL.
    pub(crate) fn open(
        &self,
        subjects: Vec<String>,
        load_properties: impl FnOnce(&str) -> CliResult<Properties>,
    ) -> CliResult<()> {
        let schemas = match (&self.schema_registry, &self.key_schema) {
            (Some(url), _) => {
                KeySchemas::from_registry(url, &load_properties(url)?, subjects, print_note)
            }
            (None, Some(file)) => KeySchemas::from_file(file.as_ref(), print_note),
            (None, None) => return Ok(()),
        };
        // The schemas are leaked, because every key in a result refers to them until the CLI exits.
        let schemas = Box::leak(Box::new(schemas.map_err(CliError::Message)?));
        self.opened.get_or_init(|| schemas);
        Ok(())
    }

    /// Returns the decoder for keys, or `None` if there are no schemas. If the registry does not
    /// respond, a note says so, and keys are shown as bytes.
    pub(crate) fn decoder(&self) -> Option<KeyDecoderRef> {
        let schemas: &'static KeySchemas = self.opened.get()?;
        schemas.check_connection();
        Some(KeyDecoderRef(schemas))
    }

    /// Encodes the value `text` with each selected version of its schema, oldest first.
    ///
    /// Returns `None` if there are no schemas, or if `format` is hex or base64, where the text
    /// already is the key's bytes.
    pub(crate) fn encode_key(
        &self,
        text: &OsStr,
        format: KeyFormat,
        selector_args: &SchemaSelectorArgs,
        topic: Option<&str>,
    ) -> CliResult<Option<Vec<SchemaKey>>> {
        let Some(schemas) = self.opened.get() else { return Ok(None) };
        if is_raw_bytes_format(format) {
            return Ok(None);
        }
        if format != KeyFormat::Utf8 {
            return Err(CliError::Message(format!(
                "with a schema, the key format must be utf8, hex or base64, got {}",
                format.name()
            )));
        }
        let Some(text) = text.to_str() else {
            return Err(CliError::Message(
                "the key is not valid UTF-8, so it cannot be serialized with a schema: pass raw \
                 key bytes in the hex or base64 key format"
                    .into(),
            ));
        };

        let selector = self.select_schema(selector_args, topic)?;
        let versions = schemas.encode_key(text, &selector, selector_args.message.as_deref())?;
        Ok(Some(versions))
    }

    /// Selects a schema by `--schema-id`, or else by `--subject`, or else by the topic's default
    /// subject. A schema file has no subjects, so it needs the id.
    fn select_schema(
        &self,
        args: &SchemaSelectorArgs,
        topic: Option<&str>,
    ) -> CliResult<SchemaSelector> {
        if let Some(id) = args.schema_id {
            return Ok(SchemaSelector::Id(id));
        }
        if self.key_schema.is_some() {
            return Err(CliError::Message(
                "--key-schema needs --schema-id ID, because the id is part of the key bytes. To \
                 find the id, run `copartition key BYTES --as hex` on a key from the topic"
                    .into(),
            ));
        }
        match (&args.subject, topic) {
            (Some(subject), _) => Ok(SchemaSelector::Subject(subject.clone())),
            (None, Some(topic)) => Ok(SchemaSelector::Subject(format!("{topic}-key"))),
            (None, None) => Err(CliError::Message(
                "no key schema was selected: add an option such as --subject orders-key or \
                 --schema-id 7"
                    .into(),
            )),
        }
    }
}

impl SchemaSelectorArgs {
    /// Returns the first of these flags that is set, for [`schema_flag_error`].
    pub(crate) fn first_specified_flag(&self) -> Option<&'static str> {
        [
            ("--subject", self.subject.is_some()),
            ("--message", self.message.is_some()),
            ("--schema-id", self.schema_id.is_some()),
        ]
        .into_iter()
        .find_map(|(flag, is_set)| is_set.then_some(flag))
    }
}

/// Returns the error for a flag of [`SchemaSelectorArgs`] that is set although no value is encoded.
pub(crate) fn schema_flag_error(flag: &str) -> CliError {
    CliError::Message(format!(
        "{flag} needs --schema-registry or --key-schema, and a value such as 42 as the key"
    ))
}
