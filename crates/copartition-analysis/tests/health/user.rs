//! A user who does what the printed steps say, in their order, and nothing else.
//!
//! A step that asks to find something out gets the true answer of the history. The producers keep
//! writing between the steps, until a step stops them.

use std::collections::{BTreeMap, BTreeSet};

use copartition::resolve;

use crate::history::{DAY, History, Placing, TODAY, compact, partition_by};
use crate::key_form::{Entity, KeyForm};
use crate::topic::{Record, Topic, put_in_order};
use crate::{Outcome, commands, harm};

/// The rule that the user takes if a step leaves the choice open.
const OWN_CHOICE: &str = "murmur2";

pub(crate) struct User {
    history: History,
    pub(crate) topic: Topic,
    keeps_deletes: bool,
    /// The form that all keys have now, if a step asked for one.
    form: Option<KeyForm>,
    /// The rule to use in place of the printed one, if a step said so.
    own_rule: Option<&'static str>,
    /// All that the producers have sent, also the tombstones that have expired.
    sent: Vec<Record>,
    /// The entities that lost a tombstone before the first report, so that only their source knows.
    expired: BTreeSet<Entity>,
    /// The keys whose newest record was a tombstone when the report was printed.
    listed: BTreeSet<Option<Vec<u8>>>,
    /// The records of NEW, and the rule that places them.
    copied: Vec<Record>,
    rule_of_copy: &'static str,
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
            keeps_deletes: false,
            form: None,
            own_rule: None,
            sent: topic.records.clone(),
            expired: expired.iter().map(|record| record.entity).collect(),
            listed: BTreeSet::new(),
            copied: Vec::new(),
            rule_of_copy: OWN_CHOICE,
            are_producers_stopped: false,
            lost_record: false,
            left_deleted_value: false,
        }
    }

    /// Follows the steps of a report, and returns the answer of the last one, which is the check.
    pub(crate) fn follow(&mut self, report: &str) -> Outcome<commands::Output> {
        self.listed = deleted_keys(&self.topic.records);
        self.own_rule =
            self.history.tenant_rule().filter(|_| report.contains("use its rule instead"));
        let steps = steps(report);
        let ((check, command), others) = steps.split_last().ok_or("the report has no steps")?;
        if !check.starts_with("Switch all clients to NEW") || !check.contains("Check NEW") {
            return Err(format!("the last step is no check: {check}").into());
        }
        for (text, command) in others {
            self.take_step(text, command)?;
            self.keep_writing()?;
        }
        self.switch();
        self.let_all_producers_write()?;
        let Some(rule) = self.own_rule else { return commands::run(command, &self.topic) };
        let name = rule.replace("murmur2", "java").replace("crc32", "librdkafka");
        commands::run(&format!("copartition verify -P {name} -b kafka:9092 -t NEW"), &self.topic)
    }

    /// Counts the split keys, or the split entities once their keys are to have one form.
    pub(crate) fn splits(&self) -> usize {
        if self.form.is_some() {
            harm::split_entities(&self.topic)
        } else {
            harm::split_keys(&self.topic)
        }
    }

    fn take_step(&mut self, text: &str, command: &str) -> Outcome {
        if command.starts_with("copartition") {
            commands::run(command, &self.topic)?;
        }
        self.keeps_deletes |= text.contains("delete.retention.ms");
        if let Some(client) = between(text, "Make the ", " producers match ") {
            let like = self.rule(between(text, " match ", ", also").ok_or(text)?)?;
            let old = Placing::Rule(rule_of(client)?);
            let named = self.history.producers.iter_mut().filter(|it| it.placing == old);
            named.for_each(|producer| producer.placing = Placing::Rule(like));
        } else if let Some(current) = between(text, "with any count other than ", ". ") {
            for producer in &mut self.history.producers {
                producer.stale_count.take_if(|it| it.to_string() != current);
            }
        } else if let Some(like) = between(text, "and make them match ", ". ") {
            self.mend_producers_of_misplaced_records(self.rule(like)?)?;
        } else if text.starts_with("Find out how each producer") {
            self.history.pinned_tenants = 0;
            let rule = self.rule("PARTITIONER")?;
            (0..self.history.producers.len()).for_each(|at| self.mend(at, rule));
        } else if text.starts_with("Write each id in one form") {
            let form = self.topic.records.last().ok_or("no record")?.form;
            self.history.producers.iter_mut().for_each(|producer| producer.form = form);
            self.form = Some(form);
        } else if text.starts_with("Send the deletes again") {
            self.delete_again(text.contains("Pause the other producers"))?;
        } else if let Some(name) =
            command.strip_prefix("python -m copartition.copy kafka:9092 orders NEW -P ")
        {
            self.rule_of_copy = self.rule(name)?;
            self.copy()?;
        } else if text.contains("converts each key to the form that all producers now write") {
            self.form.ok_or("no step has chosen a form")?;
            self.rule_of_copy = self.rule(between(text, "It must use ", ", keep").ok_or(text)?)?;
            self.copy()?;
        } else if text.starts_with("Stop the producers") && text.contains("copy again") {
            self.are_producers_stopped = true;
            self.copy()?;
        } else if text.contains("the keys against their source") {
            let gone = deleted_keys(&self.converted(&self.sent));
            self.copied.retain(|it| !(self.expired.contains(&it.entity) && gone.contains(&it.key)));
        } else if !text.starts_with("Raise the topic's delete.retention.ms") {
            return Err(format!("unknown step: {text}").into());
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

    /// The user can only find a producer that has a misplaced record in the log.
    fn mend_producers_of_misplaced_records(&mut self, like: &'static str) -> Outcome {
        let pinned = self.history.pinned_tenants;
        for record in self.topic.records.clone() {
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

    fn delete_again(&mut self, are_producers_paused: bool) -> Outcome {
        let mut values = self.topic.records.clone();
        let deleted = &deleted_keys(&values) & &self.listed;
        compact(&mut values);
        values.retain(|it| !it.is_tombstone && deleted.contains(&it.key));
        if !are_producers_paused {
            self.keep_writing()?;
        }
        let time = self.now();
        self.topic.records.extend(values.into_iter().map(|it| Record {
            time,
            is_tombstone: true,
            ..it
        }));
        Ok(())
    }

    /// A copy takes days to arrange. By then, compaction has removed the tombstones that nobody kept.
    fn copy(&mut self) -> Outcome {
        if self.topic.is_compacted {
            compact(&mut self.topic.records);
            self.topic.records.retain(|record| self.keeps_deletes || !record.is_tombstone);
        }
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
        self.topic.records = std::mem::take(&mut self.copied);
        self.are_producers_stopped = false;
    }

    fn keep_writing(&mut self) -> Outcome {
        let mut history = History { records: 20, seed: self.now() as u64, ..self.history.clone() };
        for producer in &mut history.producers {
            producer.days = if producer.days.end == TODAY { 0..TODAY } else { 0..0 };
        }
        if self.are_producers_stopped { Ok(()) } else { self.append(history) }
    }

    /// Adds another month, in which the producers that were silent come back too.
    fn let_all_producers_write(&mut self) -> Outcome {
        self.history.producers.iter_mut().for_each(|it| (it.days, it.share) = (0..TODAY, 1));
        self.append(History { records: 300, ..self.history.clone() })?;
        put_in_order(&mut self.topic.records);
        Ok(())
    }

    fn append(&mut self, history: History) -> Outcome {
        let mut new = History { growth: None, earlier_growth: None, ..history }.topic()?.records;
        let shift = self.now() - new.first().map_or(0, |first| first.time);
        new.iter_mut().for_each(|record| record.time += shift);
        self.sent.extend(new.clone());
        self.topic.records.extend(new);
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
