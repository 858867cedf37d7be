//! Any Kafka client's partitioner for producers of the [`rdkafka`] crate.
//!
//! A producer created by this crate chooses the same partitions as the Java client, Sarama, kafkajs
//! or any other client that [`copartition`] supports. Programs in different languages then send
//! equal keys to the same partition.
//!
//! ```no_run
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
//! This crate disables the default features of `rdkafka`. Enable the features that you need in your
//! own dependency on `rdkafka`.

#![forbid(unsafe_code)]

mod context;
mod partitioner;
mod producer;

pub use context::Context;
pub use partitioner::Partitioner;
pub use producer::{base_producer, threaded_producer};
