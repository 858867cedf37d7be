//! Constructors for `rdkafka` producers that use a [`Partitioner`].

use rdkafka::ClientConfig;
use rdkafka::config::FromClientConfigAndContext;
use rdkafka::error::{KafkaError, KafkaResult};
use rdkafka::producer::{BaseProducer, ProducerContext, ThreadedProducer};

use crate::{Context, Partitioner};

/// Creates a [`BaseProducer`], which the caller must poll, that uses `partitioner`.
///
/// `context` receives the producer's callbacks. If you need none, pass
/// [`DefaultProducerContext`](rdkafka::producer::DefaultProducerContext). The producer's
/// configuration is `config` with two additions:
///
/// - `compression.level` is set to its default, -1, unless it is set already. With a custom
///   partitioner, the rdkafka crate crashes unless at least one topic property is set.
/// - `sticky.partitioning.linger.ms` is set to 0 if `partitioner` must handle records without a
///   key. With any other value, librdkafka does not call the partitioner for such records.
///
/// # Errors
///
/// Returns `ClientCreation` if `config` sets `partitioner` or `topic.partitioner`, and any error
/// that the rdkafka crate reports when it creates the producer.
///
/// ```
/// # #[cfg(feature = "rdkafka-0-40")] use rdkafka_0_40 as rdkafka;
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

/// Creates a [`ThreadedProducer`], which polls on its own thread, that uses `partitioner`.
///
/// The arguments and the added configuration properties are those of [`base_producer`].
///
/// # Errors
///
/// Fails in the same cases as [`base_producer`].
pub fn threaded_producer<C: ProducerContext + 'static>(
    config: &ClientConfig,
    context: C,
    partitioner: Partitioner,
) -> KafkaResult<ThreadedProducer<Context<C>, Partitioner>> {
    let config = prepare_config(config, &partitioner)?;
    ThreadedProducer::from_config_and_context(&config, Context::new(context, partitioner))
}

/// Returns a copy of `config` with the properties that [`base_producer`] describes.
fn prepare_config(config: &ClientConfig, partitioner: &Partitioner) -> KafkaResult<ClientConfig> {
    for property in ["partitioner", "topic.partitioner"] {
        if let Some(other) = config.get(property) {
            return Err(KafkaError::ClientCreation(format!(
                "config must be without {property}, got {other:?}: pass it to \
                 Partitioner::named, such as \"librdkafka:{other}\""
            )));
        }
    }

    let mut config = config.clone();
    // librdkafka accepts a topic property under both names, and the rdkafka crate applies the
    // properties in arbitrary order. So the default could override the user's value.
    let level_names = ["compression.level", "topic.compression.level"];
    if level_names.iter().all(|name| config.get(name).is_none()) {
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
    fn no_default_compression_level_is_added_if_it_is_set_under_either_name() {
        for name in ["compression.level", "topic.compression.level"] {
            let java = Partitioner::named("java", "client").expect("a known name");
            let mut config = ClientConfig::new();
            config.set(name, "3");
            let config = prepare_config(&config, &java).expect("no partitioner is set");
            assert_eq!(Vec::from_iter(config.config_map()), [(name, "3")]);
        }
    }
}
