//! Tests whether a topic's keys are spread over its partitions as a good hash would spread them.
//!
//! This tells skew that is bad luck from skew that a poor hash or a second partitioner causes.
//!
//! A key is **split** if it has records on more than one partition. Such keys are not tested.

use hashbrown::HashSet;
use serde::Serialize;
use statrs::distribution::{Binomial, ChiSquared, ContinuousCDF, DiscreteCDF};

use super::key_counts::{KeyCounts, KeyPartitions};
use crate::key::HashedForm;

/// Whether chance explains that some partitions have more keys than others.
///
/// A hash spreads keys as if at random, so that the number of keys per partition varies by chance.
/// Pearson's chi-square test shows how much variation is usual. It counts keys, not records, and
/// only keys that decided the partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct HashChance {
    /// The outcome of the test.
    pub verdict: ChanceVerdict,
    /// The number of keys tested. Only keys on a single partition are tested, and only a sample if
    /// there are very many.
    pub keys: u64,
    /// Pearson's chi-square statistic; null if no test was made.
    pub chi_square: Option<f64>,
    /// The degrees of freedom: the partition count minus one.
    pub degrees_of_freedom: u32,
    /// The p-value: the probability that a good hash spreads this many keys at least as unevenly;
    /// null if no test was made.
    pub p: Option<f64>,
    /// The lower end of the range that holds every partition's key count with 95% probability.
    #[serde(rename = "fewest")]
    pub min_expected_keys: f64,
    /// The upper end of the range that holds every partition's key count with 95% probability.
    #[serde(rename = "most")]
    pub max_expected_keys: f64,
    /// Whether a partition has more tested keys than the upper end of that range. The test can pass
    /// even then, because it is about all partitions together, and has a stricter limit.
    #[serde(skip)]
    pub(super) exceeds_expected_range: bool,
    /// The number of partitions that have a tested key.
    pub used: u32,
    /// How many partitions get a key on average when a good hash spreads this many keys, rounded to
    /// two decimals.
    #[serde(rename = "expected_used")]
    pub expected_used_partitions: f64,
}

/// The outcome of testing whether keys are spread as a good hash would spread them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ChanceVerdict {
    /// The keys are spread as evenly as a good hash would spread them.
    Even,
    /// The probability that a good hash spreads the keys so unevenly is below 1 in 1000.
    Uneven,
    /// The probability that a good hash spreads the keys so evenly is below 1 in 1000.
    TooEven,
    /// There are fewer than five keys per partition: too few for a test.
    TooFewKeys,
    /// Keys with several records are on several partitions: the key does not decide the partition.
    NotByKey,
}

/// The mean number of keys per partition from which the chi-square distribution is a good
/// approximation. With fewer keys, the verdict is [`ChanceVerdict::TooFewKeys`].
const MIN_MEAN_KEYS_PER_PARTITION: f64 = 5.0;

/// The probability that a good hash is called uneven, and also that it is called too even. Raising
/// it detects smaller deviations, at the cost of more false alarms.
const SIGNIFICANCE_LEVEL: f64 = 0.001;

/// The largest fraction of the keys with several records that may be on several partitions. Above
/// it, the verdict is [`ChanceVerdict::NotByKey`]. It is not 0, because adding partitions splits
/// some keys.
const MAX_SPLIT_KEY_FRACTION: f64 = 0.05;

/// The probability that any partition falls below the expected range, and also that any exceeds it.
/// The two tails leave 95% for the range.
const RANGE_TAIL_PROBABILITY: f64 = 0.025;

impl HashChance {
    /// Runs the chi-square test on a sample of the keys. Each sampled key stands for `scale` keys.
    ///
    /// Key counts of 97, 73, 81, 76, 93 and 79 are even. 2000 keys on only three of six partitions
    /// are uneven, and 2000 keys dealt out in turn are too even.
    ///
    /// Returns `None` if there is only one partition, or if no key is on a partition.
    pub(super) fn from_sample(
        sample: &KeyCounts,
        hashed_form: HashedForm,
        partition_count: u32,
        scale: f64,
    ) -> Option<Self> {
        let histogram = KeyHistogram::from_sample(sample, hashed_form, partition_count);
        if partition_count < 2 || histogram.tested_keys + histogram.split_keys == 0 {
            return None;
        }

        let mean_keys = histogram.tested_keys as f64 / f64::from(partition_count);
        let chi_square = histogram.chi_square(mean_keys);
        let degrees_of_freedom = partition_count - 1;
        let distribution = ChiSquared::new(f64::from(degrees_of_freedom)).ok();
        let p_value = distribution.map(|distribution| distribution.sf(chi_square));

        let verdict = if histogram.has_many_split_keys() {
            ChanceVerdict::NotByKey
        } else if mean_keys < MIN_MEAN_KEYS_PER_PARTITION {
            ChanceVerdict::TooFewKeys
        } else {
            p_value.map_or(ChanceVerdict::TooFewKeys, ChanceVerdict::from_p_value)
        };
        let is_test_valid = !matches!(verdict, ChanceVerdict::NotByKey | ChanceVerdict::TooFewKeys);

        let (min_expected, max_expected) =
            expected_key_range(histogram.tested_keys, partition_count);
        let expected_used =
            expected_used_partitions(histogram.tested_keys as f64 * scale, partition_count);
        Some(Self {
            verdict,
            keys: histogram.tested_keys,
            chi_square: is_test_valid.then_some(chi_square),
            degrees_of_freedom,
            p: if is_test_valid { p_value } else { None },
            min_expected_keys: min_expected as f64 * scale,
            max_expected_keys: max_expected as f64 * scale,
            exceeds_expected_range: histogram
                .partition_keys
                .iter()
                .any(|&keys| keys > max_expected),
            used: histogram.partition_keys.iter().filter(|&&keys| keys > 0).count() as u32,
            expected_used_partitions: (expected_used * 100.0).round() / 100.0,
        })
    }
}

impl ChanceVerdict {
    fn from_p_value(p_value: f64) -> Self {
        if p_value < SIGNIFICANCE_LEVEL {
            Self::Uneven
        } else if p_value > 1.0 - SIGNIFICANCE_LEVEL {
            Self::TooEven
        } else {
            Self::Even
        }
    }
}

/// How many sampled keys each partition has.
struct KeyHistogram {
    /// The number of tested keys on each partition.
    partition_keys: Vec<u64>,
    /// The number of keys that are on exactly one partition. Only those are tested.
    tested_keys: u64,
    /// The number of keys that are on several partitions.
    split_keys: u64,
    /// The number of keys that have several records, and so could be split.
    repeated_keys: u64,
}

impl KeyHistogram {
    /// Counts the keys. Keys that share an inner key, such as the windows of one id, count once,
    /// because a single hash placed all of them.
    fn from_sample(sample: &KeyCounts, hashed_form: HashedForm, partition_count: u32) -> Self {
        let mut histogram = Self {
            partition_keys: vec![0; partition_count as usize],
            tested_keys: 0,
            split_keys: 0,
            repeated_keys: 0,
        };

        let mut seen_inner_keys = HashSet::new();
        for counted in sample.iter() {
            if let Some(inner_key) = hashed_form.inner_key(counted.key)
                && !seen_inner_keys.insert(inner_key)
            {
                continue;
            }

            histogram.repeated_keys += u64::from(counted.records > 1);
            match counted.partitions {
                KeyPartitions::None => {}
                &KeyPartitions::One(partition) => {
                    histogram.tested_keys += 1;
                    if let Some(keys) = histogram.partition_keys.get_mut(partition as usize) {
                        *keys += 1;
                    }
                }
                KeyPartitions::Several(_) => histogram.split_keys += 1,
            }
        }
        histogram
    }

    /// Returns Pearson's chi-square statistic, if each partition is expected to have `mean_keys`.
    fn chi_square(&self, mean_keys: f64) -> f64 {
        self.partition_keys.iter().map(|&keys| (keys as f64 - mean_keys).powi(2) / mean_keys).sum()
    }

    /// Returns whether so many keys are split that the key cannot be what decides the partition.
    ///
    /// That holds if repeated keys are sent round robin. A single split key is never enough.
    fn has_many_split_keys(&self) -> bool {
        self.split_keys > 1
            && self.split_keys as f64 > MAX_SPLIT_KEY_FRACTION * self.repeated_keys as f64
    }
}

/// Returns the lower and upper end of the range that holds the key counts of all partitions with
/// 95% probability, if a good hash spreads `keys` keys.
fn expected_key_range(keys: u64, partition_count: u32) -> (u64, u64) {
    let Ok(binomial) = Binomial::new(1.0 / f64::from(partition_count), keys) else {
        return (0, keys);
    };
    // Any partition may be the outlier, so they share the tail (a Bonferroni correction).
    let tail_per_partition = RANGE_TAIL_PROBABILITY / f64::from(partition_count);

    let lower = find_first_count(keys, |count| binomial.cdf(count) > tail_per_partition);
    let upper = find_first_count(keys, |count| binomial.sf(count) <= tail_per_partition);
    (lower, upper)
}

/// Returns the smallest count below `max` that satisfies `predicate`, or else `max`. This is a
/// binary search, so the predicate must also hold for all larger counts.
fn find_first_count(max: u64, predicate: impl Fn(u64) -> bool) -> u64 {
    let (mut low, mut high) = (0, max);
    while low < high {
        let middle = low + (high - low) / 2;
        if predicate(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}

/// Returns how many of n partitions get at least one of `keys` randomly placed keys, on average.
/// That is `n * (1 - (1 - 1/n)^keys)`.
fn expected_used_partitions(keys: f64, partition_count: u32) -> f64 {
    let partitions = f64::from(partition_count);
    // `ln_1p` keeps the power precise when 1/n is tiny.
    let empty_probability = (keys * (-1.0 / partitions).ln_1p()).exp();
    partitions * (1.0 - empty_probability)
}
