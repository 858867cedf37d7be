//! `copartition identify`: infers from a topic's records which partitioners wrote them.

use std::str::FromStr;

use clap::Args;
use copartition_analysis::records::LabelSource;
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{Analysis, IdentifyOptions};

use crate::args::ReportArgs;
use crate::error::CliResult;
use crate::help::REPAIR_DETAILS_HELP;
use crate::input::{InputArgs, OpenOptions};
use crate::output::Output;
use crate::stderr::print_note;

/// Identify the partitioners that wrote a topic, and how to make the producers agree.
///
/// Compares each key's actual partition with the one that every known partitioner would choose. A
/// partitioner is named only if the chance of a coincidence is below 1 in 100.
///
/// Exits with 0 if one partitioner explains every key, and with 3 (cannot tell) if there are too
/// few keys, or two schemas with the same ids that may be two types of keys. Exits with 1 if no
/// single partitioner explains the keys: the producers disagree, ignore the key, or use an unknown
/// partitioner.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("details", |arg| arg.help(REPAIR_DETAILS_HELP)))]
// These two flags are hidden because the report has no list of keys.
#[command(mut_arg("top", |arg| arg.hide(true)), mut_arg("show_key", |arg| arg.hide(true)))]
pub(crate) struct IdentifyArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    /// Break down the partitioners by header:NAME, field:NAME, hour (UTC), or producer-id (needs
    /// the output of kafka-dump-log). Use offset to see which part of the log each partitioner
    /// wrote
    #[arg(long, value_name = "WHAT")]
    pub(crate) by: Option<GroupBy>,
    /// Show every hash rule that fits, and every client that uses it, including retired versions
    /// and hand-written ports
    #[arg(long)]
    pub(crate) all: bool,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

/// The value of `--by`, which says how the report breaks down each partitioner's records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupBy {
    /// By a value that is read from each record, such as a header or the hour.
    Label(LabelSource),
    /// By the records' offsets in their partitions.
    Offset,
}

impl FromStr for GroupBy {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "offset" => Ok(Self::Offset),
            text => LabelSource::from_name(text)
                .map(Self::Label)
                .ok_or("must be header:NAME, field:NAME, hour, producer-id or offset"),
        }
    }
}

pub(crate) fn run(args: &IdentifyArgs, output: &mut Output) -> CliResult {
    let label = match &args.by {
        Some(GroupBy::Label(label)) => Some(label.clone()),
        Some(GroupBy::Offset) | None => None,
    };
    // A header or a field may be as sensitive as a key, unlike an hour or a producer id.
    let is_label_user_data = matches!(label, Some(LabelSource::Header(_) | LabelSource::Field(_)));
    let page = args.report.html.open()?;
    let input = args.input.open_with(OpenOptions { label, ..OpenOptions::default() })?;

    let options = IdentifyOptions {
        key_memory: args.input.explicit_key_memory(),
        all: args.all,
        by_offset: args.by == Some(GroupBy::Offset),
        redact_labels: is_label_user_data && args.report.display.redact,
        key_display: args.report.display.to_key_display(),
    };
    let mut analysis = options.start(input.partition_count())?;
    let summary = input.read(|source| analysis.read_source(source))?;
    let result = analysis.finish()?;

    if let Some(field) = result.suggested_time_field() {
        let flag = shell_quote_option("--timestamp-field", field);
        print_note(&format!("to see when each partitioner wrote, add {flag}"));
    }
    output.print_input_result(&args.report, page, result, &args.input, &summary)
}

const EXAMPLES: &str = r"Examples:
  $ copartition identify examples/data/orders.ndjson -n 12
  orders.ndjson: matches java (murmur2) for all 40 keys
  $ copartition identify examples/data/purchases.ndjson -n 12
  purchases.ndjson: two partitioners wrote this topic: java (murmur2) 72.7%,
  librdkafka (crc32) 27.3%; 28 of 40 keys are on more than one partition
  ...";
