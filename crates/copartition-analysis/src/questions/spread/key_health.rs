use copartition::Placement;
use copartition::key::{Candidate, candidates};
use serde::Serialize;

use super::key_weight::KeyWeight;
use crate::clients::EMPTY_KEYS_HINT;
use crate::forms::NumberRanges;
use crate::key::{KeyBody, KeyForm, PrefixDetection, uuid_version};
use crate::report::format_percent;

/// A finding about one aspect of the keys. Its sentences contain no keys.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct KeyHealth {
    /// What was checked.
    pub aspect: KeyAspect,
    /// The result.
    pub state: KeyState,
    /// What was found, in words.
    pub verdict: String,
    /// What to do about it, in words; null if there is nothing to do.
    pub advice: Option<String>,
}

/// What is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum KeyAspect {
    /// Whether there are enough distinct keys for the partitions.
    Cardinality,
    /// Whether the load comes from many keys, not from a few.
    Evenness,
    /// Whether keys have several records, as ids of orders or users do.
    Stability,
    /// Whether records have a key.
    Missing,
    /// Whether keys are not empty.
    Empty,
    /// Whether keys are a text such as `null`, which a program wrote in place of a null key.
    NullLike,
    /// Whether all keys have the same encoding.
    Encoding,
}

impl KeyAspect {
    /// Returns the aspect for people.
    pub(super) const fn words(self) -> &'static str {
        match self {
            Self::Cardinality => "number of keys",
            Self::Evenness => "hot keys",
            Self::Stability => "stability",
            Self::Missing => "null keys",
            Self::Empty => "empty keys",
            Self::NullLike => "null as text",
            Self::Encoding => "encoding",
        }
    }
}

/// The result for an aspect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum KeyState {
    /// As it should be.
    Fine,
    /// Something may have to change.
    Poor,
    /// There are too few records, or they do not show this.
    CannotTell,
}

/// With fewer keyed records it is not known how many keys there are, and whether they repeat.
pub(super) const LEAST_RECORDS: u64 = 100;
/// With fewer keys per partition, the fullest partition has 50 % more than the average by chance
/// alone.
const LEAST_PER_PARTITION: f64 = 10.0;
/// Kafka cannot remove partitions from a topic.
const FEWER_PARTITIONS: &str =
    "use a key with more values, or a new topic with fewer partitions, or accept it";
/// If this share of the keys is of one kind, all are said to be.
const MOST: f64 = 0.9;
/// Fewer keys of a second kind do not count as a second encoding.
const FEW: f64 = 0.01;

/// What is known of the keys.
pub(super) struct KeyStatistics<'a> {
    pub(super) n: u32,
    pub(super) placement_of_empty: Option<Placement>,
    pub(super) records: u64,
    pub(super) missing: u64,
    pub(super) empty: u64,
    pub(super) null_like: u64,
    pub(super) distinct: f64,
    /// The share of the keys that have one record.
    pub(super) single_share: f64,
    pub(super) is_compacted: bool,
    pub(super) weight: Option<&'a KeyWeight>,
    pub(super) forms: FormCounts,
}

/// Returns one finding per aspect, in the order of [`KeyAspect`].
pub(super) fn findings(stats: &KeyStatistics<'_>) -> Vec<KeyHealth> {
    use KeyAspect::*;
    [
        (Cardinality, cardinality(stats)),
        (Evenness, evenness(stats)),
        (Stability, stability(stats)),
        (Missing, missing(stats)),
        (Empty, empty(stats)),
        (NullLike, null_like(stats)),
        (Encoding, stats.forms.finding()),
    ]
    .map(|(aspect, (state, verdict, advice))| KeyHealth { aspect, state, verdict, advice })
    .into()
}

/// The state, the verdict and the advice of a [`KeyHealth`].
type Outcome = (KeyState, String, Option<String>);

fn fine(verdict: impl Into<String>) -> Outcome {
    (KeyState::Fine, verdict.into(), None)
}

fn poor(verdict: impl Into<String>, advice: impl Into<String>) -> Outcome {
    (KeyState::Poor, verdict.into(), Some(advice.into()))
}

fn cannot_tell(verdict: impl Into<String>) -> Outcome {
    (KeyState::CannotTell, verdict.into(), None)
}

impl KeyStatistics<'_> {
    fn keyed(&self) -> u64 {
        self.records - self.missing
    }

    fn too_few(&self) -> Option<Outcome> {
        let keyed = self.keyed();
        let text =
            format!("too few records with a key: {keyed} of the {LEAST_RECORDS} that are needed");
        (keyed < LEAST_RECORDS).then(|| cannot_tell(text))
    }

    /// A number of records and its share of all.
    fn with_share(&self, records: u64) -> String {
        let share = records as f64 / self.records.max(1) as f64;
        format!("{records} of {} records ({})", self.records, format_percent(share))
    }
}

fn cardinality(stats: &KeyStatistics<'_>) -> Outcome {
    if let Some(outcome) = stats.too_few() {
        return outcome;
    }
    let (n, keys) = (f64::from(stats.n), stats.distinct.round());
    let of_keys = format!("{keys} distinct keys for {n} partitions");
    if keys < 2.0 {
        return match stats.n {
            1 => fine("every key is the same, and there is one partition"),
            _ => poor(
                "every key is the same, so that one partition gets everything",
                "use a key with many values, such as the id of a customer or an order",
            ),
        };
    }
    if keys < n {
        return poor(
            format!("{of_keys}: some partitions get none"),
            format!("use a key with more values, or a new topic with at most {keys} partitions"),
        );
    }
    if stats.n > 1 && keys < LEAST_PER_PARTITION * n {
        return poor(
            format!("{of_keys}, {:.1} each: too few for an even load", keys / n),
            FEWER_PARTITIONS,
        );
    }
    fine(of_keys)
}

fn evenness(stats: &KeyStatistics<'_>) -> Outcome {
    let Some(weight) = stats.weight else {
        return cannot_tell("no record has a key");
    };
    if let Some(outcome) = stats.too_few() {
        return outcome;
    }
    let n = f64::from(stats.n);
    let effective = weight.effective_keys.round();
    if stats.n > 1 && weight.keys_above_even > 0 {
        let share = format_percent(weight.heaviest_share);
        return poor(
            format!("one key has {share} of the records, more than the average partition"),
            "add a second field to this key (then only records with the same value in both stay in \
             order), or send it to a topic of its own. More partitions do not help",
        );
    }
    if stats.n > 1 && effective < LEAST_PER_PARTITION * n {
        return poor(
            format!(
                "the load is as concentrated as if there were {effective} equally busy keys for {n} \
                 partitions"
            ),
            FEWER_PARTITIONS,
        );
    }
    fine(format!("the load spreads as if there were {effective} equally busy keys"))
}

fn stability(stats: &KeyStatistics<'_>) -> Outcome {
    if let Some(outcome) = stats.too_few() {
        return outcome;
    }
    if stats.is_compacted {
        return cannot_tell(
            "the topic is compacted: each key is there only once, however often it was sent",
        );
    }
    let forms = &stats.forms;
    let (times, uuids) = (forms.share(forms.times), forms.share(forms.time_uuids()));
    if times >= MOST {
        return poor(
            format!("{} of the keys are timestamps", format_percent(times)),
            "use an id as the key, such as that of the customer: with a timestamp, the records of one \
             customer go to many partitions",
        );
    }
    if stats.single_share >= MOST {
        let kind = match uuids >= MOST {
            true => format!(", and they are time-based UUIDs (version {})", forms.versions()),
            false => String::new(),
        };
        return poor(
            format!(
                "{} of the keys have only one record{kind}",
                format_percent(stats.single_share)
            ),
            "use a key that several records share, such as the id of a customer, or no key: with a new \
             key per record nothing is in order, and compaction deletes nothing",
        );
    }
    if uuids >= MOST {
        let versions = forms.versions();
        return fine(format!(
            "keys have several records, although they are time-based UUIDs (version {versions})"
        ));
    }
    fine(format!("{} of the keys have several records", format_percent(1.0 - stats.single_share)))
}

fn missing(stats: &KeyStatistics<'_>) -> Outcome {
    match stats.missing {
        0 => fine("every record has a key"),
        missing if missing == stats.records => poor(
            "no record has a key",
            "send a key if order, joins or compaction matter; else this is fine",
        ),
        missing => poor(
            format!("{} have no key", stats.with_share(missing)),
            "find the producer that sends no key: its records are not in order with those that have a \
             key",
        ),
    }
}

fn empty(stats: &KeyStatistics<'_>) -> Outcome {
    if stats.empty == 0 {
        return fine("no key is empty");
    }
    let goes = match stats.placement_of_empty {
        Some(Placement::Partition(partition)) => format!(": all go to partition {partition}"),
        Some(Placement::Unassigned) => ": this client treats them like null keys".into(),
        Some(Placement::Refused) => ": this client refuses them".into(),
        None => String::new(),
    };
    poor(format!("{} have an empty key{goes}", stats.with_share(stats.empty)), EMPTY_KEYS_HINT)
}

fn null_like(stats: &KeyStatistics<'_>) -> Outcome {
    match stats.null_like {
        0 => fine("no key is the text of a null"),
        records => poor(
            format!("{} have a key such as the text null or None", stats.with_share(records)),
            "send a null key in its place: the text is a key like any other, and all its records go to \
             one partition",
        ),
    }
}

/// How many keys have each kind of [`KeyForm`].
#[derive(Default)]
pub(super) struct FormCounts {
    keys: u64,
    text: u64,
    quoted: u64,
    framed: u64,
    /// Keys of 1, 2, 4, 8 or 16 bytes, the sizes of numbers and UUIDs.
    fixed: u64,
    /// Those of them that may start with a schema id.
    fixed_framed: u64,
    /// Those of them that have 16 bytes. No two random UUIDs start with a zero byte.
    long_framed: u64,
    other: u64,
    times: u64,
    /// UUIDs of the versions 1, 6 and 7.
    uuids: [u64; 3],
}

const TIME_VERSIONS: [u8; 3] = [1, 6, 7];

impl FormCounts {
    /// The most keys whose form is examined.
    pub(super) const MOST: usize = 10_000;

    pub(super) fn add(&mut self, key: &[u8], numbers: &NumberRanges) {
        let KeyForm { schema_prefix: frame, body } = KeyForm::detect(key, PrefixDetection::Lenient);
        self.keys += 1;
        let count = match (frame, body) {
            (None, _) if matches!(key.len(), 1 | 2 | 4 | 8) && numbers.contains(key) => {
                &mut self.fixed
            }
            (None, KeyBody::Quoted) => &mut self.quoted,
            (
                None,
                KeyBody::Text
                | KeyBody::UuidHex
                | KeyBody::Json(_)
                | KeyBody::Envelope(_)
                | KeyBody::Struct(_),
            ) => &mut self.text,
            _ if matches!(key.len(), 1 | 2 | 4 | 8 | 16) => {
                // A number below 2^56 looks like a key with a schema id.
                self.fixed_framed += u64::from(frame.is_some());
                self.long_framed += u64::from(frame.is_some() && key.len() == 16);
                &mut self.fixed
            }
            (Some(_), _) => &mut self.framed,
            (None, _) => &mut self.other,
        };
        *count += 1;
        self.times += u64::from(looks_like_timestamp(key));
        let version = candidates(key).iter().find_map(|candidate| match candidate {
            Candidate::Uuid(bytes) | Candidate::UuidBytes(bytes) => uuid_version(bytes),
            _ => None,
        });
        for (time_version, count) in TIME_VERSIONS.into_iter().zip(&mut self.uuids) {
            *count += u64::from(version == Some(time_version));
        }
    }

    fn share(&self, keys: u64) -> f64 {
        keys as f64 / self.keys.max(1) as f64
    }

    fn time_uuids(&self) -> u64 {
        self.uuids.iter().sum()
    }

    /// The UUID versions, without those of only a few keys.
    fn versions(&self) -> String {
        let versions = TIME_VERSIONS.into_iter().zip(self.uuids);
        let versions = versions.filter(|(_, keys)| self.share(*keys) >= FEW);
        versions.map(|(version, _)| version.to_string()).collect::<Vec<_>>().join(", ")
    }

    fn finding(&self) -> Outcome {
        // A key with a schema id can have the length of a number or a UUID. Such keys count as
        // having an id if all of them may have one, and some keys of the topic surely do.
        let is_payload = self.framed > 0 || self.long_framed > 1;
        let (framed, fixed) = match self.fixed == self.fixed_framed && is_payload {
            true => (self.framed + self.fixed, 0),
            false => (self.framed, self.fixed),
        };
        let mut kinds = [
            (self.text, "text"),
            (self.quoted, "text in quotes (JSON)"),
            (framed, "binary data with a schema id (Avro, Protobuf or JSON Schema)"),
            (fixed, "binary numbers or UUIDs"),
            (self.other, "other binary data"),
        ];
        kinds.sort_by_key(|(keys, _)| std::cmp::Reverse(*keys));
        let kinds: Vec<_> =
            kinds.into_iter().filter(|(keys, _)| *keys > 1 && self.share(*keys) >= FEW).collect();
        match kinds.as_slice() {
            [] if self.keys == 0 => cannot_tell("no record has a key"),
            [] => cannot_tell("the keys are too few"),
            [(_, kind)] => fine(format!("the keys are {kind}")),
            kinds => {
                let part = |&(keys, kind)| format!("{} {kind}", format_percent(self.share(keys)));
                let parts: Vec<_> = kinds.iter().map(part).collect();
                poor(
                    format!("the keys are written in different ways: {}", parts.join(", ")),
                    "use the same key serializer in all producers: the same value, written in two ways, is \
                     two keys",
                )
            }
        }
    }
}

/// From 2001-09-09, when seconds had ten digits, to 2039-09-18.
const SECONDS: std::ops::Range<u64> = 1_000_000_000..2_200_000_000;

/// Whether a key is a point in time: seconds to nanoseconds since 1970 in digits, milliseconds as a
/// long, or ISO 8601's date with what follows.
pub(crate) fn looks_like_timestamp(key: &[u8]) -> bool {
    let seconds = |time: u64, a_second: u64| SECONDS.contains(&(time / a_second));
    let number = || std::str::from_utf8(key).ok()?.parse().ok();
    match key.len() {
        8 if key.first() == Some(&0) => {
            let bytes = <[u8; 8]>::try_from(key);
            bytes.is_ok_and(|bytes| seconds(u64::from_be_bytes(bytes), 1_000))
        }
        10 if number().is_some_and(|time| seconds(time, 1)) => true,
        13 => number().is_some_and(|time| seconds(time, 1_000)),
        16 => number().is_some_and(|time| seconds(time, 1_000_000)),
        19 if number().is_some_and(|time| seconds(time, 1_000_000_000)) => true,
        10.. => match *key {
            [b'1' | b'2', b'0' | b'9', a, b, b'-', c, d, b'-', e, f, ..] => {
                [a, b, c, d, e, f].iter().all(u8::is_ascii_digit)
            }
            _ => false,
        },
        _ => false,
    }
}
