//! The types that describe the possible ways to read an input.
//!
//! `candidates` creates a [`CandidateFormat`] for each way, and `selection` chooses among them. A
//! candidate is *confirmed* if a known partitioner maps its keys to their recorded partitions more
//! often than chance allows.

use std::rc::Rc;

use copartition_analysis::{Error, RuleFit};

use super::suggested_flags::SuggestedFlags;
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::parser::RecordParser;

/// One possible way to read an input: a record parser, which splits the text into rows, together
/// with a field mapping, which says where a row has its key, partition and so on.
#[derive(Clone)]
pub(in crate::formats) struct CandidateFormat {
    pub(in crate::formats) format: InputFormat,
    /// The format's name in the detection note (the line that tells the user how the input is
    /// read), such as `CSV, header in line 3`.
    pub(super) description: String,
    /// Whether the flags or the file name already imply the description, so that the detection
    /// note need not repeat it.
    pub(super) is_expected: bool,
    /// The number of bytes before the first record, including any header.
    pub(in crate::formats) preamble_bytes: usize,
    pub(in crate::formats) mapping: FieldMapping,
    /// Creates a fresh parser. Each sample needs one, and so does reading the entire input.
    pub(in crate::formats) make_parser: Rc<dyn Fn() -> Box<dyn RecordParser>>,
    pub(super) basis: CandidateBasis,
    /// The flags that select this candidate, or `None` if the candidate is not to be suggested.
    pub(super) flags: Option<SuggestedFlags>,
    /// Whether no other pair of columns can be the key and the partition. Such a guess may be
    /// selected on weaker evidence.
    pub(super) has_unambiguous_fields: bool,
    /// Whether a partitioner must explain every sampled key. This is set if an unexplained key
    /// might include part of the record's value.
    pub(super) needs_exact_fit: bool,
    /// The byte that separates the fields, if the candidate reads a log whose lines end with the key.
    /// Text that a line has after its key, such as an error message, then becomes a part of the key.
    pub(super) open_key_separator: Option<u8>,
    /// The partitioner fit that confirmed this candidate, if it was selected for that fit.
    pub(super) confirming_fit: Option<RuleFit>,
}

/// The reason for considering a candidate format.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CandidateBasis {
    /// Flags, field names or a known dump tool specify the candidate. It is selected without
    /// confirmation, unless another candidate fits better or the sample casts doubt on its key
    /// encoding.
    Declared,
    /// The candidate is a guess, which the recorded partitions must confirm.
    Guessed,
    /// The candidate takes its key from a field other than the one named as the key. If it is
    /// confirmed, either the name is wrong or the producer does not hash the key, and only the
    /// user knows which.
    ContradictsNames,
}

/// The candidate formats of an input, and what to do if none is selected.
pub(super) struct Candidates {
    /// The candidates, most likely first. Only the first may be declared.
    pub(super) formats: Vec<CandidateFormat>,
    pub(super) fallback: Fallback,
}

/// The outcome of detection if no candidate is selected.
pub(super) enum Fallback {
    /// Fail with "cannot tell", because all candidates are unconfirmed guesses.
    Unconfirmed,
    /// Fail with "cannot tell", for this reason.
    CannotTell(&'static str),
    /// Fail with this "cannot tell" error: the partitions contradict the declared candidate.
    Contradicted(Error),
    /// Fail because no field has a conventional name for the key.
    NoKeyField(Error),
    /// Fail with this error, and suggest no flags.
    Error(Error),
    /// Read each line as one key, unless the lines look like records or like a document.
    KeyList,
}

impl CandidateFormat {
    /// Creates a declared candidate that has no preamble and needs a detection note.
    pub(super) fn new<P: RecordParser + 'static>(
        format: InputFormat,
        description: String,
        mapping: FieldMapping,
        make_parser: impl Fn() -> P + 'static,
    ) -> Self {
        Self {
            format,
            description,
            is_expected: false,
            preamble_bytes: 0,
            mapping,
            make_parser: Rc::new(move || Box::new(make_parser())),
            basis: CandidateBasis::Declared,
            flags: Some(SuggestedFlags::default()),
            has_unambiguous_fields: false,
            needs_exact_fit: false,
            open_key_separator: None,
            confirming_fit: None,
        }
    }

    /// Turns the candidate into a guess that the user can select with `flags`.
    pub(super) fn into_guess(self, flags: SuggestedFlags) -> Self {
        Self { basis: CandidateBasis::Guessed, flags: Some(flags), ..self }
    }
}

impl From<CandidateFormat> for Candidates {
    fn from(candidate: CandidateFormat) -> Self {
        Self { formats: vec![candidate], fallback: Fallback::Unconfirmed }
    }
}
