//! Sends a few records to the partitions that the Java client would choose.
//!
//! Usage: `producer BOOTSTRAP TOPIC`

#[cfg(feature = "rdkafka-0-40")]
extern crate rdkafka_0_40 as rdkafka;

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use rdkafka::message::Message;
use rdkafka::producer::{BaseRecord, DeliveryResult, Producer, ProducerContext};
use rdkafka::{ClientConfig, ClientContext};

/// A producer context that prints each delivery report and counts the failures.
#[derive(Default)]
struct Reports {
    failed: AtomicUsize,
}

impl ClientContext for Reports {}

impl ProducerContext for Reports {
    type DeliveryOpaque = ();

    #[expect(clippy::print_stdout, reason = "the example prints its results")]
    fn delivery(&self, result: &DeliveryResult<'_>, (): ()) {
        let record = match result {
            Ok(record) => record,
            Err((error, record)) => {
                eprintln!("{error}");
                self.failed.fetch_add(1, Ordering::Relaxed);
                record
            }
        };
        let key = match record.key() {
            None => "no key".into(),
            Some([]) => "empty key".into(),
            Some(key) => String::from_utf8_lossy(key),
        };
        println!("{key} -> partition {}", record.partition());
    }
}

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let [bootstrap, topic] = <[String; 2]>::try_from(Vec::from_iter(std::env::args().skip(1)))
        .map_err(|_| "wanted BOOTSTRAP TOPIC")?;

    let mut config = ClientConfig::new();
    config.set("bootstrap.servers", bootstrap);
    let context = Reports::default();
    let partitioner = copartition_rdkafka::Partitioner::named("java", "client")?;
    let producer = copartition_rdkafka::threaded_producer(&config, context, partitioner)?;

    for number in 1..=6 {
        let key = format!("user-{number}");
        producer
            .send(BaseRecord::to(&topic).key(&key).payload("hello"))
            .map_err(|(error, _)| error)?;
    }
    producer.send(BaseRecord::<str, _>::to(&topic).payload("hello")).map_err(|(error, _)| error)?;
    producer.send(BaseRecord::to(&topic).key("").payload("hello")).map_err(|(error, _)| error)?;

    producer.flush(Duration::from_secs(30))?;
    match producer.context().inner().failed.load(Ordering::Relaxed) {
        0 => Ok(()),
        failed => Err(format!("{failed} records failed").into()),
    }
}
