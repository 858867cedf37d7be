//! The flags that describe a file of records, and the code that opens such a file.
//!
//! The flags become [`ReadOptions`]. `copartition-input` detects whatever they leave open, such as
//! the file's format and the field that holds the key.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, IsTerminal, Read, Seek};

use clap::Args;
use copartition::key::KeyFormat;
use copartition::{PartitionCount, Partitioner};
use copartition_analysis::ErrorKind;
use copartition_analysis::KeyOrigin;
use copartition_analysis::records::{KEY_SEPARATOR, LabelSource, RecordFilter, RecordSource};
use copartition_analysis::report::shell_quote_option;
use copartition_input::{
    DateOrder, DetectedInput, InputFormat, KeyField, PipeReader, ReadOptions, ReadPurpose, detect,
};

use crate::args::{key_format_parser, name_parser};
use crate::error::{CliError, CliResult};
use crate::progress::ProgressReader;
use crate::stderr::print_note;

/// What a command needs from a file. Format detection uses it to choose the fields to read.
#[derive(Clone, Default)]
pub(crate) struct ReadRequirements {
    /// What the records are needed for. With `EachKey`, the command prints a result for each key as
    /// soon as it arrives, as `place` does.
    pub(crate) purpose: ReadPurpose,
    pub(crate) partition_count: Option<PartitionCount>,
    /// The partitioner that computes the keys' partitions, if the command has one.
    pub(crate) partitioner: Option<&'static Partitioner>,
    /// What `identify --by` groups the records by.
    pub(crate) label: Option<LabelSource>,
    /// The filter that the command applies to the records.
    pub(crate) filter: RecordFilter,
}

/// The flags that say how to read records from files.
#[derive(Args, Default)]
pub(crate) struct FileArgs {
    /// The format of the input files. Tables, JSON, lists of keys and the dumps of common Kafka
    /// tools are detected [default: detected]
    #[arg(long, value_name = "FORMAT", value_parser = name_parser(InputFormat::ALL.map(InputFormat::name), InputFormat::from_name))]
    input: Option<InputFormat>,
    /// The layout of each line, in the syntax of kcat -f. For example, '%p\t%k' is a partition, a
    /// tab and a key
    #[arg(long, value_name = "FORMAT", conflicts_with = "input")]
    line_format: Option<String>,
    /// The column or JSON field that contains the key. Use a column number if there is no header,
    /// and a.b for a nested field. If repeated, the values are joined with a colon, such as acme:42
    /// [default: detected by name, like the other fields]
    #[arg(long, value_name = "FIELD")]
    key_field: Vec<String>,
    /// The text that joins the values of several key fields [default: a colon]
    #[arg(long, value_name = "TEXT")]
    key_field_separator: Option<String>,
    /// The field that contains the record's partition
    #[arg(long, value_name = "FIELD")]
    partition_field: Option<String>,
    /// The field that contains the number of records that each row represents
    #[arg(long, value_name = "FIELD")]
    weight_field: Option<String>,
    /// The field that contains the record's offset
    #[arg(long, value_name = "FIELD")]
    offset_field: Option<String>,
    /// The field that contains the record's timestamp: seconds or milliseconds since 1970, or a
    /// date and time (UTC unless it has an offset)
    #[arg(long, value_name = "FIELD")]
    timestamp_field: Option<String>,
    /// Whether a date such as 01/02/2026 starts with the day or the month [default: detected from
    /// the first dates]
    #[arg(long, value_name = "ORDER", value_parser = name_parser(DateOrder::ALL.map(DateOrder::name), DateOrder::from_name))]
    date_order: Option<DateOrder>,
    /// The field that contains the record's value, which is used to find tombstones and measure
    /// sizes
    #[arg(long, value_name = "FIELD")]
    value_field: Option<String>,
    /// The text that represents a null key or, in the value field, a tombstone
    #[arg(long, value_name = "TOKEN")]
    null_token: Option<OsString>,
    /// How to serialize each key's text to bytes. Numbers are big-endian, uuid is 36 characters as
    /// in Java, and uuid-bytes is 16 bytes. `copartition key` compares the formats [default: utf8,
    /// or the encoding of the tool that wrote the dump]
    #[arg(long, value_name = "FORMAT", value_parser = key_format_parser())]
    pub(super) key_format: Option<KeyFormat>,
    /// Hash keys exactly as they are in the file, even if they are not UTF-8 text, or if the dump
    /// tool seems to have changed them. In a list of keys, this keeps carriage returns and the byte
    /// order mark
    #[arg(long)]
    pub(super) exact_bytes: bool,
    /// Whether to read every field as a candidate key, as `choose-key` does.
    #[arg(skip)]
    reads_all_fields: bool,
}

impl FileArgs {
    /// Builds the settings for `choose-key`, which reads events with all their fields.
    pub(crate) fn for_events(
        input: Option<InputFormat>,
        weight_field: Option<String>,
        null_token: Option<OsString>,
    ) -> Self {
        Self { input, weight_field, null_token, reads_all_fields: true, ..Self::default() }
    }

    /// Formats the flags that are set, for a suggested command that reads the same files.
    pub(crate) fn to_cli_arguments(&self, redact: bool) -> Vec<String> {
        // The null token occurs among the keys, so `--redact` hides it too.
        let null_token = self
            .null_token
            .as_ref()
            .map(|token| if redact { "...".into() } else { token.to_string_lossy() });

        let mut arguments = Vec::new();
        let mut push = |flag: &str, value: Option<&str>| {
            if let Some(value) = value {
                arguments.push(shell_quote_option(flag, value));
            }
        };
        push("--input", self.input.map(InputFormat::name));
        for field in &self.key_field {
            push("--key-field", Some(field));
        }
        push("--key-field-separator", self.key_field_separator.as_deref());
        push("--partition-field", self.partition_field.as_deref());
        push("--weight-field", self.weight_field.as_deref());
        push("--offset-field", self.offset_field.as_deref());
        push("--timestamp-field", self.timestamp_field.as_deref());
        push("--value-field", self.value_field.as_deref());
        push("--null-token", null_token.as_deref());
        push("--key-format", self.key_format.map(KeyFormat::name));
        push("--line-format", self.line_format.as_deref());
        push("--date-order", self.date_order.map(DateOrder::name));
        if self.exact_bytes {
            arguments.push("--exact-bytes".into());
        }
        arguments
    }

    /// Returns those of these flags that are set. `--key-format` with its default value does not
    /// count.
    pub(super) fn specified_flags(&self) -> impl Iterator<Item = &'static str> {
        [
            ("--input", self.input.is_some()),
            ("--key-field", !self.key_field.is_empty()),
            ("--key-field-separator", self.key_field_separator.is_some()),
            ("--partition-field", self.partition_field.is_some()),
            ("--weight-field", self.weight_field.is_some()),
            ("--offset-field", self.offset_field.is_some()),
            ("--timestamp-field", self.timestamp_field.is_some()),
            ("--value-field", self.value_field.is_some()),
            ("--null-token", self.null_token.is_some()),
            ("--key-format", self.key_format.is_some_and(|format| format != Default::default())),
            ("--line-format", self.line_format.is_some()),
            ("--date-order", self.date_order.is_some()),
            ("--exact-bytes", self.exact_bytes),
        ]
        .into_iter()
        .filter_map(|(flag, is_set)| is_set.then_some(flag))
    }

    /// Opens the file at `path`, and passes its records to `consume`. Prints on stderr which format
    /// was detected, and after a successful read any warnings about the file. Returns whether the
    /// keys were the records' keys.
    pub(crate) fn read<E>(
        &self,
        path: &OsString,
        requirements: &ReadRequirements,
        consume: &mut impl FnMut(&mut dyn RecordSource) -> Result<(), E>,
    ) -> CliResult<KeyOrigin>
    where
        CliError: From<E>,
    {
        let DetectedInput { mut source, note, partition_hint, key_origin, .. } =
            self.open(path, requirements)?;
        if let Some(note) = note {
            print_note(&note);
        }

        let result = consume(source.as_mut());

        let print_warnings = || {
            for warning in source.info().warnings {
                print_note(&warning);
            }
        };
        result.map_err(|error| match CliError::from(error) {
            CliError::Analysis(error) if error.kind() == ErrorKind::MissingPartition => {
                error.with_hint(&partition_hint).into()
            }
            CliError::Analysis(error) if error.kind() == ErrorKind::MissingTimestamp => {
                // If the file has timestamps that could not be parsed, a warning explains that.
                print_warnings();
                error.with_hint("; name its field with --timestamp-field").into()
            }
            error => error,
        })?;
        print_warnings();
        Ok(key_origin)
    }

    /// Opens a file, or stdin for `-`, and detects its format.
    fn open(&self, path: &OsString, requirements: &ReadRequirements) -> CliResult<DetectedInput> {
        let options = self.to_read_options(requirements)?;
        let name = path.to_string_lossy();
        let with_name = |error: io::Error| CliError::Message(format!("{name}: {error}"));
        if name == "-" {
            let format = self.stdin_format(&options);
            let reader = wrap_reader(io::stdin(), format, &options).map_err(with_name)?;
            return Ok(detect(format, "stdin", reader, &options)?);
        }

        let mut file = File::open(path).map_err(with_name)?;
        let metadata = file.metadata().map_err(with_name)?;
        let options = ReadOptions { is_file: metadata.is_file(), ..options };
        let is_parquet = match self.input.or_else(|| InputFormat::from_file_name(&name)) {
            Some(format) => format == InputFormat::Parquet,
            None => metadata.is_file() && starts_like_parquet(&mut file).map_err(with_name)?,
        };
        if is_parquet {
            return Ok(copartition_input::open_parquet(&name, file, &options)?);
        }

        let reader = wrap_reader(file, self.input, &options).map_err(with_name)?;
        let reader = Box::new(ProgressReader::new(&name, metadata.len(), reader));
        Ok(detect(self.input, &name, reader, &options)?)
    }

    /// Returns the format of stdin, or `None` if it must be detected.
    ///
    /// Someone who types keys into `place -` waits for each result. So input from a terminal is
    /// read as one key per line, whatever the first key looks like, unless a flag says otherwise.
    fn stdin_format(&self, options: &ReadOptions) -> Option<InputFormat> {
        let is_interactive = options.purpose == ReadPurpose::EachKey && io::stdin().is_terminal();
        let has_fields = options.key_field.is_some() || options.line_format.is_some();
        if self.input.is_none() && is_interactive && !has_fields {
            return Some(InputFormat::Lines);
        }
        self.input
    }

    fn to_read_options(&self, requirements: &ReadRequirements) -> CliResult<ReadOptions> {
        Ok(ReadOptions {
            key_field: self.to_key_field()?,
            partition_field: self.partition_field.clone(),
            weight_field: self.weight_field.clone(),
            offset_field: self.offset_field.clone(),
            timestamp_field: self.timestamp_field.clone(),
            value_field: self.value_field.clone(),
            group_by: requirements.label.clone(),
            filter: requirements.filter,
            null_token: self.null_token.as_ref().map(|token| token.as_encoded_bytes().to_vec()),
            key_format: self.key_format.unwrap_or_default(),
            is_key_format_explicit: self.key_format.is_some(),
            exact_bytes: self.exact_bytes,
            line_format: self.line_format.clone(),
            date_order: self.date_order,
            partition_count: requirements.partition_count,
            purpose: requirements.purpose,
            partitioner: requirements.partitioner,
            ..ReadOptions::default()
        })
    }

    /// Combines `--key-field` and `--key-field-separator`. Returns `None` if the key field must be
    /// detected.
    fn to_key_field(&self) -> CliResult<Option<KeyField>> {
        match (self.key_field.as_slice(), &self.key_field_separator) {
            ([], None) => Ok(self.reads_all_fields.then_some(KeyField::AllFields)),
            ([field], None) => Ok(Some(KeyField::Single(field.clone()))),
            ([] | [_], Some(_)) => Err(CliError::Message(format!(
                "--key-field-separator needs at least two --key-field options, got {}",
                self.key_field.len()
            ))),
            (fields, separator) => {
                let separator = separator.as_deref().unwrap_or(KEY_SEPARATOR);
                Ok(Some(KeyField::Joined(fields.into(), separator.into())))
            }
        }
    }
}

/// Boxes `reader`, and wraps it in a [`PipeReader`] if its writer may be waiting for results.
///
/// A program can write one key into a pipe, and wait for the partition before it writes the next.
/// Format detection must notice that pause, or it would wait forever for more input.
fn wrap_reader(
    reader: impl Read + Send + 'static,
    format: Option<InputFormat>,
    options: &ReadOptions,
) -> io::Result<Box<dyn Read>> {
    let writer_may_wait = options.purpose == ReadPurpose::EachKey && !options.is_file;
    // A list of keys needs no detection, and a table gives no results until its first rows are
    // read.
    let ignores_pauses =
        matches!(format, Some(InputFormat::Lines | InputFormat::Csv | InputFormat::Tsv));
    if writer_may_wait && !ignores_pauses {
        Ok(Box::new(PipeReader::new(reader)?))
    } else {
        Ok(Box::new(reader))
    }
}

/// Returns whether a file starts like a Parquet file, and rewinds it.
fn starts_like_parquet(file: &mut File) -> io::Result<bool> {
    // Parquet's magic number, followed by the first byte of a Thrift page header. The fifth byte
    // rules out a text file whose first key starts with "PAR1".
    const PREFIX: &[u8] = b"PAR1\x15";

    let mut head = Vec::new();
    file.take(PREFIX.len() as u64).read_to_end(&mut head)?;
    file.rewind()?;
    Ok(head == PREFIX)
}

/// Returns the error for an argument that applies only to files, but is used with a live topic.
pub(super) fn files_only_error(flag: &str) -> CliError {
    CliError::Message(format!(
        "{flag} cannot be used with a live topic, whose keys and partitions come from the broker"
    ))
}
