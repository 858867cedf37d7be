use rdkafka::ClientConfig;
use rdkafka::config::FromClientConfigAndContext;
use rdkafka::error::{KafkaError, KafkaResult};
use rdkafka::producer::{BaseProducer, ProducerContext, ThreadedProducer};

use crate::{Context, Partitioner};

/// Makes a producer that its caller polls, and that uses `partitioner`.
///
/// `context` is the caller's own;
/// [`DefaultProducerContext`](rdkafka::producer::DefaultProducerContext) does nothing. Two settings
/// are added to those of `config`:
///
/// - `compression.level` is set to its default, -1, unless it is set already. With a custom
///   partitioner, the rdkafka crate 0.39 needs any topic property; otherwise the program crashes.
/// - `sticky.partitioning.linger.ms` is set to 0 if `partitioner` places records without a key:
///   librdkafka only calls it for them with this value.
///
/// # Errors
///
/// Those of the rdkafka crate, and `ClientCreation` when `config` has a `partitioner` of its own.
///
/// ```
/// use copartition_rdkafka::{Partitioner, base_producer};
/// use rdkafka::{ClientConfig, producer::DefaultProducerContext};
///
/// let mut config = ClientConfig::new();
/// let java = || Partitioner::named("java", "client");
/// assert!(base_producer(&config, DefaultProducerContext, java()?).is_ok());
///
/// config.set("partitioner", "murmur2");
/// let error = base_producer(&config, DefaultProducerContext, java()?).err().unwrap();
/// assert_eq!(
///     error.to_string(),
///     "Client creation error: config must be without partitioner, got \"murmur2\": pass it to \
///      Partitioner::named, such as \"librdkafka:murmur2\""
/// );
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn base_producer<C: ProducerContext>(
    config: &ClientConfig,
    context: C,
    partitioner: Partitioner,
) -> KafkaResult<BaseProducer<Context<C>, Partitioner>> {
    let config = prepare_config(config, &partitioner)?;
    BaseProducer::from_config_and_context(&config, Context::new(context, partitioner))
}

/// Makes a producer that has its own thread for polling, and that uses `partitioner`.
///
/// Otherwise it is the same as [`base_producer`].
///
/// # Errors
///
/// As [`base_producer`].
pub fn threaded_producer<C: ProducerContext + 'static>(
    config: &ClientConfig,
    context: C,
    partitioner: Partitioner,
) -> KafkaResult<ThreadedProducer<Context<C>, Partitioner>> {
    let config = prepare_config(config, &partitioner)?;
    ThreadedProducer::from_config_and_context(&config, Context::new(context, partitioner))
}

fn prepare_config(config: &ClientConfig, partitioner: &Partitioner) -> KafkaResult<ClientConfig> {
    if let Some(other) = config.get("partitioner") {
        return Err(KafkaError::ClientCreation(format!(
            "config must be without partitioner, got {other:?}: pass it to Partitioner::named, \
             such as \"librdkafka:{other}\""
        )));
    }
    let mut config = config.clone();
    // librdkafka accepts a topic property under both names, and the crate sets them in any order.
    if ["compression.level", "topic.compression.level"].iter().all(|it| config.get(it).is_none()) {
        config.set("compression.level", "-1");
    }
    if partitioner.places_null_keys() {
        config.set("sticky.partitioning.linger.ms", "0");
    }
    Ok(config)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_users_compression_level_is_the_only_one_under_either_name() {
        for name in ["compression.level", "topic.compression.level"] {
            let java = Partitioner::named("java", "client").expect("a known name");
            let mut config = ClientConfig::new();
            config.set(name, "3");
            let config = prepare_config(&config, &java).expect("no partitioner is set");
            assert_eq!(Vec::from_iter(config.config_map()), [(name, "3")]);
        }
    }
}
