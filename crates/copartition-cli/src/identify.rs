//! `copartition identify`: infers from a topic's records which partitioners wrote them.

use std::str::FromStr;

use clap::Args;
use copartition_analysis::records::LabelSource;
use copartition_analysis::report::shell_quote_option;
use copartition_analysis::{Analysis, IdentifyOptions};

use crate::args::ReportArgs;
use crate::error::CliResult;
use crate::input::InputArgs;
use crate::output::Output;
use crate::stderr::print_note;

/// Identify the partitioners that wrote a topic, and how to make the producers agree.
///
/// Compares each key's actual partition with the one that every known partitioner would choose. A
/// partitioner is named only if the chance of a coincidence is below 1 in 100.
///
/// Exits with 0 if one partitioner explains every key, and with 3 (cannot tell) if there are too
/// few keys. Exits with 1 if no single partitioner explains them: the producers disagree, ignore
/// the key, or use an unknown partitioner.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
// These two flags are hidden because the report has no list of keys.
#[command(mut_arg("top", |arg| arg.hide(true)), mut_arg("show_key", |arg| arg.hide(true)))]
pub(crate) struct IdentifyArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    /// Break down the partitioners by header:NAME, field:NAME, hour (UTC), or producer-id (needs
    /// the output of kafka-dump-log). Use offset to see which part of the log each partitioner
    /// wrote
    #[arg(long, value_name = "WHAT")]
    pub(crate) by: Option<GroupBy>,
    /// Show every hash rule that fits, and every client that uses it, including retired versions
    /// and hand-written ports
    #[arg(long)]
    pub(crate) all: bool,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

/// The value of `--by`, which says how the report breaks down each partitioner's records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupBy {
    /// By a value that is read from each record, such as a header or the hour.
    Label(LabelSource),
    /// By the records' offsets in their partitions.
    Offset,
}

impl FromStr for GroupBy {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        match text {
            "offset" => Ok(Self::Offset),
            text => LabelSource::from_name(text)
                .map(Self::Label)
                .ok_or("must be header:NAME, field:NAME, hour, producer-id or offset"),
        }
    }
}

pub(crate) fn run(args: &IdentifyArgs, output: &mut Output) -> CliResult {
    let label = match &args.by {
        Some(GroupBy::Label(label)) => Some(label.clone()),
        Some(GroupBy::Offset) | None => None,
    };
    // A header or a field may be as sensitive as a key, unlike an hour or a producer id.
    let is_label_user_data = matches!(label, Some(LabelSource::Header(_) | LabelSource::Field(_)));
    let page = args.report.html.open()?;
    let input = args.input.open_with_label(label)?;

    let options = IdentifyOptions {
        key_memory: args.input.explicit_key_memory(),
        all: args.all,
        by_offset: args.by == Some(GroupBy::Offset),
        redact_labels: is_label_user_data && args.report.display.redact,
        key_display: args.report.display.to_key_display(),
    };
    let mut analysis = options.start(input.partition_count())?;
    let summary = input.read(|source| analysis.read_source(source))?;
    let result = analysis.finish()?;

    if let Some(field) = result.suggested_time_field() {
        let flag = shell_quote_option("--timestamp-field", field);
        print_note(&format!("to see when each partitioner wrote, add {flag}"));
    }
    output.print_input_result(&args.report, page, result, &args.input, &summary)
}

const EXAMPLES: &str = r#"Examples:
  $ copartition identify examples/data/orders.ndjson -n 12
  orders.ndjson: matches java (murmur2) for all 40 keys
  $ copartition identify examples/data/purchases.ndjson -n 12
  purchases.ndjson: two partitioners wrote this topic: java (murmur2) 72.7%, librdkafka (crc32) 27.3%;
  28 of 40 keys are on more than one partition

  rule     records  share  period                          clients
  murmur2       80  72.7%  from the start                  java, kafka-streams and 24 more
  crc32         30  27.3%  since 2026-12-19 17:48:51.820Z  librdkafka, confluent-kafka and 22 more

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

  next  list the keys that are on more than one partition
        copartition split-keys examples/data/purchases.ndjson -n 12"#;
