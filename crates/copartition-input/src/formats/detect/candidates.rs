//! Lists the possible readings of an input.

use copartition_analysis::Error;

use super::reading::{Basis, Otherwise, Reading, Readings};
use super::table::{self, Header};
use super::{borders, columns, headerless, json, key_list, labelled, printed, sample};
use crate::formats::container::shown;
use crate::formats::encoding::Start;
use crate::formats::fields::{Fields, Purpose};
use crate::formats::format::InputFormat;
use crate::formats::tools::is_notice;

/// Lists the possible readings. An option always wins, and the file's name decides only where the content
/// does not.
pub(super) fn list(
    start: &mut Start,
    given: Option<InputFormat>,
    fields: &Fields,
) -> Result<Readings, Error> {
    use InputFormat::{ConsoleConsumer, Csv, DumpLog, Kcat, Ndjson, Parquet, Tsv};
    let format = given.or_else(|| InputFormat::of_file(&start.name));
    if format == Some(Parquet) && fields.line_format.is_none() {
        let why = "parquet must be a file that is not compressed, got a stream";
        return Err(Error::of(&start.name, why));
    }
    let lines = start.text().split_inclusive(|byte| *byte == b'\n');
    let notices = lines.take_while(|line| is_notice(line)).map(<[u8]>::len).sum();
    let may_be_json = match given {
        _ if fields.line_format.is_some() => false,
        Some(given) => matches!(given, Ndjson | Kcat),
        None => json::is_json(start.text().get(notices..).unwrap_or_default()),
    };
    let is_sure = matches!(format, Some(Ndjson | Kcat));
    let may_be_rows = fields.line_format.is_none() && (is_sure || given.is_none());
    if may_be_rows && let Some(readings) = json::of_rows(start, fields, is_sure) {
        return Ok(readings);
    }
    if may_be_json && let Some(mut readings) = json::readings(start, notices, fields, is_sure)? {
        // A log in JSON may have the key and the partition inside its messages.
        if given.is_none()
            && fields.key.is_none()
            && readings.all.iter().all(|it| it.basis != Basis::Given)
        {
            readings.all.extend(labelled::readings(start, fields));
        }
        return Ok(readings);
    }
    sample::grow(start, |start| Some(start.lines().take(sample::ENOUGH_RECORDS).count()))?;
    match (&fields.line_format, given) {
        (Some(format), _) => return printed::of_format(start, fields, format).map(Into::into),
        (_, Some(ConsoleConsumer)) => {
            let reading = printed::console_consumer(start, fields)?;
            return Ok(printed::without_values(start, &reading).unwrap_or_else(|| reading.into()));
        }
        (_, Some(DumpLog)) => return printed::dump_log(start, fields).map(Into::into),
        _ => {}
    }
    if given.is_none()
        && let Some(readings) = printed::of_tool(start, fields)?
    {
        return Ok(readings);
    }
    if is_sure && let Some(readings) = json::readings(start, notices, fields, true)? {
        return Ok(readings);
    }
    columns(start, format.filter(|it| matches!(it, Csv | Tsv)), fields)
}

/// Lists the readings as a table, or as lines with fields. `table` is the format that an option or the
/// file's name has.
fn columns(start: &Start, table: Option<InputFormat>, fields: &Fields) -> Result<Readings, Error> {
    let separator = if table == Some(InputFormat::Tsv) { b'\t' } else { b',' };
    let needs_table = table.is_some() || fields.key.is_some();
    if key_list::is_vertical_table(start) {
        return Ok(Readings { all: Vec::new(), otherwise: Otherwise::KeyList });
    }
    let header = Header::find(start, separator, fields);
    let named = header.as_ref().filter(|it| it.has_key && (needs_table || it.columns() > 1));
    if let Some(readings) = borders::readings(start, fields, named.map(Header::line)) {
        return Ok(readings);
    }
    if let Some(header) = named {
        return Ok(header.readings(start, fields, table));
    }
    let columns = columns::split(start);
    if let Some(reading) = headerless::numbered(start, fields, &columns)? {
        return Ok(reading.into());
    }
    let mut all = Vec::new();
    let mut has_records = needs_table || fields.purpose == Purpose::Partitions;
    if fields.key.is_none() {
        all = labelled::readings(start, fields);
        // A command that prints each key shows what it has read, so it needs a surer sign.
        let is_log = !all.is_empty() && key_list::has_spaces(start);
        has_records |= match fields.purpose {
            Purpose::EachKey => is_log && start.may_wait(),
            _ => is_log || columns.iter().any(|it| it.has_offsets(fields)),
        };
        // Labels show more than columns do, so only their formats are offered.
        let has_labels = !all.is_empty();
        let offered = |it: Reading| match has_labels {
            true => Reading { options: None, is_only_pair: false, ..it },
            false => it,
        };
        all.extend(
            headerless::readings(start, fields, &columns, needs_table).into_iter().map(offered),
        );
    }
    if !all.is_empty() {
        has_records = has_records || key_list::refused_sign(start, fields).is_some();
        let otherwise = if has_records { Otherwise::UNPROVED } else { Otherwise::KeyList };
        return Ok(Readings { all, otherwise });
    }
    if needs_table && let Some(reading) = table::without_rows(start, separator, fields)? {
        return Ok(reading.into());
    }
    match header {
        Some(it) if needs_table || it.has_partition() && it.columns() > 1 => {
            Ok(it.readings(start, fields, table))
        }
        Some(it) if has_records && it.columns() > 1 => {
            Ok(Readings { otherwise: Otherwise::KeyList, ..it.readings(start, fields, table) })
        }
        _ if needs_table && fields.key.is_none() && fields.purpose == Purpose::Partitions => {
            Err(Error::of(&start.name, key_list::lack(start, fields)))
        }
        _ if needs_table => {
            let why = "first row must be a header (name columns without one by their numbers, such as \
                 --key-field 1; or use --input lines if each line is a key)";
            Err(Error::at(
                &start.name,
                1,
                Error::got(why, shown(start.lines().next().unwrap_or_default())),
            ))
        }
        _ => Ok(Readings { all, otherwise: Otherwise::KeyList }),
    }
}
