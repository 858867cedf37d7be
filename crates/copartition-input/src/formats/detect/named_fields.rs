//! Creates the candidate formats for inputs whose fields have names: tables with a header, and
//! JSON.
//!
//! Fields with conventional names, such as `key` and `partition`, form the declared candidate.
//! Other pairs of fields are added as guesses, so that a partitioner can confirm, for example,
//! `user_id` and `shard`.

use copartition_analysis::Error;

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::suggested_flags::SuggestedFlags;
use crate::formats::field_mapping::FieldChoice;
use crate::formats::field_names::is_conventional;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::{
    KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
};

/// Maximum number of fields that are tried as the key, and also as the partition.
const MAX_TRIED_FIELDS: usize = 10;

/// Returns the declared candidate for an input with these field `names`, followed by the guesses.
///
/// `make_candidate` creates the candidate for one choice of key and partition fields. The output of
/// a known dump tool needs no guesses.
pub(super) fn build_candidates(
    names: &[String],
    options: &ReadOptions,
    make_candidate: impl Fn(FieldChoice<'_>) -> Result<CandidateFormat, Error>,
) -> Candidates {
    let (mut formats, fallback) = match make_candidate(FieldChoice::default()) {
        // Only a known dump tool has a name.
        Ok(declared) if declared.mapping.tool.id.is_known() => return declared.into(),
        Ok(declared) => (vec![declared], Fallback::Unconfirmed),
        // With more fields than are tried, the key might be in an untried one. Suggesting flags
        // would then mislead, so such an input gets the plain error.
        Err(error)
            if options.key_field.is_none()
                && names.len() <= MAX_TRIED_FIELDS
                && !names.iter().any(|name| is_conventional(name, KEY_SLOT)) =>
        {
            (Vec::new(), Fallback::NoKeyField(error))
        }
        Err(error) => (Vec::new(), Fallback::Error(error)),
    };
    let declared_field = |slot| {
        formats.first().and_then(|declared: &CandidateFormat| {
            declared.mapping.field_name(slot).map(String::from)
        })
    };
    let declared_key = declared_field(KEY_SLOT);
    let declared_partition = declared_field(PARTITION_SLOT);

    let needs_partitions = options.purpose == ReadPurpose::KeysAndPartitions;
    // `None` leaves the choice of a field to the user's flag.
    let keys = if options.key_field.is_some() {
        vec![None]
    } else {
        list_fields_to_try(names, KEY_SLOT, needs_partitions || formats.is_empty())
    };
    let partitions = if options.partition_field.is_some() {
        vec![None]
    } else {
        let has_conventional = names.iter().any(|name| is_conventional(name, PARTITION_SLOT));
        list_fields_to_try(names, PARTITION_SLOT, needs_partitions && !has_conventional)
    };

    let declared =
        FieldChoice { key: declared_key.as_deref(), partition: declared_partition.as_deref() };
    for &key in &keys {
        for &partition in &partitions {
            formats.extend(make_guess(FieldChoice { key, partition }, declared, &make_candidate));
        }
    }

    if options.key_field.is_none()
        && let Some(key) = declared.key
        && let Some(candidate) = formats.first_mut()
    {
        candidate.flags = Some(SuggestedFlags::from_field_names(Some(key), None));
    }
    Candidates { formats, fallback }
}

/// Creates the guess for one `choice` of fields, in which `None` stands for an explicit option.
///
/// Returns `None` if the choice is invalid, or repeats the `declared` candidate's fields.
fn make_guess(
    choice: FieldChoice<'_>,
    declared: FieldChoice<'_>,
    make_candidate: impl Fn(FieldChoice<'_>) -> Result<CandidateFormat, Error>,
) -> Option<CandidateFormat> {
    let FieldChoice { key, partition } = choice;
    let is_declared_key = key.is_none() || key == declared.key;
    let is_declared_partition = partition.is_none() || partition == declared.partition;
    if (is_declared_key && is_declared_partition) || key == partition {
        return None;
    }
    let guess = make_candidate(choice).ok()?;

    let contradicts_names =
        declared.key.is_some() && key.is_some_and(|key| !is_conventional(key, KEY_SLOT));
    let basis =
        if contradicts_names { CandidateBasis::ContradictsNames } else { CandidateBasis::Guessed };

    // The flags name only the fields that detection would not find by itself.
    let is_partition_found = is_declared_partition
        || (declared.key.is_none()
            && partition.is_some_and(|name| is_conventional(name, PARTITION_SLOT)));
    let flags = SuggestedFlags::from_field_names(
        if is_declared_key { None } else { key },
        if is_partition_found { None } else { partition },
    );

    // A field such as `offset` is used if a partitioner confirms it, but is not suggested.
    let has_other_meaning = |name: &str| {
        [OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT, TOPIC_SLOT]
            .iter()
            .any(|slot| is_conventional(name, *slot))
    };
    let is_suggested =
        contradicts_names || !key.into_iter().chain(partition).any(has_other_meaning);
    Some(CandidateFormat { basis, flags: is_suggested.then_some(flags), ..guess })
}

/// Returns the fields to try as the key (`KEY_SLOT`) or the partition (`PARTITION_SLOT`), each as a
/// value for a [`FieldChoice`]: those with a conventional name, and then all others if
/// `includes_others` is set.
fn list_fields_to_try(names: &[String], slot: usize, includes_others: bool) -> Vec<Option<&str>> {
    let (mut fields, others): (Vec<_>, Vec<_>) =
        names.iter().partition(|name| is_conventional(name, slot));
    if includes_others {
        fields.extend(others);
    }
    fields.into_iter().take(MAX_TRIED_FIELDS).map(|name| Some(name.as_str())).collect()
}
