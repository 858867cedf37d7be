//! Finds how the text of an input is encoded, and keeps its start for the detection.

use std::io::{self, BufRead, BufReader, Cursor, ErrorKind, Read};
use std::mem;

use copartition_analysis::Error;
use copartition_analysis::limits::MAX_LINE_BYTES;

use super::compression::{self, Compression};
use super::dump_tools::is_tool_message;
use super::pipe::is_pause;
use super::text_bytes::{BYTE_ORDER_MARK, strip_carriage_return, swap_line_endings};

/// This much is looked at, unless the first record is longer.
const SAMPLE: usize = 64 * 1024;

/// An input as UTF-8 or bytes, with lines that end in a line feed, and its start in memory.
pub(super) struct InputHead {
    pub(super) name: String,
    bytes: Vec<u8>,
    rest: Box<dyn Read>,
    /// Whether the start is the whole input.
    pub(super) is_entire_input: bool,
    /// Whether the lines so far must be enough, since the next one may only come after their answers.
    is_interactive: bool,
    /// Whether the lines end in carriage returns, which were swapped with line feeds.
    pub(super) has_swapped_line_endings: bool,
    /// What was found, for the note.
    pub(super) applied_decoders: Vec<&'static str>,
}

impl InputHead {
    /// With `is_exact`, only the name can show a compression, and no byte is changed.
    pub(super) fn new(
        name: &str,
        input: Box<dyn Read>,
        is_interactive: bool,
        is_exact: bool,
    ) -> Result<Self, Error> {
        let mut start = Self {
            name: name.into(),
            bytes: Vec::new(),
            rest: compression::decompress(Compression::from_file_name(name), input),
            is_entire_input: false,
            is_interactive,
            has_swapped_line_endings: false,
            applied_decoders: Vec::new(),
        };
        start.fill(SAMPLE)?;
        if !is_exact {
            start.decode()?;
        }
        Ok(start)
    }

    pub(super) fn text(&self) -> &[u8] {
        &self.bytes
    }

    /// Returns the whole lines of the start, without their line ends.
    pub(super) fn lines(&self) -> impl Iterator<Item = &[u8]> + Clone {
        let lines = self.bytes.split_inclusive(|byte| *byte == b'\n');
        let lines = lines
            .filter_map(|line| line.strip_suffix(b"\n").or(self.is_entire_input.then_some(line)));
        lines.map(strip_carriage_return)
    }

    /// Doubles the start; `false` if there is no more, or the limit of a record is reached.
    pub(super) fn grow(&mut self) -> Result<bool, Error> {
        if self.is_entire_input || self.bytes.len() >= MAX_LINE_BYTES {
            return Ok(false);
        }
        self.fill((2 * self.bytes.len()).clamp(SAMPLE, MAX_LINE_BYTES))?;
        Ok(true)
    }

    /// Whether more can be read without keeping an answer from a program that waits for it.
    pub(super) const fn may_block(&self) -> bool {
        !self.is_interactive
    }

    /// Leaves only the first line in the start, however much more has come already.
    pub(super) fn keep_first_line(&mut self) {
        let Some(end) = memchr::memchr(b'\n', &self.bytes) else { return };
        let later = Cursor::new(self.bytes.split_off(end + 1));
        self.wrap_rest(|rest| Box::new(later.chain(rest)));
    }

    /// Reads what comes after the start through another reader.
    pub(super) fn wrap_rest(&mut self, reader: impl FnOnce(Box<dyn Read>) -> Box<dyn Read>) {
        let rest = mem::replace(&mut self.rest, Box::new(io::empty()));
        self.rest =
            reader(if mem::take(&mut self.is_entire_input) { Box::new(io::empty()) } else { rest });
    }

    /// Waits for as much as the start of a file has, or until a pipe pauses.
    pub(super) fn wait_for_more(&mut self) -> Result<(), Error> {
        self.is_interactive = false;
        if self.is_entire_input { Ok(()) } else { self.fill(SAMPLE.max(self.bytes.len())) }
    }

    /// Returns the input after its first bytes, and the number of lines in those.
    pub(super) fn into_reader_after(self, skipped: usize) -> (Box<dyn Read>, u64) {
        let lines = self.bytes.iter().take(skipped).filter(|byte| **byte == b'\n').count();
        let mut start = Cursor::new(self.bytes);
        start.set_position(skipped as u64);
        // A terminal would wait for a second end of the input.
        let rest = if self.is_entire_input { Box::new(io::empty()) } else { self.rest };
        (Box::new(start.chain(rest)), lines as u64)
    }

    fn decode(&mut self) -> Result<(), Error> {
        if let Some(compression) = Compression::from_magic_bytes(&self.bytes) {
            self.through(compression.name(), |it| compression::decompress(Some(compression), it))?;
        }
        let refused: [(&[u8], &str); 5] = [
            (b"\xff\xfe\0\0", "UTF-32: save it as UTF-8"),
            (b"\0\0\xfe\xff", "UTF-32: save it as UTF-8"),
            (b"PK\x03\x04", "a ZIP archive or a workbook: unpack it, or save it as CSV"),
            (b"\xd0\xcf\x11\xe0", "a workbook: save it as CSV"),
            (b"PAR1\x15", "Parquet in a stream: name the file itself, not compressed"),
        ];
        if let Some((_, got)) = refused.iter().find(|(start, _)| self.bytes.starts_with(start)) {
            return Err(Error::in_source(
                &self.name,
                format_args!("input must be text, got {got}"),
            ));
        }
        if let Some(unit) = utf16_order(&self.bytes) {
            self.through("UTF-16", |it| Box::new(Utf16::new(it, unit)))?;
        }
        if self.bytes.starts_with(BYTE_ORDER_MARK) {
            self.bytes.drain(..BYTE_ORDER_MARK.len());
        }
        if has_return_ends(&self.bytes) {
            self.has_swapped_line_endings = true;
            self.through("CR line ends", |it| Box::new(Swapped(it)))?;
        }
        Ok(())
    }

    /// Reads the input from its start again, through a decoder.
    fn through(
        &mut self,
        name: &'static str,
        decoder: impl FnOnce(Box<dyn Read>) -> Box<dyn Read>,
    ) -> Result<(), Error> {
        let start = Cursor::new(mem::take(&mut self.bytes));
        self.wrap_rest(|rest| decoder(Box::new(start.chain(rest))));
        self.applied_decoders.push(name);
        self.fill(SAMPLE)
    }

    fn fill(&mut self, most: usize) -> Result<(), Error> {
        let mut end = self.bytes.len();
        self.bytes.resize(most, 0);
        while let Some(free @ [_, ..]) = self.bytes.get_mut(end..) {
            let read = match self.rest.read(free) {
                Err(why) if is_pause(&why) => {
                    self.is_interactive |=
                        may_await_answer(self.bytes.get(..end).unwrap_or_default());
                    if self.is_interactive && end > 0 {
                        break;
                    }
                    continue;
                }
                Err(why) if why.kind() == ErrorKind::Interrupted => continue,
                read => read.map_err(|why| Error::in_source(&self.name, why))?,
            };
            end += read;
            self.is_entire_input = read == 0;
            if self.is_entire_input
                || self.is_interactive && free.iter().take(read).any(|it| *it == b'\n')
            {
                break;
            }
        }
        self.bytes.truncate(end);
        Ok(())
    }
}

/// Whether a text is whole lines, and more than what a consumer prints while it connects.
fn may_await_answer(text: &[u8]) -> bool {
    text.strip_suffix(b"\n")
        .is_some_and(|text| !text.split(|byte| *byte == b'\n').all(is_tool_message))
}

/// Whether the first line ends in a carriage return without a line feed, and most others do too.
fn has_return_ends(text: &[u8]) -> bool {
    let first = text.iter().position(|byte| b"\r\n".contains(byte)).unwrap_or(text.len());
    let count = |byte| memchr::memchr_iter(byte, text).count();
    let next = text.iter().skip(first).find(|byte| **byte != b'\r');
    first < text.len() && next != Some(&b'\n') && count(b'\r') > count(b'\n')
}

/// Reads two bytes as a unit of UTF-16.
type Unit = fn([u8; 2]) -> u16;

/// Finds UTF-16 by its byte order mark, or else by a first line of ASCII.
fn utf16_order(text: &[u8]) -> Option<Unit> {
    [u16::from_le_bytes, u16::from_be_bytes].into_iter().find(|unit: &Unit| {
        let mut units = text.as_chunks().0.iter().map(|pair| unit(*pair));
        let printable = units.clone().take_while(|unit| matches!(unit, 9 | 32..127)).count();
        units.clone().next() == Some(0xfeff)
            || printable > 0 && matches!(units.nth(printable), Some(10 | 13))
            || printable >= 16
    })
}

/// Converts UTF-16 to UTF-8. Half of a surrogate pair becomes U+FFFD, which marks a key as lost.
struct Utf16 {
    input: BufReader<Box<dyn Read>>,
    unit: Unit,
    /// The bytes of a character that is not complete yet.
    unread: Vec<u8>,
    decoded: Cursor<String>,
}

impl Utf16 {
    fn new(input: Box<dyn Read>, unit: Unit) -> Self {
        let input = BufReader::with_capacity(SAMPLE, input);
        Self { input, unit, unread: Vec::new(), decoded: Cursor::default() }
    }
}

impl Read for Utf16 {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.decoded.fill_buf()?.is_empty() {
            let new = self.input.fill_buf()?;
            let length = new.len();
            match (length, self.unread.len()) {
                (0, 0) => return Ok(0),
                (0, _) => return Err(io::Error::other("UTF-16 text is incomplete")),
                _ => self.unread.extend_from_slice(new),
            }
            self.input.consume(length);
            let mut units: Vec<u16> =
                self.unread.as_chunks().0.iter().map(|pair| (self.unit)(*pair)).collect();
            units.pop_if(|last| (0xd800..0xdc00).contains(last));
            self.unread.drain(..2 * units.len());
            self.decoded = Cursor::new(String::from_utf16_lossy(&units));
        }
        self.decoded.read(buffer)
    }
}

struct Swapped(Box<dyn Read>);

impl Read for Swapped {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.0.read(buffer)?;
        swap_line_endings(buffer.get_mut(..read).unwrap_or_default());
        Ok(read)
    }
}
