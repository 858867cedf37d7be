//! Recognises the lines that tools print.

use memchr::memmem;

use copartition_analysis::Error;
use copartition_analysis::records::LabelSource;

use super::options::Options;
use super::reading::{Basis, Otherwise, Reading, Readings};
use super::sample::Sample;
use super::{columns, headerless, proof};
use crate::formats::binary_lines::BinaryLines;
use crate::formats::cell::{KEY, KEY_SIZE, OFFSET, PARTITION, TIME, TOPIC, VALUE};
use crate::formats::console_consumer::{self, ConsoleConsumer};
use crate::formats::dump_log::DumpLog;
use crate::formats::encoding::Start;
use crate::formats::fields::Fields;
use crate::formats::format::InputFormat;
use crate::formats::layout::Layout;
use crate::formats::template::Template;
use crate::formats::tools::{self, Shape, TOOLS, Tool, is_notice};

/// The first record is looked for in this many lines, since programs log before it.
const MOST_LINES: usize = 100;

/// Finds the output of a known tool.
pub(super) fn of_tool(start: &Start, fields: &Fields) -> Result<Option<Readings>, Error> {
    let mut has_notice = false;
    for (number, line) in start.lines().take(MOST_LINES).enumerate() {
        if number == 0 && line.starts_with(b"Dumping ") && line.ends_with(b".log") {
            return Ok(Some(dump_log(start, fields)?.into()));
        }
        // Only the console consumer prints this notice before a key and a tab.
        if console_consumer::is_record(line)
            || has_notice && !is_notice(line) && line.contains(&b'\t')
        {
            return Ok(Some(of_console_consumer(start, fields)?));
        }
        has_notice |= line.starts_with(b"Option --") && is_notice(line);
        for tool in &TOOLS {
            let Shape::Lines(formats, marker) = tool.shape else { continue };
            let mut templates = formats.iter().filter_map(|format| Template::new(format).ok());
            let is_marked = memmem::find(line, marker.as_bytes()).is_some();
            if is_marked && let Some(template) = templates.find(|it| it.split(line, 0).is_some()) {
                let template = match tool.name {
                    tools::KSQLDB => {
                        template.of_ksql(!fields.has_key_format() && !fields.exact_bytes)
                    }
                    _ => template,
                };
                let what = format!("the output of {}", tool.name);
                let reading =
                    of_template(start, fields, (tool, what), template.with_marker(marker))?;
                return Ok(Some(reading.into()));
            }
        }
    }
    Ok(None)
}

/// The console consumer does not label headers and keys. So a key like `acme:42` looks like a header, and
/// headers look like the key if that was not printed.
fn of_console_consumer(start: &Start, fields: &Fields) -> Result<Readings, Error> {
    let mut reading = console_consumer(start, fields)?;
    if let Some(readings) = without_values(start, &reading) {
        return Ok(readings);
    }
    let records = || start.lines().filter(|line| console_consumer::is_record(line));
    let is_doubtful =
        records().all(|line| console_consumer::first_column(line).is_some_and(is_like_headers));
    if !is_doubtful || !reading.layout.has(PARTITION) || fields.key.is_some() {
        return Ok(reading.into());
    }
    let sample = Sample::of(&reading, start);
    let mut otherwise = Otherwise::UNPROVED;
    if sample.key_cells().all(|key| key.text().is_some_and(|text| is_like_headers(&text))) {
        (reading.basis, reading.is_only_pair) = (Basis::Guessed, true);
        otherwise = Otherwise::Error(proof::cannot_tell(
            start,
            &format!(
                "the key's column looks like headers, and no known partitioner explains it. {}; or add \
                 --input console-consumer if these are the keys",
                tools::HOW_TO_DUMP
            ),
        ));
    }
    let all = [reading].into_iter().chain(between_tabs(start, fields)).collect();
    Ok(Readings { all, otherwise })
}

/// Returns the guesses for lines of the console consumer that have a key or a value, but not both.
pub(super) fn without_values(start: &Start, reading: &Reading) -> Option<Readings> {
    let sample = Sample::of(reading, start);
    if sample.len() > 0 || !sample.is_malformed || !reading.layout.has(PARTITION) {
        return None;
    }
    let otherwise = Otherwise::CannotTell(
        "the console consumer has printed either keys or values, and no known partitioner explains \
         them as keys. If they are values, run it again with --property print.key=true. Otherwise they \
         need a line format",
    );
    let all = between_tabs(start, &reading.layout.fields);
    (!all.is_empty()).then_some(Readings { all, otherwise })
}

fn between_tabs(start: &Start, fields: &Fields) -> Vec<Reading> {
    let mut columns = columns::split(start);
    columns.retain(columns::Columns::has_tabs);
    headerless::readings(start, fields, &columns, false)
}

/// Whether a column starts like `name:value`.
fn is_like_headers(column: &[u8]) -> bool {
    let is_of_name = |byte: &&u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    let length = column.iter().take_while(is_of_name).count();
    length > 0 && column.get(length) == Some(&b':')
}

pub(super) fn console_consumer(start: &Start, fields: &Fields) -> Result<Reading, Error> {
    let format = InputFormat::ConsoleConsumer;
    let lines = start.text().split_inclusive(|byte| *byte == b'\n');
    let first = lines.clone().take(MOST_LINES).position(console_consumer::is_record);
    let before = first.unwrap_or_else(|| lines.clone().take_while(|line| is_notice(line)).count());
    let skipped = lines.take(before).map(<[u8]>::len).sum();
    let console = ConsoleConsumer::new(start.lines().skip(before), fields);
    let mut slots = vec![KEY, OFFSET, TIME, VALUE];
    slots.extend(console.has_partitions().then_some(PARTITION));
    let has = |by: &LabelSource| matches!(by, LabelSource::Header(_) | LabelSource::Hour);
    let tool = (&tools::CONSOLE_CONSUMER, slots.as_slice());
    let is_known = start.lines().take(before).all(is_notice);
    let from = if is_known { String::new() } else { format!(", from line {}", before + 1) };
    let what = format!("the output of kafka-console-consumer{from}");
    let layout = Layout::fixed(&start.name, format.name(), tool, fields, has)?;
    Ok(Reading { is_known, skipped, ..Reading::new(format, what, layout, move || console.clone()) })
}

pub(super) fn dump_log(start: &Start, fields: &Fields) -> Result<Reading, Error> {
    let (format, key_format) = (InputFormat::DumpLog, fields.key_format);
    let has = |by: &LabelSource| matches!(by, LabelSource::ProducerId | LabelSource::Hour);
    let tool = (&tools::DUMP_LOG, [KEY, PARTITION, OFFSET, TIME, VALUE].as_slice());
    let layout = Layout::fixed(&start.name, format.name(), tool, fields, has)?;
    let what = "the output of kafka-dump-log".into();
    Ok(Reading::new(format, what, layout, move || DumpLog::new(key_format)))
}

/// Reads lines of a format of `kcat -f`.
pub(super) fn of_format(start: &Start, fields: &Fields, format: &str) -> Result<Reading, Error> {
    let template = Template::new(format).map_err(Error::asked)?.in_log(start.lines());
    let has_null = template.has(KEY_SIZE);
    let what = format!("lines like those of kcat -f '{format}'");
    let tool = if format.contains("b'%k'") { &tools::PYTHON_FORMAT } else { &tools::KCAT_FORMAT };
    let mut found = of_template(start, fields, (tool, what), template)?;
    if !has_null {
        found.layout.guess_nulls();
    }
    Ok(found)
}

/// The same for a guessed format; `None` if the options do not fit it.
pub(super) fn guess_of_format(start: &Start, fields: &Fields, format: &str) -> Option<Reading> {
    let mut reading = of_format(start, fields, format).ok()?;
    reading.layout.is_topic_guessed = true;
    Some(reading.guessed(Options::of_format(format)))
}

fn of_template(
    start: &Start,
    fields: &Fields,
    (tool, what): (&'static Tool, String),
    template: Template,
) -> Result<Reading, Error> {
    let slots = [KEY, KEY_SIZE, PARTITION, OFFSET, TIME, VALUE, TOPIC].into_iter();
    let slots: Vec<_> = slots.filter(|slot| template.has(*slot)).collect();
    let has = |by: &LabelSource| *by == LabelSource::Hour && template.has(TIME);
    let layout = Layout::fixed(&start.name, tool.name, (tool, &slots), fields, has)?;
    if let Some(lines) = BinaryLines::detect(&template, start.text()) {
        return Ok(Reading::new(InputFormat::Lines, what, layout, move || lines.clone()));
    }
    Ok(Reading::new(InputFormat::Lines, what, layout, move || template.clone()))
}
