//! `copartition split-keys`: lists the keys that have records on more than one partition.

use clap::Args;
use copartition_analysis::{Analysis, SplitKeysOptions};

use crate::args::ReportArgs;
use crate::error::CliResult;
use crate::help::REPAIR_DETAILS_HELP;
use crate::input::InputArgs;
use crate::output::Output;

/// List the keys that have records on more than one partition.
///
/// The records of such a key can be consumed out of order, a join finds only some of them, and
/// compaction keeps a value on each partition. You do not need to know which partitioner wrote the
/// topic.
///
/// Exits with 1 if a key is split, and with 3 (cannot tell) if there are no keys, if too few could
/// be checked, or if two schemas with the same ids may be two types of keys.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("details", |arg| arg.help(REPAIR_DETAILS_HELP)))]
#[command(mut_arg("top", |arg| arg
    .help("The maximum number of keys to list. --format ndjson and csv list all split keys \
           [default: 10]")))]
pub(crate) struct SplitKeysArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

pub(crate) fn run(args: &SplitKeysArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let input = args.input.open()?;
    let options = SplitKeysOptions {
        key_memory: Some(args.input.key_memory()),
        key_display: args.report.display.to_key_display(),
    };

    let mut analysis = options.start(input.partition_count())?;
    let summary = input.read(|source| analysis.read_source(source))?;
    let result = analysis.finish()?;

    if result.needs_more_memory() {
        args.input.print_memory_limit_note();
    }
    output.print_input_result(&args.report, page, result, &args.input, &summary)
}

const EXAMPLES: &str = r"Examples:
  $ copartition split-keys examples/data/purchases.ndjson -n 12
  purchases.ndjson: 28 of 40 keys are on more than one partition
  ...";
