//! Tells the answer of `identify`.

use copartition::{Partitioner, Rule, Usage};

use super::sentence::one_in;
use super::{Identified, RecordCounts};
use crate::advice::{history_argument, notice_facts};
use crate::answer::{Answer, Csv, Rows};
use crate::clients::{clients_of, empty_keys_on, keys_on, names, null_keys_on, usage_of};
use crate::defaults;
use crate::health::{Check, FindingKind, Forwarded, MANY_RECORDS};
use crate::inference::{
    CandidateRule, Inference, LogPosition, Part, Upgrade, Verdict, WITHOUT_A_NAME,
    describe_possible_key_part, rule_name,
};
use crate::key::HashedForm;
use crate::report::{
    Block, MOST_PARTITIONS, Mood, Report, Row, Stacks, Table, TableColumn, number, partition_bars,
    percent, quoted, shortened, time,
};
use crate::status::Status;

/// More hours or services are read in JSON.
const MOST_LABELS: usize = 48;

/// Asks whether the given partition count is right, where all records fit another one.
pub(crate) fn which_count(given: u32, fits: u32, topic: &str) -> String {
    format!("does {topic} have {given} partitions? If it has {fits}, all is well: use -n {fits}")
}

const NO_RULE: &str = "no known partitioner";

impl Answer for Identified {
    fn status(&self) -> Status {
        self.health.status(Check::Identify)
    }

    fn report(&self, name: &str, _most: usize) -> Report {
        let (inference, health) = (&self.inference, &self.health);
        let is_by_a_tool = inference.is_hidden_by_a_tool()
            || inference.tool.as_ref().is_some_and(|tool| tool.partitioner.is_some());
        let is_notable = self.is_growth_harmless()
            || health.has(FindingKind::KeysStopped)
            || health.has(FindingKind::KeysGainedPrefix)
            || health.null_keys_on.or(health.empty_keys_on).is_some();
        let mood = Mood::of(self.status(), is_notable);
        let title = format!("Which partitioner wrote {name}");
        let mut report = Report::new(title, self.headline(), mood).about(name);
        let is_plain = mood == Mood::Fine && !self.names_all;
        if health.dominant_key.is_some() {
            let check = "is this key meant? It may be a template that was not filled in, or a missing value as text";
            report.facts([("check", check.into())]);
        }
        if !is_plain {
            self.parts(&mut report);
        }
        match inference.verdict {
            _ if health.forwarded.is_some() => {
                report.facts(health.forwarded.map(Forwarded::fact));
            }
            _ if is_by_a_tool || self.advice.has_steps() => {}
            _ if inference.tool.is_some() => {
                report.facts(inference.tool.iter().filter_map(|tool| Some(("fix", tool.fix()?))));
            }
            Verdict::None if inference.possible_key_part.is_some() => {
                let possibility = inference.possible_key_part.map(describe_possible_key_part);
                report.facts(possibility.map(|text| ("perhaps", text)));
            }
            Verdict::None => report.facts([(
                "perhaps",
                "explicit partitions, Flink's fixed partitions, a partitioner of the producer's own, a \
                 hash of something else than the key, other key bytes or another seed"
                    .into(),
            )]),
            Verdict::ByHand => {
                let effect = "a producer without this code puts the same key on another partition";
                report.facts([("effect", effect.into())]);
            }
            Verdict::KeysIgnored | Verdict::RoundRobin => report.facts([(
                "fix",
                "if the order of a key's records matters, set a partitioner that uses the key: copartition \
                 settings CLIENT --like java"
                    .into(),
            )]),
            Verdict::Constant => report.facts(keys_on(inference.only_partition.unwrap_or(0))),
            Verdict::NoKeys => self.why_on_one(&mut report),
            Verdict::OtherCount => {
                let asked = inference.parts.first().filter(|_| !self.is_count_known).map(|part| {
                    ("check", which_count(inference.count.get(), part.count.get(), "the topic"))
                });
                let effect = "none in a mirror that keeps the partitions of its source. But if partitions were \
                              added, the next record of a key may go to another partition than those before";
                report.facts(asked.into_iter().chain([("effect", effect.into())]));
                if let Some(by) = self.partitioner.filter(|_| health.has(FindingKind::GrownAndIdle)) {
                    report.next("if partitions were added: the steps that move the old records", format!("verify -P {}", quoted(by)));
                }
            }
            _ => {}
        }
        if let Some(like) = inference.key_part_rule().map(rule_name) {
            report.facts([("note", format!(
                "{like} hashes a part of each key, to keep related keys together. Every producer needs it: \
                 copartition settings CLIENT --like {like}"
            ))]);
            if inference.verdict == Verdict::One {
                report.next("to check new records", format!("verify -P {like}"));
            }
        } else if puts_keys_elsewhere_than_java(inference) && inference.kafkas_form().is_none() {
            report.facts([(
                "note",
                "Java puts these keys on other partitions. That matters if the topic is joined with one \
                 that Java wrote"
                    .into(),
            )]);
            report.next("if it is joined with another topic", "compare OTHER");
        }
        report.facts(inference.upgrade.as_ref().map(Upgrade::fact));
        report.facts(health.forms.facts());
        report.facts(notice_facts(inference, health));
        report.facts(self.why_skewed());
        labels(&mut report, inference);
        self.advice.report(health, "identify", &mut report);
        for fix in self.advice.fixes.iter().filter(|_| !self.advice.has_steps()) {
            report.put(Block::Facts(fix.facts()));
        }
        deciding_keys(&mut report, inference);
        if self.tells_places {
            changes(&mut report, inference);
            spans(&mut report, inference);
        }
        self.next(&mut report);
        report.details();
        if is_plain {
            self.parts(&mut report);
        }
        clients(&mut report, inference);
        if !self.tells_places {
            changes(&mut report, inference);
            if inference.parts.len() > 1 {
                spans(&mut report, inference);
            }
        }
        report.heading("Records");
        partition_bars(&mut report, &self.per_partition, inference.count.get().into());
        self.totals(&mut report);
        report
    }

    fn rows<R: Rows>(&self, rows: &mut R) -> Result<(), R::Error> {
        for part in &self.inference.parts {
            rows.row("part", part)?;
        }
        for fix in &self.placed.fixes {
            rows.row("fix", fix)?;
        }
        for change in &self.inference.changes {
            rows.row("change", change)?;
        }
        for key in &self.inference.deciding_keys {
            rows.row("deciding_key", key)?;
        }
        // The lists are the rows before.
        let mut total = serde_json::to_value(self).unwrap_or_default();
        if let Some(members) = total.as_object_mut() {
            members.retain(|name, value| name != "schema" && !value.is_array());
        }
        rows.row("total", &total)
    }

    fn csv(&self) -> Csv<'_> {
        let inference = &self.inference;
        let verdict = inference.verdict.name();
        let candidates = inference.parts.iter().flat_map(move |part| {
            part.candidates.iter().map(move |candidate| {
                let clients = clients_of(candidate.rule);
                let mut names: Vec<&str> = clients.iter().map(|client| client.name).collect();
                names.dedup();
                vec![
                    verdict.into(),
                    candidate.rule.name().into(),
                    candidate.usage().map_or("", |usage| usage.name()).into(),
                    names.join(" "),
                    part.count.get().to_string(),
                    part.form.name().into(),
                    part.records.to_string(),
                    part.share.to_string(),
                ]
            })
        });
        let nothing = inference.parts.is_empty().then(|| {
            let n = inference.count.get().to_string();
            [verdict, "", "", "", &n, "", "", ""].map(String::from).into()
        });
        let header =
            ["verdict", "rule", "usage", "clients", "partitions", "hashed", "records", "share"];
        Csv::new(header, candidates.chain(nothing))
    }
}

impl Identified {
    /// Returns the answer in one sentence.
    pub(crate) fn headline(&self) -> String {
        let health = &self.health;
        let mut told =
            health.forwarded.map_or_else(|| self.placed.sentence.clone(), Forwarded::describe);
        if let Some(key) = &health.dominant_key {
            let text =
                self.shown.map(|shown| format!(", {}", shortened(shown.text(Some(&key.bytes)))));
            told = format!(
                "{} of {} records have the same key{}; {told}",
                key.records,
                self.records.records,
                text.unwrap_or_default()
            );
        }
        if self.is_growth_harmless() {
            told += "; no key has two records, so none is split";
        }
        told += &health.forms.sentence_end();
        if let Some(found) = health.finding(FindingKind::KeysStopped) {
            told += &format!("; no record has had a key since {}", time(found.since));
        }
        if let Some(found) = health.finding(FindingKind::KeysGainedPrefix) {
            let since = time(found.since);
            told += &format!(
                "; the keys gained a prefix at {since} (ids with and without it: {})",
                found.keys
            );
        }
        let RecordCounts { null_key_records, empty_key_records, .. } = self.records;
        for (partition, records, which) in [
            (health.null_keys_on, null_key_records, "without a key"),
            (health.empty_keys_on, empty_key_records, "with an empty key"),
        ] {
            told.extend(
                partition
                    .map(|on| format!("; {records} records {which} are all on partition {on}")),
            );
        }
        told
    }

    fn is_growth_harmless(&self) -> bool {
        let kinds = [FindingKind::GrownWithUniqueKeys, FindingKind::StaleWithUniqueKeys];
        self.inference.verdict == Verdict::Mixture
            && kinds.into_iter().any(|kind| self.health.has(kind))
    }

    /// A row for each rule that explains a part, with its clients.
    fn parts(&self, report: &mut Report) {
        let inference = &self.inference;
        if inference.parts.is_empty() {
            return;
        }
        let has_times = (inference.parts.len() > 1 || inference.unexplained_share > 0.0)
            && inference
                .parts
                .iter()
                .flat_map(|part| &part.spans)
                .any(|it| it.first.timestamp.is_some());
        let mut columns = vec![
            TableColumn::text("rule"),
            TableColumn::number("records"),
            TableColumn::number(if inference.are_shares_sampled {
                "share of sample"
            } else {
                "share"
            }),
        ];
        if has_times {
            columns.push(TableColumn::text("when"));
        }
        columns.push(TableColumn::text("clients"));
        let (mut rows, mut hidden, mut last) = (Vec::new(), 0, "");
        for part in &inference.parts {
            let candidates = shown(part, self.names_all);
            hidden += part.candidates.len() - candidates.len();
            for (i, candidate) in candidates.into_iter().enumerate() {
                let of_part = |text: String| if i == 0 { text } else { String::new() };
                let mut row = vec![
                    rule_of(candidate.rule, part, inference),
                    of_part(part.records.to_string()),
                    of_part(percent(part.share)),
                ];
                if has_times {
                    row.push(of_part(self.when(part.since, part.until)));
                }
                // A rule under two counts has the same clients.
                let before = std::mem::replace(&mut last, candidate.rule.name());
                row.push(match before == last {
                    true => String::new(),
                    false => few_clients(candidate.rule),
                });
                rows.push(Row::Cells(row));
            }
        }
        if inference.unexplained_share > 0.0 {
            let explained: u64 = inference.parts.iter().map(|part| part.records).sum();
            let all = explained as f64 / (1.0 - inference.unexplained_share);
            let rest = (all - explained as f64).round().to_string();
            let unexplained = inference.unexplained;
            let who = (unexplained.partition.map(|on| format!("always partition {on}")))
                .or(unexplained.are_heartbeats.then(|| "every partition".into()))
                .or(unexplained.probable_rule.map(|rule| format!("probably {}", rule.name())));
            let mut row =
                vec![who.unwrap_or(NO_RULE.into()), rest, percent(inference.unexplained_share)];
            let times = unexplained
                .activity
                .map(|it| it.period)
                .zip(inference.period())
                .filter(|_| has_times);
            row.extend(times.map(|(own, all)| self.when(own.since_in(all), own.until_in(all))));
            row.resize(columns.len(), String::new());
            rows.push(Row::Cells(row));
        }
        report.put(Block::Table(Table { columns, rows }));
        if hidden > 0 {
            report.paragraph(format!(
                "{hidden} more would fit, of retired clients and hand-made ones: --all"
            ));
        }
        if self.names_all {
            every_client(report, inference);
        }
    }

    /// Names the clients that put all null keys, or all empty keys, on the partition where they are.
    pub(crate) fn why_skewed(&self) -> impl Iterator<Item = (&'static str, String)> {
        let n = self.inference.count;
        let null = self.health.null_keys_on.and_then(|on| null_keys_on(on, n, |_| true));
        let empty = self.health.empty_keys_on.map(|on| empty_keys_on(on, n));
        null.into_iter().chain(empty).flatten()
    }

    /// Tells why records without a key, or with an empty one, are all on one partition.
    fn why_on_one(&self, report: &mut Report) {
        let RecordCounts { records, null_key_records, empty_key_records, .. } = self.records;
        let partition = self.per_partition.iter().position(|here| *here == records);
        let partition = partition.and_then(|partition| u32::try_from(partition).ok());
        let Some(partition) =
            partition.filter(|_| records >= MANY_RECORDS && self.inference.count.get() > 1)
        else {
            return;
        };
        let why = if null_key_records == records {
            null_keys_on(partition, self.inference.count, |_| true)
        } else if empty_key_records == records {
            Some(empty_keys_on(partition, self.inference.count))
        } else {
            None
        };
        let found = ("found", format!("all {records} records are on partition {partition}"));
        report.facts(std::iter::once(found).chain(why.into_iter().flatten()));
    }

    fn next(&self, report: &mut Report) {
        let inference = &self.inference;
        if !self.two_encodings.is_empty() {
            report.next("a key in both forms", "split-keys");
        }
        if self.keeps_source_partitions {
            return;
        }
        if inference.split_keys > 0 {
            report.next("which keys are on more than one partition", "split-keys");
        }
        if inference.own_formula().is_some() {
            report.next(WITHOUT_A_NAME, "split-keys");
        }
        let mut counts = inference.counts();
        counts.push(inference.count.get());
        counts.dedup();
        // With both counts allowed, the records of a producer that kept the old one would pass.
        let is_stale = inference.stale_part().is_some() || inference.is_growth_doubtful;
        let is_history = !is_stale && counts.len() > 1;
        let is_one = inference.partitioners().len() < 2 && inference.unexplained_share == 0.0;
        if let Some(by) = self.partitioner.filter(|_| is_history && is_one) {
            report.next(
                "to check records with each partition count that the topic had",
                format!(
                    "verify -P {} --history {}",
                    quoted(by),
                    history_argument(&counts, inference)
                ),
            );
        }
        if is_one && !is_stale || inference.unexplained.are_heartbeats && !self.advice.has_steps() {
            return;
        }
        let is_sought = inference.labels.is_empty() && !inference.parts.is_empty();
        if let Some(header) = self.header_of_a_service().filter(|_| is_sought) {
            report.next(
                "which service it is, by a header of its records",
                format!("identify --by header:{}", quoted(header)),
            );
        }
        let is_advised = self.partitioner == Some(defaults::PARTITIONER)
            && (self.advice.has_steps() || !self.advice.fixes.is_empty());
        let is_plain = inference.kafkas_form().is_none() && inference.key_part_rule().is_none();
        if !is_advised && inference.verdict == Verdict::Mixture && is_plain {
            report.next(
                "if it is joined with a topic that Java wrote: the steps to match Java",
                "verify -P java",
            );
        }
    }

    /// Since when a part wrote, as far as that was read.
    fn when(&self, since: Option<i64>, until: Option<i64>) -> String {
        match (since, until) {
            (None, None) if self.has_no_start => "all this time".into(),
            (None, None) => "from the start".into(),
            (None, until) => format!("until {}", time(until)),
            (since, None) => format!("since {}", time(since)),
            (since, until) if since == until => format!("at {}", time(since)),
            (since, until) => format!("{} to {}", time(since), time(until)),
        }
    }

    /// The header that probably names the service that wrote a record.
    fn header_of_a_service(&self) -> Option<&String> {
        let says_so = |name: &&String| {
            let name = name.to_lowercase();
            ["service", "app", "producer", "source", "origin"].iter().any(|it| name.contains(it))
        };
        self.headers.iter().find(says_so).or(self.headers.first())
    }

    fn totals(&self, report: &mut Report) {
        let RecordCounts { records, null_key_records, empty_key_records, sampled } = self.records;
        let inference = &self.inference;
        report.heading("Totals");
        let sample = if sampled { " (a sample, each key with all its records)" } else { "" };
        let left_out = match empty_key_records {
            0 => "",
            _ => ", left out: clients that agree on all other keys differ over it",
        };
        let mut facts = vec![
            ("records", records.to_string()),
            ("partitions", inference.count.get().to_string()),
            ("partitioner", self.partitioner.unwrap_or("not known").into()),
            ("keys", format!("{}{sample}", inference.keys)),
            ("split keys", inference.split_keys.to_string()),
            ("no key", format!("{null_key_records} records")),
            ("empty key", format!("{empty_key_records} records{left_out}")),
        ];
        if !inference.parts.is_empty() {
            facts.push(("chance of coincidence", one_in(inference.chance)));
        }
        let facts = facts.into_iter().map(|(name, value)| (name.into(), value));
        report.put(Block::Facts(facts.collect()));
    }
}

/// Whether one partitioner wrote the whole topic, and is not the same as Java's for these keys.
fn puts_keys_elsewhere_than_java(inference: &Inference) -> bool {
    let java = Partitioner::named("java").ok().and_then(Partitioner::rule).map(Rule::name);
    let is_javas = |candidate: &CandidateRule| {
        let same = candidate.same_here.iter().map(|same| same.rule.name());
        same.chain([candidate.rule.name()]).any(|rule| Some(rule) == java)
    };
    let is_told = matches!(inference.verdict, Verdict::One | Verdict::Several);
    is_told && !inference.parts.iter().flat_map(|part| &part.candidates).any(is_javas)
}

/// The candidates that people run today, or all where there is no such one.
fn shown(part: &Part, all: bool) -> Vec<&CandidateRule> {
    let is_current =
        |candidate: &&CandidateRule| candidate.usage().is_some_and(|usage| usage <= Usage::Setting);
    let current: Vec<&CandidateRule> = part.candidates.iter().filter(is_current).collect();
    if all || current.is_empty() { part.candidates.iter().collect() } else { current }
}

/// A rule, and what is unusual about how it was used.
fn rule_of(rule: &Rule, part: &Part, inference: &Inference) -> String {
    let bytes = match part.form {
        HashedForm::Itself => String::new(),
        form => format!(" of {}", form.words()),
    };
    let count = match part.count == inference.count {
        true => String::new(),
        false => format!(", {} partitions", part.count.get()),
    };
    format!("{}{bytes}{count}", rule.name())
}

fn name(part: &Part, inference: &Inference) -> String {
    part.candidates.first().map(|first| rule_of(first.rule, part, inference)).unwrap_or_default()
}

/// The commonest clients of a rule, and how many there are besides.
fn few_clients(rule: &'static Rule) -> String {
    const FEW: usize = 2;
    let names = names(rule);
    let few = names.iter().take(FEW).copied().collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(FEW) {
        0 if rule.key_part().is_some() => format!("any with {}", rule_name(rule)),
        0 => few,
        more => format!("{few} and {more} more"),
    }
}

/// Who has each rule, and which rules are the same here.
fn clients(report: &mut Report, inference: &Inference) {
    let mut facts: Vec<(String, String)> = Vec::new();
    let candidates = inference
        .parts
        .iter()
        .flat_map(|part| part.candidates.iter().map(|it| (it, part.count.get())));
    for (candidate, n) in candidates {
        let rule = candidate.rule.name();
        if facts.iter().any(|(told, _)| told == rule) {
            continue;
        }
        let how = match candidate.usage() {
            None if candidate.rule.key_part().is_some() => "a drop-in, or code of your own",
            None => "no known client",
            Some(Usage::Default) => "default of ",
            Some(Usage::Setting) => "a setting of ",
            Some(Usage::Retired) => "formerly of ",
            Some(_) => "hand-made: ",
        };
        let same = candidate.same_here.iter().filter_map(|same| {
            let other = rule_name(same.rule);
            let is_run = usage_of(same.rule).is_some_and(|usage| usage != Usage::Port);
            is_run.then(|| match same.part_at {
                Some(at) => {
                    format!("; same as {other} with {n} partitions, they differ with {}", at.get())
                }
                None => format!("; same as {other} for keys like these"),
            })
        });
        let text = format!("{how}{}{}", names(candidate.rule).join(", "), same.collect::<String>());
        facts.push((rule.into(), text));
    }
    if !facts.is_empty() {
        report.heading("Clients");
        report.put(Block::Facts(facts));
    }
}

/// Every client with its versions, and every rule that is the same here.
fn every_client(report: &mut Report, inference: &Inference) {
    let mut told: Vec<&str> = Vec::new();
    for candidate in inference.parts.iter().flat_map(|part| &part.candidates) {
        let rule = candidate.rule.name();
        if told.contains(&rule) {
            continue;
        }
        told.push(rule);
        let clients = clients_of(candidate.rule);
        let clients = clients.iter().map(|client| format!("{}: {client}", client.usage.name()));
        let same = candidate.same_here.iter().map(|same| match same.part_at {
            Some(at) => format!("same here: {}, differs with {}", same.rule.name(), at.get()),
            None => format!("same for keys like these: {}", same.rule.name()),
        });
        report.list(rule, clients.chain(same).collect());
    }
}

fn deciding_keys(report: &mut Report, inference: &Inference) {
    if inference.deciding_keys.is_empty() {
        return;
    }
    report.heading("Keys that decide: send them with the producer, and see where they go");
    let rows = inference.deciding_keys.iter().flat_map(|deciding| {
        let mut at: Vec<(u32, Vec<&str>)> = Vec::new();
        for (rule, partition) in &deciding.partitions {
            match at.iter_mut().find(|(on, _)| on == partition) {
                Some((_, rules)) => rules.push(rule.name()),
                None => at.push((*partition, vec![rule.name()])),
            }
        }
        let places =
            at.into_iter().map(|(on, rules)| Row::Cells(vec![on.to_string(), rules.join(", ")]));
        std::iter::once(Row::Of(deciding.key.clone())).chain(places.collect::<Vec<_>>())
    });
    let columns = vec![TableColumn::number("partition"), TableColumn::text("then it is")];
    report.put(Block::Table(Table { columns, rows: rows.collect() }));
}

/// What each hour or service wrote; of many those with the most records, in their order.
fn labels(report: &mut Report, inference: &Inference) {
    if inference.labels.values().all(|records| *records == 0) || inference.parts.is_empty() {
        return;
    }
    report.heading("Who wrote what");
    let parts = inference.parts.iter().map(|part| name(part, inference));
    let parts: Vec<String> = parts.chain([NO_RULE.into()]).collect();
    let mut labels: Vec<(&String, u64)> =
        inference.labels.iter().map(|(label, records)| (label, *records)).collect();
    labels.sort_by_key(|(_, records)| std::cmp::Reverse(*records));
    labels.truncate(MOST_LABELS);
    labels.sort_unstable();
    let rows = labels.into_iter().map(|(label, records)| {
        let of_parts =
            inference.parts.iter().map(|part| part.labels.get(label).copied().unwrap_or(0));
        let mut amounts: Vec<u64> = of_parts.collect();
        amounts.push(records.saturating_sub(amounts.iter().sum()));
        (shortened(label.clone()), amounts)
    });
    report.put(Block::Stacks(Stacks { parts, rows: rows.collect() }));
    report.left_out(inference.labels.len(), MOST_LABELS, "labels");
}

/// Where a partition count changed.
fn changes(report: &mut Report, inference: &Inference) {
    for change in &inference.changes {
        let (from, to) = (change.from.get(), change.to.get());
        report.heading(format!("From {from} to {to} partitions"));
        if change.bounds.is_empty() {
            report.paragraph("The input has no offsets, which would tell since when.");
            continue;
        }
        report.paragraph(
            "As far as records tell. A producer keeps a count until it asks for the topic's \
             metadata again.",
        );
        let rows = change.bounds.iter().take(MOST_PARTITIONS).flat_map(|bound| {
            let of = [
                (format!("last with {from}"), bound.last_before),
                (format!("first with {to}"), bound.first_after),
            ];
            of.into_iter().filter_map(|(of, position)| {
                let [offset, at] = place(&position?);
                Some(Row::Cells(vec![bound.partition.to_string(), of, offset, at]))
            })
        });
        report.put(Block::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::text("record"),
                TableColumn::number("offset"),
                TableColumn::text("at"),
            ],
            rows: rows.collect(),
        }));
        report.left_out(change.bounds.len(), MOST_PARTITIONS, "partitions");
    }
}

/// Where in the log those records are that only one part explains.
fn spans(report: &mut Report, inference: &Inference) {
    for part in inference.parts.iter().filter(|part| !part.spans.is_empty()) {
        report.heading(format!("First and last records of {}", name(part, inference)));
        let rows = part.spans.iter().take(MOST_PARTITIONS).map(|span| {
            let ([first, since], [last, until]) = (place(&span.first), place(&span.last));
            Row::Cells(vec![span.partition.to_string(), first, since, last, until])
        });
        report.put(Block::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::number("first offset"),
                TableColumn::text("at"),
                TableColumn::number("last offset"),
                TableColumn::text("at"),
            ],
            rows: rows.collect(),
        }));
        report.left_out(part.spans.len(), MOST_PARTITIONS, "partitions");
    }
}

fn place(position: &LogPosition) -> [String; 2] {
    [number(position.offset), time(position.timestamp)]
}
