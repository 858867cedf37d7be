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
    output.print_input_result(&args.report, page, &result, &args.input, &summary)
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
  2. Create the topic NEW with the same settings as the old topic, especially cleanup.policy.
       kafka-topics.sh --bootstrap-server BROKER --create --topic NEW --partitions 12 --replication-factor REPLICAS --config NAME=VALUE
  3. Copy the records now, while the clients keep running. Compaction can remove a tombstone as soon
     as it is older than the previous delete.retention.ms (1 day by default).
       python -m copartition.copy BROKER TOPIC NEW -P java
  4. Stop all producers.
  5. Stop the consumers once they have read everything.
       kafka-consumer-groups.sh --bootstrap-server BROKER --describe --group GROUP
  6. Copy the records that arrived since the first copy.
       python -m copartition.copy BROKER TOPIC NEW -P java
  7. Check the copy. It must print PASS.
       python -m copartition.copy BROKER TOPIC NEW --check
  8. Move each consumer group to the end of NEW, except the groups of Kafka Streams applications.
       kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW --reset-offsets --to-latest --execute
  9. If the topic is compacted: In NEW, delete each key that no longer exists in the source system,
     such as a database. Use a producer that matches java. Check every key, starting with the
     misplaced ones:
       copartition verify -P java --format csv examples/data/purchases.ndjson -n 12
  10. Make the librdkafka producers match java, including idle jobs and other clients that hash with
      crc32. Set:
       partitioner=murmur2_random  (librdkafka, 0.11.5 and later)
       (this works only if each topic configuration for rd_kafka_topic_new or Topic::create has this
       setting too: it inherits nothing from the producer)
       'partitioner': 'murmur2_random'  (confluent-kafka, confluent-kafka-javascript)
       "partitioner": "murmur2_random"  (confluent-kafka-go, rdkafka-ruby)
       other clients: copartition settings CLIENT --like java
  11. Start the consumers and then the producers, on NEW.
  12. Check NEW after every producer and periodic job has written to it.
       copartition verify -P java -b BROKER -t NEW

  note         prepare the changes before you stop the producers. docs/tasks/new-topic.md covers Kafka
               Streams, consumer lag, authentication and rollback
  alternative  you can keep the topic, unless it is compacted, joined or read by Kafka Streams. Do
               only steps 4, 5 and 10, then start the clients, and check with --since TIME. Until
               Kafka deletes the old records, a consumer that replays them gets a key's records out of
               order

  next  find out which partitioners wrote them, and when
        copartition identify examples/data/purchases.ndjson -n 12
        if you join this topic with another one, compare them
        copartition compare OTHER examples/data/purchases.ndjson -n 12"#;
