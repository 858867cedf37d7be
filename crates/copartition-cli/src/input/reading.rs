//! Opens and reads a file as the flags describe it.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};

use clap::Args;
use copartition_analysis::ErrorKind;
use copartition_analysis::records::{By, KEY_SEPARATOR, Source};
use copartition_analysis::report::quoted;
use copartition_input::{Fields, InputFormat, KeyField, open};

use crate::args::{KeyFormatArg, named};
use crate::failure::{Failure, Outcome};
use crate::progress::ReadFile;
use crate::stderr::note;

/// How to read records from files.
#[derive(Args, Default)]
pub(crate) struct Reading {
    /// The input's format. Only needed if its name does not end in .csv, .tsv, .ndjson, .jsonl,
    /// .json (each also with .gz or .zst) or .parquet. Otherwise the output of kcat -J and of the
    /// console consumer is recognised [default: one key per line]
    #[arg(long, value_name = "FORMAT", value_parser = named(InputFormat::ALL.map(InputFormat::name), InputFormat::named))]
    input: Option<InputFormat>,
    /// The column or JSON field (a.b inside objects) with the key; not needed for the output of
    /// kcat -J and the console consumer. If it is given more than once, the key is their text with
    /// a colon between, such as acme:42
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
    /// The field with its timestamp: milliseconds since 1970, or like 2026-11-30T02:10:08, in UTC if
    /// it has no offset
    #[arg(long, value_name = "FIELD")]
    timestamp_field: Option<String>,
    /// The field with its value, to find tombstones and sizes
    #[arg(long, value_name = "FIELD")]
    value_field: Option<String>,
    /// The text that stands for a null key, and in a value field for no value
    #[arg(long, value_name = "TOKEN")]
    null_token: Option<OsString>,
    #[command(flatten)]
    key_format: KeyFormatArg,
    /// Whether to read all fields, to choose a key from them.
    #[arg(skip)]
    is_events: bool,
}

impl Reading {
    /// Reads events with all their fields.
    pub(crate) fn of_events(
        input: Option<InputFormat>,
        weight_field: Option<String>,
        null_token: Option<OsString>,
    ) -> Self {
        Self { input, weight_field, null_token, is_events: true, ..Self::default() }
    }

    /// The flags that were given, with their values.
    pub(crate) fn arguments(&self, redact: bool) -> Vec<String> {
        let key_format = self.key_format.key_format;
        let key_format = (key_format != Default::default()).then(|| key_format.name().to_owned());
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
        ];
        input
            .into_iter()
            .chain(key_fields)
            .chain(others)
            .filter_map(|(flag, value)| Some(format!("{flag} {}", quoted(&value?))))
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
            ("--key-format", self.key_format.key_format != Default::default()),
        ]
        .into_iter()
        .find_map(|(flag, is_given)| is_given.then_some(flag))
    }

    fn key(&self) -> Outcome<Option<KeyField>> {
        match (self.key_field.as_slice(), &self.key_field_separator) {
            ([], None) => Ok(self.is_events.then_some(KeyField::Event)),
            ([one], None) => Ok(Some(KeyField::One(one.clone()))),
            (few @ ([] | [_]), Some(_)) => Err(Failure::Error(format!(
                "--key-field must be given twice or more for --key-field-separator, got {}",
                few.len()
            ))),
            (several, separator) => {
                let separator = separator.as_deref().unwrap_or(KEY_SEPARATOR);
                Ok(Some(KeyField::Joined(several.into(), separator.into())))
            }
        }
    }

    /// What to add to the error about a record without a partition.
    fn partition_hint(&self, format: InputFormat) -> &'static str {
        match format {
            InputFormat::Lines => {
                "; it was read as one key per line: dump the topic with `kcat -J`, or name another \
                 format with --input"
            }
            InputFormat::ConsoleConsumer => "; add print.partition=true to the console consumer",
            _ if self.partition_field.is_none() => "; name its field with --partition-field",
            _ => "",
        }
    }

    fn file(&self, path: &OsString, by: Option<&By>) -> Outcome<(InputFormat, Box<dyn Source>)> {
        let name = path.to_string_lossy();
        let format = self.input.or_else(|| InputFormat::of_file(&name));
        let fields = Fields {
            key: self.key()?,
            partition: self.partition_field.clone(),
            weight: self.weight_field.clone(),
            offset: self.offset_field.clone(),
            timestamp: self.timestamp_field.clone(),
            value: self.value_field.clone(),
            by: by.cloned(),
            null_token: self.null_token.as_ref().map(|token| token.as_encoded_bytes().to_vec()),
            key_format: self.key_format.key_format,
        };
        let (name, input): (_, Box<dyn Read>) = match &*name {
            "-" => ("stdin", Box::new(io::stdin().lock())),
            name => {
                let opened = File::open(path).and_then(|file| Ok((file.metadata()?.len(), file)));
                let (length, file) =
                    opened.map_err(|why| Failure::Error(format!("{name}: {why}")))?;
                if format == Some(InputFormat::Parquet) {
                    let source = copartition_input::open_parquet(name, file, &fields)?;
                    return Ok((InputFormat::Parquet, source));
                }
                (name, Box::new(ReadFile::new(name, length, file)))
            }
        };
        // Larger reads go past this buffer once it is empty.
        let mut input = BufReader::with_capacity(4096, input);
        let format = match format {
            Some(format) => format,
            None => {
                let start = input.fill_buf();
                let start = start.map_err(|why| Failure::Error(format!("{name}: {why}")))?;
                InputFormat::of_start(start).unwrap_or(InputFormat::Lines)
            }
        };
        Ok((format, open(format, name, Box::new(input), &fields)?))
    }

    /// Returns a file, and prints warnings about it.
    pub(crate) fn read<E>(
        &self,
        path: &OsString,
        by: Option<&By>,
        each: &mut impl FnMut(&mut dyn Source) -> Result<(), E>,
    ) -> Outcome<()>
    where
        Failure: From<E>,
    {
        let (format, mut source) = self.file(path, by)?;
        each(source.as_mut()).map_err(|why| match Failure::from(why) {
            Failure::Analysis(why) if why.kind() == ErrorKind::NoPartition => {
                Failure::Error(why.to_string() + self.partition_hint(format))
            }
            Failure::Analysis(why) if why.kind() == ErrorKind::NoTime => {
                Failure::Error(why.to_string() + "; name its field with --timestamp-field")
            }
            why => why,
        })?;
        source.warnings().iter().for_each(|warning| note(warning));
        if self.input.is_none() && source.is_perhaps_ndjson() {
            note(&format!(
                "{}: looks like JSON, but each line was read as a key; if the lines are \
                 objects, use --input ndjson",
                source.name()
            ));
        }
        Ok(())
    }
}

pub(super) fn of_files_only(flag: &str) -> Failure {
    Failure::Error(format!(
        "{flag} is only for files: a live topic has its own keys and partitions"
    ))
}
