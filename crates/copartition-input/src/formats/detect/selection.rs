//! Selects one of an input's candidate formats.
//!
//! The recorded partition serves as a checksum of the key. A candidate is *confirmed* if a known
//! partitioner maps its keys to their partitions more often than chance allows. A confirmed guess
//! wins over the *declared* candidate (the one that flags or field names specify) only if it
//! explains the partitions better.
//!
//! Every guess that is tried is another chance of a coincidence, so the significance test is given
//! their number as `trial_count`. That test is `RuleFit::find`. A fit's `hashed_form` is `WholeKey`
//! if the partitioner hashes the key as it is, rather than a form such as the payload after a
//! schema id.

use std::cmp::Reverse;
use std::collections::HashSet;

use copartition_analysis::{Error, ErrorKind, HashedForm, RuleFit};

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::key_encodings::{self, BASE64, SampledCandidate, TEXT};
use super::mixed_encodings;
use super::partitioner_fit::{describe_fit, fits_java, keys_determine_partitions, observations};
use super::refinement::{is_base64_unverified, refine_candidate};
use super::sample::RecordSample;
use crate::formats::dump_tools;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::read_options::ReadPurpose;
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT};

/// Maximum number of keys that are kept per candidate, since there may be a hundred candidates.
pub(super) const MAX_SAMPLED_KEYS: usize = 1000;

/// The result of choosing among an input's candidate formats.
pub(super) enum Selection {
    Chosen(Box<CandidateFormat>),
    /// No candidate can be selected. The user may know that one of the listed guesses is right.
    Undecided(Fallback, Vec<SampledCandidate>),
}

/// A guess, and the partitioner fit that confirms it.
struct ConfirmedGuess<'a> {
    guess: &'a SampledCandidate,
    fit: RuleFit,
}

/// Selects the best confirmed guess, or else the declared candidate.
pub(super) fn select_candidate(head: &InputHead, candidates: Candidates) -> Selection {
    let Candidates { formats, fallback } = candidates;
    let mut variants =
        formats.iter().flat_map(|candidate| sample_candidate(candidate, head)).peekable();
    let declared = variants.next_if(|first| first.candidate.basis == CandidateBasis::Declared);

    // The declared candidate is tested only if it has competitors, and as a single trial. The
    // competitors are sampled only if the test leaves room for a better fit.
    let has_guesses = formats.len() > 1 || variants.peek().is_some();
    let declared_fit = match &declared {
        Some(declared) if has_guesses => declared.find_fit(1),
        _ => None,
    };
    let is_perfect = declared_fit
        .as_ref()
        .is_some_and(|fit| fit.explains_all() && fit.hashed_form == HashedForm::WholeKey);
    let guesses =
        if is_perfect { Vec::new() } else { deduplicate_guesses(variants, declared.as_ref()) };

    let trial_count = guesses.iter().filter(|guess| guess.has_partitions()).count();
    let best = find_best_guess(&guesses, declared.as_ref().zip(declared_fit.as_ref()), trial_count);

    let chosen = match (best, declared) {
        // The partitions follow another field than the one that is named as the key.
        (Some(ConfirmedGuess { guess, fit }), Some(declared))
            if guess.candidate.basis == CandidateBasis::ContradictsNames =>
        {
            let error = contradicted_names_error(head, &declared, guess, &fit);
            return Selection::Undecided(
                Fallback::Contradicted(error),
                vec![declared, guess.clone()],
            );
        }
        // Different lines need different guesses, because a rival that ends the keys elsewhere
        // explains some of the remaining lines.
        (Some(ConfirmedGuess { guess, fit }), None)
            if !fit.explains_all() && guess.has_rival(&guesses, trial_count) =>
        {
            let reason = format!(
                "it is ambiguous where the key ends in each line. {}",
                dump_tools::DUMP_HINT
            );
            return Selection::Undecided(
                Fallback::Error(ambiguous_dump_error(head, &reason)),
                Vec::new(),
            );
        }
        // The unexplained keys may include part of their value.
        (Some(ConfirmedGuess { guess, fit }), None)
            if !fit.explains_all() && guess.candidate.needs_exact_fit =>
        {
            let reason = "it is ambiguous where the key ends in each line, unless no value \
                contains the separator";
            return Selection::Undecided(Fallback::CannotTell(reason), vec![guess.clone()]);
        }
        (Some(ConfirmedGuess { guess, fit }), _) => {
            CandidateFormat { confirming_fit: Some(fit), ..guess.candidate.clone() }
        }
        // No guess is confirmed, so the declared candidate stands unless its base64 is in doubt.
        (None, Some(declared)) => {
            match guesses.into_iter().find(|guess| declared.is_base64_doubted_by(guess)) {
                Some(as_text) => {
                    return Selection::Undecided(Fallback::Unconfirmed, vec![declared, as_text]);
                }
                None => declared.candidate,
            }
        }
        // Nothing is declared or confirmed. Only a guess without alternatives can still be used.
        (None, None) => match guesses.iter().find(|guess| guess.candidate.has_unambiguous_fields) {
            Some(only) if only.needs_no_confirmation() => only.candidate.clone(),
            _ => return Selection::Undecided(fallback, guesses),
        },
    };

    let sample = RecordSample::from_candidate(&chosen, head);
    match mixed_encodings::find_second_encoding(&chosen.mapping, &sample) {
        Some((encoding, fit)) => Selection::Undecided(
            Fallback::Error(mixed_encodings_error(head, encoding, &fit)),
            Vec::new(),
        ),
        None => Selection::Chosen(Box::new(refine_candidate(chosen, &sample, head))),
    }
}

/// Keeps one guess for each distinct list of keys, apart from the declared candidate's list.
///
/// The first guess with those keys is kept, unless it is malformed and a later one is not.
fn deduplicate_guesses(
    variants: impl Iterator<Item = SampledCandidate>,
    declared: Option<&SampledCandidate>,
) -> Vec<SampledCandidate> {
    let mut guesses = Vec::<SampledCandidate>::new();
    for guess in variants {
        if declared.is_some_and(|declared| declared.keys == guess.keys) {
            continue;
        }
        match guesses.iter_mut().find(|other| other.keys == guess.keys) {
            Some(duplicate) if duplicate.is_malformed && !guess.is_malformed => *duplicate = guess,
            Some(duplicate) => {
                duplicate.candidate.flags =
                    duplicate.candidate.flags.take().or(guess.candidate.flags)
            }
            None => guesses.push(guess),
        }
    }
    guesses
}

/// Returns the confirmed guess with the strongest fit. The earliest guess wins a tie, and guesses
/// that contradict the field names rank last.
///
/// `confirmed_declared` is the declared candidate with its fit, if it has one. A guess must then
/// fit better, must not contradict the field names, and must be confirmed by the keys in which the
/// two differ.
fn find_best_guess<'a>(
    guesses: &'a [SampledCandidate],
    confirmed_declared: Option<(&SampledCandidate, &RuleFit)>,
    trial_count: usize,
) -> Option<ConfirmedGuess<'a>> {
    let beats_declared = |ConfirmedGuess { guess, fit }: &ConfirmedGuess<'_>| {
        confirmed_declared.is_none_or(|(declared, declared_fit)| {
            fit_strength(fit) > fit_strength(declared_fit)
                && guess.candidate.basis == CandidateBasis::Guessed
                && guess.is_confirmed_independently_of(declared, trial_count)
        })
    };
    guesses
        .iter()
        .filter_map(|guess| Some(ConfirmedGuess { guess, fit: guess.find_fit(trial_count)? }))
        .filter(beats_declared)
        .min_by_key(|ConfirmedGuess { guess, fit }| {
            (guess.candidate.basis == CandidateBasis::ContradictsNames, Reverse(fit_strength(fit)))
        })
}

/// Returns whether the head has a record and the only candidate is declared, so that more input
/// could not change the selection.
pub(super) fn is_unambiguous(head: &InputHead, candidates: &Candidates) -> bool {
    let [only] = candidates.formats.as_slice() else { return false };
    let sample = RecordSample::from_candidate(only, head);
    let variants = key_encodings::expand_key_encodings(only, &sample);
    let Some(default) = variants.first() else { return false };

    // Without partitions, nothing could ever confirm another key encoding.
    let is_encoding_settled = variants.len() == 1 || !only.mapping.has_slot(PARTITION_SLOT);
    sample.len() > 0
        && default.candidate.basis == CandidateBasis::Declared
        && !is_base64_unverified(&default.candidate.mapping, &sample)
        && is_encoding_settled
}

/// Reads the head with a candidate, and returns one variant per plausible key encoding. A guess
/// that finds no record has no variants.
pub(super) fn sample_candidate(
    candidate: &CandidateFormat,
    head: &InputHead,
) -> Vec<SampledCandidate> {
    let sample = RecordSample::from_candidate(candidate, head);
    if candidate.basis != CandidateBasis::Declared && sample.len() == 0 {
        return Vec::new();
    }
    let mut variants = key_encodings::expand_key_encodings(candidate, &sample);
    variants.iter_mut().for_each(|variant| variant.keys.truncate(MAX_SAMPLED_KEYS));
    variants
}

/// Returns a value that is greater for a better fit. Of two fits that explain equally many keys,
/// the one that hashes the entire key is better.
fn fit_strength(fit: &RuleFit) -> (usize, bool) {
    (fit.explained, fit.hashed_form == HashedForm::WholeKey)
}

impl SampledCandidate {
    fn has_partitions(&self) -> bool {
        self.keys.iter().any(|(_, partition)| partition.is_some())
    }

    /// Returns the partitioner fit that confirms this candidate, if there is one.
    fn find_fit(&self, trial_count: usize) -> Option<RuleFit> {
        RuleFit::find(
            &observations(&self.keys),
            self.candidate.mapping.options.partition_count,
            trial_count,
        )
    }

    /// Returns whether the only possible pair of columns can be used without a significant fit.
    ///
    /// It can if the partition count is known and Java's partitioner explains all keys, however
    /// few. For the formats `Lines` and `Csv`, it is also enough that the command ignores
    /// partitions, or that keys recur on the same partition too often for a coincidence.
    fn needs_no_confirmation(&self) -> bool {
        let options = &self.candidate.mapping.options;
        let observations = observations(&self.keys);
        // In the other formats, what is in doubt is the key itself, not its column.
        let is_key_certain = matches!(self.candidate.format, InputFormat::Lines | InputFormat::Csv);
        let ignores_partitions =
            matches!(options.purpose, ReadPurpose::EachKey | ReadPurpose::Keys);
        if is_key_certain && (ignores_partitions || keys_determine_partitions(&observations)) {
            return true;
        }
        options.partition_count.is_some() && fits_java(&observations, options.partition_count)
    }

    /// Returns whether another guess, which ends the keys at a different position, is confirmed for
    /// some of the records. Neither guess can then be right for all lines.
    fn has_rival(&self, others: &[Self], trial_count: usize) -> bool {
        let is_rival = |other: &Self| {
            other.candidate.mapping.key_encoding == self.candidate.mapping.key_encoding
                && other.is_confirmed_independently_of(self, trial_count)
        };
        !self.is_malformed && others.iter().any(is_rival)
    }

    /// Returns whether this candidate is confirmed by only those keys that `other` does not have.
    /// Keys that both have are evidence for neither.
    fn is_confirmed_independently_of(&self, other: &Self, trial_count: usize) -> bool {
        let shared: HashSet<_> = observations(&other.keys).into_iter().collect();
        let mut distinct = observations(&self.keys);
        distinct.retain(|observation| !shared.contains(observation));
        RuleFit::find(&distinct, self.candidate.mapping.options.partition_count, trial_count)
            .is_some()
    }

    /// Returns whether this candidate decodes keys as base64, although Java's partitioner explains
    /// them only as the plain text that `other` reads. This catches samples that are too small to
    /// confirm `other`.
    fn is_base64_doubted_by(&self, other: &Self) -> bool {
        let mapping = &self.candidate.mapping;
        let fits = |keys| fits_java(&observations(keys), mapping.options.partition_count);
        mapping.key_encoding == BASE64
            && other.candidate.mapping.key_encoding == TEXT
            && fits(&other.keys)
            && !fits(&self.keys)
    }
}

/// Creates the error for partitions that follow a field other than the one named as the key.
fn contradicted_names_error(
    head: &InputHead,
    declared: &SampledCandidate,
    guess: &SampledCandidate,
    fit: &RuleFit,
) -> Error {
    let [named, other] = [declared, guess]
        .map(|sampled| sampled.candidate.mapping.field_name(KEY_SLOT).unwrap_or_default());
    let reason = format!(
        "no known partitioner explains the partitions with the field {named} as the key, but with \
         {other} as the key, {}",
        describe_fit(fit)
    );
    // Field names come from the input, so the redacted form leaves them out.
    let redacted = cannot_tell_error(
        head,
        "the records seem to be partitioned by a field other than the key field",
    );
    redacted.with_unredacted_text(cannot_tell_error(head, &reason).to_string())
}

/// Creates the error for an input in which some keys are written in `second_encoding`.
fn mixed_encodings_error(head: &InputHead, second_encoding: KeyEncoding, fit: &RuleFit) -> Error {
    let reason = format!(
        "some keys seem to use a different encoding ({}): with that encoding, {}. Pass one file \
         per encoding, or add --key-format if all keys use the same encoding",
        second_encoding.description().unwrap_or_else(|| "plain text".into()),
        describe_fit(fit)
    );
    cannot_tell_error(head, &reason)
}

/// Creates an error of the kind `AmbiguousDump`. `reason` must say how to dump the topic again.
pub(super) fn ambiguous_dump_error(head: &InputHead, reason: &str) -> Error {
    cannot_tell_error(head, reason).with_kind(ErrorKind::AmbiguousDump)
}

/// Creates an error of the kind `CannotTell` for this input.
fn cannot_tell_error(head: &InputHead, reason: &str) -> Error {
    Error::in_source(&head.name, format_args!("cannot tell: {reason}"))
        .with_kind(ErrorKind::CannotTell)
}
