//! Looks up which broker coordinates a consumer group.

use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::{CoordinatorInfo, Error};
use copartition_login::Properties;

use super::client::Client;
use super::connection::{CONSUMER_OFFSETS_TOPIC, FORCED_PROPERTIES, bootstrap_servers};
use super::consumer::Consumer;

/// Returns a consumer group's coordinator, and the partition count and the leaders of
/// `__consumer_offsets`.
///
/// This joins no group and creates nothing. If `__consumer_offsets` does not exist yet, it fails
/// without requesting the coordinator, because that request would make the broker create the topic.
///
/// # Errors
///
/// Fails in the same cases as [`TopicReader::open`](super::TopicReader::open), and for a group that
/// is not a consumer group, such as Kafka Connect's.
pub fn find_coordinator(
    group: &str,
    properties: &Properties,
    timeout: Duration,
) -> Result<CoordinatorInfo, Error> {
    let servers = bootstrap_servers(properties)?;
    let (client, _) =
        Client::new(&properties.to_librdkafka_config()?, &FORCED_PROPERTIES).map_err(Error::new)?;
    let consumer = Consumer::new(&client, CONSUMER_OFFSETS_TOPIC).map_err(Error::new)?;
    let deadline = Instant::now() + timeout;
    let cluster_error = |error: String| Error::in_source(&servers, error);

    let partition_count = consumer
        .fetch_partition_count(deadline)
        .map_err(|error| cluster_error(error.into_message(timeout)))?
        .map_err(|error| {
            Error::in_source(CONSUMER_OFFSETS_TOPIC, format!("{error} at {servers}"))
        })?;
    let partition_count = PartitionCount::try_from(partition_count)
        .map_err(|error| cluster_error(error.to_string()))?;

    let (broker, address) = consumer.fetch_coordinator(group, deadline).map_err(cluster_error)?;
    // Fetch the leaders after the coordinator, which may just have changed.
    let leaders = consumer.fetch_leaders(deadline).map_err(cluster_error)?;
    Ok(CoordinatorInfo { partition_count, broker, address, leaders })
}
