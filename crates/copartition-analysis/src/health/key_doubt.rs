//! Decides whether a dump may show other keys than the topic has, such as a `long` as its digits.

use copartition::Rule;

use crate::inference::{Inference, MAX_P_VALUE, Verdict};
use crate::key::HashedForm::{self, Int, Long, Quoted, Unquoted, UuidBytes};
use crate::observed::ObservedTopic;
use crate::records::KeyFidelity;

/// What a key may have been before a tool printed it.
const SENT_FORMS: [HashedForm; 5] = [Int, Long, Quoted, Unquoted, UuidBytes];

/// A reason to read the keys again before anything is changed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum KeyBytesDoubt {
    /// Other bytes explain the partitions, and no key is split. `key_format` gives these bytes.
    OtherBytes { form: HashedForm, key_format: Option<&'static str> },
    /// Only exact bytes can show who wrote some of the records.
    Unexplained,
}

impl KeyBytesDoubt {
    pub(super) fn find(
        observed: &ObservedTopic,
        found: &Inference,
        has_split: bool,
    ) -> Option<Self> {
        let key_bytes =
            Some(observed.metadata().key_fidelity).filter(|it| *it != KeyFidelity::Exact)?;
        let forms = || found.components.iter().map(|part| part.hashed_form);
        let is_unknown = matches!(found.verdict, Verdict::None | Verdict::TooFew);
        let sent = SENT_FORMS.into_iter().find(|form| match is_unknown {
            true => fits_java(*form, observed),
            false => forms().any(|other| other == *form),
        });
        let has_rest = found.verdict == Verdict::Mixture && found.unexplained_share > 0.0;
        match sent {
            Some(form) if !has_split && (is_unknown || forms().all(|other| other == form)) => {
                let has_format = key_bytes == KeyFidelity::Printed && form != Unquoted;
                Some(Self::OtherBytes { form, key_format: has_format.then(|| form.name()) })
            }
            Some(_) => Some(Self::Unexplained),
            None if has_split || found.tool.is_some() => None,
            None => (is_unknown || has_rest).then_some(Self::Unexplained),
        }
    }
}

/// Only one rule is tried here, so that a few keys are enough for a doubt.
fn fits_java(form: HashedForm, observed: &ObservedTopic) -> bool {
    let (java, n) = (Rule::named("murmur2"), observed.partition_count());
    let chance = f64::from(n.get()).powf(-(observed.nonempty_keys().count() as f64));
    chance * SENT_FORMS.len() as f64 <= MAX_P_VALUE
        && observed.nonempty_keys().all(|(key, seen)| {
            let wanted = java.and_then(|java| form.partition(java, key, n));
            seen.iter().all(|on| Some(on.partition) == wanted)
        })
}
