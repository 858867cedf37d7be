//! Makes records of rows, whatever container they come from.

use std::mem;
use std::sync::Arc;

use copartition::key::KeyFormat;

use copartition_analysis::Error;
use copartition_analysis::records::{
    Batch, FirstValues, LabelInterner, LabelSource, LostKeys, RecordMetadata, SkippedKind,
    SourceInfo,
};

use super::dump_tools::{self, KeyHandling};
use super::field_mapping::FieldMapping;
use super::first_records::FirstRecords;
use super::key_encoding::KeyEncoding;
use super::key_writer::{self, KeyOutcome};
use super::parser::{
    LineError, RecordParser, RowSink, classify_filler_line, excerpt, inconsistent_records_message,
};
use super::read_options::ReadPurpose;
use super::record_headers::{self, SeenHeaders};
use super::row::{
    Cell, FIXED_SLOT_COUNT, HEADERS_SLOT, KEY_SLOT, LABEL_SLOT, OFFSET_SLOT, PARTITION_SLOT, Row,
    TIMESTAMP_SLOT, TOPIC_SLOT, VALUE_SLOT, WEIGHT_SLOT,
};
use super::skip_tracker::SkipTracker;
use super::text_bytes::strip_carriage_return;
use super::{json_string, row, timestamp};

/// Checks the fields of rows, and keeps what is suspicious about them.
pub(super) struct RecordBuilder {
    layout: Arc<FieldMapping>,
    labels: LabelInterner,
    headers: SeenHeaders,
    first_values: FirstValues,
    topic: Option<String>,
    tally: Tally,
    ledger: SkipTracker,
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
    recorder: &'a mut RecordBuilder,
    batch: &'a mut Batch,
    has_limit: bool,
}

impl RecordBuilder {
    pub(super) fn new(layout: FieldMapping) -> Self {
        let is_named = |slot: &usize| match *slot {
            KEY_SLOT | FIXED_SLOT_COUNT.. => true,
            LABEL_SLOT => matches!(layout.options.group_by, Some(LabelSource::Field(_))),
            slot => layout.options.explicit_field(slot).is_some(),
        };
        let unseen =
            (0..layout.slot_names.len()).filter(|slot| layout.has_slot(*slot)).filter(is_named);
        let unseen = unseen.collect();
        Self::with(Arc::new(layout), None, unseen)
    }

    fn with(layout: Arc<FieldMapping>, topic: Option<String>, unseen: Vec<usize>) -> Self {
        let labels = LabelInterner::new_unchecked(layout.options.group_by.clone());
        let (headers, first_values, tally) = Default::default();
        let count = layout.options.partition_count;
        let (ledger, first_records) = (SkipTracker::new(count), FirstRecords::new(count));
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
    pub(super) fn skip_preamble(
        &mut self,
        text: &[u8],
        container: &dyn RecordParser,
    ) -> Result<(), LineError> {
        for (text, line) in text.split_inclusive(|byte| *byte == b'\n').zip(1..) {
            let text = strip_carriage_return(text.strip_suffix(b"\n").unwrap_or(text));
            let kind = match container.partition_if_record(text) {
                Some(number) if self.ledger.may_be_partition(number) => SkippedKind::PossibleRecord,
                _ if container.is_header(text) => continue,
                _ => classify_filler_line(text).unwrap_or(SkippedKind::Title),
            };
            self.ledger.check_and_count(kind, text, line)?;
        }
        Ok(())
    }

    /// Whether it is too early for a fork, since later records are compared with the first ones.
    pub(super) fn is_collecting_first_records(&self) -> bool {
        self.first_records.wants_more()
    }

    /// Returns a recorder for another thread. Labels are numbered in their order, and a chunk of
    /// events could be much larger than its text, so these are read in one thread.
    pub(super) fn fork(&self) -> Option<Self> {
        let is_plain =
            self.labels.label_source().is_none() && !self.layout.options.reads_all_fields();
        let is_ready = self.topic.is_some() || !self.layout.has_slot(TOPIC_SLOT);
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
            time_field: self.layout.likely_timestamp_field.as_deref(),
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
        let nulls = match (
            layout.tool.name == dump_tools::CONSOLE_CONSUMER.name,
            layout.tool.null_token,
        ) {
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
            key_writer::REPLACEMENT_CHARACTER_REASON
            | key_writer::KCAT_REPLACEMENT_CHARACTER_REASON => {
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
            (nulls, tally.null_texts * u64::from(layout.options.null_token.is_none())),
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
        let unseen = self.unseen.iter().filter_map(|slot| layout.field_name(*slot));
        let unseen = unseen.map(|field| format!("no record has a field {field}"));
        let has_headers = layout.has_slot(HEADERS_SLOT);
        let header =
            self.headers.missing_header_warning(self.labels.label_source()).filter(|_| has_headers);
        counted.chain(unseen).chain(header).filter(|_| tally.rows > 0).collect()
    }

    /// The load of partitions does not depend on the keys, if the dump has the partitions.
    fn lost_keys_kept(&self) -> bool {
        self.layout.options.purpose == ReadPurpose::PartitionLoad
            && self.layout.has_slot(PARTITION_SLOT)
    }

    #[inline]
    fn add(&mut self, row: &Row<'_>, batch: &mut Batch) -> Result<(), Error> {
        self.tally.rows += 1;
        if !self.unseen.is_empty() {
            self.unseen.retain(|slot| row.get(*slot).is_absent());
        }
        match (row.get(TOPIC_SLOT), &self.topic) {
            (Cell::Absent | Cell::NestedJson(_), _) => {}
            (Cell::Text(topic) | Cell::Bytes(topic), Some(first)) if first.as_bytes() == topic => {}
            (topic, _) => self.see_topic(&topic.text().unwrap_or_default())?,
        }
        let partition =
            self.number(row, PARTITION_SLOT, u32::MAX.into())?.map(|number| number as u32);
        if partition.is_none() && self.needs_partitions() {
            return Err(self
                .no_number(row, PARTITION_SLOT)
                .with_hint("; correct or remove this record"));
        }
        let weight = match self.layout.has_slot(WEIGHT_SLOT) {
            true => self
                .number(row, WEIGHT_SLOT, u64::MAX)?
                .ok_or_else(|| self.no_number(row, WEIGHT_SLOT))?,
            false => 1,
        };
        let (mut offset, mut timestamp) = (None, None);
        if !row.get(OFFSET_SLOT).is_absent() {
            let read = self.number(row, OFFSET_SLOT, i64::MAX as u64);
            offset = read.or_else(|why| self.unread(OFFSET_SLOT, row.line, why))?;
        }
        if !row.get(TIMESTAMP_SLOT).is_absent() {
            timestamp = self
                .time(row.get(TIMESTAMP_SLOT))
                .or_else(|why| self.unread(TIMESTAMP_SLOT, row.line, why))?;
        }
        let (value_bytes, tombstone) = self.value(row.get(VALUE_SLOT));
        if self.first_values.wants_more() {
            self.keep_value(row.get(VALUE_SLOT));
        }
        let label = self.labels.label_source().is_some().then(|| self.label(row, timestamp));
        let start = batch.key_buffer().len();
        let written = key_writer::write_key(&self.layout, row, &mut self.text, batch.key_buffer())?;
        let is_valid = !matches!(written, KeyOutcome::Null | KeyOutcome::NullToken);
        self.tally.keys += u64::from(is_valid);
        let mut skipped = None;
        match written {
            KeyOutcome::Exact | KeyOutcome::Null => {}
            KeyOutcome::NullToken => self.tally.null_texts += 1,
            KeyOutcome::Padded => self.tally.padded_keys += 1,
            KeyOutcome::NotUtf8 => self.tally.keys_not_utf8 += 1,
            KeyOutcome::Lost(why) if self.keeps_lost(why)? => {}
            KeyOutcome::Lost(_) => skipped = Some(SkippedKind::LostKey),
        }
        let first = &self.first_records;
        if first.wants_more()
            || first.has_different_shape(row.shape)
            || row.unterminated_slot.is_some()
        {
            let is_known = is_valid && !matches!(written, KeyOutcome::Lost(_));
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
        if let (Cell::NestedJson(json), Some(partition)) = (row.get(HEADERS_SLOT), partition)
            && record_headers::has_same_source_partition(
                json,
                partition,
                self.layout.tool.has_base64_headers,
            )
        {
            batch.mark_on_source_partition();
        }
        Ok(())
    }

    /// Whether a record without a partition is a fault of that record, and not of the options. In the
    /// output of kafka-dump-log, the partition is not a part of the record.
    #[inline]
    fn needs_partitions(&self) -> bool {
        let FieldMapping { options: fields, tool, .. } = &*self.layout;
        fields.purpose == ReadPurpose::KeysAndPartitions
            && self.layout.has_slot(PARTITION_SLOT)
            && tool.name != dump_tools::DUMP_LOG.name
    }

    /// Lets no record support a verdict that may be cut or may have its key elsewhere, unless its
    /// partition proves it. Returns why it is skipped, if it is.
    #[cold]
    fn compare_with_first(
        &mut self,
        row: &Row<'_>,
        placed: Option<(&[u8], u32)>,
    ) -> Result<Option<SkippedKind>, Error> {
        let (fields, first) = (&self.layout.options, &mut self.first_records);
        if let Some((key, partition)) = placed {
            let is_guessed = fields.key_field.is_none() && fields.line_format.is_none();
            let is_other = is_guessed && first.has_different_shape(row.shape);
            let may_be_cut = match row.unterminated_slot.map(usize::from) {
                Some(PARTITION_SLOT) => first.may_be_truncated_partition(partition),
                slot => matches!(slot, Some(KEY_SLOT | FIXED_SLOT_COUNT..)),
            };
            if (is_other || may_be_cut) && first.contradicts(key, partition) {
                if fields.purpose != ReadPurpose::KeysAndPartitions {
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
            None if self.layout.has_slot(PARTITION_SLOT) => first.add_null(),
            _ => first.add(placed.map(|(key, partition)| (key, partition, row.shape))),
        }
        Ok(None)
    }

    fn other_fields(&self, key: &[u8]) -> Error {
        let why = Error::invalid_value(
            inconsistent_records_message("the same fields"),
            format!("the key {}", excerpt(key).expose()),
        );
        let Some(options) = &self.layout.confirming_flags else {
            return why.with_hint(&format!(". {}", dump_tools::DUMP_HINT));
        };
        // A guessed line format has words of the input.
        let whole = format!("{why}. If this key is right, add: {options}");
        why.with_unredacted_text(whole)
    }

    /// Counts a lost key, and returns whether its record is read.
    #[cold]
    fn keeps_lost(&mut self, why: &'static str) -> Result<bool, Error> {
        if self.layout.options.purpose == ReadPurpose::EachKey {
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
        let why = Error::new(format_args!("{wanted}: {way_out}")).with_unredacted_text(why);
        Err(why.with_hint("; if these are no topics, name the fields with --line-format"))
    }

    /// Whether a partition is below the count is checked later, since the count is not known here.
    #[inline]
    fn number(&self, row: &Row<'_>, slot: usize, most: u64) -> Result<Option<u64>, Error> {
        let number =
            row.get(slot).parse_integer().ok().filter(|it| it.is_none_or(|number| number <= most));
        number.ok_or_else(|| self.no_number(row, slot))
    }

    #[cold]
    fn no_number(&self, row: &Row<'_>, slot: usize) -> Error {
        if let (Cell::NestedJson(_), Cell::NestedJson(_)) =
            (row.get(KEY_SLOT), row.get(PARTITION_SLOT))
        {
            return "JSON must have one object for each record, got whole columns; in pandas, write it \
                    with to_json(orient=\"records\")"
                .into();
        }
        let range = match slot {
            PARTITION_SLOT => "of 0 or more".into(),
            OFFSET_SLOT => format!("from 0 to {}", i64::MAX),
            _ => format!("from 0 to {}", u64::MAX),
        };
        self.wrong(slot, &format!("be a whole number {range}"), row.get(slot))
    }

    #[cold]
    fn wrong(&self, slot: usize, wanted: &str, got: Cell<'_>) -> Error {
        let (what, field) =
            (super::field_names::slot_name(slot), self.layout.field_name(slot).unwrap_or_default());
        Error::invalid_value(format_args!("{what} in field {field} must {wanted}"), got)
    }

    /// A field that no option named is not worth an error.
    #[cold]
    fn unread<T>(&mut self, slot: usize, line: u64, why: Error) -> Result<Option<T>, Error> {
        if self.layout.options.explicit_field(slot).is_some() {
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
            Cell::Timestamp(time) => return Ok(Some(time).filter(|time| *time >= 0)),
            // kcat's integers are always milliseconds.
            Cell::Number(number)
                if self.layout.tool.key_handling == KeyHandling::AlwaysStrings
                    && number.iter().all(u8::is_ascii_digit) =>
            {
                return Ok(row::parse_digits(number).and_then(|time| i64::try_from(time).ok()));
            }
            Cell::Text(text) | Cell::Number(text) => timestamp::parse_timestamp(text, order),
            other => timestamp::parse_timestamp(&other.text().unwrap_or_default(), order),
        };
        let is_day = |time| timestamp::SPREADSHEET_DAYS.contains(&time);
        if read.is_ok_and(|time| time.is_some_and(is_day))
            && self.layout.options.explicit_field(TIMESTAMP_SLOT).is_none()
        {
            return Err(self.wrong(
                TIMESTAMP_SLOT,
                "be a date, not a spreadsheet's number of days",
                cell,
            ));
        }
        read.map_err(|wanted| self.wrong(TIMESTAMP_SLOT, wanted, cell))
    }

    #[cold]
    fn keep_value(&mut self, cell: Cell<'_>) {
        let mut decoded = Vec::new();
        self.first_values.add(match cell {
            Cell::Text(value) | Cell::Bytes(value) | Cell::NestedJson(value) => value,
            Cell::EscapedText(value, _) => {
                json_string::decode(value, &mut decoded);
                &decoded
            }
            _ => b"",
        });
    }

    /// Returns the length of a value, and whether it is a tombstone.
    #[inline]
    fn value(&self, cell: Cell<'_>) -> (Option<u64>, Option<bool>) {
        let FieldMapping { options: fields, tool, key_encoding: text, .. } = &*self.layout;
        let null = || {
            fields
                .null_token
                .as_deref()
                .or(tool.null_token.filter(|it| !it.is_empty()).map(str::as_bytes))
        };
        let bytes = match cell {
            _ if !self.layout.has_slot(VALUE_SLOT) => return (None, None),
            Cell::Absent | Cell::Null => return (Some(0), Some(true)),
            Cell::Text(value) if Some(value) == null() => return (Some(0), Some(true)),
            // A tool that writes keys in base64 does that to values too.
            Cell::Text(value)
                if *text == KeyEncoding::Format(KeyFormat::Base64)
                    && tool.key_encodings.first() == Some(text) =>
            {
                Some(value.iter().filter(|byte| **byte != b'=').count() as u64 * 3 / 4)
            }
            Cell::Text(value) | Cell::Bytes(value) => Some(value.len() as u64),
            Cell::EscapedText(_, length) => Some(length.into()),
            Cell::LengthOnly(length) => Some(length),
            _ => None,
        };
        (bytes, Some(false))
    }

    fn label(&mut self, row: &Row<'_>, timestamp: Option<i64>) -> Option<u32> {
        let cell = row.get(LABEL_SLOT);
        let text = match (self.labels.label_source(), cell, row.get(HEADERS_SLOT)) {
            (Some(LabelSource::Header(name)), _, Cell::NestedJson(headers)) => {
                let is_base64 = self.layout.tool.has_base64_headers;
                self.headers.find_last_in_json(headers, name, is_base64).map(Into::into)
            }
            (Some(LabelSource::Field(_)), Cell::Null | Cell::NestedJson(_), _) => {
                Some(cell.to_string().into_bytes().into())
            }
            _ => cell.text(),
        };
        self.labels.intern(timestamp, text.as_deref())
    }
}

impl RowSink for BatchSink<'_> {
    fn add_row(&mut self, row: &Row<'_>) -> Result<(), Error> {
        self.recorder.add(row, self.batch)
    }

    fn skip(&mut self, kind: SkippedKind, text: &[u8], line: u64) -> Result<(), LineError> {
        if kind == SkippedKind::CutKey
            && self.recorder.layout.options.purpose == ReadPurpose::EachKey
        {
            return Err((
                line,
                LostKeys::single_key_message("a line-based dump cuts binary keys").into(),
            ));
        }
        self.recorder.ledger.check_and_count(kind, text, line)
    }

    fn may_be_partition(&self, number: u64) -> bool {
        self.recorder.ledger.may_be_partition(number)
    }

    fn observe_topic(&mut self, topic: &[u8]) -> Result<(), Error> {
        self.recorder.see_topic(topic)
    }

    fn is_full(&self) -> bool {
        self.has_limit && self.batch.is_full()
    }
}
