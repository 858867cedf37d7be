//! What is wrong with a topic: what it is, how many keys it affects, since when, and whether it goes on.
//!
//! This is the only place that judges. [`Health::of_keys`] finds what the keys show by themselves, and
//! [`Health::of`] adds what follows from who wrote them. A command asks the table what these findings mean
//! for its exit status, and only words the rest. A fault means that an entity is on two partitions, or that
//! its next record will be.

mod advice;
mod dead_letters;
mod finding;
mod producers;
mod table;

pub(crate) use self::advice::{
    FixRisk, WHY_BROADCAST, advise, fix_of_stale, fixes_to_match, history_of,
};
pub(crate) use self::dead_letters::{Forwarded, Sources};
pub use self::finding::{ScanFinding, ScanState, TopicFinding};
pub use self::table::{Check, FindingKind};
use crate::forms::{KeyForms, TwoEncodings};
use crate::inference::{Identification, Period, Verdict, broadcast_keys};
use crate::key::{Shown, ToolKey};
use crate::observed::{DeadLetterSign, Observed, Seen};
use crate::status::Status;

/// If so many keys have several records and each of them is on one partition, then the key decides the
/// partition. With 2 partitions, a producer that ignores keys does that once in a million topics.
const ENOUGH_REPEATED_KEYS: usize = 20;

/// A client may send fewer records without a key in one batch to one partition.
pub(crate) const MANY_RECORDS: u64 = 100;

/// All that was found in one topic.
#[derive(Clone, Debug, Default)]
pub(crate) struct Health {
    findings: Vec<TopicFinding>,
    /// What the forms of the keys show.
    pub(crate) forms: KeyForms,
    /// Whether the records keep the partitions of their sources, and no one partitioner explains them.
    pub(crate) forwarded: Option<Forwarded>,
    /// Whether its headers or its name show dead letters, whoever explains their partitions.
    pub(crate) has_dead_letters: bool,
    pub(crate) is_compacted: Option<bool>,
    /// The partition that many records without a key are all on, beside others that have a key.
    pub(crate) null_keys_on: Option<u32>,
    /// The same for records with an empty key.
    pub(crate) empty_keys_on: Option<u32>,
    /// The number of split keys, if each of them is sent to every partition about equally.
    pub(crate) broadcast_keys: Option<usize>,
    /// When the records with a key were written.
    period: Option<Period>,
    /// The keys with several records.
    repeated_keys: usize,
    /// Whether too few keys repeat to show that stray records split them.
    may_strays_split: bool,
}

impl Health {
    /// Finds what the keys show without a partitioner. Without `shown`, no key is an example.
    pub(crate) fn of_keys(observed: &Observed, shown: Option<&Shown>) -> Self {
        let origin = observed.origin();
        let mut health = Self {
            forms: KeyForms::of(observed, shown),
            has_dead_letters: origin.dead_letter_sign().is_some(),
            is_compacted: origin.is_compacted,
            broadcast_keys: broadcast_keys(observed),
            period: Period::of(keys(observed).flat_map(|(_, seen)| seen)),
            repeated_keys: keys(observed).filter(|(_, seen)| records(seen) > 1).count(),
            ..Self::default()
        };
        if health.has_dead_letters {
            // Two sources may count their ids from 1, each with its own serializer.
            health.forms.two_encodings.clear();
            health.forms.two_spellings.clear();
            health.forms.doubtful.clear();
        }
        health.find_forms();
        if origin.dead_letter_sign() == Some(DeadLetterSign::Headers { foreign: 0 }) {
            health.add(FindingKind::DeadLetters);
        } else {
            health.find_split_keys(observed);
        }
        match (observed.records(), observed.key_count()) {
            (0, _) => health.add(FindingKind::Empty),
            (_, 0) => health.add(FindingKind::NoKeys),
            _ => {}
        }
        health
    }

    /// Finds all that is wrong with a topic, given who wrote it.
    pub(crate) fn of(observed: &Observed, placed: &Identification) -> Self {
        let mut health = Self::of_keys(observed, None);
        health.forwarded = Forwarded::of(observed, placed);
        match health.forwarded {
            Some(Forwarded { foreign: 0, .. }) => health.add(FindingKind::DeadLetters),
            Some(_) => health.add(FindingKind::MisplacedRecords),
            None if observed.records() == 0 => {}
            None if placed.count.get() == 1 => {
                // No producer can do anything wrong here, with or without keys.
                health.findings.retain(|finding| finding.kind != FindingKind::NoKeys);
                health.add(FindingKind::SeveralFit);
            }
            None => {
                match placed.parts.is_empty() {
                    true => health.doubt_unexplained_splits(observed, placed.verdict),
                    false => health.find_producers(observed, placed),
                }
                health.find_skew(observed, placed);
                if let Some(kind) = health.of_verdict(placed) {
                    health.add(kind);
                }
            }
        }
        health
    }

    /// Adds a finding that has no keys and no time of its own.
    pub(crate) fn add(&mut self, kind: FindingKind) {
        self.put(TopicFinding::new(kind, 0));
    }

    /// Says that the newest records were not read. Then no cause is known to have ended, or to go on.
    pub(crate) fn without_newest_records(&mut self) {
        for finding in &mut self.findings {
            (finding.until, finding.ongoing) = (None, None);
        }
        self.add(FindingKind::NewestUnread);
    }

    fn put(&mut self, finding: TopicFinding) {
        if !self.has(finding.kind) {
            self.findings.push(finding);
            self.findings.sort_by_key(TopicFinding::urgency);
        }
    }

    /// Returns the findings, the most urgent first.
    pub(crate) fn findings(&self) -> &[TopicFinding] {
        &self.findings
    }

    pub(crate) fn has(&self, kind: FindingKind) -> bool {
        self.findings.iter().any(|finding| finding.kind == kind)
    }

    pub(crate) fn status(&self, command: Check) -> Status {
        Status::of(command, self.findings.iter().map(|finding| finding.kind))
    }

    fn find_forms(&mut self) {
        let of_forms = |kind, all: &[TwoEncodings]| {
            let most = all.iter().max_by_key(|it| it.ids)?;
            Some(TopicFinding::new(kind, most.ids).while_two_write(most.periods(), self.period))
        };
        let scattered = self.forms.scattered;
        let found = [
            of_forms(FindingKind::TwoKeyForms, &self.forms.two_encodings),
            of_forms(FindingKind::SimilarKeys, &self.forms.two_spellings),
            of_forms(FindingKind::SimilarKeys, &self.forms.doubtful),
            (scattered > 0).then(|| TopicFinding::new(FindingKind::SplitWindows, scattered)),
        ];
        found.into_iter().flatten().for_each(|finding| self.put(finding));
    }

    fn find_split_keys(&mut self, observed: &Observed) {
        let split =
            || keys(observed).filter(|(key, seen)| is_split(key, seen)).map(|(_, seen)| seen);
        // The cause has ended for a key when all its new records go to one partition.
        let on_two = || split().filter_map(|seen| Period::of_two(places(seen)));
        let finding = TopicFinding::new(FindingKind::SplitKeys, split().count());
        if finding.keys > 0 {
            let since = finding.during(Period::around(on_two()), self.period).since;
            // The records of a place may be from a busier time, so only keys show how long a pause can be.
            let keys = Period::around(on_two().map(|period| Period { records: 1, ..period }));
            self.put(TopicFinding { since, ..finding.during(keys, self.period) });
        }
        if Seen::is_split(observed.seen(b"")) {
            self.put(TopicFinding::new(FindingKind::SplitEmptyKey, 1));
        }
    }

    /// Long after a handover, the next record of an old key still splits it. Without a known cause, the
    /// cause goes on only if one key has new records on two partitions.
    fn doubt_unexplained_splits(&mut self, observed: &Observed, verdict: Verdict) {
        let Some(topic) = self.period else { return };
        // Keys that are not ignored may have moved once, so their records must be newer still.
        let half = Period { first: topic.first.midpoint(topic.last), ..topic };
        let topic = if verdict == Verdict::None { half } else { topic };
        let goes_on = |seen| places(seen).iter().filter(|it| it.is_recent_in(topic)).count() > 1;
        let mut split = keys(observed).filter(|(key, seen)| is_split(key, seen));
        if let Some(finding) = self.findings.iter_mut().find(|it| it.kind == FindingKind::SplitKeys)
        {
            finding.ongoing.take_if(|ongoing| *ongoing && !split.any(|(_, seen)| goes_on(seen)));
        }
    }

    fn find_skew(&mut self, observed: &Observed, placed: &Identification) {
        let are_many = |records: u64| (MANY_RECORDS..observed.records()).contains(&records);
        self.null_keys_on = observed.only_partition_of_null_keys();
        self.null_keys_on.take_if(|_| !are_many(observed.null_key_records()));
        self.empty_keys_on = observed.only_partition_of_empty_keys();
        self.empty_keys_on.take_if(|_| !are_many(observed.empty_key_records()));
        if self.null_keys_on.or(self.empty_keys_on).is_some() && placed.keys > 0 {
            self.add(FindingKind::Skew);
        }
    }

    /// What it means that no single known partitioner was found.
    fn of_verdict(&self, placed: &Identification) -> Option<FindingKind> {
        let key_decides = self.repeated_keys >= ENOUGH_REPEATED_KEYS;
        let is_by_a_tool = placed.tool.as_ref().is_some_and(|tool| tool.partitioner.is_some());
        Some(match placed.verdict {
            Verdict::Constant if is_by_a_tool => FindingKind::Skew,
            _ if is_by_a_tool => return None,
            Verdict::One | Verdict::OtherCount | Verdict::OtherBytes | Verdict::Mixture => {
                return None;
            }
            // Whichever it was: all that relies on the partitions holds.
            Verdict::Several if placed.same_here().is_some() => return None,
            Verdict::Several => FindingKind::SeveralFit,
            Verdict::NoKeys => FindingKind::NoKeys,
            Verdict::TooFew => FindingKind::TooFewKeys,
            Verdict::Constant => FindingKind::Constant,
            Verdict::ByHand => FindingKind::OwnPartitioner,
            _ if self.has(FindingKind::SplitKeys) => return None,
            _ if placed.is_hidden_by_a_tool() && key_decides => FindingKind::SeveralFit,
            _ if placed.is_hidden_by_a_tool() => FindingKind::KeyNotHashed,
            _ if key_decides => FindingKind::OwnPartitioner,
            _ => FindingKind::UnknownPartitioner,
        })
    }
}

/// The keys without the empty one, on which clients differ that agree on all others.
fn keys(observed: &Observed) -> impl Iterator<Item = (&[u8], &[Seen])> {
    observed.unsorted_keys().filter(|(key, _)| !key.is_empty())
}

/// Whether a key is on more than one partition, and should not be.
pub(crate) fn is_split(key: &[u8], seen: &[Seen]) -> bool {
    Seen::is_split(seen) && !is_broadcast(key)
}

/// TiCDC sends some events to every partition on purpose.
pub(crate) fn is_broadcast(key: &[u8]) -> bool {
    matches!(ToolKey::read(key), Some(ToolKey::Broadcast))
}

/// Returns when a key was written to each of its partitions.
fn places(seen: &[Seen]) -> Vec<Period> {
    let mut places = seen.to_vec();
    places.sort_by_key(|on| on.partition);
    places.chunk_by(|a, b| a.partition == b.partition).filter_map(Period::of).collect()
}

fn records(seen: &[Seen]) -> u64 {
    seen.iter().map(|seen| seen.records).sum()
}

impl TwoEncodings {
    /// Returns when each form was written.
    pub(crate) fn periods(&self) -> impl Iterator<Item = Option<Period>> {
        self.forms.iter().map(|form| {
            let (first, last) = form.first_timestamp.zip(form.last_timestamp)?;
            Some(Period { first, last, records: form.records })
        })
    }
}
