//! `copartition compare`: checks whether two or more topics are co-partitioned.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use copartition_analysis::{AnalysisResult, CompareOptions, TopicToCompare};

use crate::args::{OutputFormat, ReportArgs};
use crate::error::CliResult;
use crate::help::REPAIR_DETAILS_HELP;
use crate::input::{MultipleInputArgs, ReadSummary};
use crate::output::Output;
use crate::stderr::print_note;

/// Check whether topics are co-partitioned, as a join requires.
///
/// Topics are co-partitioned if each key is on the same partition in all of them. Each topic is
/// compared with the first, key by key. The inputs can be files, live topics in one cluster (-b,
/// and -t for each topic), or live topics in different clusters: `src:orders dst:orders --config
/// src=FILE --config dst=FILE`.
///
/// Exits with 1 if a topic differs from the first. Exits with 3 (cannot tell) if the topics share
/// no keys, or so few that their partitions could match by chance, or if keys are damaged.
///
/// With --group, it also exits with 1 if equal partitions go to different members. It exits with 3
/// if the next rebalance can separate them, if Kafka Streams has separated them, or if the group is
/// empty, unknown or rebalancing, or does not read all partitions of both topics.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("details", |arg| arg.help(REPAIR_DETAILS_HELP)))]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    pub(crate) inputs: MultipleInputArgs,
    /// Also check that this consumer group gives equal partitions of the topics to the same member.
    /// This needs Describe on the group, and does not join it
    #[arg(long, value_name = "GROUP", value_parser = NonEmptyStringValueParser::new())]
    group: Option<String>,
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

    let topic_names =
        if args.group.is_some() { args.inputs.list_topics_for_group()? } else { Vec::new() };
    let inputs = args.inputs.open(args.report.display.redact)?;
    // The group is described first, so that a failed request does not waste a long read.
    let group = match (&args.group, inputs.first()) {
        (Some(name), Some(input)) => input.describe_group(name)?,
        _ => None,
    };

    let mut topics = Vec::new();
    let mut summary = ReadSummary::default();
    for input in inputs {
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
    // The reports need no input name or arguments, because each topic carries its own.
    let Some(group) = group else {
        let make_report = |max_rows| result.to_report("", max_rows);
        return output.print_result_with(&args.report, page, &result, &summary, &make_report);
    };

    let result = result.with_group(&group, &topic_names);
    if args.report.format() == OutputFormat::Csv {
        for note in result.notes() {
            print_note(&note);
        }
    }
    let make_report = |max_rows| result.to_report("", max_rows);
    output.print_result_with(&args.report, page, &result, &summary, &make_report)
}

const EXAMPLES: &str = r"Examples:
  $ copartition compare examples/data/orders.ndjson examples/data/payments.ndjson -n 12
  orders.ndjson and payments.ndjson are not co-partitioned: 36 of 40 shared keys
  are on different partitions
  ...";
