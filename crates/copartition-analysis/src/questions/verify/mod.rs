//! Whether the records of a topic are where a partitioner puts them.

mod report;

use std::collections::HashSet;

use copartition::{HashedInput, PartitionCount, Placement, Resolved};
use serde::Serialize;

use crate::analysis::Analysis;
use crate::answer::SCHEMA;
use crate::arguments::{Allowed, Era, now};
use crate::clients::Fix;
use crate::defaults;
use crate::deprecated;
use crate::error::Error;
use crate::health::{
    Check, FindingKind, FixRisk, Health, Sources, fix_of_stale, fixes_to_match, history_of,
};
use crate::inference::{Identification, Verdict, infer};
use crate::key::{
    HashedForm, InputEvidence, RuleInput, Shown, ShownKey, TwoEncodings, Votes, missing_input,
    partition_of,
};
use crate::limits::{MOST_DIGESTS, MOST_LISTED_BYTES};
use crate::observed::Observed;
use crate::questions::identify::{Identified, identify};
use crate::records::{Batch, Coverage, KeyDigests, Placed, Record, Source, counted, outside};
use crate::report::{shortened, time};

/// Whether records are where a partitioner puts them.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Verified {
    /// The version of this shape.
    pub schema: u32,
    /// The answer and its numbers.
    #[serde(flatten)]
    pub totals: VerifiedTotals,
    /// The first records that are on a wrong partition.
    pub mismatches: Vec<Mismatch>,
    /// Which partitioner put these records there; null if no record is wrong.
    pub elsewhere: Option<Identification>,
    /// The settings with which their producers match the partitioner; empty if no record is wrong,
    /// or if it is not known which partitioner wrote them.
    pub fixes: Vec<Fix>,
    /// The other partitioner that wrote the whole topic, which is then consistent in itself; null if there
    /// is none.
    pub written_by: Option<&'static str>,
    /// The ids that are written in two ways, among a sample of the keys. They do not fail the check.
    pub two_encodings: Vec<TwoEncodings>,
    /// The ids that differ only in letter case or in leading zeros. That may be meant, so it is no fault.
    pub two_spellings: Vec<TwoEncodings>,
    #[serde(skip)]
    health: Health,
    /// Whether a producer kept an old partition count, so that allowing that count would hide it.
    #[serde(skip)]
    is_stale: bool,
    /// What to do about a stale partition count that a history without times allows.
    #[serde(skip)]
    fix_of_allowed_count: Option<String>,
    /// A better value for `--history`, if the records show one.
    #[serde(skip)]
    history: Option<String>,
    #[serde(skip)]
    risk: Option<FixRisk>,
    /// Why the answer is not known.
    #[serde(skip)]
    cannot_tell: Option<String>,
    /// Whether `mismatches` leaves out wrong records.
    #[serde(skip)]
    pub is_list_cut: bool,
    #[serde(skip)]
    asked: Asked,
}

/// The question, for the report.
#[derive(Clone, Debug)]
struct Asked {
    resolved: Resolved,
    since: Option<i64>,
    shown: Shown,
}

/// What was checked, and whether it passed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct VerifiedTotals {
    /// The partitioner that records were checked against.
    pub partitioner: &'static str,
    /// The client that its name was resolved to; null where a rule was named.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub resolved_to: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// The topic's partition counts, the oldest first.
    pub partitions: Vec<u32>,
    /// The records that were checked.
    pub records: u64,
    /// The records that are on the right partition.
    pub right_records: u64,
    /// The records that are on a wrong one.
    pub wrong_records: u64,
    /// The unassigned records, for which every partition is right, and those whose key does not contain
    /// what the partitioner hashes.
    #[serde(flatten, serialize_with = "deprecated::unassigned_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub unassigned_records: u64,
    /// The distinct keys that were checked; above a million an estimate.
    pub keys: usize,
    /// Whether the number of wrong records is within the limit; null if too few keys were checked, if
    /// records could not be read, or if a history without times allows a stale partition count.
    pub passed: Option<bool>,
    /// Which bytes were hashed: itself for the whole key, or the form of one of Kafka's own topics.
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub hashed: HashedForm,
    /// The right records of a dead-letter topic that keep the partition of their source.
    pub forwarded_records: u64,
}

/// A record on a wrong partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Mismatch {
    /// The input that has it.
    pub source: String,
    /// The line in the file, from 1; in a topic the offset; for records from a program their index,
    /// from 0.
    pub line: u64,
    /// The record's offset; null where the input does not say it.
    pub offset: Option<i64>,
    /// The record's time in milliseconds since 1970; null where the input does not say it.
    pub timestamp: Option<i64>,
    /// The record's key.
    #[serde(flatten)]
    pub key: ShownKey,
    /// The partition that the record is on.
    pub partition: u32,
    /// Where it should be: one partition, or one for each partition count that the topic may have
    /// had then. Empty if the client refuses such a record.
    pub wanted: Vec<u32>,
}

/// Asks whether the records of a topic are where a partitioner puts them.
///
/// It keeps one digest per distinct key in memory, above a million those of a sample, and a small sample
/// of the keys themselves. Kafka's own topics are checked by the bytes that Kafka hashes there.
///
/// ```
/// use copartition::PartitionCount;
/// use copartition_input::{Fields, InputFormat, open};
/// use copartition_analysis::{Analysis, VerifyOptions};
///
/// let mut verify = VerifyOptions::default().start(PartitionCount::try_from(6)?)?;
/// let fields = Fields {
///     key: Some("key".into()),
///     partition: Some("partition".into()),
///     ..Fields::default()
/// };
/// let csv = Box::new(&b"key,partition\nuser-1,2\nuser-3,0\n"[..]);
/// let mut source = open(InputFormat::Csv, "orders.csv", csv, &fields)?;
/// verify.add(source.as_mut())?;
///
/// let answer = verify.finish()?;
/// assert_eq!((answer.totals.passed, answer.totals.wrong_records), (Some(false), 1));
/// assert_eq!(answer.mismatches[0].key.text(), "user-3");
/// assert_eq!(answer.mismatches[0].wanted, [5]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct VerifyOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partition counts that the topic had, as [`Era::history`] reads them. A record must be right
    /// with the count of its time, or with any of them if the time is not known.
    pub history: Option<String>,
    /// Ignores records before this time, in milliseconds since 1970, and records without a time. If
    /// none are left, the topic passes unless keys were asked for.
    pub since: Option<i64>,
    /// Ignores the records of all other keys.
    pub only: Option<HashSet<Vec<u8>>>,
    /// How many records may be on a wrong partition; none by default.
    pub max_mismatch: Option<Allowed>,
    /// How many keys must be checked; by default those of `only`, or one. With fewer the answer is
    /// not known, unless too many records are wrong already.
    pub min_keys: Option<usize>,
    /// How many wrong records to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// How keys are shown.
    pub shown: Shown,
}

impl VerifyOptions {
    /// Starts with no records of a topic that has this many partitions now.
    ///
    /// # Errors
    ///
    /// An invalid history, and one that ends with another count.
    pub fn start(self, partitions: PartitionCount) -> Result<Verify, Error> {
        let history = Era::history_until(self.history.as_deref(), partitions)?;
        Ok(Verify::new(defaults::partitioner(self.partitioner)?, history, self))
    }
}

/// Reads the records for [`VerifyOptions`].
pub struct Verify {
    options: VerifyOptions,
    resolved: Resolved,
    history: Vec<Era>,
    keys: KeyDigests<()>,
    totals: VerifiedTotals,
    mismatches: Vec<Mismatch>,
    elsewhere: Option<Observed>,
    /// The first record of some keys, and all their records once one is wrong.
    sample: Option<Observed>,
    votes: Votes,
    evidence: InputEvidence,
    /// The first records, which wait until they show which bytes are hashed; `None` after that.
    waiting: Option<Waiting>,
    /// Whether the topic's name is that of dead letters.
    may_be_forwarded: bool,
    coverage: Coverage,
    /// The bytes of the keys in `mismatches`.
    listed_bytes: usize,
    /// Whether a wrong record is not in there.
    is_list_cut: bool,
}

/// Records that are not judged yet.
#[derive(Default)]
struct Waiting {
    /// Each with its source and its key, and whether it is forwarded.
    records: Vec<(String, Option<Vec<u8>>, Record<'static>, bool)>,
    bytes: usize,
}

/// The most memory for the keys that wait, and for those of the sample.
const SAMPLE_MEMORY: usize = 8 << 20;

impl Verify {
    fn new(resolved: Resolved, history: Vec<Era>, options: VerifyOptions) -> Self {
        let elsewhere =
            history.last().map(|now| Observed::new(now.count, Observed::MOST_IDENTIFIED_KEYS));
        let sample =
            |now: &Era| Observed::within(now.count, Observed::MOST_IDENTIFIED_KEYS, SAMPLE_MEMORY);
        Self {
            sample: history.last().map(sample),
            votes: Votes::default(),
            evidence: InputEvidence::default(),
            waiting: Some(Waiting::default()),
            may_be_forwarded: false,
            coverage: Coverage::default(),
            listed_bytes: 0,
            is_list_cut: false,
            options,
            resolved,
            totals: VerifiedTotals {
                partitioner: resolved.partitioner.name(),
                resolved_to: resolved.client.map(ToString::to_string),
                version_note: resolved.version_note.map(|note| note.to_string()),
                partitions: history.iter().map(|era| era.count.get()).collect(),
                records: 0,
                right_records: 0,
                wrong_records: 0,
                unassigned_records: 0,
                keys: 0,
                passed: None,
                hashed: HashedForm::Itself,
                forwarded_records: 0,
            },
            history,
            keys: KeyDigests::new(MOST_DIGESTS),
            mismatches: Vec::new(),
            elsewhere,
        }
    }

    /// Checks a record; `placed` is where its key goes with the only count, if that is known
    /// already.
    fn check(
        &mut self,
        source: &str,
        record: &Record<'_>,
        placed: Option<Placement>,
        is_forwarded: bool,
    ) -> Result<(), Error> {
        let time = record.log.timestamp;
        if self.options.since.is_some_and(|since| time.is_none_or(|time| time < since)) {
            return Ok(());
        }
        let of_others = |only: &HashSet<Vec<u8>>| record.key.is_none_or(|key| !only.contains(key));
        if self.options.only.as_ref().is_some_and(of_others) {
            return Ok(());
        }
        let partition = record.partition.ok_or_else(Error::no_partition)?;
        let most = self.history.iter().map(|era| era.count.get()).max().unwrap_or(0);
        if let Some(why) = outside(partition, most) {
            return Err(Error::asked(why));
        }
        self.totals.records = counted(self.totals.records, record.weight).map_err(Error::asked)?;
        if let Some(key) = record.key.filter(|_| !self.votes.is_decided()) {
            let (by, eras) = (self.resolved.partitioner, Era::at(&self.history, time));
            let at = Placement::Partition(partition);
            self.votes.add(key, |form| {
                eras.iter().any(|era| form.place(by, record.key, era.count) == at)
            });
            self.totals.hashed = self.votes.form();
        }
        let Some(waiting) = &mut self.waiting else {
            let placed = placed.filter(|_| self.totals.hashed == HashedForm::Itself);
            self.judge(source, record, placed, is_forwarded);
            return Ok(());
        };
        let &Record { key, partition, weight, line, log } = record;
        let rest = Record { key: None, partition, weight, line, log };
        waiting.records.push((source.into(), key.map(<[u8]>::to_vec), rest, is_forwarded));
        waiting.bytes += key.map_or(0, <[u8]>::len);
        if waiting.records.len() >= Votes::ENOUGH || waiting.bytes >= SAMPLE_MEMORY {
            self.judge_waiting();
        }
        Ok(())
    }

    fn judge_waiting(&mut self) {
        for (source, key, rest, is_forwarded) in self.waiting.take().unwrap_or_default().records {
            self.judge(&source, &Record { key: key.as_deref(), ..rest }, None, is_forwarded);
        }
    }

    /// Counts a record that has a valid partition.
    fn judge(
        &mut self,
        source: &str,
        record: &Record<'_>,
        placed: Option<Placement>,
        is_forwarded: bool,
    ) {
        let (partition, time) = (record.partition.unwrap_or(0), record.log.timestamp);
        let (by, form) = (self.resolved.partitioner, self.totals.hashed);
        let eras = Era::at(&self.history, time);
        let wanted =
            eras.iter().map(|era| placed.unwrap_or_else(|| form.place(by, record.key, era.count)));
        if by.hashed_input() != HashedInput::Key && !is_forwarded {
            let is_right = wanted.clone().any(|it| it == Placement::Partition(partition));
            self.evidence.add(by, record.key, is_right, record.weight);
        }
        let mut is_right = is_forwarded;
        for wanted in wanted.clone().filter(|_| !is_forwarded) {
            if wanted == Placement::Unassigned {
                self.totals.unassigned_records += record.weight;
                return;
            }
            is_right |= wanted == Placement::Partition(partition);
        }
        let is_new = record.key.is_some_and(|key| self.keys.insert(key));
        let add = |to: &mut Option<Observed>| {
            if let Some(to) = to.as_mut().filter(|to| partition < to.count().get()) {
                to.add_key(record.key, partition, record.weight, record.log);
            }
        };
        // The further records of a key add nothing while all are right with the only count of their time.
        if is_new || !is_right || self.totals.wrong_records > 0 || eras.len() > 1 {
            add(&mut self.sample);
        }
        if is_right {
            self.totals.right_records += record.weight;
            self.totals.forwarded_records += if is_forwarded { record.weight } else { 0 };
            return;
        }
        self.totals.wrong_records += record.weight;
        add(&mut self.elsewhere);
        // Of dead letters, it is known only in the end which are wrong.
        let more = if self.may_be_forwarded { MOST_DEAD_LETTERS } else { 0 };
        let most = self.options.top.unwrap_or(defaults::TOP).max(more);
        self.is_list_cut = self.mismatches.len() >= most || self.listed_bytes > MOST_LISTED_BYTES;
        if !self.is_list_cut {
            self.listed_bytes += record.key.map_or(0, <[u8]>::len);
            let mut wanted: Vec<u32> = wanted.filter_map(partition_of).collect();
            wanted.dedup();
            self.mismatches.push(Mismatch {
                source: source.to_string(),
                line: record.line,
                offset: record.log.offset,
                timestamp: time,
                key: ShownKey::new(record.key, &self.options.shown),
                partition,
                wanted,
            });
        }
    }

    /// Stops counting records as wrong if their keys turn out not to be what the partitioner hashes.
    fn forget_doubtful(&mut self) {
        let (by, doubtful) = (self.resolved.partitioner, self.evidence.doubtful_records());
        if doubtful == 0 {
            return;
        }
        self.totals.wrong_records = self.totals.wrong_records.saturating_sub(doubtful);
        self.totals.unassigned_records += doubtful;
        self.mismatches
            .retain(|it| matches!(RuleInput::of(by, it.key.bytes()), RuleInput::Known(_)));
        self.elsewhere.take_if(|_| self.totals.wrong_records == 0);
    }

    /// In a dead-letter topic without headers, counts the records as right that are where the partitioner
    /// of one of its sources puts them.
    fn allow_dead_letters(&mut self) {
        let (Some(sample), Some(elsewhere)) = (&self.sample, &mut self.elsewhere) else { return };
        let Some(sources) = Sources::of(sample, &infer(sample)) else { return };
        let is_kept = |key: &[u8], partition: u32| sources.explain(sample, key, partition);
        let mut rest = Observed::new(elsewhere.count(), Observed::MOST_IDENTIFIED_KEYS);
        let mut kept = 0;
        for (key, seen) in elsewhere.unsorted_keys() {
            for seen in seen {
                match is_kept(key, seen.partition) {
                    true => kept += seen.records,
                    false => rest.add_key(Some(key), seen.partition, seen.records, seen.first()),
                }
            }
        }
        if elsewhere.is_sampled() {
            let wrong = (rest.records() as f64 / elsewhere.kept_share()) as u64;
            kept = self.totals.wrong_records.saturating_sub(wrong);
        }
        *elsewhere = rest;
        self.totals.wrong_records -= kept;
        self.totals.right_records += kept;
        self.totals.forwarded_records += kept;
        self.mismatches.retain(|it| it.key.bytes().is_none_or(|key| !is_kept(key, it.partition)));
    }
}

/// How many wrong records of a dead-letter topic are kept until its sources' partitioners are known.
const MOST_DEAD_LETTERS: usize = 1000;

impl Analysis for Verify {
    type Answer = Verified;

    fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        let (mut batch, mut placed) = (Batch::new(), Placed::default());
        while source.read(&mut batch)? {
            if let Some(sample) = self.sample.as_mut().filter(|_| self.waiting.is_some()) {
                sample.take_name(source);
                self.may_be_forwarded = sample.origin().dead_letter_sign().is_some();
            }
            if let [now] = self.history.as_slice() {
                placed.place(&batch, self.resolved.partitioner, now.count);
            }
            for (row, record) in batch.records().enumerate() {
                if let Some(keys) = batch.keys_ahead(row) {
                    self.keys.prefetch(keys);
                }
                self.check(source.name(), &record, placed.get(row), batch.is_forwarded(row))
                    .map_err(|why| why.with_place(&source.place(record.line)))?;
            }
        }
        self.coverage.merge(source.describe().coverage());
        Ok(())
    }

    fn finish(mut self) -> Result<Verified, Error> {
        self.judge_waiting();
        self.forget_doubtful();
        let VerifiedTotals { wrong_records, forwarded_records, .. } = self.totals;
        if self.may_be_forwarded && wrong_records > 0 && forwarded_records == 0 {
            self.allow_dead_letters();
        }
        let Self { options, resolved, mut totals, mut mismatches, .. } = self;
        let top = options.top.unwrap_or(defaults::TOP);
        let is_list_cut = self.is_list_cut && totals.wrong_records > 0 || mismatches.len() > top;
        mismatches.truncate(top);
        let asked = Asked { resolved, since: options.since, shown: options.shown };
        totals.keys = self.keys.count(|()| true);
        let checked = totals.checked_records();
        let asked_keys = options.min_keys.or(options.only.map(|keys| keys.len()));
        let least = asked_keys.unwrap_or(1);
        let allowed = options.max_mismatch.unwrap_or_default();
        let is_allowed = allowed.allows(totals.wrong_records, checked);
        let is_empty_period = asked.since.is_some() && totals.records == 0;
        let is_future = is_empty_period && asked.since > Some(now());
        let is_quiet = is_empty_period && !is_future && asked_keys.is_none();
        let has_enough = totals.keys >= least && checked > 0 || is_quiet;
        let unchecked = self.evidence.cannot_tell(resolved.partitioner);
        let is_complete = self.coverage.is_enough() && unchecked.is_none();
        let mut health =
            self.sample.as_ref().map(|sample| Health::of_keys(sample, None)).unwrap_or_default();
        let elsewhere = self.elsewhere.filter(|observed| observed.records() > 0);
        let is_open = |era: &&Era| era.until.is_none();
        let open_eras: Vec<&Era> = self.history.iter().rev().skip(1).filter(is_open).collect();
        let whole = self.sample.as_ref().filter(|_| elsewhere.is_some() || !open_eras.is_empty());
        let whole = whole.map(Identified::new);
        let stale = whole.as_ref().filter(|it| !it.keeps_source_partitions);
        let allowed_stale = stale
            .and_then(|it| it.placed.stale_part())
            .filter(|stale| open_eras.iter().any(|era| era.count == stale.count));
        if !is_allowed {
            health.add(FindingKind::WrongPartition);
        } else if !has_enough || !is_complete || allowed_stale.is_some() {
            health.add(FindingKind::NotChecked);
        }
        totals.passed = self.coverage.status(health.status(Check::Verify)).passed();
        let hidden = allowed_stale.map(|stale| {
            format!(
                "cannot tell: a producer kept using {} partitions long after others used more, and \
                 without the time of the change its records count as right",
                stale.count.get()
            )
        });
        let cannot_tell = match (totals.records, least) {
            _ if totals.passed.is_some() => None,
            _ if hidden.is_some() => hidden,
            _ if is_future => Some(format!(
                "cannot tell: {} is in the future; a time without a zone is UTC",
                time(asked.since)
            )),
            (0, _) => Some("cannot tell: there are no such records".into()),
            _ if unchecked.is_some() => unchecked,
            _ if has_enough && !self.coverage.is_enough() => Some(format!(
                "cannot tell: {} of {checked} records are on the wrong partition",
                totals.wrong_records
            )),
            _ if checked == 0 && resolved.partitioner.input_setting().is_some() => {
                Some(missing_input(resolved.partitioner).to_string())
            }
            (_, 0 | 1) => {
                let name = totals.partitioner;
                Some(format!("cannot tell: {name} assigns no partition to these records"))
            }
            _ => Some(format!("cannot tell: {} of {least} keys were checked", totals.keys)),
        };
        let elsewhere = elsewhere.as_ref().map(identify);
        let elsewhere = elsewhere
            .map(|found| Identification { sentence: found.told_of_wrong_records(), ..found });
        let is_plain = totals.hashed == HashedForm::Itself && totals.forwarded_records == 0;
        let fixes =
            elsewhere.as_ref().filter(|_| is_plain).map(|found| fixes_to_match(found, &resolved));
        let fixes = fixes.unwrap_or_default();
        let is_stale = whole.as_ref().is_some_and(|it| it.placed.stale_part().is_some());
        let counts = match (allowed_stale, &elsewhere) {
            (Some(_), _) => Some(totals.partitions.clone()),
            (None, Some(found)) if !is_stale => totals.with_counts_of(found, &resolved),
            _ => None,
        };
        let history =
            counts.zip(whole.as_ref()).map(|(counts, it)| history_of(&counts, &it.placed));
        let fix_of_allowed_count = allowed_stale.map(fix_of_stale);
        let whole = whole.filter(|_| elsewhere.is_some());
        let is_one = |it: &&Identified| {
            matches!(
                it.placed.verdict,
                Verdict::One | Verdict::Several | Verdict::OtherBytes | Verdict::ByHand
            ) && it.partitioner != Some(totals.partitioner)
                && elsewhere.as_ref().is_some_and(|found| found.verdict != Verdict::Mixture)
        };
        let written_by = whole.as_ref().filter(is_one).and_then(|it| it.partitioner);
        let written_by = written_by.or_else(|| whole.as_ref()?.placed.tool.as_ref()?.partitioner);
        let risk = written_by
            .map(|_| FixRisk::Consistent)
            .or_else(|| whole.as_ref().and_then(|it| FixRisk::of(&fixes, &it.placed, &it.health)));
        Ok(Verified {
            is_stale,
            fix_of_allowed_count,
            history,
            risk,
            written_by,
            two_encodings: health.forms.two_encodings.clone(),
            two_spellings: health.forms.two_spellings.clone(),
            health,
            schema: SCHEMA,
            totals,
            mismatches,
            elsewhere,
            fixes,
            cannot_tell,
            is_list_cut,
            asked,
        })
    }
}

impl VerifiedTotals {
    /// The records to which the partitioner assigns a partition.
    fn checked_records(&self) -> u64 {
        self.right_records + self.wrong_records
    }

    /// Returns all partition counts, if the expected partitioner placed wrong records with other ones.
    fn with_counts_of(&self, wrong: &Identification, expected: &Resolved) -> Option<Vec<u32>> {
        let own = expected.partitioner.rule().map(|rule| rule.name());
        let mut counts: Vec<u32> = wrong
            .parts
            .iter()
            .filter(|part| part.candidates.iter().any(|it| Some(it.rule.name()) == own))
            .map(|part| part.count.get())
            .filter(|count| !self.partitions.contains(count))
            .collect();
        (!counts.is_empty() && wrong.verdict != Verdict::TooFew).then(|| {
            counts.extend(&self.partitions);
            counts.sort_unstable();
            counts
        })
    }
}

impl Mismatch {
    /// Tells one record: `user-3 is on 0, belongs on 5 (orders:17, 2026-11-30 02:46:06.463Z)`.
    pub(crate) fn told(&self) -> String {
        let wanted = match self.wanted.as_slice() {
            [] => "and would be refused".into(),
            _ => format!("belongs on {}", self.wanted(" or ")),
        };
        let at = self.timestamp.map(|at| format!(", {}", time(Some(at)))).unwrap_or_default();
        let (key, place) = (shortened(self.key.text()), self.place());
        format!("{key} is on {}, {wanted} ({place}{at})", self.partition)
    }

    fn place(&self) -> String {
        format!("{}:{}", self.source, self.line)
    }

    fn wanted(&self, between: &str) -> String {
        let wanted: Vec<String> = self.wanted.iter().map(ToString::to_string).collect();
        wanted.join(between)
    }
}
