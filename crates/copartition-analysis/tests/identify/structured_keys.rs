//! Tests `identify` with realistic keys (`key_shapes.rs`), whose patterns can make a hash fit by
//! accident.
//!
//! If no client partitioned the keys (`placements.rs`), naming a client is a false positive. If a
//! common client partitioned them, it must be named.

use copartition::PartitionCount;
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{Identification, ObservedTopic, Verdict, identify};
use fastrand::Rng;

use super::key_shapes::{KEY_SHAPES, KeyShape};
use super::placements::{PLACEMENTS, SentKey};
use super::{TestResult, find_rule, named_rules};
use crate::scale::is_full_run;

const PARTITION_COUNTS: [u32; 6] = [2, 3, 6, 8, 12, 50];
const KEY_COUNTS: [usize; 4] = [5, 40, 300, 3_000];
/// The rules that most producers use.
const COMMON_RULES: [&str; 5] = ["murmur2", "crc32", "fnv1a-abs", "fnv1a-mask", "murmur2-unsigned"];

/// Returns the keys of consecutive ids. Half of the time they start at a random id, and half of the
/// time they are shuffled.
fn generate_keys(shape: KeyShape, key_count: usize, rng: &mut Rng) -> Vec<Vec<u8>> {
    let first_id = if rng.bool() { 0 } else { rng.u64(0..5_000) };
    let mut keys: Vec<Vec<u8>> = (first_id..).take(key_count).map(|id| shape(id, rng)).collect();
    if rng.bool() {
        rng.shuffle(&mut keys);
    }
    keys
}

/// Returns a topic with one record for each key, on the partition that `place` chooses.
fn observe_topic(
    keys: &[Vec<u8>],
    partition_count: PartitionCount,
    mut place: impl FnMut(&SentKey<'_>) -> u32,
) -> ObservedTopic {
    let mut sorted: Vec<&Vec<u8>> = keys.iter().collect();
    sorted.sort_unstable();
    let mut observed = ObservedTopic::new(partition_count, 20_000);
    for (index, key) in (0..).zip(keys) {
        let rank = sorted.partition_point(|other| *other < key) as f64 / sorted.len() as f64;
        let partition = place(&SentKey { key, index, rank, partition_count });
        observed.add_key(Some(key), partition, 1, RecordMetadata::default());
    }
    observed
}

/// Returns whether a result attributes records to a client, without offering a custom formula as an
/// alternative.
fn names_a_client(identified: &Identification) -> bool {
    let has_client_verdict = matches!(
        identified.verdict,
        Verdict::One
            | Verdict::Several
            | Verdict::OtherCount
            | Verdict::OtherBytes
            | Verdict::Mixture
    );
    has_client_verdict && identified.custom_formula.is_none()
}

/// The result of [`find_false_positives`].
pub(crate) struct FalsePositiveSearch {
    pub(crate) tested_topics: usize,
    /// A description of each topic for which a client was wrongly named.
    pub(crate) false_positives: Vec<String>,
}

/// Runs `identify` on topics that no client wrote. Each combination of a key shape and a placement
/// is tested with a probability of 1 / `sampling_interval`.
pub(crate) fn find_false_positives(
    partition_count: u32,
    key_count: usize,
    sampling_interval: u32,
    rng: &mut Rng,
) -> TestResult<FalsePositiveSearch> {
    let partition_count = PartitionCount::try_from(i64::from(partition_count))?;
    let (mut tested_topics, mut false_positives) = (0, Vec::new());
    for (shape_name, shape) in KEY_SHAPES {
        for (name, placement) in PLACEMENTS {
            if rng.u32(0..sampling_interval) > 0 {
                continue;
            }
            let keys = generate_keys(*shape, key_count, rng);
            if placement.is_equivalent_to_client(&keys, partition_count) {
                continue;
            }
            let identified = identify(&observe_topic(&keys, partition_count, |sent| {
                placement.partition(sent, rng)
            }));
            tested_topics += 1;

            // A name such as `java+before=:` is correct if it has the real hash and explains
            // every key.
            let mut candidates = identified.components.iter().flat_map(|part| &part.candidates);
            let is_correct = identified.verdict == Verdict::One
                && candidates.all(|candidate| placement.is_hash_of_key_part(candidate.rule));
            if names_a_client(&identified) && !is_correct {
                let context = format!(
                    "{shape_name} by {name}, {key_count} keys of {}",
                    partition_count.get()
                );
                false_positives.push(format!("{context}: {}", identified.sentence));
            }
        }
    }
    Ok(FalsePositiveSearch { tested_topics, false_positives })
}

/// Tests a sample of the topics. Testing all of them takes a few minutes: `ALL_TOPICS=1 cargo test
/// --release -p copartition-analysis --test integration structured_keys`.
#[test]
fn no_client_is_named_for_a_topic_that_it_did_not_write() -> TestResult {
    let tests_all_topics = std::env::var_os("ALL_TOPICS").is_some();
    let interval_factor = if is_full_run() { 1 } else { 8 };
    let mut rng = Rng::with_seed(1);
    let (mut tested_topics, mut false_positives) = (0, Vec::new());
    for partition_count in PARTITION_COUNTS {
        // The largest topics are slow, so fewer of them are tested.
        for (key_count, sampling_interval) in KEY_COUNTS.into_iter().zip([20, 20, 20, 200]) {
            let sampling_interval =
                if tests_all_topics { 1 } else { sampling_interval * interval_factor };
            let search =
                find_false_positives(partition_count, key_count, sampling_interval, &mut rng)?;
            tested_topics += search.tested_topics;
            false_positives.extend(search.false_positives);
        }
    }
    assert!(false_positives.is_empty(), "of {tested_topics}: {false_positives:#?}");

    let min_topics = if tests_all_topics {
        20_000
    } else if is_full_run() {
        800
    } else {
        80
    };
    assert!(tested_topics > min_topics, "{tested_topics}");
    Ok(())
}

#[test]
fn a_common_client_is_named_with_as_few_keys_as_random_ones() -> TestResult {
    let mut rng = Rng::with_seed(2);

    // Each key count is enough to name a common client if the keys are random.
    for (partition_count, key_count) in [(2, 12), (3, 8), (6, 5), (8, 4), (12, 4), (50, 3)] {
        let partition_count = PartitionCount::try_from(partition_count)?;
        for (name, shape) in KEY_SHAPES {
            for client in COMMON_RULES {
                let rule = find_rule(client)?;
                let keys = generate_keys(*shape, key_count, &mut rng);
                let identified = identify(&observe_topic(&keys, partition_count, |sent| {
                    rule.partition(sent.key, partition_count)
                }));
                let context = format!(
                    "{name} by {client} of {}: {}",
                    partition_count.get(),
                    identified.sentence
                );
                assert!(named_rules(&identified).contains(&client), "{context}");
                assert!(matches!(identified.verdict, Verdict::One | Verdict::Several), "{context}");
            }
        }
    }
    Ok(())
}
