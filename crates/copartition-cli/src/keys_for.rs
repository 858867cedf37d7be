//! Two commands that generate keys for tests. `copartition keys-for` finds keys that land on chosen
//! partitions, and `copartition probe-keys` finds keys on which partitioners disagree.

use clap::Args;
use copartition_analysis::{KeysForOptions, defaults, make_probe_keys};

use crate::args::{BasicReportArgs, PartitionCountArg, PartitionerArg, parse_positive};
use crate::error::CliResult;
use crate::output::Output;

/// Generate keys that go to specific partitions.
///
/// Exits with 3 if it cannot find enough keys for a partition, for example because the partitioner
/// ignores keys.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct KeysForArgs {
    #[command(flatten)]
    pub(crate) count: PartitionCountArg,
    #[command(flatten)]
    pub(crate) partitioner: PartitionerArg,
    /// The partition to generate keys for. Can be repeated [default: all partitions]
    #[arg(long, value_name = "N")]
    pub(crate) partition: Vec<u32>,
    /// The number of keys to generate per partition
    #[arg(long, value_name = "N", default_value_t = defaults::KEYS_PER_PARTITION, value_parser = parse_positive)]
    pub(crate) each: usize,
    /// The prefix of each key, which is followed by a number
    #[arg(long, value_name = "TEXT", default_value = defaults::KEY_PREFIX)]
    pub(crate) prefix: String,
    #[command(flatten)]
    pub(crate) report: BasicReportArgs,
}

/// Generate probe keys that reveal which partitioner a producer uses.
///
/// Prints one JSON object per line. Send a record with each `key` through your producer. Then run
/// `copartition identify` on the topic, or pass this output to `copartition verify --keys`.
#[derive(Args)]
#[command(after_help = PROBE_EXAMPLES, mut_arg("format", |arg| arg.default_value("ndjson")))]
pub(crate) struct ProbeKeysArgs {
    #[command(flatten)]
    pub(crate) count: PartitionCountArg,
    #[command(flatten)]
    pub(crate) report: BasicReportArgs,
}

pub(crate) fn run(args: &KeysForArgs, output: &mut Output) -> CliResult {
    let partition_count = args.count.parse()?;
    let resolved = args.partitioner.resolve()?;
    let options = KeysForOptions {
        partitioner: Some(resolved),
        partitions: args.partition.clone(),
        keys_per_partition: Some(args.each),
        prefix: Some(args.prefix.clone()),
    };
    let result = options.run(partition_count)?;
    args.partitioner.print_notes(&resolved, args.report.format());
    output.print_basic_result(&args.report, &result)
}

pub(crate) fn run_probe_keys(args: &ProbeKeysArgs, output: &mut Output) -> CliResult {
    output.print_basic_result(&args.report, &make_probe_keys(args.count.parse()?))
}

const EXAMPLES: &str = r#"Examples:
  $ copartition keys-for -n 3 --prefix user-
  "user-8" is on 0, "user-0" is on 1, "user-1" is on 2 (java, 3 partitions)

  partition  key
          0  user-8
          1  user-0
          2  user-1"#;

const PROBE_EXAMPLES: &str = r#"Examples:
  $ copartition probe-keys -n 12
  {"key":"probe-0"}
  {"key":"probé-0é"}
  {"key":"probe-1"}
  {"key":"probé-1é"}
  {"key":"probe-2"}
  {"key":"probé-2é"}
  {"key":"probe-3"}
  {"key":"probé-3é"}
  {"key":"probe-4"}
  {"key":"probé-4é"}
  {"key":"probe-5"}
  {"key":"probé-5é"}
  {"key":"probe-6"}
  {"key":"probé-6é"}
  {"key":"probe-7"}
  {"key":"probé-7é"}
  {"key":"probe-8"}
  {"key":"probé-8é"}
  {"key":"probe-9"}
  {"key":"probé-9é"}"#;
