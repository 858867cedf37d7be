//! Finds the columns of a printed table in which only spaces separate the cells, as pandas prints
//! it.
//!
//! A cell may be empty or contain spaces, so its position in the line determines its column.
//! Positions count characters, not bytes. A *gap* is a range of positions between two columns that
//! is blank in every row.

use std::ops::Range;

/// Describes how the rows of a space-aligned table are split into cells.
#[derive(Clone)]
pub(super) struct ColumnAlignment {
    column_count: usize,
    /// The gaps between the columns; `None` if the rows are not aligned.
    gaps: Option<Vec<Range<usize>>>,
    /// The side on which each cell is aligned with its column's name, if there is such a side.
    side: Option<Side>,
    word_rule: WordRule,
    /// Whether each row starts with an index that has no name, as in pandas.
    has_index: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Right,
}

/// How words map to cells in a row that cannot be split by position.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WordRule {
    /// The words do not determine the cells.
    Unrelated,
    /// In all of the first rows, each cell is one word.
    OneWordPerCell,
    /// It is guessed that only the last cell has several words.
    LastCellTakesRest,
}

/// How many characters of a row are searched for gaps.
const MAX_ROW_CHARACTERS: usize = 1 << 16;

impl ColumnAlignment {
    /// Takes the columns from a line such as `---  -----`.
    pub(super) fn from_border(border: &[u8]) -> Self {
        Self::from_gaps(ranges_between(&word_ranges(border)).collect())
    }

    /// Finds how `rows` are aligned below a `header` whose names are single words.
    ///
    /// The cells are right-aligned or left-aligned if that splits most rows cleanly. Otherwise the
    /// gaps are positions that are blank in every row. `is_key_first` is whether the first column
    /// is the key, which may start with a number that is not an index.
    pub(super) fn from_header(header: &[u8], rows: &[&[u8]], is_key_first: bool) -> Self {
        let names = word_ranges(header);
        let has_index = has_index_column(header, &names, rows, is_key_first);
        let word_count = names.len() + usize::from(has_index);
        let word_rule = if rows.iter().all(|row| word_ranges(row).len() == word_count) {
            WordRule::OneWordPerCell
        } else {
            WordRule::Unrelated
        };
        let unaligned =
            Self { column_count: names.len(), gaps: None, side: None, word_rule, has_index };

        let candidates = [Side::Right, Side::Left].map(|side| {
            let alignment =
                Self { gaps: Some(side.gaps(&names)), side: Some(side), ..unaligned.clone() };
            let fitting_rows = rows.iter().filter_map(|row| alignment.split_cleanly(row)).count();
            (fitting_rows, alignment)
        });
        if let Some((fitting_rows, best)) =
            candidates.into_iter().max_by_key(|(fitting_rows, _)| *fitting_rows)
            && 2 * fitting_rows > rows.len()
        {
            return best;
        }

        let blank = blank_runs(rows.iter().copied().chain([header]));
        let gaps = ranges_between(&names).map(|range| widest_gap(&blank, &range)).collect();
        Self { gaps, ..unaligned }
    }

    /// Finds up to `max_count` columns in rows without a header. At least two spaces must separate
    /// the columns in every row.
    pub(super) fn from_rows<'a>(rows: impl Iterator<Item = &'a [u8]>, max_count: usize) -> Self {
        let runs = blank_runs(rows).into_iter().filter(|run| run.len() > 1 && run.start > 0);
        Self::from_gaps(runs.map(|run| run.end - 1..run.end).take(max_count - 1).collect())
    }

    /// Treats each word of a row as a cell, and the rest of the line as the last cell.
    pub(super) const fn from_word_count(column_count: usize) -> Self {
        Self {
            column_count,
            gaps: None,
            side: None,
            word_rule: WordRule::LastCellTakesRest,
            has_index: false,
        }
    }

    fn from_gaps(gaps: Vec<Range<usize>>) -> Self {
        let column_count = gaps.len() + 1;
        Self {
            column_count,
            gaps: Some(gaps),
            side: None,
            word_rule: WordRule::Unrelated,
            has_index: false,
        }
    }

    pub(super) const fn column_count(&self) -> usize {
        self.column_count
    }

    /// Takes the column widths from the header of a later table with the same columns.
    pub(super) fn realign_to_header(&mut self, header: &[u8]) {
        self.gaps = self.side.map(|side| side.gaps(&word_ranges(header)));
    }

    /// Takes the column widths from the border of a later table, if it has as many columns.
    pub(super) fn realign_to_border(&mut self, border: &[u8]) {
        let later_alignment = Self::from_border(border);
        if later_alignment.column_count == self.column_count {
            *self = later_alignment;
        }
    }

    /// Returns the cells of a row; `None` if it is not clear where they are.
    pub(super) fn split_row<'a>(&self, row: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        let rest = row.get(self.index_end(row)..)?;
        let split = |separator: &[u8], max_count| {
            let cells = split_at_most(rest, separator, max_count);
            (cells.len() == self.column_count).then_some(cells)
        };
        if self.word_rule == WordRule::LastCellTakesRest {
            return split(b" ", self.column_count);
        }

        // Allowing one cell too many reveals a row that has more cells than the table has columns.
        let split_at_double_spaces = || split(b"  ", self.column_count + 1);
        let cells = if row.is_ascii() {
            self.split_by_position(row).or_else(split_at_double_spaces)
        } else {
            // Tools disagree about the width of other characters, so a cell may be shifted.
            split_at_double_spaces().or_else(|| self.split_cleanly(row))
        };
        if cells.is_none() && self.word_rule == WordRule::OneWordPerCell {
            return split(b" ", self.column_count + 1);
        }
        cells
    }

    /// Splits a row by position, but returns `None` if a cell seems to span two columns.
    fn split_cleanly<'a>(&self, row: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        self.split_by_position(row).filter(|cells| !cells.iter().any(|cell| has_gap(cell)))
    }

    /// Splits a row at the gaps. Returns `None` if a gap is not blank, or a cell is not aligned.
    fn split_by_position<'a>(&self, row: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        let mut cells = Vec::with_capacity(self.column_count);
        let (mut rest, mut position) = (row, 0);
        for gap in self.gaps.as_ref()? {
            let (cell, after) = rest.split_at(byte_index(rest, gap.start - position));
            let (blank, after) = after.split_at(gap.len().min(after.len()));
            if blank.iter().any(|byte| *byte != b' ') {
                return None;
            }
            cells.push(cell);
            (rest, position) = (after, gap.end);
        }
        cells.push(rest.trim_ascii_end());

        let first = cells.first_mut()?;
        *first = first.get(self.index_end(row)..)?.trim_ascii_start();
        let trim_if_aligned = |cell: &'a [u8]| match (self.side, cell, cell.trim_ascii()) {
            (Some(Side::Left), [b' ', ..], [_, ..]) | (Some(Side::Right), [.., b' '], [_, ..]) => {
                None
            }
            (.., trimmed) => Some(trimmed),
        };
        cells.into_iter().map(trim_if_aligned).collect()
    }

    /// Returns the length of the row's index in bytes, or 0 if the table has no index. An index is
    /// a number, or any text before two spaces.
    fn index_end(&self, row: &[u8]) -> usize {
        if !self.has_index {
            return 0;
        }
        let digits = row.iter().take_while(|byte| byte.is_ascii_digit()).count();
        match row.get(digits) {
            Some(b' ') => digits,
            _ => memchr::memmem::find(row, b"  ").unwrap_or(row.len()),
        }
    }
}

impl Side {
    /// Returns a gap of one character between each two names, next to the aligned side.
    fn gaps(self, names: &[Range<usize>]) -> Vec<Range<usize>> {
        let gap = |blank: Range<usize>| {
            let position = if self == Self::Left { blank.end - 1 } else { blank.start };
            position..position + 1
        };
        ranges_between(names).map(gap).collect()
    }
}

/// Returns whether the rows start with an unnamed index, as in pandas.
///
/// The header must be indented, and no row may be. Most rows must also have two cells up to the end
/// of the first name: `0  user-1` does, and `user-1` does not.
fn has_index_column(
    header: &[u8],
    names: &[Range<usize>],
    rows: &[&[u8]],
    is_key_first: bool,
) -> bool {
    let first_name_end = names.first().map_or(0, |name| name.end);
    let starts_with_index = |row: &&[u8]| {
        let (cell, _) = row.split_at(byte_index(row, first_name_end));
        let cell = cell.trim_ascii_end();
        let digits = cell.iter().take_while(|byte| byte.is_ascii_digit()).count();
        !cell.starts_with(b" ")
            && (has_gap(cell) || !is_key_first && cell.get(digits) == Some(&b' '))
    };
    header.starts_with(b" ")
        && rows.iter().all(|row| !row.starts_with(b" "))
        && 2 * rows.iter().copied().filter(starts_with_index).count() > rows.len()
}

/// Splits a line at runs of spaces, into at most `max_count` words. The last takes the rest.
pub(super) fn split_words(line: &[u8], max_count: usize) -> Vec<&[u8]> {
    split_at_most(line, b" ", max_count)
}

/// Splits a line at `separator` into at most `max_count` cells, and skips white space before each.
fn split_at_most<'a>(line: &'a [u8], separator: &[u8], max_count: usize) -> Vec<&'a [u8]> {
    let mut cells = Vec::new();
    let mut rest = line.trim_ascii();
    while !rest.is_empty() {
        let is_last = cells.len() + 1 >= max_count;
        let end = if is_last { None } else { memchr::memmem::find(rest, separator) };
        let (cell, after) = rest.split_at(end.unwrap_or(rest.len()));
        cells.push(cell);
        rest = after.trim_ascii_start();
    }
    cells
}

/// Returns whether a cell contains two spaces in a row, which usually separate columns.
fn has_gap(cell: &[u8]) -> bool {
    memchr::memmem::find(cell, b"  ").is_some()
}

/// Chooses the gap in the widest `blank` run that starts between two names; `None` if there is a
/// tie. A space inside every cell, as between a date and a time, is blank in each row too, but it
/// is narrower.
fn widest_gap(blank: &[Range<usize>], between_names: &Range<usize>) -> Option<Range<usize>> {
    let candidates = || blank.iter().filter(|run| between_names.contains(&run.start));
    let widest = candidates().max_by_key(|run| run.len())?;
    // The cells of later rows may be wider, and grow away from their name's side.
    let index = if widest.end == between_names.end { widest.end - 1 } else { widest.start };
    (candidates().filter(|run| run.len() == widest.len()).count() == 1).then_some(index..index + 1)
}

/// Returns the ranges of positions that are blank in every line.
#[expect(clippy::indexing_slicing, reason = "the vector is first resized to fit the word")]
fn blank_runs<'a>(lines: impl Iterator<Item = &'a [u8]>) -> Vec<Range<usize>> {
    let mut is_blank = Vec::new();
    for word in lines.flat_map(word_ranges) {
        is_blank.resize(is_blank.len().max(word.end), true);
        is_blank[word].fill(false);
    }
    true_runs(is_blank.into_iter())
}

/// Returns the range of positions of each word in a line.
fn word_ranges(line: &[u8]) -> Vec<Range<usize>> {
    let characters = line.iter().filter(|byte| starts_character(**byte)).take(MAX_ROW_CHARACTERS);
    true_runs(characters.map(|byte| *byte != b' '))
}

/// Returns the index ranges in which `is_inside` yields `true`.
fn true_runs(is_inside: impl Iterator<Item = bool>) -> Vec<Range<usize>> {
    let mut runs = Vec::<Range<usize>>::new();
    for (index, _) in is_inside.enumerate().filter(|(_, is_inside)| *is_inside) {
        match runs.last_mut() {
            Some(last) if last.end == index => last.end += 1,
            _ => runs.push(index..index + 1),
        }
    }
    runs
}

/// Returns the ranges that lie between consecutive `words`.
fn ranges_between(words: &[Range<usize>]) -> impl Iterator<Item = Range<usize>> {
    words.iter().zip(words.iter().skip(1)).map(|(range, next)| range.end..next.start)
}

/// Returns the byte index of the character at `position`, or the line's length if it is shorter.
fn byte_index(line: &[u8], position: usize) -> usize {
    let mut starts = line.iter().enumerate().filter(|(_, byte)| starts_character(**byte));
    starts.nth(position).map_or(line.len(), |(index, _)| index)
}

/// Returns whether a byte is not a UTF-8 continuation byte.
pub(super) const fn starts_character(byte: u8) -> bool {
    byte & 0xc0 != 0x80
}
