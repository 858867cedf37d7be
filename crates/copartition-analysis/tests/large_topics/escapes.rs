//! Scenarios in which some keys of a topic have optional JSON escapes.
//!
//! Only the ids with an accent get an escape. So the keys of one producer are in two samples, and
//! most keys do not show which producer wrote them.

use copartition::key::schema_id_prefix;
use copartition_analysis::{AnalysisResult, FindingKind, Identified, Status};

use super::topic::{JAVA, Record, Topic, report_text};
use super::{SMALL, Scale, TestResult, new_rng};

/// One id in this many has an accent.
const ACCENT_INTERVAL: usize = 20;

fn text(id: usize) -> String {
    if id.is_multiple_of(ACCENT_INTERVAL) { format!("{id}-müller") } else { format!("{id}-smith") }
}

/// Returns the id as Java's serializers write a JSON string.
fn unescaped(id: usize) -> String {
    format!("\"{}\"", text(id))
}

/// Returns the id as Python's `json.dumps` writes it.
fn escaped(id: usize) -> String {
    unescaped(id).replace('ü', r"\u00fc")
}

fn write_keys<K: Into<Vec<u8>>>(keys: impl Iterator<Item = K>) -> Topic {
    Topic::new(keys.map(|key| Record::new(JAVA, key)))
}

fn advised_form(identified: &Identified) -> Option<String> {
    let report = report_text(identified);
    assert!(report.contains("Choose one format for all keys."), "{report}");
    let (_, rest) = report.split_once("Most current records have their keys ")?;
    Some(rest.split_once('.')?.0.into())
}

/// Returns how far an estimate may be from `count`. The smallest scale has so little memory that
/// chance alone can move an estimate by a quarter.
fn max_error(scale: Scale, count: usize) -> usize {
    if scale.keys == SMALL.keys { count / 3 } else { count / 4 }
}

pub(super) fn ids_in_two_forms_are_counted(scale: Scale) -> TestResult {
    let count = scale.keys / 2;
    let keys = (0..scale.keys).map(escaped).chain((0..count).map(text));
    let topic = Topic::shuffled(keys.map(|key| Record::new(JAVA, key)), &mut new_rng());

    let identified = scale.identify(&topic)?;
    let found = identified.ids_in_two_forms.first().ok_or("no duplicate ids")?;
    assert!(found.ids.abs_diff(count) < max_error(scale, count), "{} of {count}", found.ids);
    // The count is exact if all keys are stored.
    assert_eq!(found.estimated, identified.record_counts.sampled);
    assert!(found.estimated || found.ids == count, "{} of {count}", found.ids);
    assert_eq!(advised_form(&identified).as_deref(), Some("as text in quotes"));
    Ok(())
}

pub(super) fn few_ids_without_escapes_are_no_exact_count(scale: Scale) -> TestResult {
    // Only the ids without an accent are so few that all of them are kept.
    let with_accent = (0..scale.keys).map(|id| escaped(id * ACCENT_INTERVAL));
    let without_accent = (1..ACCENT_INTERVAL).flat_map(|id| [escaped(id), text(id)]);
    let identified = scale.identify(&write_keys(with_accent.chain(without_accent)))?;

    let found = identified.ids_in_two_forms.first().ok_or("no duplicate ids")?;
    assert_eq!(found.estimated, identified.record_counts.sampled);
    Ok(())
}

pub(super) fn ids_in_two_spellings_are_counted(scale: Scale) -> TestResult {
    let count = scale.keys / 2;
    let capitalize = |id| escaped(id).replace("-m", "-M").replace("-s", "-S");
    let topic = write_keys((0..scale.keys).map(escaped).chain((0..count).map(capitalize)));

    let identified = scale.identify(&topic)?;
    let found = identified.ids_in_two_spellings.first().ok_or("no duplicate ids")?;
    assert!(found.ids.abs_diff(count) < max_error(scale, count), "{} of {count}", found.ids);
    Ok(())
}

pub(super) fn producer_without_escapes_has_stopped(scale: Scale) -> TestResult {
    let early = (0..scale.keys / 10).map(unescaped);
    let later = (0..scale.keys).map(escaped).cycle().take(3 * scale.keys);
    let identified = scale.identify(&write_keys(early.chain(later)))?;

    let finding = identified.findings.first().map(|finding| (finding.kind, finding.ongoing));
    assert_eq!(finding, Some((FindingKind::TwoKeyForms, Some(false))));
    assert_eq!(advised_form(&identified), None);
    Ok(())
}

#[test]
fn ids_are_counted_with_30000_keys_and_default_options() -> TestResult {
    let scale = Scale { keys: 30_000, key_memory: None };
    ids_in_two_forms_are_counted(scale)?;
    ids_in_two_spellings_are_counted(scale)
}

#[test]
fn escapes_do_not_lower_the_limit_of_16_schema_ids() -> TestResult {
    for (schemas, status) in [(9, Status::Passed), (16, Status::Passed), (17, Status::Unknown)] {
        // Each schema id gets a run of ids, so that it has keys with and without escapes. Only the
        // last one has more keys than can be looked up.
        let schema_id = |id: usize| (1 + id / ACCENT_INTERVAL).min(schemas) as u32;
        let keys =
            (0..SMALL.keys).map(|id| schema_id_prefix(schema_id(id), escaped(id).as_bytes()));
        assert_eq!(SMALL.identify(&write_keys(keys))?.status(), status, "{schemas}");
    }
    Ok(())
}

#[test]
fn advice_names_a_form_but_never_a_spelling_of_escapes() -> TestResult {
    let all_keys_fit = Scale { keys: 600, key_memory: None };
    for scale in [all_keys_fit, SMALL] {
        let advise = |keys: Vec<String>| -> TestResult<_> {
            let identified = scale.identify(&write_keys(keys.into_iter()))?;
            Ok(advised_form(&identified))
        };
        let strings: Vec<_> = (0..scale.keys).flat_map(|id| [unescaped(id), escaped(id)]).collect();
        assert_eq!(advise(strings.clone())?, None);

        let objects = strings.iter().map(|string| format!(r#"{{"id":{string}}}"#));
        assert_eq!(advise(objects.collect())?, None);

        let with_spaces = (0..scale.keys).flat_map(|id| {
            let python_key = format!(r#"{{"id": {}}}"#, escaped(id));
            [format!(r#"{{"id":{}}}"#, unescaped(id)), python_key.clone(), python_key]
        });
        assert_eq!(advise(with_spaces.collect())?.as_deref(), Some("as JSON with spaces"));

        let with_text = (0..100).map(text).chain(strings);
        assert_eq!(advise(with_text.collect())?.as_deref(), Some("as text in quotes"));
    }
    Ok(())
}

#[test]
fn times_from_a_sample_of_the_duplicates_are_marked() -> TestResult {
    let ids = (0..SMALL.keys).map(|id| id * ACCENT_INTERVAL);
    let topic = write_keys(ids.flat_map(|id| [escaped(id), unescaped(id)]));
    for (key_memory, is_marked) in [(SMALL.key_memory, true), (None, false)] {
        let report = report_text(&Scale { key_memory, ..SMALL }.identify(&topic)?);
        assert!(report.contains("last seen: "), "{report}");
        assert_eq!(report.contains("the newest record (in a sample)"), is_marked, "{report}");
    }
    Ok(())
}
