//! Decides whether a dump may show different key bytes than the producer sent.
//!
//! Tools often decode keys before they print them: the eight bytes of a `long` become its decimal
//! digits. The digits hash to other partitions, so a healthy topic would look faulty. If there is
//! such a doubt, the user is told to get the exact keys before changing anything.
//!
//! The input reports a `KeyFidelity`: `Exact` for the original bytes, `Printed` for text that a
//! `--key-format` can convert back, or `PrintedIrreversibly` for a notation such as `1007.0`.

use copartition::Rule;
use copartition::key::KeyFormat;

use crate::inference::{Inference, MAX_P_VALUE, Verdict};
use crate::key::HashedForm::{self, Int, Long, Quoted, Unquoted, UuidBytes};
use crate::observed::ObservedTopic;
use crate::records::KeyFidelity;

/// The forms in which a key may have been sent before a tool printed it as text.
const ORIGINAL_FORMS: [HashedForm; 5] = [Int, Long, Quoted, Unquoted, UuidBytes];

/// A reason to read the keys again before anything is changed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum KeyBytesDoubt {
    /// The keys explain their partitions once they are converted to `form`, and no key is split.
    /// `key_format` is the value of `--key-format` that does this conversion, if there is one.
    OtherBytes { form: HashedForm, key_format: Option<&'static str> },
    /// Some records are unexplained, or fit only after a conversion. Only the exact bytes can show
    /// which producer wrote them.
    Unexplained,
}

impl KeyBytesDoubt {
    /// Returns the doubt about a topic's keys, or `None` if they can be trusted.
    ///
    /// A dump of printed keys such as `1007`, whose partitions all fit the hash of a `long`, gives
    /// [`Self::OtherBytes`]. The same keys give `None` if the input is known to have exact bytes,
    /// or if the digits themselves explain the partitions.
    pub(super) fn find(
        observed: &ObservedTopic,
        inference: &Inference,
        has_split_keys: bool,
    ) -> Option<Self> {
        let fidelity = observed.metadata().key_fidelity;
        if fidelity == KeyFidelity::Exact {
            return None;
        }

        // A component's hashed form says how the keys must be converted for that rule to fit.
        let inferred_forms = || inference.components.iter().map(|component| component.hashed_form);
        let is_rule_unknown = matches!(inference.verdict, Verdict::None | Verdict::TooFew);
        let original_form = ORIGINAL_FORMS.into_iter().find(|&form| {
            if is_rule_unknown {
                fits_java(form, observed)
            } else {
                inferred_forms().any(|inferred| inferred == form)
            }
        });

        if let Some(form) = original_form {
            let explains_all = is_rule_unknown || inferred_forms().all(|inferred| inferred == form);
            if has_split_keys || !explains_all {
                return Some(Self::Unexplained);
            }
            let has_key_format = fidelity == KeyFidelity::Printed && form != Unquoted;
            let name = if form == Quoted { KeyFormat::JsonString.name() } else { form.name() };
            return Some(Self::OtherBytes { form, key_format: has_key_format.then_some(name) });
        }

        // No conversion fits. Split keys or a known tool account for odd partitions by themselves.
        if has_split_keys || inference.tool.is_some() {
            return None;
        }
        let has_residual =
            inference.verdict == Verdict::Mixture && inference.unexplained_share > 0.0;
        (is_rule_unknown || has_residual).then_some(Self::Unexplained)
    }
}

/// Returns whether Java's murmur2 explains every key after its conversion to `form`, and that is
/// unlikely to be a coincidence.
///
/// Trying only one rule keeps the p-value low, so a few keys are enough for a doubt. With 12
/// partitions, three keys that fit are accepted (5 / 12³ is below [`MAX_P_VALUE`]), and two are
/// not.
fn fits_java(form: HashedForm, observed: &ObservedTopic) -> bool {
    let murmur2 = Rule::named("murmur2");
    let partition_count = observed.partition_count();
    let key_count = observed.nonempty_keys().count();

    // Each key fits by chance once in `partition_count` times, and every form gets a try.
    let random_match_probability = f64::from(partition_count.get()).powf(-(key_count as f64));
    let p_value = random_match_probability * ORIGINAL_FORMS.len() as f64;
    p_value <= MAX_P_VALUE
        && observed.nonempty_keys().all(|(key, occurrences)| {
            let expected = murmur2.and_then(|rule| form.partition(rule, key, partition_count));
            occurrences.iter().all(|occurrence| Some(occurrence.partition) == expected)
        })
}
