//! The builder for the rows of `table.rs`, and the tables that are compiled from those rows.

use core::ops::RangeInclusive;

use super::setting::Setting;
use super::table::ROWS;
use super::text_pool::setting_text;
use super::{Client, Known, Usage};

/// All known clients, with one row for each version range and setting.
#[expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]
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
#[expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]
static SETTINGS: [Setting; ROWS.len()] = {
    let mut settings = [Setting::described(""); ROWS.len()];
    let mut row = 0;
    while row < ROWS.len() {
        settings[row] = ROWS[row].setting;
        row += 1;
    }
    settings
};

#[expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]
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
#[expect(clippy::indexing_slicing, reason = "a panic in const evaluation is a compile error")]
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
    #[expect(clippy::indexing_slicing, reason = "both tables have one element per row")]
    pub fn typed_setting(&self) -> &'static Setting {
        &SETTINGS[usize::from(self.index)]
    }
}

/// The source of one row of [`CLIENTS`].
pub(super) struct Row {
    client: Client,
    pub(super) setting: Setting,
}

impl Row {
    /// Starts a row of the client `name`.
    pub(super) const fn client(name: &'static str) -> Self {
        let client = Client {
            name,
            since: None,
            until: None,
            setting: "",
            written: "",
            default: false,
            partitioner: "",
            usage: Usage::Setting,
            known: Known::Read { source: "", why: "" },
            checked: None,
            index: 0,
            accepts_older: false,
            is_without_versions: false,
            is_long_ago: false,
        };
        Self { client, setting: Setting::described("") }
    }

    /// Sets the name that selects the row in `client:setting`.
    pub(super) const fn short_name(mut self, name: &'static str) -> Self {
        self.client.setting = name;
        self
    }

    /// Sets what users configure to get the row's behaviour.
    pub(super) const fn setting(mut self, setting: Setting) -> Self {
        self.setting = setting;
        self
    }

    /// Sets the name of the partitioner that the client then uses.
    pub(super) const fn partitioner(mut self, name: &'static str) -> Self {
        self.client.partitioner = name;
        self
    }

    /// Sets the first version that the row describes.
    pub(super) const fn since(mut self, version: &'static str) -> Self {
        self.client.since = Some(version);
        self
    }

    /// Like [`since`](Self::since), but older versions still resolve to this row, with a warning.
    /// Use it if no row describes them and a release of this project already accepted them.
    pub(super) const fn since_accepting_older(mut self, version: &'static str) -> Self {
        self.client.accepts_older = true;
        self.since(version)
    }

    /// Sets the first version that the row no longer describes, which also retires the row.
    pub(super) const fn until(mut self, version: &'static str) -> Self {
        self.client.until = Some(version);
        self.client.usage = Usage::Retired;
        self
    }

    /// Sets the oldest and the newest version that were run or read.
    pub(super) const fn checked(mut self, versions: RangeInclusive<&'static str>) -> Self {
        self.client.checked = Some((*versions.start(), *versions.end()));
        self
    }

    /// Replaces [`checked`](Self::checked) for code that has no releases, or whose release is not
    /// known. Every name with a version then gets a warning.
    pub(super) const fn without_versions(mut self) -> Self {
        self.client.is_without_versions = true;
        self
    }

    /// Marks versions too old to mention in the CLI's warning that a client's earlier versions
    /// behaved differently.
    pub(super) const fn long_ago(mut self) -> Self {
        self.client.is_long_ago = true;
        self
    }

    /// Marks the row as the client's behaviour when no partitioner is configured.
    pub(super) const fn default(mut self) -> Self {
        // A row that is already retired or a port keeps that usage.
        let usage = match self.client.usage {
            Usage::Setting => Usage::Default,
            other => other,
        };
        self.client.default = true;
        self.client.usage = usage;
        self
    }

    /// Marks a client or a setting that is no longer maintained or is deprecated.
    pub(super) const fn retired(mut self) -> Self {
        self.client.usage = Usage::Retired;
        self
    }

    /// Marks a hand-written reimplementation, which has no versions.
    pub(super) const fn port(mut self) -> Self {
        self.client.usage = Usage::Port;
        self.without_versions()
    }

    /// Records that the real client was run, with the package and versions that were used.
    pub(super) const fn run(mut self, version: &'static str) -> Self {
        self.client.known = Known::Run(version);
        self
    }

    /// Records which source was read, and the reason why the client was not run.
    pub(super) const fn read(mut self, source: &'static str, reason: &'static str) -> Self {
        self.client.known = Known::Read { source, why: reason };
        self
    }
}
