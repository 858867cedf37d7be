//! End-to-end tests in which producers from this crate send records to librdkafka's mock cluster.
//!
//! Each record has a number as its delivery opaque, so that a test can look up its partition or
//! error in the delivery reports.

#![expect(clippy::unwrap_used, reason = "a failure in a helper should fail the test")]

use std::collections::{BTreeMap, BTreeSet};
use std::future::{self, Ready};
use std::pin::pin;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::task::{self, Poll, Waker};
use std::thread;
use std::time::Duration;

use copartition::PartitionCount;
use copartition_rdkafka::{Context, Partitioner, base_producer, threaded_producer};
use rdkafka::client::DefaultClientContext;
use rdkafka::error::KafkaError;
use rdkafka::message::Message;
use rdkafka::mocking::MockCluster;
use rdkafka::producer::{
    BaseRecord, DefaultProducerContext, DeliveryResult, FutureProducer, FutureRecord, Producer,
    ProducerContext, ThreadedProducer,
};
use rdkafka::types::RDKafkaErrorCode;
use rdkafka::util::AsyncRuntime;
use rdkafka::{ClientConfig, ClientContext};
use serde_json::Value;

const UNKNOWN_PARTITION: KafkaError =
    KafkaError::MessageProduction(RDKafkaErrorCode::UnknownPartition);

#[test]
fn keys_are_delivered_to_the_partitions_that_the_real_clients_choose() {
    let cluster = Cluster::start();
    let mut cases = 0;
    for (file, name) in [
        ("java", "java"),
        ("librdkafka", "librdkafka:consistent_random"),
        ("sarama", "sarama:hash"),
        ("kafkajs", "kafkajs@1"),
        ("platformatic", "platformatic"),
    ] {
        let rows = read_vectors(file, name, 12);
        let producer = cluster.create_producer(Partitioner::named(name, "client").unwrap());
        let topic = &cluster.create_topic(12);
        for (number, (key, _)) in rows.iter().enumerate() {
            let mut record = BaseRecord::with_opaque_to(topic, number).payload("");
            record.key = key.as_deref();
            producer.send(record).map_err(|(error, _)| error).unwrap();
        }
        let delivered = flush_and_get_results(&producer);
        assert_eq!(delivered.len(), rows.len(), "{name}");
        for (number, (key, expected)) in rows.into_iter().enumerate() {
            match (delivered.get(&number), expected) {
                // An unassigned record may go to any partition.
                (Some(Ok(0..12)), None) => {}
                (delivered, expected) => {
                    assert_eq!(delivered, expected.map(Ok).as_ref(), "{name} {key:?}")
                }
            }
            cases += 1;
        }
    }
    assert!(cases > 500, "{cases}");
}

#[test]
fn refused_records_fail_at_once_or_in_their_delivery_report() {
    let cluster = Cluster::start();
    for (name, unassigned) in [("java", "error"), ("pykafka:hashing", "client")] {
        // While the broker is down, the producer gets no metadata. The first record is therefore
        // queued, and fails only in its delivery report.
        cluster.mock.broker_down(1).unwrap();
        let producer = cluster.create_producer(Partitioner::named(name, unassigned).unwrap());
        let topic = &cluster.create_topic(6);
        let keyless_record =
            |number| BaseRecord::<[u8], str, _>::with_opaque_to(topic, number).payload("");
        producer.send(keyless_record(0)).map_err(|(error, _)| error).unwrap();
        cluster.mock.broker_up(1).unwrap();
        assert_eq!(
            flush_and_get_results(&producer),
            BTreeMap::from([(0, Err(UNKNOWN_PARTITION))]),
            "{name}"
        );
        let second_send = producer.send(keyless_record(1)).map_err(|(error, _)| error);
        assert_eq!(second_send, Err(UNKNOWN_PARTITION), "{name}");
        assert_eq!(flush_and_get_results(&producer).len(), 1, "{name}");
    }
}

#[test]
fn unassigned_records_are_spread_according_to_the_mode() {
    let cluster = Cluster::start();
    let mut cases = 0;
    for (name, unassigned, key, partitions_used) in [
        ("java", "round_robin", None, 6..=6),
        ("java:round_robin", "round_robin", Some("user-3"), 6..=6),
        ("librdkafka:consistent_random", "round_robin", Some(""), 6..=6),
        ("librdkafka:consistent_random", "client", Some(""), 6..=6),
        ("java", "sticky", None, 1..=6),
        ("java", "client", None, 1..=6),
        // A null key is hashed like an empty one. By default librdkafka would not call the
        // partitioner for it.
        ("librdkafka:murmur2", "client", None, 1..=1),
    ] {
        let producer = cluster.create_producer(Partitioner::named(name, unassigned).unwrap());
        let topic = &cluster.create_topic(6);
        cluster.wait_for_leaders(&producer, topic);
        for number in 0..600 {
            let mut record = BaseRecord::with_opaque_to(topic, number).payload("");
            record.key = key;
            producer.send(record).map_err(|(error, _)| error).unwrap();
        }
        let mut counts = BTreeMap::<_, usize>::new();
        for delivered in flush_and_get_results(&producer).into_values() {
            *counts.entry(delivered.unwrap()).or_default() += 1;
        }
        assert_eq!(counts.values().sum::<usize>(), 600);
        assert!(partitions_used.contains(&counts.len()), "{name} {unassigned} {counts:?}");
        if unassigned == "round_robin" {
            assert!(counts.values().all(|count| *count == 100), "{name} {counts:?}");
        }
        cases += 1;
    }
    assert_eq!(cases, 7);
}

#[test]
fn round_robin_spreads_records_that_are_sent_while_no_partition_has_a_leader() {
    let cluster = Cluster::start();
    let producer = cluster.create_producer(Partitioner::named("java", "round_robin").unwrap());
    let topic = &cluster.create_topic(6);
    let set_leaders = |broker| {
        for partition in 0..6 {
            cluster.mock.partition_leader(topic, partition, broker).unwrap();
        }
        producer.client().fetch_metadata(Some(topic), Duration::from_secs(20)).unwrap();
    };

    // With leaders, timing would decide how many of them librdkafka knows at the first record.
    set_leaders(None);
    for number in 0..600 {
        let record = BaseRecord::<[u8], str, _>::with_opaque_to(topic, number).payload("");
        producer.send(record).map_err(|(error, _)| error).unwrap();
    }
    // The records are placed when this metadata arrives, at the latest.
    set_leaders(None);
    set_leaders(Some(1));
    let partitions_used =
        BTreeSet::from_iter(flush_and_get_results(&producer).into_values().map(Result::unwrap));
    assert_eq!(partitions_used, BTreeSet::from_iter(0..6));
}

#[test]
fn an_explicit_partition_is_kept() {
    let cluster = Cluster::start();
    let producer = cluster.create_producer(Partitioner::named("java", "error").unwrap());
    let topic = &cluster.create_topic(6);
    for number in 0..6 {
        let record = BaseRecord::with_opaque_to(topic, number).key("user-3").payload("");
        let record = record.partition(i32::try_from(number).unwrap());
        producer.send(record).map_err(|(error, _)| error).unwrap();
    }
    let expected = BTreeMap::from_iter((0..6).zip((0..6).map(Ok)));
    assert_eq!(flush_and_get_results(&producer), expected);
}

#[test]
fn a_future_producer_sends_to_computed_partitions() -> Result<(), Box<dyn std::error::Error>> {
    let cluster = Cluster::start();
    let producer: FutureProducer<DefaultClientContext, NoRuntime> = cluster.config().create()?;
    let topic = &cluster.create_topic(12);

    let metadata = producer.client().fetch_metadata(Some(topic), Duration::from_secs(10))?;
    let [orders] = metadata.topics() else { return Err("no metadata".into()) };
    let n = PartitionCount::try_from(i32::try_from(orders.partitions().len())?)?;
    let java = copartition::Partitioner::named("java")?;

    let rows = read_vectors("java", "java", 12);
    let mut deliveries = Vec::new();
    for key in rows.iter().map(|(key, _)| key.as_deref()) {
        let mut record = FutureRecord::to(topic).payload("hello");
        record.key = key;
        record.partition = java.partition(key, n)?.map(u32::cast_signed);
        deliveries.push(producer.send_result(record).map_err(|(error, _)| error)?);
    }
    producer.flush(Duration::from_secs(20))?;

    // The vectors must include a null key and an empty key.
    assert!(rows.iter().any(|(key, _)| key.is_none()));
    assert!(rows.iter().any(|(key, _)| key.as_ref().is_some_and(Vec::is_empty)));
    for ((key, expected), delivery) in rows.into_iter().zip(deliveries) {
        let partition = block_on(delivery)?.map_err(|(error, _)| error)?.partition;
        assert!(
            expected.map_or((0..12).contains(&partition), |expected| expected == partition),
            "{key:?}"
        );
    }
    Ok(())
}

#[test]
fn a_tool_that_never_hashes_the_key_and_an_ambiguous_name_are_refused() {
    for (name, advice) in [
        ("maxwell", "use the partitioner java-string-abs"),
        ("redpanda-connect", "name redpanda-connect:fnv1a_hash"),
    ] {
        let message = Partitioner::named(name, "client").unwrap_err().to_string();
        assert!(message.contains(advice), "{message}");
    }
}

#[test]
fn round_robin_stays_even_when_threads_share_a_producer() {
    let cluster = Cluster::start();
    let producer = cluster.create_producer(Partitioner::named("java", "round_robin").unwrap());
    let topic = &cluster.create_topic(6);
    cluster.wait_for_leaders(&producer, topic);
    thread::scope(|scope| {
        for thread in 0..8 {
            let producer = &producer;
            scope.spawn(move || {
                for number in 0..300 {
                    let number = 300 * thread + number;
                    let mut record = BaseRecord::with_opaque_to(topic, number).payload("");
                    record.key = (number % 2 == 1).then_some("user-3");
                    producer.send(record).map_err(|(error, _)| error).unwrap();
                }
            });
        }
    });
    let mut unassigned = BTreeMap::<_, usize>::new();
    for (number, delivered) in flush_and_get_results(&producer) {
        if number % 2 == 1 {
            assert_eq!(delivered, Ok(5));
        } else {
            *unassigned.entry(delivered.unwrap()).or_default() += 1;
        }
    }
    assert_eq!(unassigned, BTreeMap::from_iter((0..6).map(|partition| (partition, 200))));
}

#[test]
fn a_partitioner_in_the_configuration_is_refused_under_either_name() {
    let java = || Partitioner::named("java", "client").unwrap();
    for property in ["partitioner", "topic.partitioner"] {
        let mut config = ClientConfig::new();
        config.set(property, "fnv1a");
        let errors = [
            base_producer(&config, DefaultProducerContext, java()).err(),
            threaded_producer(&config, DefaultProducerContext, java()).err(),
        ];
        for error in errors {
            let message = error.unwrap().to_string();
            assert!(message.contains(&format!("without {property}, got \"fnv1a\"")), "{message}");
            let suggested_name = message.rsplit('"').nth(1).unwrap();
            assert!(Partitioner::named(suggested_name, "client").is_ok(), "{message}");
        }
    }
}

#[test]
fn the_partitioner_works_with_or_without_topic_properties_and_keeps_them() {
    let cluster = Cluster::start();
    let topic = &cluster.create_topic(6);
    let settings = [("client.id", "x"), ("compression.level", "3"), ("acks", "1")];
    for (setting, value) in settings {
        let java = Partitioner::named("java", "client").unwrap();
        let mut config = cluster.config();
        config.set(setting, value);
        let producer = base_producer(&config, DeliveryRecorder::default(), java).unwrap();
        let record = BaseRecord::with_opaque_to(topic, 0).key("user-3").payload("");
        producer.send(record).map_err(|(error, _)| error).unwrap();
        producer.flush(Duration::from_secs(20)).unwrap();
        let results = producer.context().inner().0.lock().unwrap().clone();
        assert_eq!(results, BTreeMap::from([(0, Ok(5))]), "{setting}");
    }

    // These two properties conflict, which shows that the user's `acks` reaches librdkafka.
    let java = Partitioner::named("java", "client").unwrap();
    let mut config = cluster.config();
    config.set("acks", "1").set("enable.idempotence", "true");
    let error = threaded_producer(&config, DefaultProducerContext, java).err();
    assert!(error.unwrap().to_string().contains("acks"), "the user's own mistake is reported");
}

/// `FutureProducer` needs a runtime, but `send_result` does not use it.
struct NoRuntime;

impl AsyncRuntime for NoRuntime {
    type Delay = Ready<()>;

    fn spawn<T: Future<Output = ()> + Send + 'static>(task: T) {
        thread::spawn(|| block_on(task));
    }

    fn delay_for(duration: Duration) -> Self::Delay {
        thread::sleep(duration);
        future::ready(())
    }
}

/// Waits for a delivery without an async runtime.
fn block_on<F: Future>(future: F) -> F::Output {
    let (mut future, mut context) = (pin!(future), task::Context::from_waker(Waker::noop()));
    loop {
        match future.as_mut().poll(&mut context) {
            Poll::Ready(output) => return output,
            Poll::Pending => thread::yield_now(),
        }
    }
}

/// The partition or the error of each record, by the record's number.
type DeliveryResults = BTreeMap<usize, Result<i32, KafkaError>>;

/// A producer context that stores the delivery reports.
#[derive(Default)]
struct DeliveryRecorder(Mutex<DeliveryResults>);

impl ClientContext for DeliveryRecorder {}

impl ProducerContext for DeliveryRecorder {
    type DeliveryOpaque = usize;

    fn delivery(&self, result: &DeliveryResult<'_>, number: usize) {
        let outcome = match result {
            Ok(record) => Ok(record.partition()),
            Err((error, _)) => Err(error.clone()),
        };
        let previous = self.0.lock().unwrap().insert(number, outcome);
        assert_eq!(previous, None, "one report per record");
    }
}

type RecordingProducer = ThreadedProducer<Context<DeliveryRecorder>, Partitioner>;

/// Waits until all records are delivered or have failed, and returns their results.
fn flush_and_get_results(producer: &RecordingProducer) -> DeliveryResults {
    producer.flush(Duration::from_secs(20)).unwrap();
    producer.context().inner().0.lock().unwrap().clone()
}

/// A mock cluster with one broker.
struct Cluster {
    mock: MockCluster<'static, DefaultProducerContext>,
    topic_count: AtomicUsize,
}

impl Cluster {
    fn start() -> Self {
        Self { mock: MockCluster::new(1).unwrap(), topic_count: AtomicUsize::new(0) }
    }

    /// Creates a topic with a unique name, and returns the name.
    fn create_topic(&self, partitions: i32) -> String {
        let topic = format!("topic-{}", self.topic_count.fetch_add(1, Ordering::Relaxed));
        self.mock.create_topic(&topic, partitions, 1).unwrap();
        topic
    }

    fn config(&self) -> ClientConfig {
        let mut config = ClientConfig::new();
        config.set("bootstrap.servers", self.mock.bootstrap_servers());
        config
    }

    /// Waits until the producer knows the leaders of a six-partition topic, by sending a record to
    /// each partition. Discards the delivery reports of these records.
    fn wait_for_leaders(&self, producer: &RecordingProducer, topic: &str) {
        for partition in 0..6 {
            let record = BaseRecord::<[u8], str, _>::with_opaque_to(topic, 0).payload("");
            producer.send(record.partition(partition)).map_err(|(error, _)| error).unwrap();
            producer.flush(Duration::from_secs(20)).unwrap();
            producer.context().inner().0.lock().unwrap().clear();
        }
    }

    fn create_producer(&self, partitioner: Partitioner) -> RecordingProducer {
        threaded_producer(&self.config(), DeliveryRecorder::default(), partitioner).unwrap()
    }
}

/// Reads `tests/vectors/{file_name}.json`. Returns each key together with the partition that the
/// real client chose for it, or with `None` if the key does not determine one.
fn read_vectors(
    file_name: &str,
    partitioner: &str,
    partition_count: u64,
) -> Vec<(Option<Vec<u8>>, Option<i32>)> {
    let path = format!("{}/../../tests/vectors/{file_name}.json", env!("CARGO_MANIFEST_DIR"));
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();

    // Each row has one result for each of the file's partition counts.
    let counts = file.get("partitions").and_then(Value::as_array).unwrap();
    let column = counts.iter().position(|count| count.as_u64() == Some(partition_count)).unwrap();

    let rows = file.get("rows").and_then(Value::as_array).unwrap().iter();
    rows.map(|row| {
        let result = row.get(partitioner).and_then(|results| results.get(column)).unwrap();
        let key = row.get("key").and_then(Value::as_str).map(decode_hex);
        (key, result.as_i64().map(|partition| i32::try_from(partition).unwrap()))
    })
    .collect()
}

fn decode_hex(hex: &str) -> Vec<u8> {
    let digits = hex.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair).unwrap());
    digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect()
}
