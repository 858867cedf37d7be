//! Decides among the readings of an input. The partition is a checksum of the key: a reading is proved if
//! a known partitioner explains its keys beyond chance.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Rule};
use copartition_analysis::{Error, ErrorKind, HashedForm, RuleFit};

use super::candidate_format::{CandidateBasis, CandidateFormat, Candidates, Fallback};
use super::key_encodings::{self, BASE64, SampledCandidate};
use super::mixed_encodings;
use super::sample::{RecordSample, SampledKeys};
use crate::formats::dump_tools;
use crate::formats::field_mapping::FieldMapping;
use crate::formats::input_format::InputFormat;
use crate::formats::input_head::InputHead;
use crate::formats::key_encoding::KeyEncoding;
use crate::formats::read_options::ReadPurpose;
use crate::formats::row::{KEY_SLOT, PARTITION_SLOT};

/// The sample of a guess is cut to this many keys, since there may be a hundred guesses.
pub(super) const MAX_SAMPLED_KEYS: usize = 1000;

/// What the partitions say about the readings of an input.
pub(super) enum Selection {
    Chosen(Box<CandidateFormat>),
    /// No reading is given or proved. The user may know that one of these guesses is right.
    Undecided(Fallback, Vec<SampledCandidate>),
}

/// Chooses the reading that is proved, or else the given one.
pub(super) fn select_candidate(start: &InputHead, readings: Candidates) -> Selection {
    let Candidates { formats: all, fallback: otherwise } = readings;
    let mut spelled = all.iter().flat_map(|reading| sample_candidate(reading, start)).peekable();
    let given = spelled.next_if(|first| first.candidate.basis == CandidateBasis::Declared);
    // The guesses are only read if there is one, and the given reading leaves room for a better one.
    let has_guesses = all.len() > 1 || spelled.peek().is_some();
    let given_fit = given.as_ref().filter(|_| has_guesses).and_then(|it| it.fit(1));
    let mut guesses = Vec::<SampledCandidate>::new();
    if !given_fit
        .as_ref()
        .is_some_and(|fit| fit.explains_all() && fit.hashed_form == HashedForm::WholeKey)
    {
        for guess in spelled {
            match guesses.iter_mut().find(|other| other.keys == guess.keys) {
                _ if given.as_ref().is_some_and(|given| given.keys == guess.keys) => {}
                Some(same) if same.is_malformed && !guess.is_malformed => *same = guess,
                Some(same) => {
                    same.candidate.flags = same.candidate.flags.take().or(guess.candidate.flags)
                }
                None => guesses.push(guess),
            }
        }
    }
    let tried = guesses.iter().filter(|guess| guess.has_partitions()).count();
    let proved = guesses.iter().filter_map(|guess| Some((guess, guess.fit(tried)?)));
    let proved = proved.filter(|(guess, fit)| match given.as_ref().zip(given_fit.as_ref()) {
        Some((given, given_fit)) => {
            strength(fit) > strength(given_fit)
                && guess.candidate.basis == CandidateBasis::Guessed
                && guess.is_proved_beside(given, tried)
        }
        None => true,
    });
    let best = proved.min_by_key(|(guess, fit)| {
        (guess.candidate.basis == CandidateBasis::ContradictsNames, Reverse(strength(fit)))
    });
    let chosen = match (best, given) {
        (Some((guess, fit)), Some(given))
            if guess.candidate.basis == CandidateBasis::ContradictsNames =>
        {
            let why = against_names(start, &given, guess, &fit);
            return Selection::Undecided(Fallback::Contradicted(why), vec![given, guess.clone()]);
        }
        (Some((guess, fit)), None) if !fit.explains_all() && guess.has_rival(&guesses, tried) => {
            let why =
                format!("the lines do not show where each key ends. {}", dump_tools::DUMP_HINT);
            return Selection::Undecided(
                Fallback::Error(cannot_tell_error(start, &why)),
                Vec::new(),
            );
        }
        (Some((guess, fit)), None) if !fit.explains_all() && guess.candidate.needs_exact_fit => {
            let why = "the lines show where each key ends only if no value has the separator in it";
            return Selection::Undecided(Fallback::CannotTell(why), vec![guess.clone()]);
        }
        (Some((guess, fit)), _) => {
            CandidateFormat { confirming_fit: Some(fit), ..guess.candidate.clone() }
        }
        (None, Some(given)) => match guesses.into_iter().find(|it| given.is_doubted_by(it)) {
            Some(text) => return Selection::Undecided(Fallback::UNCONFIRMED, vec![given, text]),
            None => given.candidate,
        },
        (None, None) => match guesses.iter().find(|it| it.candidate.is_only_column_pair) {
            Some(only) if only.needs_no_proof() => only.candidate.clone(),
            _ => return Selection::Undecided(otherwise, guesses),
        },
    };
    let sample = RecordSample::from_candidate(&chosen, start);
    match mixed_encodings::find_second_encoding(&chosen.mapping, &sample) {
        Some((text, fit)) => {
            Selection::Undecided(Fallback::Error(of_two_spellings(start, text, &fit)), Vec::new())
        }
        None => Selection::Chosen(Box::new(completed(chosen, &sample, start))),
    }
}

/// Whether the sample has a record, and leaves no reading but the given one.
pub(super) fn is_unambiguous(start: &InputHead, readings: &Candidates) -> bool {
    let [only] = readings.formats.as_slice() else { return false };
    let sample = RecordSample::from_candidate(only, start);
    let spelled = key_encodings::expand_key_encodings(only, &sample);
    let is_given = spelled.first().is_some_and(|it| it.candidate.basis == CandidateBasis::Declared);
    let is_decoded =
        spelled.first().is_some_and(|it| is_decoded_blindly(&it.candidate.mapping, &sample));
    sample.len() > 0
        && is_given
        && !is_decoded
        && (spelled.len() == 1 || !only.mapping.has_slot(PARTITION_SLOT))
}

/// Returns a reading in each spelling, with the keys of the sample.
pub(super) fn sample_candidate(
    reading: &CandidateFormat,
    start: &InputHead,
) -> Vec<SampledCandidate> {
    let sample = RecordSample::from_candidate(reading, start);
    if reading.basis != CandidateBasis::Declared && sample.len() == 0 {
        return Vec::new();
    }
    let mut spelled = key_encodings::expand_key_encodings(reading, &sample);
    spelled.iter_mut().for_each(|it| it.keys.truncate(MAX_SAMPLED_KEYS));
    spelled
}

/// Of two fits that explain as many keys, the one that hashes the keys themselves is better.
fn strength(fit: &RuleFit) -> (usize, bool) {
    (fit.explained, fit.hashed_form == HashedForm::WholeKey)
}

impl SampledCandidate {
    fn has_partitions(&self) -> bool {
        self.keys.iter().any(|(_, partition)| partition.is_some())
    }

    fn fit(&self, tried: usize) -> Option<RuleFit> {
        RuleFit::find(
            &observations(&self.keys),
            self.candidate.mapping.options.partition_count,
            tried,
        )
    }

    /// Whether the only possible columns can be used as they are: the command ignores the partitions, the
    /// keys decide them, or Java explains all keys, however few they are.
    fn needs_no_proof(&self) -> bool {
        let fields = &self.candidate.mapping.options;
        // In the other formats, the doubt is about the key itself.
        let is_key_sure = matches!(self.candidate.format, InputFormat::Lines | InputFormat::Csv);
        let ignores_partitions = matches!(fields.purpose, ReadPurpose::EachKey | ReadPurpose::Keys);
        is_key_sure && (ignores_partitions || do_keys_decide(&observations(&self.keys)))
            || fields.partition_count.is_some()
                && fits_java(&observations(&self.keys), fields.partition_count)
    }

    /// Whether a part of the keys is proved if they are cut in another place.
    fn has_rival(&self, others: &[Self], tried: usize) -> bool {
        let is_rival = |other: &Self| {
            other.candidate.mapping.key_encoding == self.candidate.mapping.key_encoding
                && other.is_proved_beside(self, tried)
        };
        !self.is_malformed && others.iter().any(is_rival)
    }

    /// Whether the keys in which it differs from another reading prove it. The keys that both have
    /// speak for neither.
    fn is_proved_beside(&self, other: &Self, tried: usize) -> bool {
        let shared: HashSet<_> = observations(&other.keys).into_iter().collect();
        let mut own = observations(&self.keys);
        own.retain(|observation| !shared.contains(observation));
        RuleFit::find(&own, self.candidate.mapping.options.partition_count, tried).is_some()
    }

    /// Whether too few keys for a proof speak against decoding them: Java explains them only as text.
    fn is_doubted_by(&self, other: &Self) -> bool {
        let layout = &self.candidate.mapping;
        let fits = |keys| fits_java(&observations(keys), layout.options.partition_count);
        layout.key_encoding == KeyEncoding::Format(KeyFormat::Base64)
            && other.candidate.mapping.key_encoding == KeyEncoding::Format(KeyFormat::Utf8)
            && fits(&other.keys)
            && !fits(&self.keys)
    }
}

fn observations(keys: &SampledKeys) -> Vec<(&[u8], u32)> {
    keys.iter().filter_map(|(key, partition)| Some((key.as_slice(), (*partition)?))).collect()
}

/// Whether Java's partitioner explains all observations, however few they are.
fn fits_java(observations: &[(&[u8], u32)], count: Option<PartitionCount>) -> bool {
    let last = observations.iter().map(|(_, partition)| *partition).max();
    let count = last.and_then(|last| count.or(PartitionCount::new(last.saturating_add(1))));
    count.zip(java()).is_some_and(|(count, java)| {
        observations.iter().all(|(key, partition)| java.partition(key, count) == *partition)
    })
}

/// Whether keys come again after others, always on the same partition, and too often for chance. That
/// proves the columns of a topic with a partitioner of its own.
fn do_keys_decide(observations: &[(&[u8], u32)]) -> bool {
    const MAX_CHANCE: f64 = 1e-6;
    let mut records = observations.to_vec();
    records.dedup();
    let (mut places, mut chance) = (HashMap::new(), 1.0);
    for (key, partition) in &records {
        let share =
            || records.iter().filter(|it| it.1 == *partition).count() as f64 / records.len() as f64;
        match places.insert(key, partition) {
            Some(before) if before != partition => return false,
            Some(_) => chance *= share(),
            None => {}
        }
    }
    chance <= MAX_CHANCE
}

fn java() -> Option<&'static Rule> {
    copartition::resolve("java").ok()?.partitioner.rule()
}

/// Sets what the sample shows about the chosen reading.
fn completed(
    mut reading: CandidateFormat,
    sample: &RecordSample,
    start: &InputHead,
) -> CandidateFormat {
    let layout = &mut reading.mapping;
    layout.date_order = layout.date_order.or_else(|| sample.date_order());
    layout.may_have_decoded_json = has_unproved_json(layout, sample);
    layout.hashed_null_words = hashed_words(layout, sample);
    let options = reading.flags.as_ref().filter(|_| reading.basis == CandidateBasis::Guessed);
    layout.confirming_flags = options
        .filter(|it| it.key_field.is_some() || it.line_format.is_some())
        .map(ToString::to_string);
    if start.may_block() && is_decoded_blindly(layout, sample) {
        layout.key_encoding = KeyEncoding::Undecided;
    }
    reading
}

/// Whether keys would be read as base64 although the sample has none.
fn is_decoded_blindly(layout: &FieldMapping, sample: &RecordSample) -> bool {
    layout.key_encoding == BASE64
        && layout.may_guess_key_encoding()
        && sample.key_texts(layout).next().is_none()
}

/// Returns the words such as `None` whose records are all where the topic's partitioner puts that text.
fn hashed_words(layout: &FieldMapping, sample: &RecordSample) -> Vec<(Vec<u8>, u32)> {
    let words: HashSet<_> = sample.null_words(layout).collect();
    let is_text = layout.key_encoding == KeyEncoding::Format(KeyFormat::Utf8);
    let Some(count) = layout.options.partition_count.filter(|_| is_text && !words.is_empty())
    else {
        return Vec::new();
    };
    let fit = RuleFit::find(
        &observations(&sample.decoded_keys(layout).unwrap_or_default()),
        Some(count),
        1,
    );
    let rules = fit.map_or_else(|| java().into_iter().collect(), |fit| fit.rules);
    let is_hashed = |(word, _): &&(Vec<u8>, u32)| {
        let mut own = words.iter().filter(|(other, _)| other == word);
        own.all(|(_, at)| rules.iter().any(|rule| rule.partition(word, count) == *at))
    };
    words.iter().filter(is_hashed).cloned().collect()
}

/// A tool that decodes keys prints them as JSON, like keys that were sent as JSON.
fn has_unproved_json(layout: &FieldMapping, sample: &RecordSample) -> bool {
    if layout.tool.key_handling != dump_tools::KeyHandling::MaybeDecoded
        || !layout.may_guess_key_encoding()
    {
        return false;
    }
    let (keys, count) =
        (sample.decoded_keys(layout).unwrap_or_default(), layout.options.partition_count);
    let mut json = observations(&keys);
    json.retain(|(key, _)| matches!(key, [b'"' | b'{', ..]));
    // A fit without the quotes shows that the tool has added them.
    let is_proved = || {
        RuleFit::find(&json, count, 1).is_some_and(|fit| fit.hashed_form == HashedForm::WholeKey)
    };
    !json.is_empty() && !fits_java(&json, count) && !is_proved()
}

/// Says what a fit explains.
pub(super) fn describe_fit(fit: &RuleFit) -> String {
    let rules: Vec<_> = fit.rules.iter().map(|rule| rule.name()).collect();
    let verb = if rules.len() == 1 { "explains" } else { "explain" };
    let (explained, checked) = (fit.explained, fit.checked);
    format!(
        "{} {verb} the partitions of {explained} of {checked} sampled keys",
        rules.join(" and ")
    )
}

fn against_names(
    start: &InputHead,
    given: &SampledCandidate,
    guess: &SampledCandidate,
    fit: &RuleFit,
) -> Error {
    let [named, other] =
        [given, guess].map(|it| it.candidate.mapping.field_name(KEY_SLOT).unwrap_or_default());
    let why = format!(
        "no known partitioner explains the field {named}, but with {other} as the key, {}",
        describe_fit(fit)
    );
    // The names of fields are words of the input.
    let redacted = cannot_tell_error(start, "the partitions follow another field than the key's");
    redacted.with_unredacted_text(cannot_tell_error(start, &why).to_string())
}

fn of_two_spellings(start: &InputHead, other: KeyEncoding, fit: &RuleFit) -> Error {
    let why = format!(
        "a part of the keys is written in another way ({}): read so, {}. Give each part as a file of \
         its own, or add --key-format if all keys are written in one way",
        other.description().unwrap_or_else(|| "as text".into()),
        describe_fit(fit)
    );
    cannot_tell_error(start, &why)
}

pub(super) fn cannot_tell_error(start: &InputHead, why: &str) -> Error {
    Error::in_source(&start.name, format_args!("cannot tell: {why}"))
        .with_kind(ErrorKind::CannotTell)
}
