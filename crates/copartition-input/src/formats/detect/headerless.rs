//! Guesses the key and the partition among columns without names, such as those of `kcat -f '%p\t%k\n'`.

use std::collections::HashSet;

use copartition_analysis::Error;

use super::columns::{
    Columns, MOST_PARTITIONS, has_leading_zero, is_numeric, is_time, number, split, tables,
};
use super::options::Options;
use super::printed;
use super::reading::{Basis, Reading};
use crate::formats::binary_keys::has_control_byte;
use crate::formats::cell::{KEY, PARTITION, TOPIC};
use crate::formats::encoding::Start;
use crate::formats::fields::{Fields, Purpose};
use crate::formats::format::InputFormat;
use crate::formats::layout::{Holder, Layout};
use crate::formats::names;
use crate::formats::printed_table::{Frame, PrintedTable};
use crate::formats::table::{Dialect, Shape, Table, name_of};
use crate::formats::template::escaped;
use crate::formats::tools;

/// A column of topics has at least this many rows for each name after the first.
const ROWS_OF_A_TOPIC: usize = 10;

/// Reads the columns that the options name by their numbers.
pub(super) fn numbered(
    start: &Start,
    fields: &Fields,
    all: &[Columns],
) -> Result<Option<Reading>, Error> {
    let key = fields.key.as_ref().and_then(|key| key.names().first()?.parse().ok());
    let has_key = |it: &&Columns| key.is_some_and(|key| (1..=it.count).contains(&key));
    let table = tables(all).find(has_key);
    table.map(|columns| columns.table(start, fields, &columns.names())).transpose()
}

/// Returns a guess for each pair of columns that may be the key and the partition. `is_table` is whether an
/// option or the file's name says that there are columns.
pub(super) fn readings(
    start: &Start,
    fields: &Fields,
    all: &[Columns],
    is_table: bool,
) -> Vec<Reading> {
    let first_table = tables(all).next();
    let has_tabs = all.iter().any(Columns::has_tabs);
    let mut readings = Vec::<Reading>::new();
    for columns in all {
        let earlier = readings.len();
        let is_first = first_table.is_some_and(|it| std::ptr::eq(it, columns));
        let is_sure = is_table || fields.purpose == Purpose::Partitions || columns.has_tabs();
        let pairs = columns.pairs(fields);
        let only = columns.only_pair(&pairs).filter(|_| is_sure && earlier == 0);
        for pair in pairs {
            let Some(mut guess) = columns.guess(start, fields, pair, is_first) else { continue };
            if fields.expects_pairs && readings.is_empty() && columns.count == 2 && pair == (0, 1) {
                guess.basis = Basis::Given;
            }
            guess.options.take_if(|_| !columns.is_worth_offering(pair));
            readings.push(Reading { is_only_pair: only == Some(pair), ..guess });
        }
        for (format, is_likely) in columns.formats_of_long_keys(fields) {
            let guess = printed::guess_of_format(start, fields, &format);
            let needs_whole_fit = format.ends_with("%h") && columns.is_ragged();
            let marked = |it: Reading| Reading {
                options: it.options.filter(|_| is_likely),
                needs_whole_fit,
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
            readings.iter_mut().skip(earlier).for_each(|guess| guess.options = None);
        }
    }
    readings
}

/// Returns the line formats of a dump without partitions, if tabs or labels show its columns.
pub(super) fn formats_of_keys(start: &Start) -> Vec<String> {
    let all = split(start);
    let labelled = || all.iter().find(|it| it.label(0).is_some() && it.alignment.is_none());
    let Some(columns) = all.iter().find(|it| it.has_tabs()).or_else(labelled) else {
        return Vec::new();
    };
    let mut keys: Vec<_> = columns.all().filter(|at| columns.label(*at).is_none()).collect();
    // The last one is the value.
    keys.truncate(keys.len().max(2) - 1);
    keys.into_iter().map(|key| columns.format(key, None)).collect()
}

impl Columns {
    /// Returns the possible columns of the key and the partition. Keys that may be offsets are last.
    fn pairs(&self, fields: &Fields) -> Vec<(usize, usize)> {
        let partitions = self.partitions(fields);
        let pairs = partitions.iter().flat_map(|partition| self.all().map(|key| (key, *partition)));
        let mut pairs: Vec<_> = pairs
            .filter(|(key, partition)| key != partition && self.label(*key).is_none())
            .collect();
        pairs.sort_by_cached_key(|(key, partition)| self.counts(*key, *partition));
        pairs
    }

    /// Returns the only pair whose key is neither an offset nor a part of a value in JSON.
    fn only_pair(&self, pairs: &[(usize, usize)]) -> Option<(usize, usize)> {
        let json = self.all().find(|at| self.column(*at).any(|cell| cell.starts_with(b"{")));
        let mut possible = pairs.iter().copied().filter(|(key, partition)| {
            self.count == 2 || json.is_none_or(|json| *key < json) && !self.counts(*key, *partition)
        });
        possible
            .next()
            .filter(|(_, partition)| possible.next().is_none() && self.label(*partition).is_none())
    }

    /// A part of a time is seldom a key or a partition. Offsets and a value in JSON are seldom the key, if
    /// another column can be it.
    fn is_worth_offering(&self, (key, partition): (usize, usize)) -> bool {
        let varies = |at: usize| self.column(at).any(|cell| Some(cell) != self.column(at).next());
        let is_rival = |at: &usize| {
            ![key, partition].contains(at)
                && self.label(*at).is_none()
                && varies(*at)
                && !self.column(*at).all(is_time)
                && !self.counts(*at, partition)
        };
        let is_json = |at: usize| self.column(at).any(|cell| cell.starts_with(b"{"));
        let is_other = self.all().filter(is_rival).any(|rival| match self.counts(key, partition) {
            true => !is_json(rival),
            false => (rival + 1..=key).any(is_json),
        });
        !(is_other || self.column(partition).any(has_leading_zero) || self.column(key).all(is_time))
    }

    /// Returns the column of the topic: the one before the partition, if it has a few names of topics.
    fn topic(&self, key: usize, partition: usize) -> Option<usize> {
        let at = partition.checked_sub(1).filter(|at| *at < key)?;
        let topics: HashSet<_> = self.column(at).collect();
        let are_few = topics.len() <= 1 + self.rows.len() / ROWS_OF_A_TOPIC;
        (are_few && topics.into_iter().all(names::may_be_topic)).then_some(at)
    }

    /// With `is_first`, the numbers of columns in the options would mean these columns.
    fn guess(
        &self,
        start: &Start,
        fields: &Fields,
        (key, partition): (usize, usize),
        is_first: bool,
    ) -> Option<Reading> {
        let mut names = self.names();
        let topic = self.topic(key, partition).map(|at| (at, TOPIC));
        for (at, slot) in [(key, KEY), (partition, PARTITION)].into_iter().chain(topic) {
            if let Some(name) = names.get_mut(at).filter(|_| fields.named(slot).is_none()) {
                *name = names::of_slot(slot).into();
            }
        }
        let format = self.format(key, Some(partition));
        let has_labels = self.all().any(|at| self.label(at).is_some());
        // Only a line format notices where a raw binary key is cut.
        let has_binary_keys = self.column(key).any(has_control_byte);
        let is_table = |dialect: &Dialect| {
            dialect.has_quotes
                || fields.all_named().next().is_some()
                || self.count > 2 && !has_labels && !has_binary_keys
        };
        if self.alignment.is_none() && self.dialect.filter(is_table).is_none() {
            return printed::guess_of_format(start, fields, &format);
        }
        let [key, partition] = [key, partition].map(|at| (at + 1).to_string());
        let options = match is_first {
            true => {
                Options::of_fields(Some(&key), fields.partition.is_none().then_some(&partition))
            }
            false => Options::of_format(&format),
        };
        Some(self.table(start, fields, &names).ok()?.guessed(options))
    }

    /// Writes the columns as a line format. What follows the wanted ones is the value.
    fn format(&self, key: usize, partition: Option<usize>) -> String {
        let last = key.max(partition.unwrap_or(0));
        let columns = (0..=last).map(|at| self.letter(at, key, partition));
        let columns = columns.chain((last + 1 < self.count).then(|| "%s".into()));
        columns.collect::<Vec<_>>().join(&escaped(&self.separator))
    }

    /// Writes one column as a part of a line format.
    fn letter(&self, at: usize, key: usize, partition: Option<usize>) -> String {
        match self.label(at) {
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
    fn formats_of_long_keys(&self, fields: &Fields) -> Vec<(String, bool)> {
        if self.count <= 2 || self.alignment.is_some() {
            return Vec::new();
        }
        let from_end = |at: usize| self.rows.iter().filter_map(move |row| row.iter().nth_back(at));
        let is_plain = |at: &usize| self.label(*at).is_some() || self.column(*at).all(is_numeric);
        let numbers_from = |from: usize| from + (from..self.all().end).take_while(is_plain).count();
        let last_numbers =
            self.all().take_while(|at| from_end(*at).all(|it| is_numeric(it))).count();
        let separator = escaped(&self.separator);
        let has_json =
            |from| self.rows.iter().all(|row| row.iter().skip(from).any(|it| it.starts_with(b"{")));
        let mut formats = Vec::new();
        let mut add =
            |before: usize, partition: Option<usize>, after: Vec<&str>, is_likely: bool| {
                // Keys seldom have tabs, and a further column must not pass as a part of one.
                let most_others = if self.has_tabs() { 1 } else { self.count - 1 };
                if before + after.len() <= most_others {
                    let first = (0..=before).map(|at| self.letter(at, before, partition));
                    let all: Vec<_> = first.chain(after.into_iter().map(String::from)).collect();
                    formats.push((all.join(&separator), is_likely && !self.has_tabs()));
                }
            };
        for partition in self.partitions(fields).into_iter().take(2) {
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
        let most = fields.partitions.map_or(MOST_PARTITIONS, |count| count.get().into());
        let is_partition =
            |at: &usize| from_end(*at).all(|it| number(it).is_some_and(|it| it < most));
        for at in self.all().filter(is_partition).take(2) {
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
        (1..=self.count).map(|number| number.to_string()).collect()
    }

    fn table(&self, start: &Start, fields: &Fields, names: &[String]) -> Result<Reading, Error> {
        let (layout, slots) = self.layout(start, fields, names)?;
        let Some(dialect) = self.dialect else {
            let alignment =
                self.alignment.clone().ok_or("a table must have one sign between its fields")?;
            let table = PrintedTable::new(Frame::aligned(self.names(), alignment), slots);
            let what = "a table without a header, with spaces between fields".into();
            return Ok(Reading::new(InputFormat::Csv, what, layout, move || table.clone()));
        };
        let shape = Shape { columns: self.count, header: Vec::new(), slots };
        let separator = name_of(dialect.separator);
        let what = format!("a table without a header, with a {separator} between fields");
        Ok(Reading::new(InputFormat::Csv, what, layout, move || Table::new(dialect, shape.clone())))
    }

    /// Returns the layout of columns with these names, and each wanted slot with its column.
    fn layout(
        &self,
        start: &Start,
        fields: &Fields,
        names: &[String],
    ) -> Result<(Layout, Vec<(usize, usize)>), Error> {
        let mut layout =
            Layout::of_names(&start.name, (Holder::Table, names), &tools::UNKNOWN, fields)?;
        layout.guess_nulls();
        layout.is_topic_guessed = true;
        layout.is_table = self.dialect.is_some_and(|dialect| dialect.has_quotes);
        let (mut slots, count) = (Vec::new(), self.count);
        for (slot, name) in layout.names.iter_mut().enumerate() {
            let Some(name) = name else { continue };
            let column = names.iter().position(|it| it == name).ok_or_else(|| {
                let why = format_args!("a column without a name must be 1 to {count}, got {name}");
                Error::of(&start.name, why)
            })?;
            *name = format!("column {}", column + 1);
            slots.push((slot, column));
        }
        Ok((layout, slots))
    }
}
