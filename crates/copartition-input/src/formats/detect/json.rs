//! Finds the records in JSON, and their fields.

use std::collections::HashSet;

use copartition_analysis::Error;

use super::candidate_format::{CandidateFormat, Candidates, Fallback};
use super::delimited::slot_columns;
use super::sample::{self, RecordSample};
use super::{key_list, named_fields};
use crate::formats::dump_tools::{self, DumpTool};
use crate::formats::field_mapping::{FieldMapping, RowKind};
use crate::formats::field_names;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::json::JsonParser;
use crate::formats::json_rows::{self, ArrayRows};
use crate::formats::json_scanner::JsonScanner;
use crate::formats::json_shapes::{MAX_FIELD_NAMES, for_each_field_path};
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::{Cell, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT};

/// The fields of the first records, in this member of a document or else at the top.
#[derive(Default)]
struct Objects {
    wrapper: Option<String>,
    names: Vec<String>,
    records: usize,
    is_malformed: bool,
}

const MOST_WRAPPERS: usize = 20;

/// A longer array is a list, and no row.
const MOST_COLUMNS: usize = 100;

/// Whether a text starts with an object, perhaps in an array and after comments.
pub(super) fn looks_like_json(text: &[u8]) -> bool {
    let rest = after_comments(text);
    let mut bytes = rest.iter().filter(|byte| !byte.is_ascii_whitespace());
    matches!(
        (bytes.next(), bytes.next()),
        (Some(b'{'), Some(b'"' | b'}') | None) | (Some(b'['), Some(b'{' | b'[' | b']') | None)
    )
}

fn after_comments(text: &[u8]) -> &[u8] {
    let mut rest = text.trim_ascii_start();
    while let [b'#' | b'%', ..] | [b'/', b'/', ..] = rest {
        let end = memchr::memchr(b'\n', rest).unwrap_or(rest.len());
        rest = rest.get(end..).unwrap_or_default().trim_ascii_start();
    }
    rest
}

/// Without `is_sure`, lines of JSON that are no records are left to the other formats: they may be keys.
pub(super) fn find_object_candidates(
    start: &mut InputHead,
    skipped: usize,
    fields: &ReadOptions,
    is_sure: bool,
) -> Result<Option<Candidates>, Error> {
    let mut found = Objects::default();
    sample::grow_head(start, |start| {
        found =
            objects(start.text().get(skipped..).unwrap_or_default(), start.is_entire_input, fields);
        (!found.is_malformed).then_some(found.records)
    })?;
    let Objects { wrapper, mut names, records, is_malformed } = found;
    let is_record = [KEY_SLOT, PARTITION_SLOT, OFFSET_SLOT].iter().any(|slot| has(&names, *slot));
    let is_needed = fields.key_field.is_some() || fields.purpose == ReadPurpose::KeysAndPartitions;
    let is_one_line =
        start.lines().next().is_some_and(|line| line.trim_ascii_end().ends_with(b"}"));
    // A line with several fields may start with a key that is JSON.
    let is_other = is_malformed
        && (records <= 1 && start.text().contains(&b'\t') || records > 0 && starts_with_key(start));
    if !is_sure && (is_other || !is_record && !is_needed && (is_one_line || is_malformed)) {
        return Ok(None);
    }
    if records == 0 {
        // There is no record to read, or its error comes first.
        names.push("key".into());
    }
    let tool = DumpTool::from_json_fields(&names, wrapper.as_deref());
    let inside = wrapper.as_ref().map(|name| format!(" in {name}")).unwrap_or_default();
    let like =
        if tool.name.is_empty() { String::new() } else { format!(" like that of {}", tool.name) };
    let is_kcat = tool.name == dump_tools::KCAT.name;
    let format = if is_kcat { InputFormat::Kcat } else { InputFormat::Ndjson };
    let is_known = wrapper.is_none() && (is_kcat || is_sure || fields.key_field.is_some());
    Ok(Some(named_fields::build_candidates(&names, fields, |choice| {
        let layout = FieldMapping::from_field_choice(
            &start.name,
            (RowKind::JsonObject, &names),
            tool,
            fields,
            choice,
        )?;
        let json =
            JsonParser::new(layout.slot_names.clone(), wrapper.clone()).with_shape_tracking(fields);
        let container = move || json.clone();
        let reading =
            CandidateFormat::new(format, format!("JSON{like}{inside}"), layout, container);
        Ok(CandidateFormat { is_expected: is_known, preamble_bytes: skipped, ..reading })
    })))
}

/// Whether the first line goes on after its first object with something that is no further object.
fn starts_with_key(start: &InputHead) -> bool {
    let mut scanner = JsonScanner::new(sample::record_lines(start).next().unwrap_or_default());
    let is_whole = scanner.scan_value(0).is_ok();
    is_whole && scanner.rest().iter().find(|it| !b", ".contains(it)).is_some_and(|it| *it != b'{')
}

/// Returns the readings of rows that are arrays; `None` if the input does not start with one.
pub(super) fn find_array_candidates(
    start: &InputHead,
    fields: &ReadOptions,
    is_sure: bool,
) -> Option<Candidates> {
    let mut scanner = JsonScanner::new(after_comments(start.text()));
    while !(scanner.peek().ok()? == b'[').then(|| json_rows::is_row(scanner.rest()))?.ok()? {
        scanner.position += 1;
    }
    let first = json_rows::parse_cells(&mut scanner)
        .ok()
        .filter(|it| (2..=MOST_COLUMNS).contains(&it.len()))?;
    // An array may also be the key in a line with several fields.
    let next = scanner.rest().iter().find(|it| **it != b',' && !it.is_ascii_whitespace());
    next.is_none_or(|it| b"[]".contains(it)).then_some(())?;
    let name = |cell: &Cell<'_>| match cell {
        Cell::Text(name) => Some(String::from_utf8_lossy(name).into_owned()),
        _ => None,
    };
    let header = first.iter().map(name).collect::<Option<Vec<_>>>();
    let header = header.filter(|names| has(names, KEY_SLOT) && has(names, PARTITION_SLOT));
    let has_header = header.is_some();
    let names = header.unwrap_or_else(|| (1..=first.len()).map(|at| at.to_string()).collect());
    // Only the partitions can show which element is the key, even if the command does not need them.
    let is_guessed = fields.key_field.is_none() && !has_header;
    let purpose = if is_guessed { ReadPurpose::KeysAndPartitions } else { fields.purpose };
    let mut readings = named_fields::build_candidates(
        &names,
        &ReadOptions { purpose, ..fields.clone() },
        |choice| {
            let has = (RowKind::JsonArray, names.as_slice());
            let layout = FieldMapping::from_field_choice(
                &start.name,
                has,
                &dump_tools::UNKNOWN,
                fields,
                choice,
            )?;
            let slots =
                slot_columns(&layout, &names).map_err(|why| Error::in_source(&start.name, why))?;
            let json = JsonParser::for_array_rows(ArrayRows {
                column_names: names.clone(),
                has_header,
                slot_columns: slots,
            });
            Ok(CandidateFormat::new(InputFormat::Ndjson, "JSON arrays".into(), layout, move || {
                json.clone()
            }))
        },
    );
    if is_guessed {
        let has_records = next.is_some()
            && (is_sure
                || fields.purpose == ReadPurpose::KeysAndPartitions
                || key_list::reject_documents(start, fields).is_err());
        readings.fallback = if has_records { Fallback::UNCONFIRMED } else { Fallback::KeyList };
    }
    Some(readings)
}

/// Finds the objects that are the records. Headers have a `key` too, but no partition.
fn objects(text: &[u8], is_whole: bool, fields: &ReadOptions) -> Objects {
    let has_key =
        |names: &[String]| match fields.key_field.as_ref().and_then(|key| key.names().first()) {
            Some(name) => names.contains(&field_names::resolve_explicit(names, name)),
            None => has(names, KEY_SLOT),
        };
    let top = Objects::new(text, is_whole, None);
    if has_key(&top.names) || has(&top.names, PARTITION_SLOT) {
        return top;
    }
    let is_records = |inner: &Objects| {
        let has_events = fields.reads_all_fields() && top.records == 1 && inner.records > 1;
        let is_top_read = top.records > 0 || !fields.reads_all_fields() && inner.records > 100;
        has(&inner.names, PARTITION_SLOT) || has_events || is_top_read && has_key(&inner.names)
    };
    let wrappers = wrappers(text).into_iter().filter(|name| !name.eq_ignore_ascii_case("headers"));
    let mut inner = wrappers.map(|name| Objects::new(text, is_whole, Some(name)));
    inner.find(is_records).unwrap_or(top)
}

/// Returns the members of the first object that are arrays or objects. It may be incomplete.
fn wrappers(text: &[u8]) -> Vec<String> {
    let (mut scanner, mut found) = (JsonScanner::new(text), Vec::new());
    while let Ok(b'[') = scanner.peek() {
        scanner.position += 1;
    }
    if let Ok(b'{') = scanner.peek() {
        let _ = scanner.scan_object(|scanner, name| {
            if matches!(scanner.peek()?, b'{' | b'[') && found.len() < MOST_WRAPPERS {
                found.push(String::from_utf8_lossy(name).into());
            }
            scanner.scan_value(1).map(drop)
        });
    }
    found
}

impl Objects {
    fn new(text: &[u8], is_whole: bool, wrapper: Option<String>) -> Self {
        let sample =
            RecordSample::parse(&mut JsonParser::new(Vec::new(), wrapper.clone()), text, is_whole);
        let (mut names, mut known) = (Vec::new(), HashSet::new());
        for record in sample.key_cells() {
            for_each_field_path(record, "", &mut |name| {
                if names.len() < MAX_FIELD_NAMES && !known.contains(name) {
                    known.insert(name.to_string());
                    names.push(name.to_string());
                }
            });
        }
        Self { wrapper, names, records: sample.len(), is_malformed: sample.is_malformed }
    }
}

fn has(names: &[String], slot: usize) -> bool {
    field_names::find_conventional(names, slot) != Ok(None)
}
