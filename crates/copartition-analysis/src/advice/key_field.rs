//! The steps for a topic that was analyzed by a field other than the record's key, such as
//! `--key-field payload.customer`.
//!
//! Partitioner settings and the topic copier hash the record's key, so they would scatter the
//! records that share a value of the field. The user's own code must compute each partition.

use super::custom_copy::CustomCopy;
use crate::clients::RemedySetting;
use crate::report::{Instruction, KeyOrigin, SummaryRole};

/// What must be true for a partitioner setting or the topic copier to help.
const CONDITION: &str = "--key-field names the record's key, because partitioners and \
    the topic copier hash only that. Otherwise your own code must compute each record's partition \
    from the field";

/// How to check the new topic. A command that reads the live topic would check the records' keys.
pub(super) const CHECK: &str = "Dump it, and run split-keys with the same --key-field.";

/// Returns the step that states [`CONDITION`], if the input does not show whether it holds.
pub(crate) fn condition_step(origin: KeyOrigin) -> Option<Instruction> {
    (origin == KeyOrigin::Unknown).then(|| {
        Instruction::new(format!("Continue only if {CONDITION}."))
            .with_summary(SummaryRole::Check, "continue only if --key-field names the record's key")
    })
}

/// Returns the fact that states [`CONDITION`] beside a setting, unless it is known to hold.
pub(crate) fn condition_fact(origin: KeyOrigin) -> Option<(&'static str, String)> {
    (origin != KeyOrigin::RecordKey)
        .then(|| ("note", format!("a setting helps only if {CONDITION}")))
}

/// Adds [`CONDITION`] to the settings of a JSON result, unless it is known to hold.
pub(crate) fn add_condition(settings: &mut [RemedySetting], origin: KeyOrigin) {
    if origin == KeyOrigin::RecordKey {
        return;
    }
    for setting in settings {
        setting.condition = Some(match setting.client_condition {
            Some(condition) => format!("{condition}; and only if {CONDITION}"),
            None => CONDITION.into(),
        });
    }
}

/// Returns the steps that replace those of the topic copier.
pub(super) fn custom_copy(partitioner: &str) -> CustomCopy {
    CustomCopy {
        copy: Instruction::new(format!(
            "Copy the records with your own program: --key-field is not the record's key, which is \
             all that the topic copier hashes. The program must compute each partition from the \
             field with {partitioner}, put tombstones with their keys' values, keep the records in \
             timestamp order, and save the offsets where it stops. If the field always equals the \
             key, run this report without --key-field instead."
        )),
        check: Instruction::new(format!("Check the copy in NEW. {CHECK}")),
    }
}

/// Returns the step that replaces all other changes of the producers.
pub(crate) fn producer_step(partitioner: &str, partition_count: u32) -> Instruction {
    Instruction::new(format!(
        "Make all producers set each record's partition: compute it from the field, in one format, \
         with {partitioner} and {partition_count} partitions. A setting that hashes the record's \
         key does not help."
    ))
    .with_summary(
        SummaryRole::Fix,
        format!(
            "make all producers compute each partition from the field, with {partitioner} and \
             {partition_count} partitions. A setting does not help"
        ),
    )
}
