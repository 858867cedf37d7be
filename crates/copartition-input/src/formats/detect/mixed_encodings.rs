//! Finds inputs that have a part of their keys in another spelling, such as joined dumps of two tools.

use copartition::PartitionCount;
use copartition_analysis::{HashedForm, RuleFit};

use super::sample::{MAX_KEY_BYTES, RecordSample};
use crate::formats::field_mapping::FieldMapping;
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::read_options::ReadPurpose;

/// A record of the sample, with its key's text and the bytes that the layout makes of it.
struct Placed {
    text: Vec<u8>,
    key: Vec<u8>,
    partition: u32,
}

/// Returns a spelling in which the keys are proved that no partitioner explains as the layout has them.
pub(super) fn find_second_encoding(
    layout: &FieldMapping,
    sample: &RecordSample,
) -> Option<(KeyEncoding, RuleFit)> {
    if layout.options.purpose != ReadPurpose::KeysAndPartitions || !layout.may_guess_key_encoding()
    {
        return None;
    }
    let placed = sample.key_texts(layout).filter_map(|(text, partition)| {
        Some(Placed { key: bytes(layout.key_encoding, &text)?, text, partition: partition? })
    });
    let mut placed: Vec<_> = placed.collect();
    let is_possible = |text: &&KeyEncoding| placed.iter().any(|it| it.respelled(**text).is_some());
    let others: Vec<_> = layout.tool.key_encodings.iter().filter(is_possible).copied().collect();
    // Most inputs end here, before any key is hashed.
    others.first()?;
    let given = layout.options.partition_count;
    let observations: Vec<_> = placed.iter().map(|it| (it.key.as_slice(), it.partition)).collect();
    if let Some(fit) = RuleFit::find(&observations, given, 1) {
        let last = placed.iter().map(|it| it.partition).max().filter(|_| !fit.explains_all())?;
        let count = given.or(PartitionCount::new(last.saturating_add(1)))?;
        placed.retain(|it| {
            fit.rules.iter().all(|rule| rule.partition(&it.key, count) != it.partition)
        });
    }
    others.iter().find_map(|&text| {
        let keys: Vec<_> =
            placed.iter().filter_map(|it| Some((it.respelled(text)?, it.partition))).collect();
        let observations: Vec<_> = keys.iter().map(|(key, at)| (key.as_slice(), *at)).collect();
        let fit = RuleFit::find(&observations, given, others.len())?;
        (fit.hashed_form == HashedForm::WholeKey).then_some((text, fit))
    })
}

impl Placed {
    /// Returns the key in another spelling, if that is possible and gives other bytes.
    fn respelled(&self, spelling: KeyEncoding) -> Option<Vec<u8>> {
        bytes(spelling, &self.text).filter(|key| *key != self.key)
    }
}

fn bytes(spelling: KeyEncoding, text: &[u8]) -> Option<Vec<u8>> {
    let mut key = Vec::new();
    (spelling.decode_into(text, &mut key).ok()? && key.len() <= MAX_KEY_BYTES).then_some(key)
}
