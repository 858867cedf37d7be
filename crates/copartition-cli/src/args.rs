//! The arguments that commands share, so that they have the same names everywhere.

use std::ffi::OsString;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{ArgAction, Args, ValueEnum};
use copartition::key::KeyFormat;
use copartition::{CLIENTS, Client, Error, PartitionCount, Resolved, resolve};
use copartition_analysis::report::shell_quote;
use copartition_analysis::{
    self as analysis, KeyDisplayFormat, SchemaKey, defaults, parse_unsigned,
};

use crate::error::CliResult;
use crate::html_page::HtmlArg;
use crate::schemas::{SchemaSelectorArgs, SchemaSourceArgs, schema_flag_error};
use crate::stderr::print_note;

#[derive(Args)]
pub(crate) struct KeyArgs {
    /// The key
    #[arg(allow_negative_numbers = true, required_unless_present = "no_key")]
    key: Option<OsString>,
    /// A record without a key
    #[arg(long, conflicts_with = "key")]
    no_key: bool,
    #[command(flatten)]
    pub(crate) format: KeyFormatArg,
    #[command(flatten)]
    subject: SchemaSelectorArgs,
}

impl KeyArgs {
    /// The key as it was given; nothing for `--no-key`.
    pub(crate) const fn raw_keys(&self) -> &[OsString] {
        self.key.as_slice()
    }

    /// Whether keys are to be read from stdin.
    pub(crate) fn is_stdin(&self) -> bool {
        self.key.as_ref().is_some_and(|key| key == "-")
    }

    /// The key's bytes; `None` for `--no-key`.
    pub(crate) fn to_bytes(&self) -> Result<Option<Vec<u8>>, Error> {
        let Some(text) = &self.key else {
            return Ok(None);
        };
        let mut key = Vec::new();
        self.format.key_format.encode(text.as_encoded_bytes(), &mut key)?;
        Ok(Some(key))
    }

    /// The key's bytes under each version of its schema, the oldest first; `None` without a schema.
    pub(crate) fn encode_with_schema(
        &self,
        shown: &KeyDisplayArgs,
        topic: Option<&str>,
    ) -> CliResult<Option<Vec<SchemaKey>>> {
        let versions = match self.key.as_ref().filter(|_| !self.is_stdin()) {
            Some(text) => {
                shown.schemas.encode_key(text, self.format.key_format, &self.subject, topic)?
            }
            None => None,
        };
        match self.subject.first_specified_flag() {
            Some(flag) if versions.is_none() => Err(schema_flag_error(flag)),
            _ => Ok(versions),
        }
    }

    /// The arguments for another command about the same key, with these other options.
    pub(crate) fn to_cli_arguments(&self, redact: bool, options: &str) -> String {
        let key = match &self.key {
            None => return format!("--no-key {options}"),
            Some(_) if redact => "KEY".into(),
            Some(key) => key.to_string_lossy(),
        };
        let options = match self.format.key_format {
            KeyFormat::Utf8 => options.into(),
            format => format!("--key-format {} {options}", format.name()),
        };
        match key.starts_with('-') {
            true => format!("{options} -- {}", shell_quote(&key)),
            false => format!("{} {options}", shell_quote(&key)),
        }
    }
}

#[derive(Args, Default)]
pub(crate) struct KeyFormatArg {
    /// How to convert the text to key bytes: numbers are big-endian, uuid is Java's 36 characters
    /// and uuid-bytes 16 bytes; json only quotes the text, so pass JSON that is already serialized as
    /// utf8; see `copartition key`
    #[arg(long, value_name = "FORMAT", default_value = "utf8", value_parser = name_parser(KeyFormat::ALL.map(KeyFormat::name), KeyFormat::named))]
    pub(crate) key_format: KeyFormat,
}

#[derive(Args)]
pub(crate) struct PartitionCountArg {
    /// The topic's partition count
    #[arg(short = 'n', long, value_name = "N", allow_negative_numbers = true)]
    partitions: String,
}

impl PartitionCountArg {
    /// The argument, for another command with the same one.
    pub(crate) fn to_cli_argument(&self) -> String {
        format!("-n {}", shell_quote(&self.partitions))
    }

    pub(crate) fn parse(&self) -> Result<PartitionCount, Error> {
        parse_partition_count(&self.partitions)
    }
}

#[derive(Args)]
pub(crate) struct PartitionerArg {
    /// The partitioner, such as java, librdkafka:murmur2 or kafkajs@1; see `copartition clients`
    /// [default: java]
    #[arg(short = 'P', long = "partitioner", value_name = "NAME")]
    name: Option<String>,
}

impl PartitionerArg {
    pub(crate) fn resolve(&self) -> Result<Resolved, Error> {
        resolve_with_note(self.name.as_deref().unwrap_or(defaults::PARTITIONER))
    }

    /// The partitioner, if one was named.
    pub(crate) fn resolve_explicit(&self) -> Result<Option<Resolved>, Error> {
        self.name.as_deref().map(resolve_with_note).transpose()
    }

    /// Prints what the name was resolved to, if one was given.
    pub(crate) fn print_notes(&self, resolved: &Resolved, form: OutputFormat) {
        if let Some(given) = &self.name {
            print_resolution_notes(given, resolved, form);
        }
    }
}

/// Finds the partitioner that keys are placed with. If it hashes something else than the key, a note says
/// so in every output format.
pub(crate) fn resolve_with_note(name: &str) -> Result<Resolved, Error> {
    let resolved = resolve(name)?;
    if let Some(text) = analysis::hashed_input_note(resolved.partitioner) {
        print_note(&text);
    }
    Ok(resolved)
}

/// Prints on stderr what a given name was resolved to, beside a table, and in every form a doubt about
/// its version.
pub(crate) fn print_resolution_notes(given: &str, resolved: &Resolved, form: OutputFormat) {
    if form == OutputFormat::Table {
        print_resolved_name(given, resolved);
    }
    print_version_note(resolved);
}

/// Prints on stderr why the result may be wrong for a name.
pub(crate) fn print_version_note(resolved: &Resolved) {
    if let Some(version_note) = resolved.version_note {
        print_note(&version_note.to_string());
    }
}

/// Prints the row that a name stands for, unless all versions of its client use this rule.
pub(crate) fn print_resolved_name(given: &str, resolved: &Resolved) {
    let Some(client) = resolved.client else {
        return;
    };
    let name = resolved.partitioner.name();
    let taken = match given == name {
        true => client.to_string(),
        false => format!("{name} ({client})"),
    };
    match find_version_with_other_rule(given, client, resolved) {
        Some(other) => print_note(&format!("using {taken}; {other} puts keys on other partitions")),
        None if given != name => print_note(&format!("using {taken}")),
        None => {}
    }
}

/// Names the earlier version in which this name meant another rule.
fn find_version_with_other_rule(
    given: &str,
    client: &Client,
    resolved: &Resolved,
) -> Option<String> {
    if given.contains('@') {
        return None;
    }
    let rule = resolved.partitioner.keyed().to_string();
    let rows = CLIENTS.iter().filter(|row| {
        row.name == client.name
            && row.until.is_some()
            && !row.is_long_ago
            && if given == client.name { row.default } else { row.setting == client.setting }
    });
    rows.filter(|row| row.partitioner().is_some_and(|it| it.keyed().to_string() != rule))
        .map(Client::full_name)
        .next()
}

#[derive(Clone, Copy, Args)]
pub(crate) struct FormatArg {
    /// How to print
    #[arg(long, value_enum, default_value_t = OutputFormat::Table)]
    pub(crate) format: OutputFormat,
}

/// How an answer is printed.
#[derive(Args)]
pub(crate) struct ReportArgs {
    #[command(flatten)]
    pub(crate) format: FormatArg,
    /// Print the details too, such as the totals
    #[arg(long)]
    pub(crate) details: bool,
    /// How many keys to list; --format ndjson and csv list all split keys
    #[arg(long, value_name = "N", default_value_t = defaults::TOP, value_parser = parse_non_negative)]
    pub(crate) top: usize,
    #[command(flatten)]
    pub(crate) html: HtmlArg,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
}

impl ReportArgs {
    /// How a short answer is printed: there is no list to cut.
    pub(crate) fn without_list(format: &FormatArg, html: &HtmlArg, shown: &KeyDisplayArgs) -> Self {
        let (format, html, shown) = (*format, html.clone(), shown.clone());
        Self { format, details: false, top: usize::MAX, html, display: shown }
    }
}

/// How an answer that is not about a topic is printed.
#[derive(Args)]
pub(crate) struct BasicReportArgs {
    #[command(flatten)]
    pub(crate) format: FormatArg,
    /// Print the details too
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    html: HtmlArg,
}

impl BasicReportArgs {
    /// The same for an answer that shows no key of a topic.
    pub(crate) fn to_report_args(&self) -> ReportArgs {
        ReportArgs {
            format: self.format,
            details: self.details,
            top: usize::MAX,
            html: self.html.clone(),
            display: KeyDisplayArgs::default(),
        }
    }
}

#[derive(Clone, Default, Args)]
pub(crate) struct KeyDisplayArgs {
    /// How keys are shown; JSON always has the bytes in hexadecimal
    #[arg(long, value_name = "HOW", default_value = "auto", value_parser = name_parser(KeyDisplayFormat::ALL.map(KeyDisplayFormat::name), KeyDisplayFormat::from_name))]
    pub(crate) show_key: KeyDisplayFormat,
    /// Show a short digest instead of each key
    #[arg(long, action = ArgAction::SetTrue)]
    pub(crate) redact: bool,
    #[command(flatten)]
    pub(crate) schemas: SchemaSourceArgs,
}

impl KeyDisplayArgs {
    pub(crate) fn to_key_display(&self) -> analysis::KeyDisplay {
        let is_decoded = self.show_key == KeyDisplayFormat::Auto && !self.redact;
        let decoder = is_decoded.then(|| self.schemas.decoder()).flatten();
        let show_key = decoder.map_or(self.show_key, KeyDisplayFormat::Decoded);
        analysis::KeyDisplay { format: show_key, redact: self.redact }
    }
}

/// How output is printed.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum OutputFormat {
    /// For people
    Table,
    /// One document
    Json,
    /// One object per line
    Ndjson,
    /// A header and rows
    Csv,
}

/// A count is read as text, so that the core makes the error if it is not a number.
pub(crate) fn parse_partition_count(text: &str) -> Result<PartitionCount, Error> {
    match parse_unsigned::<i64>(text.as_bytes()) {
        Some(count) => PartitionCount::try_from(count),
        None => Err(Error::partition_count(text)),
    }
}

pub(crate) fn parse_non_negative(text: &str) -> Result<usize, &'static str> {
    parse_unsigned(text.as_bytes()).ok_or("must be a whole number of 0 or more")
}

pub(crate) fn parse_positive(text: &str) -> Result<usize, &'static str> {
    let number = parse_unsigned(text.as_bytes()).filter(|number| *number > 0);
    number.ok_or("must be a whole number of 1 or more")
}

/// Reads one of the names that the other crates have.
pub(crate) fn name_parser<T: Clone + Send + Sync + 'static, const N: usize>(
    names: [&'static str; N],
    find: fn(&str) -> Option<T>,
) -> impl TypedValueParser<Value = T> {
    PossibleValuesParser::new(names).try_map(move |name| find(&name).ok_or("no such name"))
}
