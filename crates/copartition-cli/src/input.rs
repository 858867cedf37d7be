//! Where records come from: files, or a live topic.

mod file;
mod file_names;
mod interrupt;
mod live;
mod multiple;
mod selection;
mod skipped;

use std::ffi::OsString;
use std::io::{self, IsTerminal};
use std::process::ExitCode;
use std::sync::atomic::AtomicBool;

use clap::Args;
use copartition::PartitionCount;
use copartition_analysis::records::{Coverage, LabelSource, RecordFilter, RecordSource};
use copartition_analysis::report::{shell_quote, shell_quote_path};
use copartition_input::ReadPurpose;

use self::file::files_only_error;
pub(crate) use self::file::{FileArgs, ReadRequirements};
pub(crate) use self::file_names::describe_files;
pub(crate) use self::interrupt::ctrl_c_flag;
pub(crate) use self::live::{BrokerArgs, ConnectionArgs, has_default_broker, read_properties};
pub(crate) use self::multiple::MultipleInputArgs;
use self::selection::SelectionArgs;
pub(crate) use self::skipped::SkipLog;
use crate::args::parse_partition_count;
use crate::error::{CliError, CliResult};

/// The input of every command that reads records.
#[derive(Args)]
pub(crate) struct InputArgs {
    /// The files to read as one input; `-` is stdin
    #[arg(value_name = "FILE")]
    files: Vec<OsString>,
    /// The topic's partition count; for a live topic it is read from the broker
    #[arg(short = 'n', long, value_name = "N", allow_negative_numbers = true)]
    #[arg(required_unless_present = "topic")]
    partitions: Option<String>,
    #[command(flatten)]
    file: FileArgs,
    #[command(flatten)]
    selection: SelectionArgs,
    #[command(flatten)]
    live: live::LiveTopicArgs,
}

/// An input after it was read.
pub(crate) struct ReadSummary<'a> {
    pub(crate) input: &'a InputArgs,
    pub(crate) coverage: Coverage,
    pub(crate) skips: SkipLog,
}

impl ReadSummary<'_> {
    /// The exit status of a command whose own one is `exit`.
    pub(crate) fn exit(&self, exit: ExitCode) -> ExitCode {
        if self.coverage.is_interrupted { ExitCode::from(130) } else { exit }
    }
}

static NEVER: AtomicBool = AtomicBool::new(false);

/// An input that is ready to be read.
pub(crate) struct OpenInput<'a> {
    input: &'a InputArgs,
    count: PartitionCount,
    by: Option<LabelSource>,
    purpose: ReadPurpose,
    part: RecordFilter,
    topic: Option<live::LiveTopic>,
}

impl InputArgs {
    /// Connects to a live topic. Files are opened later, one by one.
    pub(crate) fn open(&self) -> CliResult<OpenInput<'_>> {
        self.open_with_label(None)
    }

    /// The same, with what records are grouped by.
    pub(crate) fn open_with_label(&self, by: Option<LabelSource>) -> CliResult<OpenInput<'_>> {
        if !self.is_specified() {
            return Err(CliError::Message(NOTHING_TO_READ.into()));
        }
        let given = self.explicit_partition_count()?;
        self.selection.say();
        if self.live.is_asked() {
            let file = (!self.files.is_empty()).then_some("FILE");
            if let Some(flag) = file.or(self.file.flag()) {
                return Err(files_only_error(flag));
            }
        }
        let (part, purpose) = (self.selection.part()?, ReadPurpose::KeysAndPartitions);
        if let Some(topic) = self.live.open(given, by.clone(), &part)? {
            let count = given.unwrap_or(topic.partition_count());
            return Ok(OpenInput { input: self, count, by, purpose, part, topic: Some(topic) });
        }
        // clap requires the count for files.
        let count = given.ok_or_else(|| copartition::Error::partition_count(""))?;
        Ok(OpenInput { input: self, count, by, purpose, part, topic: None })
    }

    /// Whether there is anything to read.
    pub(crate) fn is_specified(&self) -> bool {
        if self.live.is_asked() {
            return true;
        }
        !self.files.is_empty()
    }

    /// The partition count that was given.
    pub(crate) fn explicit_partition_count(
        &self,
    ) -> Result<Option<PartitionCount>, copartition::Error> {
        self.partitions.as_deref().map(parse_partition_count).transpose()
    }

    /// Whether the same number of records is read from each partition.
    pub(crate) fn is_record_sample(&self) -> bool {
        self.live.broker.is_sample()
    }

    /// The most memory for keys, in bytes.
    pub(crate) fn key_memory(&self) -> usize {
        self.selection.key_memory(self.live.is_asked().into())
    }

    /// Prints that the keys needed more.
    pub(crate) fn print_memory_limit_note(&self) {
        SelectionArgs::say_full(&self.name(), self.key_memory());
    }

    /// The input's name in a page: the names of its files, or of its topic.
    pub(crate) fn name(&self) -> String {
        if let Some(topic) = self.live.topic() {
            return topic.into();
        }
        describe_files(&self.files)
    }

    /// The arguments with which another command reads the same input; `redact` is whether no key
    /// may be shown.
    pub(crate) fn to_cli_arguments(&self, redact: bool) -> String {
        let files = self.files.iter().map(|file| shell_quote_path(&file.to_string_lossy()));
        let count = self.partitions.iter().map(|count| format!("-n {}", shell_quote(count)));
        let words = self.live.arguments().into_iter().chain(files).chain(count);
        let words = words.chain(self.file.arguments(redact)).chain(self.selection.arguments());
        words.collect::<Vec<_>>().join(" ")
    }
}

/// Several files are one input, so that they must be of one topic.
fn two_topics(files: &[OsString], [first, other]: [&str; 2]) -> CliError {
    let files = files.iter().map(|file| shell_quote_path(&file.to_string_lossy()));
    let files = files.collect::<Vec<_>>().join(" ");
    CliError::Message(format!(
        "the files must be of one topic, got {first} and {other}: give the files of one topic, or \
         compare the topics with `copartition compare {files} -n N,N`"
    ))
}

const NOTHING_TO_READ: &str = "a file, - for stdin, or a topic must be given, got none";

impl<'a> OpenInput<'a> {
    /// The topic's partition count: the given one, or that of the live topic.
    pub(crate) fn partition_count(&self) -> PartitionCount {
        self.count
    }

    /// Sets what the records are read for, if the command does not need their partitions.
    pub(crate) fn with_purpose(self, purpose: ReadPurpose) -> Self {
        Self { purpose, ..self }
    }

    /// The time from which records are read, if one was given.
    pub(crate) fn since(&self) -> Option<i64> {
        self.part.since
    }

    /// Returns the sources one by one, and prints warnings about them.
    pub(crate) fn read<E>(
        self,
        mut each: impl FnMut(&mut dyn RecordSource) -> Result<(), E>,
    ) -> CliResult<ReadSummary<'a>>
    where
        CliError: From<E>,
    {
        let Self { input, part, .. } = self;
        // Nobody else ends a stdin that is typed.
        let is_typed = input.files.iter().any(|file| file == "-") && io::stdin().is_terminal();
        let stopped = if is_typed { &NEVER } else { ctrl_c_flag() };
        let part = RecordFilter { stop_flag: Some(stopped), ..part };
        let (mut coverage, mut skips) = (Coverage::default(), SkipLog::default());
        let mut each = |source: &mut dyn RecordSource| {
            part.apply(source, |part| each(part).map(|()| coverage.merge(part.info().coverage())))
        };
        if let Some(mut topic) = self.topic {
            each(&mut topic)?;
            return Ok(ReadSummary { input, coverage, skips });
        }
        let wanted =
            ReadRequirements { purpose: self.purpose, partitions: Some(self.count), by: self.by };
        let mut first: Option<String> = None;
        for path in &input.files {
            let mut topic = None;
            input.file.read(path, &wanted, &mut |source: &mut dyn RecordSource| {
                let done = each(source);
                skips.add(source);
                topic = source.info().topic.map(String::from);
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
        Ok(ReadSummary { input, coverage, skips })
    }
}
