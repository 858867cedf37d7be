//! Makes records of rows, whatever container they come from.

use std::mem;
use std::sync::Arc;

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{
    Batch, FirstValues, LabelInterner, LabelSource, LostKeys, RecordMetadata, SkippedKind,
    SourceInfo,
};

use super::cell::{
    Cell, HEADERS, KEY, LABEL, OFFSET, PARTITION, Row, SLOTS, TIME, TOPIC, VALUE, WEIGHT,
};
use super::container::{At, Container, Sink, between_records, other_shape, shown, without_return};
use super::fields::Purpose;
use super::first_records::FirstRecords;
use super::headers::{self, HeaderNames};
use super::key_text::KeyText;
use super::key_writer::{self, Written};
use super::layout::Layout;
use super::ledger::Ledger;
use super::tools::{self, Keys};
use super::{cell, json_string, time};

/// Checks the fields of rows, and keeps what is suspicious about them.
pub(super) struct Recorder {
    layout: Arc<Layout>,
    labels: LabelInterner,
    headers: HeaderNames,
    first_values: FirstValues,
    topic: Option<String>,
    tally: Tally,
    ledger: Ledger,
    first_records: FirstRecords,
    /// The named slots that no row had so far.
    unseen: Vec<usize>,
    text: Vec<u8>,
}

#[derive(Default)]
struct Tally {
    rows: u64,
    keys: u64,
    lost_keys: u64,
    why_lost: Option<&'static str>,
    null_texts: u64,
    padded_keys: u64,
    keys_not_utf8: u64,
    /// The offsets and times that cannot be read, in fields that no option named.
    unread: u64,
    first_unread: Option<String>,
    /// The records that are read although their key may be wrong, and the line of the first.
    doubtful: u64,
    first_doubtful: Option<u64>,
}

/// A recorder with the batch that it fills.
pub(super) struct BatchSink<'a> {
    recorder: &'a mut Recorder,
    batch: &'a mut Batch,
    has_limit: bool,
}

impl Recorder {
    pub(super) fn new(layout: Layout) -> Self {
        let is_named = |slot: &usize| match *slot {
            KEY | SLOTS.. => true,
            LABEL => matches!(layout.fields.by, Some(LabelSource::Field(_))),
            slot => layout.fields.named(slot).is_some(),
        };
        let unseen = (0..layout.names.len()).filter(|slot| layout.has(*slot)).filter(is_named);
        let unseen = unseen.collect();
        Self::with(Arc::new(layout), None, unseen)
    }

    fn with(layout: Arc<Layout>, topic: Option<String>, unseen: Vec<usize>) -> Self {
        let labels = LabelInterner::new_unchecked(layout.fields.by.clone());
        let (headers, first_values, tally) = Default::default();
        let count = layout.fields.partitions;
        let (ledger, first_records) = (Ledger::new(count), FirstRecords::new(count));
        let text = Vec::new();
        Self {
            layout,
            labels,
            headers,
            first_values,
            topic,
            tally,
            ledger,
            first_records,
            unseen,
            text,
        }
    }

    /// Accounts for the text before the container's.
    pub(super) fn skip_above(&mut self, text: &[u8], container: &dyn Container) -> Result<(), At> {
        for (text, line) in text.split_inclusive(|byte| *byte == b'\n').zip(1..) {
            let text = without_return(text.strip_suffix(b"\n").unwrap_or(text));
            let kind = match container.partition_of(text) {
                Some(number) if self.ledger.may_be_partition(number) => SkippedKind::PossibleRecord,
                _ if container.is_header(text) => continue,
                _ => between_records(text).unwrap_or(SkippedKind::Title),
            };
            self.ledger.skip(kind, text, line)?;
        }
        Ok(())
    }

    /// Whether it is too early for a fork, since later records are compared with the first ones.
    pub(super) fn is_starting(&self) -> bool {
        self.first_records.wants_more()
    }

    /// Returns a recorder for another thread. Labels are numbered in their order, and a chunk of
    /// events could be much larger than its text, so these are read in one thread.
    pub(super) fn fork(&self) -> Option<Self> {
        let is_plain = self.labels.label_source().is_none() && !self.layout.fields.is_of_events();
        let is_ready = self.topic.is_some() || !self.layout.has(TOPIC);
        let fork = || Self {
            first_records: self.first_records.clone(),
            ..Self::with(Arc::clone(&self.layout), self.topic.clone(), self.unseen.clone())
        };
        (is_plain && is_ready).then(fork)
    }

    /// Takes the counts of a fork, and returns whether the fork was the first to see a topic.
    pub(super) fn merge(&mut self, fork: &mut Self) -> bool {
        let (own, more) = (&mut self.tally, mem::take(&mut fork.tally));
        own.rows += more.rows;
        own.keys += more.keys;
        own.lost_keys += more.lost_keys;
        own.why_lost = own.why_lost.or(more.why_lost);
        own.null_texts += more.null_texts;
        own.padded_keys += more.padded_keys;
        own.keys_not_utf8 += more.keys_not_utf8;
        own.unread += more.unread;
        own.first_unread = own.first_unread.take().or(more.first_unread);
        own.doubtful += more.doubtful;
        own.first_doubtful = own.first_doubtful.or(more.first_doubtful);
        self.ledger.merge(&mut fork.ledger);
        self.unseen.retain(|slot| fork.unseen.contains(slot));
        let is_new = self.topic != fork.topic;
        self.topic.clone_from(&fork.topic);
        is_new
    }

    /// With `has_limit`, the sink is full when the batch is.
    pub(super) fn sink<'a>(&'a mut self, batch: &'a mut Batch, has_limit: bool) -> BatchSink<'a> {
        BatchSink { recorder: self, batch, has_limit }
    }

    /// Describes the input `name`. Its container's warnings come first.
    pub(super) fn describe(&self, name: &str, warnings: Vec<String>) -> SourceInfo<'_> {
        let skipped = self.ledger.skipped();
        // Lost keys have their own sentence, with the cause.
        let told = skipped.iter().filter(|it| it.kind != SkippedKind::LostKey);
        let warnings =
            warnings.into_iter().chain(self.warnings()).chain(told.map(ToString::to_string));
        SourceInfo {
            topic: self.topic.as_deref(),
            labels: self.labels.texts(),
            first_values: self.first_values.values(),
            time_field: self.layout.time_field.as_deref(),
            warnings: warnings.map(|warning| format!("{name}: {warning}")).collect(),
            skipped: skipped.into(),
            lost_keys: self.lost_keys(),
            key_fidelity: self.layout.key_bytes(),
            ..SourceInfo::default()
        }
    }

    fn lost_keys(&self) -> Option<LostKeys> {
        let Tally { keys, lost_keys, why_lost, .. } = self.tally;
        let why_lost = why_lost.filter(|_| !self.lost_keys_kept());
        why_lost.map(|why| LostKeys { lost_records: lost_keys, keyed_records: keys, reason: why })
    }

    fn warnings(&self) -> Vec<String> {
        let Self { layout, tally, .. } = self;
        let nulls = match (layout.tool.name == tools::CONSOLE_CONSUMER.name, layout.tool.null) {
            (true, _) => {
                "keys printed as null, read as null keys; a key with the text null looks the same (to \
                 tell them apart, print with null.literal=X and use --null-token X)"
            }
            (_, Some("")) => "empty keys, read as null keys; the tool writes both in the same way",
            (_, Some(_)) => "keys printed as null, read as null keys",
            (_, None) => {
                "keys that are empty or a word such as NULL, read as null keys (--null-token names the \
                 only text for these)"
            }
        };
        let kept = match tally.why_lost.unwrap_or_default() {
            key_writer::REPLACED | key_writer::REPLACED_IN_KCAT => {
                "keys with U+FFFD, which tools print for bytes that are not UTF-8; \
                                     their partitions are probably wrong"
                    .into()
            }
            why => format!("keys whose bytes the dump has lost ({why}), counted by their text"),
        };
        let unread = tally.first_unread.as_deref().unwrap_or_default();
        let doubtful = format!(
            "records that may be cut or have other columns, the first in line {}",
            tally.first_doubtful.unwrap_or_default()
        );
        let counted = [
            (&*doubtful, tally.doubtful),
            (nulls, tally.null_texts * u64::from(layout.fields.null_token.is_none())),
            (&kept, if self.lost_keys_kept() { tally.lost_keys } else { 0 }),
            (
                "keys with a space at their start or end, which is a part of the key",
                tally.padded_keys,
            ),
            ("keys that are not UTF-8, hashed as they are", tally.keys_not_utf8),
            (&format!("{unread}; such fields were not read"), tally.unread),
        ];
        let counted = counted.into_iter().filter(|(_, count)| *count > 0);
        let counted = counted.map(|(what, count)| format!("{what}: {count}"));
        let unseen = self.unseen.iter().filter_map(|slot| layout.name(*slot));
        let unseen = unseen.map(|field| format!("no record has a field {field}"));
        let has_headers = layout.has(HEADERS);
        let header = self.headers.warning(self.labels.label_source()).filter(|_| has_headers);
        counted.chain(unseen).chain(header).filter(|_| tally.rows > 0).collect()
    }

    /// The load of partitions does not depend on the keys, if the dump has the partitions.
    fn lost_keys_kept(&self) -> bool {
        self.layout.fields.purpose == Purpose::Load && self.layout.has(PARTITION)
    }

    #[inline]
    fn add(&mut self, row: &Row<'_>, batch: &mut Batch) -> Result<(), Error> {
        self.tally.rows += 1;
        if !self.unseen.is_empty() {
            self.unseen.retain(|slot| row.get(*slot).is_absent());
        }
        match (row.get(TOPIC), &self.topic) {
            (Cell::Absent | Cell::Nested(_), _) => {}
            (Cell::Text(topic) | Cell::Bytes(topic), Some(first)) if first.as_bytes() == topic => {}
            (topic, _) => self.see_topic(&topic.text().unwrap_or_default())?,
        }
        let partition = self.number(row, PARTITION, u32::MAX.into())?.map(|number| number as u32);
        if partition.is_none() && self.needs_partitions() {
            return Err(self
                .no_number(row, PARTITION)
                .with_hint("; correct or remove this record"));
        }
        let weight = match self.layout.has(WEIGHT) {
            true => {
                self.number(row, WEIGHT, u64::MAX)?.ok_or_else(|| self.no_number(row, WEIGHT))?
            }
            false => 1,
        };
        let (mut offset, mut timestamp) = (None, None);
        if !row.get(OFFSET).is_absent() {
            let read = self.number(row, OFFSET, i64::MAX as u64);
            offset = read.or_else(|why| self.unread(OFFSET, row.line, why))?;
        }
        if !row.get(TIME).is_absent() {
            timestamp = self.time(row.get(TIME)).or_else(|why| self.unread(TIME, row.line, why))?;
        }
        let (value_bytes, tombstone) = self.value(row.get(VALUE));
        if self.first_values.wants_more() {
            self.keep_value(row.get(VALUE));
        }
        let label = self.labels.label_source().is_some().then(|| self.label(row, timestamp));
        let start = batch.key_buffer().len();
        let written = key_writer::write(&self.layout, row, &mut self.text, batch.key_buffer())?;
        let is_valid = !matches!(written, Written::Null | Written::NullText);
        self.tally.keys += u64::from(is_valid);
        let mut skipped = None;
        match written {
            Written::Key | Written::Null => {}
            Written::NullText => self.tally.null_texts += 1,
            Written::Padded => self.tally.padded_keys += 1,
            Written::NotUtf8 => self.tally.keys_not_utf8 += 1,
            Written::Lost(why) if self.keeps_lost(why)? => {}
            Written::Lost(_) => skipped = Some(SkippedKind::LostKey),
        }
        let first = &self.first_records;
        if first.wants_more() || first.is_other_shape(row.shape) || row.unfinished.is_some() {
            let is_known = is_valid && !matches!(written, Written::Lost(_));
            let key = batch.key_buffer().get(start..).filter(|key| is_known && !key.is_empty());
            skipped = self.compare_with_first(row, key.zip(partition))?.or(skipped);
        }
        if let Some(kind) = skipped {
            self.ledger.count(kind, row.line);
            batch.key_buffer().truncate(start);
            return Ok(());
        }
        let (offset, label) = (offset.map(|offset| offset as i64), label.flatten());
        let log = RecordMetadata { offset, timestamp, value_bytes, tombstone, label };
        batch.push(is_valid, partition, weight, row.line, log);
        if let (Cell::Nested(json), Some(partition)) = (row.get(HEADERS), partition)
            && headers::name_partition(json, partition, self.layout.tool.has_base64_headers)
        {
            batch.mark_on_source_partition();
        }
        Ok(())
    }

    /// Whether a record without a partition is a fault of that record, and not of the options. In the
    /// output of kafka-dump-log, the partition is not a part of the record.
    #[inline]
    fn needs_partitions(&self) -> bool {
        let Layout { fields, tool, .. } = &*self.layout;
        fields.purpose == Purpose::Partitions
            && self.layout.has(PARTITION)
            && tool.name != tools::DUMP_LOG.name
    }

    /// Lets no record support a verdict that may be cut or may have its key elsewhere, unless its
    /// partition proves it. Returns why it is skipped, if it is.
    #[cold]
    fn compare_with_first(
        &mut self,
        row: &Row<'_>,
        placed: Option<(&[u8], u32)>,
    ) -> Result<Option<SkippedKind>, Error> {
        let (fields, first) = (&self.layout.fields, &mut self.first_records);
        if let Some((key, partition)) = placed {
            let is_guessed = fields.key.is_none() && fields.line_format.is_none();
            let is_other = is_guessed && first.is_other_shape(row.shape);
            let may_be_cut = match row.unfinished.map(usize::from) {
                Some(PARTITION) => first.may_go_on(partition),
                slot => matches!(slot, Some(KEY | SLOTS..)),
            };
            if (is_other || may_be_cut) && first.speak_against(key, partition) {
                if fields.purpose != Purpose::Partitions {
                    self.tally.doubtful += 1;
                    self.tally.first_doubtful.get_or_insert(row.line);
                } else if may_be_cut {
                    return Ok(Some(SkippedKind::CutLine));
                } else {
                    return Err(self.other_fields(key));
                }
            }
        }
        match placed {
            _ if !first.wants_more() => {}
            None if self.layout.has(PARTITION) => first.add_null(),
            _ => first.add(placed.map(|(key, partition)| (key, partition, row.shape))),
        }
        Ok(None)
    }

    fn other_fields(&self, key: &[u8]) -> Error {
        let why =
            Error::got(other_shape("the same fields"), format!("the key {}", shown(key).expose()));
        let Some(options) = &self.layout.confirmed_by else {
            return why.with_hint(&format!(". {}", tools::HOW_TO_DUMP));
        };
        // A guessed line format has words of the input.
        let whole = format!("{why}. If this key is right, add: {options}");
        why.shown_as(whole)
    }

    /// Counts a lost key, and returns whether its record is read.
    #[cold]
    fn keeps_lost(&mut self, why: &'static str) -> Result<bool, Error> {
        if self.layout.fields.purpose == Purpose::EachKey {
            return Err(LostKeys::single_key_message(why).into());
        }
        self.tally.lost_keys += 1;
        self.tally.why_lost.get_or_insert(why);
        Ok(self.lost_keys_kept())
    }

    /// The partitions of two topics must not be mixed.
    #[cold]
    fn see_topic(&mut self, topic: &[u8]) -> Result<(), Error> {
        if topic.is_empty() {
            return Ok(());
        }
        let topic = String::from_utf8_lossy(topic);
        let first = self.topic.get_or_insert_with(|| topic.to_string());
        if *first == topic {
            return Ok(());
        }
        let (wanted, way_out) =
            ("all records must be of one topic", "write each topic into a file of its own");
        let why = format!("{wanted}, got {topic} after {first}: {way_out}");
        if !self.layout.is_topic_guessed {
            return Err(why.into());
        }
        // A guessed topic may really be any part of the records, such as a key.
        let why = Error::asked(format_args!("{wanted}: {way_out}")).shown_as(why);
        Err(why.with_hint("; if these are no topics, name the fields with --line-format"))
    }

    /// Whether a partition is below the count is checked later, since the count is not known here.
    #[inline]
    fn number(&self, row: &Row<'_>, slot: usize, most: u64) -> Result<Option<u64>, Error> {
        let number = row.get(slot).whole().ok().filter(|it| it.is_none_or(|number| number <= most));
        number.ok_or_else(|| self.no_number(row, slot))
    }

    #[cold]
    fn no_number(&self, row: &Row<'_>, slot: usize) -> Error {
        if let (Cell::Nested(_), Cell::Nested(_)) = (row.get(KEY), row.get(PARTITION)) {
            return "JSON must have one object for each record, got whole columns; in pandas, write it \
                    with to_json(orient=\"records\")"
                .into();
        }
        let range = match slot {
            PARTITION => "of 0 or more".into(),
            OFFSET => format!("from 0 to {}", i64::MAX),
            _ => format!("from 0 to {}", u64::MAX),
        };
        self.wrong(slot, &format!("be a whole number {range}"), row.get(slot))
    }

    #[cold]
    fn wrong(&self, slot: usize, wanted: &str, got: Cell<'_>) -> Error {
        let (what, field) =
            (super::names::of_slot(slot), self.layout.name(slot).unwrap_or_default());
        Error::got(format_args!("{what} in field {field} must {wanted}"), got)
    }

    /// A field that no option named is not worth an error.
    #[cold]
    fn unread<T>(&mut self, slot: usize, line: u64, why: Error) -> Result<Option<T>, Error> {
        if self.layout.fields.named(slot).is_some() {
            return Err(why);
        }
        self.tally.unread += 1;
        // The value is left out, since a warning is printed with `--redact` too.
        let why = why.redacted();
        self.tally.first_unread.get_or_insert_with(|| format!("line {line}: {why}"));
        Ok(None)
    }

    #[inline]
    fn time(&self, cell: Cell<'_>) -> Result<Option<i64>, Error> {
        let order = self.layout.date_order;
        let read = match cell {
            Cell::Absent | Cell::Null => return Ok(None),
            Cell::Time(time) => return Ok(Some(time).filter(|time| *time >= 0)),
            // kcat's integers are always milliseconds.
            Cell::Number(number)
                if self.layout.tool.keys == Keys::AsStrings
                    && number.iter().all(u8::is_ascii_digit) =>
            {
                return Ok(cell::digits(number).and_then(|time| i64::try_from(time).ok()));
            }
            Cell::Text(text) | Cell::Number(text) => time::read(text, order),
            other => time::read(&other.text().unwrap_or_default(), order),
        };
        let is_day = |time| time::SPREADSHEET_DAYS.contains(&time);
        if read.is_ok_and(|time| time.is_some_and(is_day))
            && self.layout.fields.named(TIME).is_none()
        {
            return Err(self.wrong(TIME, "be a date, not a spreadsheet's number of days", cell));
        }
        read.map_err(|wanted| self.wrong(TIME, wanted, cell))
    }

    #[cold]
    fn keep_value(&mut self, cell: Cell<'_>) {
        let mut decoded = Vec::new();
        self.first_values.add(match cell {
            Cell::Text(value) | Cell::Bytes(value) | Cell::Nested(value) => value,
            Cell::Escaped(value, _) => {
                json_string::decode(value, &mut decoded);
                &decoded
            }
            _ => b"",
        });
    }

    /// Returns the length of a value, and whether it is a tombstone.
    #[inline]
    fn value(&self, cell: Cell<'_>) -> (Option<u64>, Option<bool>) {
        let Layout { fields, tool, text, .. } = &*self.layout;
        let null = || {
            fields
                .null_token
                .as_deref()
                .or(tool.null.filter(|it| !it.is_empty()).map(str::as_bytes))
        };
        let bytes = match cell {
            _ if !self.layout.has(VALUE) => return (None, None),
            Cell::Absent | Cell::Null => return (Some(0), Some(true)),
            Cell::Text(value) if Some(value) == null() => return (Some(0), Some(true)),
            // A tool that writes keys in base64 does that to values too.
            Cell::Text(value)
                if *text == KeyText::Format(KeyFormat::Base64)
                    && tool.texts.first() == Some(text) =>
            {
                Some(value.iter().filter(|byte| **byte != b'=').count() as u64 * 3 / 4)
            }
            Cell::Text(value) | Cell::Bytes(value) => Some(value.len() as u64),
            Cell::Escaped(_, length) => Some(length.into()),
            Cell::Length(length) => Some(length),
            _ => None,
        };
        (bytes, Some(false))
    }

    fn label(&mut self, row: &Row<'_>, timestamp: Option<i64>) -> Option<u32> {
        let cell = row.get(LABEL);
        let text = match (self.labels.label_source(), cell, row.get(HEADERS)) {
            (Some(LabelSource::Header(name)), _, Cell::Nested(headers)) => {
                let is_base64 = self.layout.tool.has_base64_headers;
                self.headers.last_in_json(headers, name, is_base64).map(Into::into)
            }
            (Some(LabelSource::Field(_)), Cell::Null | Cell::Nested(_), _) => {
                Some(cell.to_string().into_bytes().into())
            }
            _ => cell.text(),
        };
        self.labels.intern(timestamp, text.as_deref())
    }
}

impl Sink for BatchSink<'_> {
    fn add(&mut self, row: &Row<'_>) -> Result<(), Error> {
        self.recorder.add(row, self.batch)
    }

    fn skip(&mut self, kind: SkippedKind, text: &[u8], line: u64) -> Result<(), At> {
        if kind == SkippedKind::CutKey && self.recorder.layout.fields.purpose == Purpose::EachKey {
            return Err((
                line,
                LostKeys::single_key_message("a line-based dump cuts binary keys").into(),
            ));
        }
        self.recorder.ledger.skip(kind, text, line)
    }

    fn may_be_partition(&self, number: u64) -> bool {
        self.recorder.ledger.may_be_partition(number)
    }

    fn see_topic(&mut self, topic: &[u8]) -> Result<(), Error> {
        self.recorder.see_topic(topic)
    }

    fn is_full(&self) -> bool {
        self.has_limit && self.batch.is_full()
    }
}
