//! Adds to an inference the few misplaced records that a sample of the keys would miss.
//!
//! A sample of 20,000 keys probably has none of the 10 misplaced keys among 10 million. So while a
//! large topic is read, [`ObservedTopic`] also keeps the *outliers*: the records that the dominant
//! rule does not explain. They get an inference of their own, which this module merges into the
//! inference from the sample.
//!
//! A *component* (`Part`) is the set of records that one rule explains with one partition count. A
//! topic with several components, or with unexplained records beside one, is a *mixture*.

use copartition::Rule;

use super::component::Part;
use super::result::Inference;
use super::verdict::Verdict;
use crate::observed::ObservedTopic;

/// The largest fraction of the keyed records that is treated as outliers. Above it, the sample
/// contains enough misplaced records, and gives a better estimate of their share.
const MAX_OUTLIER_FRACTION: f64 = 0.01;

/// The largest unexplained share that counts as a floating-point rounding error.
const MAX_ROUNDING_ERROR: f64 = 1e-12;

/// Returns the outliers' fraction of the keyed records, if they should be merged into `inference`.
///
/// That requires at least one outlier, at most [`MAX_OUTLIER_FRACTION`], and that `main_rule`,
/// which selected the outliers, is still the rule of the largest component.
pub(super) fn outlier_fraction_to_merge(
    inference: &Inference,
    main_rule: &Rule,
    outliers: &ObservedTopic,
    observed: &ObservedTopic,
) -> Option<f64> {
    let fraction = outliers.record_count() as f64 / count_keyed_records(observed).max(1) as f64;
    let is_still_main = inference.components.first()?.rule()?.name() == main_rule.name();
    if outliers.record_count() == 0 || fraction > MAX_OUTLIER_FRACTION || !is_still_main {
        return None;
    }
    Some(fraction)
}

impl Inference {
    /// Turns this inference into a mixture of its largest component and the outliers' components.
    ///
    /// The outliers are `outlier_records` records, which is `outlier_fraction` of the keyed records
    /// of `observed`.
    pub(super) fn merge_outliers(
        &mut self,
        outlier_inference: Self,
        outlier_records: u64,
        outlier_fraction: f64,
        observed: &ObservedTopic,
    ) {
        self.components.truncate(1);
        if let Some(main) = self.components.first_mut() {
            main.records = count_keyed_records(observed) - outlier_records;
            main.share = 1.0 - outlier_fraction;
        }

        // If the outliers are too few to name a rule, or a custom formula fits them, they stay
        // unexplained.
        let is_conclusive = outlier_inference.verdict != Verdict::TooFew
            && outlier_inference.custom_formula.is_none();
        if is_conclusive {
            for component in outlier_inference.components {
                let share = component.share * outlier_fraction;
                self.components.push(Part { share, ..component });
            }
        }

        let explained_share: f64 = self.components.iter().map(|component| component.share).sum();
        let remainder = 1.0 - explained_share;
        self.unexplained_share = if remainder > MAX_ROUNDING_ERROR { remainder } else { 0.0 };
        self.verdict = Verdict::Mixture;
        self.are_shares_sampled = observed.is_source_sampled();
        self.distinguishing_keys.clear();
    }
}

/// Returns the number of records whose key is neither null nor empty.
fn count_keyed_records(observed: &ObservedTopic) -> u64 {
    observed.record_count() - observed.null_key_records() - observed.empty_key_records()
}
