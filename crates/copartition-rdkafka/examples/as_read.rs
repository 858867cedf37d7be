//! Sends records as they are read: `as_read BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS] < records`.
//!
//! The broker suite's program for this crate; `tests/README.md` has its protocol. With `-` for both
//! names, rdkafka's own partitioner is used.

#![expect(clippy::indexing_slicing, reason = "of JSON: an absent member is null")]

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

/// Prints a line for each record that was delivered or failed.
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
            Err((why, record)) => print_report(record.payload(), json!({"error": why.to_string()})),
        }
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments = Vec::from_iter(env::args().skip(1));
    let [bootstrap, topic, partitioner, unassigned, threads @ ..] = &arguments[..] else {
        return Err("wanted BOOTSTRAP TOPIC PARTITIONER UNASSIGNED [THREADS]".into());
    };
    let threads = threads.first().map_or(Ok(1), |threads| threads.parse())?;
    let give_up: u32 = env::var("GIVE_UP_MS").map_or(Ok(120_000), |ms| ms.parse())?;
    let mut config = ClientConfig::new();
    config
        .set("bootstrap.servers", bootstrap)
        .set("topic.metadata.refresh.interval.ms", "1000")
        .set("topic.metadata.propagation.max.ms", (give_up / 4).to_string())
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

/// Each thread sends the next line, until the end of stdin.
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
    let next = || {
        let mut line = String::new();
        let read = std::io::stdin().read_line(&mut line).ok()?;
        (read > 0).then_some(line)
    };
    thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                while let Some(line) = next() {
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

/// Sends the record of a line, or does what the line says.
fn handle_line<C, P>(producer: &ThreadedProducer<C, P>, topic: &str, line: &str)
where
    C: ProducerContext<P, DeliveryOpaque = ()>,
    P: AnyPartitioner + Send + Sync,
{
    let line: Value = serde_json::from_str(line).unwrap_or_default();
    let key = line["key"].as_str().map(decode_hex);
    let value = line["value"].as_str().unwrap_or_default();
    if let Some(what) = line["do"].as_str() {
        let done = match what {
            "begin" => producer.begin_transaction(),
            "commit" => producer.commit_transaction(TIMEOUT),
            "abort" => producer.abort_transaction(TIMEOUT),
            _ => Ok(()),
        };
        let fate = done.map_or_else(|why| json!({"error": why.to_string()}), |()| json!({}));
        return print_report(Some(value.as_bytes()), fate);
    }
    let topic = line["topic"].as_str().unwrap_or(topic);
    let mut record = BaseRecord::<[u8], str>::to(topic).payload(value);
    record.key = key.as_deref();
    record.partition = line["partition"].as_i64().map(|partition| partition as i32);
    loop {
        match producer.send(record) {
            Ok(()) => return,
            Err((KafkaError::MessageProduction(RDKafkaErrorCode::QueueFull), again)) => {
                thread::sleep(Duration::from_millis(10));
                record = again;
            }
            Err((why, _)) => {
                return print_report(Some(value.as_bytes()), json!({"error": why.to_string()}));
            }
        }
    }
}

/// Reads hex.
fn decode_hex(hex: &str) -> Vec<u8> {
    hex.as_bytes()
        .chunks(2)
        .filter_map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok())
        .collect()
}

fn print_report(value: Option<&[u8]>, mut line: Value) {
    line["value"] = String::from_utf8_lossy(value.unwrap_or_default()).into();
    let mut stdout = std::io::stdout().lock();
    // If the reader is gone, no more lines are needed.
    let _ = writeln!(stdout, "{line}").and_then(|()| stdout.flush());
}
