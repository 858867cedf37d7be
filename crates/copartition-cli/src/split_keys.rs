//! `copartition split-keys`: the keys that are on more than one partition.

use clap::Args;
use copartition_analysis::{Analysis, SplitKeysOptions};

use crate::args::Printed;
use crate::failure::Outcome;
use crate::input::Input;
use crate::output::Out;

/// Find the keys that are on more than one partition. No partitioner needs to be known.
///
/// The order of such a key is lost, a join finds only some of its records, and compaction keeps a
/// value on each partition. The exit status is 1 when there is one, and 3 when there are no keys.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct SplitKeys {
    #[command(flatten)]
    pub(crate) input: Input,
    #[command(flatten)]
    pub(crate) printed: Printed,
    /// Only a deprecated flag sets it.
    #[arg(skip)]
    pub(crate) max_keys: Option<usize>,
}

pub(crate) fn run(args: &SplitKeys, out: &mut Out) -> Outcome {
    let page = args.printed.html.open()?;
    let input = args.input.open()?;
    let options = SplitKeysOptions {
        key_memory: Some(args.input.key_memory()),
        max_keys: args.max_keys,
        shown: args.printed.shown.get(),
    };
    let mut analysis = options.start(input.count())?;
    let read = input.read(|source| analysis.add(source))?;
    let found = analysis.finish()?;
    if found.needs_more_memory() {
        args.input.say_full();
    }
    out.answer(&args.printed, page, &found, &read)
}

const EXAMPLES: &str = r"Examples:
  $ copartition split-keys examples/data/purchases.ndjson -n 12 --top 1
  purchases.ndjson: 28 of 40 keys are on more than one partition

  effect  the order of such a key is lost, a join finds only some of its records, and compaction keeps
          a value on each partition
  why     two producers use different partitioners, or partitions were added
  repair  first make the producers agree. Then copy the records to a new topic with such a producer,
          in the order of their times, or wait until Kafka has deleted the old ones (a compacted topic
          keeps them)
  joins   if this topic is joined with another one, all producers of both must agree

  partition  records  last offset  last record
  key customer-10
          3        2            9  2026-12-19 17:49:00.975Z
          4        1            4  2026-12-19 17:48:53.508Z

  27 more keys are left out here.

  next  who wrote them, and which setting fixes it
        copartition identify examples/data/purchases.ndjson -n 12
        if the topic is joined with another one
        copartition compare OTHER examples/data/purchases.ndjson -n 12";
