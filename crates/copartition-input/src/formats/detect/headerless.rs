//! Guesses which unnamed columns hold the key and the partition, as in the output of
//! `kcat -f '%p\t%k\n'`.
//!
//! Each [`ColumnSplit`] yields one guess per possible pair of columns, and further guesses in which
//! the key itself contains the separator. `selection` then checks which guess a partitioner
//! confirms.
//!
//! Most guesses are expressed as kcat line formats, with these placeholders: `%k` is the key, `%p`
//! the partition, `%t` the topic, `%s` the value, and `%h` any other column.

use std::collections::HashSet;

use copartition_analysis::Error;

use super::candidate_format::{CandidateBasis, CandidateFormat};
use super::columns::{
    ColumnSplit, find_splits, has_leading_zero, is_integer_or_time, looks_like_time,
    numbered_splits, parse_integer_cell, partition_limit,
};
use super::line_format;
use super::suggested_flags::SuggestedFlags;
use crate::formats::binary_keys::has_control_byte;
use crate::formats::delimited::{DelimitedParser, TableColumns};
use crate::formats::dump_tools;
use crate::formats::field_mapping::{FieldMapping, RowKind};
use crate::formats::field_names;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::line_format::escape_literal;
use crate::formats::printed_table::{PrintedTableParser, TableFrame};
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT};
use crate::formats::row_splitter::{Dialect, separator_name};

/// Minimum number of rows per additional distinct name, for a column to count as topic names.
/// A higher value allows fewer topics in one dump.
const MIN_ROWS_PER_EXTRA_TOPIC: usize = 10;

/// Maximum number of partition columns that are tried at each end of a line, for keys that contain
/// the separator.
const MAX_PARTITION_COLUMNS: usize = 2;

/// The indexes of the columns that a guess takes for the key and the partition.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ColumnPair {
    key: usize,
    partition: usize,
}

/// A line format in which the key contains the separator.
struct CompositeKeyFormat {
    line_format: String,
    /// Whether the format is likely enough to be suggested to the user.
    is_likely: bool,
}

/// Returns the candidate for column numbers such as `--key-field 2`, or `None` if the key's field
/// is not the number of a column.
pub(super) fn candidate_from_column_numbers(
    head: &InputHead,
    options: &ReadOptions,
    splits: &[ColumnSplit],
) -> Result<Option<CandidateFormat>, Error> {
    let key_number = options.key_field.as_ref().and_then(|key| key.names().first()?.parse().ok());
    let Some(key_number) = key_number else { return Ok(None) };
    numbered_splits(splits)
        .find(|split| (1..=split.column_count).contains(&key_number))
        .map(|split| split.table_candidate(head, options, &split.column_numbers()))
        .transpose()
}

/// Returns a guess for each way in which the columns may hold the key and the partition.
///
/// `is_table` is whether a flag or the file name says that the input has columns.
pub(super) fn guess_candidates(
    head: &InputHead,
    options: &ReadOptions,
    splits: &[ColumnSplit],
    is_table: bool,
) -> Vec<CandidateFormat> {
    let numbered_split = numbered_splits(splits).next();
    let has_tabs = splits.iter().any(ColumnSplit::is_tab_separated);
    let is_aligned = numbered_split.is_some_and(|split| split.alignment.is_some());

    let mut guesses = Vec::<CandidateFormat>::new();
    for split in splits {
        let earlier_count = guesses.len();
        let is_numbered = numbered_split.is_some_and(|numbered| std::ptr::eq(numbered, split));
        let has_columns = is_table
            || options.purpose == ReadPurpose::KeysAndPartitions
            || split.is_tab_separated();
        let pairs = split.possible_pairs(options);
        let only_pair = if has_columns && earlier_count == 0 {
            split.only_plausible_pair(&pairs)
        } else {
            None
        };

        for pair in pairs {
            let Some(mut guess) = split.guess_pair(head, options, pair, is_numbered) else {
                continue;
            };
            // The user was asked for lines of a key and its partition, so that order is no guess.
            if options.expects_key_partition_pairs
                && guesses.is_empty()
                && split.column_count == 2
                && pair == (ColumnPair { key: 0, partition: 1 })
            {
                guess.basis = CandidateBasis::Declared;
            }
            if !split.is_worth_suggesting(pair) {
                guess.flags = None;
            }
            guess.has_unambiguous_fields = only_pair == Some(pair);
            guesses.push(guess);
        }

        for format in split.composite_key_formats(options) {
            let guess = line_format::guess_from_line_format(head, options, &format.line_format);
            let Some(mut guess) = guess else { continue };
            if !format.is_likely {
                guess.flags = None;
            }
            guess.needs_exact_fit = format.line_format.ends_with("%h") && split.is_ragged();
            guesses.push(guess);
        }

        // Only one split's flags are suggested. Those of all other separators would bury them.
        let is_suggested = if is_aligned || has_tabs { is_numbered } else { earlier_count == 0 };
        if !is_suggested {
            guesses.iter_mut().skip(earlier_count).for_each(|guess| guess.flags = None);
        }
    }
    guesses
}

/// Returns the possible line formats of a dump without partitions, such as `%k\t%s`. There are
/// none unless tabs or the console consumer's labels mark the columns.
pub(super) fn key_only_line_formats(head: &InputHead) -> Vec<String> {
    let splits = find_splits(head);
    let find_labelled =
        || splits.iter().find(|split| split.column_label(0).is_some() && split.alignment.is_none());
    let Some(split) = splits.iter().find(|split| split.is_tab_separated()).or_else(find_labelled)
    else {
        return Vec::new();
    };

    let mut key_columns: Vec<_> =
        split.column_indexes().filter(|index| split.column_label(*index).is_none()).collect();
    // Of several unlabelled columns, the last is the value.
    if key_columns.len() > 1 {
        key_columns.pop();
    }
    key_columns.into_iter().map(|key| split.line_format(key, None)).collect()
}

impl ColumnSplit {
    /// Returns every pair of columns that may be the key and the partition. Pairs whose key looks
    /// like an offset come last.
    fn possible_pairs(&self, options: &ReadOptions) -> Vec<ColumnPair> {
        let mut pairs = Vec::new();
        for partition in self.partition_columns(options) {
            for key in self.column_indexes() {
                if key != partition && self.column_label(key).is_none() {
                    pairs.push(ColumnPair { key, partition });
                }
            }
        }
        // The sort is stable, so the pairs otherwise stay in the order of their columns.
        pairs.sort_by_cached_key(|pair| self.is_increasing(pair.key, pair.partition));
        pairs
    }

    /// Returns the only pair whose key is neither an offset nor part of a JSON value. With only two
    /// columns, the key may look like either.
    ///
    /// Lines such as `3,user-1,{"a":1}` have such a pair. Lines such as `3,user-1,paid` have two
    /// possible keys, and yield `None`. So does a pair whose partition has a label.
    fn only_plausible_pair(&self, pairs: &[ColumnPair]) -> Option<ColumnPair> {
        let first_json_column = self.column_indexes().find(|index| self.has_json(*index));
        let mut plausible = pairs.iter().copied().filter(|pair| {
            let is_before_json = first_json_column.is_none_or(|json| pair.key < json);
            self.column_count == 2
                || (is_before_json && !self.is_increasing(pair.key, pair.partition))
        });
        match (plausible.next(), plausible.next()) {
            (Some(pair), None) if self.column_label(pair.partition).is_none() => Some(pair),
            _ => None,
        }
    }

    /// Returns whether any cell of a column starts like a JSON object.
    fn has_json(&self, index: usize) -> bool {
        self.column(index).any(|cell| cell.starts_with(b"{"))
    }

    /// Returns whether a pair of columns is likely enough to be suggested to the user.
    ///
    /// Part of a date or time is seldom a key or a partition. Offsets and JSON values are seldom
    /// the key if another column can be. So for `3,17,user-1` and `3,18,user-2`, the third column
    /// is suggested as the key and the second is not.
    fn is_worth_suggesting(&self, ColumnPair { key, partition }: ColumnPair) -> bool {
        let varies =
            |index: usize| self.column(index).any(|cell| Some(cell) != self.column(index).next());
        let may_be_key = |index: &usize| {
            ![key, partition].contains(index)
                && self.column_label(*index).is_none()
                && varies(*index)
                && !self.column(*index).all(looks_like_time)
                && !self.is_increasing(*index, partition)
        };
        let has_better_key = self.column_indexes().filter(may_be_key).any(|rival| {
            if self.is_increasing(key, partition) {
                !self.has_json(rival)
            } else {
                // Is the key inside a JSON value that follows the rival column?
                (rival + 1..=key).any(|index| self.has_json(index))
            }
        });

        !has_better_key
            && !self.column(partition).any(has_leading_zero)
            && !self.column(key).all(looks_like_time)
    }

    /// Returns the column of the topic, such as the first in `orders,3,user-1`.
    ///
    /// The column must come directly before the partition, come before the key, and hold only a
    /// few distinct values, all of them valid topic names.
    fn topic_column(&self, key: usize, partition: usize) -> Option<usize> {
        let index = partition.checked_sub(1).filter(|index| *index < key)?;
        let topics: HashSet<_> = self.column(index).collect();
        let are_few = topics.len() <= 1 + self.rows.len() / MIN_ROWS_PER_EXTRA_TOPIC;
        (are_few && topics.into_iter().all(field_names::may_be_topic)).then_some(index)
    }

    /// Creates the guess for one pair of columns, as a table or as a line format.
    ///
    /// `is_numbered` is whether column numbers in flags refer to this split. If they do not, a
    /// line format is suggested instead.
    fn guess_pair(
        &self,
        head: &InputHead,
        options: &ReadOptions,
        ColumnPair { key, partition }: ColumnPair,
        is_numbered: bool,
    ) -> Option<CandidateFormat> {
        let mut names = self.column_numbers();
        let topic = self.topic_column(key, partition).map(|index| (index, TOPIC_SLOT));
        for (index, slot) in [(key, KEY_SLOT), (partition, PARTITION_SLOT)].into_iter().chain(topic)
        {
            if options.explicit_field(slot).is_none()
                && let Some(name) = names.get_mut(index)
            {
                *name = field_names::slot_name(slot).into();
            }
        }

        let format = self.line_format(key, Some(partition));
        let has_labels = self.column_indexes().any(|index| self.column_label(index).is_some());
        // Only the parser of line formats notices when a raw binary key is cut in two.
        let has_binary_keys = self.column(key).any(has_control_byte);
        let needs_table_parser = |dialect: &Dialect| {
            dialect.has_quotes
                || options.explicit_fields().next().is_some()
                || (self.column_count > 2 && !has_labels && !has_binary_keys)
        };
        if self.alignment.is_none() && self.dialect.filter(needs_table_parser).is_none() {
            return line_format::guess_from_line_format(head, options, &format);
        }

        let flags = if is_numbered {
            let [key, partition] = [key, partition].map(|index| (index + 1).to_string());
            let partition = options.partition_field.is_none().then_some(partition.as_str());
            SuggestedFlags::from_field_names(Some(&key), partition)
        } else {
            SuggestedFlags::from_line_format(&format)
        };
        Some(self.table_candidate(head, options, &names).ok()?.into_guess(flags))
    }

    /// Returns the line format for these key and partition columns, such as `%p,%h,%k,%s`.
    /// Everything after the later of the two is the value.
    fn line_format(&self, key: usize, partition: Option<usize>) -> String {
        let last = key.max(partition.unwrap_or(0));
        let mut placeholders: Vec<_> =
            (0..=last).map(|index| self.placeholder(index, key, partition)).collect();
        if last + 1 < self.column_count {
            placeholders.push("%s".into());
        }
        placeholders.join(&escape_literal(&self.separator))
    }

    /// Returns the part of a line format that stands for one column, including any label.
    fn placeholder(&self, index: usize, key: usize, partition: Option<usize>) -> String {
        match self.column_label(index) {
            Some((label, placeholder)) => format!("{label}{placeholder}"),
            None if index == key => "%k".into(),
            None if Some(index) == partition => "%p".into(),
            None if Some(index)
                == partition.and_then(|partition| self.topic_column(key, partition)) =>
            {
                "%t".into()
            }
            None => "%h".into(),
        }
    }

    /// Returns the line formats in which the key contains the separator, as in `acme:42:7` (the
    /// key `acme:42` on partition 7) or `7 Ana Berg`.
    ///
    /// Such a key is whatever remains between the numeric columns at the two ends of the line,
    /// possibly after removing a value.
    fn composite_key_formats(&self, options: &ReadOptions) -> Vec<CompositeKeyFormat> {
        if self.column_count <= 2 || self.alignment.is_some() {
            return Vec::new();
        }

        let trailing_numbers = self
            .column_indexes()
            .take_while(|index| self.column_from_end(*index).all(is_integer_or_time))
            .count();
        let mut formats = self.formats_with_leading_partition(options, trailing_numbers);
        formats.extend(self.formats_with_trailing_partition(options, trailing_numbers));
        formats.dedup_by(|next, previous| next.line_format == previous.line_format);
        formats
    }

    /// Returns the composite key formats in which the partition comes before the key.
    /// `trailing_numbers` is the number of numeric columns at the end of each line.
    fn formats_with_leading_partition(
        &self,
        options: &ReadOptions,
        trailing_numbers: usize,
    ) -> Vec<CompositeKeyFormat> {
        let mut formats = Vec::new();
        for partition in self.partition_columns(options).into_iter().take(MAX_PARTITION_COLUMNS) {
            let mut add = |key: usize, after_key: &[&str], is_likely: bool| {
                formats.extend(self.composite_key_format(
                    key,
                    Some(partition),
                    after_key,
                    is_likely,
                ));
            };
            let key = self.skip_numeric_columns(partition + 1);
            let is_likely = !self.column(partition).any(has_leading_zero);

            let has_json_value = self
                .rows
                .iter()
                .all(|row| row.iter().skip(key + 1).any(|cell| cell.starts_with(b"{")));
            if has_json_value {
                // The key ends before the brace that opens the value.
                add(key, &["{%s"], is_likely);
            }
            // The key is followed by the trailing numbers, by a value and those, or by nothing.
            for column_count in [trailing_numbers, trailing_numbers + 1, 0] {
                add(key, &vec!["%h"; column_count], is_likely && !has_json_value);
            }
            // The numbers after the partition may belong to the key, but that is too unlikely to
            // suggest.
            add(partition + 1, &[], false);
        }
        formats
    }

    /// Returns the composite key formats in which the partition comes after the key.
    /// `trailing_numbers` is the number of numeric columns at the end of each line.
    fn formats_with_trailing_partition(
        &self,
        options: &ReadOptions,
        trailing_numbers: usize,
    ) -> Vec<CompositeKeyFormat> {
        let limit = partition_limit(options);
        let may_be_partition = |from_end: &usize| {
            self.column_from_end(*from_end)
                .all(|cell| parse_integer_cell(cell).is_some_and(|value| value < limit))
        };

        let mut formats = Vec::new();
        for from_end in self.column_indexes().filter(may_be_partition).take(MAX_PARTITION_COLUMNS) {
            let last_placeholders = |count: usize| -> Vec<&str> {
                (0..count).rev().map(|index| if index == from_end { "%p" } else { "%h" }).collect()
            };
            let is_likely = !self.column_from_end(from_end).any(has_leading_zero);

            // The key excludes the numbers at both ends of the line.
            let key = self.skip_numeric_columns(0);
            let after_key = last_placeholders(trailing_numbers.max(from_end + 1));
            formats.extend(self.composite_key_format(key, None, &after_key, is_likely));

            // The key is everything before the partition, which is too unlikely to suggest.
            let after_key = last_placeholders(from_end + 1);
            formats.extend(self.composite_key_format(0, None, &after_key, false));
        }
        formats
    }

    /// Builds the format whose key starts in column `key` and is followed by the placeholders in
    /// `after_key`. `partition` is the partition's column if it comes before the key, and `None` if
    /// `after_key` has the `%p`. Returns `None` if that leaves too many columns outside the key.
    fn composite_key_format(
        &self,
        key: usize,
        partition: Option<usize>,
        after_key: &[&str],
        is_likely: bool,
    ) -> Option<CompositeKeyFormat> {
        // Keys seldom contain tabs, and an additional column must not pass for part of the key.
        let max_other_columns = if self.is_tab_separated() { 1 } else { self.column_count - 1 };
        if key + after_key.len() > max_other_columns {
            return None;
        }

        let mut placeholders: Vec<_> =
            (0..=key).map(|index| self.placeholder(index, key, partition)).collect();
        placeholders.extend(after_key.iter().copied().map(String::from));
        Some(CompositeKeyFormat {
            line_format: placeholders.join(&escape_literal(&self.separator)),
            is_likely: is_likely && !self.is_tab_separated(),
        })
    }

    /// Returns the cells that are `index` columns before the end of their row.
    fn column_from_end(&self, index: usize) -> impl Iterator<Item = &[u8]> {
        self.rows.iter().filter_map(move |row| row.iter().nth_back(index).map(Vec::as_slice))
    }

    /// Returns the index of the first column, from `start` on, that has no label and holds
    /// something other than integers and times.
    fn skip_numeric_columns(&self, start: usize) -> usize {
        let is_numeric = |index: &usize| {
            self.column_label(*index).is_some() || self.column(*index).all(is_integer_or_time)
        };
        start + (start..self.column_indexes().end).take_while(is_numeric).count()
    }

    /// Returns the names by which flags refer to the columns: `1`, `2` and so on.
    fn column_numbers(&self) -> Vec<String> {
        (1..=self.column_count).map(|number| number.to_string()).collect()
    }

    /// Creates the candidate that reads this split as a table whose columns have these `names`.
    fn table_candidate(
        &self,
        head: &InputHead,
        options: &ReadOptions,
        names: &[String],
    ) -> Result<CandidateFormat, Error> {
        let (mapping, slots) = self.map_columns(head, options, names)?;
        let Some(dialect) = self.dialect else {
            let alignment = self
                .alignment
                .clone()
                .ok_or("a table's fields must be separated by a single character")?;
            let parser = PrintedTableParser::new(
                TableFrame::from_alignment(self.column_numbers(), alignment),
                slots,
            );
            let description = "a table without a header, with spaces between fields".into();
            return Ok(CandidateFormat::new(InputFormat::Csv, description, mapping, move || {
                parser.clone()
            }));
        };

        let columns =
            TableColumns { count: self.column_count, header: Vec::new(), slot_columns: slots };
        let separator = separator_name(dialect.separator);
        let description = format!("a table without a header, with a {separator} between fields");
        Ok(CandidateFormat::new(InputFormat::Csv, description, mapping, move || {
            DelimitedParser::new(dialect, columns.clone())
        }))
    }

    /// Returns the field mapping for columns with these `names`, and a `(slot, column index)` pair
    /// for each [slot](crate#glossary) that the mapping fills.
    fn map_columns(
        &self,
        head: &InputHead,
        options: &ReadOptions,
        names: &[String],
    ) -> Result<(FieldMapping, Vec<(usize, usize)>), Error> {
        let mut mapping = FieldMapping::from_field_names(
            &head.name,
            (RowKind::Table, names),
            &dump_tools::UNKNOWN,
            options,
        )?;
        mapping.use_default_null_tokens();
        mapping.is_topic_guessed = true;
        mapping.is_table = self.dialect.is_some_and(|dialect| dialect.has_quotes);

        let mut slots = Vec::new();
        let count = self.column_count;
        for (slot, name) in mapping.slot_names.iter_mut().enumerate() {
            let Some(name) = name else { continue };
            let column = names.iter().position(|other| other == name).ok_or_else(|| {
                let reason = format_args!(
                    "the table has no header, so a column must be a number from 1 to {count}, \
                         got {name}"
                );
                Error::in_source(&head.name, reason)
            })?;
            *name = format!("column {}", column + 1);
            slots.push((slot, column));
        }
        Ok((mapping, slots))
    }
}
