//! Opens and reads a file as the flags describe it.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, IsTerminal, Read, Seek};

use clap::Args;
use copartition::PartitionCount;
use copartition::key::KeyFormat;
use copartition_analysis::ErrorKind;
use copartition_analysis::records::{KEY_SEPARATOR, LabelSource, RecordSource};
use copartition_analysis::report::shell_quote_option;
use copartition_input::{
    DateOrder, DetectedInput, InputFormat, KeyField, PipeReader, ReadOptions, ReadPurpose, detect,
};

use crate::args::name_parser;
use crate::error::{CliError, CliResult};
use crate::progress::ProgressReader;
use crate::stderr::print_note;

/// What a command wants of a file.
#[derive(Clone, Default)]
pub(crate) struct ReadRequirements {
    pub(crate) purpose: ReadPurpose,
    pub(crate) partitions: Option<PartitionCount>,
    pub(crate) by: Option<LabelSource>,
}

/// How to read records from files.
#[derive(Args, Default)]
pub(crate) struct FileArgs {
    /// The input's format [default: detected; tables, JSON, lists of keys and the dumps of the usual
    /// tools are recognised]
    #[arg(long, value_name = "FORMAT", value_parser = name_parser(InputFormat::ALL.map(InputFormat::name), InputFormat::from_name))]
    input: Option<InputFormat>,
    /// The format of each line, as for kcat -f: such as '%p\t%k' for a partition, a tab and a key
    #[arg(long, value_name = "FORMAT", conflicts_with = "input")]
    line_format: Option<String>,
    /// The column (its number, if there is no header) or JSON field (a.b inside objects) with the key
    /// [default: found by its name, like the other fields]. If it is given more than once, the key is
    /// their text with a colon between, such as acme:42
    #[arg(long, value_name = "FIELD")]
    key_field: Vec<String>,
    /// The text between the values of several key fields, instead of the colon
    #[arg(long, value_name = "TEXT")]
    key_field_separator: Option<String>,
    /// The field with the record's partition
    #[arg(long, value_name = "FIELD")]
    partition_field: Option<String>,
    /// The field with the number of records that a row stands for
    #[arg(long, value_name = "FIELD")]
    weight_field: Option<String>,
    /// The field with the record's offset in its partition
    #[arg(long, value_name = "FIELD")]
    offset_field: Option<String>,
    /// The field with its timestamp: seconds or milliseconds since 1970, or a date and a time, in UTC
    /// if it has no offset
    #[arg(long, value_name = "FIELD")]
    timestamp_field: Option<String>,
    /// Whether 01/02/2026 has the day or the month first [default: as the first dates show]
    #[arg(long, value_name = "ORDER", value_parser = name_parser(DateOrder::ALL.map(DateOrder::name), DateOrder::from_name))]
    date_order: Option<DateOrder>,
    /// The field with its value, to find tombstones and sizes
    #[arg(long, value_name = "FIELD")]
    value_field: Option<String>,
    /// The text that stands for a null key, and in a value field for no value
    #[arg(long, value_name = "TOKEN")]
    null_token: Option<OsString>,
    /// How to convert the text to key bytes: numbers are big-endian, uuid is Java's 36 characters
    /// and uuid-bytes 16 bytes; see `copartition key` [default: utf8, or as the tool of a dump writes keys]
    #[arg(long, value_name = "FORMAT", value_parser = name_parser(KeyFormat::ALL.map(KeyFormat::name), KeyFormat::named))]
    key_format: Option<KeyFormat>,
    /// Hash keys as the file has them: with the carriage returns and the byte order mark of a list
    /// of keys, and even if a tool seems to have changed them
    #[arg(long)]
    exact_bytes: bool,
    /// Whether to read all fields, to choose a key from them.
    #[arg(skip)]
    is_events: bool,
}

impl FileArgs {
    /// Reads events with all their fields.
    pub(crate) fn for_events(
        input: Option<InputFormat>,
        weight_field: Option<String>,
        null_token: Option<OsString>,
    ) -> Self {
        Self { input, weight_field, null_token, is_events: true, ..Self::default() }
    }

    /// The flags that were given, with their values.
    pub(crate) fn arguments(&self, redact: bool) -> Vec<String> {
        let key_format = self.key_format.map(|format| format.name().to_owned());
        // A null token is a part of the keys: do not show it.
        let null_token = self.null_token.as_ref().map(|token| match redact {
            true => "...".into(),
            false => token.to_string_lossy().into_owned(),
        });
        let input = self.input.map(|format| ("--input", Some(format.name().to_owned())));
        let key_fields = self.key_field.iter().map(|field| ("--key-field", Some(field.clone())));
        let others = [
            ("--key-field-separator", self.key_field_separator.clone()),
            ("--partition-field", self.partition_field.clone()),
            ("--weight-field", self.weight_field.clone()),
            ("--offset-field", self.offset_field.clone()),
            ("--timestamp-field", self.timestamp_field.clone()),
            ("--value-field", self.value_field.clone()),
            ("--null-token", null_token),
            ("--key-format", key_format),
            ("--line-format", self.line_format.clone()),
            ("--date-order", self.date_order.map(|order| order.name().into())),
        ];
        input
            .into_iter()
            .chain(key_fields)
            .chain(others)
            .filter_map(|(flag, value)| Some(shell_quote_option(flag, &value?)))
            .chain(self.exact_bytes.then(|| "--exact-bytes".into()))
            .collect()
    }

    /// A given flag that only works with files.
    pub(super) fn flag(&self) -> Option<&'static str> {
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
        .find_map(|(flag, is_given)| is_given.then_some(flag))
    }

    fn key(&self) -> CliResult<Option<KeyField>> {
        match (self.key_field.as_slice(), &self.key_field_separator) {
            ([], None) => Ok(self.is_events.then_some(KeyField::AllFields)),
            ([one], None) => Ok(Some(KeyField::Single(one.clone()))),
            (few @ ([] | [_]), Some(_)) => Err(CliError::Message(format!(
                "--key-field must be given twice or more for --key-field-separator, got {}",
                few.len()
            ))),
            (several, separator) => {
                let separator = separator.as_deref().unwrap_or(KEY_SEPARATOR);
                Ok(Some(KeyField::Joined(several.into(), separator.into())))
            }
        }
    }

    fn file(&self, path: &OsString, wanted: &ReadRequirements) -> CliResult<DetectedInput> {
        let fields = ReadOptions {
            key_field: self.key()?,
            partition_field: self.partition_field.clone(),
            weight_field: self.weight_field.clone(),
            offset_field: self.offset_field.clone(),
            timestamp_field: self.timestamp_field.clone(),
            value_field: self.value_field.clone(),
            group_by: wanted.by.clone(),
            null_token: self.null_token.as_ref().map(|token| token.as_encoded_bytes().to_vec()),
            key_format: self.key_format.unwrap_or_default(),
            is_key_format_explicit: self.key_format.is_some(),
            exact_bytes: self.exact_bytes,
            line_format: self.line_format.clone(),
            date_order: self.date_order,
            partition_count: wanted.partitions,
            purpose: wanted.purpose,
            ..ReadOptions::default()
        };
        let name = path.to_string_lossy();
        let fail = |why: io::Error| CliError::Message(format!("{name}: {why}"));
        if name == "-" {
            // Someone who types keys waits for each answer, whatever the first key looks like.
            let is_typed = wanted.purpose == ReadPurpose::EachKey && io::stdin().is_terminal();
            let is_list = is_typed && fields.key_field.is_none() && fields.line_format.is_none();
            let format = self.input.or(is_list.then_some(InputFormat::Lines));
            return Ok(detect(
                format,
                "stdin",
                stream(io::stdin(), format, &fields).map_err(fail)?,
                &fields,
            )?);
        }
        let mut file = File::open(path).map_err(fail)?;
        let metadata = file.metadata().map_err(fail)?;
        let fields = ReadOptions { is_file: metadata.is_file(), ..fields };
        let is_parquet = match self.input.or_else(|| InputFormat::from_file_name(&name)) {
            Some(format) => format == InputFormat::Parquet,
            None => metadata.is_file() && starts_like_parquet(&mut file).map_err(fail)?,
        };
        if is_parquet {
            return Ok(copartition_input::open_parquet(&name, file, &fields)?);
        }
        let file = stream(file, self.input, &fields).map_err(fail)?;
        Ok(detect(
            self.input,
            &name,
            Box::new(ProgressReader::new(&name, metadata.len(), file)),
            &fields,
        )?)
    }

    /// Calls `each` with a file, and prints what was detected and warnings.
    pub(crate) fn read<E>(
        &self,
        path: &OsString,
        wanted: &ReadRequirements,
        each: &mut impl FnMut(&mut dyn RecordSource) -> Result<(), E>,
    ) -> CliResult<()>
    where
        CliError: From<E>,
    {
        let DetectedInput { mut source, note: detected, partition_hint, .. } =
            self.file(path, wanted)?;
        detected.inspect(|detected| print_note(detected));
        let read = each(source.as_mut());
        let warn = || source.info().warnings.iter().for_each(|warning| print_note(warning));
        read.map_err(|why| match CliError::from(why) {
            CliError::Analysis(why) if why.kind() == ErrorKind::MissingPartition => {
                why.with_hint(&partition_hint).into()
            }
            CliError::Analysis(why) if why.kind() == ErrorKind::MissingTimestamp => {
                // A warning names the cause if the times could not be read.
                warn();
                why.with_hint("; name its field with --timestamp-field").into()
            }
            why => why,
        })?;
        warn();
        Ok(())
    }
}

/// A program may write a key into a pipe and wait for its answer, so the detection must see the pauses.
fn stream(
    input: impl Read + Send + 'static,
    format: Option<InputFormat>,
    fields: &ReadOptions,
) -> io::Result<Box<dyn Read>> {
    let is_waited_for = fields.purpose == ReadPurpose::EachKey && !fields.is_file;
    Ok(match format {
        // A list needs no detection, and a table is only answered after its first rows.
        Some(InputFormat::Lines | InputFormat::Csv | InputFormat::Tsv) => Box::new(input),
        _ if is_waited_for => Box::new(PipeReader::new(input)?),
        _ => Box::new(input),
    })
}

fn starts_like_parquet(file: &mut File) -> io::Result<bool> {
    let mut start = Vec::new();
    file.take(5).read_to_end(&mut start)?;
    file.rewind()?;
    Ok(start == b"PAR1\x15")
}

pub(super) fn files_only_error(flag: &str) -> CliError {
    CliError::Message(format!(
        "{flag} is only for files: a live topic has its own keys and partitions"
    ))
}
