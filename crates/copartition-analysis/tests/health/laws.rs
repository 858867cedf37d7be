//! Checks the laws that hold across commands, which `docs/health.md` states, on the topics of
//! `law_topics.rs`.
//!
//! Each seed selects one kind of topic. Without `SEEDS`, every kind is tried once, or three times in
//! a full test run. `SEEDS=17..18` repeats one case.

use copartition::{PartitionCount, resolve};
use copartition_analysis::records::{Batch, DeadLetter, RecordMetadata, RecordSource, SourceInfo};
use copartition_analysis::{
    Analysis, AnalysisResult, Error, IdentifyOptions, MismatchLimit, ReadExtent, SampledSource,
    ScanOptions, ScanState, SplitKeysOptions, Status, Verified, VerifyOptions,
};
use fastrand::Rng;

use crate::history::START;
use crate::law_topics::{Record, TopicKind, Truth, add_odd_records, generate_kinds};
use crate::simulation::seeds_to_run;
use crate::{TestResult, commands};

const PLAIN_NAME: &str = "orders";
const STREAMS_NAMES: [&str; 2] = ["app-sums-changelog", "app-sums-repartition"];
const OTHER_NAMES: [&str; 6] = [
    "payment-retry-schedule",
    "orders.DLT",
    "orders-dlq",
    "dead-letter-orders",
    "dc1.orders",
    "__consumer_offsets",
];

/// The cases in which a law does not hold.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Exception {
    /// The name of a Kafka Streams topic excuses windowed keys that are hashed whole. Streams writes
    /// such topics if it groups by a window, and their records equal those of a bad copy.
    GroupedByWindow,
    /// Only `split-keys` fails for an empty key on several partitions. Some clients spread that key
    /// like a null key, so it is no fault.
    SpreadEmptyKey,
    /// `verify` passes short ids under two schemas, for which the other commands cannot tell. They
    /// look like two types of keys, and those need a check that passes.
    ShortIdsUnderTwoSchemas,
}

impl Exception {
    fn for_kind(kind: &TopicKind) -> Option<Self> {
        match kind.label {
            "copied windows" | "copied sessions" => Some(Self::GroupedByWindow),
            "spread empty key" => Some(Self::SpreadEmptyKey),
            "new schema in one service, short ids" => Some(Self::ShortIdsUnderTwoSchemas),
            _ => None,
        }
    }
}

#[test]
fn the_commands_give_one_verdict() -> TestResult {
    commands::stop_the_clock();
    let kind_count = generate_kinds(&mut Rng::with_seed(0))?.len() as u64;
    let mut violations = Vec::new();
    for seed in seeds_to_run(0..kind_count, 0..3 * kind_count)? {
        let mut rng = Rng::with_seed(seed);
        let mut kind = generate_kinds(&mut rng)?.swap_remove((seed % kind_count) as usize);
        if kind.truth == Truth::Faulty {
            add_odd_records(&mut kind, &mut rng)?;
        }
        for violation in find_violations(&kind, &mut rng)? {
            violations.push(format!("seed {seed}, {}: {violation}", kind.label));
        }
    }
    assert!(violations.is_empty(), "{}", violations.join("\n"));
    Ok(())
}

/// Runs the commands under two names and with two batch sizes, and describes each broken law.
fn find_violations(kind: &TopicKind, rng: &mut Rng) -> TestResult<Vec<String>> {
    let exception = Exception::for_kind(kind);
    let plain = Dump {
        kind,
        name: PLAIN_NAME,
        batch_size: rng.usize(1..60),
        has_offsets: rng.bool(),
        has_timestamps: rng.bool(),
        unread: &kind.records,
    };
    let names = [OTHER_NAMES.as_slice(), &STREAMS_NAMES].concat();
    let renamed = Dump { name: rng.choice(names).ok_or("no name")?, batch_size: 5000, ..plain };
    let (verdicts, renamed_verdicts) = (plain.run_commands()?, renamed.run_commands()?);
    let Verdicts { verify, identify, split_keys, scan, .. } = verdicts;

    let mut violations = Vec::new();
    let mut require = |law: &str, holds: bool| {
        if !holds {
            violations.push(format!("{law}: {verdicts:?}"));
        }
    };
    if exception != Some(Exception::GroupedByWindow) || !STREAMS_NAMES.contains(&renamed.name) {
        let law = format!("{} and large batches give {renamed_verdicts:?}", renamed.name);
        require(&law, renamed_verdicts == verdicts);
    }

    let is_identified_as_fine = identify == Status::Passed || scan == ScanState::Healthy;
    if split_keys == Status::Failed && exception != Some(Exception::SpreadEmptyKey) {
        require("a fault of split-keys passes", verify != Status::Passed && !is_identified_as_fine);
    }
    match kind.truth {
        Truth::Faulty => {
            let may_verify_pass = exception == Some(Exception::ShortIdsUnderTwoSchemas)
                && split_keys == Status::Unknown;
            let is_verified = verify == Status::Passed && !may_verify_pass;
            require("a faulty topic passes", !is_verified && !is_identified_as_fine);
        }
        Truth::Healthy => {
            let is_blamed = [identify, split_keys].contains(&Status::Failed);
            require("a healthy topic does not pass", verify == Status::Passed && !is_blamed);
        }
        Truth::Intended => {}
    }

    if verify == Status::Unknown {
        let headline = plain.verify(0)?.to_report(PLAIN_NAME, 10).headline().to_owned();
        let (_, limit) = headline.split_once("--max-mismatch ").ok_or(headline.as_str())?;
        let limit = limit.parse()?;
        require("the printed limit fails", plain.verify(limit)?.status() == Status::Passed);
        require("a lower limit passes", plain.verify(limit - 1)?.status() != Status::Passed);
    }
    Ok(violations)
}

/// What each command says about a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Verdicts {
    verify: Status,
    identify: Status,
    split_keys: Status,
    scan: ScanState,
    wrong_records_in_watch: u64,
}

/// A topic as a record source, which may lack its offsets or its timestamps.
#[derive(Clone, Copy)]
struct Dump<'a> {
    kind: &'a TopicKind,
    name: &'static str,
    batch_size: usize,
    has_offsets: bool,
    has_timestamps: bool,
    unread: &'a [Record],
}

impl Dump<'_> {
    fn partition_count(self) -> TestResult<PartitionCount> {
        Ok(PartitionCount::try_from(i64::from(self.kind.partition_count))?)
    }

    fn run_commands(self) -> TestResult<Verdicts> {
        let count = self.partition_count()?;
        let mut scan = ScanOptions::default().start(1);
        scan.add_topic(&mut { self });
        Ok(Verdicts {
            verify: self.verify(0)?.status(),
            identify: self.analyze(IdentifyOptions::default().start(count)?)?.status(),
            split_keys: self.analyze(SplitKeysOptions::default().start(count)?)?.status(),
            scan: scan.finish().topics.first().ok_or("no topic")?.state,
            wrong_records_in_watch: self.watch()?,
        })
    }

    fn verify(self, max_mismatch: u64) -> TestResult<Verified> {
        let options = VerifyOptions {
            partitioner: Some(resolve(self.kind.partitioner)?),
            max_mismatch: Some(MismatchLimit::Records(max_mismatch)),
            ..VerifyOptions::default()
        };
        self.analyze(options.start(self.partition_count()?)?)
    }

    /// Returns how many records `watch` counts as wrong, a minute after it has read all of them.
    fn watch(self) -> TestResult<u64> {
        let count = self.partition_count()?;
        let mut watcher = commands::new_watcher(self.name, self.kind.partitioner, count)?;
        let mut batch = Batch::new();
        Self { batch_size: usize::MAX, ..self }.read(&mut batch)?;
        watcher.add_batch(&batch);
        for now in [0, 60_000] {
            watcher.evaluate(count, now);
        }
        Ok(watcher.totals().wrong_records())
    }

    fn analyze<A: Analysis>(mut self, mut analysis: A) -> TestResult<A::Output> {
        analysis.read_source(&mut self)?;
        Ok(analysis.finish()?)
    }
}

impl RecordSource for Dump<'_> {
    fn name(&self) -> &str {
        self.name
    }

    fn read(&mut self, batch: &mut Batch) -> Result<bool, Error> {
        batch.clear();
        let first_index = (self.kind.records.len() - self.unread.len()) as i64;
        let (records, unread) = self.unread.split_at(self.batch_size.min(self.unread.len()));
        self.unread = unread;

        for (index, record) in (first_index..).zip(records) {
            let metadata = RecordMetadata {
                offset: self.has_offsets.then_some(index),
                timestamp: self.has_timestamps.then_some(START + 60_000 * index),
                tombstone: Some(record.is_tombstone),
                ..RecordMetadata::default()
            };
            batch.key_buffer().extend(record.key.iter().flatten());
            batch.push(record.key.is_some(), Some(record.partition), 1, index as u64, metadata);
            if let Some(source_partition) = record.source_partition {
                batch.mark_dead_letter(DeadLetter::from_spring(
                    source_partition == record.partition,
                ));
            } else if record.is_from_connect {
                batch.mark_dead_letter(DeadLetter::FromConnect);
            }
        }
        Ok(!batch.is_empty())
    }

    fn info(&self) -> SourceInfo<'_> {
        SourceInfo { partition_count: self.partition_count().ok(), ..SourceInfo::default() }
    }
}

impl SampledSource for Dump<'_> {
    fn extent(&self) -> ReadExtent {
        ReadExtent { offsets: self.kind.records.len() as u64, ..ReadExtent::default() }
    }
}
