//! Whether the records of a topic are where a partitioner puts them.

use std::collections::HashSet;

use copartition::{PartitionCount, Placement, Resolved};
use serde::Serialize;

use crate::analysis::Analysis;
use crate::answer::{Answer, Csv, Rows, SCHEMA};
use crate::arguments::{Allowed, Era};
use crate::clients::Fix;
use crate::defaults;
use crate::deprecated;
use crate::error::Error;
use crate::identify::{HashedForm, Identification, Verdict, identify};
use crate::key::{Shown, ShownKey};
use crate::limits::MOST_DIGESTS;
use crate::records::{Batch, KeyDigests, Observed, Placed, Record, Source, counted, outside};
use crate::report::{Block, Column, MAX_KEYS, Mood, Report, Row, Table, percent, shortened, time};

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
    /// Why the answer is not known.
    #[serde(skip)]
    cannot_tell: Option<String>,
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
    /// The topic's partition counts, the oldest first.
    pub partitions: Vec<u32>,
    /// The records that were checked.
    pub records: u64,
    /// The records that are on the right partition.
    pub right_records: u64,
    /// The records that are on a wrong one.
    pub wrong_records: u64,
    /// The unassigned records, for which every partition is right.
    #[serde(flatten, serialize_with = "deprecated::unassigned_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub unassigned_records: u64,
    /// The distinct keys that were checked; above a million an estimate.
    pub keys: usize,
    /// Whether the number of wrong records is within the limit; null if too few keys were checked.
    pub passed: Option<bool>,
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
/// It keeps only one digest per distinct key in memory, and above a million those of a sample.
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
}

impl Verify {
    fn new(resolved: Resolved, history: Vec<Era>, options: VerifyOptions) -> Self {
        let elsewhere =
            history.last().map(|now| Observed::new(now.count, Observed::MOST_IDENTIFIED_KEYS));
        Self {
            options,
            resolved,
            totals: VerifiedTotals {
                partitioner: resolved.partitioner.name(),
                resolved_to: resolved.client.map(ToString::to_string),
                partitions: history.iter().map(|era| era.count.get()).collect(),
                records: 0,
                right_records: 0,
                wrong_records: 0,
                unassigned_records: 0,
                keys: 0,
                passed: None,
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
        let partitioner = self.resolved.partitioner;
        let mut wanted = Vec::new();
        for era in Era::at(&self.history, time) {
            match placed.unwrap_or_else(|| partitioner.place(record.key, era.count)) {
                Placement::Unassigned => {
                    self.totals.unassigned_records += record.weight;
                    return Ok(());
                }
                Placement::Partition(partition) => wanted.push(partition),
                Placement::Refused => {}
            }
        }
        if let Some(key) = record.key {
            self.keys.change(key, |()| {});
        }
        if wanted.contains(&partition) {
            self.totals.right_records += record.weight;
            return Ok(());
        }
        self.totals.wrong_records += record.weight;
        if let Some(elsewhere) = &mut self.elsewhere
            && partition < elsewhere.count().get()
        {
            elsewhere.add_key(record.key, partition, record.weight, record.log);
        }
        if self.mismatches.len() < self.options.top.unwrap_or(defaults::TOP) {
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
        Ok(())
    }
}

impl Analysis for Verify {
    type Answer = Verified;

    fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        let (mut batch, mut placed) = (Batch::new(), Placed::default());
        while source.read(&mut batch)? {
            if let [now] = self.history.as_slice() {
                placed.place(&batch, self.resolved.partitioner, now.count);
            }
            for (row, record) in batch.records().enumerate() {
                self.check(source.name(), &record, placed.get(row))
                    .map_err(|why| why.with_place(&source.place(record.line)))?;
            }
        }
        Ok(())
    }

    fn finish(self) -> Result<Verified, Error> {
        let Self { options, resolved, mut totals, mismatches, .. } = self;
        let asked = Asked { resolved, since: options.since, shown: options.shown };
        totals.keys = self.keys.count(|()| true);
        let checked = totals.checked_records();
        let asked_keys = options.min_keys.or(options.only.map(|keys| keys.len()));
        let least = asked_keys.unwrap_or(1);
        let allowed = options.max_mismatch.unwrap_or_default();
        let is_allowed = allowed.allows(totals.wrong_records, checked);
        let is_quiet = asked.since.is_some() && totals.records == 0 && asked_keys.is_none();
        let has_enough = totals.keys >= least && checked > 0 || is_quiet;
        totals.passed = (!is_allowed || has_enough).then_some(is_allowed);
        let cannot_tell = match (totals.records, least) {
            _ if totals.passed.is_some() => None,
            (0, _) => Some("cannot tell: there are no such records".into()),
            (_, 0 | 1) => {
                let name = totals.partitioner;
                Some(format!("cannot tell: {name} assigns no partition to these records"))
            }
            _ => Some(format!("cannot tell: {} of {least} keys were checked", totals.keys)),
        };
        let elsewhere = self.elsewhere.filter(|observed| observed.records() > 0);
        let elsewhere = elsewhere.as_ref().map(identify);
        let fixes = elsewhere.as_ref().map(|found| fixes(found, &asked.resolved));
        Ok(Verified {
            schema: SCHEMA,
            totals,
            mismatches,
            elsewhere,
            fixes: fixes.unwrap_or_default(),
            cannot_tell,
            asked,
        })
    }
}

impl VerifiedTotals {
    /// The records to which the partitioner assigns a partition.
    fn checked_records(&self) -> u64 {
        self.right_records + self.wrong_records
    }
}

/// The settings for the producers that wrote the wrong records; nothing if these are not known.
pub(crate) fn fixes(found: &Identification, expected: &Resolved) -> Vec<Fix> {
    if found.verdict == Verdict::TooFew || found.by_hand.is_some() {
        return Vec::new();
    }
    let own = expected.partitioner.rule().map(|rule| rule.name());
    let mut rules = Vec::new();
    for part in found.parts.iter().filter(|part| part.form == HashedForm::Itself) {
        let Some(rule) = part.candidates.first().map(|first| first.rule) else { continue };
        if Some(rule.name()) != own && rules.iter().all(|fix: &Fix| fix.rule.name() != rule.name())
        {
            rules.push(Fix::new(rule, expected.partitioner));
        }
    }
    rules
}

impl Answer for Verified {
    fn report(&self, name: &str, most: usize) -> Report {
        let title =
            format!("Are the records of {name} where {} puts them?", self.totals.partitioner);
        let mut report = match self.totals.passed {
            None => {
                let why = self.cannot_tell.clone().unwrap_or_default();
                Report::new(title, why, Mood::Unsure).about(name)
            }
            Some(true) => Report::new(title, format!("PASS {}", self.told(name)), Mood::Fine),
            Some(false) => Report::new(title, format!("FAIL {}", self.told(name)), Mood::Differs),
        };
        if let Some(found) = &self.elsewhere {
            self.compared(&mut report, found);
            self.next(&mut report, found);
        }
        report.details();
        self.wrong_records(&mut report, most);
        report.heading("Totals");
        let VerifiedTotals {
            records, right_records, wrong_records, unassigned_records, keys, ..
        } = self.totals;
        let all = self.totals.checked_records().max(1) as f64;
        let share = |records: u64| format!("{records} ({})", percent(records as f64 / all));
        report.facts([
            ("records", records.to_string()),
            ("right", share(right_records)),
            ("wrong", share(wrong_records)),
            ("unassigned", format!("{unassigned_records} (any partition is right)")),
            ("keys", keys.to_string()),
            (
                "partitioner",
                self.totals.resolved_to.clone().unwrap_or(self.totals.partitioner.into()),
            ),
        ]);
        report
    }

    fn rows<R: Rows>(&self, rows: &mut R) -> Result<(), R::Error> {
        for mismatch in &self.mismatches {
            rows.row("mismatch", mismatch)?;
        }
        if let Some(elsewhere) = &self.elsewhere {
            rows.row("elsewhere", elsewhere)?;
        }
        for fix in &self.fixes {
            rows.row("fix", fix)?;
        }
        rows.row("total", &self.totals)
    }

    fn csv(&self) -> Csv<'_> {
        let [key, bytes] = self.asked.shown.field_names();
        let rows = self.mismatches.iter().map(|mismatch| {
            let [key, bytes] = mismatch.key.fields();
            vec![
                mismatch.source.clone(),
                mismatch.line.to_string(),
                Csv::cell(mismatch.offset),
                Csv::cell(mismatch.timestamp),
                key,
                bytes,
                mismatch.partition.to_string(),
                mismatch.wanted(" "),
            ]
        });
        let header = ["source", "line", "offset", "timestamp", key, bytes, "partition", "wanted"];
        Csv::new(header, rows).with_hex("source_hex")
    }
}

impl Verified {
    /// `orders since 2026-11-30 02:11:00.000Z: 36 of 40 records are on the wrong partition`.
    fn told(&self, name: &str) -> String {
        let since = self.asked.since.map(|since| format!(" since {}", time(Some(since))));
        let since = since.unwrap_or_default();
        let (wrong, checked) = (self.totals.wrong_records, self.totals.checked_records());
        let records = format!("{checked} {}", if checked == 1 { "record" } else { "records" });
        let found = match wrong {
            0 if checked == 0 => "there are no records".into(),
            0 if checked == 1 => "the only record is on the right partition".into(),
            0 => format!("all {records} are on the right partition"),
            1 => format!("1 of {records} is on the wrong partition"),
            _ => format!("{wrong} of {records} are on the wrong partition"),
        };
        let allowed =
            if self.totals.passed == Some(true) && wrong > 0 { ", as allowed" } else { "" };
        format!("{name}{since}: {found}{allowed}")
    }

    /// Which partitioner was expected, which one wrote the wrong records, one of them, and the fix.
    fn compared(&self, report: &mut Report, found: &Identification) {
        let expected = self.asked.resolved.partitioner;
        let expected = match expected.rule() {
            Some(rule) if rule.name() != expected.name() => {
                format!("{} ({})", expected.name(), rule.name())
            }
            _ => expected.name().into(),
        };
        let mut facts = vec![("expected".into(), expected)];
        let found = match (found.verdict, found.parts.as_slice()) {
            (Verdict::One | Verdict::Several, [part]) if found.by_hand.is_none() => part.who(),
            _ => found.sentence.clone(),
        };
        facts.push(("found".into(), found));
        if let Some(first) = self.mismatches.first() {
            facts.push(("example".into(), first.told()));
        }
        facts.extend(self.fixes.iter().flat_map(Fix::facts));
        report.put(Block::Facts(facts));
    }

    /// If the partitioner is right, the partition count was another one.
    fn next(&self, report: &mut Report, found: &Identification) {
        let name = self.totals.partitioner;
        let own = self.asked.resolved.partitioner.rule().map(|rule| rule.name());
        let mut counts: Vec<u32> = found
            .parts
            .iter()
            .filter(|part| part.candidates.iter().any(|it| Some(it.rule.name()) == own))
            .map(|part| part.count.get())
            .filter(|count| !self.totals.partitions.contains(count))
            .collect();
        if !counts.is_empty() && found.verdict != Verdict::TooFew {
            counts.extend(&self.totals.partitions);
            counts.sort_unstable();
            let counts: Vec<String> = counts.iter().map(ToString::to_string).collect();
            report.next(
                "if the topic had fewer partitions before, allow them",
                format!("verify -P {name} --history {}", counts.join(",")),
            );
        }
        report.next("since when, and who else writes the topic", "identify");
    }

    fn wrong_records(&self, report: &mut Report, most: usize) {
        let most = most.min(MAX_KEYS);
        let row = |mismatch: &Mismatch| {
            let wanted = match mismatch.wanted.as_slice() {
                [] => "refused".into(),
                _ => mismatch.wanted("|"),
            };
            Row::Cells(vec![
                mismatch.partition.to_string(),
                wanted,
                mismatch.place(),
                time(mismatch.timestamp),
                shortened(mismatch.key.text()),
            ])
        };
        let rows: Vec<Row> = self.mismatches.iter().take(most).map(row).collect();
        if rows.is_empty() {
            return;
        }
        report.heading("Records on a wrong partition");
        report.put(Block::Table(Table {
            columns: vec![
                Column::number("partition"),
                Column::number("should be"),
                Column::text("record"),
                Column::text("time"),
                Column::key(),
            ],
            rows,
        }));
        let wrong = usize::try_from(self.totals.wrong_records).unwrap_or(usize::MAX);
        report.left_out(wrong, most.min(self.mismatches.len()), "records");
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
