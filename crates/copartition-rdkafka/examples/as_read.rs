//! A producer for the broker test suite. It reads one JSON record per line from stdin, sends each
//! as soon as it is read, and prints one JSON line with each result.
//!
//! Usage: `as_read BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS] < records`
//!
//! With `-` for PARTITIONER and UNASSIGNED, it uses rdkafka's own partitioner. `tests/README.md`
//! describes the protocol.

#![expect(clippy::indexing_slicing, reason = "indexing JSON gives null for a missing field")]

#[cfg(feature = "rdkafka-0-40")]
extern crate rdkafka_0_40 as rdkafka;

use std::error::Error;
use std::io::Write;
use std::time::Duration;
use std::{env, thread};

use copartition_rdkafka::Partitioner;
use rdkafka::config::FromClientConfigAndContext;
use rdkafka::error::KafkaError;
use rdkafka::message::Message;
use rdkafka::producer::{
    BaseRecord, DeliveryResult, Partitioner as AnyPartitioner, Producer, ProducerContext,
    ThreadedProducer,
};
use rdkafka::types::RDKafkaErrorCode;
use rdkafka::{ClientConfig, ClientContext};
use serde_json::{Value, json};

const TIMEOUT: Duration = Duration::from_secs(60);

/// A producer context that prints a line for each record that was delivered or failed.
struct DeliveryPrinter;

impl ClientContext for DeliveryPrinter {}

impl ProducerContext for DeliveryPrinter {
    type DeliveryOpaque = ();

    fn delivery(&self, result: &DeliveryResult<'_>, (): ()) {
        match result {
            Ok(record) => {
                let (partition, offset) = (record.partition(), record.offset());
                print_report(record.payload(), json!({"partition": partition, "offset": offset}));
            }
            Err((error, record)) => {
                print_report(record.payload(), json!({"error": error.to_string()}))
            }
        }
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments = Vec::from_iter(env::args().skip(1));
    let [bootstrap, topic, partitioner, unassigned, threads @ ..] = &arguments[..] else {
        return Err("wanted BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS]".into());
    };
    let threads = threads.first().map_or(Ok(1), |threads| threads.parse())?;
    let give_up_ms: u32 = env::var("GIVE_UP_MS").map_or(Ok(120_000), |ms| ms.parse())?;

    let mut config = ClientConfig::new();
    config
        .set("bootstrap.servers", bootstrap)
        .set("topic.metadata.refresh.interval.ms", "1000")
        .set("topic.metadata.propagation.max.ms", (give_up_ms / 4).to_string())
        // Otherwise all records without a key within 10 ms go to one partition.
        .set("sticky.partitioning.linger.ms", "0")
        .set("reconnect.backoff.max.ms", "1000")
        .set("max.in.flight", "1");
    if let Ok(id) = env::var("TRANSACTIONAL_ID") {
        config.set("transactional.id", id);
    }

    writeln!(std::io::stderr(), "started")?;
    if partitioner == "-" {
        let producer = ThreadedProducer::from_config_and_context(&config, DeliveryPrinter)?;
        return send_all_lines(&producer, topic, threads);
    }
    let partitioner = Partitioner::named(partitioner, unassigned)?;
    let producer = copartition_rdkafka::threaded_producer(&config, DeliveryPrinter, partitioner)?;
    send_all_lines(&producer, topic, threads)
}

/// Handles the lines of stdin on `threads` threads. At the end of the input, flushes the producer
/// unless `NO_CLOSE` is set.
fn send_all_lines<C, P>(
    producer: &ThreadedProducer<C, P>,
    topic: &str,
    threads: usize,
) -> Result<(), Box<dyn Error>>
where
    C: ProducerContext<P, DeliveryOpaque = ()>,
    P: AnyPartitioner + Send + Sync,
{
    if env::var_os("TRANSACTIONAL_ID").is_some() {
        producer.init_transactions(TIMEOUT)?;
    }

    let read_line = || {
        let mut line = String::new();
        let bytes_read = std::io::stdin().read_line(&mut line).ok()?;
        (bytes_read > 0).then_some(line)
    };
    thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while let Some(line) = read_line() {
                    handle_line(producer, topic, &line);
                }
            });
        }
    });
    if env::var_os("NO_CLOSE").is_none() {
        producer.flush(TIMEOUT)?;
    }
    Ok(())
}

/// Sends the record in a line of input, or runs the transaction command in its `do` field.
fn handle_line<C, P>(producer: &ThreadedProducer<C, P>, topic: &str, line: &str)
where
    C: ProducerContext<P, DeliveryOpaque = ()>,
    P: AnyPartitioner + Send + Sync,
{
    let line: Value = serde_json::from_str(line).unwrap_or_default();
    let key = line["key"].as_str().map(decode_hex);
    let value = line["value"].as_str().unwrap_or_default();
    if let Some(command) = line["do"].as_str() {
        let result = match command {
            "begin" => producer.begin_transaction(),
            "commit" => producer.commit_transaction(TIMEOUT),
            "abort" => producer.abort_transaction(TIMEOUT),
            _ => Ok(()),
        };
        let report = match result {
            Ok(()) => json!({}),
            Err(error) => json!({"error": error.to_string()}),
        };
        return print_report(Some(value.as_bytes()), report);
    }

    let topic = line["topic"].as_str().unwrap_or(topic);
    let mut record = BaseRecord::<[u8], str>::to(topic).payload(value);
    record.key = key.as_deref();
    record.partition = line["partition"].as_i64().map(|partition| partition as i32);
    loop {
        match producer.send(record) {
            Ok(()) => return,
            Err((KafkaError::MessageProduction(RDKafkaErrorCode::QueueFull), returned_record)) => {
                thread::sleep(Duration::from_millis(10));
                record = returned_record;
            }
            Err((error, _)) => {
                return print_report(Some(value.as_bytes()), json!({"error": error.to_string()}));
            }
        }
    }
}

/// Decodes a hex string, and skips invalid pairs of digits.
fn decode_hex(hex: &str) -> Vec<u8> {
    hex.as_bytes()
        .chunks(2)
        .filter_map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok())
        .collect()
}

/// Prints a result as a line of JSON. The record's value is added so that the test can identify the
/// record.
fn print_report(value: Option<&[u8]>, mut line: Value) {
    line["value"] = String::from_utf8_lossy(value.unwrap_or_default()).into();
    let mut stdout = std::io::stdout().lock();
    // A write error means that the test has stopped reading, so it is ignored.
    let _ = writeln!(stdout, "{line}").and_then(|()| stdout.flush());
}
