//! What the commands promise about every history. `harm` supplies the truth.
//!
//! An invariant holds for any seed. A rate is a promise that records cannot always support, such as that a
//! silent producer has stopped: it may be broken in a stated share of the histories.

use copartition_analysis::{CheckCommand as Command, FindingKind, Status};
use serde_json::json;

use crate::Outcome;
use crate::commands::{self, Output};
use crate::harm;
use crate::history::{History, Producer, TODAY, partition_by};
use crate::topic::Topic;

/// With fewer records of a producer, its silence of some days may be chance, and so may its keys.
pub(crate) const ENOUGH_RECORDS: usize = 50;

/// Whether the commands kept a promise that applies to a history.
pub(crate) struct Check {
    pub(crate) promise: &'static str,
    pub(crate) is_kept: bool,
    /// In how many of 100 histories it may be broken; 0 for an invariant.
    pub(crate) budget: f64,
}

/// A history, the truth about it, and what the commands answered.
pub(crate) struct Trial<'a> {
    pub(crate) history: &'a History,
    pub(crate) topic: Topic,
    harmed_entities: usize,
    split_keys: usize,
    pub(crate) scan: Output,
    pub(crate) identify: Output,
    pub(crate) verify: Output,
    pub(crate) split: Output,
    pub(crate) checks: Vec<Check>,
}

impl<'a> Trial<'a> {
    pub(crate) fn run(history: &'a History) -> Outcome<Self> {
        let topic = history.topic()?;
        let mut trial = Self {
            history,
            harmed_entities: harm::harmed_entities(history, &topic)?.len(),
            split_keys: harm::split_keys(&topic),
            scan: commands::scan(&topic)?,
            identify: commands::identify(&topic)?,
            verify: commands::verify(&topic)?,
            split: commands::split_keys(&topic)?,
            topic,
            checks: Vec::new(),
        };
        trial.check_scan()?;
        trial.check_time()?;
        trial.check_agreement()?;
        trial.check_table()?;
        trial.check_against_java()?;
        trial.check_sample()?;
        trial.check_steps()?;
        trial.check_next_commands()?;
        trial.check_kept_partitioner()?;
        Ok(trial)
    }

    /// Returns the truth and the answers, for the message of a failure.
    pub(crate) fn summary(&self) -> Outcome<String> {
        Ok(format!(
            "  truth: {} entities are harmed, {} are split already; {} keys are split\n  \
             scan: {} {}: {}\n  findings: {}\n  identify: exit {}, {}; fixes {:?}\n  \
             verify: exit {}; split-keys: exit {}",
            self.harmed_entities,
            harm::split_entities(&self.topic),
            self.split_keys,
            self.scan.text("/topics/0/state")?,
            self.scan.text("/topics/0/finding")?,
            self.scan.text("/topics/0/evidence")?,
            self.scan.text("/topics/0/findings")?,
            self.identify.status,
            self.identify.text("/verdict")?,
            self.identify.each("/fixes", "rule")?,
            self.verify.status,
            self.split.status,
        ))
    }

    /// Records an invariant.
    pub(crate) fn check(&mut self, promise: &'static str, applies: bool, is_kept: bool) {
        self.rate(0.0, promise, applies, is_kept);
    }

    pub(crate) fn rate(
        &mut self,
        budget: f64,
        promise: &'static str,
        applies: bool,
        is_kept: bool,
    ) {
        self.checks.extend(applies.then_some(Check { promise, is_kept, budget }));
    }

    /// Whether one producer wrote the topic, and nothing happened to it.
    fn is_uneventful(&self) -> bool {
        let History { producers, growth, pinned_tenants, .. } = self.history;
        producers.len() == 1 && growth.is_none() && *pinned_tenants == 0
    }

    /// Counts a producer's records in the log. No command can know of a producer that has none.
    pub(crate) fn records_of(&self, producer: usize) -> usize {
        self.topic.records.iter().filter(|record| record.producer == producer).count()
    }

    fn check_scan(&mut self) -> Outcome {
        let state = self.scan.text("/topics/0/state")?;
        let is_harmless = self.harmed_entities == 0;
        self.check(
            "scan: an uneventful history gets no fault or notice",
            self.is_uneventful(),
            !["fault", "notice"].contains(&&*state),
        );
        self.rate(1.0, "scan: a history without harm gets no fault", is_harmless, state != "fault");
        let is_heartbeat = self.scan.text("/topics/0/findings")?.contains("heartbeat_keys");
        self.check(
            "scan: a split key is a fault or a heartbeat",
            self.split_keys > 0,
            state == "fault" || is_heartbeat,
        );
        self.rate(0.1, "scan: a split key is a fault", self.split_keys > 0, state == "fault");
        let is_split = self.split_keys == 0 && harm::split_entities(&self.topic) > 0;
        self.check(
            "scan: an entity split by its key forms is not healthy",
            is_split,
            state != "healthy",
        );
        self.check(
            "scan: exit status 1 means a fault",
            true,
            (self.scan.status == 1) == (state == "fault"),
        );
        // Growth ends the records of the old count. Here, both counts are in use up to today.
        let is_stale = |(at, producer): (usize, &Producer)| {
            producer.stale_count.is_some() && producer.days.end == TODAY && self.records_of(at) > 0
        };
        let is_live = self.history.growth.is_none()
            && self.history.producers.iter().enumerate().any(is_stale);
        let is_grown = self.scan.text("/topics/0/finding")?.starts_with("grown");
        self.rate(5.0, "scan: a live stale count is not called growth", is_live, !is_grown);
        let has_changes = self.identify.length("/changes")? > 0;
        self.rate(
            5.0,
            "identify: a live stale count is no change of the count",
            is_live,
            !has_changes,
        );
        Ok(())
    }

    fn check_time(&mut self) -> Outcome {
        let is_seen =
            (0..self.history.producers.len()).all(|at| self.records_of(at) >= ENOUGH_RECORDS);
        let is_fault = is_seen && self.scan.status == 1;
        let is_going_on = harm::is_going_on(self.history)?;
        let ongoing = self.scan.text("/topics/0/findings/0/ongoing").unwrap_or_default();
        self.rate(
            8.0,
            "time: a fault that goes on is called so",
            is_fault && is_going_on,
            ongoing == "true",
        );
        self.rate(
            8.0,
            "time: a fault that ended does not go on",
            is_fault && !is_going_on,
            ongoing != "true",
        );
        self.rate(
            3.0,
            "time: a fault that goes on has not ended",
            is_fault && is_going_on,
            ongoing != "false",
        );
        let History { producers, growth, is_compacted, .. } = self.history;
        let is_job = matches!(producers.as_slice(), [_, job] if job.runs_every.is_some() && job.days == (0..TODAY));
        self.check(
            "time: a periodic job has not ended",
            is_fault && is_job && growth.is_none() && !is_compacted && is_going_on,
            ongoing != "false",
        );
        Ok(())
    }

    /// Checks that the findings of `scan` and the table of exit statuses predict the other commands.
    fn check_table(&mut self) -> Outcome {
        let names = self.scan.each("/topics/0/findings", "kind")?;
        let is_found = |kind: &FindingKind| names.iter().any(|name| json!(kind) == json!(name));
        let found: Vec<_> =
            FindingKind::ALL.iter().map(|(kind, _)| *kind).filter(is_found).collect();
        let status = |command| Status::from_findings(command, found.iter().copied()).exit_code();
        let is_same = names == self.identify.each("/findings", "kind")?;
        self.check("table: scan and identify have the same findings", true, is_same);
        let is_as_told = self.identify.status == status(Command::Identify)
            && self.split.status == status(Command::SplitKeys);
        self.check(
            "table: it gives the exit statuses of identify and split-keys",
            true,
            is_as_told,
        );
        Ok(())
    }

    fn check_agreement(&mut self) -> Outcome {
        let (is_fault, is_split) = (self.scan.status == 1, self.split.status == 1);
        let is_exact = self.split.number("/split_keys")? == self.split_keys;
        self.check("split-keys: it counts the split keys", true, is_exact);
        self.check("split-keys: a split key gives exit status 1", self.split_keys > 0, is_split);
        self.check("split-keys: exit status 1 needs harm", self.harmed_entities == 0, !is_split);
        let is_heartbeat = self.scan.text("/topics/0/findings")?.contains("heartbeat_keys");
        self.check(
            "agreement: what fails split-keys is a fault in scan",
            is_split && !is_heartbeat,
            is_fault,
        );
        let fails = self.identify.status == 1;
        self.check("agreement: what fails split-keys fails identify", is_split, fails);
        self.check("agreement: a fault in scan fails identify", is_fault, fails);
        Ok(())
    }

    /// Checks the three commands that hold a topic against Java's partitioner.
    fn check_against_java(&mut self) -> Outcome {
        let history = self.history;
        let (mut wrong_today, mut wrong_then) = (0, 0);
        for record in &self.topic.records {
            let key = record.key.as_deref().unwrap_or_default();
            let is_wrong =
                |count| Outcome::Ok(partition_by("murmur2", key, count)? != record.partition);
            wrong_today += usize::from(is_wrong(history.partitions)?);
            wrong_then += usize::from(is_wrong(history.partitions_at(record.time))?);
        }
        let is_exact = self.verify.number("/wrong_records")? == wrong_today
            && self.verify.status == u8::from(wrong_today > 0);
        self.check("verify: it counts the wrong records, and fails for one", true, is_exact);

        // After growth, `watch` allows the old count for a while.
        let watched = commands::watch(history, &self.topic, "java")?.number("/wrong_records")?;
        let is_right =
            if history.growth.is_some() { watched <= wrong_then } else { watched == wrong_then };
        self.check("watch: it counts the wrong records", true, is_right);

        let compared = commands::compare(&self.copy_by_java()?, &self.topic)?.status;
        self.check(
            "compare: a key that Java puts elsewhere fails it",
            wrong_today > 0,
            compared == 1,
        );
        let is_same = wrong_today == 0 && self.harmed_entities == 0;
        self.check("compare: a harmless topic passes against its equal", is_same, compared != 1);
        Ok(())
    }

    /// Returns the same records, each on the partition that Java gives it today.
    fn copy_by_java(&self) -> Outcome<Topic> {
        let mut copy = Topic { name: "copy", ..self.history.topic()? };
        for (offset, record) in (0..).zip(&mut copy.records) {
            let key = record.key.as_deref().unwrap_or_default();
            record.partition = partition_by("murmur2", key, self.history.partitions)?;
            record.offset = offset;
        }
        Ok(copy)
    }

    /// Checks what `scan` makes of a sample of the records.
    fn check_sample(&mut self) -> Outcome {
        let sample = self.topic.sample();
        let scan = commands::scan(&sample)?;
        let (is_fault, is_split) = (scan.status == 1, harm::split_keys(&sample) > 0);
        let is_heartbeat = scan.text("/topics/0/findings")?.contains("heartbeat_keys");
        self.check("sample: an uneventful history gets no fault", self.is_uneventful(), !is_fault);
        self.check(
            "sample: a split key is a fault or a heartbeat",
            is_split,
            is_fault || is_heartbeat,
        );
        self.check(
            "sample: its share is marked",
            is_split && is_fault && sample.skipped > 0 && scan.printed.contains('%'),
            scan.printed.contains('~'),
        );
        self.rate(
            3.0,
            "sample: a history without harm gets no fault",
            self.harmed_entities == 0,
            !is_fault,
        );
        let has_ended = scan.text("/topics/0/findings/0/ongoing").is_ok_and(|it| it == "false");
        let goes_on = is_fault && harm::is_going_on(self.history)?;
        self.rate(2.0, "sample: a fault that goes on has not ended", goes_on, !has_ended);
        Ok(())
    }
}
