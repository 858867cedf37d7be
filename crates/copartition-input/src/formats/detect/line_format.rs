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

/// Creates the declared candidate for lines in a `kcat -f` format.
pub(super) fn candidate_from_line_format(
    head: &InputHead,
    options: &ReadOptions,
    format: &str,
) -> Result<CandidateFormat, Error> {
    let parser =
        LineFormatParser::new(format).map_err(Error::new)?.with_log_detection(head.lines());
    let has_key_size = parser.has_slot(KEY_SIZE_SLOT);
    let description = format!("lines in the format of kcat -f '{format}'");
    let tool = if format.contains("b'%k'") {
        &dump_tools::PYTHON_FORMAT
    } else {
        &dump_tools::KCAT_FORMAT
    };

    let mut candidate = candidate_from_parser(head, options, (tool, description), parser)?;
    candidate.mapping.has_nulls_as_text = true;
    // The key's size (`%K`) shows which keys are null. Without it, null tokens (texts such as
    // `NULL`) must do that.
    if !has_key_size {
        candidate.mapping.use_default_null_tokens();
    }
    Ok(candidate)
}

/// Creates a guessed candidate for lines in a `kcat -f` format. Returns `None` if the format is
/// invalid or conflicts with the options.
pub(super) fn guess_from_line_format(
    head: &InputHead,
    options: &ReadOptions,
    format: &str,
) -> Option<CandidateFormat> {
    let mut candidate = candidate_from_line_format(head, options, format).ok()?;
    candidate.mapping.is_topic_guessed = true;
    Some(candidate.into_guess(SuggestedFlags::from_line_format(format)))
}

/// Creates the candidate that reads lines with `parser`, as the output of `tool`.
pub(super) fn candidate_from_parser(
    head: &InputHead,
    options: &ReadOptions,
    (tool, description): (&'static DumpTool, String),
    parser: LineFormatParser,
) -> Result<CandidateFormat, Error> {
    let slots = [
        KEY_SLOT,
        KEY_SIZE_SLOT,
        PARTITION_SLOT,
        OFFSET_SLOT,
        TIMESTAMP_SLOT,
        VALUE_SLOT,
        TOPIC_SLOT,
    ];
    let slots: Vec<_> = slots.into_iter().filter(|slot| parser.has_slot(*slot)).collect();
    let supports_label =
        |source: &LabelSource| *source == LabelSource::Hour && parser.has_slot(TIMESTAMP_SLOT);
    let mapping = FieldMapping::for_fixed_format(
        &head.name,
        tool.id.name(),
        (tool, &slots),
        options,
        supports_label,
    )?;

    if let Some(binary_parser) = BinaryLineParser::detect(&parser, head.text()) {
        return Ok(CandidateFormat::new(InputFormat::Lines, description, mapping, move || {
            binary_parser.clone()
        }));
    }
    Ok(CandidateFormat::new(InputFormat::Lines, description, mapping, move || parser.clone()))
}
