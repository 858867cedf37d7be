//! Where records come from: files, or a live topic.

mod left_out;
mod live;
mod several;

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, IsTerminal, Read};
use std::path::Path;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

use clap::Args;
use copartition::PartitionCount;
use copartition_analysis::limits::{KEY_MEMORY, LIVE_KEY_MEMORY};
use copartition_analysis::records::{By, KEY_SEPARATOR, KeyShare, Part, Source};
use copartition_analysis::{Error, ErrorKind, moment_of, visible, whole_number};
use copartition_input::{Fields, InputFormat, KeyField, open};
use signal_hook::consts::SIGINT;
use signal_hook::flag::{register, register_conditional_shutdown};

pub(crate) use self::left_out::LeftOut;
pub(crate) use self::live::{Broker, Connection, has_default_broker};
pub(crate) use self::several::Inputs;
use crate::args::{KeyFormatArg, named, partition_count};
use crate::failure::{Failure, Outcome};
use crate::progress::ReadFile;
use crate::shell_words::quoted;
use crate::stderr::note;

/// The input of every command that reads records.
#[derive(Args)]
pub(crate) struct Input {
    /// The files to read as one input; `-` is stdin
    #[arg(value_name = "FILE")]
    files: Vec<OsString>,
    /// The topic's partition count; for a live topic it is read from the broker
    #[arg(short = 'n', long, value_name = "N", allow_negative_numbers = true)]
    #[arg(required_unless_present = "topic")]
    partitions: Option<String>,
    #[command(flatten)]
    reading: Reading,
    #[command(flatten)]
    selection: Selection,
    #[command(flatten)]
    live: live::Live,
}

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

/// Which records to read, and how many keys to keep.
#[derive(Args)]
struct Selection {
    /// Only the records since a time: 1h (an hour ago; or 90s, 30m, 2d), or like 2026-11-30 or
    /// 2026-11-30T02:10 in UTC, or in milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Only the records before a time
    #[arg(long, value_name = "TIME")]
    until: Option<String>,
    /// Read only a share of the keys, such as 1%, each with all its records; it is the same keys in
    /// every input
    #[arg(long, value_name = "P%")]
    sample_keys: Option<KeyShare>,
    /// The most memory for keys, such as 64M or 2G. If they need more, a sample of them is kept, each
    /// with all its records [default: 256M for files, 64M for live topics]
    #[arg(long, value_name = "SIZE", value_parser = memory)]
    key_memory: Option<usize>,
}

/// Reads a number of bytes; K, M and G are the powers of 1024.
fn memory(text: &str) -> Result<usize, &'static str> {
    let units = [('K', 10), ('M', 20), ('G', 30)];
    let unit = units.iter().find_map(|(unit, power)| Some((text.strip_suffix(*unit)?, *power)));
    let (number, power) = unit.unwrap_or((text, 0));
    let bytes = whole_number::<usize>(number.as_bytes()).filter(|number| *number > 0);
    let bytes = bytes.and_then(|number| number.checked_mul(1 << power));
    bytes.ok_or("must be a number of bytes, such as 64M or 2G")
}

impl Selection {
    fn say(&self) {
        if let Some(share) = self.sample_keys {
            note(&format!("a sample: {share} of the keys, each with all its records"));
        }
    }

    /// The most memory for the keys of each input, in bytes.
    fn key_memory(&self, live_topics: usize) -> usize {
        let mib = (LIVE_KEY_MEMORY >> 20).checked_div(live_topics);
        self.key_memory.unwrap_or(mib.map_or(KEY_MEMORY, |mib| mib.max(1) << 20))
    }

    /// Prints that this limit was met.
    fn say_full(name: &str, key_memory: usize) {
        let most = match key_memory {
            bytes if bytes.is_multiple_of(1 << 20) => format!("{} MiB", bytes >> 20),
            bytes => format!("{bytes} bytes"),
        };
        note(&format!(
            "{name}: the keys need more than {most}, so only a sample of them was kept, each with all \
             its records; --key-memory changes this limit"
        ));
    }

    fn part(&self) -> Result<Part, Error> {
        let [since, until] =
            [&self.since, &self.until].map(|time| time.as_deref().map(moment_of).transpose());
        Ok(Part { keys: self.sample_keys, since: since?, until: until?, stopped: None })
    }

    /// The flags that choose records by their time.
    fn arguments(&self) -> impl Iterator<Item = String> {
        let times = [("--since", &self.since), ("--until", &self.until)];
        times
            .into_iter()
            .filter_map(|(flag, time)| Some(format!("{flag} {}", quoted(time.as_ref()?))))
    }
}

/// An input after it was read.
pub(crate) struct WasRead<'a> {
    pub(crate) input: &'a Input,
    pub(crate) left_out: Option<LeftOut>,
}

impl WasRead<'_> {
    /// The exit status of a command whose own one is `exit`.
    pub(crate) fn exit(&self, exit: ExitCode) -> ExitCode {
        match self.left_out {
            Some(LeftOut::Stopped) => ExitCode::from(130),
            _ => exit,
        }
    }
}

static NEVER: AtomicBool = AtomicBool::new(false);

/// Makes the first Ctrl-C end the reading, so that there is an answer about what was read. The second one
/// ends the process.
fn stopped_by_ctrl_c() -> &'static AtomicBool {
    static STOPPED: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| {
        let stopped = Arc::new(AtomicBool::new(false));
        // Without a handler, Ctrl-C ends the process as ever.
        let _ = register_conditional_shutdown(SIGINT, 130, Arc::clone(&stopped));
        let _ = register(SIGINT, Arc::clone(&stopped));
        stopped
    });
    &STOPPED
}

/// An input that is ready to be read.
pub(crate) struct Opened<'a> {
    input: &'a Input,
    count: PartitionCount,
    by: Option<By>,
    part: Part,
    topic: Option<live::ReadTopic>,
}

impl Input {
    /// Connects to a live topic. Files are opened later, one by one.
    pub(crate) fn open(&self) -> Outcome<Opened<'_>> {
        self.open_by(None)
    }

    /// The same, with what records are grouped by.
    pub(crate) fn open_by(&self, by: Option<By>) -> Outcome<Opened<'_>> {
        if !self.is_asked() {
            return Err(Failure::Error(NOTHING_TO_READ.into()));
        }
        let given = self.given_count()?;
        self.selection.say();
        if self.live.is_asked() {
            let file = (!self.files.is_empty()).then_some("FILE");
            if let Some(flag) = file.or(self.reading.flag()) {
                return Err(of_files_only(flag));
            }
        }
        let part = self.selection.part()?;
        if let Some(topic) = self.live.open(given, by.clone(), &part)? {
            let count = given.unwrap_or(topic.partition_count());
            return Ok(Opened { input: self, count, by, part, topic: Some(topic) });
        }
        // clap requires the count for files.
        let count = given.ok_or_else(|| copartition::Error::partition_count(""))?;
        Ok(Opened { input: self, count, by, part, topic: None })
    }

    /// Whether there is anything to read.
    pub(crate) fn is_asked(&self) -> bool {
        if self.live.is_asked() {
            return true;
        }
        !self.files.is_empty()
    }

    /// The partition count that was given.
    pub(crate) fn given_count(&self) -> Result<Option<PartitionCount>, copartition::Error> {
        self.partitions.as_deref().map(partition_count).transpose()
    }

    /// Whether the same number of records is read from each partition.
    pub(crate) fn is_sample_of_records(&self) -> bool {
        self.live.broker.is_sample()
    }

    /// The most memory for keys, in bytes.
    pub(crate) fn key_memory(&self) -> usize {
        self.selection.key_memory(self.live.is_asked().into())
    }

    /// Prints that the keys needed more.
    pub(crate) fn say_full(&self) {
        Selection::say_full(&self.name(), self.key_memory());
    }

    /// The input's name in a page: the names of its files, or of its topic.
    pub(crate) fn name(&self) -> String {
        if let Some(topic) = self.live.topic() {
            return topic.into();
        }
        name_of(&self.files)
    }

    /// The arguments with which another command reads the same input; `redact` is whether no key
    /// may be shown.
    pub(crate) fn arguments(&self, redact: bool) -> String {
        let files = self.files.iter().map(|file| quoted(&file.to_string_lossy()));
        let count = self.partitions.iter().map(|count| format!("-n {}", quoted(count)));
        let words = self.live.arguments().into_iter().chain(files).chain(count);
        let words = words.chain(self.reading.arguments(redact)).chain(self.selection.arguments());
        words.collect::<Vec<_>>().join(" ")
    }
}

/// Several files are one input, so that they must be of one topic.
fn two_topics(files: &[OsString], [first, other]: [&str; 2]) -> Failure {
    let files = files.iter().map(|file| quoted(&file.to_string_lossy()));
    let files = files.collect::<Vec<_>>().join(" ");
    Failure::Error(format!(
        "the files must be of one topic, got {first} and {other}: give the files of one topic, or \
         compare the topics with `copartition compare {files} -n N,N`"
    ))
}

/// The name of several files in a page.
pub(crate) fn name_of(files: &[OsString]) -> String {
    const MOST: usize = 3;
    let more = files.len().saturating_sub(MOST);
    let names = files.iter().take(MOST).map(file_name);
    let names = names.chain((more > 0).then(|| format!("{more} more"))).collect::<Vec<_>>();
    match names.split_last() {
        Some((last, rest)) if !rest.is_empty() => format!("{} and {last}", rest.join(", ")),
        _ => names.concat(),
    }
}

const NOTHING_TO_READ: &str = "a file, - for stdin, or a topic must be given, got none";

fn of_files_only(flag: &str) -> Failure {
    Failure::Error(format!(
        "{flag} is only for files: a live topic has its own keys and partitions"
    ))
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
    fn flag(&self) -> Option<&'static str> {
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

impl<'a> Opened<'a> {
    /// The topic's partition count: the given one, or that of the live topic.
    pub(crate) fn count(&self) -> PartitionCount {
        self.count
    }

    /// The time from which records are read, if one was given.
    pub(crate) fn since(&self) -> Option<i64> {
        self.part.since
    }

    /// Returns the sources one by one, and prints warnings about them.
    pub(crate) fn read<E>(
        self,
        mut each: impl FnMut(&mut dyn Source) -> Result<(), E>,
    ) -> Outcome<WasRead<'a>>
    where
        Failure: From<E>,
    {
        let Self { input, part, .. } = self;
        // Nobody else ends a stdin that is typed.
        let is_typed = input.files.iter().any(|file| file == "-") && io::stdin().is_terminal();
        let stopped = if is_typed { &NEVER } else { stopped_by_ctrl_c() };
        let part = Part { stopped: Some(stopped), ..part };
        let mut each = |source: &mut dyn Source| part.read(source, &mut each);
        if let Some(mut topic) = self.topic {
            each(&mut topic)?;
            let stopped = stopped.load(Ordering::Relaxed).then_some(LeftOut::Stopped);
            return Ok(WasRead { input, left_out: stopped.or(topic.held_back()) });
        }
        let mut first: Option<String> = None;
        for path in &input.files {
            let mut topic = None;
            input.reading.read(path, self.by.as_ref(), &mut |source: &mut dyn Source| {
                let done = each(source);
                topic = source.topic().map(String::from);
                done
            })?;
            match (&first, topic) {
                (Some(first), Some(topic)) if *first != topic => {
                    return Err(two_topics(&input.files, [first, &topic]));
                }
                (None, topic) => first = topic,
                _ => {}
            }
        }
        let left_out = stopped.load(Ordering::Relaxed).then_some(LeftOut::Stopped);
        Ok(WasRead { input, left_out })
    }
}

/// A file by its own name.
fn file_name(path: &OsString) -> String {
    match Path::new(path).file_name().unwrap_or(path) {
        name if name == "-" => "stdin".into(),
        name => visible(&name.to_string_lossy()).into_owned(),
    }
}
