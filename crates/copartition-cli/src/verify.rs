//! `copartition verify`: checks that every record is on the partition that a chosen partitioner
//! gives its key.

use std::collections::HashSet;
use std::ffi::{OsStr, OsString};
use std::fs::File;

use clap::Args;
use copartition_analysis::limits::DEFAULT_KEY_MEMORY;
use copartition_analysis::records::Batch;
use copartition_analysis::{Analysis, MismatchLimit, VerifyOptions};
use copartition_input::{DetectedInput, InputFormat, ReadOptions, ReadPurpose, detect};

use crate::args::{OutputFormat, PartitionerArg, ReportArgs, parse_non_negative};
use crate::error::{CliError, CliResult};
use crate::input::InputArgs;
use crate::output::Output;
use crate::stderr::print_note;

/// The estimated memory that a key of `--keys` needs in a `HashSet`, in addition to its own bytes.
const KEY_OVERHEAD_BYTES: usize = 64;

/// Check that every record is on the partition that a given partitioner chooses.
///
/// Use this in CI, in a cron job, or after you change a producer.
///
/// Exits with 1 if more records are on the wrong partition than --max-mismatch allows, and with 3
/// (cannot tell) if too few keys could be checked (see --min-keys).
#[derive(Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("top", |arg| arg
    .help("The maximum number of misplaced records to list. With --format csv or ndjson, the \
           default is 1000000")
    .default_value_ifs(["csv", "ndjson"].map(|format| ("format", format, "1000000")))))]
pub(crate) struct VerifyArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    #[command(flatten)]
    pub(crate) partitioner: PartitionerArg,
    /// The maximum number of records that may be on the wrong partition, or a percentage such as
    /// 0.5%
    #[arg(long, value_name = "N|P%", default_value_t)]
    pub(crate) max_mismatch: MismatchLimit,
    /// The minimum number of distinct keys that must be checked [default: the number of keys in
    /// --keys, or 1]
    #[arg(long, value_name = "N", value_parser = parse_non_negative)]
    pub(crate) min_keys: Option<usize>,
    /// The topic's partition counts over time, oldest first. With 12,24@TIME, records are checked
    /// against 12 partitions before TIME, and against 24 afterwards. Without @TIME, either count is
    /// accepted
    #[arg(long, value_name = "COUNTS")]
    pub(crate) history: Option<String>,
    /// Check only the keys in this file, which contains the output of `probe-keys` or one key per
    /// line
    #[arg(long, value_name = "FILE")]
    pub(crate) keys: Option<OsString>,
    #[command(flatten)]
    pub(crate) report: ReportArgs,
}

pub(crate) fn run(args: &VerifyArgs, output: &mut Output) -> CliResult {
    let page = args.report.html.open()?;
    let resolved = args.partitioner.resolve()?;
    let only_keys = args.keys.as_deref().map(read_key_set).transpose()?;
    let input = args.input.open()?;
    let options = VerifyOptions {
        partitioner: Some(resolved),
        history: args.history.clone(),
        since: input.since(),
        only_keys,
        max_mismatch: Some(args.max_mismatch),
        min_keys: args.min_keys,
        top: Some(args.report.top),
        key_memory: args.input.explicit_key_memory(),
        key_display: args.report.display.to_key_display(),
    };

    let format = args.report.format();
    let mut analysis = options.start(input.partition_count())?;
    args.partitioner.print_notes(&resolved, format);
    let summary = input.read(|source| analysis.read_source(source))?;
    let result = analysis.finish()?;

    if result.is_list_truncated && matches!(format, OutputFormat::Csv | OutputFormat::Ndjson) {
        print_note(&format!(
            "only {} of {} misplaced records are listed; --top sets the limit",
            result.mismatches.len(),
            result.totals.wrong_records
        ));
    }
    output.print_input_result(&args.report, page, result, &args.input, &summary)
}

/// Reads the distinct keys in the file of `--keys`, such as the NDJSON that `probe-keys` prints or
/// one key per line. Fails if they need more than [`DEFAULT_KEY_MEMORY`].
fn read_key_set(path: &OsStr) -> CliResult<HashSet<Vec<u8>>> {
    let name = path.to_string_lossy();
    let file = File::open(path).map_err(|error| CliError::Message(format!("{name}: {error}")))?;
    // If the file's extension names a format with fields, the keys are in the field `key`.
    let has_fields = InputFormat::from_file_name(&name).is_some();
    let options = ReadOptions {
        key_field: has_fields.then(|| "key".into()),
        purpose: ReadPurpose::EachKey,
        is_file: true,
        ..ReadOptions::default()
    };
    let DetectedInput { mut source, note, .. } = detect(None, &name, Box::new(file), &options)?;

    let mut batch = Batch::new();
    let mut keys = HashSet::new();
    let mut used_bytes = 0;
    while source.read(&mut batch)? {
        for key in batch.records().filter_map(|record| record.key) {
            if !keys.contains(key) {
                used_bytes += key.len() + KEY_OVERHEAD_BYTES;
                keys.insert(key.to_vec());
            }
        }
        if used_bytes > DEFAULT_KEY_MEMORY {
            let limit_mib = DEFAULT_KEY_MEMORY >> 20;
            return Err(CliError::Message(format!(
                "{name}: the keys need more than {limit_mib} MiB of memory; pass fewer keys to \
                 --keys"
            )));
        }
    }

    for line in note.into_iter().chain(source.info().warnings) {
        print_note(&line);
    }
    Ok(keys)
}

const EXAMPLES: &str = r#"Examples:
  $ copartition verify examples/data/payments.ndjson -n 12 -P java
  FAIL payments.ndjson: 36 of 40 records are on the wrong partition

  expected  java (murmur2)
  found     librdkafka (crc32)
  example   user-3 is on 0, belongs on 11 (examples/data/payments.ndjson:1, 2026-11-30 02:46:06.463Z)
  note      one partitioner wrote the whole topic: librdkafka:consistent_random. Follow the steps only
            if the topic must match java, for example for a join

  impact  joins and lookups that expect this partitioner miss the misplaced records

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
  9. Move each consumer group to the end of NEW, except the groups of Kafka Streams applications. If
     keys were split, consumers with stored state must rebuild it from the start of NEW, but those
     with side effects must not replay.
       kafka-consumer-groups.sh --bootstrap-server BROKER --group GROUP --topic NEW --reset-offsets --to-latest --execute
  10. If the topic is compacted: In NEW, delete each key that no longer exists in the source system,
      such as a database. Use a producer that matches java. Check every key, starting with the
      misplaced ones:
       copartition verify -P java --format csv examples/data/payments.ndjson -n 12
  11. Make the librdkafka producers match java, including idle jobs and other clients that hash with
      crc32. This also moves 36 keys that only these producers wrote. A producer's partitioner applies
      to all its topics: if it writes others, use a per-topic partitioner (docs/drop-in/README.md) or
      a second producer for this topic. Set:
       partitioner=murmur2_random  (librdkafka, 0.11.5 and later)
       (this works only if each topic configuration for rd_kafka_topic_new or Topic::create has this
       setting too: it inherits nothing from the producer)
       'partitioner': 'murmur2_random'  (confluent-kafka, confluent-kafka-javascript)
       "partitioner": "murmur2_random"  (confluent-kafka-go, rdkafka-ruby)
       other clients: copartition settings CLIENT --like java
  12. Start the consumers and then the producers, on NEW.
  13. Check NEW after every producer and periodic job has written to it.
       copartition verify -P java -b BROKER -t NEW
  14. Check that no forgotten producer still writes to the old topic.
       python -m copartition.copy BROKER TOPIC NEW --check --dry-run

  note         prepare the changes before you stop the producers. docs/tasks/new-topic.md covers Kafka
               Streams, consumer lag, ACLs, schemas and rollback
  alternative  you can keep the topic, unless it is compacted, joined or read by Kafka Streams. Do
               only steps 5, 6 and 11, then start the clients, and check with --since TIME. Until
               Kafka deletes the old records, a consumer that replays them gets a key's records out of
               order

  next  check the topic against the partitioner that wrote it
        copartition verify -P librdkafka:consistent_random examples/data/payments.ndjson -n 12"#;
