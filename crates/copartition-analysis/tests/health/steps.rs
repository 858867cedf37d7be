//! What the printed advice promises: a user who follows it ends with a healthy topic. No record is lost,
//! no key is reordered, no deleted key is back, and the keys of a tenant are still together.

use std::collections::BTreeSet;

use fastrand::Rng;

use crate::history::{Placing, TODAY, start_of};
use crate::promises::{ENOUGH_RECORDS, Trial};
use crate::user::{User, steps};
use crate::{Outcome, commands, harm};

/// A producer shows in the log if it has put this many keys where no other producer puts them. Fewer keys
/// can fit another partitioner by chance.
const TELLING_KEYS: usize = 5;
/// A check that fails prints steps of its own, for the producers that have shown themselves since.
const MOST_ROUNDS: usize = 3;

impl Trial<'_> {
    pub(crate) fn check_steps(&mut self) -> Outcome {
        let has_steps = |report: &str| !steps(report).is_empty();
        let is_fault = self.scan.status == 1;
        self.check(
            "steps: identify has them for a fault, and only then",
            true,
            has_steps(&self.identify.printed) == is_fault,
        );
        self.check(
            "steps: verify has them if it fails, or says to keep the tenants together",
            self.verify.status == 1,
            has_steps(&self.verify.printed)
                || self.history.tenant_rule().is_some()
                    && self.verify.printed.contains("would scatter them"),
        );
        let are_same = steps(&self.split.printed) == steps(&self.identify.printed);
        self.check("steps: split-keys has those of identify", self.split.status == 1, are_same);

        self.follow(&self.identify.printed.clone(), true)?;
        if self.topic.records.iter().any(|record| record.is_tombstone) {
            let user = User::new(self.history, &self.topic, start_of(TODAY - 3));
            self.follow_as(&commands::identify(&user.topic)?.printed, user, false)?;
        }
        // Each history tries one more command, which keeps the test quick.
        match self.history.seed % 3 {
            0 => self.follow(&self.verify.printed.clone(), true),
            1 => self.follow(&commands::watch_text(&self.topic)?, false),
            _ => self.follow(&commands::identify_sample(&self.topic)?.printed, false),
        }
    }

    fn follow(&mut self, report: &str, has_all_keys: bool) -> Outcome {
        let mut user = User::new(self.history, &self.topic, 0);
        let has_kept_topic = user.keep_topic(report)?;
        self.check(
            "steps: no key that was in order is reordered, without a move",
            has_kept_topic,
            !user.consumer.has_reordered,
        );
        self.follow_as(report, User::new(self.history, &self.topic, 0), has_all_keys)
    }

    fn follow_as(&mut self, report: &str, mut user: User, has_all_keys: bool) -> Outcome {
        if steps(report).is_empty() {
            return Ok(());
        }
        let mut check = user.follow(report).map_err(|why| format!("{why}\n{report}"))?;
        let is_mended = user.splits() == 0;
        let are_all_shown = has_all_keys && self.do_all_producers_show()?;
        self.check(
            "steps: no key is split after them, if the log shows every producer",
            are_all_shown,
            is_mended,
        );
        self.rate(3.0, "steps: no key is split after them", true, is_mended);
        for _ in 1..MOST_ROUNDS {
            if check.status == 1 {
                check = user
                    .follow(&check.printed)
                    .map_err(|why| format!("{why}\n{}", check.printed))?;
            }
        }
        self.check(
            "steps: they lead to a check that passes, and then no key is split",
            true,
            check.status == 0 && user.splits() == 0,
        );
        let has_deletes = self.topic.records.iter().any(|record| record.is_tombstone);
        self.check("steps: no deleted value is left", has_deletes, !user.left_deleted_value);
        self.check("steps: no record is lost", true, !user.lost_record);
        self.check(
            "steps: no key that was in order is reordered",
            true,
            !user.consumer.has_reordered,
        );
        let (has_tenants, are_together) =
            (self.history.tenant_rule().is_some(), harm::are_tenants_together(&user.topic));
        self.check(
            "steps: tenants stay together, if the log shows every producer",
            has_tenants && are_all_shown,
            are_together,
        );
        self.rate(1.0, "steps: tenants stay together", has_tenants, are_together);
        Ok(())
    }

    fn do_all_producers_show(&self) -> Outcome<bool> {
        let (history, rng) = (self.history, &mut Rng::with_seed(0));
        for (at, own) in history.producers.iter().enumerate() {
            let others = history.producers.iter().filter(|it| {
                it.placing != Placing::Random
                    && (it.placing, it.stale_count) != (own.placing, own.stale_count)
            });
            let mut telling = BTreeSet::new();
            for record in self.topic.records.iter().filter(|record| record.producer == at) {
                let mut is_telling = true;
                for other in others.clone().map(|other| other.clone().form(own.form)) {
                    for time in [record.time, start_of(0), start_of(TODAY)] {
                        is_telling &=
                            history.place(&other, record.entity, time, rng)? != record.partition;
                    }
                }
                telling.extend(is_telling.then_some(record.entity));
            }
            if telling.len() < TELLING_KEYS {
                return Ok(false);
            }
        }
        // The few pinned tenants may have no record, or be where a partitioner puts them anyway.
        Ok(history.pinned_tenants == 0)
    }

    /// Runs the commands after "next", and checks the result that the line above each one implies.
    pub(crate) fn check_next_commands(&mut self) -> Outcome {
        for report in [&self.identify, &self.verify].map(|it| it.printed.clone()) {
            let lines: Vec<&str> =
                report.lines().skip_while(|line| !line.starts_with("next ")).collect();
            for [what, command] in
                lines.as_chunks().0.iter().filter(|[_, it]| !it.contains("OTHER"))
            {
                let output = commands::run(command, &self.topic)?;
                let (passes, has_steps) = (output.status == 0, !steps(&output.printed).is_empty());
                self.check(
                    "next: a history of partition counts passes",
                    what.contains("that the topic had"),
                    passes,
                );
                self.check(
                    "next: the topic's own partitioner passes",
                    what.contains("by its own") || what.contains("check new"),
                    passes,
                );
                self.check(
                    "next: a command for steps prints them",
                    what.contains("the steps"),
                    has_steps,
                );
                self.check(
                    "next: a command for split keys finds them",
                    what.contains("which keys are") || what.contains("both forms"),
                    output.status == 1,
                );
                if what.contains("allow them") {
                    let are_fewer =
                        output.number("/wrong_records")? < self.verify.number("/wrong_records")?;
                    self.check(
                        "next: earlier partition counts allow more records",
                        true,
                        are_fewer,
                    );
                }
            }
        }
        Ok(())
    }

    pub(crate) fn check_kept_partitioner(&mut self) -> Outcome {
        let current: BTreeSet<Placing> =
            self.history.current_producers().map(|it| it.placing).collect();
        let changed = self.identify.each("/fixes", "rule")?;
        // A rule that keeps tenants together stays, even if its producers are silent.
        if let ([Placing::Rule(only)], [_, ..], None) =
            (Vec::from_iter(current).as_slice(), changed.as_slice(), self.history.tenant_rule())
        {
            let stays = !changed.iter().any(|rule| rule == only);
            self.rate(7.0, "advice: no fix moves the only current writer", true, stays);
            // The records show who writes now only if the others are silent for longer than they paused.
            let is_steady =
                self.history.producers.iter().enumerate().all(|(at, it)| {
                    it.runs_every.is_none() && self.records_of(at) >= ENOUGH_RECORDS
                });
            self.check(
                "advice: no fix moves the only current writer, if all wrote steadily",
                is_steady && self.history.pinned_tenants == 0,
                stays,
            );
        }
        Ok(())
    }
}
