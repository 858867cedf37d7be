//! `copartition find`: the records of a key in a live topic.

use clap::Args;
use copartition_analysis::limits::MAX_LISTED_RECORDS;
use copartition_analysis::records::{RecordFilter, RecordSource};
use copartition_analysis::{self as analysis, AnalysisResult, CsvTable, FindOptions};

use crate::args::{Form, Key, Partitioner, Printed};
use crate::failure::{Failure, Outcome};
use crate::input::{Broker, Skips};
use crate::output::Out;
use crate::stderr::note;

/// Find the records of a key in a live topic.
///
/// It reads the partition where the key should be. --all-partitions also reads the others: two
/// producers may disagree, or the topic may have grown. It joins no consumer group and commits
/// nothing. The exit status is 1 when the key is on another partition too, and 3 when it is not
/// found.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Find {
    #[command(flatten)]
    pub(crate) key: Key,
    /// The topic
    #[arg(short = 't', long, value_name = "NAME")]
    pub(crate) topic: String,
    /// Read the other partitions too
    #[arg(long)]
    pub(crate) all_partitions: bool,
    #[command(flatten)]
    pub(crate) broker: Broker,
    #[command(flatten)]
    pub(crate) partitioner: Partitioner,
    #[command(flatten)]
    pub(crate) printed: Printed,
}

pub(crate) fn run(args: &Find, out: &mut Out) -> Outcome {
    if args.key.is_stdin() {
        return Err(Failure::Error("find takes one key, got - for stdin".into()));
    }
    let page = args.printed.html.open()?;
    let form = args.printed.format.format;
    let key = args.key.bytes()?;
    let versions = args.key.versions(&args.printed.shown, Some(&args.topic))?;
    let resolved = args.partitioner.resolve()?;
    args.partitioner.say(&resolved, form);
    let mut topic = args.broker.open(&args.topic, None, None, &RecordFilter::default())?;
    let is_printed_at_once = page.is_none() && matches!(form, Form::Ndjson | Form::Csv);
    let top = match form {
        _ if is_printed_at_once => Some(0),
        Form::Table if page.is_none() => Some(args.printed.top),
        _ => None,
    };
    let options = FindOptions {
        topic: args.topic.clone(),
        partitioner: Some(resolved),
        all_partitions: args.all_partitions,
        top,
        key_display: args.printed.shown.get(),
    };
    let mut find = match &versions {
        Some(versions) => options.start_with_versions(versions, topic.partition_count())?,
        None => options.start(key.as_deref(), topic.partition_count())?,
    };
    let mut has_header = false;
    let mut each = |find: &analysis::Find| -> Outcome<()> {
        if !is_printed_at_once {
            return Ok(());
        }
        if form == Form::Csv {
            let CsvTable { header, rows } = find.to_csv();
            if !std::mem::replace(&mut has_header, true) {
                out.csv([header])?;
            }
            out.csv(rows)?;
        } else {
            find.write_rows(out)?;
        }
        out.flush()
    };
    for is_wanted in find.read_passes() {
        topic.only(is_wanted);
        find.read_source(&mut topic, &mut each)?;
    }
    let coverage = topic.info().coverage();
    if is_printed_at_once {
        let report = find.to_report(&args.topic, 0).with_coverage(&coverage);
        return out.exit(coverage.adjust_status(find.status()), &report, form);
    }
    if find.records.len() == MAX_LISTED_RECORDS {
        let most = MAX_LISTED_RECORDS;
        note(&format!("only the first {most} records are listed; --format ndjson prints all"));
    }
    let input = args.broker.arguments(&args.topic, None).join(" ");
    let report = |most| find.to_report(&args.topic, most).with_input(&input);
    out.answer_for(&args.printed, page, (&find, &Skips::default()), &coverage, &report)
}

const EXAMPLES: &str = r"Example, with a broker at localhost:9092:
  $ copartition find user-3 -b localhost:9092 -t orders --all-partitions
  2 records on partition 5, where java puts it
  ...";
