//! Lines of `kcat -f` whose keys are raw binary data.
//!
//! The tool escapes nothing, so a key is cut where one of its bytes is a line end or a separator. The
//! `long`s 10 and 13 would both be read as seven zeros. Such records are skipped, and the others are read.

use std::collections::BTreeMap;

use copartition_analysis::records::SkippedKind;

use super::cell::{Cell, KEY, PARTITION, Row};
use super::container::{
    At, Container, Piece, Role, Sink, next_line, start_of_line, without_return,
};
use super::template::Template;
use super::tools::is_notice;

/// How many of the first lines decide whether the keys are binary.
const MAX_SAMPLED_LINES: usize = 1000;
/// The keys are binary if at least one in this many is. Many numbers are printable by chance.
const MAX_KEYS_PER_BINARY_KEY: usize = 20;

/// A line format that skips the records whose binary key is cut.
#[derive(Clone)]
pub(super) struct BinaryLines {
    template: Template,
    /// The longest length that many binary keys have. The cut ones may be the majority.
    key_width: usize,
    /// Whether a carriage return belongs to each line end, and so not to a key.
    has_crlf: bool,
    follows_fragment: bool,
}

impl BinaryLines {
    /// Returns `None` if the keys at the start of an input are text.
    pub(super) fn detect(template: &Template, start: &[u8]) -> Option<Self> {
        if template.skips_other_lines() {
            return None;
        }

        let (mut keys, mut has_crlf) = (0, true);
        let mut widths: BTreeMap<usize, usize> = BTreeMap::new();
        let lines = start.split_inclusive(|byte| *byte == b'\n').take(MAX_SAMPLED_LINES);
        for line in lines.filter_map(|line| line.strip_suffix(b"\n")) {
            has_crlf &= line.ends_with(b"\r");
            let row = template.split(without_return(line), 0);
            if let Some(Cell::Text(key @ [_, ..])) = row.map(|row| row.get(KEY)) {
                keys += 1;
                if is_binary(key) {
                    *widths.entry(key.len()).or_default() += 1;
                }
            }
        }

        let binary_keys: usize = widths.values().sum();
        let max_count = *widths.values().max()?;
        let (key_width, _) = widths.into_iter().rfind(|(_, count)| count * 10 >= max_count)?;
        (binary_keys * MAX_KEYS_PER_BINARY_KEY >= keys).then(|| Self {
            template: template.clone().with_binary_key_width(key_width),
            key_width,
            has_crlf,
            follows_fragment: false,
        })
    }

    /// Returns the fields of a line; `None` if it is only a fragment of a record.
    fn split<'a>(&self, line: &'a [u8]) -> Option<Row<'a>> {
        let row = self.template.split(without_return(line), 0)?;
        let has_partition = matches!(row.get(PARTITION).whole(), Ok(Some(_)));
        (has_partition || !self.template.has(PARTITION)).then_some(row)
    }

    /// Returns whether a line has only a part of its key. `following` is the next line, if there is one.
    fn is_cut(&self, line: &[u8], row: &Row<'_>, following: Option<&[u8]>) -> bool {
        if self.template.starts_with_key() && self.follows_fragment {
            return true;
        }
        let is_continued =
            || following.is_some_and(|next| !is_notice(next) && self.split(next).is_none());
        if self.template.ends_with_key() {
            return line.ends_with(b"\r") && !self.has_crlf || is_continued();
        }
        let is_short = matches!(row.get(KEY), Cell::Text(key) if key.len() < self.key_width);
        is_short && (self.template.fits_key_width(line, self.key_width) || is_continued())
    }
}

impl Container for BinaryLines {
    fn next(
        &mut self,
        text: &[u8],
        is_end: bool,
        number: u64,
        sink: &mut dyn Sink,
    ) -> Result<Option<Piece>, At> {
        let mut parts = text.splitn(2, |byte| *byte == b'\n');
        let (line, rest) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        let Some(following) = start_of_line(rest, is_end) else { return Ok(None) };
        if is_notice(line) {
            return self.template.next(text, is_end, number, sink);
        }

        let following = (!rest.is_empty()).then_some(following);
        let row = self.split(line);
        let is_whole = row.as_ref().is_some_and(|row| !self.is_cut(line, row, following));
        self.follows_fragment = row.is_none();
        if is_whole {
            self.template.next(text, is_end, number, sink)
        } else {
            next_line(text, is_end, |_, _| Ok(Role::Skipped(SkippedKind::CutKey)))
        }
    }
}

/// Returns whether bytes are not UTF-8, or have a control character other than white space.
pub(super) fn is_binary(bytes: &[u8]) -> bool {
    has_control_byte(bytes) || std::str::from_utf8(bytes).is_err()
}

/// Returns whether bytes have a control character other than white space, which text in Latin-1 lacks too.
pub(super) fn has_control_byte(bytes: &[u8]) -> bool {
    bytes.iter().any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace())
}
