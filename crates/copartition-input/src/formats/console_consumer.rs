use std::io::Read;

use copartition_analysis::records::{
    self, Batch, Blocks, By, Labels, LogEntry, Source, json_fields,
};
use copartition_analysis::{Error, whole_number};

use super::fields::{self, Fields, KeyField};
use super::headers::HeaderNames;
use super::lost::LostBytes;

/// The output of kafka-console-consumer with `print.key=true`, and optionally with
/// `print.timestamp`, `print.partition`, `print.offset` and `print.headers`.
///
/// The tool escapes nothing, and prints a null key as the text `null`. With one of the first three
/// optional settings, a line that starts differently continues the value before it. A key with a
/// tab or a line end is cut there, which cannot be detected. (Tested with the output of 2.8.2,
/// 4.1.0 and 4.4.0.)
pub(super) struct ConsoleConsumer {
    name: String,
    blocks: Blocks,
    rows: Rows,
    line: u64,
}

struct Rows {
    fields: Fields,
    labels: Labels,
    headers: HeaderNames,
    /// The columns of each record, detected from the first lines.
    columns: Option<Columns>,
    /// The last record, whose value may continue.
    last: Option<Printed>,
    is_null_said: bool,
    nulls: u64,
    lost: LostBytes,
}

/// Which columns come before the key.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Columns {
    start: Start,
    headers: Headers,
}

/// Whether there are columns that start with a name.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Start {
    timestamp: bool,
    partition: bool,
    offset: bool,
    delivery: bool,
    epoch: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Headers {
    None,
    Printed,
    /// Each of the first records seems to have headers, but this is not certain.
    Perhaps,
}

/// A record whose value may continue.
struct Printed {
    line: u64,
    key: Vec<u8>,
    /// Only kept if a key is made of its fields.
    value: Vec<u8>,
    value_bytes: u64,
    is_null: bool,
    partition: Option<u32>,
    log: LogEntry,
}

const NO_HEADERS: &[u8] = b"NO_HEADERS";
/// The text for a null key and a null value, unless `null.literal` was set.
const NULL: &[u8] = b"null";

impl ConsoleConsumer {
    pub(super) fn new(name: String, input: Box<dyn Read>, fields: &Fields) -> Result<Self, Error> {
        let format = "console-consumer";
        Fields { key: None, ..fields.clone() }.none_named(&name, format)?;
        let labels = Labels::new(fields.by.as_ref(), &name, format, |by| {
            matches!(by, By::Header(_) | By::Hour)
        })?;
        let is_null_said = fields.null_token.is_some();
        let mut fields = fields.clone();
        fields.null_token.get_or_insert_with(|| NULL.to_vec());
        let rows = Rows {
            fields,
            labels,
            headers: HeaderNames::default(),
            columns: None,
            last: None,
            is_null_said,
            nulls: 0,
            lost: LostBytes::default(),
        };
        Ok(Self { name, blocks: Blocks::new(input), rows, line: 0 })
    }
}

impl Source for ConsoleConsumer {
    fn name(&self) -> &str {
        &self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let Self { name, blocks, rows, line } = self;
        let fail = |(line, why): At| Error::at(name, line, why);
        // Several lines are needed to detect the columns.
        let Some(block) = blocks.next(name, *line)? else {
            let is_last = rows.last.is_some();
            rows.end(batch).map_err(fail)?;
            return Ok(is_last);
        };
        let columns = *rows.columns.get_or_insert_with(|| Columns::of(block));
        for text in records::lines(block) {
            *line += 1;
            rows.push(columns, text, *line, batch).map_err(fail)?;
        }
        Ok(true)
    }

    fn labels(&self) -> &[String] {
        self.rows.labels.texts()
    }

    fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        let Rows { columns, nulls, is_null_said, .. } = self.rows;
        if columns.is_some_and(|columns| columns.headers == Headers::Perhaps) {
            warnings.push(format!(
                "{}: the text before the key's column was read as headers (print.headers)",
                self.name
            ));
        }
        if nulls > 0 && !is_null_said {
            warnings.push(format!(
                "{}: keys printed as null, read as null keys; a key with the text null looks the \
                 same (to tell them apart, print with null.literal=X and use --null-token X): \
                 {nulls}",
                self.name
            ));
        }
        warnings.extend(self.rows.lost.warning(&self.name));
        let header = self.rows.headers.warning(&self.name, self.rows.labels.by());
        warnings.extend(header.filter(|_| self.line > 0));
        warnings
    }
}

const WANTED: &str = "line must be a record as kafka-console-consumer prints it with \
                      print.key=true, a tab between its key and its value";
const NO_TAB: &str = ", got no tab";

impl Columns {
    /// Detects the columns from the first lines.
    fn of(block: &[u8]) -> Self {
        let start = Start::of(records::lines(block).next().unwrap_or_default());
        let records =
            records::lines(block).filter_map(|line| start.strip(line, &mut Printed::new(0)));
        let (mut headers, mut all_perhaps) = (Headers::None, true);
        for record in records {
            let (first, rest) = cut(record).unwrap_or_default();
            if first == NO_HEADERS {
                headers = Headers::Printed;
            }
            all_perhaps &= first.contains(&b':') && rest.contains(&b'\t');
        }
        if headers == Headers::None && all_perhaps {
            headers = Headers::Perhaps;
        }
        Self { start, headers }
    }
}

impl Start {
    fn of(line: &[u8]) -> Self {
        let mut start = Self::default();
        let mut rest = line;
        let mut is_next = |names: &[&[u8]]| match cut(rest) {
            Some((column, behind)) if names.iter().any(|name| column.starts_with(name)) => {
                rest = behind;
                true
            }
            _ => false,
        };
        start.timestamp = is_next(&[b"CreateTime:", b"LogAppendTime:", b"NO_TIMESTAMP"]);
        start.partition = is_next(&[b"Partition:"]);
        start.offset = is_next(&[b"Offset:"]);
        start.delivery = is_next(&[b"Delivery:"]);
        start.epoch = is_next(&[b"Epoch:"]);
        start
    }

    const fn is_any(self) -> bool {
        self.timestamp || self.partition || self.offset || self.delivery || self.epoch
    }

    /// Removes these columns from a record; `None` if the line does not have all of them.
    fn strip<'a>(self, line: &'a [u8], printed: &mut Printed) -> Option<&'a [u8]> {
        let mut rest = line;
        if self.timestamp {
            let (column, behind) = cut(rest)?;
            rest = behind;
            printed.log.timestamp = match column {
                b"NO_TIMESTAMP" => None,
                column => {
                    let time = column
                        .strip_prefix(b"CreateTime:")
                        .or_else(|| column.strip_prefix(b"LogAppendTime:"))?;
                    fields::timestamp(time).ok()?
                }
            };
        }
        if self.partition {
            printed.partition = Some(named(&mut rest, b"Partition:")?);
        }
        if self.offset {
            printed.log.offset = Some(named(&mut rest, b"Offset:")?);
        }
        for (is_there, name) in [(self.delivery, &b"Delivery:"[..]), (self.epoch, b"Epoch:")] {
            if is_there {
                let (column, behind) = cut(rest)?;
                rest = behind;
                column.strip_prefix(name)?;
            }
        }
        Some(rest)
    }
}

fn named<N: std::str::FromStr>(rest: &mut &[u8], name: &[u8]) -> Option<N> {
    let (column, behind) = cut(rest)?;
    *rest = behind;
    whole_number(column.strip_prefix(name)?)
}

/// Cuts at the first tab.
fn cut(line: &[u8]) -> Option<(&[u8], &[u8])> {
    let at = memchr::memchr(b'\t', line)?;
    Some((line.get(..at)?, line.get(at + 1..)?))
}

impl Printed {
    fn new(line: u64) -> Self {
        Self {
            line,
            key: Vec::new(),
            value: Vec::new(),
            value_bytes: 0,
            is_null: false,
            partition: None,
            log: LogEntry::default(),
        }
    }
}

type At = (u64, String);

impl Rows {
    fn push(
        &mut self,
        columns: Columns,
        line: &[u8],
        number: u64,
        batch: &mut Batch,
    ) -> Result<(), At> {
        let mut printed = Printed::new(number);
        let Some(rest) = columns.start.strip(line, &mut printed) else {
            // Only after a record: the columns are known from the first line.
            if let Some(last) = &mut self.last {
                last.value_bytes += 1 + line.len() as u64;
                if self.fields.key.is_some() {
                    last.value.push(b'\n');
                    last.value.extend_from_slice(line);
                }
                last.is_null = false;
            }
            return Ok(());
        };
        self.end(batch)?;
        let fail = |why: String| (number, why);
        let (headers, rest) = match columns.headers {
            Headers::None => (None, rest),
            _ => {
                let (headers, rest) = cut(rest).ok_or_else(|| fail(WANTED.to_string() + NO_TAB))?;
                if headers != NO_HEADERS && !headers.contains(&b':') {
                    return Err(fail(format!(
                        "headers must be NO_HEADERS or like name:value, got {:?}",
                        String::from_utf8_lossy(headers)
                    )));
                }
                (Some(headers), rest)
            }
        };
        let Some((key, value)) = cut(rest) else {
            let remedy = match columns.start.is_any() {
                true => "; a key with a line end cannot be read",
                false => "; if values have several lines, use print.offset=true",
            };
            return Err(fail(format!("{WANTED}{NO_TAB}{remedy}")));
        };
        if headers.is_none() && key == NO_HEADERS {
            return Err(fail("headers must be printed for each record or none".into()));
        }
        let value_of = match (self.labels.by(), headers) {
            (Some(By::Header(_)), None) => {
                return Err(fail(
                    "headers must be printed (print.headers=true) to group records by them, \
                     got none"
                        .into(),
                ));
            }
            (Some(By::Header(name)), Some(headers)) => {
                last_header(headers, name, &mut self.headers)
            }
            _ => None,
        };
        printed.log.label = self.labels.of(printed.log.timestamp, value_of);
        printed.key.extend_from_slice(key);
        if self.fields.key.is_some() {
            printed.value.extend_from_slice(value);
        }
        printed.value_bytes = value.len() as u64;
        printed.is_null = self.fields.null_token.as_deref() == Some(value);
        self.last = Some(printed);
        Ok(())
    }

    /// Returns the last record, whose value is complete.
    fn end(&mut self, batch: &mut Batch) -> Result<(), At> {
        let Some(last) = self.last.take() else {
            return Ok(());
        };
        let valid = match &self.fields.key {
            None => self.fields.key_into(&last.key, batch),
            Some(key) => self.key_of_fields(key, &last, batch),
        };
        let valid = valid.map_err(|why| (last.line, why.to_string()))?;
        self.nulls += u64::from(!valid);
        self.lost.see(&last.key);
        let log = LogEntry {
            value_bytes: Some(if last.is_null { 0 } else { last.value_bytes }),
            tombstone: Some(last.is_null),
            ..last.log
        };
        batch.push(valid, last.partition, 1, last.line, log);
        Ok(())
    }
}

impl Rows {
    /// Writes the chosen fields as the key: `key` is the record's own one, and `value.a` a field of a
    /// value that is JSON.
    fn key_of_fields(
        &self,
        key: &KeyField,
        last: &Printed,
        batch: &mut Batch,
    ) -> Result<bool, copartition::Error> {
        let mut all = vec![("key".to_string(), Some(last.key.clone()))];
        if let Ok(members) = serde_json::from_slice(&last.value) {
            json_fields(&members, &mut |name, value| {
                all.push((format!("value.{name}"), value.map(<[u8]>::to_vec)));
            });
        }
        let separator = match key {
            KeyField::Event => {
                for (name, value) in &all {
                    self.fields.field_into(name, value.as_deref(), batch);
                }
                return Ok(true);
            }
            KeyField::One(_) => "",
            KeyField::Joined(_, separator) => separator,
        };
        let value = |name: &String| all.iter().find(|(other, _)| other == name)?.1.as_deref();
        self.fields.joined_into(key.names().iter().map(value), separator, batch)
    }
}

fn last_header<'a>(headers: &'a [u8], name: &str, names: &mut HeaderNames) -> Option<&'a [u8]> {
    // A value with a comma is cut there.
    headers.rsplit(|byte| *byte == b',').find_map(|header| {
        let (of, value) = header.split_at_checked(memchr::memchr(b':', header)?)?;
        names.see(of, name);
        (of == name.as_bytes()).then(|| value.get(1..)).flatten()
    })
}
