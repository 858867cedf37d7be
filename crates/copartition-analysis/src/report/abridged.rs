//! The parts of a report that a terminal prints in a short form, so that a fault fits on one screen.
//! `--details` and HTML show their full form instead.

use super::{Report, ReportBlock};

/// A part of a report in both its forms. Neither form contains another abridged part.
#[derive(Clone, Debug)]
pub(crate) struct AbridgedPart {
    pub(super) short: Vec<ReportBlock>,
    pub(super) full: Vec<ReportBlock>,
    /// Whether the full form is a list whose length the user can choose with `--top`.
    is_list: bool,
}

impl Report {
    /// Makes the text show every abridged part in full, including the repair steps. This is for
    /// readers who cannot add `--details`.
    pub fn unabridged(mut self) -> Self {
        self.has_abridged_next_steps = false;
        self.expand_parts(|_| true)
    }

    /// Makes the text show lists of keys instead of one example, for a user who asked for them.
    pub fn with_full_lists(self) -> Self {
        self.expand_parts(|part| part.is_list)
    }

    fn expand_parts(mut self, should_expand: fn(&AbridgedPart) -> bool) -> Self {
        for block in &mut self.blocks {
            if let ReportBlock::Abridged(part) = block
                && should_expand(part)
            {
                part.short.clone_from(&part.full);
            }
        }
        self
    }

    /// Adds a part whose two forms are the blocks that `add_short` and `add_full` add.
    pub(crate) fn add_abridged(
        &mut self,
        add_short: impl FnOnce(&mut Self),
        add_full: impl FnOnce(&mut Self),
    ) {
        let (short, full) = (self.collect_blocks(add_short), self.collect_blocks(add_full));
        self.add_block(ReportBlock::Abridged(AbridgedPart { short, full, is_list: false }));
    }

    /// Adds a list of keys, whose short form is one `example`.
    pub(crate) fn add_abridged_list(
        &mut self,
        example: Option<String>,
        add_list: impl FnOnce(&mut Self),
    ) {
        let fact = example.map(|text| ("example", format!("{text}; --top N lists N keys")));
        let short = self.collect_blocks(|report| report.add_facts(fact));
        let full = self.collect_blocks(add_list);
        self.add_block(ReportBlock::Abridged(AbridgedPart { short, full, is_list: true }));
    }

    /// Makes a terminal print only the first of the suggested commands, unless it prints details.
    pub(crate) fn abridge_next_steps(&mut self) {
        self.has_abridged_next_steps = true;
    }

    /// Returns the blocks that `add` adds, without leaving them in the report.
    fn collect_blocks(&mut self, add: impl FnOnce(&mut Self)) -> Vec<ReportBlock> {
        let start = self.blocks.len();
        add(self);
        self.blocks.split_off(start)
    }
}
