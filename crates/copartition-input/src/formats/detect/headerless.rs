//! Guesses the key and the partition among columns without names, such as those of `kcat -f '%p\t%k\n'`.

use std::collections::HashSet;

use copartition_analysis::Error;

use super::candidate_format::{CandidateBasis, CandidateFormat};
use super::columns::{
    ColumnSplit, MAX_PLAUSIBLE_PARTITIONS, find_splits, has_leading_zero, is_integer_or_time,
    looks_like_time, numbered_splits, parse_integer_cell,
};
use super::line_format;
use super::suggested_flags::SuggestedFlags;
use crate::formats::binary_keys::has_control_byte;
use crate::formats::delimited::{DelimitedParser, Dialect, TableColumns, separator_name};
use crate::formats::dump_tools;
use crate::formats::field_mapping::{FieldMapping, RowKind};
use crate::formats::field_names;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::escape_literal;
use crate::formats::printed_table::{PrintedTableParser, TableFrame};
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT};

/// A column of topics has at least this many rows for each name after the first.
const ROWS_OF_A_TOPIC: usize = 10;

/// Reads the columns that the options name by their numbers.
pub(super) fn candidate_from_column_numbers(
    start: &InputHead,
    fields: &ReadOptions,
    all: &[ColumnSplit],
) -> Result<Option<CandidateFormat>, Error> {
    let key = fields.key_field.as_ref().and_then(|key| key.names().first()?.parse().ok());
    let has_key = |it: &&ColumnSplit| key.is_some_and(|key| (1..=it.column_count).contains(&key));
    let table = numbered_splits(all).find(has_key);
    table.map(|columns| columns.table(start, fields, &columns.names())).transpose()
}

/// Returns a guess for each pair of columns that may be the key and the partition. `is_table` is whether an
/// option or the file's name says that there are columns.
pub(super) fn guess_candidates(
    start: &InputHead,
    fields: &ReadOptions,
    all: &[ColumnSplit],
    is_table: bool,
) -> Vec<CandidateFormat> {
    let first_table = numbered_splits(all).next();
    let has_tabs = all.iter().any(ColumnSplit::is_tab_separated);
    let mut readings = Vec::<CandidateFormat>::new();
    for columns in all {
        let earlier = readings.len();
        let is_first = first_table.is_some_and(|it| std::ptr::eq(it, columns));
        let is_sure = is_table
            || fields.purpose == ReadPurpose::KeysAndPartitions
            || columns.is_tab_separated();
        let pairs = columns.pairs(fields);
        let only = columns.only_pair(&pairs).filter(|_| is_sure && earlier == 0);
        for pair in pairs {
            let Some(mut guess) = columns.guess(start, fields, pair, is_first) else { continue };
            if fields.expects_key_partition_pairs
                && readings.is_empty()
                && columns.column_count == 2
                && pair == (0, 1)
            {
                guess.basis = CandidateBasis::Declared;
            }
            guess.flags.take_if(|_| !columns.is_worth_offering(pair));
            readings.push(CandidateFormat { is_only_column_pair: only == Some(pair), ..guess });
        }
        for (format, is_likely) in columns.formats_of_long_keys(fields) {
            let guess = line_format::guess_from_line_format(start, fields, &format);
            let needs_whole_fit = format.ends_with("%h") && columns.is_ragged();
            let marked = |it: CandidateFormat| CandidateFormat {
                flags: it.flags.filter(|_| is_likely),
                needs_exact_fit: needs_whole_fit,
                ..it
            };
            readings.extend(guess.map(marked));
        }
        // The options for each further separator would bury the likely ones.
        let is_aligned = first_table.is_some_and(|it| it.alignment.is_some());
        let is_offered = match is_aligned || has_tabs {
            true => is_first,
            false => earlier == 0,
        };
        if !is_offered {
            readings.iter_mut().skip(earlier).for_each(|guess| guess.flags = None);
        }
    }
    readings
}

/// Returns the line formats of a dump without partitions, if tabs or labels show its columns.
pub(super) fn key_only_line_formats(start: &InputHead) -> Vec<String> {
    let all = find_splits(start);
    let labelled = || all.iter().find(|it| it.column_label(0).is_some() && it.alignment.is_none());
    let Some(columns) = all.iter().find(|it| it.is_tab_separated()).or_else(labelled) else {
        return Vec::new();
    };
    let mut keys: Vec<_> =
        columns.column_indexes().filter(|at| columns.column_label(*at).is_none()).collect();
    // The last one is the value.
    keys.truncate(keys.len().max(2) - 1);
    keys.into_iter().map(|key| columns.format(key, None)).collect()
}

impl ColumnSplit {
    /// Returns the possible columns of the key and the partition. Keys that may be offsets are last.
    fn pairs(&self, fields: &ReadOptions) -> Vec<(usize, usize)> {
        let partitions = self.partition_columns(fields);
        let pairs = partitions
            .iter()
            .flat_map(|partition| self.column_indexes().map(|key| (key, *partition)));
        let mut pairs: Vec<_> = pairs
            .filter(|(key, partition)| key != partition && self.column_label(*key).is_none())
            .collect();
        pairs.sort_by_cached_key(|(key, partition)| self.is_increasing(*key, *partition));
        pairs
    }

    /// Returns the only pair whose key is neither an offset nor a part of a value in JSON.
    fn only_pair(&self, pairs: &[(usize, usize)]) -> Option<(usize, usize)> {
        let json =
            self.column_indexes().find(|at| self.column(*at).any(|cell| cell.starts_with(b"{")));
        let mut possible = pairs.iter().copied().filter(|(key, partition)| {
            self.column_count == 2
                || json.is_none_or(|json| *key < json) && !self.is_increasing(*key, *partition)
        });
        possible.next().filter(|(_, partition)| {
            possible.next().is_none() && self.column_label(*partition).is_none()
        })
    }

    /// A part of a time is seldom a key or a partition. Offsets and a value in JSON are seldom the key, if
    /// another column can be it.
    fn is_worth_offering(&self, (key, partition): (usize, usize)) -> bool {
        let varies = |at: usize| self.column(at).any(|cell| Some(cell) != self.column(at).next());
        let is_rival = |at: &usize| {
            ![key, partition].contains(at)
                && self.column_label(*at).is_none()
                && varies(*at)
                && !self.column(*at).all(looks_like_time)
                && !self.is_increasing(*at, partition)
        };
        let is_json = |at: usize| self.column(at).any(|cell| cell.starts_with(b"{"));
        let is_other = self.column_indexes().filter(is_rival).any(|rival| {
            match self.is_increasing(key, partition) {
                true => !is_json(rival),
                false => (rival + 1..=key).any(is_json),
            }
        });
        !(is_other
            || self.column(partition).any(has_leading_zero)
            || self.column(key).all(looks_like_time))
    }

    /// Returns the column of the topic: the one before the partition, if it has a few names of topics.
    fn topic(&self, key: usize, partition: usize) -> Option<usize> {
        let at = partition.checked_sub(1).filter(|at| *at < key)?;
        let topics: HashSet<_> = self.column(at).collect();
        let are_few = topics.len() <= 1 + self.rows.len() / ROWS_OF_A_TOPIC;
        (are_few && topics.into_iter().all(field_names::may_be_topic)).then_some(at)
    }

    /// With `is_first`, the numbers of columns in the options would mean these columns.
    fn guess(
        &self,
        start: &InputHead,
        fields: &ReadOptions,
        (key, partition): (usize, usize),
        is_first: bool,
    ) -> Option<CandidateFormat> {
        let mut names = self.names();
        let topic = self.topic(key, partition).map(|at| (at, TOPIC_SLOT));
        for (at, slot) in [(key, KEY_SLOT), (partition, PARTITION_SLOT)].into_iter().chain(topic) {
            if let Some(name) = names.get_mut(at).filter(|_| fields.explicit_field(slot).is_none())
            {
                *name = field_names::slot_name(slot).into();
            }
        }
        let format = self.format(key, Some(partition));
        let has_labels = self.column_indexes().any(|at| self.column_label(at).is_some());
        // Only a line format notices where a raw binary key is cut.
        let has_binary_keys = self.column(key).any(has_control_byte);
        let is_table = |dialect: &Dialect| {
            dialect.has_quotes
                || fields.explicit_fields().next().is_some()
                || self.column_count > 2 && !has_labels && !has_binary_keys
        };
        if self.alignment.is_none() && self.dialect.filter(is_table).is_none() {
            return line_format::guess_from_line_format(start, fields, &format);
        }
        let [key, partition] = [key, partition].map(|at| (at + 1).to_string());
        let options = match is_first {
            true => SuggestedFlags::from_field_names(
                Some(&key),
                fields.partition_field.is_none().then_some(&partition),
            ),
            false => SuggestedFlags::from_line_format(&format),
        };
        Some(self.table(start, fields, &names).ok()?.into_guess(options))
    }

    /// Writes the columns as a line format. What follows the wanted ones is the value.
    fn format(&self, key: usize, partition: Option<usize>) -> String {
        let last = key.max(partition.unwrap_or(0));
        let columns = (0..=last).map(|at| self.letter(at, key, partition));
        let columns = columns.chain((last + 1 < self.column_count).then(|| "%s".into()));
        columns.collect::<Vec<_>>().join(&escape_literal(&self.separator))
    }

    /// Writes one column as a part of a line format.
    fn letter(&self, at: usize, key: usize, partition: Option<usize>) -> String {
        match self.column_label(at) {
            Some((label, letter)) => format!("{label}{letter}"),
            None if at == key => "%k".into(),
            None if Some(at) == partition => "%p".into(),
            None if Some(at) == partition.and_then(|it| self.topic(key, it)) => "%t".into(),
            None => "%h".into(),
        }
    }

    /// Returns the line formats in which the key has the separator in it, as in `acme:42:7` or `7 Ana Berg`.
    /// Such a key is what the numbers at the two ends of the line leave, perhaps without a value. Each format
    /// comes with whether it is likely enough to be suggested.
    fn formats_of_long_keys(&self, fields: &ReadOptions) -> Vec<(String, bool)> {
        if self.column_count <= 2 || self.alignment.is_some() {
            return Vec::new();
        }
        let from_end = |at: usize| self.rows.iter().filter_map(move |row| row.iter().nth_back(at));
        let is_plain = |at: &usize| {
            self.column_label(*at).is_some() || self.column(*at).all(is_integer_or_time)
        };
        let numbers_from =
            |from: usize| from + (from..self.column_indexes().end).take_while(is_plain).count();
        let last_numbers = self
            .column_indexes()
            .take_while(|at| from_end(*at).all(|it| is_integer_or_time(it)))
            .count();
        let separator = escape_literal(&self.separator);
        let has_json =
            |from| self.rows.iter().all(|row| row.iter().skip(from).any(|it| it.starts_with(b"{")));
        let mut formats = Vec::new();
        let mut add =
            |before: usize, partition: Option<usize>, after: Vec<&str>, is_likely: bool| {
                // Keys seldom have tabs, and a further column must not pass as a part of one.
                let most_others = if self.is_tab_separated() { 1 } else { self.column_count - 1 };
                if before + after.len() <= most_others {
                    let first = (0..=before).map(|at| self.letter(at, before, partition));
                    let all: Vec<_> = first.chain(after.into_iter().map(String::from)).collect();
                    formats.push((all.join(&separator), is_likely && !self.is_tab_separated()));
                }
            };
        for partition in self.partition_columns(fields).into_iter().take(2) {
            let before = numbers_from(partition + 1);
            let is_likely = !self.column(partition).any(has_leading_zero);
            let has_value = has_json(before + 1);
            if has_value {
                add(before, Some(partition), vec!["{%s"], is_likely);
            }
            for after in [last_numbers, last_numbers + 1, 0] {
                add(before, Some(partition), vec!["%h"; after], is_likely && !has_value);
            }
            add(partition + 1, Some(partition), Vec::new(), false);
        }
        let most =
            fields.partition_count.map_or(MAX_PLAUSIBLE_PARTITIONS, |count| count.get().into());
        let is_partition =
            |at: &usize| from_end(*at).all(|it| parse_integer_cell(it).is_some_and(|it| it < most));
        for at in self.column_indexes().filter(is_partition).take(2) {
            let last =
                |count| (0..count).rev().map(|it| if it == at { "%p" } else { "%h" }).collect();
            let is_likely = !from_end(at).any(|it| has_leading_zero(it));
            add(numbers_from(0), None, last(last_numbers.max(at + 1)), is_likely);
            add(0, None, last(at + 1), false);
        }
        formats.dedup_by(|next, first| next.0 == first.0);
        formats
    }

    fn names(&self) -> Vec<String> {
        (1..=self.column_count).map(|number| number.to_string()).collect()
    }

    fn table(
        &self,
        start: &InputHead,
        fields: &ReadOptions,
        names: &[String],
    ) -> Result<CandidateFormat, Error> {
        let (layout, slots) = self.layout(start, fields, names)?;
        let Some(dialect) = self.dialect else {
            let alignment =
                self.alignment.clone().ok_or("a table must have one sign between its fields")?;
            let table =
                PrintedTableParser::new(TableFrame::from_alignment(self.names(), alignment), slots);
            let what = "a table without a header, with spaces between fields".into();
            return Ok(CandidateFormat::new(InputFormat::Csv, what, layout, move || table.clone()));
        };
        let shape =
            TableColumns { count: self.column_count, header: Vec::new(), slot_columns: slots };
        let separator = separator_name(dialect.separator);
        let what = format!("a table without a header, with a {separator} between fields");
        Ok(CandidateFormat::new(InputFormat::Csv, what, layout, move || {
            DelimitedParser::new(dialect, shape.clone())
        }))
    }

    /// Returns the layout of columns with these names, and each wanted slot with its column.
    fn layout(
        &self,
        start: &InputHead,
        fields: &ReadOptions,
        names: &[String],
    ) -> Result<(FieldMapping, Vec<(usize, usize)>), Error> {
        let mut layout = FieldMapping::from_field_names(
            &start.name,
            (RowKind::Table, names),
            &dump_tools::UNKNOWN,
            fields,
        )?;
        layout.use_default_null_tokens();
        layout.is_topic_guessed = true;
        layout.is_table = self.dialect.is_some_and(|dialect| dialect.has_quotes);
        let (mut slots, count) = (Vec::new(), self.column_count);
        for (slot, name) in layout.slot_names.iter_mut().enumerate() {
            let Some(name) = name else { continue };
            let column = names.iter().position(|it| it == name).ok_or_else(|| {
                let why = format_args!("a column without a name must be 1 to {count}, got {name}");
                Error::in_source(&start.name, why)
            })?;
            *name = format!("column {}", column + 1);
            slots.push((slot, column));
        }
        Ok((layout, slots))
    }
}
