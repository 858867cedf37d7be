//! A user who does what the printed steps say, in their order, and nothing else.
//!
//! A step that asks to find something out gets the true answer of the history. The producers keep
//! writing between the steps, until a step stops them. Every step takes days, unless it is one command
//! that affects no client.

use std::collections::{BTreeMap, BTreeSet};

use copartition::resolve;
use fastrand::Rng;

use crate::cleaner::Cleaner;
use crate::consumer::Consumer;
use crate::history::{DAY, History, Placing, TODAY, partition_by};
use crate::key_form::{Entity, KeyForm};
use crate::topic::{Record, Topic, put_in_order};
use crate::{Outcome, commands, harm};

/// The rule that the user takes if a step leaves the choice open.
const OWN_CHOICE: &str = "murmur2";
const SLOW_STEP_DAYS: u32 = 2;
const QUICK_STEPS: [&str; 4] = ["Raise", "Save the deletes now", "Create", "Copy the records now"];
const COPIER: &str = "python -m copartition.copy kafka:9092 orders NEW ";

pub(crate) struct User {
    history: History,
    /// The producers as they were before the first step of the report.
    unchanged: History,
    pub(crate) topic: Topic,
    /// The topic's records when the report was printed.
    reported: Vec<Record>,
    pub(crate) consumer: Consumer,
    cleaner: Cleaner,
    /// The form that all keys have now, if a step asked for one.
    form: Option<KeyForm>,
    /// The rule to use in place of the printed one, if a step said so.
    own_rule: Option<&'static str>,
    /// All that the producers have sent, also the tombstones that have expired.
    sent: Vec<Record>,
    /// The entities that lost a tombstone before the first report, so that only their source knows.
    expired: BTreeSet<Entity>,
    /// The tombstones that a step has saved in a file.
    saved_deletes: Vec<Record>,
    /// The records of NEW, and the rule that places them.
    copied: Vec<Record>,
    rule_of_copy: &'static str,
    has_deleted_in_copy: bool,
    /// Whether the consumer will start after the last copied record.
    are_offsets_reset: bool,
    are_producers_stopped: bool,
    pub(crate) lost_record: bool,
    pub(crate) left_deleted_value: bool,
}

impl User {
    /// The tombstones before `expiry` are gone when the first report is printed.
    pub(crate) fn new(history: &History, topic: &Topic, expiry: i64) -> Self {
        let (expired, records): (Vec<_>, _) =
            topic.records.iter().cloned().partition(|it| it.is_tombstone && it.time < expiry);
        Self {
            history: history.clone(),
            topic: Topic { records, ..*topic },
            unchanged: history.clone(),
            reported: Vec::new(),
            consumer: Consumer::default(),
            cleaner: Cleaner::new(),
            form: None,
            own_rule: None,
            sent: topic.records.clone(),
            expired: expired.iter().map(|record| record.entity).collect(),
            saved_deletes: Vec::new(),
            has_deleted_in_copy: false,
            are_offsets_reset: false,
            copied: Vec::new(),
            rule_of_copy: OWN_CHOICE,
            are_producers_stopped: false,
            lost_record: false,
            left_deleted_value: false,
        }
    }

    /// Follows the steps of a report, and returns the answer of the last one, which is the check.
    pub(crate) fn follow(&mut self, report: &str) -> Outcome<commands::Output> {
        self.follow_steps(&steps(report))
    }

    /// Follows steps that move the topic, and returns the answer of their final check.
    pub(crate) fn follow_steps(&mut self, steps: &[(&str, &str)]) -> Outcome<commands::Output> {
        let [others @ .., (start, _), (check, command)] = steps else {
            return Err("the report has no steps".into());
        };
        if !start.ends_with("the producers, on NEW.") || !check.starts_with("Check NEW") {
            return Err(
                format!("the steps do not end with a start and a check: {start} {check}").into()
            );
        }
        self.take_steps(others)?;
        self.switch();
        self.let_all_producers_write()?;
        let Some(rule) = self.own_rule else { return commands::run(command, &self.topic) };
        let name = rule.replace("murmur2", "java").replace("crc32", "librdkafka");
        commands::run(&format!("copartition verify -P {name} -b kafka:9092 -t NEW"), &self.topic)
    }

    /// Follows the report's alternative to a move. Returns whether it has one.
    pub(crate) fn keep_topic(&mut self, report: &str) -> Outcome<bool> {
        let Some(numbers) = between(report, "do only steps ", ", then start the clients") else {
            return Ok(false);
        };
        let all_steps = steps(report);
        let mut chosen = Vec::new();
        for number in numbers.replace(" and ", ", ").split(", ") {
            chosen.push(*all_steps.get(number.parse::<usize>()? - 1).ok_or("no such step")?);
        }
        self.take_steps(&chosen)?;
        self.let_all_producers_write()?;
        Ok(true)
    }

    /// Counts the split keys, or the split entities once their keys are to have one form.
    pub(crate) fn splits(&self) -> usize {
        if self.form.is_some() {
            harm::split_entities(&self.topic)
        } else {
            harm::split_keys(&self.topic)
        }
    }

    fn take_steps(&mut self, steps: &[(&str, &str)]) -> Outcome {
        self.unchanged = self.history.clone();
        self.reported = self.topic.records.clone();
        self.own_rule = None;
        self.cleaner = Cleaner::new();
        self.consumer.add_unread(&self.topic.records);
        for (text, command) in steps {
            if text.starts_with("If the topic is compacted: ") && !self.topic.is_compacted {
                continue;
            }
            let text = text.trim_start_matches("If the topic is compacted: ");
            let is_quick = QUICK_STEPS.iter().any(|start| text.starts_with(start));
            self.cleaner.run(&mut self.topic, if is_quick { 0 } else { SLOW_STEP_DAYS });
            self.take_step(text, command)?;
            self.keep_writing()?;
        }
        Ok(())
    }

    fn take_step(&mut self, text: &str, command: &str) -> Outcome {
        if text.starts_with("Check that each id has one form") {
            return self.check_converted_copy(command);
        }
        if command.starts_with("copartition") {
            commands::run(command, &self.topic)?;
        }

        if command.contains("--add-config delete.retention.ms=") {
            self.cleaner.retention_days = 365;
        } else if command.ends_with("> deletes.ndjson") {
            self.saved_deletes = self.topic.records.clone();
            self.saved_deletes.retain(|record| record.is_tombstone);
        } else if text.contains("use its rule instead") {
            self.own_rule = self.history.tenant_rule();
        } else if text.starts_with("Choose one form") {
            self.form = Some(self.topic.records.last().ok_or("no record")?.form);
        } else if command
            .contains(&format!("--create --topic NEW --partitions {} ", self.history.partitions))
        {
            self.has_deleted_in_copy = false;
        } else if command.strip_prefix(COPIER) == Some("--check") {
            if self.has_deleted_in_copy || !self.are_producers_stopped || self.are_keys_converted()
            {
                return Err("--check fails, because the topics differ".into());
            }
        } else if let Some(options) = command.strip_prefix(COPIER) {
            self.rule_of_copy = self.rule(options.trim_start_matches("-P "))?;
            self.copy()?;
        } else if text.contains("converts each key to that form") {
            self.form.ok_or("no step has chosen a form")?;
            self.rule_of_copy = self.rule(between(text, "It must use ", ", keep").ok_or(text)?)?;
            self.copy()?;
        } else if text.starts_with("Copy the records that arrived since") {
            self.copy()?;
        } else if text == "Stop all producers." {
            self.are_producers_stopped = true;
        } else if text.contains("once they have read everything") {
            self.consumer.read_everything();
        } else if command.contains("--topic NEW --reset-offsets --to-latest") {
            self.are_offsets_reset = true;
        } else if text.contains("whose delete in deletes.ndjson is newer") {
            for delete in self.converted(&self.saved_deletes) {
                self.copied.retain(|record| record.key != delete.key || record.time > delete.time);
            }
            self.has_deleted_in_copy = true;
        } else if text.contains("gone from their source") {
            // The source is asked only about the deletes that no step could have captured.
            let gone = deleted_keys(&self.converted(&self.sent));
            self.copied.retain(|record| {
                !(self.expired.contains(&record.entity) && gone.contains(&record.key))
            });
            self.has_deleted_in_copy = true;
        } else {
            self.change_producers(text)?;
        }
        Ok(())
    }

    fn change_producers(&mut self, text: &str) -> Outcome {
        if let Some(client) = between(text, "Make the ", " producers match ") {
            let like = self.rule(between(text, " match ", ", also").ok_or(text)?)?;
            let old = Placing::Rule(rule_of(client)?);
            let named = self.history.producers.iter_mut().filter(|it| it.placing == old);
            named.for_each(|producer| producer.placing = Placing::Rule(like));
        } else if let Some(current) = between(text, "with any count other than ", ". ") {
            for producer in &mut self.history.producers {
                producer.stale_count.take_if(|it| it.to_string() != current);
            }
        } else if text.starts_with("Change all producers to match PARTITIONER") {
            self.history.pinned_tenants = 0;
            let rule = self.rule("PARTITIONER")?;
            (0..self.history.producers.len()).for_each(|at| self.mend(at, rule));
        } else if let Some(like) = between(&format!("{text} "), " to match ", ". ") {
            self.mend_producers_of_misplaced_records(self.rule(like)?)?;
        } else if text.starts_with("Write each id in one form") {
            let form = self.form.ok_or("no step has chosen a form")?;
            self.history.producers.iter_mut().for_each(|producer| producer.form = form);
        } else {
            return Err(format!("unknown step: {text}").into());
        }
        Ok(())
    }

    fn are_keys_converted(&self) -> bool {
        self.form.is_some_and(|form| self.topic.records.iter().any(|record| record.form != form))
    }

    fn check_converted_copy(&self, command: &str) -> Outcome {
        let mut records = self.copied.clone();
        put_in_order(&mut records);
        let output = commands::run(command, &Topic { records, ..self.topic })?;
        if output.status != 0 {
            return Err(format!("the check of a correct copy fails: {}", output.printed).into());
        }
        Ok(())
    }

    fn rule(&self, printed: &str) -> Outcome<&'static str> {
        let chosen = self.own_rule.or((printed == "PARTITIONER").then_some(OWN_CHOICE));
        chosen.map_or_else(|| rule_of(printed), Ok)
    }

    fn mend(&mut self, producer: usize, rule: &'static str) {
        if let Some(producer) = self.history.producers.get_mut(producer) {
            (producer.placing, producer.stale_count) = (Placing::Rule(rule), None);
        }
    }

    /// The user can only find a producer that had a misplaced record in the log when the report was printed.
    fn mend_producers_of_misplaced_records(&mut self, like: &'static str) -> Outcome {
        let pinned = self.history.pinned_tenants;
        for record in self.reported.clone() {
            let key = record.key.unwrap_or_default();
            if partition_by(like, &key, self.history.partitions)? == record.partition {
                continue;
            }
            match record.entity.number <= pinned {
                true => self.history.pinned_tenants = 0,
                false => self.mend(record.producer, like),
            }
        }
        Ok(())
    }

    fn copy(&mut self) -> Outcome {
        self.are_offsets_reset = false;
        let end = self.copied.last().map(|record| record.time);
        for record in
            self.converted(&self.topic.records).into_iter().filter(|it| Some(it.time) > end)
        {
            let key = record.key.as_deref().unwrap_or_default();
            let partition = partition_by(self.rule_of_copy, key, self.history.partitions)?;
            self.copied.push(Record { partition, ..record });
        }
        Ok(())
    }

    fn converted(&self, records: &[Record]) -> Vec<Record> {
        let Some(form) = self.form else { return records.into() };
        records.iter().map(|it| Record { form, key: form.key(it.entity, it.time), ..*it }).collect()
    }

    /// Compares NEW with what was sent, and makes it the topic of all clients.
    fn switch(&mut self) {
        self.sent = self.converted(&self.sent);
        let (sent, copied) = (values(&self.sent), values(&self.copied));
        self.lost_record |= sent.iter().any(|(key, time)| copied.get(key) != Some(time))
            || !self.topic.is_compacted && self.copied.len() < self.sent.len();
        self.left_deleted_value |= copied.keys().any(|key| !sent.contains_key(key));
        // The consumer skips its unread records, or reads old ones again after newer ones.
        self.lost_record |= !self.consumer.has_read_everything();
        self.consumer.has_reordered |= !self.are_offsets_reset;
        self.topic.records = std::mem::take(&mut self.copied);
        self.are_producers_stopped = false;
    }

    fn keep_writing(&mut self) -> Outcome {
        let mut history = History { records: 20, seed: self.now() as u64, ..self.history.clone() };
        for producer in &mut history.producers {
            producer.days = if producer.days.end == TODAY { 0..TODAY } else { 0..0 };
        }
        if !self.are_producers_stopped {
            let records = self.append(history)?;
            self.consumer.add_unread(&records);
        }
        Ok(())
    }

    /// Adds another month, in which the producers that were silent come back too.
    fn let_all_producers_write(&mut self) -> Outcome {
        self.history.producers.iter_mut().for_each(|it| (it.days, it.share) = (0..TODAY, 1));
        self.append(History { records: 300, ..self.history.clone() })?;
        put_in_order(&mut self.topic.records);
        Ok(())
    }

    /// Lets the producers of a history write, and returns their records.
    fn append(&mut self, history: History) -> Outcome<Vec<Record>> {
        let mut new = History { growth: None, earlier_growth: None, ..history }.topic()?.records;
        let shift = self.now() - new.first().map_or(0, |first| first.time);
        new.iter_mut().for_each(|record| record.time += shift);
        self.sent.extend(new.clone());
        self.topic.records.extend(new.clone());
        for record in &new {
            self.note_if_moved(record)?;
        }
        Ok(new)
    }

    /// Tells the consumer about a record that a step has sent to another partition.
    fn note_if_moved(&mut self, record: &Record) -> Outcome {
        let place = |history: &History| {
            let producer = history.producers.get(record.producer).ok_or("no such producer")?;
            history.place(producer, record.entity, record.time, &mut Rng::with_seed(0))
        };
        let previous_partition = place(&self.unchanged)?;
        if place(&self.history)? != previous_partition {
            self.consumer.add_moved(record, previous_partition);
        }
        Ok(())
    }

    fn now(&self) -> i64 {
        let newest = self.sent.last().into_iter().chain(self.topic.records.last());
        newest.map(|record| record.time + DAY).max().unwrap_or(0)
    }
}

/// Returns the keys that are not deleted, each with the time of its value.
fn values(records: &[Record]) -> BTreeMap<&Option<Vec<u8>>, i64> {
    let newest: BTreeMap<_, _> = records.iter().map(|it| (&it.key, it)).collect();
    newest.into_values().filter(|it| !it.is_tombstone).map(|it| (&it.key, it.time)).collect()
}

fn deleted_keys(records: &[Record]) -> BTreeSet<Option<Vec<u8>>> {
    let values = values(records);
    records.iter().map(|it| &it.key).filter(|key| !values.contains_key(key)).cloned().collect()
}

/// Returns each numbered step of a report with its last indented line, which may be a command.
pub(crate) fn steps(report: &str) -> Vec<(&str, &str)> {
    let mut steps: Vec<(&str, &str)> = Vec::new();
    let lines = report.lines().skip_while(|line| *line != "What to do").skip(1);
    for line in lines.take_while(|line| !line.is_empty()) {
        match (line.strip_prefix(&format!("{}. ", steps.len() + 1)), steps.last_mut()) {
            (None, Some((_, command))) => *command = line.trim(),
            (text, _) => steps.push((text.unwrap_or(line), "")),
        }
    }
    steps
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}

fn rule_of(partitioner: &str) -> Outcome<&'static str> {
    Ok(resolve(partitioner.trim_matches('\''))?.partitioner.rule().ok_or("it has no rule")?.name())
}
