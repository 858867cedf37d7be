//! The tables that are compiled from the rows of `table.rs`.

#![expect(
    clippy::indexing_slicing,
    reason = "each index is a row, and most are checked at compile time"
)]

use super::Client;
use super::row::Row;
use super::setting::Setting;
use super::table::ROWS;
use super::text_buffer::TextBuffer;

/// The texts of all settings, one after another, and the offset at which each row's text starts.
/// The last offset is the end.
const TEXTS: &(TextBuffer, [usize; ROWS.len() + 1]) = &{
    let (mut buffer, mut offsets) = (TextBuffer::new(), [0; ROWS.len() + 1]);
    let mut row = 0;
    while row < ROWS.len() {
        ROWS[row].setting.write(&mut buffer);
        row += 1;
        offsets[row] = buffer.as_bytes().len();
    }
    (buffer, offsets)
};

/// The used part of the buffer, which is all that the program stores.
static TEXT_BYTES: [u8; TEXTS.0.as_bytes().len()] =
    *TEXTS.0.as_bytes().first_chunk().expect("a slice has its own length");

/// Returns the text of the setting in `ROWS[row]`.
#[expect(clippy::panic, reason = "a panic in const evaluation is a compile error")]
const fn setting_text(row: usize) -> &'static str {
    let (_, offsets) = TEXTS;
    let (up_to_end, _) = TEXT_BYTES.split_at(offsets[row + 1]);
    let (_, bytes) = up_to_end.split_at(offsets[row]);
    let Ok(text) = str::from_utf8(bytes) else { panic!("an offset splits a character") };
    text
}

/// All known clients, with one row for each version range and setting.
pub static CLIENTS: &[Client] = &{
    let mut clients = [const { Row::client("").client }; ROWS.len()];
    let mut row = 0;
    while row < ROWS.len() {
        clients[row] = Client { written: setting_text(row), index: row as u16, ..ROWS[row].client };
        row += 1;
    }
    clients
};

/// The setting of each row of [`CLIENTS`]. It is a separate table, so that the linker leaves it out
/// of programs that only compute partitions.
static SETTINGS: [Setting; ROWS.len()] = {
    let mut settings = [Setting::described(""); ROWS.len()];
    let mut row = 0;
    while row < ROWS.len() {
        settings[row] = ROWS[row].setting;
        row += 1;
    }
    settings
};

const COMPOUND_COUNT: usize = {
    let (mut count, mut row) = (0, 0);
    while row < ROWS.len() {
        count += ROWS[row].setting.is_compound() as usize;
        row += 1;
    }
    count
};

/// The few compound settings, each with the index of its row. A program that only prints settings,
/// such as the web page, links this table instead of [`SETTINGS`].
static COMPOUND_SETTINGS: [(u16, Setting); COMPOUND_COUNT] = {
    let mut settings = [(0, Setting::described("")); COMPOUND_COUNT];
    let (mut count, mut row) = (0, 0);
    while row < ROWS.len() {
        if ROWS[row].setting.is_compound() {
            settings[count] = (row as u16, ROWS[row].setting);
            count += 1;
        }
        row += 1;
    }
    settings
};

impl Client {
    /// Returns the typed setting if pasting [`written`](Self::written) is not enough, because it has
    /// two values, a prerequisite or declarations.
    #[doc(hidden)]
    pub fn compound_setting(&self) -> Option<&'static Setting> {
        let (_, setting) = COMPOUND_SETTINGS.iter().find(|(index, _)| *index == self.index)?;
        Some(setting)
    }

    /// Returns the data from which [`written`](Self::written) is derived.
    #[doc(hidden)]
    pub fn typed_setting(&self) -> &'static Setting {
        &SETTINGS[usize::from(self.index)]
    }
}
