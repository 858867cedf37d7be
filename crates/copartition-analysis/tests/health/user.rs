//! A user who does what the printed steps say, in their order, and nothing else.
//!
//! A step that asks to find something out gets the true answer of the history.

use std::collections::{BTreeMap, BTreeSet};

use copartition::resolve;

use crate::history::{DAY, History, Placing, TODAY, compact, partition_by};
use crate::key_form::KeyForm;
use crate::topic::{Record, Topic, put_in_order};
use crate::{Outcome, commands, harm};

/// The rule that the user takes if a step leaves the choice open.
const OWN_CHOICE: &str = "murmur2";

pub(crate) struct User {
    history: History,
    topic: Topic,
    keeps_deletes: bool,
    /// The form that all keys have now, if a step asked for one.
    form: Option<KeyForm>,
    /// The keys whose newest record was a tombstone when the report was printed.
    deleted: BTreeSet<Option<Vec<u8>>>,
    /// Whether one of these still had a value after a step that was to remove it.
    pub(crate) left_deleted_value: bool,
}

impl User {
    pub(crate) fn new(history: &History, topic: &Topic) -> Self {
        let (history, topic, deleted) = (history.clone(), topic.clone(), BTreeSet::new());
        Self {
            history,
            topic,
            deleted,
            keeps_deletes: false,
            form: None,
            left_deleted_value: false,
        }
    }

    /// Follows the steps of a report, and returns the answer of the last one, which is the check.
    pub(crate) fn follow(&mut self, report: &str) -> Outcome<commands::Output> {
        self.deleted = self.deleted_keys();
        let steps = steps(report);
        let ((check, command), others) = steps.split_last().ok_or("the report has no steps")?;
        if !check.starts_with("Check NEW") {
            return Err(format!("the last step is no check: {check}").into());
        }
        others.iter().try_for_each(|(text, command)| self.take_step(text, command))?;
        self.let_all_producers_write()?;
        commands::run(command, &self.topic)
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
            let like = rule_of(between(text, " match ", ", also").ok_or(text)?)?;
            let old = Placing::Rule(rule_of(client)?);
            let named = self.history.producers.iter_mut().filter(|it| it.placing == old);
            named.for_each(|producer| producer.placing = Placing::Rule(like));
        } else if let Some(current) = between(text, "with any count other than ", ". ") {
            for producer in &mut self.history.producers {
                producer.stale_count.take_if(|it| it.to_string() != current);
            }
        } else if let Some(like) = between(text, "and make them match ", ". ") {
            self.mend_producers_of_misplaced_records(rule_of(like)?)?;
        } else if text.starts_with("Find out how each producer") {
            self.history.pinned_tenants = 0;
            (0..self.history.producers.len()).for_each(|at| self.mend(at, OWN_CHOICE));
        } else if text.starts_with("Write each id in one form") {
            let form = self.topic.records.last().ok_or("no record")?.form;
            self.history.producers.iter_mut().for_each(|producer| producer.form = form);
            self.form = Some(form);
        } else if text.starts_with("Send the deletes again") {
            self.delete_again();
        } else if let Some(name) =
            command.strip_prefix("python -m copartition.copy kafka:9092 orders NEW -P ")
        {
            self.copy(if name == "PARTITIONER" { OWN_CHOICE } else { rule_of(name)? })?;
        } else if text.contains("converts each key to that form") {
            let form = self.form.ok_or("no step has chosen a form")?;
            for record in &mut self.topic.records {
                (record.form, record.key) = (form, form.key(record.entity, record.time));
            }
            self.deleted = self.deleted_keys();
            let name = between(text, "It must use ", ", and").ok_or(text)?;
            self.copy(if name == "PARTITIONER" { OWN_CHOICE } else { rule_of(name)? })?;
        } else if !text.starts_with("Raise the topic's delete.retention.ms") {
            return Err(format!("unknown step: {text}").into());
        }
        Ok(())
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

    fn deleted_keys(&self) -> BTreeSet<Option<Vec<u8>>> {
        let newest: BTreeMap<_, _> =
            self.topic.records.iter().map(|it| (&it.key, it.is_tombstone)).collect();
        newest
            .into_iter()
            .filter(|(_, is_deleted)| *is_deleted)
            .map(|(key, _)| key.clone())
            .collect()
    }

    fn delete_again(&mut self) {
        let mut values = self.topic.records.clone();
        let time = values.last().map_or(0, |newest| newest.time + 1);
        compact(&mut values);
        values.retain(|it| !it.is_tombstone && self.deleted.contains(&it.key));
        self.topic.records.extend(values.into_iter().map(|value| Record {
            time,
            is_tombstone: true,
            ..value
        }));
    }

    /// A copy takes days to arrange. By then, compaction has removed the tombstones that nobody kept.
    fn copy(&mut self, rule: &str) -> Outcome {
        let records = &mut self.topic.records;
        if self.topic.is_compacted {
            compact(records);
            records.retain(|record| self.keeps_deletes || !record.is_tombstone);
        }
        for record in records.iter_mut() {
            let key = record.key.as_deref().unwrap_or_default();
            record.partition = partition_by(rule, key, self.history.partitions)?;
        }
        let mut current = records.clone();
        compact(&mut current);
        self.left_deleted_value |=
            current.iter().any(|it| !it.is_tombstone && self.deleted.contains(&it.key));
        Ok(())
    }

    /// Adds another month, in which the producers that were silent come back too.
    fn let_all_producers_write(&mut self) -> Outcome {
        let history = &mut self.history;
        (history.growth, history.earlier_growth, history.records) = (None, None, 300);
        history.producers.iter_mut().for_each(|it| (it.days, it.share) = (0..TODAY, 1));
        let (mut new, old) = (history.topic()?.records, &mut self.topic.records);
        let shift = old.last().zip(new.first()).map_or(0, |(old, new)| old.time - new.time + DAY);
        new.iter_mut().for_each(|record| record.time += shift);
        old.extend(new);
        put_in_order(old);
        Ok(())
    }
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
