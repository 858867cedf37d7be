//! Producers of the rdkafka crate, which send to librdkafka's own mock cluster.

#![expect(clippy::unwrap_used, reason = "what goes wrong here fails the test")]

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

const NO_PARTITION: KafkaError = KafkaError::MessageProduction(RDKafkaErrorCode::UnknownPartition);

#[test]
fn keys_lie_where_the_partitioners_own_client_puts_them() {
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
            producer.send(record).map_err(|(why, _)| why).unwrap();
        }
        let placed = flush_and_get_results(&producer);
        assert_eq!(placed.len(), rows.len(), "{name}");
        for (number, (key, wanted)) in rows.into_iter().enumerate() {
            match (placed.get(&number), wanted) {
                (Some(Ok(0..12)), None) => {}
                (placed, wanted) => assert_eq!(placed, wanted.map(Ok).as_ref(), "{name} {key:?}"),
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
        // Otherwise the topic's metadata could arrive during the first `send`, which then fails at once.
        cluster.mock.broker_down(1).unwrap();
        let producer = cluster.create_producer(Partitioner::named(name, unassigned).unwrap());
        let topic = &cluster.create_topic(6);
        let no_key = |number| BaseRecord::<[u8], str, _>::with_opaque_to(topic, number).payload("");
        producer.send(no_key(0)).map_err(|(why, _)| why).unwrap();
        cluster.mock.broker_up(1).unwrap();
        assert_eq!(
            flush_and_get_results(&producer),
            BTreeMap::from([(0, Err(NO_PARTITION))]),
            "{name}"
        );
        let late = producer.send(no_key(1)).map_err(|(why, _)| why);
        assert_eq!(late, Err(NO_PARTITION), "{name}");
        assert_eq!(flush_and_get_results(&producer).len(), 1, "{name}");
    }
}

#[test]
fn unassigned_records_follow_the_choice() {
    let cluster = Cluster::start();
    let mut cases = 0;
    for (name, unassigned, key, used) in [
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
            producer.send(record).map_err(|(why, _)| why).unwrap();
        }
        let mut counts = BTreeMap::<_, usize>::new();
        for placed in flush_and_get_results(&producer).into_values() {
            *counts.entry(placed.unwrap()).or_default() += 1;
        }
        assert_eq!(counts.values().sum::<usize>(), 600);
        assert!(used.contains(&counts.len()), "{name} {unassigned} {counts:?}");
        if unassigned == "round_robin" {
            assert!(counts.values().all(|count| *count == 100), "{name} {counts:?}");
        }
        cases += 1;
    }
    assert_eq!(cases, 7);
}

#[test]
fn records_that_waited_for_their_topic_are_spread_too() {
    let cluster = Cluster::start();
    let producer = cluster.create_producer(Partitioner::named("java", "round_robin").unwrap());
    let topic = &cluster.create_topic(6);
    let set_leaders = |broker| {
        (0..6)
            .for_each(|partition| cluster.mock.partition_leader(topic, partition, broker).unwrap());
        producer.client().fetch_metadata(Some(topic), Duration::from_secs(20)).unwrap();
    };
    // With leaders, chance would decide how many of them librdkafka knows at the first record.
    set_leaders(None);
    for number in 0..600 {
        let record = BaseRecord::<[u8], str, _>::with_opaque_to(topic, number).payload("");
        producer.send(record).map_err(|(why, _)| why).unwrap();
    }
    // The records are placed when this metadata arrives, at the latest.
    set_leaders(None);
    set_leaders(Some(1));
    let used =
        BTreeSet::from_iter(flush_and_get_results(&producer).into_values().map(Result::unwrap));
    assert_eq!(used, BTreeSet::from_iter(0..6));
}

#[test]
fn an_explicit_partition_is_kept() {
    let cluster = Cluster::start();
    let producer = cluster.create_producer(Partitioner::named("java", "error").unwrap());
    let topic = &cluster.create_topic(6);
    for number in 0..6 {
        let record = BaseRecord::with_opaque_to(topic, number).key("user-3").payload("");
        let record = record.partition(i32::try_from(number).unwrap());
        producer.send(record).map_err(|(why, _)| why).unwrap();
    }
    let wanted = BTreeMap::from_iter((0..6).zip((0..6).map(Ok)));
    assert_eq!(flush_and_get_results(&producer), wanted);
}

#[test]
fn a_future_producer_sends_to_computed_partitions() -> Result<(), Box<dyn std::error::Error>> {
    let cluster = Cluster::start();
    let producer: FutureProducer<DefaultClientContext, NoRuntime> = cluster.config().create()?;
    let topic = &cluster.create_topic(12);

    let metadata = producer.client().fetch_metadata(Some(topic), Duration::from_secs(10))?;
    let [orders] = metadata.topics() else { return Err("no such topic".into()) };
    let n = PartitionCount::try_from(i32::try_from(orders.partitions().len())?)?;
    let java = copartition::Partitioner::named("java")?;

    let rows = read_vectors("java", "java", 12);
    let mut deliveries = Vec::new();
    for key in rows.iter().map(|(key, _)| key.as_deref()) {
        let mut record = FutureRecord::to(topic).payload("hello");
        record.key = key;
        record.partition = java.partition(key, n)?.map(u32::cast_signed);
        deliveries.push(producer.send_result(record).map_err(|(why, _)| why)?);
    }
    producer.flush(Duration::from_secs(20))?;

    assert!([None, Some(Vec::new())].iter().all(|key| rows.iter().any(|row| row.0 == *key)));
    for ((key, wanted), delivery) in rows.into_iter().zip(deliveries) {
        let partition = block_on(delivery)?.map_err(|(why, _)| why)?.partition;
        assert!(wanted.map_or((0..12).contains(&partition), |it| it == partition), "{key:?}");
    }
    Ok(())
}

#[test]
fn many_threads_share_a_producer() {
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
                    producer.send(record).map_err(|(why, _)| why).unwrap();
                }
            });
        }
    });
    let mut unassigned = BTreeMap::<_, usize>::new();
    for (number, placed) in flush_and_get_results(&producer) {
        match number % 2 {
            1 => assert_eq!(placed, Ok(5)),
            _ => *unassigned.entry(placed.unwrap()).or_default() += 1,
        }
    }
    assert_eq!(unassigned, BTreeMap::from_iter((0..6).map(|partition| (partition, 200))));
}

#[test]
fn no_setting_of_topics_is_needed_and_those_of_the_user_stay() {
    let cluster = Cluster::start();
    let topic = &cluster.create_topic(6);
    // The other spelling of `partitioner` must not replace the callback.
    let spelling = ("topic.partitioner", "fnv1a");
    let settings = [("client.id", "x"), ("compression.level", "3"), ("acks", "1"), spelling];
    for (setting, value) in settings {
        let java = Partitioner::named("java", "client").unwrap();
        let mut config = cluster.config();
        config.set(setting, value);
        let producer = base_producer(&config, DeliveryRecorder::default(), java).unwrap();
        let record = BaseRecord::with_opaque_to(topic, 0).key("user-3").payload("");
        producer.send(record).map_err(|(why, _)| why).unwrap();
        producer.flush(Duration::from_secs(20)).unwrap();
        let fates = producer.context().inner().0.lock().unwrap().clone();
        assert_eq!(fates, BTreeMap::from([(0, Ok(5))]), "{setting}");
    }
    let java = Partitioner::named("java", "client").unwrap();
    let mut config = cluster.config();
    config.set("acks", "1").set("enable.idempotence", "true");
    let refused = threaded_producer(&config, DefaultProducerContext, java).err();
    assert!(refused.unwrap().to_string().contains("acks"), "the user's own mistake is reported");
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

/// The result for each record, by its number.
type DeliveryResults = BTreeMap<usize, Result<i32, KafkaError>>;

#[derive(Default)]
struct DeliveryRecorder(Mutex<DeliveryResults>);

impl ClientContext for DeliveryRecorder {}

impl ProducerContext for DeliveryRecorder {
    type DeliveryOpaque = usize;

    fn delivery(&self, result: &DeliveryResult<'_>, number: usize) {
        let fate = match result {
            Ok(record) => Ok(record.partition()),
            Err((why, _)) => Err(why.clone()),
        };
        let before = self.0.lock().unwrap().insert(number, fate);
        assert_eq!(before, None, "one report per record");
    }
}

type RecordingProducer = ThreadedProducer<Context<DeliveryRecorder>, Partitioner>;

fn flush_and_get_results(producer: &RecordingProducer) -> DeliveryResults {
    producer.flush(Duration::from_secs(20)).unwrap();
    producer.context().inner().0.lock().unwrap().clone()
}

/// A mock cluster. Each of its topics has a different name.
struct Cluster {
    mock: MockCluster<'static, DefaultProducerContext>,
    topic_count: AtomicUsize,
}

impl Cluster {
    fn start() -> Self {
        Self { mock: MockCluster::new(1).unwrap(), topic_count: AtomicUsize::new(0) }
    }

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

    /// Waits until the producer has the topic's metadata with all leaders.
    fn wait_for_leaders(&self, producer: &RecordingProducer, topic: &str) {
        for partition in 0..6 {
            let record = BaseRecord::<[u8], str, _>::with_opaque_to(topic, 0).payload("");
            producer.send(record.partition(partition)).map_err(|(why, _)| why).unwrap();
            producer.flush(Duration::from_secs(20)).unwrap();
            producer.context().inner().0.lock().unwrap().clear();
        }
    }

    fn create_producer(&self, partitioner: Partitioner) -> RecordingProducer {
        threaded_producer(&self.config(), DeliveryRecorder::default(), partitioner).unwrap()
    }
}

/// What the real client answered for each key over `n` partitions.
fn read_vectors(file: &str, name: &str, n: u64) -> Vec<(Option<Vec<u8>>, Option<i32>)> {
    let path = format!("{}/../../tests/vectors/{file}.json", env!("CARGO_MANIFEST_DIR"));
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let counts = file.get("partitions").and_then(Value::as_array).unwrap();
    let at = counts.iter().position(|count| count.as_u64() == Some(n)).unwrap();
    let rows = file.get("rows").and_then(Value::as_array).unwrap().iter();
    rows.map(|row| {
        let answer = row.get(name).and_then(|answers| answers.get(at)).unwrap();
        let key = row.get("key").and_then(Value::as_str).map(decode_hex);
        (key, answer.as_i64().map(|partition| i32::try_from(partition).unwrap()))
    })
    .collect()
}

fn decode_hex(hex: &str) -> Vec<u8> {
    let digits = hex.as_bytes().chunks(2).map(|pair| std::str::from_utf8(pair).unwrap());
    digits.map(|pair| u8::from_str_radix(pair, 16).unwrap()).collect()
}
