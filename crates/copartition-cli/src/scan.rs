//! `copartition scan`: which topics of a cluster have a problem.

use std::process::ExitCode;
use std::sync::atomic::Ordering;

use clap::builder::{NonEmptyStringValueParser, Resettable};
use clap::{Arg, Args};
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{ScanOptions, defaults, parse_timestamp_or_age};
use copartition_input::{FailedTopic, MultiTopicSampler, SampleRequest};

use crate::args::{ReportArgs, parse_positive};
use crate::error::CliResult;
use crate::input::{ConnectionArgs, ctrl_c_flag};
use crate::output::Output;
use crate::progress::Progress;
use crate::stderr::print_note;

/// Find the topics of a cluster that have a problem, each judged by its own partitioner.
///
/// It reads the newest records of each topic and stretches of the older ones, and lists the worst topics
/// first. A topic that cannot be read up to its newest records is listed too. It joins no consumer group
/// and commits nothing. The exit status is 1 when a topic has a fault, and 3 when most topics could not
/// be read or none has enough keys.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_args(for_all))]
#[command(mut_arg("top", |arg| arg.help("How many unread topics, notices and hints to list")))]
pub(crate) struct ScanArgs {
    /// A topic, or a regular expression for whole names such as 'payments.*'; may be given several times
    /// [default: all topics]
    #[arg(id = "topic", short = 't', long, value_name = "NAME")]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    topics: Vec<String>,
    /// The same for topics to leave out
    #[arg(long, value_name = "NAME")]
    exclude: Vec<String>,
    /// Read at most this many records of each topic, evenly from its partitions
    #[arg(long, value_name = "N", value_parser = parse_positive)]
    #[arg(default_value_t = defaults::SCAN_SAMPLE_RECORDS as usize)]
    sample: usize,
    /// Read only the records since a time: 1h (an hour ago; or 90s, 30m, 2d), or like 2026-11-30 or
    /// 2026-11-30T02:10 in UTC, or in milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    #[command(flatten)]
    connection: ConnectionArgs,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

/// Lets the flags of the connection stand without a topic.
fn for_all(arg: Arg) -> Arg {
    arg.requires(Resettable::Reset)
}

pub(crate) fn run(args: &ScanArgs, out: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let (sample, since) =
        (args.sample as u64, args.since.as_deref().map(parse_timestamp_or_age).transpose()?);
    let properties = args.connection.properties(None)?;
    let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();
    let request = SampleRequest {
        topics: args.topics.clone(),
        excluded: args.exclude.clone(),
        properties,
        max_records: sample,
        since,
        timeout: args.connection.timeout,
    };
    let stopped = ctrl_c_flag();
    let topics = MultiTopicSampler::open(request, stopped)?;
    if !topics.ignored_properties().is_empty() {
        let ignored = topics.ignored_properties().join(", ");
        print_note(&format!("ignored properties, which librdkafka does not have: {ignored}"));
    }
    let all = topics.remaining_topics();
    print_note(&format!("{servers}: {all} {}", if all == 1 { "topic" } else { "topics" }));
    let mut arguments = args.connection.cluster_arguments();
    arguments.extend(args.since.iter().map(|since| shell_quote_option("--since", since)));
    let options = ScanOptions {
        sample: Some(sample),
        since,
        cli_arguments: arguments.join(" "),
        key_display: args.report.display.to_key_display(),
    };
    let mut scan = options.start(all);
    let mut progress = Progress::new(&servers, all as u64);
    for (done, topic) in (1..).zip(topics) {
        match topic {
            Ok(mut sample) => scan.add_topic(&mut sample),
            Err(FailedTopic { name, error: why }) => scan.add_unreadable_topic(&name, &why),
        }
        progress.set_position(done);
    }
    drop(progress);
    let exit = out.print_named_result(&args.report, page, &scan.finish(), &servers, "")?;
    Ok(if stopped.load(Ordering::Relaxed) { ExitCode::from(130) } else { exit })
}

const EXAMPLES: &str = r"Examples, with a broker at localhost:9092:
  $ copartition scan -b localhost:9092
  $ copartition scan -F client.properties -t 'shop\..*' --html scan.html
  $ copartition scan -b localhost:9092 --since 1d --exclude clicks --format json";
