use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::{CoordinatorInfo, Error};
use copartition_login::Properties;

use super::connection::{
    CONSUMER_OFFSETS_TOPIC, FORCED_PROPERTIES, NO_BROKER_MESSAGE, timeout_message,
};
use super::consumer::{Client, Consumer, RequestError};

/// Asks a cluster for a consumer group's coordinator.
///
/// It joins no group and creates nothing: if there is no `__consumer_offsets`
/// yet, it does not ask for the coordinator, since the broker would then create the topic.
///
/// # Errors
///
/// As of [`Topic::open`](super::Topic::open); and a group that is not a consumer group, such as
/// Kafka Connect's.
pub fn find_coordinator(
    group: &str,
    properties: &Properties,
    timeout: Duration,
) -> Result<CoordinatorInfo, Error> {
    let servers = properties.get("bootstrap.servers").filter(|servers| !servers.is_empty());
    let Some(servers) = servers else {
        return Err(Error::new(NO_BROKER_MESSAGE));
    };
    let (client, _) =
        Client::new(&properties.to_librdkafka_config()?, &FORCED_PROPERTIES).map_err(Error::new)?;
    let consumer = Consumer::new(&client, CONSUMER_OFFSETS_TOPIC).map_err(Error::new)?;
    let deadline = Instant::now() + timeout;
    let of_servers = |why: String| Error::in_source(servers, why);
    let count = match consumer.fetch_partition_count(deadline) {
        Ok(count) => count.map_err(|why| {
            Error::in_source(CONSUMER_OFFSETS_TOPIC, format!("{why} at {servers}"))
        })?,
        Err(RequestError::Fatal(why)) => return Err(of_servers(why)),
        Err(RequestError::Timeout(why)) => {
            return Err(of_servers(format!("{}: {why}", timeout_message(timeout))));
        }
    };
    let count = PartitionCount::try_from(count).map_err(|why| of_servers(why.to_string()))?;
    let (broker, address) = consumer.fetch_coordinator(group, deadline).map_err(of_servers)?;
    // Read after the coordinator, which may just have changed.
    let leaders = consumer.fetch_leaders(deadline).map_err(of_servers)?;
    Ok(CoordinatorInfo { partition_count: count, broker, address, leaders })
}
