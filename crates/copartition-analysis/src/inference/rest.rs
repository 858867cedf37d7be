//! The few records that a sample of the keys would miss.

use copartition::{PartitionCount, Rule};

use super::{HashedForm, Inference, Verdict, infer};
use crate::limits::IDENTIFIED_KEY_MEMORY;
use crate::observed::Observed;

/// With more, the sample shows them too, and tells better how many there are.
const MOST: f64 = 0.01;

/// Starts to collect what [`infer`] needs of a topic: a sample of its keys, and every record that is not
/// where the partitioner of the others puts it.
pub(crate) fn to_identify(count: PartitionCount, key_memory: usize) -> Observed {
    Observed::within(count, Observed::MOST_IDENTIFIED_KEYS, key_memory).with_rest(main_rule)
}

/// Infers from no more keys than [`to_identify`] keeps, since all keys of a large topic would take long.
pub(crate) fn infer_from_sample(observed: &Observed) -> Inference {
    match observed.key_count() {
        ..=Observed::MOST_IDENTIFIED_KEYS => infer(observed),
        _ => infer(&observed.copy_into(to_identify(observed.count(), IDENTIFIED_KEY_MEMORY))),
    }
}

/// The rule that placed most keys, and which of their bytes it hashed.
fn main_rule(observed: &Observed) -> Option<(&'static Rule, HashedForm)> {
    let found = infer(observed);
    let main = found.parts.first()?;
    let is_usual = main.form == HashedForm::Itself || main.form.is_kafkas();
    let is_most = main.share > 0.5 && is_usual && main.count == found.count;
    main.candidates.first().filter(|_| is_most).map(|candidate| (candidate.rule, main.form))
}

impl Inference {
    /// Adds the records that are not where `rule` puts them, if that explains most others. Returns whether
    /// it did.
    pub(super) fn add_rest(&mut self, rule: &Rule, rest: &Observed, observed: &Observed) -> bool {
        let keyed = observed.records() - observed.null_key_records() - observed.empty_key_records();
        let share = rest.records() as f64 / keyed.max(1) as f64;
        let is_main = self.parts.first().and_then(|main| main.candidates.first());
        if rest.records() == 0
            || share > MOST
            || is_main.is_none_or(|main| main.rule.name() != rule.name())
        {
            return false;
        }
        let found = infer(rest);
        self.parts.truncate(1);
        for main in &mut self.parts {
            main.records = keyed - rest.records();
            main.share = 1.0 - share;
        }
        let is_known = found.verdict != Verdict::TooFew && found.by_hand.is_none();
        let parts = found.parts.into_iter().filter(|_| is_known);
        self.parts.extend(parts.map(|part| super::Part { share: part.share * share, ..part }));
        let explained: f64 = self.parts.iter().map(|part| part.share).sum();
        // Without the last bits of the sum.
        self.unexplained_share = if 1.0 - explained > 1e-12 { 1.0 - explained } else { 0.0 };
        self.verdict = Verdict::Mixture;
        self.are_shares_sampled = observed.is_sample_of_source();
        self.deciding_keys.clear();
        true
    }
}
