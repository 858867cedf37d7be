//! `copartition choose-key`: reads a file of events, and rates each field or combination of fields
//! as a record key.

use std::ffi::OsString;

use clap::Args;
use copartition_analysis::report::{shell_quote, shell_quote_path};
use copartition_analysis::{Analysis, AnalysisResult, ChooseKeyOptions};
use copartition_input::InputFormat;

use crate::args::{OutputFormat, PartitionerArg, ReportArgs, name_parser, parse_partition_count};
use crate::error::CliResult;
use crate::input::{FileArgs, ReadRequirements, ReadSummary, describe_files};
use crate::output::Output;
use crate::stderr::print_note;

/// Rate the fields of your events as record keys, and recommend one.
///
/// A good key has many distinct values, spreads the load evenly, and is the same for all records
/// that must stay in order. Without --key, every field is rated, and pairs of fields too if no
/// single field is good enough. Memory use is bounded: if there are many distinct keys, their
/// number is an estimate.
///
/// Exits with 0 whether the keys are good or poor, and with 3 (cannot tell) if there are too few
/// events.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct ChooseKeyArgs {
    /// The event files, in CSV, TSV, NDJSON or Parquet format. Use `-` for stdin
    #[arg(value_name = "FILE", required = true)]
    files: Vec<OsString>,
    /// A candidate key: one field, or several such as tenant,order. Can be repeated
    /// [default: chosen automatically]
    #[arg(long, value_name = "FIELD,...")]
    key: Vec<String>,
    /// The field that identifies the entity whose records must stay in order, such as order_id. All
    /// records of one entity must have the same key
    #[arg(long, value_name = "FIELD")]
    entity: Option<String>,
    /// The number of partitions in the topic [default: 12]
    #[arg(short = 'n', long, value_name = "N", allow_negative_numbers = true)]
    partitions: Option<String>,
    #[command(flatten)]
    partitioner: PartitionerArg,
    /// The format of the input files [default: detected]
    #[arg(long, value_name = "FORMAT", value_parser = name_parser(InputFormat::ALL.map(InputFormat::name), InputFormat::from_name))]
    input: Option<InputFormat>,
    /// The field that contains the number of records that each row represents
    #[arg(long, value_name = "FIELD")]
    weight_field: Option<String>,
    /// The text that represents a missing value in a field
    #[arg(long, value_name = "TOKEN")]
    null_token: Option<OsString>,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

pub(crate) fn run(args: &ChooseKeyArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let resolved = args.partitioner.resolve()?;
    args.partitioner.print_notes(&resolved, args.report.format());
    let options = ChooseKeyOptions {
        partitioner: Some(resolved),
        partitions: args.partitions.as_deref().map(parse_partition_count).transpose()?,
        keys: args.key.iter().map(|key| key.split(',').map(Into::into).collect()).collect(),
        entity: args.entity.clone(),
        key_display: args.report.display.to_key_display(),
    };
    let mut analysis = options.start()?;

    let file_args =
        FileArgs::for_events(args.input, args.weight_field.clone(), args.null_token.clone());
    let mut summary = ReadSummary::default();
    for file in &args.files {
        file_args.read(file, &ReadRequirements::default(), &mut |source| {
            analysis.read_source(source).map(|()| summary.skip_log.add(source))
        })?;
    }
    let result = analysis.finish()?;
    // The report has this warning, but the other formats have no place for it.
    if args.report.format() != OutputFormat::Table
        && let Some(warning) = result.float_id_warning()
    {
        print_note(&warning);
    }

    // The report suggests a `spread` command that reads the same files.
    let mut arguments: Vec<String> =
        args.files.iter().map(|file| shell_quote_path(&file.to_string_lossy())).collect();
    arguments.push(format!("-n {}", result.partitions));
    if args.partitioner.is_specified() {
        arguments.push(format!("-P {}", shell_quote(result.partitioner)));
    }
    arguments.extend(file_args.to_cli_arguments(args.report.display.redact));
    // Numbers were counted as text, which `spread` does not assume for a column of Parquet.
    let find_format = |file: &OsString| {
        args.input.or_else(|| InputFormat::from_file_name(&file.to_string_lossy()))
    };
    if args.files.iter().any(|file| find_format(file) == Some(InputFormat::Parquet)) {
        arguments.push("--key-format utf8".into());
    }
    let arguments = arguments.join(" ");

    let make_report =
        |max_rows| result.to_report(&describe_files(&args.files), max_rows).with_input(&arguments);
    output.print_result_with(&args.report, page, &result, &summary, &make_report)
}

const EXAMPLES: &str = r"Examples:
  $ copartition choose-key examples/data/flights.csv --weight-field count
  flights.csv: origin,destination is a good key for 12 partitions with java

  key                 verdict
  origin,destination  good: even load; keeps order only within each
                      origin,destination
  origin              fair: the fullest partition has 2.1 times the average
  destination         fair: the fullest partition has 2.1 times the average

  entity  unknown. Use --entity FIELD to name the field whose records must stay
          in order

  key                 distinct  busiest  skew  max partitions  missing  trend
  origin,destination      5366     0.2%   1.2             508     0.0%  -
  origin                   303     5.9%   2.1              16     0.0%  -
  destination              304     5.9%   2.1              16     0.0%  -

  next  see the load of each partition with this key
        copartition spread --key-field origin --key-field destination examples/data/flights.csv -n 12 --weight-field count
  $ copartition choose-key examples/data/flights.csv --key origin --key destination --format csv | cut -d, -f1-3
  fields,verdict,distinct_keys
  origin,fair,303
  destination,fair,304";
