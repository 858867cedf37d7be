//! The one step that finds how to read an input, from a sample at its start.
//!
//! It lists the possible readings. One may be given: by the options, by the names of fields, or by the
//! format of a known tool. The others are guesses, and `selection` decides among them all. If it cannot,
//! `hints` finds the options that would.

mod candidate_format;
mod candidates;
mod columns;
mod delimited;
mod headerless;
mod hints;
mod json;
mod key_encodings;
pub(super) mod key_list;
mod labelled_lines;
mod line_format;
mod mixed_encodings;
mod named_fields;
mod printed_table;
mod sample;
mod selection;
mod suggested_flags;
mod tool_output;

use copartition_analysis::Error;

pub(super) use self::candidate_format::CandidateFormat;
use self::candidate_format::{Candidates, Fallback};
use self::hints::HintFinder;
use self::key_list::KeyListGuard;
use self::sample::RecordSample;
use self::selection::Selection;
use super::dump_tools::DUMP_HINT;
use super::input_format::InputFormat;
use super::input_head::InputHead;
use super::read_options::{ReadOptions, ReadPurpose};
use super::row::{KEY_SLOT, PARTITION_SLOT};

/// Finds the records of an input; `None` if each line is a key.
pub(super) fn detect_format(
    start: &mut InputHead,
    given: Option<InputFormat>,
    fields: &ReadOptions,
) -> Result<Option<CandidateFormat>, Error> {
    let format = given.or_else(|| InputFormat::from_file_name(&start.name));
    if format == Some(InputFormat::Lines) && fields.line_format.is_none() {
        return Ok(None);
    }
    if !start.may_block() && !is_first_line_enough(start, given, fields) {
        start.wait_for_more()?;
    }
    if given.is_none() && fields.line_format.is_none() {
        key_list::reject_binary_formats(start)?;
    }
    let mut reading = match decide(start, given, fields)? {
        Selection::Chosen(reading) => *reading,
        // A program that waits for the answer to its line has sent a key, whatever that looks like.
        Selection::Undecided(Fallback::KeyList, _) if !start.may_block() => {
            start.wrap_rest(|rest| Box::new(KeyListGuard::new(rest)));
            return Ok(None);
        }
        Selection::Undecided(Fallback::KeyList, _) => {
            return check_key_list(HintFinder {
                head: start,
                explicit_format: given,
                options: fields,
            })
            .map(|()| None);
        }
        Selection::Undecided(otherwise, guesses) => {
            return Err(HintFinder { head: start, explicit_format: given, options: fields }
                .undetected_format_error(otherwise, &guesses));
        }
    };
    reading.is_expected |= fields.line_format.is_some() || given == Some(InputFormat::DumpLog);
    Ok(Some(reading))
}

/// Returns the way out for a record without a partition.
pub(super) fn partition_hint(
    start: &mut InputHead,
    given: Option<InputFormat>,
    reading: &CandidateFormat,
) -> String {
    let (layout, fields) = (&reading.mapping, &reading.mapping.options);
    if reading.format == InputFormat::DumpLog {
        return "; dump the files with their folders, such as orders-3/0.log".into();
    }
    let mut way_out = None;
    if fields.purpose == ReadPurpose::KeysAndPartitions && !layout.has_slot(PARTITION_SLOT) {
        let all = candidates::list_candidates(start, given, fields)
            .map(|it| it.formats)
            .unwrap_or_default();
        let with_key =
            all.iter().filter(|it| it.mapping.field_name(KEY_SLOT) == layout.field_name(KEY_SLOT));
        let guesses: Vec<_> =
            with_key.flat_map(|it| selection::sample_candidate(it, start)).collect();
        way_out = HintFinder { head: start, explicit_format: given, options: fields }
            .suggest_flags(&guesses);
    }
    let other_field =
        way_out.map(|it| format!(". A field with another name may have the partitions. {it}"));
    format!(". {DUMP_HINT}{}", other_field.unwrap_or_default())
}

/// Returns the line that tells what was found, unless the options or the file's name say it all. The output
/// of `kcat -J` and of the console consumer needs none.
pub(super) fn detection_note(
    start: &InputHead,
    reading: Option<&CandidateFormat>,
) -> Option<String> {
    let mut told: Vec<String> = start.applied_decoders.iter().map(ToString::to_string).collect();
    let mut is_known = told.is_empty();
    let mut what = "one key per line";
    if let Some(reading @ CandidateFormat { format, mapping: layout, .. }) = reading {
        let is_plain = matches!(format, InputFormat::Csv | InputFormat::Tsv | InputFormat::Ndjson);
        let fields = layout.describe_detected_fields();
        told.extend(
            (is_plain && !fields.is_empty()).then(|| format!("fields: {}", fields.join(", "))),
        );
        told.extend(layout.has_padded_keys.then(|| "keys without the spaces around them".into()));
        told.extend(layout.key_encoding.description().filter(|_| layout.may_guess_key_encoding()));
        let order = layout.date_order.filter(|_| layout.options.date_order.is_none());
        told.extend(order.map(|order| format!("--date-order {}", order.name())));
        told.extend(
            reading
                .confirming_fit
                .as_ref()
                .map(|fit| format!("read so because {}", selection::describe_fit(fit))),
        );
        is_known = reading.is_expected && told.is_empty();
        what = &reading.description;
    }
    told.insert(0, format!("{}: read as {what}", start.name));
    (!is_known && !start.text().is_empty()).then(|| told.join("; "))
}

/// Whether the first line of a pipe leaves only one reading, so that it can be answered at once. What has
/// come after that line is not looked at: the pipe's speed must not decide.
fn is_first_line_enough(
    start: &mut InputHead,
    given: Option<InputFormat>,
    fields: &ReadOptions,
) -> bool {
    start.keep_first_line();
    match candidates::list_candidates(start, given, fields) {
        Ok(Candidates { formats: all, fallback: Fallback::KeyList }) => {
            let is_key = start.lines().next().is_some_and(key_list::is_plain_key);
            all.is_empty()
                && is_key
                && key_list::reject_documents(start, fields).is_ok()
                && key_list::find_record_evidence(start).is_none()
        }
        Ok(readings) => selection::is_unambiguous(start, &readings),
        Err(_) => false,
    }
}

/// Decides among the readings. Null keys prove nothing, so the sample grows while it has few other keys.
fn decide(
    start: &mut InputHead,
    given: Option<InputFormat>,
    fields: &ReadOptions,
) -> Result<Selection, Error> {
    loop {
        let readings = candidates::list_candidates(start, given, fields)?;
        let decision = selection::select_candidate(start, readings);
        if start.is_entire_input || !start.may_block() || start.text().len() >= sample::TARGET_BYTES
        {
            return Ok(decision);
        }
        let lacks_keys =
            |it: &CandidateFormat| RecordSample::from_candidate(it, start).has_too_few_keys();
        let needs_more = match &decision {
            Selection::Chosen(reading) => {
                reading.mapping.may_guess_key_encoding() && lacks_keys(reading)
            }
            Selection::Undecided(_, guesses) => guesses.iter().any(|it| lacks_keys(&it.candidate)),
        };
        if !(needs_more && start.grow()?) {
            return Ok(decision);
        }
    }
}

/// Refuses an input that has no reading, if it is no list of keys either.
fn check_key_list(mut hints: HintFinder<'_>) -> Result<(), Error> {
    let (start, fields) = (&*hints.head, hints.options);
    key_list::reject_documents(start, fields)?;
    let Some(sign) = key_list::disqualifying_record_evidence(start, fields) else { return Ok(()) };
    if fields.purpose == ReadPurpose::KeysAndPartitions {
        return Err(Error::in_source(&start.name, key_list::missing_field_error(start, fields)));
    }
    let formats = headerless::key_only_line_formats(start).into_iter().chain(sign.line_format);
    let guesses =
        formats.filter_map(|format| line_format::guess_from_line_format(start, fields, &format));
    let guesses: Vec<_> = guesses.flat_map(|it| selection::sample_candidate(&it, start)).collect();
    let why = Error::new(format_args!(
        "lines with {} cannot be read as one key per line",
        sign.description
    ));
    let why = match hints.suggest_flags(&guesses) {
        None => why.with_hint(&format!(". {DUMP_HINT}")),
        way_out => hints::with_flags_hint(why, way_out),
    };
    let why = why.with_hint(key_list::INPUT_LINES_HINT);
    Err(Error::in_source(&hints.head.name, why))
}
