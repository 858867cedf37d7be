//! Keys that have a schema: the flags that name a Schema Registry or a schema file.

use std::cell::OnceCell;
use std::ffi::{OsStr, OsString};

use clap::Args;
use copartition::key::KeyFormat;
use copartition_analysis::{KeyDecoderRef, SchemaKey, is_raw_bytes_format};
use copartition_input::{KeySchemas, Properties, SchemaSelector};

use crate::error::{CliError, CliResult};
use crate::stderr::print_note;

/// Set at each flag: a heading for all would also apply to the flags that follow.
const HELP_HEADING: &str = "Keys with a schema";

/// Where the schemas of keys are.
#[derive(Args, Clone, Default)]
pub(crate) struct SchemaSourceArgs {
    /// Read the keys' schemas from this Schema Registry, and show keys decoded. Login and TLS are
    /// properties of -F and -X, such as basic.auth.user.info and schema.registry.ssl.ca.location
    #[arg(help_heading = HELP_HEADING, long, value_name = "URL")]
    schema_registry: Option<String>,
    /// The same with a schema file: .avsc (Avro), .proto (Protobuf) or .json (JSON Schema)
    #[arg(help_heading = HELP_HEADING, long, value_name = "FILE", conflicts_with = "schema_registry")]
    key_schema: Option<OsString>,
    #[arg(skip)]
    opened: OnceCell<&'static KeySchemas>,
}

/// Which schemas turn a value into key bytes.
#[derive(Args)]
pub(crate) struct SchemaSelectorArgs {
    /// The subject of the key's schema in the registry: the key is its value, such as 42 or
    /// '{"id":42}', under each version [default: TOPIC-key]
    #[arg(help_heading = HELP_HEADING, long, value_name = "NAME", requires = "schema_registry")]
    subject: Option<String>,
    /// The id of the key's schema: only this version of the registry, or the id of the schema file
    #[arg(help_heading = HELP_HEADING, long, value_name = "ID")]
    pub(crate) schema_id: Option<u32>,
    /// The key's Protobuf message [default: the first one of the schema]
    #[arg(help_heading = HELP_HEADING, long, value_name = "NAME")]
    message: Option<String>,
}

/// The properties for a registry, in a command that connects to no broker. [`SchemaSourceArgs::open`] gets them
/// by the ids that they have in the other commands.
#[derive(Args)]
pub(crate) struct RegistryPropertyArgs {
    /// A property for the registry. For a password use -F: other users can see the arguments of a
    /// command
    #[arg(help_heading = HELP_HEADING, short = 'X', value_name = "NAME=VALUE", requires = "schema_registry")]
    property: Vec<String>,
    /// A file with such properties [default: kcat's, which is $KCAT_CONFIG or ~/.config/kcat.conf]
    #[arg(help_heading = HELP_HEADING, short = 'F', long, value_name = "FILE", requires = "schema_registry")]
    command_config: Option<OsString>,
}

impl SchemaSourceArgs {
    pub(crate) fn is_specified(&self) -> bool {
        self.schema_registry.is_some() || self.key_schema.is_some()
    }

    /// Reads the schema file, or the registry's properties. Connects to nothing yet. `subjects` tell
    /// in which contexts of the registry the ids are.
    pub(crate) fn open(
        &self,
        subjects: Vec<String>,
        properties: impl FnOnce() -> CliResult<Properties>,
    ) -> CliResult<()> {
        let schemas = match (&self.schema_registry, &self.key_schema) {
            (Some(url), _) => KeySchemas::from_registry(url, &properties()?, subjects, print_note),
            (None, Some(file)) => KeySchemas::from_file(file.as_ref(), print_note),
            (None, None) => return Ok(()),
        };
        // Every key of an answer refers to them, until the command ends.
        let schemas = Box::leak(Box::new(schemas.map_err(CliError::Message)?));
        self.opened.get_or_init(|| schemas);
        Ok(())
    }

    /// Returns what decodes keys. If the registry does not answer, that is printed, and keys are shown
    /// as bytes.
    pub(crate) fn decoder(&self) -> Option<KeyDecoderRef> {
        let schemas: &'static KeySchemas = self.opened.get()?;
        schemas.check_connection();
        Some(KeyDecoderRef(schemas))
    }

    /// Returns the key bytes of a value under each version of its schema, the oldest first. `None` if
    /// there are no schemas, or if the text spells the bytes themselves.
    pub(crate) fn encode_key(
        &self,
        text: &OsStr,
        format: KeyFormat,
        subject: &SchemaSelectorArgs,
        topic: Option<&str>,
    ) -> CliResult<Option<Vec<SchemaKey>>> {
        let Some(schemas) = self.opened.get().filter(|_| !is_raw_bytes_format(format)) else {
            return Ok(None);
        };
        let refused = |why: String| Err(CliError::Message(why));
        if format != KeyFormat::Utf8 {
            let name = format.name();
            return refused(format!(
                "with a schema, key format must be utf8, hex or base64, got {name}"
            ));
        }
        let Some(text) = text.to_str() else {
            return refused("with a schema, the key must be UTF-8, got other bytes".into());
        };
        let wanted = match (subject.schema_id, &subject.subject, topic) {
            (Some(id), ..) => SchemaSelector::Id(id),
            _ if self.key_schema.is_some() => {
                return refused(
                    "the schema's id is a part of the key bytes: add --schema-id ID. `copartition key \
                     BYTES --as hex` shows the id in a key of the topic"
                        .into(),
                );
            }
            (_, Some(subject), _) => SchemaSelector::Subject(subject.clone()),
            (_, None, Some(topic)) => SchemaSelector::Subject(format!("{topic}-key")),
            (None, None, None) => {
                return refused(
                    "the key's schema must be named, such as --subject orders-key or --schema-id 7, \
                     got none"
                        .into(),
                );
            }
        };
        schemas
            .encode_key(text, &wanted, subject.message.as_deref())
            .map(Some)
            .map_err(CliError::Analysis)
    }
}

impl SchemaSelectorArgs {
    /// Returns a flag that was given, and that only works with schemas.
    pub(crate) fn first_specified_flag(&self) -> Option<&'static str> {
        [
            ("--subject", self.subject.is_some()),
            ("--message", self.message.is_some()),
            ("--schema-id", self.schema_id.is_some()),
        ]
        .into_iter()
        .find_map(|(flag, is_given)| is_given.then_some(flag))
    }
}

/// The error for a flag of [`Subject`] where no value is encoded.
pub(crate) fn schema_flag_error(flag: &str) -> CliError {
    CliError::Message(format!(
        "{flag} needs --schema-registry or --key-schema, and a value such as 42 as the key"
    ))
}
