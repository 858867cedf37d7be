//! Realistic keys: if they were placed in a way that no client uses, no client may be named. If a
//! common client placed them, it must be named.

use copartition::PartitionCount;
use copartition_analysis::records::RecordMetadata;
use copartition_analysis::{Identification, ObservedTopic, Verdict, identify};
use fastrand::Rng;

use super::placements::{PLACEMENTS, Sent};
use super::shapes::{SHAPES, Shape};
use super::{Outcome, named, rule};
use crate::scale::is_full_run;

const COUNTS: [u32; 6] = [2, 3, 6, 8, 12, 50];
const KEYS: [usize; 4] = [5, 40, 300, 3_000];
/// The partitioners of most producers.
const COMMON: [&str; 5] = ["murmur2", "crc32", "fnv1a-abs", "fnv1a-mask", "murmur2-unsigned"];

/// Consecutive keys, perhaps not from the first one, and not in order.
fn keys(shape: Shape, keys: usize, rng: &mut Rng) -> Vec<Vec<u8>> {
    let first = if rng.bool() { 0 } else { rng.u64(0..5_000) };
    let mut made: Vec<Vec<u8>> = (first..).take(keys).map(|i| shape(i, rng)).collect();
    if rng.bool() {
        rng.shuffle(&mut made);
    }
    made
}

fn topic(
    keys: &[Vec<u8>],
    n: PartitionCount,
    mut place: impl FnMut(&Sent<'_>) -> u32,
) -> ObservedTopic {
    let mut sorted: Vec<&Vec<u8>> = keys.iter().collect();
    sorted.sort_unstable();
    let mut observed = ObservedTopic::new(n, 20_000);
    for (turn, key) in (0..).zip(keys) {
        let rank = sorted.partition_point(|other| *other < key) as f64 / sorted.len() as f64;
        let partition = place(&Sent { key, turn, rank, n });
        observed.add_key(Some(key), partition, 1, RecordMetadata::default());
    }
    observed
}

/// Whether an answer names a client as the only possible writer of the topic or of a part of it.
fn names_a_client(identified: &Identification) -> bool {
    let says_so = matches!(
        identified.verdict,
        Verdict::One
            | Verdict::Several
            | Verdict::OtherCount
            | Verdict::OtherBytes
            | Verdict::Mixture
    );
    says_so && identified.by_hand.is_none()
}

/// Identifies one in `one_in` of the topics that no client wrote. Returns how many there were, and
/// those for which a client was named.
pub(crate) fn accusations(
    n: u32,
    number: usize,
    one_in: u32,
    rng: &mut Rng,
) -> Outcome<(usize, Vec<String>)> {
    let n = PartitionCount::try_from(i64::from(n))?;
    let (mut asked, mut false_ones) = (0, Vec::new());
    for (shape_name, shape) in SHAPES {
        for (name, placement) in PLACEMENTS {
            if rng.u32(0..one_in) > 0 {
                continue;
            }
            let keys = keys(*shape, number, rng);
            if placement.is_the_clients(&keys, n) {
                continue;
            }
            let identified = identify(&topic(&keys, n, |sent| placement.partition(sent, rng)));
            asked += 1;
            // A name such as `java+before=:` is right if it has the real hash, and gives every partition.
            let mut candidates = identified.parts.iter().flat_map(|part| &part.candidates);
            let is_right = identified.verdict == Verdict::One
                && candidates.all(|it| placement.is_hash_of_a_part(it.rule));
            if names_a_client(&identified) && !is_right {
                let what = format!("{shape_name} by {name}, {number} keys of {}", n.get());
                false_ones.push(format!("{what}: {}", identified.sentence));
            }
        }
    }
    Ok((asked, false_ones))
}

/// All topics take a few minutes: `ALL_TOPICS=1 cargo test --release -p copartition-analysis --test
/// identify structured`. Without it, a sample is used.
#[test]
fn no_client_is_named_for_a_topic_that_it_did_not_write() -> Outcome {
    let all = std::env::var_os("ALL_TOPICS").is_some();
    let thinning = if is_full_run() { 1 } else { 8 };
    let mut rng = Rng::with_seed(1);
    let (mut asked, mut false_ones) = (0, Vec::new());
    for n in COUNTS {
        for (number, one_in) in KEYS.into_iter().zip([20, 20, 20, 200]) {
            let one_in = if all { 1 } else { one_in * thinning };
            let (topics, named) = accusations(n, number, one_in, &mut rng)?;
            asked += topics;
            false_ones.extend(named);
        }
    }
    assert!(false_ones.is_empty(), "of {asked}: {false_ones:#?}");
    let min_topics = if all {
        20_000
    } else if is_full_run() {
        800
    } else {
        80
    };
    assert!(asked > min_topics, "{asked}");
    Ok(())
}

#[test]
fn a_common_client_is_named_with_as_few_keys_as_random_ones() -> Outcome {
    let mut rng = Rng::with_seed(2);
    for (n, number) in [(2, 12), (3, 8), (6, 5), (8, 4), (12, 4), (50, 3)] {
        let n = PartitionCount::try_from(n)?;
        for (name, shape) in SHAPES {
            for client in COMMON {
                let by = rule(client)?;
                let keys = keys(*shape, number, &mut rng);
                let identified = identify(&topic(&keys, n, |sent| by.partition(sent.key, n)));
                let what = format!("{name} by {client} of {}: {}", n.get(), identified.sentence);
                assert!(named(&identified).contains(&client), "{what}");
                assert!(matches!(identified.verdict, Verdict::One | Verdict::Several), "{what}");
            }
        }
    }
    Ok(())
}
