//! Builds the error for an input whose format could not be detected, with flags that would read it.
//!
//! Flags are suggested only after a trial: detection runs again with them, and must yield the same
//! keys as the guess that they stand for. A *guess* is a candidate format that no flag, field name
//! or known dump tool specifies.

use std::collections::HashSet;

use copartition_analysis::records::Batch;
use copartition_analysis::{Error, ErrorKind};

use super::candidate_format::{CandidateFormat, Fallback};
use super::key_encodings::SampledCandidate;
use super::partitioner_fit::{fits_common_client, observations};
use super::sample::RecordSample;
use super::selection::{self, Selection};
use super::suggested_flags::SuggestedFlags;
use super::{candidates, key_list, mistyped_line};
use crate::formats::dump_tools::DUMP_HINT;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::read_options::{ReadOptions, ReadPurpose};
use crate::formats::record_builder::RecordBuilder;

/// Maximum number of alternative sets of flags that a hint lists.
const MAX_LISTED_SUGGESTIONS: usize = 4;

/// Maximum number of likely guesses, and of unlikely ones, whose flags are tried. Each trial runs a
/// complete detection.
const MAX_TRIED_GUESSES: usize = 12;

/// Finds flags that would read an input, in addition to those that the user has passed.
pub(super) struct HintFinder<'a> {
    pub(super) head: &'a mut InputHead,
    pub(super) explicit_format: Option<InputFormat>,
    pub(super) options: &'a ReadOptions,
}

impl HintFinder<'_> {
    /// Creates the error for an input for which no candidate was selected.
    pub(super) fn undetected_format_error(
        &mut self,
        fallback: Fallback,
        guesses: &[SampledCandidate],
    ) -> Error {
        let needs_partitions = self.options.purpose == ReadPurpose::KeysAndPartitions;
        let hint = self.suggest_flags(guesses);
        if (hint.is_none() || self.options.expects_key_partition_pairs)
            && matches!(fallback, Fallback::Unconfirmed | Fallback::NoKeyField(_))
            && let Some(error) = mistyped_line::find_error(self.head, self.options)
        {
            return error;
        }

        let name = &self.head.name;
        let cannot_tell = |reason: &str| {
            (Error::in_source(name, format_args!("cannot tell: {reason}")), ErrorKind::CannotTell)
        };

        let (error, kind) = match fallback {
            Fallback::Error(error) => return error,
            Fallback::NoKeyField(error) if hint.is_some() || !needs_partitions => {
                (error, ErrorKind::Other)
            }
            Fallback::Unconfirmed if hint.is_some() => cannot_tell(explain_unconfirmed(guesses)),
            Fallback::CannotTell(reason) if hint.is_some() => cannot_tell(reason),
            Fallback::Contradicted(error) => (error, ErrorKind::CannotTell),
            Fallback::Unconfirmed | Fallback::CannotTell(_) => {
                let error = key_list::missing_field_error(self.head, self.options)
                    .with_context("cannot tell");
                return Error::in_source(name, error).with_kind(ErrorKind::AmbiguousDump);
            }
            Fallback::NoKeyField(_) | Fallback::KeyList => {
                let error = key_list::missing_field_error(self.head, self.options);
                return Error::in_source(name, error);
            }
        };

        let may_be_keys =
            !needs_partitions && self.explicit_format.is_none() && kind == ErrorKind::CannotTell;
        with_flags_hint(error, hint)
            .with_hint(if may_be_keys { key_list::INPUT_LINES_HINT } else { "" })
            .with_kind(kind)
    }

    /// Returns a sentence that suggests the flags of the most plausible guesses, or `None` if no
    /// flags pass their trial.
    pub(super) fn suggest_flags(&mut self, guesses: &[SampledCandidate]) -> Option<String> {
        let suggestible = || {
            guesses
                .iter()
                .filter(|guess| guess.candidate.flags.is_some() && !has_spaces_around_keys(guess))
        };

        // If the right guess fails only because the last line is truncated, the guesses that
        // happen to accept that line are still wrong.
        let max_records = suggestible().map(|guess| guess.record_count).max()?;
        let is_unterminated = self.head.is_entire_input && !self.head.text().ends_with(b"\n");
        if is_unterminated
            && suggestible()
                .any(|guess| guess.is_malformed && guess.record_count + 1 >= max_records)
        {
            return None;
        }

        let (likely, mut unlikely): (Vec<_>, Vec<_>) = suggestible()
            .filter(|guess| !guess.is_malformed)
            .partition(|guess| has_plausible_keys(guess));
        // An implausible guess is kept only while the sample is too small to rule it out.
        unlikely.retain(|guess| guess.keys.len() < selection::MAX_SAMPLED_KEYS);
        let mut suggestions = self.find_working_flags(&likely);
        if suggestions.is_empty() {
            suggestions = self.find_working_flags(&unlikely);
        }

        let replaces_input_flag = self.explicit_format.is_some()
            && suggestions.iter().any(|flags| flags.line_format.is_some());
        let instead = if replaces_input_flag { " instead of --input" } else { "" };
        let more = if suggestions.len() > MAX_LISTED_SUGGESTIONS { ", or similar" } else { "" };
        let listed: Vec<_> =
            suggestions.iter().take(MAX_LISTED_SUGGESTIONS).map(ToString::to_string).collect();
        match listed.as_slice() {
            [] => None,
            [only] => {
                Some(format!("If the following guess fits your input, add it{instead}: {only}"))
            }
            several => Some(format!(
                "Add the guess that fits your input{instead}: {}{more}",
                several.join(", or ")
            )),
        }
    }

    /// Returns the flags of the first guesses that pass their trial. The result may have one entry
    /// more than a hint lists, which shows that the list is incomplete.
    fn find_working_flags(&mut self, guesses: &[&SampledCandidate]) -> Vec<SuggestedFlags> {
        guesses
            .iter()
            .take(MAX_TRIED_GUESSES)
            .filter_map(|guess| self.flags_for_guess(guess))
            .take(MAX_LISTED_SUGGESTIONS + 1)
            .collect()
    }

    /// Returns flags with which detection yields the keys of `guess`.
    fn flags_for_guess(&mut self, guess: &SampledCandidate) -> Option<SuggestedFlags> {
        let flags =
            guess.candidate.flags.clone().filter(|flags| *flags != SuggestedFlags::default())?;
        // With an explicit key field, a table has null keys only if `--null-token` names them.
        let null_token = RecordSample::from_candidate(&guess.candidate, self.head)
            .first_null_token(&guess.candidate.mapping);
        let with_null_token =
            null_token.is_some().then(|| SuggestedFlags { null_token, ..flags.clone() });
        [flags].into_iter().chain(with_null_token).find(|flags| self.reproduces_guess(flags, guess))
    }

    /// Runs detection with `flags`, and returns whether it yields the keys of `guess`.
    fn reproduces_guess(&mut self, flags: &SuggestedFlags, guess: &SampledCandidate) -> bool {
        let options = flags.apply_to(self.options);
        // A suggested `--line-format` replaces `--input`.
        let explicit_format = if flags.line_format.is_some() { None } else { self.explicit_format };
        let Ok(candidates) = candidates::list_candidates(self.head, explicit_format, &options)
        else {
            return false;
        };
        let Selection::Chosen(candidate) = selection::select_candidate(self.head, candidates)
        else {
            return false;
        };

        let sample = RecordSample::from_candidate(&candidate, self.head);
        let Some(keys) = sample.decoded_keys(&candidate.mapping) else { return false };
        let keys = keys.iter().map(|(key, _)| key).take(selection::MAX_SAMPLED_KEYS);
        keys.eq(guess.keys.iter().map(|(key, _)| key)) && self.yields_valid_records(&candidate)
    }

    /// Returns whether the real record builder gets keys from the head, with valid partitions if
    /// the command needs them.
    fn yields_valid_records(&self, candidate: &CandidateFormat) -> bool {
        let mut builder = RecordBuilder::new(candidate.mapping.clone());
        let mut batch = Batch::new();
        let text = self.head.text_after(candidate.preamble_bytes);
        // `false` lifts the batch's size limit, so that the entire head is checked.
        let mut sink = builder.sink(&mut batch, false);
        let result = (candidate.make_parser)().parse_chunk(
            text,
            self.head.is_entire_input,
            // The line counter, which is not needed here.
            &mut 0,
            &mut sink,
        );

        let is_valid = |partition: Option<u32>| match partition {
            Some(partition) => {
                self.options.partition_count.is_none_or(|count| partition < count.get())
            }
            None => self.options.purpose != ReadPurpose::KeysAndPartitions,
        };
        result.is_ok()
            && batch.records().any(|record| record.key.is_some())
            && batch.records().all(|record| is_valid(record.partition))
    }
}

/// Says why none of the guesses was confirmed.
fn explain_unconfirmed(guesses: &[SampledCandidate]) -> &'static str {
    // If a guess reads a constant column as the keys, it can fit by chance in a long input too.
    let is_any_plausible = guesses.iter().any(has_plausible_keys);
    let fits = |guess: &SampledCandidate| {
        let partition_count = guess.candidate.mapping.options.partition_count;
        guess.candidate.flags.is_some()
            && !guess.is_malformed
            && (has_plausible_keys(guess) || !is_any_plausible)
            && fits_common_client(&observations(&guess.keys), partition_count)
    };
    if guesses.iter().any(fits) {
        "the input format had to be guessed, and there are too few records with different keys and \
         partitions to confirm the guess"
    } else {
        "the input format had to be guessed, and no known partitioner matches the first records \
         well enough to confirm the guess"
    }
}

/// Appends a hint from [`HintFinder::suggest_flags`] to an error.
///
/// The flags contain text from the input, so the redacted form of the error leaves them out.
pub(super) fn with_flags_hint(error: Error, hint: Option<String>) -> Error {
    let Some(hint) = hint else { return error };
    let unredacted = format!("{error}. {hint}");
    error
        .with_hint(&format!(
            ". Run without --redact to see the suggested options for this input. {DUMP_HINT}"
        ))
        .with_unredacted_text(unredacted)
}

/// Returns whether any key starts or ends with a space, which suggests a wrong separator.
fn has_spaces_around_keys(guess: &SampledCandidate) -> bool {
    guess.keys.iter().any(|(key, _)| key.starts_with(b" ") || key.ends_with(b" "))
}

/// Returns whether a guess's keys look like real keys: they are not all equal, and not all are
/// fragments of JSON. `user-1` and `user-2` pass, but `{"id":1` and `{"id":2` do not.
fn has_plausible_keys(guess: &SampledCandidate) -> bool {
    let keys: HashSet<_> = guess.keys.iter().map(|(key, _)| key).collect();
    let has_matching_braces = |key: &&Vec<u8>| key.contains(&b'{') == key.contains(&b'}');
    keys.len() > 1 && keys.iter().any(has_matching_braces)
}
