//! Rules that agree with the partitions by coincidence: they look at the same digits as the real formula.

use copartition::PartitionCount;

use super::custom_hash::HomemadeHash;
use super::hypothesis::Hypothesis;
use super::{Pair, explains, has_split_key, screened};

/// If a greater share is unexplained, only a common client with the topic's own partition count is named.
const LITTLE: f64 = 0.2;
/// If a greater share is unexplained, no client is named.
const MOST: f64 = 0.5;

/// Whether parts that leave much unexplained are a coincidence.
pub(super) fn is_coincidence(
    parts: &[Hypothesis],
    pairs: &[&Pair<'_>],
    n: PartitionCount,
    unexplained_share: f64,
) -> bool {
    let is_doubtful = |part: &Hypothesis| {
        !part.is_common() || part.count != n || is_matched(part, &screened(pairs))
    };
    // Split keys show a second producer, beside which a rule over a part of the key may have any share.
    !(parts.iter().any(Hypothesis::cuts_keys) && has_split_key(pairs))
        && (unexplained_share > MOST || unexplained_share > LITTLE && parts.iter().any(is_doubtful))
}

/// If a homemade hash explains more than this share of what a client's rule explains, the client is a
/// coincidence. Of keys that a client did place, homemade hashes explain up to nearly half by chance.
const AS_GOOD: f64 = 0.5;

/// Whether a homemade hash explains at least half as many keys, without those that fit by chance. Then the
/// keys are so regular that many hashes agree with their partitions.
pub(super) fn is_matched(hypothesis: &Hypothesis, pairs: &[&Pair<'_>]) -> bool {
    // Only Kafka itself writes such keys.
    if hypothesis.form.is_internal() {
        return false;
    }
    let hashed: Vec<(Vec<u8>, u32)> = pairs
        .iter()
        .filter_map(|pair| Some((hypothesis.form.hashed_bytes(pair.key)?, pair.partition)))
        .collect();
    let placed: Vec<(&[u8], u32)> = hashed.iter().map(|(key, at)| (key.as_slice(), *at)).collect();
    let explained = pairs.iter().filter(|pair| explains(hypothesis, pair)).count();
    let by_accident = pairs.len() as f64 / f64::from(hypothesis.count.get());
    let beyond = |explained: usize| explained as f64 - by_accident;
    let homemade =
        HomemadeHash::best(&placed, hypothesis.count).map_or(0, |(_, explained)| explained);
    beyond(homemade) > AS_GOOD * beyond(explained)
}
