//! Several inputs to compare.

use std::ffi::OsString;
use std::path::Path;

use clap::ArgGroup;
use clap::Args;
use copartition::PartitionCount;
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::report::shell_quote_path;
use copartition_analysis::{self as analysis, escape_invisible};
use copartition_input::ReadPurpose;

use super::file::{FileArgs, ReadRequirements, files_only_error};
use super::file_names::display_file_name;
use super::live;
use super::selection::SelectionArgs;
use crate::args::parse_partition_count;
use crate::error::{CliError, CliResult};

/// The inputs of a command that reads two or more.
#[derive(Args)]
#[command(group = ArgGroup::new("topic").args(["topics", "config"]).multiple(true))]
pub(crate) struct MultipleInputArgs {
    /// The files, each with the records of one topic; `-` is stdin. With --config NAME=FILE,
    /// NAME:TOPIC is a live topic
    #[arg(value_name = "INPUT")]
    inputs: Vec<OsString>,
    /// The partition counts: one for all files, or one for each input; for a live topic it is read
    /// from the broker
    #[arg(
        short = 'n',
        long,
        value_name = "N,...",
        value_delimiter = ',',
        allow_negative_numbers = true
    )]
    partitions: Vec<String>,
    #[command(flatten)]
    file: FileArgs,
    #[command(flatten)]
    selection: SelectionArgs,
    /// A live topic of the broker that the flags below name; may be given more than once, and comes
    /// after the inputs
    #[arg(
        id = "topics",
        short = 't',
        long = "topic",
        value_name = "NAME",
        help_heading = "Live topic"
    )]
    topics: Vec<String>,
    /// A file of properties for the inputs that start with NAME and a colon, instead of -b and -F
    #[arg(long, value_name = "NAME=FILE", value_parser = parse_config, help_heading = "Live topic")]
    config: Vec<(String, OsString)>,
    #[command(flatten)]
    broker: live::BrokerArgs,
}

/// One of several inputs, ready to be read.
pub(crate) struct ComparedInput<'a> {
    /// The input as it was given.
    pub(crate) given: String,
    /// The input's name in answers: the file's name without folders, unless another one has the
    /// same name.
    pub(crate) name: String,
    /// The arguments with which a command reads only this input.
    pub(crate) arguments: String,
    count: PartitionCount,
    from: From<'a>,
    part: RecordFilter,
}

enum From<'a> {
    File(&'a OsString, &'a FileArgs),
    Topic(Box<live::LiveTopic>),
}

/// An input's name, and its kind.
enum Asked<'a> {
    File(&'a OsString),
    Topic { name: String, topic: &'a str, config: Option<&'a OsString> },
}

impl MultipleInputArgs {
    /// The most memory for the keys of each input, in bytes.
    pub(crate) fn key_memory(&self) -> usize {
        let asked = self.asked().unwrap_or_default();
        self.selection
            .key_memory(asked.iter().filter(|it| matches!(it, Asked::Topic { .. })).count())
    }

    /// Prints that the keys of an input needed more.
    pub(crate) fn say_full(&self, name: &str) {
        SelectionArgs::say_full(name, self.key_memory());
    }

    /// Connects to the live topics. Files are opened later, one by one. `redact` is whether no key
    /// may be shown.
    pub(crate) fn open(&self, redact: bool) -> CliResult<Vec<ComparedInput<'_>>> {
        let asked = self.asked()?;
        let inputs = asked.len();
        if inputs < 2 {
            return Err(CliError::Message(format!(
                "at least two inputs must be given, got {inputs}"
            )));
        }
        let counts = self.partitions.iter().map(|count| parse_partition_count(count));
        let counts = counts.collect::<Result<Vec<_>, _>>()?;
        let has_files = asked.iter().any(|asked| matches!(asked, Asked::File(_)));
        if let Some(flag) = self.file.flag().filter(|_| !has_files) {
            return Err(files_only_error(flag));
        }
        let (of_files, of_each) = match counts.as_slice() {
            [] => (None, None),
            [one] if has_files => (Some(*one), None),
            all if all.len() == inputs => (None, Some(all)),
            all => {
                return Err(CliError::Message(format!(
                    "partition counts must be one for all files or one for each of the {inputs} \
                     inputs, got {}",
                    all.len()
                )));
            }
        };
        self.selection.say();
        let part = self.selection.part()?;
        let mut opened: Vec<ComparedInput<'_>> = asked
            .into_iter()
            .enumerate()
            .map(|(place, asked)| {
                let own = of_each.and_then(|counts| counts.get(place)).copied();
                self.open_one(asked, own, of_files, part, redact)
            })
            .collect::<CliResult<_>>()?;
        let names: Vec<String> = opened.iter().map(|one| one.name.clone()).collect();
        for one in &mut opened {
            if names.iter().filter(|name| **name == one.name).count() > 1 {
                one.name.clone_from(&one.given);
            }
        }
        Ok(opened)
    }

    fn asked(&self) -> CliResult<Vec<Asked<'_>>> {
        let inputs = self.inputs.iter().map(|input| {
            let topic = input.to_str().and_then(|text| text.split_once(':'));
            let config = topic.and_then(|(name, topic)| {
                let config = self.config.iter().find(|(config, _)| config == name);
                config.map(|(_, file)| (topic, file))
            });
            match config {
                Some((topic, file)) => {
                    let name = input.to_string_lossy().into_owned();
                    Asked::Topic { name, topic, config: Some(file) }
                }
                None => Asked::File(input),
            }
        });
        let topics = self.topics.iter().map(|topic| Asked::Topic {
            name: topic.clone(),
            topic,
            config: None,
        });
        let asked: Vec<_> = inputs.chain(topics).collect();
        let unused = self.config.iter().find(|(_, file)| {
            !asked.iter().any(|asked| {
                    matches!(asked, Asked::Topic { config: Some(config), .. } if *config == file)
                })
        });
        if let Some((name, _)) = unused {
            return Err(CliError::Message(format!(
                "an input must be {name}:TOPIC for --config {name}, got none"
            )));
        }
        Ok(asked)
    }

    fn open_one<'a>(
        &'a self,
        asked: Asked<'a>,
        own: Option<PartitionCount>,
        of_files: Option<PartitionCount>,
        part: RecordFilter,
        redact: bool,
    ) -> CliResult<ComparedInput<'a>> {
        match asked {
            Asked::File(path) => {
                let given = escape_invisible(&path.to_string_lossy()).into_owned();
                let name = display_file_name(path);
                if let Some((config, _)) =
                    given.split_once(':').filter(|_| !Path::new(path).exists())
                {
                    return Err(CliError::Message(format!(
                        "{given}: no such file, and no --config {config}=FILE that would make it a \
                         topic"
                    )));
                }
                let Some(count) = own.or(of_files) else {
                    return Err(CliError::Message(format!(
                        "{given}: the partition count of a file must be given with -n, got none: \
                         `kafka-topics.sh --describe` prints it (-n 12, or -n 12,6 for two files)"
                    )));
                };
                let words =
                    [shell_quote_path(&path.to_string_lossy()), format!("-n {}", count.get())];
                let words = words.into_iter().chain(self.file.arguments(redact));
                let words = words.chain(self.selection.arguments());
                let arguments = words.collect::<Vec<_>>().join(" ");
                let from = From::File(path, &self.file);
                Ok(ComparedInput { given, name, arguments, count, from, part })
            }
            Asked::Topic { name, topic, config } => {
                let own_count = own.map(|count| format!("-n {}", count.get()));
                let words = self.broker.arguments(topic, config).into_iter().chain(own_count);
                let words = words.chain(self.selection.arguments());
                let arguments = words.collect::<Vec<_>>().join(" ");
                let topic = self.broker.open(topic, config, own, &part)?;
                let count = own.unwrap_or(topic.partition_count());
                let given = escape_invisible(&name).into_owned();
                let name = given.clone();
                let from = From::Topic(Box::new(topic));
                Ok(ComparedInput { given, name, arguments, count, from, part })
            }
        }
    }
}

impl ComparedInput<'_> {
    /// Its partition count: the given one, or that of the live topic.
    pub(crate) fn count(&self) -> PartitionCount {
        self.count
    }

    /// Returns the source, and prints warnings about it.
    pub(crate) fn read(
        self,
        mut each: impl FnMut(&mut dyn RecordSource) -> Result<(), analysis::Error>,
    ) -> CliResult<()> {
        let part = self.part;
        let wanted = ReadRequirements {
            purpose: ReadPurpose::KeysAndPartitions,
            partitions: Some(self.count),
            by: None,
        };
        let mut each = |source: &mut dyn RecordSource| part.apply(source, &mut each);
        match self.from {
            From::File(path, reading) => reading.read(path, &wanted, &mut each),
            From::Topic(mut topic) => Ok(each(topic.as_mut())?),
        }
    }
}

fn parse_config(text: &str) -> Result<(String, OsString), &'static str> {
    match text.split_once('=') {
        Some((name, file)) if !name.is_empty() && !file.is_empty() => {
            Ok((name.into(), file.into()))
        }
        _ => Err("must be NAME=FILE"),
    }
}
