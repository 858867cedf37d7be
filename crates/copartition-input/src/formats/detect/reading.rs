//! One way to read an input.

use std::rc::Rc;

use copartition_analysis::{Error, RuleFit};

use super::options::Options;
use crate::formats::container::Container;
use crate::formats::format::InputFormat;
use crate::formats::layout::Layout;

/// A container of records, and its fields.
#[derive(Clone)]
pub(in crate::formats) struct Reading {
    pub(in crate::formats) format: InputFormat,
    /// What it is, in the note.
    pub(super) what: String,
    /// Whether the options or the file's name say as much as that.
    pub(super) is_known: bool,
    /// The bytes before the first record.
    pub(in crate::formats) skipped: usize,
    pub(in crate::formats) layout: Layout,
    /// Makes the container, once for the sample and once for all records.
    pub(in crate::formats) container: Rc<dyn Fn() -> Box<dyn Container>>,
    pub(super) basis: Basis,
    /// The options that ask for this reading; `None` if there are none.
    pub(super) options: Option<Options>,
    /// Whether it is a guess of the only columns that can be the key and the partition.
    pub(super) is_only_pair: bool,
    /// Whether a key that no partitioner explains may as well have a part of its value in it.
    pub(super) needs_whole_fit: bool,
    /// What explains its partitions, if it was chosen for that.
    pub(super) proof: Option<RuleFit>,
}

/// Why an input may be read in some way.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Basis {
    /// The options, the names of the fields or a known tool's format say so. It stands unless another
    /// reading is proved.
    Given,
    /// It is used only if it is proved.
    Guessed,
    /// It takes another field for the key than the one named so. If it is proved, either the name is
    /// wrong or the producer does not hash the key, and only the user knows which.
    AgainstNames,
}

/// The possible readings of an input, the likeliest first. Only the first one can be given.
pub(super) struct Readings {
    pub(super) all: Vec<Reading>,
    pub(super) otherwise: Otherwise,
}

/// What follows if no reading is given or proved.
pub(super) enum Otherwise {
    /// The result is "cannot tell", for this reason.
    CannotTell(&'static str),
    /// The same, because the partitions speak against the given reading.
    Rivals(Error),
    /// No field has a usual name for the key.
    NoKey(Error),
    Error(Error),
    /// Each line may be a key.
    KeyList,
}

impl Otherwise {
    pub(super) const UNPROVED: Self = Self::CannotTell(
        "its format is a guess, and no known partitioner explains the first records beyond chance",
    );
}

impl Reading {
    /// Makes a given reading that starts at the first byte, and needs a note.
    pub(super) fn new<C: Container + 'static>(
        format: InputFormat,
        what: String,
        layout: Layout,
        container: impl Fn() -> C + 'static,
    ) -> Self {
        Self {
            format,
            what,
            is_known: false,
            skipped: 0,
            layout,
            container: Rc::new(move || Box::new(container())),
            basis: Basis::Given,
            options: Some(Options::default()),
            is_only_pair: false,
            needs_whole_fit: false,
            proof: None,
        }
    }

    /// Marks it as a guess that these options ask for.
    pub(super) fn guessed(self, options: Options) -> Self {
        Self { basis: Basis::Guessed, options: Some(options), ..self }
    }
}

impl From<Reading> for Readings {
    fn from(only: Reading) -> Self {
        Self { all: vec![only], otherwise: Otherwise::UNPROVED }
    }
}
