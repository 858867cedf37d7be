//! Finds the line that keeps a list of keys and partitions from being recognized.
//!
//! A column counts as the partitions only if all of its cells are integers, so one typo hides it.
//! The errors for an unknown format would then quote the first line, which is correct. This module
//! only chooses a better error. It never makes an input readable.

use copartition_analysis::Error;

use super::columns::{
    MAX_COLUMNS, MAX_ROWS, find_splits, is_record_line, parse_integer_cell, partition_limit,
};
use crate::formats::input_head::InputHead;
use crate::formats::parser::excerpt;
use crate::formats::read_options::{ReadOptions, ReadPurpose};

/// A place in a line where the partition may be.
struct FieldPosition<'a> {
    separator: &'a str,
    /// The field's index, or `None` for the last field, after a key that may contain the separator.
    index: Option<usize>,
}

impl FieldPosition<'_> {
    /// Returns whether `line` has several fields, and an integer below `limit` in this one.
    fn has_partition(&self, line: &[u8], limit: u64) -> bool {
        let line = String::from_utf8_lossy(line);
        let field = match self.index {
            Some(index) => line.split(self.separator).nth(index),
            None => line.rsplit(self.separator).next(),
        };
        let integer =
            field.and_then(|field| parse_integer_cell(field.trim_matches('"').as_bytes()));
        line.contains(self.separator) && integer.is_some_and(|integer| integer < limit)
    }
}

/// Returns the error for the first line without a partition, if the first line and at least half of
/// the sampled lines have one in the same field.
///
/// For `a,2`, `b,5` and `c,x`, that is line 3. There is no such error for `a,x`, `b,y` and `c,2`.
pub(super) fn find_error(head: &InputHead, options: &ReadOptions) -> Option<Error> {
    if options.purpose != ReadPurpose::KeysAndPartitions {
        return None;
    }
    let limit = partition_limit(options);
    let mut lines = (1..).zip(head.lines()).filter(|(_, line)| is_record_line(line));
    let sample: Vec<&[u8]> = lines.clone().map(|(_, line)| line).take(MAX_ROWS).collect();
    let first_line = sample.first()?;

    let splits = find_splits(head);
    let (position, _) = splits
        .iter()
        .filter(|split| split.alignment.is_none())
        .flat_map(|split| {
            let indexes = (0..MAX_COLUMNS).map(Some).chain([None]);
            indexes.map(|index| FieldPosition { separator: &split.separator, index })
        })
        .filter(|position| position.has_partition(first_line, limit))
        .map(|position| {
            let count = sample.iter().filter(|line| position.has_partition(line, limit)).count();
            (position, count)
        })
        .filter(|(_, count)| 2 * count >= sample.len())
        // A pair ends with its partition, even if its key contains numbers too.
        .max_by_key(|(position, count)| {
            (options.expects_key_partition_pairs && position.index.is_none(), *count)
        })?;

    let (number, line) = lines.find(|(_, line)| !position.has_partition(line, limit))?;
    let range = options.partition_count.map(|count| format!(" (0 to {})", count.get() - 1));
    let requirement =
        format!("line must have a partition{} like the lines above it", range.unwrap_or_default());
    let error = Error::invalid_value(requirement, excerpt(line)).with_hint(
        "; if the line is right, check the partition count, or name the partition's field with \
             --line-format. Otherwise, correct or remove it",
    );
    Some(Error::at_line(&head.name, number, error))
}
