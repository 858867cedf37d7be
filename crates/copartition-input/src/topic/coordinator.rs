use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::{CoordinatorInfo, Error};
use copartition_login::Properties;

use super::connection::{NO_SERVERS, OFFSETS, OWN, within};
use super::consumer::{Client, Consumer, Unanswered};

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
        return Err(Error::asked(NO_SERVERS));
    };
    let (client, _) = Client::new(&properties.for_librdkafka()?, &OWN).map_err(Error::asked)?;
    let consumer = Consumer::new(&client, OFFSETS).map_err(Error::asked)?;
    let deadline = Instant::now() + timeout;
    let of_servers = |why: String| Error::of(servers, why);
    let count = match consumer.partition_count(deadline) {
        Ok(count) => count.map_err(|why| Error::of(OFFSETS, format!("{why} at {servers}")))?,
        Err(Unanswered::Ever(why)) => return Err(of_servers(why)),
        Err(Unanswered::InTime(why)) => {
            return Err(of_servers(format!("{}: {why}", within(timeout))));
        }
    };
    let count = PartitionCount::try_from(count).map_err(|why| of_servers(why.to_string()))?;
    let (broker, address) = consumer.coordinator(group, deadline).map_err(of_servers)?;
    // Read after the coordinator, which may just have changed.
    let leaders = consumer.leaders(deadline).map_err(of_servers)?;
    Ok(CoordinatorInfo { partition_count: count, broker, address, leaders })
}
