//! The crate's integration tests. They share one binary, because each binary takes time to link.

#[cfg(feature = "rdkafka-0-40")]
extern crate rdkafka_0_40 as rdkafka;

mod mock_cluster;
mod peers;
