//! Creates the candidate format for lines that follow a format of `kcat -f`, such as `%p\t%k`.
//!
//! The line format may come from `--line-format`, from a known dump tool, or from a guess.

use copartition_analysis::Error;
use copartition_analysis::records::LabelSource;

use super::candidate_format::CandidateFormat;
use super::suggested_flags::SuggestedFlags;
use crate::formats::binary_lines::BinaryLineParser;
use crate::formats::dump_tools::{self, DumpTool};
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::LineFormatParser;
use crate::formats::read_options::ReadOptions;
use crate::formats::row::{
    KEY_SIZE_SLOT, KEY_SLOT, OFFSET_SLOT, PARTITION_SLOT, TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT,
};

/// Reads lines of a format of `kcat -f`.
pub(super) fn candidate_from_line_format(
    start: &InputHead,
    fields: &ReadOptions,
    format: &str,
) -> Result<CandidateFormat, Error> {
    let template =
        LineFormatParser::new(format).map_err(Error::new)?.with_log_detection(start.lines());
    let has_null = template.has_slot(KEY_SIZE_SLOT);
    let what = format!("lines like those of kcat -f '{format}'");
    let tool = if format.contains("b'%k'") {
        &dump_tools::PYTHON_FORMAT
    } else {
        &dump_tools::KCAT_FORMAT
    };
    let mut found = candidate_from_parser(start, fields, (tool, what), template)?;
    if !has_null {
        found.mapping.use_default_null_tokens();
    }
    Ok(found)
}

/// The same for a guessed format; `None` if the options do not fit it.
pub(super) fn guess_from_line_format(
    start: &InputHead,
    fields: &ReadOptions,
    format: &str,
) -> Option<CandidateFormat> {
    let mut reading = candidate_from_line_format(start, fields, format).ok()?;
    reading.mapping.is_topic_guessed = true;
    Some(reading.into_guess(SuggestedFlags::from_line_format(format)))
}

/// Creates the candidate that reads lines with a parser of a line format, as the output of `tool`.
pub(super) fn candidate_from_parser(
    start: &InputHead,
    fields: &ReadOptions,
    (tool, what): (&'static DumpTool, String),
    template: LineFormatParser,
) -> Result<CandidateFormat, Error> {
    let slots = [
        KEY_SLOT,
        KEY_SIZE_SLOT,
        PARTITION_SLOT,
        OFFSET_SLOT,
        TIMESTAMP_SLOT,
        VALUE_SLOT,
        TOPIC_SLOT,
    ]
    .into_iter();
    let slots: Vec<_> = slots.filter(|slot| template.has_slot(*slot)).collect();
    let has = |by: &LabelSource| *by == LabelSource::Hour && template.has_slot(TIMESTAMP_SLOT);
    let layout =
        FieldMapping::for_fixed_format(&start.name, tool.name, (tool, &slots), fields, has)?;
    if let Some(lines) = BinaryLineParser::detect(&template, start.text()) {
        return Ok(CandidateFormat::new(InputFormat::Lines, what, layout, move || lines.clone()));
    }
    Ok(CandidateFormat::new(InputFormat::Lines, what, layout, move || template.clone()))
}
