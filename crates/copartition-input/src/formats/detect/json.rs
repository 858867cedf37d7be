//! Finds the records in a JSON input, and creates its candidate formats.
//!
//! A record is either an object or an array of cells. Objects may be at the top level, or inside a
//! *wrapper* field of a larger document, such as `messages` in `{"messages":[{"key":"a"}]}`.

use std::collections::HashSet;

use copartition_analysis::Error;

use super::candidate_format::{CandidateFormat, Candidates, Fallback};
use super::delimited::slot_columns;
use super::sample::{self, RecordSample};
use super::{named_fields, unsupported_formats};
use crate::formats::dump_tools::{self, DumpTool, ToolId};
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

/// Maximum number of fields of the first object that are tried as the wrapper.
const MAX_WRAPPERS: usize = 20;

/// Maximum length of an array that is read as a row. A longer array is read as a list.
const MAX_COLUMNS: usize = 100;

/// If the first top-level object is incomplete, a wrapper whose objects have a key but no partition
/// must hold more than this many of them to count as the list of records.
const LONG_LIST_THRESHOLD: usize = 100;

/// A summary of the first objects at the top level, or inside one wrapper field.
#[derive(Default)]
struct ObjectSample {
    /// The field that contains the objects, or `None` for the top level.
    wrapper: Option<String>,
    /// The dotted paths of the objects' fields, in order of first appearance.
    names: Vec<String>,
    record_count: usize,
    /// Whether a syntax error ended the sample.
    is_malformed: bool,
}

/// Returns whether a text starts like a JSON object, or like an array of objects or arrays, after
/// any comments. `{"key":1}` and `[[` pass, but `{user-1}` and `[INFO]` do not.
pub(super) fn looks_like_json(text: &[u8]) -> bool {
    let rest = skip_comments(text);
    let mut bytes = rest.iter().filter(|byte| !byte.is_ascii_whitespace());
    matches!(
        (bytes.next(), bytes.next()),
        (Some(b'{'), Some(b'"' | b'}') | None) | (Some(b'['), Some(b'{' | b'[' | b']') | None)
    )
}

/// Returns the text after any leading whitespace and lines that start with `#`, `%` or `//`.
fn skip_comments(text: &[u8]) -> &[u8] {
    let mut rest = text.trim_ascii_start();
    while let [b'#' | b'%', ..] | [b'/', b'/', ..] = rest {
        let end = memchr::memchr(b'\n', rest).unwrap_or(rest.len());
        let (_, after_comment) = rest.split_at(end);
        rest = after_comment.trim_ascii_start();
    }
    rest
}

/// Returns the candidates for records that are JSON objects, starting after `preamble_bytes`.
///
/// `is_declared_json` is whether a flag or the file name says that the input is JSON. If not,
/// objects that do not look like records yield `None`, because each line may be a JSON key.
pub(super) fn find_object_candidates(
    head: &mut InputHead,
    preamble_bytes: usize,
    options: &ReadOptions,
    is_declared_json: bool,
) -> Result<Option<Candidates>, Error> {
    let mut objects = ObjectSample::default();
    sample::grow_head(head, |head| {
        objects =
            find_record_objects(head.text_after(preamble_bytes), head.is_entire_input, options);
        (!objects.is_malformed).then_some(objects.record_count)
    })?;
    let ObjectSample { wrapper, mut names, record_count, is_malformed } = objects;

    let has_record_field = [KEY_SLOT, PARTITION_SLOT, OFFSET_SLOT]
        .into_iter()
        .any(|slot| has_conventional_field(&names, slot));
    let needs_fields =
        options.key_field.is_some() || options.purpose == ReadPurpose::KeysAndPartitions;
    let is_one_line = head.lines().next().is_some_and(|line| line.trim_ascii_end().ends_with(b"}"));
    let may_be_key_list = !has_record_field && !needs_fields && (is_one_line || is_malformed);
    // A line with several columns may start with a JSON key.
    let may_have_columns = is_malformed
        && ((record_count <= 1 && head.text().contains(&b'\t'))
            || (record_count > 0 && starts_with_json_key(head)));
    if !is_declared_json && (may_have_columns || may_be_key_list) {
        return Ok(None);
    }

    if record_count == 0 {
        // The input is empty or malformed. This name prevents an error about a missing key field,
        // which would hide the syntax error.
        names.push("key".into());
    }
    let tool = DumpTool::from_json_fields(&names, wrapper.as_deref());
    let wrapper_suffix = wrapper.as_ref().map(|name| format!(" in {name}")).unwrap_or_default();
    let tool_suffix = if tool.id.is_known() {
        format!(" in the format of {}", tool.id.name())
    } else {
        String::new()
    };
    let is_kcat = tool.id == ToolId::KcatJson;
    let format = if is_kcat { InputFormat::Kcat } else { InputFormat::Ndjson };
    let is_expected =
        wrapper.is_none() && (is_kcat || is_declared_json || options.key_field.is_some());

    Ok(Some(named_fields::build_candidates(&names, options, |choice| {
        let mapping = FieldMapping::from_field_choice(
            &head.name,
            (RowKind::JsonObject, &names),
            tool,
            options,
            choice,
        )?;
        let parser = JsonParser::new(mapping.slot_names.clone(), wrapper.clone())
            .with_shape_tracking(options);
        let make_parser = move || parser.clone();
        let candidate = CandidateFormat::new(
            format,
            format!("JSON{tool_suffix}{wrapper_suffix}"),
            mapping,
            make_parser,
        );
        Ok(CandidateFormat { is_expected, preamble_bytes, ..candidate })
    })))
}

/// Returns whether the first line continues after its first JSON value with something other than
/// another object. `{"id":7} 3` does, and `{"id":7}, {"id":8}` does not.
fn starts_with_json_key(head: &InputHead) -> bool {
    let mut scanner = JsonScanner::new(sample::record_lines(head).next().unwrap_or_default());
    // The argument is the nesting depth.
    let is_complete = scanner.scan_value(0).is_ok();
    is_complete
        && scanner
            .rest()
            .iter()
            .find(|byte| !b", ".contains(byte))
            .is_some_and(|byte| *byte != b'{')
}

/// Returns the candidates for records that are JSON arrays, such as `["user-1",3]`, or `None` if
/// the input does not start with such a row.
///
/// `is_declared_json` is whether a flag or the file name says that the input is JSON.
pub(super) fn find_array_candidates(
    head: &InputHead,
    options: &ReadOptions,
    is_declared_json: bool,
) -> Option<Candidates> {
    let mut scanner = JsonScanner::new(skip_comments(head.text()));
    // Step into any outer arrays, up to the first row.
    loop {
        if scanner.peek().ok()? != b'[' {
            return None;
        }
        if json_rows::is_row(scanner.rest()).ok()? {
            break;
        }
        scanner.position += 1;
    }
    let first_row = json_rows::parse_cells(&mut scanner).ok()?;
    if !(2..=MAX_COLUMNS).contains(&first_row.len()) {
        return None;
    }
    // If other text follows, the array is the key in a line with several columns.
    let next_byte =
        scanner.rest().iter().find(|byte| **byte != b',' && !byte.is_ascii_whitespace());
    if next_byte.is_some_and(|byte| !b"[]".contains(byte)) {
        return None;
    }

    let header = parse_header_row(&first_row);
    let has_header = header.is_some();
    let names =
        header.unwrap_or_else(|| (1..=first_row.len()).map(|number| number.to_string()).collect());

    // Only the partitions can show which cell is the key, even if the command does not need them.
    let is_guessed = options.key_field.is_none() && !has_header;
    let purpose = if is_guessed { ReadPurpose::KeysAndPartitions } else { options.purpose };
    let mut candidates = named_fields::build_candidates(
        &names,
        &ReadOptions { purpose, ..options.clone() },
        |choice| {
            let available_fields = (RowKind::JsonArray, names.as_slice());
            let mapping = FieldMapping::from_field_choice(
                &head.name,
                available_fields,
                &dump_tools::UNKNOWN,
                options,
                choice,
            )?;
            let slots = slot_columns(&mapping, &names)
                .map_err(|error| Error::in_source(&head.name, error))?;
            let parser = JsonParser::for_array_rows(ArrayRows {
                column_names: names.clone(),
                has_header,
                slot_columns: slots,
            });
            Ok(CandidateFormat::new(
                InputFormat::Ndjson,
                "JSON arrays".into(),
                mapping,
                move || parser.clone(),
            ))
        },
    );

    if is_guessed {
        let has_records = next_byte.is_some()
            && (is_declared_json
                || options.purpose == ReadPurpose::KeysAndPartitions
                || unsupported_formats::reject_documents(head, options).is_err());
        candidates.fallback = if has_records { Fallback::Unconfirmed } else { Fallback::KeyList };
    }
    Some(candidates)
}

/// Returns a row's cells as column names, if all are text and they name the key and the partition.
fn parse_header_row(row: &[Cell<'_>]) -> Option<Vec<String>> {
    let to_name = |cell: &Cell<'_>| match cell {
        Cell::Text(name) => Some(String::from_utf8_lossy(name).into_owned()),
        _ => None,
    };
    let names = row.iter().map(to_name).collect::<Option<Vec<_>>>()?;
    let is_header =
        has_conventional_field(&names, KEY_SLOT) && has_conventional_field(&names, PARTITION_SLOT);
    is_header.then_some(names)
}

/// Finds the objects that are the records: the top-level objects if they have a key or a
/// partition, or else those in the first wrapper field that looks like a list of records.
///
/// In `{"messages":[{"key":"a","partition":3}]}`, the records are inside `messages`. A field named
/// `headers` never counts, although Kafka record headers have a `key` too.
fn find_record_objects(text: &[u8], is_entire_input: bool, options: &ReadOptions) -> ObjectSample {
    let has_key =
        |names: &[String]| match options.key_field.as_ref().and_then(|key| key.names().first()) {
            Some(name) => names.contains(&field_names::resolve_explicit(names, name)),
            None => has_conventional_field(names, KEY_SLOT),
        };
    let top_level = ObjectSample::new(text, is_entire_input, None);
    if has_key(&top_level.names) || has_conventional_field(&top_level.names, PARTITION_SLOT) {
        return top_level;
    }

    let are_records = |inner: &ObjectSample| {
        // When all fields are read, records need no key: several objects in a single document are
        // enough.
        let is_event_list =
            options.reads_all_fields() && top_level.record_count == 1 && inner.record_count > 1;
        let is_key_sufficient = top_level.record_count > 0
            || (!options.reads_all_fields() && inner.record_count > LONG_LIST_THRESHOLD);
        has_conventional_field(&inner.names, PARTITION_SLOT)
            || is_event_list
            || (is_key_sufficient && has_key(&inner.names))
    };
    list_wrapper_fields(text)
        .into_iter()
        .filter(|name| !name.eq_ignore_ascii_case("headers"))
        .map(|name| ObjectSample::new(text, is_entire_input, Some(name)))
        .find(are_records)
        .unwrap_or(top_level)
}

/// Returns the names of the first object's fields that hold arrays or objects.
fn list_wrapper_fields(text: &[u8]) -> Vec<String> {
    let (mut scanner, mut names) = (JsonScanner::new(text), Vec::new());
    while let Ok(b'[') = scanner.peek() {
        scanner.position += 1;
    }
    if let Ok(b'{') = scanner.peek() {
        // The object may extend beyond the head, so an error only ends the list.
        let _ = scanner.scan_object(|scanner, name| {
            if matches!(scanner.peek()?, b'{' | b'[') && names.len() < MAX_WRAPPERS {
                names.push(String::from_utf8_lossy(name).into());
            }
            // Skip the field's value, which is at nesting depth 1.
            scanner.scan_value(1).map(drop)
        });
    }
    names
}

impl ObjectSample {
    /// Parses the first objects inside `wrapper`, or at the top level, and collects their fields.
    fn new(text: &[u8], is_entire_input: bool, wrapper: Option<String>) -> Self {
        // A parser without field names passes on each entire object as the record's key.
        let sample = RecordSample::parse(
            &mut JsonParser::new(Vec::new(), wrapper.clone()),
            text,
            is_entire_input,
        );
        let (mut names, mut seen) = (Vec::new(), HashSet::new());
        for record in sample.key_cells() {
            for_each_field_path(record, "", &mut |name| {
                if names.len() < MAX_FIELD_NAMES && !seen.contains(name) {
                    seen.insert(name.to_string());
                    names.push(name.to_string());
                }
            });
        }
        Self { wrapper, names, record_count: sample.len(), is_malformed: sample.is_malformed }
    }
}

/// Returns whether any of the field `names` is a conventional name for the kind of field that
/// `slot` stands for, as `message_key` is for `KEY_SLOT`.
fn has_conventional_field(names: &[String], slot: usize) -> bool {
    field_names::find_conventional(names, slot) != Ok(None)
}
