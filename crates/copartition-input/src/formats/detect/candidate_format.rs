//! One way to read an input.

use std::rc::Rc;

use copartition_analysis::{Error, RuleFit};

use super::suggested_flags::SuggestedFlags;
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::parser::RecordParser;

/// A container of records, and its fields.
#[derive(Clone)]
pub(in crate::formats) struct CandidateFormat {
    pub(in crate::formats) format: InputFormat,
    /// What it is, in the note.
    pub(super) description: String,
    /// Whether the options or the file's name say as much as that.
    pub(super) is_expected: bool,
    /// The bytes before the first record.
    pub(in crate::formats) preamble_bytes: usize,
    pub(in crate::formats) mapping: FieldMapping,
    /// Makes the container, once for the sample and once for all records.
    pub(in crate::formats) make_parser: Rc<dyn Fn() -> Box<dyn RecordParser>>,
    pub(super) basis: CandidateBasis,
    /// The options that ask for this reading; `None` if there are none.
    pub(super) flags: Option<SuggestedFlags>,
    /// Whether it is a guess of the only columns that can be the key and the partition.
    pub(super) is_only_column_pair: bool,
    /// Whether a key that no partitioner explains may as well have a part of its value in it.
    pub(super) needs_exact_fit: bool,
    /// What explains its partitions, if it was chosen for that.
    pub(super) confirming_fit: Option<RuleFit>,
}

/// Why an input may be read in some way.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CandidateBasis {
    /// The options, the names of the fields or a known tool's format say so. It stands unless another
    /// reading is proved.
    Declared,
    /// It is used only if it is proved.
    Guessed,
    /// It takes another field for the key than the one named so. If it is proved, either the name is
    /// wrong or the producer does not hash the key, and only the user knows which.
    ContradictsNames,
}

/// The possible readings of an input, the likeliest first. Only the first one can be given.
pub(super) struct Candidates {
    pub(super) formats: Vec<CandidateFormat>,
    pub(super) fallback: Fallback,
}

/// What follows if no reading is given or proved.
pub(super) enum Fallback {
    /// The result is "cannot tell", for this reason.
    CannotTell(&'static str),
    /// The same, because the partitions speak against the given reading.
    Contradicted(Error),
    /// No field has a usual name for the key.
    NoKeyField(Error),
    Error(Error),
    /// Each line may be a key.
    KeyList,
}

impl Fallback {
    pub(super) const UNCONFIRMED: Self = Self::CannotTell(
        "its format is a guess, and no known partitioner explains the first records beyond chance",
    );
}

impl CandidateFormat {
    /// Makes a given reading that starts at the first byte, and needs a note.
    pub(super) fn new<C: RecordParser + 'static>(
        format: InputFormat,
        what: String,
        layout: FieldMapping,
        container: impl Fn() -> C + 'static,
    ) -> Self {
        Self {
            format,
            description: what,
            is_expected: false,
            preamble_bytes: 0,
            mapping: layout,
            make_parser: Rc::new(move || Box::new(container())),
            basis: CandidateBasis::Declared,
            flags: Some(SuggestedFlags::default()),
            is_only_column_pair: false,
            needs_exact_fit: false,
            confirming_fit: None,
        }
    }

    /// Marks it as a guess that these options ask for.
    pub(super) fn into_guess(self, options: SuggestedFlags) -> Self {
        Self { basis: CandidateBasis::Guessed, flags: Some(options), ..self }
    }
}

impl From<CandidateFormat> for Candidates {
    fn from(only: CandidateFormat) -> Self {
        Self { formats: vec![only], fallback: Fallback::UNCONFIRMED }
    }
}
