//! Reads the samples of `copartition scan`, and prints its result.

use std::process::ExitCode;
use std::sync::atomic::Ordering;

use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{ScanOptions, parse_timestamp_or_age};
use copartition_input::{FailedTopic, MultiTopicSampler, SampleRequest};

use super::ScanArgs;
use crate::error::{CliResult, EXIT_INTERRUPTED};
use crate::input::{ctrl_c_flag, print_ignored_properties};
use crate::output::Output;
use crate::progress::Progress;
use crate::stderr::print_note;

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
