//! Finds a component of a mixture whose producer hashes only a part of each key, such as the tenant
//! in `tenant:order`.
//!
//! Keys with the same key part form a *group*, and share a partition. A group is only one
//! independent trial, so a topic with a few tenants gives little evidence for the hash. But large
//! groups that each stay on one partition are strong evidence for the key part itself.
//!
//! The [glossary](crate#glossary) defines *mixture*, *component*, *residual* and *observation*.

use std::cmp::Reverse;

use copartition::PartitionCount;

use super::coincidence::is_rivaled_by_custom_hash;
use super::observation::{Observation, has_split_key, only_partition};
use super::p_value_limits::{MAX_COMPONENT_P_VALUE, MAX_P_VALUE};
use super::search_space::key_part_hypotheses;
use super::significance::{KeyGroupTest, binomial_tail, test_key_groups};
use crate::key::{Hypothesis, as_printable_text};

/// The smallest fraction of the groups that a hash other than murmur2 must predict, unless the
/// groups are large. CRC-32 and FNV partly agree with many formulas over the same digits, so a
/// lower limit would mistake more custom formulas for them.
const MIN_MATCHED_GROUP_FRACTION: f64 = 0.9;

/// Returns the key-part hypothesis that explains the most of `sample`, and its p-value, if the fit
/// is significant.
///
/// `sample` is drawn from the residual, `observations` is the entire topic, and `counts` starts
/// with the topic's own partition count. Keys such as `north:order1` of many tenants that
/// `java+before=:` wrote are accepted. Keys that all start with `order:` are one group, which is
/// never significant with a few partitions.
pub(super) fn find_key_part_component(
    observations: &[&Observation<'_>],
    sample: &[&Observation<'_>],
    counts: &[PartitionCount],
) -> Option<(Hypothesis, f64)> {
    let topic_count = *counts.first()?;
    let hypotheses = key_part_hypotheses(observations, topic_count);
    let count_predicted = |hypothesis: &Hypothesis| {
        sample.iter().filter(|observation| is_predicted(hypothesis, observation)).count()
    };
    let best = Hypothesis::with_each_count(&hypotheses, counts)
        .into_iter()
        .min_by_key(|hypothesis| Reverse(count_predicted(hypothesis)))?;
    let mut members = sample.to_vec();
    members.retain(|observation| is_predicted(&best, observation));

    // In a binary key, a byte equals a separator only by chance.
    let has_large_groups = has_large_groups(&best, &members, sample.len(), topic_count);
    let has_text_key = members.iter().any(|member| as_printable_text(member.key).is_some());
    if !has_large_groups && !has_text_key {
        return None;
    }

    // Any hash but murmur2 may merely correlate with a custom formula. That is suspected if it fits
    // poorly, if there are only two partitions, or if a custom hash fits too.
    let KeyGroupTest { p_value: uncorrected_p_value, matched_fraction } =
        test_key_groups(&best, sample);
    let has_poor_fit = matched_fraction < MIN_MATCHED_GROUP_FRACTION && !has_large_groups;
    let may_be_custom_formula = !best.uses_murmur2()
        && (has_poor_fit
            || best.partition_count.get() == 2
            || is_rivaled_by_custom_hash(&best, sample));
    if may_be_custom_formula {
        return None;
    }

    // A few large groups that each share a partition prove the key part, and leave only the hash in
    // question. That weaker evidence is accepted if keys are split, because a repair with a plain
    // client would scatter these groups.
    let has_topic_count = best.partition_count == topic_count;
    let is_key_part_proven = matched_fraction == 1.0
        && has_topic_count
        && has_large_groups
        && only_partition(&members).is_none()
        && has_split_key(observations);
    let (tested_rules, max_p_value) = if is_key_part_proven {
        let has_same_part = |other: &&Hypothesis| other.rule.key_part() == best.rule.key_part();
        (hypotheses.iter().filter(has_same_part).count(), MAX_P_VALUE)
    } else {
        (hypotheses.len(), best.max_p_value())
    };

    let tested_counts = if has_topic_count { 1 } else { counts.len() };
    let p_value = uncorrected_p_value * (tested_rules * tested_counts) as f64;
    (p_value <= max_p_value).then_some((best, p_value))
}

/// Returns whether the rule computes the observation's partition. Unlike [`Hypothesis::explains`],
/// this gives no credit for a key that the client may send to any partition.
fn is_predicted(hypothesis: &Hypothesis, observation: &Observation<'_>) -> bool {
    hypothesis.rule.partition(observation.key, hypothesis.partition_count) == observation.partition
}

/// Returns whether significantly many `members` share a partition with an earlier key of their
/// group. Three tenants with 20 keys each have 57 such keys, and 60 tenants with one key have none.
fn has_large_groups(
    hypothesis: &Hypothesis,
    members: &[&Observation<'_>],
    sample_size: usize,
    topic_count: PartitionCount,
) -> bool {
    let repeated_parts = members.len() - hypothesis.count_distinct_hashes(members);
    let match_probability = 1.0 / f64::from(topic_count.get());
    binomial_tail(repeated_parts, sample_size, match_probability) <= MAX_COMPONENT_P_VALUE
}
