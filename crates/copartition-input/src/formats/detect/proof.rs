//! Decides among the readings of an input. The partition is a checksum of the key: a reading is proved if
//! a known partitioner explains its keys beyond chance.

use std::cmp::Reverse;
use std::collections::{HashMap, HashSet};

use copartition::key::KeyFormat;
use copartition::{PartitionCount, Rule};
use copartition_analysis::{Error, ErrorKind, HashedForm, RuleFit};

use super::mixed;
use super::reading::{Basis, Otherwise, Reading, Readings};
use super::sample::{Keys, Sample};
use super::spellings::{self, BASE64, Spelled};
use crate::formats::cell::{KEY, PARTITION};
use crate::formats::encoding::Start;
use crate::formats::fields::Purpose;
use crate::formats::format::InputFormat;
use crate::formats::key_text::KeyText;
use crate::formats::layout::Layout;
use crate::formats::tools;

/// The sample of a guess is cut to this many keys, since there may be a hundred guesses.
pub(super) const MOST_KEYS: usize = 1000;

/// What the partitions say about the readings of an input.
pub(super) enum Decision {
    Chosen(Box<Reading>),
    /// No reading is given or proved. The user may know that one of these guesses is right.
    Open(Otherwise, Vec<Spelled>),
}

/// Chooses the reading that is proved, or else the given one.
pub(super) fn decide(start: &Start, readings: Readings) -> Decision {
    let Readings { all, otherwise } = readings;
    let mut spelled = all.iter().flat_map(|reading| spell(reading, start)).peekable();
    let given = spelled.next_if(|first| first.reading.basis == Basis::Given);
    // The guesses are only read if there is one, and the given reading leaves room for a better one.
    let has_guesses = all.len() > 1 || spelled.peek().is_some();
    let given_fit = given.as_ref().filter(|_| has_guesses).and_then(|it| it.fit(1));
    let mut guesses = Vec::<Spelled>::new();
    if !given_fit
        .as_ref()
        .is_some_and(|fit| fit.explains_all() && fit.hashed_form == HashedForm::WholeKey)
    {
        for guess in spelled {
            match guesses.iter_mut().find(|other| other.keys == guess.keys) {
                _ if given.as_ref().is_some_and(|given| given.keys == guess.keys) => {}
                Some(same) if same.is_malformed && !guess.is_malformed => *same = guess,
                Some(same) => {
                    same.reading.options = same.reading.options.take().or(guess.reading.options)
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
                && guess.reading.basis == Basis::Guessed
                && guess.is_proved_beside(given, tried)
        }
        None => true,
    });
    let best = proved.min_by_key(|(guess, fit)| {
        (guess.reading.basis == Basis::AgainstNames, Reverse(strength(fit)))
    });
    let chosen = match (best, given) {
        (Some((guess, fit)), Some(given)) if guess.reading.basis == Basis::AgainstNames => {
            let why = against_names(start, &given, guess, &fit);
            return Decision::Open(Otherwise::Rivals(why), vec![given, guess.clone()]);
        }
        (Some((guess, fit)), None) if !fit.explains_all() && guess.has_rival(&guesses, tried) => {
            let why = format!("the lines do not show where each key ends. {}", tools::HOW_TO_DUMP);
            return Decision::Open(Otherwise::Error(cannot_tell(start, &why)), Vec::new());
        }
        (Some((guess, fit)), None) if !fit.explains_all() && guess.reading.needs_whole_fit => {
            let why = "the lines show where each key ends only if no value has the separator in it";
            return Decision::Open(Otherwise::CannotTell(why), vec![guess.clone()]);
        }
        (Some((guess, fit)), _) => Reading { proof: Some(fit), ..guess.reading.clone() },
        (None, Some(given)) => match guesses.into_iter().find(|it| given.is_doubted_by(it)) {
            Some(text) => return Decision::Open(Otherwise::UNPROVED, vec![given, text]),
            None => given.reading,
        },
        (None, None) => match guesses.iter().find(|it| it.reading.is_only_pair) {
            Some(only) if only.needs_no_proof() => only.reading.clone(),
            _ => return Decision::Open(otherwise, guesses),
        },
    };
    let sample = Sample::of(&chosen, start);
    match mixed::other_spelling(&chosen.layout, &sample) {
        Some((text, fit)) => {
            Decision::Open(Otherwise::Error(of_two_spellings(start, text, &fit)), Vec::new())
        }
        None => Decision::Chosen(Box::new(completed(chosen, &sample, start))),
    }
}

/// Whether the sample has a record, and leaves no reading but the given one.
pub(super) fn is_settled(start: &Start, readings: &Readings) -> bool {
    let [only] = readings.all.as_slice() else { return false };
    let sample = Sample::of(only, start);
    let spelled = spellings::of(only, &sample);
    let is_given = spelled.first().is_some_and(|it| it.reading.basis == Basis::Given);
    let is_decoded =
        spelled.first().is_some_and(|it| is_decoded_blindly(&it.reading.layout, &sample));
    sample.len() > 0
        && is_given
        && !is_decoded
        && (spelled.len() == 1 || !only.layout.has(PARTITION))
}

/// Returns a reading in each spelling, with the keys of the sample.
pub(super) fn spell(reading: &Reading, start: &Start) -> Vec<Spelled> {
    let sample = Sample::of(reading, start);
    if reading.basis != Basis::Given && sample.len() == 0 {
        return Vec::new();
    }
    let mut spelled = spellings::of(reading, &sample);
    spelled.iter_mut().for_each(|it| it.keys.truncate(MOST_KEYS));
    spelled
}

/// Of two fits that explain as many keys, the one that hashes the keys themselves is better.
fn strength(fit: &RuleFit) -> (usize, bool) {
    (fit.explained, fit.hashed_form == HashedForm::WholeKey)
}

impl Spelled {
    fn has_partitions(&self) -> bool {
        self.keys.iter().any(|(_, partition)| partition.is_some())
    }

    fn fit(&self, tried: usize) -> Option<RuleFit> {
        RuleFit::find(&observations(&self.keys), self.reading.layout.fields.partitions, tried)
    }

    /// Whether the only possible columns can be used as they are: the command ignores the partitions, the
    /// keys decide them, or Java explains all keys, however few they are.
    fn needs_no_proof(&self) -> bool {
        let fields = &self.reading.layout.fields;
        // In the other formats, the doubt is about the key itself.
        let is_key_sure = matches!(self.reading.format, InputFormat::Lines | InputFormat::Csv);
        let ignores_partitions = matches!(fields.purpose, Purpose::EachKey | Purpose::Keys);
        is_key_sure && (ignores_partitions || do_keys_decide(&observations(&self.keys)))
            || fields.partitions.is_some()
                && fits_java(&observations(&self.keys), fields.partitions)
    }

    /// Whether a part of the keys is proved if they are cut in another place.
    fn has_rival(&self, others: &[Self], tried: usize) -> bool {
        let is_rival = |other: &Self| {
            other.reading.layout.text == self.reading.layout.text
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
        RuleFit::find(&own, self.reading.layout.fields.partitions, tried).is_some()
    }

    /// Whether too few keys for a proof speak against decoding them: Java explains them only as text.
    fn is_doubted_by(&self, other: &Self) -> bool {
        let layout = &self.reading.layout;
        let fits = |keys| fits_java(&observations(keys), layout.fields.partitions);
        layout.text == KeyText::Format(KeyFormat::Base64)
            && other.reading.layout.text == KeyText::Format(KeyFormat::Utf8)
            && fits(&other.keys)
            && !fits(&self.keys)
    }
}

fn observations(keys: &Keys) -> Vec<(&[u8], u32)> {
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
fn completed(mut reading: Reading, sample: &Sample, start: &Start) -> Reading {
    let layout = &mut reading.layout;
    layout.date_order = layout.date_order.or_else(|| sample.date_order());
    layout.doubts_json = has_unproved_json(layout, sample);
    layout.hashed_words = hashed_words(layout, sample);
    let options = reading.options.as_ref().filter(|_| reading.basis == Basis::Guessed);
    layout.confirmed_by =
        options.filter(|it| it.key.is_some() || it.line_format.is_some()).map(ToString::to_string);
    if start.may_wait() && is_decoded_blindly(layout, sample) {
        layout.text = KeyText::Undecided;
    }
    reading
}

/// Whether keys would be read as base64 although the sample has none.
fn is_decoded_blindly(layout: &Layout, sample: &Sample) -> bool {
    layout.text == BASE64 && layout.may_guess_text() && sample.key_texts(layout).next().is_none()
}

/// Returns the words such as `None` whose records are all where the topic's partitioner puts that text.
fn hashed_words(layout: &Layout, sample: &Sample) -> Vec<(Vec<u8>, u32)> {
    let words: HashSet<_> = sample.null_words(layout).collect();
    let is_text = layout.text == KeyText::Format(KeyFormat::Utf8);
    let Some(count) = layout.fields.partitions.filter(|_| is_text && !words.is_empty()) else {
        return Vec::new();
    };
    let fit =
        RuleFit::find(&observations(&sample.keys(layout).unwrap_or_default()), Some(count), 1);
    let rules = fit.map_or_else(|| java().into_iter().collect(), |fit| fit.rules);
    let is_hashed = |(word, _): &&(Vec<u8>, u32)| {
        let mut own = words.iter().filter(|(other, _)| other == word);
        own.all(|(_, at)| rules.iter().any(|rule| rule.partition(word, count) == *at))
    };
    words.iter().filter(is_hashed).cloned().collect()
}

/// A tool that decodes keys prints them as JSON, like keys that were sent as JSON.
fn has_unproved_json(layout: &Layout, sample: &Sample) -> bool {
    if layout.tool.keys != tools::Keys::PerhapsDecoded || !layout.may_guess_text() {
        return false;
    }
    let (keys, count) = (sample.keys(layout).unwrap_or_default(), layout.fields.partitions);
    let mut json = observations(&keys);
    json.retain(|(key, _)| matches!(key, [b'"' | b'{', ..]));
    // A fit without the quotes shows that the tool has added them.
    let is_proved = || {
        RuleFit::find(&json, count, 1).is_some_and(|fit| fit.hashed_form == HashedForm::WholeKey)
    };
    !json.is_empty() && !fits_java(&json, count) && !is_proved()
}

/// Says what a fit explains.
pub(super) fn told(fit: &RuleFit) -> String {
    let rules: Vec<_> = fit.rules.iter().map(|rule| rule.name()).collect();
    let verb = if rules.len() == 1 { "explains" } else { "explain" };
    let (explained, checked) = (fit.explained, fit.checked);
    format!(
        "{} {verb} the partitions of {explained} of {checked} sampled keys",
        rules.join(" and ")
    )
}

fn against_names(start: &Start, given: &Spelled, guess: &Spelled, fit: &RuleFit) -> Error {
    let [named, other] = [given, guess].map(|it| it.reading.layout.name(KEY).unwrap_or_default());
    let why = format!(
        "no known partitioner explains the field {named}, but with {other} as the key, {}",
        told(fit)
    );
    // The names of fields are words of the input.
    let redacted = cannot_tell(start, "the partitions follow another field than the key's");
    redacted.shown_as(cannot_tell(start, &why).to_string())
}

fn of_two_spellings(start: &Start, other: KeyText, fit: &RuleFit) -> Error {
    let why = format!(
        "a part of the keys is written in another way ({}): read so, {}. Give each part as a file of \
         its own, or add --key-format if all keys are written in one way",
        other.told().unwrap_or_else(|| "as text".into()),
        told(fit)
    );
    cannot_tell(start, &why)
}

pub(super) fn cannot_tell(start: &Start, why: &str) -> Error {
    Error::of(&start.name, format_args!("cannot tell: {why}")).with_kind(ErrorKind::CannotTell)
}
