//! The inputs of `copartition compare`: two or more topics, each in a file or on a broker.
//!
//! A live topic is named in one of two ways. `-t TOPIC` uses the cluster of `-b` and `-F`.
//! `NAME:TOPIC` uses the cluster of `--config NAME=FILE`, so that topics on different clusters can
//! be compared.

use std::ffi::OsString;
use std::path::Path;

use clap::ArgGroup;
use clap::Args;
use copartition::PartitionCount;
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::report::shell_quote_path;
use copartition_analysis::{self as analysis, GroupDescription, escape_invisible};
use copartition_input::ReadPurpose;

use super::file::{FileArgs, ReadRequirements, files_only_error};
use super::file_names::display_file_name;
use super::live::{BrokerArgs, LiveTopic};
use super::selection::{SelectionArgs, print_memory_limit_note};
use crate::args::parse_partition_count;
use crate::error::{CliError, CliResult};

/// The arguments that name two or more topics.
#[derive(Args)]
// The broker flags require an argument or a group with the id `topic`.
#[command(group = ArgGroup::new("topic").args(["topics", "config"]).multiple(true))]
pub(crate) struct MultipleInputArgs {
    /// The topics to compare, one per file. Use `-` for stdin. With --config NAME=FILE, NAME:TOPIC
    /// is a live topic
    #[arg(value_name = "INPUT")]
    inputs: Vec<OsString>,
    /// The number of partitions: one count for all files, or one per input. For a live topic, the
    /// default comes from the broker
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
    /// A live topic to compare, in the cluster that -b or -F specifies. Can be repeated. These
    /// topics come after the INPUT arguments in the comparison
    #[arg(
        id = "topics",
        short = 't',
        long = "topic",
        value_name = "NAME",
        help_heading = "Live topic"
    )]
    topics: Vec<String>,
    /// Define the cluster NAME with a file of client properties. Inputs of the form NAME:TOPIC use
    /// this file instead of -b and -F
    #[arg(long, value_name = "NAME=FILE", value_parser = parse_config, help_heading = "Live topic")]
    config: Vec<(String, OsString)>,
    #[command(flatten)]
    broker: BrokerArgs,
}

/// An input as the command line names it, before it is opened.
enum InputSpec<'a> {
    File(&'a OsString),
    Topic {
        /// The argument, which is `TOPIC` or `NAME:TOPIC`.
        full_name: &'a str,
        topic: &'a str,
        /// The file of `--config NAME=FILE`.
        cluster_config: Option<&'a OsString>,
    },
}

/// The values of `-n`, interpreted for a list of inputs.
enum PartitionCounts {
    Unspecified,
    /// One count for every file. Live topics keep the count that their broker reports.
    ForAllFiles(PartitionCount),
    /// One count for each input, in the order of the inputs.
    PerInput(Vec<PartitionCount>),
}

impl PartitionCounts {
    /// Returns the count that the user has specified for `spec`, which is input number `index`.
    fn get(&self, index: usize, spec: &InputSpec<'_>) -> Option<PartitionCount> {
        match (self, spec) {
            (Self::PerInput(counts), _) => counts.get(index).copied(),
            (Self::ForAllFiles(count), InputSpec::File(_)) => Some(*count),
            (Self::ForAllFiles(_), InputSpec::Topic { .. }) | (Self::Unspecified, _) => None,
        }
    }
}

impl MultipleInputArgs {
    /// Returns the memory limit for the keys of each input, in bytes. The inputs get equal shares.
    pub(crate) fn key_memory(&self) -> usize {
        let specs = self.parse_specs().unwrap_or_default();
        let has_live_topic = specs.iter().any(|spec| matches!(spec, InputSpec::Topic { .. }));
        self.selection.key_memory(has_live_topic) / specs.len().max(1)
    }

    /// Prints that the keys of the input `name` exceeded the memory limit.
    pub(crate) fn print_memory_limit_note(&self, name: &str) {
        print_memory_limit_note(name, self.key_memory());
    }

    /// Returns the broker's name for each input. Fails unless all inputs are live topics of one
    /// cluster, since only those can be read by one consumer group.
    pub(crate) fn list_topics_for_group(&self) -> CliResult<Vec<&str>> {
        let mut topics = Vec::new();
        let mut first_cluster = None;
        for spec in self.parse_specs()? {
            match spec {
                InputSpec::File(path) => {
                    return Err(CliError::Message(format!(
                        "--group needs live topics, but {} is a file: use -b, and -t for each topic",
                        path.to_string_lossy()
                    )));
                }
                InputSpec::Topic { full_name, topic, cluster_config } => {
                    if *first_cluster.get_or_insert(cluster_config) != cluster_config {
                        return Err(CliError::Message(format!(
                            "--group needs topics of one cluster, but {full_name} has other \
                             connection settings than the first topic: use -t for each topic"
                        )));
                    }
                    topics.push(topic);
                }
            }
        }
        Ok(topics)
    }

    /// Validates the arguments, and connects to the live topics. Files are opened later, by
    /// [`ComparedInput::read`]. With `redact`, the inputs' `cli_arguments` contain no key.
    pub(crate) fn open(&self, redact: bool) -> CliResult<Vec<ComparedInput<'_>>> {
        let specs = self.parse_specs()?;
        let input_count = specs.len();
        if input_count < 2 {
            return Err(CliError::Message(format!(
                "compare needs at least two files or topics, got {input_count}"
            )));
        }
        let counts = self.partitions.iter().map(|count| parse_partition_count(count));
        let counts = counts.collect::<Result<Vec<_>, _>>()?;
        let has_files = specs.iter().any(|spec| matches!(spec, InputSpec::File(_)));
        if !has_files && let Some(flag) = self.file.specified_flags().next() {
            return Err(files_only_error(flag));
        }
        let counts = match counts.as_slice() {
            [] => PartitionCounts::Unspecified,
            [count] if has_files => PartitionCounts::ForAllFiles(*count),
            _ if counts.len() == input_count => PartitionCounts::PerInput(counts),
            _ => {
                return Err(CliError::Message(format!(
                    "-n needs one partition count for all files, or one for each of the \
                     {input_count} inputs, got {}",
                    counts.len()
                )));
            }
        };
        self.selection.print_notes();
        let filter = self.selection.to_filter(self.broker.end_time())?;

        let mut inputs = Vec::new();
        for (index, spec) in specs.into_iter().enumerate() {
            let explicit_count = counts.get(index, &spec);
            inputs.push(match spec {
                InputSpec::File(path) => self.prepare_file(path, explicit_count, filter, redact)?,
                InputSpec::Topic { full_name, topic, cluster_config } => {
                    self.open_topic(full_name, topic, cluster_config, explicit_count, filter)?
                }
            });
        }
        disambiguate_names(&mut inputs);
        Ok(inputs)
    }

    /// Lists the positional inputs, followed by the topics of `-t`. Fails if no input uses the file
    /// of a `--config` flag.
    fn parse_specs(&self) -> CliResult<Vec<InputSpec<'_>>> {
        let mut specs: Vec<_> = self.inputs.iter().map(|input| self.parse_spec(input)).collect();
        for topic in &self.topics {
            specs.push(InputSpec::Topic { full_name: topic, topic, cluster_config: None });
        }

        for (name, file) in &self.config {
            let is_used = specs.iter().any(|spec| match spec {
                InputSpec::Topic { cluster_config, .. } => *cluster_config == Some(file),
                InputSpec::File(_) => false,
            });
            if !is_used {
                return Err(CliError::Message(format!(
                    "no input uses --config {name}: add an input of the form {name}:TOPIC"
                )));
            }
        }
        Ok(specs)
    }

    /// Interprets a positional input. `NAME:TOPIC` is a live topic if a `--config` flag defines
    /// `NAME`, and everything else is a file.
    fn parse_spec<'a>(&'a self, input: &'a OsString) -> InputSpec<'a> {
        if let Some(full_name) = input.to_str()
            && let Some((cluster, topic)) = full_name.split_once(':')
            && let Some((_, file)) = self.config.iter().find(|(name, _)| name == cluster)
        {
            return InputSpec::Topic { full_name, topic, cluster_config: Some(file) };
        }
        InputSpec::File(input)
    }

    /// Checks the arguments for one file, without opening the file.
    fn prepare_file<'a>(
        &'a self,
        path: &'a OsString,
        explicit_count: Option<PartitionCount>,
        filter: RecordFilter,
        redact: bool,
    ) -> CliResult<ComparedInput<'a>> {
        let full_name = escape_invisible(&path.to_string_lossy()).into_owned();
        if let Some((cluster, _)) = full_name.split_once(':')
            && !Path::new(path).exists()
        {
            return Err(CliError::Message(format!(
                "{full_name}: no such file. If this is a live topic, add --config {cluster}=FILE"
            )));
        }
        let Some(partition_count) = explicit_count else {
            return Err(CliError::Message(format!(
                "{full_name}: the partition count is missing: add -n 12, for example, or -n 12,6 \
                 for two files. `kafka-topics.sh --describe` prints a topic's partition count"
            )));
        };

        let mut arguments = vec![shell_quote_path(&path.to_string_lossy())];
        arguments.push(format!("-n {}", partition_count.get()));
        arguments.extend(self.file.to_cli_arguments(redact));
        arguments.extend(self.selection.to_cli_arguments(self.broker.end_time()));
        Ok(ComparedInput {
            full_name,
            name: display_file_name(path),
            cli_arguments: arguments.join(" "),
            partition_count,
            source: InputSource::File(path, &self.file),
            filter,
        })
    }

    /// Connects to one live topic.
    fn open_topic(
        &self,
        full_name: &str,
        topic: &str,
        cluster_config: Option<&OsString>,
        explicit_count: Option<PartitionCount>,
        filter: RecordFilter,
    ) -> CliResult<ComparedInput<'_>> {
        let mut arguments = self.broker.to_cli_arguments(topic, cluster_config);
        if let Some(count) = explicit_count {
            arguments.push(format!("-n {}", count.get()));
        }
        arguments.extend(self.selection.to_cli_arguments(self.broker.end_time()));

        let live_topic = self.broker.open(topic, cluster_config, explicit_count, None, &filter)?;
        let full_name = escape_invisible(full_name).into_owned();
        Ok(ComparedInput {
            name: full_name.clone(),
            full_name,
            cli_arguments: arguments.join(" "),
            partition_count: explicit_count.unwrap_or(live_topic.partition_count()),
            source: InputSource::Topic(live_topic),
            filter,
        })
    }
}

/// Gives inputs with equal short names, such as `a/dump.csv` and `b/dump.csv`, their full names.
fn disambiguate_names(inputs: &mut [ComparedInput<'_>]) {
    let names: Vec<String> = inputs.iter().map(|input| input.name.clone()).collect();
    for input in inputs {
        if names.iter().filter(|name| **name == input.name).count() > 1 {
            input.name.clone_from(&input.full_name);
        }
    }
}

/// One of the compared topics, ready to be read.
pub(crate) struct ComparedInput<'a> {
    /// The input as the user typed it, with invisible characters escaped.
    pub(crate) full_name: String,
    /// The input's name in reports. A file's name has no directory, unless that is ambiguous.
    pub(crate) name: String,
    /// The arguments with which a suggested command reads only this input.
    pub(crate) cli_arguments: String,
    partition_count: PartitionCount,
    source: InputSource<'a>,
    filter: RecordFilter,
}

enum InputSource<'a> {
    File(&'a OsString, &'a FileArgs),
    Topic(Box<dyn LiveTopic>),
}

impl ComparedInput<'_> {
    /// Returns the input's value of `-n`, or else the live topic's partition count.
    pub(crate) fn partition_count(&self) -> PartitionCount {
        self.partition_count
    }

    /// Asks a live topic's cluster about a consumer group. Returns `None` for a file.
    pub(crate) fn describe_group(&self, group: &str) -> CliResult<Option<GroupDescription>> {
        match &self.source {
            InputSource::File(..) => Ok(None),
            InputSource::Topic(topic) => Ok(Some(topic.describe_group(group)?)),
        }
    }

    /// Passes the selected records to `consume`, and prints any warnings about a file. Returns
    /// whether the keys were the records' keys.
    pub(crate) fn read(
        self,
        mut consume: impl FnMut(&mut dyn RecordSource) -> Result<(), analysis::Error>,
    ) -> CliResult<analysis::KeyOrigin> {
        let requirements = ReadRequirements {
            purpose: ReadPurpose::KeysAndPartitions,
            partition_count: Some(self.partition_count),
            partitioner: None,
            label: None,
            filter: self.filter,
        };
        let filter = self.filter;
        let mut consume_filtered =
            |source: &mut dyn RecordSource| filter.apply(source, &mut consume);
        match self.source {
            InputSource::File(path, args) => args.read(path, &requirements, &mut consume_filtered),
            InputSource::Topic(mut topic) => {
                consume_filtered(topic.as_mut())?;
                Ok(analysis::KeyOrigin::RecordKey)
            }
        }
    }
}

/// Parses the value of `--config` into the cluster's name and its properties file.
fn parse_config(text: &str) -> Result<(String, OsString), &'static str> {
    match text.split_once('=') {
        Some((name, file)) if !name.is_empty() && !file.is_empty() => {
            Ok((name.into(), file.into()))
        }
        _ => Err("must be NAME=FILE"),
    }
}
