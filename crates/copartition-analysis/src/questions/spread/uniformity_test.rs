use hashbrown::HashSet;
use serde::Serialize;
use statrs::distribution::{Binomial, ChiSquared, ContinuousCDF, DiscreteCDF};

use super::key_counts::{KeyCounts, Partitions};
use crate::key::HashedForm;

/// Whether chance explains that some partitions have more keys than others.
///
/// A hash spreads keys as if at random, so that the number of keys per partition varies by chance.
/// Pearson's chi-square test shows how much variation is usual. It counts keys, not records, and
/// only keys that decided the partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct HashChance {
    /// The result.
    pub verdict: ChanceVerdict,
    /// The tested keys: those on a single partition. A sample if there are many.
    pub keys: u64,
    /// Pearson's chi-square; null if no test was made.
    pub chi_square: Option<f64>,
    /// The degrees of freedom: the partitions minus one.
    pub degrees_of_freedom: u32,
    /// The chance that a hash spreads this many keys at least as unevenly, from 0 to 1; null if no
    /// test was made.
    pub p: Option<f64>,
    /// The fewest keys per partition that are expected (95 %).
    pub fewest: f64,
    /// The most keys per partition that are expected (95 %).
    pub most: f64,
    /// The partitions that have a key.
    pub used: u32,
    /// How many partitions get a key on average when a hash spreads this many keys; two decimals.
    pub expected_used: f64,
}

/// The result of the test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum ChanceVerdict {
    /// The keys are as even as a hash spreads them.
    Even,
    /// The chance that a hash spreads them so unevenly is below 1 in 1000.
    Uneven,
    /// The chance that a hash spreads them so evenly is below 1 in 1000.
    TooEven,
    /// There are fewer than five keys per partition: too few for a test.
    TooFewKeys,
    /// Keys with several records are on several partitions: the key does not decide the partition.
    NotByKey,
}

/// The least number of expected keys per partition for which the chi-square distribution is a good
/// approximation.
const LEAST_EXPECTED: f64 = 5.0;
/// A good hash is called uneven with this probability, and too even with the same one.
const SIGNIFICANCE: f64 = 0.001;
/// The share of keys with several records that may be on several partitions: a topic that grew has
/// some.
const FEW_SPLIT: f64 = 0.05;

impl HashChance {
    /// Tests the keys, each of which stands for `scale` keys; `None` with one partition, and if no
    /// key is on a partition. Keys with the same bytes in the `hashed` form count once.
    pub(super) fn test(keys: &KeyCounts, hashed: HashedForm, n: u32, scale: f64) -> Option<Self> {
        let mut key_counts = vec![0_u64; n as usize];
        let (mut tested, mut repeated, mut split) = (0_u64, 0_u64, 0_u64);
        let mut inner_keys = HashSet::new();
        for key in keys.iter() {
            if hashed.inner_key(key.key).is_some_and(|inner| !inner_keys.insert(inner)) {
                continue;
            }
            repeated += u64::from(key.records > 1);
            match key.partitions {
                Partitions::None => {}
                &Partitions::One(partition) => {
                    tested += 1;
                    if let Some(keys) = key_counts.get_mut(partition as usize) {
                        *keys += 1;
                    }
                }
                Partitions::Several(_) => split += 1,
            }
        }
        if n < 2 || tested + split == 0 {
            return None;
        }
        let mean = tested as f64 / f64::from(n);
        let square = |&keys: &u64| (keys as f64 - mean).powi(2) / mean;
        let chi_square = key_counts.iter().map(square).sum::<f64>();
        let distribution = ChiSquared::new(f64::from(n - 1)).ok();
        let p = distribution.map(|distribution| distribution.sf(chi_square));
        let verdict = match p {
            _ if split > 1 && split as f64 > FEW_SPLIT * repeated as f64 => ChanceVerdict::NotByKey,
            Some(_) if mean < LEAST_EXPECTED => ChanceVerdict::TooFewKeys,
            Some(p) if p < SIGNIFICANCE => ChanceVerdict::Uneven,
            Some(p) if p > 1.0 - SIGNIFICANCE => ChanceVerdict::TooEven,
            Some(_) => ChanceVerdict::Even,
            None => ChanceVerdict::TooFewKeys,
        };
        let is_tested = !matches!(verdict, ChanceVerdict::NotByKey | ChanceVerdict::TooFewKeys);
        let (fewest, most) = expected_range(tested, n);
        let all = tested as f64 * scale;
        let expected_used = f64::from(n) * (1.0 - (all * (-1.0 / f64::from(n)).ln_1p()).exp());
        Some(Self {
            verdict,
            keys: tested,
            chi_square: is_tested.then_some(chi_square),
            degrees_of_freedom: n - 1,
            p: p.filter(|_| is_tested),
            fewest: fewest as f64 * scale,
            most: most as f64 * scale,
            used: key_counts.iter().filter(|&&keys| keys > 0).count() as u32,
            expected_used: (expected_used * 100.0).round() / 100.0,
        })
    }
}

/// Returns the range in which the key counts of all `n` partitions are with a chance of 95%. Each
/// end of the range may be missed in 2.5% of the cases, and the partitions share that chance.
fn expected_range(keys: u64, n: u32) -> (u64, u64) {
    let Ok(binomial) = Binomial::new(1.0 / f64::from(n), keys) else { return (0, keys) };
    let chance = 0.025 / f64::from(n);
    let first_count_where = |holds: &dyn Fn(u64) -> bool| {
        let (mut low, mut high) = (0, keys);
        while low < high {
            let middle = low + (high - low) / 2;
            (low, high) = if holds(middle) { (low, middle) } else { (middle + 1, high) };
        }
        low
    };
    let fewest = first_count_where(&|fewest| binomial.cdf(fewest) > chance);
    let most = first_count_where(&|most| binomial.sf(most) <= chance);
    (fewest, most)
}
