//! Lists which fields of a table or of JSON may be the key and the partition.

use copartition_analysis::Error;

use super::options::Options;
use super::reading::{Basis, Otherwise, Reading, Readings};
use crate::formats::cell::{KEY, OFFSET, PARTITION, TIME, TOPIC, VALUE};
use crate::formats::fields::{Fields, Purpose};
use crate::formats::layout::Choice;
use crate::formats::names::is_usual;

/// This many fields are tried as the key, and as the partition.
const MOST_FIELDS: usize = 10;

/// Returns the reading that the names give, and the guesses of other fields. `read` makes one reading.
pub(super) fn readings(
    has: &[String],
    fields: &Fields,
    read: impl Fn(Choice<'_>) -> Result<Reading, Error>,
) -> Readings {
    let (mut all, otherwise) = match read(Choice::default()) {
        Ok(named) if !named.layout.tool.name.is_empty() => return named.into(),
        Ok(named) => (vec![named], Otherwise::UNPROVED),
        // With more fields than are tried, the key may be in any of the others.
        Err(why)
            if fields.key.is_none()
                && has.len() <= MOST_FIELDS
                && !has.iter().any(|it| is_usual(it, KEY)) =>
        {
            (Vec::new(), Otherwise::NoKey(why))
        }
        Err(why) => (Vec::new(), Otherwise::Error(why)),
    };
    let named = |slot| all.first().and_then(|it: &Reading| it.layout.name(slot).map(String::from));
    let (named_key, named_partition) = (named(KEY), named(PARTITION));
    let gives_verdict = fields.purpose == Purpose::Partitions;
    let keys = candidates(has, KEY, fields.key.is_some(), |_| gives_verdict || all.is_empty());
    let partitions = candidates(has, PARTITION, fields.partition.is_some(), |has_usual| {
        gives_verdict && !has_usual
    });
    for (key, partition) in keys.iter().flat_map(|key| partitions.iter().map(|it| (*key, *it))) {
        let is_named_key = key.is_none_or(|key| named_key.as_deref() == Some(key));
        let is_named_partition = partition.is_none_or(|it| named_partition.as_deref() == Some(it));
        if is_named_key && is_named_partition || key == partition {
            continue;
        }
        let Ok(guess) = read(Choice { key, partition }) else { continue };
        let is_against = named_key.is_some() && key.is_some_and(|key| !is_usual(key, KEY));
        let is_found = is_named_partition
            || named_key.is_none() && partition.is_some_and(|it| is_usual(it, PARTITION));
        let options =
            Options::of_fields(key.filter(|_| !is_named_key), partition.filter(|_| !is_found));
        // A field that is named for something else is used if it is proved, but not suggested.
        let is_other =
            |name: &str| [OFFSET, TIME, VALUE, TOPIC].iter().any(|it| is_usual(name, *it));
        let is_offered = is_against || !key.into_iter().chain(partition).any(is_other);
        let guess =
            Reading { basis: Basis::Guessed, options: is_offered.then_some(options), ..guess };
        all.push(if is_against { Reading { basis: Basis::AgainstNames, ..guess } } else { guess });
    }
    if let Some((named, key)) = all.first_mut().zip(named_key).filter(|_| fields.key.is_none()) {
        named.options = Some(Options::of_fields(Some(&key), None));
    }
    Readings { all, otherwise }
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
    let (mut usual, others): (Vec<_>, Vec<_>) = has.iter().partition(|name| is_usual(name, slot));
    if tries_others(!usual.is_empty()) {
        usual.extend(others);
    }
    usual.into_iter().take(MOST_FIELDS).map(|name| Some(name.as_str())).collect()
}
