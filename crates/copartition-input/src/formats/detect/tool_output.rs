//! Recognizes the line-based output of known dump tools, and creates its candidate formats.
//!
//! kafka-console-consumer and kafka-dump-log have parsers of their own. The other tools are
//! described by the line formats in [`KNOWN_TOOLS`].

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::LabelSource;

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::line_format::candidate_from_parser;
use super::sample::RecordSample;
use super::{columns, headerless, selection};
use crate::formats::console_consumer::{self, ConsoleConsumerParser};
use crate::formats::dump_log::DumpLogParser;
use crate::formats::dump_tools::{self, KNOWN_TOOLS, OutputShape, ToolId, is_tool_message};
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::LineFormatParser;
use crate::formats::read_options::ReadOptions;
use crate::formats::row::{KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, VALUE_SLOT};

/// Maximum number of lines that are searched for the first record. Tools may log before it.
const MAX_LINES_BEFORE_RECORDS: usize = 100;

/// Returns the candidates for the output of a known tool, or `None` if no tool is recognized.
pub(super) fn find_candidates(
    head: &InputHead,
    options: &ReadOptions,
) -> Result<Option<Candidates>, Error> {
    let mut has_option_message = false;
    for (index, line) in head.lines().take(MAX_LINES_BEFORE_RECORDS).enumerate() {
        if index == 0 && line.starts_with(b"Dumping ") && line.ends_with(b".log") {
            return Ok(Some(dump_log_candidate(head, options)?.into()));
        }

        // The console consumer may start with a message such as `Option --property is deprecated`.
        // After that, a line with a tab is one of its records, even without a label like
        // `Partition:`.
        if console_consumer::is_record_line(line)
            || (has_option_message && !is_tool_message(line) && line.contains(&b'\t'))
        {
            return Ok(Some(list_console_consumer_candidates(head, options)?));
        }
        has_option_message |= line.starts_with(b"Option --") && is_tool_message(line);

        if let Some(candidate) = match_known_tool(head, options, line)? {
            return Ok(Some(candidate.into()));
        }
    }
    Ok(None)
}

/// Returns the candidate for the first known tool whose marker text and line format match `line`.
fn match_known_tool(
    head: &InputHead,
    options: &ReadOptions,
    line: &[u8],
) -> Result<Option<CandidateFormat>, Error> {
    for tool in &KNOWN_TOOLS {
        let OutputShape::Lines(formats, marker) = tool.output_shape else { continue };
        if memmem::find(line, marker.as_bytes()).is_none() {
            continue;
        }
        let mut parsers = formats.iter().filter_map(|format| LineFormatParser::new(format).ok());
        // The line number 0 does not matter, because the row is discarded.
        let Some(mut parser) = parsers.find(|parser| parser.split(line, 0).is_some()) else {
            continue;
        };

        if tool.id == ToolId::KsqlDb {
            parser = parser.with_ksql_keys(!options.has_key_format() && !options.exact_bytes);
        }
        let description = format!("the output of {}", tool.id.name());
        let parser = parser.with_marker(marker);
        return candidate_from_parser(head, options, (tool, description), parser).map(Some);
    }
    Ok(None)
}

/// Returns the candidates for the console consumer's output, with guesses if the key is ambiguous.
///
/// The console consumer labels neither record headers nor keys. So a key such as `acme:42` looks
/// like a header, and headers look like the key if keys were not printed.
fn list_console_consumer_candidates(
    head: &InputHead,
    options: &ReadOptions,
) -> Result<Candidates, Error> {
    let mut candidate = console_consumer_candidate(head, options)?;
    if let Some(candidates) = candidates_without_values(head, &candidate) {
        return Ok(candidates);
    }

    let records = || head.lines().filter(|line| console_consumer::is_record_line(line));
    let is_ambiguous = records().all(|line| {
        console_consumer::first_unlabelled_column(line).is_some_and(looks_like_headers)
    });
    if !is_ambiguous || !candidate.mapping.has_slot(PARTITION_SLOT) || options.key_field.is_some() {
        return Ok(candidate.into());
    }

    let sample = RecordSample::from_candidate(&candidate, head);
    let mut fallback = Fallback::Unconfirmed;
    if sample.key_cells().all(|key| key.text().is_some_and(|text| looks_like_headers(&text))) {
        candidate.basis = CandidateBasis::Guessed;
        candidate.has_unambiguous_fields = true;
        fallback = Fallback::Error(selection::ambiguous_dump_error(
            head,
            &format!(
                "the key column looks like record headers, and no known partitioner explains the \
                 partitions with it as the key. {}; or add --input console-consumer if these are \
                 the keys",
                dump_tools::DUMP_HINT
            ),
        ));
    }
    let formats = [candidate].into_iter().chain(guess_tab_separated(head, options)).collect();
    Ok(Candidates { formats, fallback })
}

/// Returns guesses for console consumer lines that have either a key or a value, but not both.
/// Returns `None` if `candidate` can read the first record, or if the lines have no partitions.
pub(super) fn candidates_without_values(
    head: &InputHead,
    candidate: &CandidateFormat,
) -> Option<Candidates> {
    let sample = RecordSample::from_candidate(candidate, head);
    if sample.len() > 0 || !sample.is_malformed || !candidate.mapping.has_slot(PARTITION_SLOT) {
        return None;
    }

    let fallback = Fallback::CannotTell(
        "the console consumer printed either keys or values, and no known partitioner explains \
         the partitions if they are keys. If they are values, run the consumer again with \
         --property print.key=true. If they are keys, a line format is needed",
    );
    let formats = guess_tab_separated(head, &candidate.mapping.options);
    (!formats.is_empty()).then_some(Candidates { formats, fallback })
}

/// Returns the guesses that read the lines as unnamed tab-separated columns.
fn guess_tab_separated(head: &InputHead, options: &ReadOptions) -> Vec<CandidateFormat> {
    let mut splits = columns::find_splits(head);
    splits.retain(columns::ColumnSplit::is_tab_separated);
    // `false` says that no flag or file name declares a table.
    headerless::guess_candidates(head, options, &splits, false)
}

/// Returns whether a column starts like a printed record header: `trace-id:7` does, and `user-1`
/// does not.
fn looks_like_headers(column: &[u8]) -> bool {
    let is_name_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    let name_length = column.iter().take_while(is_name_byte).count();
    name_length > 0 && column.get(name_length) == Some(&b':')
}

/// Creates the declared candidate for the output of kafka-console-consumer.
pub(super) fn console_consumer_candidate(
    head: &InputHead,
    options: &ReadOptions,
) -> Result<CandidateFormat, Error> {
    let format = InputFormat::ConsoleConsumer;
    let lines = head.text().split_inclusive(|byte| *byte == b'\n');
    let first_record =
        lines.clone().take(MAX_LINES_BEFORE_RECORDS).position(console_consumer::is_record_line);
    let preamble_lines = first_record
        .unwrap_or_else(|| lines.clone().take_while(|line| is_tool_message(line)).count());
    let preamble_bytes = lines.take(preamble_lines).map(<[u8]>::len).sum();
    let parser = ConsoleConsumerParser::new(head.lines().skip(preamble_lines), options);

    let mut slots = vec![KEY_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT];
    if parser.has_partitions() {
        slots.push(PARTITION_SLOT);
    }
    let supports_label =
        |source: &LabelSource| matches!(source, LabelSource::Header(_) | LabelSource::Hour);
    let tool = (&dump_tools::CONSOLE_CONSUMER, slots.as_slice());
    let mapping =
        FieldMapping::for_fixed_format(&head.name, format.name(), tool, options, supports_label)?;

    // If unknown text is skipped before the first record, the detection note must say so.
    let is_expected = head.lines().take(preamble_lines).all(is_tool_message);
    let first_line_suffix =
        if is_expected { String::new() } else { format!(", from line {}", preamble_lines + 1) };
    let description = format!("the output of kafka-console-consumer{first_line_suffix}");
    Ok(CandidateFormat {
        is_expected,
        preamble_bytes,
        ..CandidateFormat::new(format, description, mapping, move || parser.clone())
    })
}

/// Creates the declared candidate for the output of kafka-dump-log.
pub(super) fn dump_log_candidate(
    head: &InputHead,
    options: &ReadOptions,
) -> Result<CandidateFormat, Error> {
    let (format, key_format) = (InputFormat::DumpLog, options.key_format);
    let supports_label =
        |source: &LabelSource| matches!(source, LabelSource::ProducerId | LabelSource::Hour);
    let tool = (
        &dump_tools::DUMP_LOG,
        [KEY_SLOT, PARTITION_SLOT, OFFSET_SLOT, TIMESTAMP_SLOT, VALUE_SLOT].as_slice(),
    );
    let mapping =
        FieldMapping::for_fixed_format(&head.name, format.name(), tool, options, supports_label)?;
    let description = "the output of kafka-dump-log".into();
    Ok(CandidateFormat::new(format, description, mapping, move || DumpLogParser::new(key_format)))
}
