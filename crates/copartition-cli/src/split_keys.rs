//! `copartition split-keys`: lists the keys that have records on more than one partition.

use clap::Args;
use copartition_analysis::{Analysis, SplitKeysOptions};

use crate::args::ReportArgs;
use crate::error::CliResult;
use crate::input::InputArgs;
use crate::output::Output;

/// List the keys that have records on more than one partition.
///
/// The records of such a key can be consumed out of order, a join finds only some of them, and
/// compaction keeps a value on each partition. You do not need to know which partitioner wrote the
/// topic.
///
/// Exits with 1 if a key is split, and with 3 (cannot tell) if there are no keys or too few could
/// be checked.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("top", |arg| arg
    .help("The maximum number of keys to list. --format ndjson and csv list all split keys")))]
pub(crate) struct SplitKeysArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
    /// The value of the deprecated flag `--most-keys`, which [`crate::deprecated::parse`] sets.
    #[arg(skip)]
    pub(crate) max_keys: Option<usize>,
}

pub(crate) fn run(args: &SplitKeysArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let input = args.input.open()?;
    let options = SplitKeysOptions {
        key_memory: Some(args.input.key_memory()),
        max_keys: args.max_keys,
        key_display: args.report.display.to_key_display(),
    };

    let mut analysis = options.start(input.partition_count())?;
    let summary = input.read(|source| analysis.read_source(source))?;
    let result = analysis.finish()?;

    if result.needs_more_memory() {
        args.input.print_memory_limit_note();
    }
    output.print_input_result(&args.report, page, result, &args.input, &summary)
}

const EXAMPLES: &str = r#"Examples:
  $ copartition split-keys examples/data/purchases.ndjson -n 12 --top 1
  purchases.ndjson: 28 of 40 keys are on more than one partition

  partition  records  last offset  last record
  key customer-10
          3        2            9  2026-12-19 17:49:00.975Z
          4        1            4  2026-12-19 17:48:53.508Z

  27 more keys are not shown.

  impact     the records of a split key are read out of order, joins miss some of them, and compaction
             keeps a value on each partition
  last seen  conflicting partitioners at 2026-12-19 17:49:03.860Z, 1560 ms before the newest record;
             the longest gap between such records was at most 12 s

  What to do
  1. If the topic is compacted: Raise delete.retention.ms above the time that the migration will take.
     This protects only new tombstones.
       kafka-configs.sh --bootstrap-server BROKER --topic TOPIC --alter --add-config delete.retention.ms=MILLISECONDS
  2. Create the topic NEW with the old topic's settings, especially cleanup.policy. Until the copy is
     checked, use message.timestamp.type=CreateTime and retention.bytes=-1.
       kafka-topics.sh --bootstrap-server BROKER --create --topic NEW --partitions 12 --replication-factor REPLICAS --config NAME=VALUE
  3. Copy the records now, while the clients keep running. Compaction can remove a tombstone as soon
     as it is older than the previous delete.retention.ms (1 day by default). To install the copier
     from copartition's source: pip install "CHECKOUT/python[copy]"
       python -m copartition.copy BROKER TOPIC NEW -P java
  4. Measure the outage, which grows with the topic: the clients must wait for this check of both
     topics. It prints its duration, and fails while producers write.
       python -m copartition.copy BROKER TOPIC NEW --check
  5. Stop all producers.
  6. Stop the consumers once they have read everything.
       kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  7. Copy the records that arrived since the first copy.
       python -m copartition.copy BROKER TOPIC NEW -P java
  8. Check the copy. It must print PASS.
       python -m copartition.copy BROKER TOPIC NEW --check
  9. Move each consumer group to the end of NEW, except the groups of Kafka Streams applications.
       kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW --reset-offsets --to-latest --execute
  10. If the topic is compacted: In NEW, delete each key that no longer exists in the source system,
      such as a database. Use a producer that matches java. Check every key, starting with the
      misplaced ones:
       copartition verify -P java --format csv examples/data/purchases.ndjson -n 12
  11. Rebuild each consumer's stored state, such as a cache, because split keys leave it wrong. If NEW
      lacks records that the state needs, use the source system. Otherwise clear it, and replay NEW
      with isolation.level=read_committed. A consumer with side effects, such as payments, must not
      replay.
       kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW --reset-offsets --to-earliest --execute
  12. Make the librdkafka producers match java, including idle jobs and other clients that hash with
      crc32. A producer's partitioner applies to all its topics: if it writes others, use a per-topic
      partitioner (docs/drop-in/README.md) or a second producer for this topic. Set:
       partitioner=murmur2_random  (librdkafka, 0.11.5 and later)
       (this works only if each topic configuration for rd_kafka_topic_new or Topic::create has this
       setting too: it inherits nothing from the producer)
       'partitioner': 'murmur2_random'  (confluent-kafka, confluent-kafka-javascript)
       "partitioner": "murmur2_random"  (confluent-kafka-go, rdkafka-ruby)
       other clients: copartition settings CLIENT --like java
  13. Start the consumers and then the producers, on NEW.
  14. Check NEW after every producer and periodic job has written to it.
       copartition verify -P java -b BROKER -t NEW
  15. Check that no forgotten producer still writes to the old topic.
       python -m copartition.copy BROKER TOPIC NEW --check --dry-run

  note         prepare the changes before you stop the producers. docs/tasks/new-topic.md covers Kafka
               Streams, consumer lag, ACLs, schemas and rollback
  alternative  you can keep the topic, unless it is compacted, joined or read by Kafka Streams. Do
               only steps 5, 6 and 12, then start the clients, and check with --since TIME. Until
               Kafka deletes the old records, a consumer that replays them gets a key's records out of
               order, and so cannot repair its stored state

  next  find out which partitioners wrote them, and when
        copartition identify examples/data/purchases.ndjson -n 12
        if you join this topic with another one, compare them
        copartition compare OTHER examples/data/purchases.ndjson -n 12"#;
