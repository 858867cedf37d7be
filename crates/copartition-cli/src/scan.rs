//! `copartition scan`: samples the topics of a cluster, and lists those that have a problem.

use std::process::ExitCode;
use std::sync::atomic::Ordering;

use clap::builder::{NonEmptyStringValueParser, Resettable};
use clap::{Arg, Args};
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{ScanOptions, defaults, parse_timestamp_or_age};
use copartition_input::{FailedTopic, MultiTopicSampler, SampleRequest};

use crate::args::{ReportArgs, parse_positive};
use crate::error::{CliResult, EXIT_INTERRUPTED};
use crate::input::{ConnectionArgs, ctrl_c_flag, print_ignored_properties};
use crate::output::Output;
use crate::progress::Progress;
use crate::stderr::print_note;

/// Scan a cluster for topics with partitioning problems.
///
/// Samples the newest records and some ranges of older records in each topic, checks them against
/// the partitioner that wrote the topic, and lists the worst topics first. Topics whose newest
/// records cannot be read are listed too. The command joins no consumer group and commits no
/// offsets.
///
/// Exits with 1 if a topic has a fault. Otherwise, exits with 3 (cannot tell) if a topic could not
/// be read, if a topic's sample shows producers that disagree, or if no topic has enough keys.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_args(clear_requirements))]
#[command(mut_arg("top", |arg| arg
    .help("The maximum number of unread topics, notices and hints to list. Faults are always \
           listed [default: 10]")))]
pub(crate) struct ScanArgs {
    /// The topic to scan: a name, or a regular expression that matches whole names, such as
    /// 'payments.*'. Can be repeated [default: all topics]
    #[arg(id = "topic", short = 't', long, value_name = "NAME")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    topics: Vec<String>,
    /// A topic to skip: a name or a regular expression, as for --topic. Can be repeated
    #[arg(long, value_name = "NAME")]
    exclude: Vec<String>,
    /// Read at most N records per topic, divided evenly among its partitions
    #[arg(long, value_name = "N", value_parser = parse_positive)]
    #[arg(default_value_t = defaults::SCAN_SAMPLE_RECORDS as usize)]
    sample: usize,
    /// Start each partition at its first record with a timestamp from this time on. TIME is an age
    /// such as 90s, 30m, 1h or 2d, a UTC date or time such as 2026-11-30 or 2026-11-30T02:10, or
    /// milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    #[command(flatten)]
    connection: ConnectionArgs,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

/// Removes what `arg` requires. The connection flags normally require `-t`, but `scan` reads all
/// topics without it.
fn clear_requirements(arg: Arg) -> Arg {
    arg.requires(Resettable::Reset)
}

pub(crate) fn run(args: &ScanArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let max_records = args.sample as u64;
    let since = args.since.as_deref().map(parse_timestamp_or_age).transpose()?;
    let properties = args.connection.load_properties(None)?;
    let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();

    let request = SampleRequest {
        topics: args.topics.clone(),
        excluded: args.exclude.clone(),
        properties,
        max_records,
        since,
        timeout: args.connection.timeout(),
        print_note,
    };
    let stop_flag = ctrl_c_flag();
    let sampler = MultiTopicSampler::open(request, stop_flag)?;
    print_ignored_properties(sampler.ignored_properties());
    let topic_count = sampler.remaining_topics();
    let noun = if topic_count == 1 { "topic" } else { "topics" };
    print_note(&format!("{servers}: {topic_count} {noun}"));

    // The report suggests commands for single topics, which need these flags too.
    let mut arguments = args.connection.to_cli_arguments(None, None);
    if let Some(since) = &args.since {
        arguments.push(shell_quote_option("--since", since));
    }
    let options = ScanOptions {
        sample: Some(max_records),
        since,
        cli_arguments: arguments.join(" "),
        key_display: args.report.display.to_key_display(),
    };

    let mut scan = options.start(topic_count);
    let mut progress = Progress::new(&servers, topic_count as u64);
    for (topics_done, topic) in (1..).zip(sampler) {
        match topic {
            Ok(mut sample) => scan.add_topic(&mut sample),
            Err(FailedTopic { name, error }) => scan.add_unreadable_topic(&name, &error),
        }
        progress.set_position(topics_done);
    }
    // Remove the progress line before the report is printed.
    drop(progress);

    let exit_code = output.print_named_result(&args.report, page, &scan.finish(), &servers, "")?;
    if stop_flag.load(Ordering::Relaxed) {
        return Ok(ExitCode::from(EXIT_INTERRUPTED));
    }
    Ok(exit_code)
}

const EXAMPLES: &str = r"Examples, with a broker at localhost:9092:
  $ copartition scan -b localhost:9092
  $ copartition scan -F client.properties -t 'shop\..*' --html scan.html
  $ copartition scan -b localhost:9092 --exclude clicks --format json";
