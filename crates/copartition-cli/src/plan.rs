//! `copartition plan`: what moves when a partition count or a partitioner changes.

use clap::Args;
use copartition::{Error, PartitionCount};
use copartition_analysis::records::Coverage;
use copartition_analysis::{Analysis, PlanOptions};
use copartition_input::ReadPurpose;

use crate::args::{Partitioner, Printed, partition_count, resolve_with_note, say};
use crate::failure::{Failure, Outcome};
use crate::input::{Input, Skips, WasRead};
use crate::output::Out;

/// Plan a change of a topic's partition count or of its partitioner: what moves, and a checklist.
///
/// With a file or a topic, its keys and records are counted; without one, the answer is the
/// expected share of all keys. Without -P, the partitioner that wrote the records is found as
/// identify finds it, if they have partitions. --details prints the checklist. It changes nothing.
/// The exit status is 0, and 3 when there are no keys to count, or when most records are not where
/// the partitioner puts them.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Plan {
    #[command(flatten)]
    pub(crate) input: Input,
    #[command(flatten)]
    pub(crate) partitioner: Partitioner,
    /// The partition count after the change [default: the one before]
    #[arg(
        long,
        value_name = "N",
        allow_negative_numbers = true,
        required_unless_present = "to_partitioner"
    )]
    to: Option<String>,
    /// The partitioner after the change [default: the one before]
    #[arg(long, value_name = "NAME")]
    pub(crate) to_partitioner: Option<String>,
    #[command(flatten)]
    pub(crate) printed: Printed,
}

impl Plan {
    /// The partition count after the change, if it changes.
    pub(crate) fn to(&self) -> Result<Option<PartitionCount>, Error> {
        self.to.as_deref().map(partition_count).transpose()
    }
}

pub(crate) fn run(args: &Plan, out: &mut Out) -> Outcome {
    let options = PlanOptions {
        partitioner: args.partitioner.given()?,
        to_partitioner: args.to_partitioner.as_deref().map(resolve_with_note).transpose()?,
        to_partitions: args.to()?,
        key_memory: Some(args.input.key_memory()),
        key_display: args.printed.shown.get(),
    };
    let form = args.printed.format.format;
    if let Some(from) = &options.partitioner {
        args.partitioner.say(from, form);
    }
    if let (Some(name), Some(to)) = (&args.to_partitioner, &options.to_partitioner) {
        say(name, to, form);
    }
    let page = args.printed.html.open()?;
    if !args.input.is_asked() {
        // clap requires the count without a topic.
        let count = args.input.given_count()?.ok_or(Failure::Error(String::new()))?;
        let read =
            WasRead { input: &args.input, coverage: Coverage::default(), skips: Skips::default() };
        return out.answer(&args.printed, page, &options.run_without_records(count)?, &read);
    }
    let input = args.input.open()?.read_for(ReadPurpose::Keys);
    let mut analysis = options.start(input.count())?;
    let read = input.read(|source| analysis.read_source(source))?;
    let plan = analysis.finish()?;
    if plan.needs_more_memory() {
        args.input.say_full();
    }
    out.answer(&args.printed, page, &plan, &read)
}

const EXAMPLES: &str = r"Examples:
  $ copartition plan -n 12 --to 20
  80.0% of all keys are expected to move

  better   fewer keys move with 24 partitions (50.0%), 18 partitions (66.7%), 16 partitions (75.0%)
  careful  old records stay where they are, so keys can lose their order. Do not change a topic that
           is joined, compacted or read by Kafka Streams: copy it to a new one. The steps are in the
           details (--details)

  next  which keys of a topic move
        copartition plan -b localhost:9092 -t TOPIC --to 20 -n 12
  $ seq -f user-%g 6 | copartition plan - -n 12 --to 24 --format csv
  key,key_hex,from,to,records
  user-1,757365722d31,8,20,1
  user-5,757365722d35,10,22,1
  $ copartition plan examples/data/payments.ndjson -n 12 --to-partitioner java
  payments.ndjson: 36 of 40 keys move (90.0%), with 90.0% of the keyed records

  from       librdkafka:consistent_random, found in these records (to name another: -P)
  empty key  before: sticky; after: partition 9
  careful    old records stay where they are, so keys can lose their order. Do not change a topic that
             is joined, compacted or read by Kafka Streams: copy it to a new one. The steps are in the
             details (--details)";
