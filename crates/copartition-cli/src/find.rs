//! `copartition find`: the records of a key in a live topic.

use clap::Args;
use copartition_analysis::limits::MAX_LISTED_RECORDS;
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::{self as analysis, AnalysisResult, CsvTable, FindOptions};

use crate::args::{KeyArgs, OutputFormat, PartitionerArg, ReportArgs};
use crate::error::{CliError, CliResult};
use crate::input::{BrokerArgs, SkipLog};
use crate::output::Output;
use crate::stderr::print_note;

/// Find the records of a key in a live topic.
///
/// It reads the partition where the key should be. --all-partitions also reads the others: two
/// producers may disagree, or the topic may have grown. It joins no consumer group and commits
/// nothing. The exit status is 1 when the key is on another partition too, and 3 when it is not
/// found.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct FindArgs {
    #[command(flatten)]
    pub(crate) key: KeyArgs,
    /// The topic
    #[arg(short = 't', long, value_name = "NAME")]
    pub(crate) topic: String,
    /// Read the other partitions too
    #[arg(long)]
    pub(crate) all_partitions: bool,
    #[command(flatten)]
    pub(crate) broker: BrokerArgs,
    #[command(flatten)]
    pub(crate) partitioner: PartitionerArg,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

pub(crate) fn run(args: &FindArgs, out: &mut Output) -> CliResult {
    if args.key.is_stdin() {
        return Err(CliError::Message("find takes one key, got - for stdin".into()));
    }
    let page = args.report.html.open()?;
    let form = args.report.format.format;
    let key = args.key.to_bytes()?;
    let versions = args.key.encode_with_schema(&args.report.display, Some(&args.topic))?;
    let resolved = args.partitioner.resolve()?;
    args.partitioner.print_notes(&resolved, form);
    let mut topic = args.broker.open(&args.topic, None, None, &RecordFilter::default())?;
    let is_printed_at_once =
        page.is_none() && matches!(form, OutputFormat::Ndjson | OutputFormat::Csv);
    let top = match form {
        _ if is_printed_at_once => Some(0),
        OutputFormat::Table if page.is_none() => Some(args.report.top),
        _ => None,
    };
    let options = FindOptions {
        topic: args.topic.clone(),
        partitioner: Some(resolved),
        all_partitions: args.all_partitions,
        top,
        key_display: args.report.display.to_key_display(),
    };
    let mut find = match &versions {
        Some(versions) => options.start_with_versions(versions, topic.partition_count())?,
        None => options.start(key.as_deref(), topic.partition_count())?,
    };
    let mut has_header = false;
    let mut each = |find: &analysis::Find| -> CliResult<()> {
        if !is_printed_at_once {
            return Ok(());
        }
        if form == OutputFormat::Csv {
            let CsvTable { header, rows } = find.to_csv();
            if !std::mem::replace(&mut has_header, true) {
                out.write_csv([header])?;
            }
            out.write_csv(rows)?;
        } else {
            find.write_rows(out)?;
        }
        out.flush()
    };
    for is_wanted in find.read_passes() {
        topic.select_partitions(is_wanted);
        find.read_source(&mut topic, &mut each)?;
    }
    let coverage = topic.info().coverage();
    if is_printed_at_once {
        let report = find.to_report(&args.topic, 0).with_coverage(&coverage);
        return out.finish(coverage.adjust_status(find.status()), &report, form);
    }
    if find.records.len() == MAX_LISTED_RECORDS {
        let most = MAX_LISTED_RECORDS;
        print_note(&format!(
            "only the first {most} records are listed; --format ndjson prints all"
        ));
    }
    let input = args.broker.arguments(&args.topic, None).join(" ");
    let report = |most| find.to_report(&args.topic, most).with_input(&input);
    out.print_result_with(&args.report, page, (&find, &SkipLog::default()), &coverage, &report)
}

const EXAMPLES: &str = r"Example, with a broker at localhost:9092:
  $ copartition find user-3 -b localhost:9092 -t orders --all-partitions
  2 records on partition 5, where java puts it
  ...";
