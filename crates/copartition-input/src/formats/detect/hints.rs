//! Words the way out for an input that cannot be read as it is. An option is suggested only after the
//! sample was read with it.

use std::collections::HashSet;

use copartition_analysis::records::Batch;
use copartition_analysis::{Error, ErrorKind};

use super::candidate_format::{CandidateFormat, Fallback};
use super::key_encodings::SampledCandidate;
use super::sample::RecordSample;
use super::selection::{self, Selection};
use super::suggested_flags::SuggestedFlags;
use super::{candidates, key_list};
use crate::formats::dump_tools::DUMP_HINT;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::record_builder::RecordBuilder;

/// A message lists this many options.
const MOST_LISTED: usize = 4;

/// Each trial is a whole detection, so their number is limited.
const MOST_TRIED: usize = 12;

/// An input, and the options that the user has given for it.
pub(super) struct HintFinder<'a> {
    pub(super) head: &'a mut InputHead,
    pub(super) explicit_format: Option<InputFormat>,
    pub(super) options: &'a ReadOptions,
}

impl HintFinder<'_> {
    /// Makes the error for an input of which no reading is given or proved.
    pub(super) fn undetected_format_error(
        &mut self,
        otherwise: Fallback,
        guesses: &[SampledCandidate],
    ) -> Error {
        let is_for_verdict = self.options.purpose == ReadPurpose::KeysAndPartitions;
        let way_out = self.suggest_flags(guesses);
        let name = &self.head.name;
        let (why, kind) = match otherwise {
            Fallback::Error(why) => return why,
            Fallback::NoKeyField(why) if way_out.is_some() || !is_for_verdict => {
                (why, ErrorKind::Other)
            }
            Fallback::CannotTell(why) if way_out.is_some() => {
                (Error::in_source(name, format_args!("cannot tell: {why}")), ErrorKind::CannotTell)
            }
            Fallback::Contradicted(why) => (why, ErrorKind::CannotTell),
            Fallback::CannotTell(_) => {
                let why = key_list::missing_field_error(self.head, self.options)
                    .with_context("cannot tell");
                return Error::in_source(name, why).with_kind(ErrorKind::CannotTell);
            }
            _ => {
                return Error::in_source(
                    name,
                    key_list::missing_field_error(self.head, self.options),
                );
            }
        };
        let may_be_keys =
            !is_for_verdict && self.explicit_format.is_none() && kind == ErrorKind::CannotTell;
        with_flags_hint(why, way_out)
            .with_hint(if may_be_keys { key_list::INPUT_LINES_HINT } else { "" })
            .with_kind(kind)
    }

    /// Lists the options of those guesses that can be read with them.
    pub(super) fn suggest_flags(&mut self, guesses: &[SampledCandidate]) -> Option<String> {
        let offered = || guesses.iter().filter(|it| it.candidate.flags.is_some() && !is_padded(it));
        // If the right guess fails only at a last line that is cut, the other ones are still wrong.
        let most = offered().map(|it| it.record_count).max()?;
        let is_cut = self.head.is_entire_input && !self.head.text().ends_with(b"\n");
        if is_cut && offered().any(|it| it.is_malformed && it.record_count + 1 >= most) {
            return None;
        }
        let (likely, mut unlikely): (Vec<_>, Vec<_>) =
            offered().filter(|it| !it.is_malformed).partition(|it| is_likely(it));
        unlikely.retain(|it| it.keys.len() < selection::MAX_SAMPLED_KEYS);
        let mut working = |guesses: Vec<&SampledCandidate>| -> Vec<SuggestedFlags> {
            let tried = guesses.into_iter().take(MOST_TRIED).filter_map(|it| self.options_for(it));
            tried.take(MOST_LISTED + 1).collect()
        };
        let options =
            Some(working(likely)).filter(|it| !it.is_empty()).unwrap_or_else(|| working(unlikely));
        let replaces =
            self.explicit_format.is_some() && options.iter().any(|it| it.line_format.is_some());
        let instead = if replaces { " instead of --input" } else { "" };
        let more = if options.len() > MOST_LISTED { ", or the like" } else { "" };
        let listed: Vec<_> = options.iter().take(MOST_LISTED).map(ToString::to_string).collect();
        match listed.as_slice() {
            [] => None,
            [only] => Some(format!("If this is right, add it{instead}: {only}")),
            several => Some(format!("Add the right one{instead}: {}{more}", several.join(", or "))),
        }
    }

    /// Returns the options with which the sample has the keys of a guess.
    fn options_for(&mut self, guess: &SampledCandidate) -> Option<SuggestedFlags> {
        let options =
            guess.candidate.flags.clone().filter(|it| *it != SuggestedFlags::default())?;
        // With a named key, a table has no null keys unless an option names their text.
        let null_token = RecordSample::from_candidate(&guess.candidate, self.head)
            .first_null_token(&guess.candidate.mapping);
        let with_nulls =
            null_token.is_some().then(|| SuggestedFlags { null_token, ..options.clone() });
        [options].into_iter().chain(with_nulls).find(|options| {
            let fields = options.apply_to(self.options);
            let given = self.explicit_format.filter(|_| options.line_format.is_none());
            let readings = candidates::list_candidates(self.head, given, &fields);
            let Ok(Selection::Chosen(reading)) =
                readings.map(|it| selection::select_candidate(self.head, it))
            else {
                return false;
            };
            let keys =
                RecordSample::from_candidate(&reading, self.head).decoded_keys(&reading.mapping);
            keys.is_some_and(|keys| {
                keys.iter()
                    .map(|it| &it.0)
                    .take(selection::MAX_SAMPLED_KEYS)
                    .eq(guess.keys.iter().map(|it| &it.0))
            }) && self.gives_records(&reading)
        })
    }

    /// Whether the reader itself gets keys from the sample, with valid partitions if they are needed.
    fn gives_records(&self, reading: &CandidateFormat) -> bool {
        let (mut recorder, mut batch) = (RecordBuilder::new(reading.mapping.clone()), Batch::new());
        let text = self.head.text().get(reading.preamble_bytes..).unwrap_or_default();
        let mut sink = recorder.sink(&mut batch, false);
        let read =
            (reading.make_parser)().parse_chunk(text, self.head.is_entire_input, &mut 0, &mut sink);
        let is_valid = |partition: Option<u32>| match partition {
            Some(partition) => {
                self.options.partition_count.is_none_or(|count| partition < count.get())
            }
            None => self.options.purpose != ReadPurpose::KeysAndPartitions,
        };
        read.is_ok()
            && batch.records().any(|record| record.key.is_some())
            && batch.records().all(|record| is_valid(record.partition))
    }
}

/// Adds options to an error. They have words of the input, so the redacted error does without them.
pub(super) fn with_flags_hint(why: Error, way_out: Option<String>) -> Error {
    let Some(way_out) = way_out else { return why };
    let whole = format!("{why}. {way_out}");
    why.with_hint(&format!(
        ". Without --redact, this message names the option that reads it. {DUMP_HINT}"
    ))
    .with_unredacted_text(whole)
}

/// Options that leave spaces around the keys are not the right ones.
fn is_padded(guess: &SampledCandidate) -> bool {
    guess.keys.iter().any(|(key, _)| key.starts_with(b" ") || key.ends_with(b" "))
}

/// Keys mostly differ from each other, and are no pieces of JSON.
fn is_likely(guess: &SampledCandidate) -> bool {
    let keys: HashSet<_> = guess.keys.iter().map(|(key, _)| key).collect();
    let is_whole = |key: &&Vec<u8>| key.contains(&b'{') == key.contains(&b'}');
    keys.len() > 1 && keys.iter().any(is_whole)
}
