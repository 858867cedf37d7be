//! Lists the possible readings of an input.

use copartition_analysis::Error;

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::delimited::{self, HeaderRow};
use super::{
    columns, headerless, json, key_list, labelled_lines, line_format, printed_table, sample,
    tool_output,
};
use crate::formats::dump_tools::is_tool_message;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::parser::excerpt;
use crate::formats::read_options::{ReadOptions, ReadPurpose};

/// Lists the possible readings. An option always wins, and the file's name decides only where the content
/// does not.
pub(super) fn list_candidates(
    start: &mut InputHead,
    given: Option<InputFormat>,
    fields: &ReadOptions,
) -> Result<Candidates, Error> {
    use InputFormat::{ConsoleConsumer, Csv, DumpLog, Kcat, Ndjson, Parquet, Tsv};
    let format = given.or_else(|| InputFormat::from_file_name(&start.name));
    if format == Some(Parquet) && fields.line_format.is_none() {
        let why = "parquet must be a file that is not compressed, got a stream";
        return Err(Error::in_source(&start.name, why));
    }
    let lines = start.text().split_inclusive(|byte| *byte == b'\n');
    let notices = lines.take_while(|line| is_tool_message(line)).map(<[u8]>::len).sum();
    let may_be_json = match given {
        _ if fields.line_format.is_some() => false,
        Some(given) => matches!(given, Ndjson | Kcat),
        None => json::looks_like_json(start.text().get(notices..).unwrap_or_default()),
    };
    let is_sure = matches!(format, Some(Ndjson | Kcat));
    let may_be_rows = fields.line_format.is_none() && (is_sure || given.is_none());
    if may_be_rows && let Some(readings) = json::find_array_candidates(start, fields, is_sure) {
        return Ok(readings);
    }
    if may_be_json
        && let Some(mut readings) = json::find_object_candidates(start, notices, fields, is_sure)?
    {
        // A log in JSON may have the key and the partition inside its messages.
        if given.is_none()
            && fields.key_field.is_none()
            && readings.formats.iter().all(|it| it.basis != CandidateBasis::Declared)
        {
            readings.formats.extend(labelled_lines::guess_candidates(start, fields));
        }
        return Ok(readings);
    }
    sample::grow_head(start, |start| {
        Some(start.lines().take(sample::TARGET_RECORD_COUNT).count())
    })?;
    match (&fields.line_format, given) {
        (Some(format), _) => {
            return line_format::candidate_from_line_format(start, fields, format).map(Into::into);
        }
        (_, Some(ConsoleConsumer)) => {
            let reading = tool_output::console_consumer_candidate(start, fields)?;
            return Ok(tool_output::candidates_without_values(start, &reading)
                .unwrap_or_else(|| reading.into()));
        }
        (_, Some(DumpLog)) => {
            return tool_output::dump_log_candidate(start, fields).map(Into::into);
        }
        _ => {}
    }
    if given.is_none()
        && let Some(readings) = tool_output::find_candidates(start, fields)?
    {
        return Ok(readings);
    }
    if is_sure && let Some(readings) = json::find_object_candidates(start, notices, fields, true)? {
        return Ok(readings);
    }
    columns(start, format.filter(|it| matches!(it, Csv | Tsv)), fields)
}

/// Lists the readings as a table, or as lines with fields. `table` is the format that an option or the
/// file's name has.
fn columns(
    start: &InputHead,
    table: Option<InputFormat>,
    fields: &ReadOptions,
) -> Result<Candidates, Error> {
    let separator = if table == Some(InputFormat::Tsv) { b'\t' } else { b',' };
    let needs_table = table.is_some() || fields.key_field.is_some();
    if key_list::is_vertical_table(start) {
        return Ok(Candidates { formats: Vec::new(), fallback: Fallback::KeyList });
    }
    let header = HeaderRow::find(start, separator, fields);
    let named = header.as_ref().filter(|it| it.has_key && (needs_table || it.column_count() > 1));
    if let Some(readings) =
        printed_table::find_candidates(start, fields, named.map(HeaderRow::line))
    {
        return Ok(readings);
    }
    if let Some(header) = named {
        return Ok(header.candidates(start, fields, table));
    }
    let columns = columns::find_splits(start);
    if let Some(reading) = headerless::candidate_from_column_numbers(start, fields, &columns)? {
        return Ok(reading.into());
    }
    let mut all = Vec::new();
    let mut has_records = needs_table || fields.purpose == ReadPurpose::KeysAndPartitions;
    if fields.key_field.is_none() {
        all = labelled_lines::guess_candidates(start, fields);
        // A command that prints each key shows what it has read, so it needs a surer sign.
        let is_log = !all.is_empty() && key_list::has_whitespace(start);
        has_records |= match fields.purpose {
            ReadPurpose::EachKey => is_log && start.may_block(),
            _ => is_log || columns.iter().any(|it| it.has_offset_column(fields)),
        };
        // Labels show more than columns do, so only their formats are offered.
        let has_labels = !all.is_empty();
        let offered = |it: CandidateFormat| match has_labels {
            true => CandidateFormat { flags: None, is_only_column_pair: false, ..it },
            false => it,
        };
        all.extend(
            headerless::guess_candidates(start, fields, &columns, needs_table)
                .into_iter()
                .map(offered),
        );
    }
    if !all.is_empty() {
        has_records =
            has_records || key_list::disqualifying_record_evidence(start, fields).is_some();
        let otherwise = if has_records { Fallback::UNCONFIRMED } else { Fallback::KeyList };
        return Ok(Candidates { formats: all, fallback: otherwise });
    }
    if needs_table
        && let Some(reading) = delimited::empty_table_candidate(start, separator, fields)?
    {
        return Ok(reading.into());
    }
    match header {
        Some(it) if needs_table || it.has_partition() && it.column_count() > 1 => {
            Ok(it.candidates(start, fields, table))
        }
        Some(it) if has_records && it.column_count() > 1 => {
            Ok(Candidates { fallback: Fallback::KeyList, ..it.candidates(start, fields, table) })
        }
        _ if needs_table
            && fields.key_field.is_none()
            && fields.purpose == ReadPurpose::KeysAndPartitions =>
        {
            Err(Error::in_source(&start.name, key_list::missing_field_error(start, fields)))
        }
        _ if needs_table => {
            let why = "first row must be a header (name columns without one by their numbers, such as \
                 --key-field 1; or use --input lines if each line is a key)";
            Err(Error::at_line(
                &start.name,
                1,
                Error::invalid_value(why, excerpt(start.lines().next().unwrap_or_default())),
            ))
        }
        _ => Ok(Candidates { formats: all, fallback: Fallback::KeyList }),
    }
}
