//! Samples a topic's keys separately for each way in which they are serialized (stratified
//! sampling), so that a few `long` keys are all kept among millions of text keys.

use super::extremes::Extremes;
use crate::key::json_shape::shapes_differ_only_in_escapes;
use crate::key::key_form::{MAX_CLASSIFIED_KEY_BYTES, has_replacement_character, is_plain_text};
use crate::key::spelling::{find_spellings, partial_spellings};
use crate::key::{KeyBody, KeyForm, PrefixDetection};
use crate::observed::occurrence::KeyOccurrence;
use crate::observed::occurrence_list::OccurrenceList;
use crate::observed::span::Span;
use crate::records::{KeyTable, RecordMetadata};

/// The most [serializers](Stratum::has_same_serializer) that are told apart by their schema id or
/// JSON shape. Sequential `long`s look like hundreds of schema ids. Further keys are told apart
/// only by their format and spelling.
const MAX_DETAILED_SERIALIZERS: usize = 16;

/// The most keys that are kept of one stratum.
const MAX_KEYS_PER_STRATUM: usize = 4096;

/// Each stratum gets the census's memory limit divided by this.
const STRATUM_MEMORY_DIVISOR: usize = 64;

/// The smallest memory limit of a stratum, in bytes.
const MIN_STRATUM_BYTES: usize = 16 << 10;

/// What the keys of one sample have in common.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Stratum {
    form: KeyForm,
    /// The result of [`find_spellings`].
    spellings: u16,
    has_replacement_character: bool,
}

impl Stratum {
    /// Classifies a key, unless it is too long.
    #[inline]
    fn from_key(key: &[u8]) -> Option<Self> {
        if key.len() > MAX_CLASSIFIED_KEY_BYTES {
            return None;
        }
        if is_plain_text(key) {
            let form = KeyForm { schema_prefix: None, body: KeyBody::Text };
            return Some(Self { form, spellings: 0, has_replacement_character: false });
        }
        Some(Self {
            form: KeyForm::detect(key, PrefixDetection::Strict),
            spellings: find_spellings(key),
            has_replacement_character: has_replacement_character(key),
        })
    }

    /// Returns whether one serializer writes the keys of both strata, as it writes JSON strings with
    /// and without escapes. The two have separate samples, so that a few escaped keys are all kept.
    fn has_same_serializer(self, other: Self) -> bool {
        let ignore_partial_spellings =
            |stratum: Self| Self { spellings: stratum.spellings & !partial_spellings(), ..stratum };
        ignore_partial_spellings(self) == ignore_partial_spellings(other)
    }

    /// Removes the properties that can have any number of values.
    fn without_details(self) -> Self {
        let body = match self.form.body {
            KeyBody::Json(_) | KeyBody::Envelope(_) | KeyBody::Struct(_) => KeyBody::Json(0),
            body => body,
        };
        Self { form: KeyForm { schema_prefix: None, body }, ..self }
    }
}

/// A sample of one stratum's keys, and the totals of all its records.
#[derive(Clone)]
pub(crate) struct StratumSample {
    stratum: Stratum,
    keys: KeyTable<OccurrenceList>,
    records: u64,
    period: Option<Span>,
    pub(crate) extremes: Extremes,
}

impl StratumSample {
    pub(crate) fn keys(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().map(|(key, _)| key)
    }

    /// Returns the fraction of the stratum's keys that is kept.
    pub(crate) fn rate(&self) -> f64 {
        self.keys.sample().rate()
    }

    /// Returns the number of the stratum's keys, or an estimate of it.
    pub(crate) fn key_count(&self) -> f64 {
        self.keys.len() as f64 / self.rate()
    }

    /// Returns whether the keys have a spelling that only some of a producer's keys get, such as
    /// JSON escapes.
    pub(crate) fn has_partial_spelling(&self) -> bool {
        self.stratum.spellings & partial_spellings() != 0
    }

    /// Returns whether the keys of both samples differ at most in JSON escapes. In a string those are
    /// a partial spelling, and in an object they are a part of its shape.
    pub(crate) fn has_same_serializer(&self, other: &Self) -> bool {
        let mut stratum = self.stratum;
        if let (KeyBody::Json(shape), KeyBody::Json(other_shape)) =
            (&mut stratum.form.body, other.stratum.form.body)
            && shapes_differ_only_in_escapes(*shape, other_shape)
        {
            *shape = other_shape;
        }
        stratum.has_same_serializer(other.stratum)
    }

    /// Returns whether the keys of both samples are serialized alike.
    pub(crate) fn has_same_stratum(&self, other: &Self) -> bool {
        self.stratum == other.stratum
    }
}

/// One sample of keys for each form and spelling. Each key has all its records.
#[derive(Clone)]
pub(crate) struct FormSamples {
    samples: Vec<StratumSample>,
    /// The number of distinct [serializers](Stratum::has_same_serializer) among the samples.
    serializer_count: usize,
    bytes_per_stratum: usize,
}

impl FormSamples {
    pub(in crate::observed) fn new(key_memory: usize) -> Self {
        let bytes_per_stratum = (key_memory / STRATUM_MEMORY_DIVISOR).max(MIN_STRATUM_BYTES);
        Self { samples: Vec::new(), serializer_count: 0, bytes_per_stratum }
    }

    /// Adds records of a key, and returns the index of its sample, or `None` if the key is too
    /// long. `known_index` is an earlier result for the same key.
    #[inline]
    pub(in crate::observed) fn add(
        &mut self,
        key: &[u8],
        digest: u64,
        known_index: Option<usize>,
        occurrences: &[KeyOccurrence],
    ) -> Option<usize> {
        let index = known_index.or_else(|| self.classify(key))?;
        let sample = self.samples.get_mut(index)?;
        if known_index.is_none() {
            sample.extremes.add(key);
        }
        for occurrence in occurrences {
            sample.records = sample.records.saturating_add(occurrence.records);
            if let Some(added) = Span::from_occurrences([occurrence]) {
                added.add_to(&mut sample.period);
            }
        }
        if sample.keys.sample().contains(digest) {
            sample.keys.update(key, |list| list.extend(occurrences));
        }
        Some(index)
    }

    /// Returns the index of a key's sample, which is created if necessary.
    #[inline]
    fn classify(&mut self, key: &[u8]) -> Option<usize> {
        Some(self.find(Stratum::from_key(key)?).unwrap_or_else(|stratum| {
            if !self.has_serializer(stratum) {
                self.serializer_count += 1;
            }
            let keys = KeyTable::new(MAX_KEYS_PER_STRATUM, self.bytes_per_stratum);
            let extremes = Extremes::new(key);
            self.samples.push(StratumSample { stratum, keys, records: 0, period: None, extremes });
            self.samples.len() - 1
        }))
    }

    /// Returns the index of the sample for a key's stratum, or else the stratum of the sample that
    /// is missing.
    #[inline]
    fn find(&self, stratum: Stratum) -> Result<usize, Stratum> {
        let position = |wanted: Stratum| {
            self.samples.iter().position(|sample| sample.stratum == wanted).ok_or(wanted)
        };
        match position(stratum) {
            Err(_) if self.is_full() && !self.has_serializer(stratum) => {
                position(stratum.without_details())
            }
            result => result,
        }
    }

    /// Returns whether further serializers must share their samples.
    const fn is_full(&self) -> bool {
        self.serializer_count >= MAX_DETAILED_SERIALIZERS
    }

    fn has_serializer(&self, stratum: Stratum) -> bool {
        self.samples.iter().any(|sample| sample.stratum.has_same_serializer(stratum))
    }

    /// Returns the keys of all samples.
    pub(crate) fn keys(&self) -> impl Iterator<Item = (&[u8], &[KeyOccurrence])> {
        let entries = self.samples.iter().flat_map(|sample| sample.keys.iter());
        entries.map(|(key, occurrences)| (key, occurrences.as_slice()))
    }

    pub(crate) fn samples(&self) -> &[StratumSample] {
        &self.samples
    }

    /// Returns the fraction that is kept of the keys that are serialized like `key`.
    pub(crate) fn sampling_rate(&self, key: &[u8]) -> f64 {
        self.sample_for(key).map_or(0.0, StratumSample::rate)
    }

    /// Returns the number and the time span of all records from the serializer of `key`.
    /// The result's partition has no meaning.
    pub(crate) fn all_records(&self, key: &[u8]) -> Option<KeyOccurrence> {
        let stratum = self.sample_for(key)?.stratum;
        let mut records: u64 = 0;
        let mut period = None;
        for sample in &self.samples {
            if sample.stratum.has_same_serializer(stratum) {
                records = records.saturating_add(sample.records);
                if let Some(span) = sample.period {
                    span.add_to(&mut period);
                }
            }
        }

        let at_time = |timestamp| RecordMetadata { timestamp, ..RecordMetadata::default() };
        let mut summary =
            KeyOccurrence::new(0, records, at_time(period.map(|period| period.first)));
        summary.add(0, at_time(period.map(|period| period.last)));
        Some(summary)
    }

    /// Returns whether a key's serializer came after the first [`MAX_DETAILED_SERIALIZERS`], so
    /// that it shares a sample with other schema ids or JSON shapes.
    pub(crate) fn is_in_shared_sample(&self, key: &[u8]) -> bool {
        self.is_full()
            && self.sample_for(key).map(|sample| sample.stratum) != Stratum::from_key(key)
    }

    fn sample_for(&self, key: &[u8]) -> Option<&StratumSample> {
        self.samples.get(self.find(Stratum::from_key(key)?).ok()?)
    }
}
