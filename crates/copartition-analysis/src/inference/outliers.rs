//! The few records that a sample of the keys would miss.

use copartition::{PartitionCount, Rule};

use super::{HashedForm, Inference, Verdict, infer};
use crate::limits::IDENTIFY_KEY_MEMORY;
use crate::observed::ObservedTopic;

/// With more, the sample shows them too, and tells better how many there are.
const MOST: f64 = 0.01;

/// Starts to collect what [`infer`] needs of a topic: a sample of its keys, and every record that is not
/// where the partitioner of the others puts it.
pub(crate) fn new_sample_for_inference(count: PartitionCount, key_memory: usize) -> ObservedTopic {
    ObservedTopic::with_memory_limit(count, ObservedTopic::MAX_INFERENCE_KEYS, key_memory)
        .with_outlier_tracking(main_rule)
}

/// Infers from no more keys than [`new_sample_for_inference`] keeps, since all keys of a large topic would take long.
pub(crate) fn infer_from_sample(observed: &ObservedTopic) -> Inference {
    match observed.key_count() {
        ..=ObservedTopic::MAX_INFERENCE_KEYS => infer(observed),
        _ => {
            infer(&observed.copy_into(new_sample_for_inference(
                observed.partition_count(),
                IDENTIFY_KEY_MEMORY,
            )))
        }
    }
}

/// The rule that placed most keys, and which of their bytes it hashed.
fn main_rule(observed: &ObservedTopic) -> Option<(&'static Rule, HashedForm)> {
    let found = infer(observed);
    let main = found.components.first()?;
    let is_usual = main.hashed_form == HashedForm::WholeKey || main.hashed_form.is_internal();
    let is_most = main.share > 0.5 && is_usual && main.partition_count == found.partition_count;
    main.candidates.first().filter(|_| is_most).map(|candidate| (candidate.rule, main.hashed_form))
}

impl Inference {
    /// Adds the records that are not where `rule` puts them, if that explains most others. Returns whether
    /// it did.
    pub(super) fn add_rest(
        &mut self,
        rule: &Rule,
        rest: &ObservedTopic,
        observed: &ObservedTopic,
    ) -> bool {
        let keyed =
            observed.record_count() - observed.null_key_records() - observed.empty_key_records();
        let share = rest.record_count() as f64 / keyed.max(1) as f64;
        let is_main = self.components.first().and_then(|main| main.candidates.first());
        if rest.record_count() == 0
            || share > MOST
            || is_main.is_none_or(|main| main.rule.name() != rule.name())
        {
            return false;
        }
        let found = infer(rest);
        self.components.truncate(1);
        for main in &mut self.components {
            main.records = keyed - rest.record_count();
            main.share = 1.0 - share;
        }
        let is_known = found.verdict != Verdict::TooFew && found.custom_formula.is_none();
        let parts = found.components.into_iter().filter(|_| is_known);
        self.components.extend(parts.map(|part| super::Part { share: part.share * share, ..part }));
        let explained: f64 = self.components.iter().map(|part| part.share).sum();
        // Without the last bits of the sum.
        self.unexplained_share = if 1.0 - explained > 1e-12 { 1.0 - explained } else { 0.0 };
        self.verdict = Verdict::Mixture;
        self.are_shares_sampled = observed.is_source_sampled();
        self.distinguishing_keys.clear();
        true
    }
}
