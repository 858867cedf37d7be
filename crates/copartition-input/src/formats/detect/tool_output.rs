//! Recognises the lines that tools print.

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::LabelSource;

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::line_format::candidate_from_parser;
use super::sample::RecordSample;
use super::{columns, headerless, selection};
use crate::formats::console_consumer::{self, ConsoleConsumerParser};
use crate::formats::dump_log::DumpLogParser;
use crate::formats::dump_tools::{self, KNOWN_TOOLS, OutputShape, is_tool_message};
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::LineFormatParser;
use crate::formats::read_options::ReadOptions;
use crate::formats::row::{KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, VALUE_SLOT};

/// The first record is looked for in this many lines, since programs log before it.
const MOST_LINES: usize = 100;

/// Finds the output of a known tool.
pub(super) fn find_candidates(
    start: &InputHead,
    fields: &ReadOptions,
) -> Result<Option<Candidates>, Error> {
    let mut has_notice = false;
    for (number, line) in start.lines().take(MOST_LINES).enumerate() {
        if number == 0 && line.starts_with(b"Dumping ") && line.ends_with(b".log") {
            return Ok(Some(dump_log_candidate(start, fields)?.into()));
        }
        // Only the console consumer prints this notice before a key and a tab.
        if console_consumer::is_record_line(line)
            || has_notice && !is_tool_message(line) && line.contains(&b'\t')
        {
            return Ok(Some(of_console_consumer(start, fields)?));
        }
        has_notice |= line.starts_with(b"Option --") && is_tool_message(line);
        for tool in &KNOWN_TOOLS {
            let OutputShape::Lines(formats, marker) = tool.output_shape else { continue };
            let mut templates =
                formats.iter().filter_map(|format| LineFormatParser::new(format).ok());
            let is_marked = memmem::find(line, marker.as_bytes()).is_some();
            if is_marked && let Some(template) = templates.find(|it| it.split(line, 0).is_some()) {
                let template = match tool.name {
                    dump_tools::KSQLDB_NAME => {
                        template.with_ksql_keys(!fields.has_key_format() && !fields.exact_bytes)
                    }
                    _ => template,
                };
                let what = format!("the output of {}", tool.name);
                let reading = candidate_from_parser(
                    start,
                    fields,
                    (tool, what),
                    template.with_marker(marker),
                )?;
                return Ok(Some(reading.into()));
            }
        }
    }
    Ok(None)
}

/// The console consumer does not label headers and keys. So a key like `acme:42` looks like a header, and
/// headers look like the key if that was not printed.
fn of_console_consumer(start: &InputHead, fields: &ReadOptions) -> Result<Candidates, Error> {
    let mut reading = console_consumer_candidate(start, fields)?;
    if let Some(readings) = candidates_without_values(start, &reading) {
        return Ok(readings);
    }
    let records = || start.lines().filter(|line| console_consumer::is_record_line(line));
    let is_doubtful = records()
        .all(|line| console_consumer::first_unlabelled_column(line).is_some_and(is_like_headers));
    if !is_doubtful || !reading.mapping.has_slot(PARTITION_SLOT) || fields.key_field.is_some() {
        return Ok(reading.into());
    }
    let sample = RecordSample::from_candidate(&reading, start);
    let mut otherwise = Fallback::UNCONFIRMED;
    if sample.key_cells().all(|key| key.text().is_some_and(|text| is_like_headers(&text))) {
        (reading.basis, reading.is_only_column_pair) = (CandidateBasis::Guessed, true);
        otherwise = Fallback::Error(selection::cannot_tell_error(
            start,
            &format!(
                "the key's column looks like headers, and no known partitioner explains it. {}; or add \
                 --input console-consumer if these are the keys",
                dump_tools::DUMP_HINT
            ),
        ));
    }
    let all = [reading].into_iter().chain(between_tabs(start, fields)).collect();
    Ok(Candidates { formats: all, fallback: otherwise })
}

/// Returns the guesses for lines of the console consumer that have a key or a value, but not both.
pub(super) fn candidates_without_values(
    start: &InputHead,
    reading: &CandidateFormat,
) -> Option<Candidates> {
    let sample = RecordSample::from_candidate(reading, start);
    if sample.len() > 0 || !sample.is_malformed || !reading.mapping.has_slot(PARTITION_SLOT) {
        return None;
    }
    let otherwise = Fallback::CannotTell(
        "the console consumer has printed either keys or values, and no known partitioner explains \
         them as keys. If they are values, run it again with --property print.key=true. Otherwise they \
         need a line format",
    );
    let all = between_tabs(start, &reading.mapping.options);
    (!all.is_empty()).then_some(Candidates { formats: all, fallback: otherwise })
}

fn between_tabs(start: &InputHead, fields: &ReadOptions) -> Vec<CandidateFormat> {
    let mut columns = columns::find_splits(start);
    columns.retain(columns::ColumnSplit::is_tab_separated);
    headerless::guess_candidates(start, fields, &columns, false)
}

/// Whether a column starts like `name:value`.
fn is_like_headers(column: &[u8]) -> bool {
    let is_of_name = |byte: &&u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    let length = column.iter().take_while(is_of_name).count();
    length > 0 && column.get(length) == Some(&b':')
}

pub(super) fn console_consumer_candidate(
    start: &InputHead,
    fields: &ReadOptions,
) -> Result<CandidateFormat, Error> {
    let format = InputFormat::ConsoleConsumer;
    let lines = start.text().split_inclusive(|byte| *byte == b'\n');
    let first = lines.clone().take(MOST_LINES).position(console_consumer::is_record_line);
    let before =
        first.unwrap_or_else(|| lines.clone().take_while(|line| is_tool_message(line)).count());
    let skipped = lines.take(before).map(<[u8]>::len).sum();
    let console = ConsoleConsumerParser::new(start.lines().skip(before), fields);
    let mut slots = vec![KEY_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT];
    slots.extend(console.has_partitions().then_some(PARTITION_SLOT));
    let has = |by: &LabelSource| matches!(by, LabelSource::Header(_) | LabelSource::Hour);
    let tool = (&dump_tools::CONSOLE_CONSUMER, slots.as_slice());
    let is_known = start.lines().take(before).all(is_tool_message);
    let from = if is_known { String::new() } else { format!(", from line {}", before + 1) };
    let what = format!("the output of kafka-console-consumer{from}");
    let layout = FieldMapping::for_fixed_format(&start.name, format.name(), tool, fields, has)?;
    Ok(CandidateFormat {
        is_expected: is_known,
        preamble_bytes: skipped,
        ..CandidateFormat::new(format, what, layout, move || console.clone())
    })
}

pub(super) fn dump_log_candidate(
    start: &InputHead,
    fields: &ReadOptions,
) -> Result<CandidateFormat, Error> {
    let (format, key_format) = (InputFormat::DumpLog, fields.key_format);
    let has = |by: &LabelSource| matches!(by, LabelSource::ProducerId | LabelSource::Hour);
    let tool = (
        &dump_tools::DUMP_LOG,
        [KEY_SLOT, PARTITION_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT].as_slice(),
    );
    let layout = FieldMapping::for_fixed_format(&start.name, format.name(), tool, fields, has)?;
    let what = "the output of kafka-dump-log".into();
    Ok(CandidateFormat::new(format, what, layout, move || DumpLogParser::new(key_format)))
}
