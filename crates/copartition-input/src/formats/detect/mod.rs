//! The one step that finds how to read an input, from a sample at its start.
//!
//! It lists the possible readings. One may be given: by the options, by the names of fields, or by the
//! format of a known tool. The others are guesses, and `proof` decides among them all. If it cannot,
//! `hints` finds the options that would.

mod borders;
mod candidates;
mod columns;
mod headerless;
mod hints;
mod json;
pub(super) mod key_list;
mod labelled;
mod mixed;
mod named;
mod options;
mod printed;
mod proof;
mod reading;
mod sample;
mod spellings;
mod table;

use copartition_analysis::Error;

use self::hints::Hints;
use self::key_list::AfterFirstKey;
use self::proof::Decision;
pub(super) use self::reading::Reading;
use self::reading::{Otherwise, Readings};
use self::sample::Sample;
use super::cell::{KEY, PARTITION};
use super::encoding::Start;
use super::fields::{Fields, Purpose};
use super::format::InputFormat;
use super::tools::HOW_TO_DUMP;

/// Finds the records of an input; `None` if each line is a key.
pub(super) fn records(
    start: &mut Start,
    given: Option<InputFormat>,
    fields: &Fields,
) -> Result<Option<Reading>, Error> {
    let format = given.or_else(|| InputFormat::of_file(&start.name));
    if format == Some(InputFormat::Lines) && fields.line_format.is_none() {
        return Ok(None);
    }
    if !start.may_wait() && !is_first_line_enough(start, given, fields) {
        start.wait()?;
    }
    if given.is_none() && fields.line_format.is_none() {
        key_list::refuse_binary_formats(start)?;
    }
    let mut reading = match decide(start, given, fields)? {
        Decision::Chosen(reading) => *reading,
        // A program that waits for the answer to its line has sent a key, whatever that looks like.
        Decision::Open(Otherwise::KeyList, _) if !start.may_wait() => {
            start.wrap_rest(|rest| Box::new(AfterFirstKey::new(rest)));
            return Ok(None);
        }
        Decision::Open(Otherwise::KeyList, _) => {
            return check_key_list(Hints { start, given, fields }).map(|()| None);
        }
        Decision::Open(otherwise, guesses) => {
            return Err(Hints { start, given, fields }.refusal(otherwise, &guesses));
        }
    };
    reading.is_known |= fields.line_format.is_some() || given == Some(InputFormat::DumpLog);
    Ok(Some(reading))
}

/// Returns the way out for a record without a partition.
pub(super) fn partition_hint(
    start: &mut Start,
    given: Option<InputFormat>,
    reading: &Reading,
) -> String {
    let (layout, fields) = (&reading.layout, &reading.layout.fields);
    if reading.format == InputFormat::DumpLog {
        return "; dump the files with their folders, such as orders-3/0.log".into();
    }
    let mut way_out = None;
    if fields.purpose == Purpose::Partitions && !layout.has(PARTITION) {
        let all = candidates::list(start, given, fields).map(|it| it.all).unwrap_or_default();
        let with_key = all.iter().filter(|it| it.layout.name(KEY) == layout.name(KEY));
        let guesses: Vec<_> = with_key.flat_map(|it| proof::spell(it, start)).collect();
        way_out = Hints { start, given, fields }.way_out(&guesses);
    }
    let other_field =
        way_out.map(|it| format!(". A field with another name may have the partitions. {it}"));
    format!(". {HOW_TO_DUMP}{}", other_field.unwrap_or_default())
}

/// Returns the line that tells what was found, unless the options or the file's name say it all. The output
/// of `kcat -J` and of the console consumer needs none.
pub(super) fn note(start: &Start, reading: Option<&Reading>) -> Option<String> {
    let mut told: Vec<String> = start.found.iter().map(ToString::to_string).collect();
    let mut is_known = told.is_empty();
    let mut what = "one key per line";
    if let Some(reading @ Reading { format, layout, .. }) = reading {
        let is_plain = matches!(format, InputFormat::Csv | InputFormat::Tsv | InputFormat::Ndjson);
        let fields = layout.told();
        told.extend(
            (is_plain && !fields.is_empty()).then(|| format!("fields: {}", fields.join(", "))),
        );
        told.extend(layout.is_padded.then(|| "keys without the spaces around them".into()));
        told.extend(layout.text.told().filter(|_| layout.may_guess_text()));
        let order = layout.date_order.filter(|_| layout.fields.date_order.is_none());
        told.extend(order.map(|order| format!("--date-order {}", order.name())));
        told.extend(
            reading.proof.as_ref().map(|fit| format!("read so because {}", proof::told(fit))),
        );
        is_known = reading.is_known && told.is_empty();
        what = &reading.what;
    }
    told.insert(0, format!("{}: read as {what}", start.name));
    (!is_known && !start.text().is_empty()).then(|| told.join("; "))
}

/// Whether the first line of a pipe leaves only one reading, so that it can be answered at once. What has
/// come after that line is not looked at: the pipe's speed must not decide.
fn is_first_line_enough(start: &mut Start, given: Option<InputFormat>, fields: &Fields) -> bool {
    start.keep_first_line();
    match candidates::list(start, given, fields) {
        Ok(Readings { all, otherwise: Otherwise::KeyList }) => {
            let is_key = start.lines().next().is_some_and(key_list::is_plain_key);
            all.is_empty()
                && is_key
                && key_list::refuse_documents(start, fields).is_ok()
                && key_list::sign_of_records(start).is_none()
        }
        Ok(readings) => proof::is_settled(start, &readings),
        Err(_) => false,
    }
}

/// Decides among the readings. Null keys prove nothing, so the sample grows while it has few other keys.
fn decide(
    start: &mut Start,
    given: Option<InputFormat>,
    fields: &Fields,
) -> Result<Decision, Error> {
    loop {
        let readings = candidates::list(start, given, fields)?;
        let decision = proof::decide(start, readings);
        if start.is_whole || !start.may_wait() || start.text().len() >= sample::ENOUGH_BYTES {
            return Ok(decision);
        }
        let lacks_keys = |it: &Reading| Sample::of(it, start).lacks_keys();
        let needs_more = match &decision {
            Decision::Chosen(reading) => reading.layout.may_guess_text() && lacks_keys(reading),
            Decision::Open(_, guesses) => guesses.iter().any(|it| lacks_keys(&it.reading)),
        };
        if !(needs_more && start.grow()?) {
            return Ok(decision);
        }
    }
}

/// Refuses an input that has no reading, if it is no list of keys either.
fn check_key_list(mut hints: Hints<'_>) -> Result<(), Error> {
    let (start, fields) = (&*hints.start, hints.fields);
    key_list::refuse_documents(start, fields)?;
    let Some(sign) = key_list::refused_sign(start, fields) else { return Ok(()) };
    if fields.purpose == Purpose::Partitions {
        return Err(Error::of(&start.name, key_list::lack(start, fields)));
    }
    let formats = headerless::formats_of_keys(start).into_iter().chain(sign.format);
    let guesses = formats.filter_map(|format| printed::guess_of_format(start, fields, &format));
    let guesses: Vec<_> = guesses.flat_map(|it| proof::spell(&it, start)).collect();
    let why =
        Error::asked(format_args!("lines with {} cannot be read as one key per line", sign.what));
    let why = match hints.way_out(&guesses) {
        None => why.with_hint(&format!(". {HOW_TO_DUMP}")),
        way_out => hints::with_way_out(why, way_out),
    };
    let why = why.with_hint(key_list::OR_LINES);
    Err(Error::of(&hints.start.name, why))
}
