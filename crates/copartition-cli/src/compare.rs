//! `copartition compare`: checks whether two or more topics are co-partitioned.

use clap::Args;
use copartition_analysis::{AnalysisResult, CompareOptions, TopicToCompare};

use crate::args::ReportArgs;
use crate::error::CliResult;
use crate::help::REPAIR_DETAILS_HELP;
use crate::input::{MultipleInputArgs, ReadSummary};
use crate::output::Output;

/// Check whether topics are co-partitioned, as a join requires.
///
/// Topics are co-partitioned if each key is on the same partition in all of them. Each topic is
/// compared with the first, key by key. The inputs can be files, live topics in one cluster (-b,
/// and -t for each topic), or live topics in different clusters: `src:orders dst:orders --config
/// src=FILE --config dst=FILE`.
///
/// Exits with 1 if a topic differs from the first. Exits with 3 (cannot tell) if the topics share
/// no keys, or so few that their partitions could match by chance, or if keys are damaged.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("details", |arg| arg.help(REPAIR_DETAILS_HELP)))]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    pub(crate) inputs: MultipleInputArgs,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

pub(crate) fn run(args: &CompareArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let options = CompareOptions {
        top: args.report.top,
        key_memory: Some(args.inputs.key_memory()),
        key_display: args.report.display.to_key_display(),
    };

    let mut topics = Vec::new();
    let mut summary = ReadSummary::default();
    for input in args.inputs.open(args.report.display.redact)? {
        let mut topic = TopicToCompare {
            input: input.full_name.clone(),
            cli_arguments: input.cli_arguments.clone(),
            ..options.new_topic(input.name.clone(), input.partition_count())
        };
        let key_origin = input.read(|source| {
            topic.read_source(source)?;
            summary.skip_log.add(source);
            let last_offsets = &mut summary.coverage.last_offsets;
            *last_offsets = last_offsets.or(source.info().last_offsets);
            Ok(())
        })?;
        summary.context.key_origin = summary.context.key_origin.max(key_origin);
        if topic.needs_more_memory() {
            args.inputs.print_memory_limit_note(&topic.name);
        }
        topics.push(topic);
    }

    let mut result = options.run(&topics)?;
    result.set_context(&summary.context);
    // The report needs no input name or arguments, because each topic carries its own.
    let make_report = |max_rows| result.to_report("", max_rows);
    output.print_result_with(&args.report, page, &result, &summary, &make_report)
}

const EXAMPLES: &str = r"Examples:
  $ copartition compare examples/data/orders.ndjson examples/data/payments.ndjson -n 12
  orders.ndjson and payments.ndjson are not co-partitioned: 36 of 40 shared keys
  are on different partitions
  ...";
