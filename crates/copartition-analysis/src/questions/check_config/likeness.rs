//! Compares the partitioner that a configuration selects with the target partitioner, which the
//! user wants to match. If they differ, finds the **remedy**: the change that makes them match.

use copartition::{
    Client, EmptyKey, Error, MatchingSetting, NullKey, Partitioner, client_parts, client_rows,
};

use super::choice::Decision;
use super::result::ClientLikeness;
use crate::clients::find_matching_settings;
use crate::clients::places_keys_equally;

/// Compares the selected partitioner with `target`. Returns `None` if that partitioner is unknown.
///
/// `java_reset_lines` are the lines that restore the Java producer's default partitioner. They are
/// the preferred remedy if the target partitions keys as that default does.
pub(super) fn compare_with_target(
    client: &str,
    decision: Decision,
    target: &'static Partitioner,
    java_reset_lines: Option<String>,
) -> Result<Option<ClientLikeness>, Error> {
    let Some(selected) = decision.partitioner else { return Ok(None) };
    let same_keys = places_keys_equally(selected, target);
    let matching_settings = find_matching_settings(client, target.name())?;
    let input_row = find_hashed_input_row(client, selected, target);

    // The setting to undo is the one that takes effect, which need not be in the client's name.
    let mut advice = MatchingSetting::find(client, target.name())?;
    advice.variant = None;

    let mut likeness = ClientLikeness {
        partitioner: target.name(),
        same_keys,
        same_empty_key: treats_empty_key_equally(selected, target),
        same_null_key: treats_null_key_equally(selected, target),
        remedy: input_row.map(|row| row.written.into()),
        remedy_row: input_row,
        remedy_since: None,
        condition: advice.condition(),
        hook: None,
    };
    if same_keys {
        // A separate partition key can match the target, but has other conditions than the setting
        // that hashes the record's key, such as Spring Cloud Stream's `partitionCount`.
        if selected.hashed_input() != target.hashed_input() {
            likeness.condition = find_matching_settings(client, selected.name())?.condition;
        }
        return Ok(Some(likeness));
    }

    // `hook` is the client's extension point for custom code. `drop_in` is a line of code that
    // installs copartition's partitioner.
    likeness.remedy_since = matching_settings.since;
    likeness.hook = matching_settings.hook;
    let is_target_like_java =
        Partitioner::find("java").is_some_and(|java| places_keys_equally(java, target));
    if is_target_like_java && java_reset_lines.is_some() {
        likeness.remedy = java_reset_lines;
        likeness.remedy_row = None;
        return Ok(Some(likeness));
    }
    if likeness.remedy.is_none() {
        likeness.remedy = matching_settings.text.map(Into::into).or(matching_settings.drop_in);
        likeness.remedy_row = matching_settings.client_row;
    }

    // In Confluent's Rust client, `partitioner.type` selects a hash, but does not turn hashing on.
    if matching_settings.client == "confluent-kafka-rust"
        && selected.name() == "java:ignore_keys"
        && target.rule().is_some()
        && let Some(line) = likeness.remedy.take()
    {
        let hash_keys = r#"props.insert("partitioner.ignore.keys".into(), "false".into());"#;
        likeness.remedy = Some(format!("{hash_keys}\n{line}"));
        likeness.remedy_row = None;
        return Ok(Some(likeness));
    }

    advice.variant = decision.row;
    advice.row = likeness.remedy_row;
    likeness.condition = advice.condition();
    Ok(Some(likeness))
}

/// Returns the row whose setting makes the client hash the same input as `target`, if the two
/// partitioners use the same rule and differ in their input.
///
/// For example, Maxwell with `producer_partition_by=table` needs `producer_partition_by=database`
/// to match Maxwell's default.
fn find_hashed_input_row(
    client: &str,
    selected: &Partitioner,
    target: &Partitioner,
) -> Option<&'static Client> {
    if selected.hashed_input() == target.hashed_input() {
        return None;
    }
    let setting_name = selected.input_setting()?;
    let (client_name, _, _) = client_parts(client);
    let target_row = client_rows(client_name).ok()?.find(|row| {
        row.partitioner == target.name() && row.typed_setting().involves(setting_name)
    })?;

    let has_same_rule = selected.rule()?.name() == target.rule()?.name();
    has_same_rule.then_some(target_row)
}

/// Returns whether two partitioners have the same empty key policy. All policies that leave the
/// partition unassigned count as equal.
fn treats_empty_key_equally(left: &Partitioner, right: &Partitioner) -> bool {
    match (left.empty_key(), right.empty_key()) {
        (EmptyKey::Unassigned(_), EmptyKey::Unassigned(_)) => true,
        (left_policy, right_policy) => left_policy == right_policy,
    }
}

/// Returns whether two partitioners have the same null key policy. All policies that leave the
/// partition unassigned count as equal.
fn treats_null_key_equally(left: &Partitioner, right: &Partitioner) -> bool {
    match (left.null_key(), right.null_key()) {
        (NullKey::Unassigned(_), NullKey::Unassigned(_)) => true,
        (left_policy, right_policy) => left_policy == right_policy,
    }
}
