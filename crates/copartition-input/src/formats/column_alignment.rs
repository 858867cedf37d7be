//! Where the columns of a table are, if only spaces keep them apart.
//!
//! A cell may be empty or have spaces in it, so its place in the line tells its column. Places count
//! characters.

use std::ops::Range;

/// How the rows of such a table are cut into cells.
#[derive(Clone)]
pub(super) struct ColumnAlignment {
    columns: usize,
    /// The places between the columns, which are blank in each row; `None` if the rows are not aligned.
    gaps: Option<Vec<Range<usize>>>,
    /// The side on which each cell is in line with its name.
    side: Option<Side>,
    words: Words,
    /// Whether each row starts with an index that has no name, as in pandas.
    has_index: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Left,
    Right,
}

/// What the words of a row that is out of line say about its cells.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Words {
    Nothing,
    /// In all of the first rows, each cell is one word.
    AreCells,
    /// It is guessed that only the last cell has several words.
    AreFirstCells,
}

/// Gaps are looked for in this many characters of a row.
const WIDEST: usize = 1 << 16;

impl ColumnAlignment {
    /// Takes the columns from a line such as `---  -----`.
    pub(super) fn from_border(border: &[u8]) -> Self {
        Self::of_gaps(between(&spans(border)).collect())
    }

    /// Finds how rows stand below a header of single words. A key in the first column may start with a
    /// number that is no index.
    pub(super) fn from_header(header: &[u8], rows: &[&[u8]], is_key_first: bool) -> Self {
        let names = spans(header);
        let starts_with_index = |row: &&[u8]| {
            let cell = row.get(..byte_at(row, names.first().map_or(0, |name| name.end)));
            let cell = cell.unwrap_or_default().trim_ascii_end();
            let digits = cell.iter().take_while(|byte| byte.is_ascii_digit()).count();
            !cell.starts_with(b" ")
                && (has_gap(cell) || !is_key_first && cell.get(digits) == Some(&b' '))
        };
        let is_most = |count: usize| 2 * count > rows.len();
        let has_index = header.starts_with(b" ")
            && rows.iter().all(|row| !row.starts_with(b" "))
            && is_most(rows.iter().copied().filter(starts_with_index).count());
        let are_words =
            rows.iter().all(|row| spans(row).len() == names.len() + usize::from(has_index));
        let words = if are_words { Words::AreCells } else { Words::Nothing };
        let loose = Self { columns: names.len(), gaps: None, side: None, words, has_index };
        let rated = [Side::Right, Side::Left].map(|side| {
            let it = Self { gaps: Some(side.gaps(&names)), side: Some(side), ..loose.clone() };
            let is_clear = |cells: &Vec<&[u8]>| !cells.iter().any(|cell| has_gap(cell));
            (rows.iter().filter_map(|row| it.by_place(row)).filter(is_clear).count(), it)
        });
        match rated.into_iter().max_by_key(|(fitting, _)| *fitting) {
            Some((fitting, best)) if is_most(fitting) => best,
            _ => {
                let blank = blank_runs(rows.iter().copied().chain([header]));
                Self { gaps: between(&names).map(|it| widest_gap(&blank, &it)).collect(), ..loose }
            }
        }
    }

    /// Finds the columns of rows without a header: at least two spaces stand between them in every row.
    pub(super) fn from_rows<'a>(rows: impl Iterator<Item = &'a [u8]>, most: usize) -> Self {
        let runs = blank_runs(rows).into_iter().filter(|run| run.len() > 1 && run.start > 0);
        Self::of_gaps(runs.map(|run| run.end - 1..run.end).take(most - 1).collect())
    }

    /// Takes each word of a row for a cell, and the rest of the line for the last one.
    pub(super) const fn from_word_count(columns: usize) -> Self {
        Self { columns, gaps: None, side: None, words: Words::AreFirstCells, has_index: false }
    }

    fn of_gaps(gaps: Vec<Range<usize>>) -> Self {
        let columns = gaps.len() + 1;
        Self { columns, gaps: Some(gaps), side: None, words: Words::Nothing, has_index: false }
    }

    pub(super) const fn column_count(&self) -> usize {
        self.columns
    }

    /// Takes the widths of a later table with the same columns from its header.
    pub(super) fn realign_to_header(&mut self, header: &[u8]) {
        self.gaps = self.side.map(|side| side.gaps(&spans(header)));
    }

    /// The same for its border.
    pub(super) fn realign_to_border(&mut self, border: &[u8]) {
        let later = Self::from_border(border);
        if later.columns == self.columns {
            *self = later;
        }
    }

    /// Returns the cells of a row; `None` if it is not clear where they are.
    pub(super) fn split_row<'a>(&self, row: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        let rest = row.get(self.index_end(row)..)?;
        let split = |between: &[u8], most| {
            Some(parts(rest, between, most)).filter(|it| it.len() == self.columns)
        };
        let by_gaps = || split(b"  ", self.columns + 1);
        let cells = match self.words {
            Words::AreFirstCells => return split(b" ", self.columns),
            _ if row.is_ascii() => self.by_place(row).or_else(by_gaps),
            // Tools differ in how wide they count other characters, so a cell may be out of its place.
            _ => {
                let is_clear = |cells: &Vec<&[u8]>| !cells.iter().any(|cell| has_gap(cell));
                by_gaps().or_else(|| self.by_place(row).filter(is_clear))
            }
        };
        cells.or_else(|| split(b" ", self.columns + 1).filter(|_| self.words == Words::AreCells))
    }

    fn by_place<'a>(&self, row: &'a [u8]) -> Option<Vec<&'a [u8]>> {
        let (mut cells, mut rest, mut place) = (Vec::with_capacity(self.columns), row, 0);
        for gap in self.gaps.as_ref()? {
            let (cell, behind) = rest.split_at(byte_at(rest, gap.start - place));
            let (blank, behind) = behind.split_at(gap.len().min(behind.len()));
            blank.iter().all(|byte| *byte == b' ').then_some(())?;
            cells.push(cell);
            (rest, place) = (behind, gap.end);
        }
        cells.push(rest.trim_ascii_end());
        let first = cells.first_mut()?;
        *first = first.get(self.index_end(row)..)?.trim_ascii_start();
        let in_line = |cell: &'a [u8]| match (self.side, cell, cell.trim_ascii()) {
            (Some(Side::Left), [b' ', ..], [_, ..]) | (Some(Side::Right), [.., b' '], [_, ..]) => {
                None
            }
            (.., trimmed) => Some(trimmed),
        };
        cells.into_iter().map(in_line).collect()
    }

    /// An index is a number, or any text before two spaces.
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
    fn gaps(self, names: &[Range<usize>]) -> Vec<Range<usize>> {
        let place = |it: Range<usize>| if self == Self::Left { it.end - 1 } else { it.start };
        between(names).map(place).map(|at| at..at + 1).collect()
    }
}

/// Splits a line at runs of spaces, into at most `most` parts.
pub(super) fn split_words(line: &[u8], most: usize) -> Vec<&[u8]> {
    parts(line, b" ", most)
}

fn parts<'a>(line: &'a [u8], between: &[u8], most: usize) -> Vec<&'a [u8]> {
    let (mut parts, mut rest) = (Vec::new(), line.trim_ascii());
    while !rest.is_empty() {
        let end = memchr::memmem::find(rest, between).filter(|_| parts.len() + 1 < most);
        let (part, behind) = rest.split_at(end.unwrap_or(rest.len()));
        parts.push(part);
        rest = behind.trim_ascii_start();
    }
    parts
}

fn has_gap(cell: &[u8]) -> bool {
    memchr::memmem::find(cell, b"  ").is_some()
}

/// Chooses the gap between two names. A space at the same place in each cell, as in a time, is blank in
/// each row too, but it is narrower.
fn widest_gap(blank: &[Range<usize>], names: &Range<usize>) -> Option<Range<usize>> {
    let runs = || blank.iter().filter(|run| names.contains(&run.start));
    let widest = runs().max_by_key(|run| run.len())?;
    // The cells of later rows may be wider, and grow away from their name's side.
    let at = if widest.end == names.end { widest.end - 1 } else { widest.start };
    (runs().filter(|run| run.len() == widest.len()).count() == 1).then_some(at..at + 1)
}

/// Returns the places that are blank in each line.
fn blank_runs<'a>(lines: impl Iterator<Item = &'a [u8]>) -> Vec<Range<usize>> {
    let mut is_blank = Vec::new();
    for span in lines.flat_map(spans) {
        is_blank.resize(is_blank.len().max(span.end), true);
        is_blank.get_mut(span).unwrap_or_default().fill(false);
    }
    runs(is_blank.into_iter())
}

/// Returns the places of a line's words.
fn spans(line: &[u8]) -> Vec<Range<usize>> {
    runs(line.iter().filter(|byte| starts_character(**byte)).take(WIDEST).map(|byte| *byte != b' '))
}

fn runs(is_inside: impl Iterator<Item = bool>) -> Vec<Range<usize>> {
    let mut runs = Vec::<Range<usize>>::new();
    for (at, _) in is_inside.enumerate().filter(|(_, is_inside)| *is_inside) {
        match runs.last_mut() {
            Some(last) if last.end == at => last.end += 1,
            _ => runs.push(at..at + 1),
        }
    }
    runs
}

fn between(spans: &[Range<usize>]) -> impl Iterator<Item = Range<usize>> {
    spans.iter().zip(spans.iter().skip(1)).map(|(one, next)| one.end..next.start)
}

/// Returns where the character at a place starts, or else the line's length.
fn byte_at(line: &[u8], place: usize) -> usize {
    let mut starts = line.iter().enumerate().filter(|(_, byte)| starts_character(**byte));
    starts.nth(place).map_or(line.len(), |(at, _)| at)
}

const fn starts_character(byte: u8) -> bool {
    byte & 0xc0 != 0x80
}
