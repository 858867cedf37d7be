//! Lists which fields of a table or of JSON may be the key and the partition.

use copartition_analysis::Error;

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::suggested_flags::SuggestedFlags;
use crate::formats::field_mapping::FieldChoice;
use crate::formats::field_names::is_conventional;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::{
    KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
};

/// This many fields are tried as the key, and as the partition.
const MOST_FIELDS: usize = 10;

/// Returns the reading that the names give, and the guesses of other fields. `read` makes one reading.
pub(super) fn build_candidates(
    has: &[String],
    fields: &ReadOptions,
    read: impl Fn(FieldChoice<'_>) -> Result<CandidateFormat, Error>,
) -> Candidates {
    let (mut all, otherwise) = match read(FieldChoice::default()) {
        Ok(named) if !named.mapping.tool.name.is_empty() => return named.into(),
        Ok(named) => (vec![named], Fallback::UNCONFIRMED),
        // With more fields than are tried, the key may be in any of the others.
        Err(why)
            if fields.key_field.is_none()
                && has.len() <= MOST_FIELDS
                && !has.iter().any(|it| is_conventional(it, KEY_SLOT)) =>
        {
            (Vec::new(), Fallback::NoKeyField(why))
        }
        Err(why) => (Vec::new(), Fallback::Error(why)),
    };
    let named = |slot| {
        all.first().and_then(|it: &CandidateFormat| it.mapping.field_name(slot).map(String::from))
    };
    let (named_key, named_partition) = (named(KEY_SLOT), named(PARTITION_SLOT));
    let gives_verdict = fields.purpose == ReadPurpose::KeysAndPartitions;
    let keys =
        candidates(has, KEY_SLOT, fields.key_field.is_some(), |_| gives_verdict || all.is_empty());
    let partitions =
        candidates(has, PARTITION_SLOT, fields.partition_field.is_some(), |has_usual| {
            gives_verdict && !has_usual
        });
    for (key, partition) in keys.iter().flat_map(|key| partitions.iter().map(|it| (*key, *it))) {
        let is_named_key = key.is_none_or(|key| named_key.as_deref() == Some(key));
        let is_named_partition = partition.is_none_or(|it| named_partition.as_deref() == Some(it));
        if is_named_key && is_named_partition || key == partition {
            continue;
        }
        let Ok(guess) = read(FieldChoice { key, partition }) else { continue };
        let is_against =
            named_key.is_some() && key.is_some_and(|key| !is_conventional(key, KEY_SLOT));
        let is_found = is_named_partition
            || named_key.is_none()
                && partition.is_some_and(|it| is_conventional(it, PARTITION_SLOT));
        let options = SuggestedFlags::from_field_names(
            key.filter(|_| !is_named_key),
            partition.filter(|_| !is_found),
        );
        // A field that is named for something else is used if it is proved, but not suggested.
        let is_other = |name: &str| {
            [OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, TOPIC_SLOT]
                .iter()
                .any(|it| is_conventional(name, *it))
        };
        let is_offered = is_against || !key.into_iter().chain(partition).any(is_other);
        let guess = CandidateFormat {
            basis: CandidateBasis::Guessed,
            flags: is_offered.then_some(options),
            ..guess
        };
        all.push(if is_against {
            CandidateFormat { basis: CandidateBasis::ContradictsNames, ..guess }
        } else {
            guess
        });
    }
    if let Some((named, key)) =
        all.first_mut().zip(named_key).filter(|_| fields.key_field.is_none())
    {
        named.flags = Some(SuggestedFlags::from_field_names(Some(&key), None));
    }
    Candidates { formats: all, fallback: otherwise }
}

/// Returns the fields to try for a slot: those with a usual name first. `None` stands for the field that an
/// option names. `tries_others` is told whether there is a usual name.
fn candidates(
    has: &[String],
    slot: usize,
    is_given: bool,
    tries_others: impl FnOnce(bool) -> bool,
) -> Vec<Option<&str>> {
    if is_given {
        return vec![None];
    }
    let (mut usual, others): (Vec<_>, Vec<_>) =
        has.iter().partition(|name| is_conventional(name, slot));
    if tries_others(!usual.is_empty()) {
        usual.extend(others);
    }
    usual.into_iter().take(MOST_FIELDS).map(|name| Some(name.as_str())).collect()
}
