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

const EXAMPLES: &str = r#"Examples:
  $ copartition split-keys examples/data/purchases.ndjson -n 12 --top 1
  purchases.ndjson: 28 of 40 keys are on more than one partition

  partition  records  last offset  last record
  key customer-10
          3        2            9  2026-12-19 17:49:00.975Z
          4        1            4  2026-12-19 17:48:53.508Z

  27 more keys are left out here.

  harm       a key on two partitions loses its order, a join finds only some of its records, and
             compaction keeps a value on each partition
  last seen  a second partitioner at 2026-12-19 17:49:03.860Z, 1560 ms before the newest record; its
             longest pause so far was up to 12 s

  What to do
  1. Make the librdkafka producers match java, also jobs that are not running now, and other clients
     that hash with crc32 (identify --all lists them). Set:
       partitioner=murmur2_random  (librdkafka, 0.11.5 and later)
       (it works only if each topic configuration for rd_kafka_topic_new or Topic::create has this
       setting too: it inherits nothing from the producer)
       'partitioner': 'murmur2_random'  (confluent-kafka, confluent-kafka-javascript)
       "partitioner": "murmur2_random"  (confluent-kafka-go, rdkafka-ruby)
       other clients: copartition settings CLIENT --like java
  2. Copy the records to a new topic NEW with the same settings, because Kafka never moves a record.
     If the topic is compacted, first raise its delete.retention.ms; if not, you can instead wait
     until Kafka has deleted the old records, and check this topic.
       python -m copartition.copy BROKER TOPIC NEW -P java
  3. Stop the producers, and let the consumers read to the end. Then copy again, from where the first
     copy ended.
  4. If the topic is compacted, check the keys against their source, such as a database, and delete in
     the new topic those that are gone: no record shows a delete that has expired. It can be any key,
     but start with these:
       copartition verify -P java --format csv examples/data/purchases.ndjson -n 12
  5. Switch all clients to NEW, as docs/tasks/new-topic.md describes. Check NEW after every producer
     has written to it, also each periodic job:
       copartition verify -P java -b BROKER -t NEW

  next  who wrote them, and when
        copartition identify examples/data/purchases.ndjson -n 12
        if the topic is joined with another one
        copartition compare OTHER examples/data/purchases.ndjson -n 12"#;
