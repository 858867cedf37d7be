//! Rejects fits that are statistically significant, but still not the producer's rule.
//!
//! The p-values assume that a wrong rule is independent of the partitions. That fails for regular
//! keys such as `user-1000` to `user-1299`: a client's hash and the producer's real formula depend
//! on the same few digits, so they agree far more often than chance. Such a correlated rule leaves
//! many records unexplained, and other simple hashes do about as well.
//!
//! Here, each [component](crate#glossary) is represented by its `Hypothesis`.

use copartition::PartitionCount;

use super::custom_hash::CustomHash;
use super::observation::{Observation, has_split_key, stratified_sample};
use crate::key::Hypothesis;

/// The largest fraction of the records that may stay unexplained when any client is named. Raising
/// it names clients that wrote less of a topic, and more clients that wrote none of it.
const MAX_UNEXPLAINED_FRACTION: f64 = 0.5;

/// The stricter limit that applies if a component is doubtful: it has a rare rule or an old
/// partition count, or a custom hash rivals it.
const MAX_UNEXPLAINED_FRACTION_IF_DOUBTFUL: f64 = 0.2;

/// The largest ratio of a custom hash's excess matches to a client's at which the client is
/// trusted.
///
/// Of keys that a client did partition, custom hashes explain up to nearly half by chance. So a
/// lower limit rejects real clients, and a higher limit takes `id % 3` for a client.
const MAX_CUSTOM_HASH_RATIO: f64 = 0.5;

/// Returns whether the components leave so much unexplained that they are probably a coincidence.
///
/// If the other keys are on random partitions, `murmur2` is accepted when it wrote 55% of the keys,
/// and is a coincidence at 45%. The rare `kafkajs-legacy` is accepted at 85%, but not at 75%.
pub(super) fn is_coincidental_mixture(
    components: &[Hypothesis],
    observations: &[&Observation<'_>],
    partition_count: PartitionCount,
    unexplained_share: f64,
) -> bool {
    // Split keys prove a second producer. Beside that producer, a rule that hashes a part of the
    // key, such as the tenant in `tenant:order`, may explain any fraction of the records.
    if components.iter().any(Hypothesis::hashes_key_part) && has_split_key(observations) {
        return false;
    }
    if unexplained_share > MAX_UNEXPLAINED_FRACTION {
        return true;
    }

    let is_doubtful = |component: &Hypothesis| {
        !component.is_common()
            || component.partition_count != partition_count
            || is_rivaled_by_custom_hash(component, &stratified_sample(observations))
    };
    unexplained_share > MAX_UNEXPLAINED_FRACTION_IF_DOUBTFUL && components.iter().any(is_doubtful)
}

/// Returns whether the keys are so regular that a custom hash explains them nearly as well.
///
/// The custom hashes serve as a control group. Both sides are scored by their *excess matches*: the
/// observations that they explain, minus the one in n that match by chance. For 300 keys on 3
/// partitions, 100 matches are chance. A hypothesis with 200 matches is rivaled by a custom hash
/// with 160, but not by one with 140.
pub(super) fn is_rivaled_by_custom_hash(
    hypothesis: &Hypothesis,
    observations: &[&Observation<'_>],
) -> bool {
    // Only Kafka itself writes keys in an internal form, and it uses no custom hash.
    if hypothesis.form.is_internal() {
        return false;
    }

    let hashed_bytes: Vec<(Vec<u8>, u32)> = observations
        .iter()
        .filter_map(|observation| {
            Some((hypothesis.form.hashed_bytes(observation.key)?, observation.partition))
        })
        .collect();
    let inputs: Vec<(&[u8], u32)> =
        hashed_bytes.iter().map(|(bytes, partition)| (bytes.as_slice(), *partition)).collect();
    let custom_matches = CustomHash::find_best_fit(&inputs, hypothesis.partition_count)
        .map_or(0, |(_, explained)| explained);
    let client_matches = hypothesis.count_explained(observations);

    let random_matches = observations.len() as f64 / f64::from(hypothesis.partition_count.get());
    let custom_excess = custom_matches as f64 - random_matches;
    let client_excess = client_matches as f64 - random_matches;
    custom_excess > MAX_CUSTOM_HASH_RATIO * client_excess
}
