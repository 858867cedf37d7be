//! Any Kafka client's partitioner for producers of the [`rdkafka`] crate.
//!
//! A producer created by this crate chooses the same partitions as the Java client, Sarama, kafkajs
//! or any other client that [`copartition`] supports. Programs in different languages then send
//! equal keys to the same partition.
//!
//! ```no_run
//! # #[cfg(feature = "rdkafka-0-40")] use rdkafka_0_40 as rdkafka;
//! use copartition_rdkafka::Partitioner;
//! use rdkafka::ClientConfig;
//! use rdkafka::producer::{BaseRecord, DefaultProducerContext, Producer};
//!
//! let mut config = ClientConfig::new();
//! config.set("bootstrap.servers", "localhost:9092");
//! let java = Partitioner::named("java", "client")?;
//! let producer = copartition_rdkafka::threaded_producer(&config, DefaultProducerContext, java)?;
//!
//! let record = BaseRecord::to("orders").key("user-3").payload("...");
//! producer.send(record).map_err(|(error, _)| error)?;
//! producer.flush(std::time::Duration::from_secs(10))?;
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `FutureProducer` does not accept a partitioner. Instead, compute the partition of each
//! `FutureRecord` with [`copartition::Partitioner`] and set it on the record.
//!
//! This crate uses `rdkafka` 0.39, or 0.40 with the feature `rdkafka-0-40`. The version must be the
//! one that your project uses.
//!
//! This crate disables the default features of `rdkafka`. Enable the features that you need in your
//! own dependency on `rdkafka`.

#![forbid(unsafe_code)]

#[cfg(feature = "rdkafka-0-40")]
extern crate rdkafka_0_40 as rdkafka;

mod context;
mod partitioner;
mod producer;

pub use context::Context;
pub use partitioner::Partitioner;
pub use producer::{base_producer, threaded_producer};
