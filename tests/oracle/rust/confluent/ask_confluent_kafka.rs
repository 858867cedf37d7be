//! Asks Confluent's unmodified Rust client for partitions. tests/README.md has the protocol.
//!
//! The crate's `KafkaProducer` sends every key to a made-up broker, and reports the partition.
//!
//! Usage: `ask_confluent_kafka SETTING`, where the setting is `default` or `NAME=VALUE`.

#[path = "../broker.rs"]
mod broker;

use std::collections::{BTreeSet, HashMap};
use std::error::Error;
use std::io::{self, Write};

use confluent_kafka::common::serialization::ByteArraySerializer;
use confluent_kafka::producer::{KafkaProducer, ProducerConfig, ProducerRecord};
use serde_json::{Value, json};

type Result<T> = std::result::Result<T, Box<dyn Error>>;
type Producer = KafkaProducer<Vec<u8>, Vec<u8>>;
type Key = Option<Vec<u8>>;

// Four random choices among 1,000 partitions are almost never all equal.
const MANY_PARTITIONS: i32 = 1000;
const REPETITIONS: usize = 4;

const VALUE: &[u8] = b"value";

#[tokio::main]
async fn main() -> Result<()> {
    let setting = std::env::args().nth(1).ok_or("usage: ask_confluent_kafka SETTING")?;
    let version = std::env::var("CLIENT_VERSION")?;
    let mut requests = Vec::new();
    for line in io::stdin().lines() {
        let request: Value = serde_json::from_str(&line?)?;
        let key = request["key"].as_str().map(hex::decode).transpose()?;
        let count = request["partitions"].as_i64().ok_or("a line has no partitions")?;
        requests.push((key, i32::try_from(count)?));
    }

    let counts: BTreeSet<i32> =
        requests.iter().map(|(_, count)| *count).chain([MANY_PARTITIONS]).collect();
    let address = broker::serve(counts.into_iter().collect())?.to_string();
    let partitions = send_all(&create_producer(&address, &[&setting])?, &requests).await?;
    // With this batch size, the sticky partition changes after each record.
    let unbatched = create_producer(&address, &[&setting, "batch.size=1"])?;
    let unassigned = find_unassigned(&unbatched, &requests).await?;

    let mut out = io::stdout().lock();
    for ((key, count), partition) in requests.iter().zip(partitions) {
        let placement = if unassigned.contains(key) { None } else { Some(partition) };
        let row = json!({
            "client": "confluent-kafka",
            "version": version,
            "partitioner": setting,
            "key": key.as_ref().map(hex::encode),
            "partitions": count,
            "placement": placement,
            "hash": null,
        });
        writeln!(out, "{row}")?;
    }
    Ok(())
}

fn create_producer(address: &str, settings: &[&str]) -> Result<Producer> {
    let mut properties = HashMap::from([("bootstrap.servers".to_owned(), address.to_owned())]);
    // The made-up broker acknowledges nothing.
    for setting in ["acks=0", "enable.idempotence=false"].iter().chain(settings) {
        if *setting != "default" {
            let (name, value) = setting.split_once('=').ok_or("a setting must be NAME=VALUE")?;
            properties.insert(name.into(), value.into());
        }
    }
    let serializer = ByteArraySerializer::default;
    Ok(Producer::new(ProducerConfig::new(&properties)?, serializer(), serializer())?)
}

/// Returns the keys whose partition the client chooses at random or by a counter.
async fn find_unassigned(producer: &Producer, requests: &[(Key, i32)]) -> Result<BTreeSet<Key>> {
    let keys: BTreeSet<&Key> = requests.iter().map(|(key, _)| key).collect();
    let repeated: Vec<_> =
        keys.iter().flat_map(|&key| vec![(key.clone(), MANY_PARTITIONS); REPETITIONS]).collect();
    let partitions = send_all(producer, &repeated).await?;

    let mut unassigned = BTreeSet::new();
    for (key, partitions) in keys.into_iter().zip(partitions.chunks(REPETITIONS)) {
        if partitions.iter().any(|partition| *partition != partitions[0]) {
            unassigned.insert(key.clone());
        }
    }
    Ok(unassigned)
}

/// Sends each key to the topic that has its partition count, and returns the records' partitions.
async fn send_all(producer: &Producer, requests: &[(Key, i32)]) -> Result<Vec<i32>> {
    let mut pending = Vec::new();
    for (key, count) in requests {
        let record = ProducerRecord::with_key(broker::topic(*count), key.as_deref(), Some(VALUE));
        pending.push(producer.send(record, None).await?);
    }
    let mut partitions = Vec::new();
    for delivery in pending {
        partitions.push(delivery.get().await?.partition());
    }
    Ok(partitions)
}
