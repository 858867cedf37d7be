//! Tells the answer of `identify`.

use copartition::{Partitioner, Rule, Usage};

use super::summary::one_in;
use super::{Identified, RecordCounts};
use crate::advice::{describe_notices, format_history_argument};
use crate::answer::{AnalysisResult, CsvTable, RowSink};
use crate::clients::{
    clients_using, common_client_names, explain_constant_partition, explain_empty_key_skew,
    explain_null_key_skew, rule_usage,
};
use crate::defaults;
use crate::health::{CheckCommand, DeadLetterTopic, FindingKind, MIN_RECORDS_FOR_SKEW};
use crate::inference::{
    CandidateRule, Inference, LogPosition, Part, UNNAMED_FORMULA_HINT, Upgrade, Verdict,
    describe_possible_key_part, describe_rule,
};
use crate::key::HashedForm;
use crate::report::{
    MAX_SHOWN_PARTITIONS, Report, ReportBlock, Severity, StackedBarChart, Table, TableColumn,
    TableRow, add_partition_chart, format_optional_number, format_percent, format_time,
    shell_quote, truncate_for_display,
};
use crate::status::Status;

/// More hours or services are read in JSON.
const MOST_LABELS: usize = 48;

/// Asks whether the given partition count is right, where all records fit another one.
pub(crate) fn partition_count_hint(given: u32, fits: u32, topic: &str) -> String {
    format!("does {topic} have {given} partitions? If it has {fits}, all is well: use -n {fits}")
}

const NO_RULE: &str = "no known partitioner";

impl AnalysisResult for Identified {
    fn status(&self) -> Status {
        self.health.status(CheckCommand::Identify)
    }

    fn to_report(&self, name: &str, _most: usize) -> Report {
        let (inference, health) = (&self.inference, &self.health);
        let is_by_a_tool = inference.may_hash_hidden_input()
            || inference.tool.as_ref().is_some_and(|tool| tool.partitioner.is_some());
        let is_notable = self.is_growth_harmless()
            || health.has_finding(FindingKind::KeysStopped)
            || health.has_finding(FindingKind::KeysGainedPrefix)
            || health.null_key_partition.or(health.empty_key_partition).is_some();
        let mood = Severity::from_status(self.status(), is_notable);
        let title = format!("Which partitioner wrote {name}");
        let mut report = Report::new(title, self.headline(), mood).with_subject(name);
        let is_plain = mood == Severity::Ok && !self.names_all;
        if health.dominant_key.is_some() {
            let check = "is this key meant? It may be a template that was not filled in, or a missing value as text";
            report.add_facts([("check", check.into())]);
        }
        if !is_plain {
            self.parts(&mut report);
        }
        match inference.verdict {
            _ if health.dead_letter_topic.is_some() => {
                report.add_facts(health.dead_letter_topic.map(DeadLetterTopic::to_fact));
            }
            _ if is_by_a_tool || self.advice.has_steps() => {}
            _ if inference.tool.is_some() => {
                report.add_facts(inference.tool.iter().filter_map(|tool| Some(("fix", tool.setting_hint()?))));
            }
            Verdict::None if inference.possible_key_part_rule.is_some() => {
                let possibility = inference.possible_key_part_rule.map(describe_possible_key_part);
                report.add_facts(possibility.map(|text| ("perhaps", text)));
            }
            Verdict::None => report.add_facts([(
                "perhaps",
                "explicit partitions, Flink's fixed partitions, a partitioner of the producer's own, a \
                 hash of something else than the key, other key bytes or another seed"
                    .into(),
            )]),
            Verdict::ByHand => {
                let effect = "a producer without this code puts the same key on another partition";
                report.add_facts([("effect", effect.into())]);
            }
            Verdict::KeysIgnored | Verdict::RoundRobin => report.add_facts([(
                "fix",
                "if the order of a key's records matters, set a partitioner that uses the key: copartition \
                 settings CLIENT --like java"
                    .into(),
            )]),
            Verdict::Constant => report.add_facts(explain_constant_partition(inference.only_partition.unwrap_or(0))),
            Verdict::NoKeys => self.why_on_one(&mut report),
            Verdict::OtherCount => {
                let asked = inference.components.first().filter(|_| !self.is_count_known).map(|part| {
                    ("check", partition_count_hint(inference.partition_count.get(), part.partition_count.get(), "the topic"))
                });
                let effect = "none in a mirror that keeps the partitions of its source. But if partitions were \
                              added, the next record of a key may go to another partition than those before";
                report.add_facts(asked.into_iter().chain([("effect", effect.into())]));
                if let Some(by) = self.partitioner.filter(|_| health.has_finding(FindingKind::GrownAndIdle)) {
                    report.add_next_step("if partitions were added: the steps that move the old records", format!("verify -P {}", shell_quote(by)));
                }
            }
            _ => {}
        }
        if let Some(like) = inference.key_part_rule().map(describe_rule) {
            report.add_facts([("note", format!(
                "{like} hashes a part of each key, to keep related keys together. Every producer needs it: \
                 copartition settings CLIENT --like {like}"
            ))]);
            if inference.verdict == Verdict::One {
                report.add_next_step("to check new records", format!("verify -P {like}"));
            }
        } else if puts_keys_elsewhere_than_java(inference) && inference.internal_form().is_none() {
            report.add_facts([(
                "note",
                "Java puts these keys on other partitions. That matters if the topic is joined with one \
                 that Java wrote"
                    .into(),
            )]);
            report.add_next_step("if it is joined with another topic", "compare OTHER");
        }
        report.add_facts(inference.upgrade.as_ref().map(Upgrade::to_fact));
        report.add_facts(health.key_forms.to_facts());
        report.add_facts(describe_notices(inference, health));
        report.add_facts(self.skew_facts());
        labels(&mut report, inference);
        self.advice.add_to_report(health, "identify", &mut report);
        for fix in self.advice.fixes.iter().filter(|_| !self.advice.has_steps()) {
            report.add_block(ReportBlock::Facts(fix.to_facts()));
        }
        deciding_keys(&mut report, inference);
        if self.tells_places {
            changes(&mut report, inference);
            spans(&mut report, inference);
        }
        self.next(&mut report);
        report.start_details();
        if is_plain {
            self.parts(&mut report);
        }
        clients(&mut report, inference);
        if !self.tells_places {
            changes(&mut report, inference);
            if inference.components.len() > 1 {
                spans(&mut report, inference);
            }
        }
        report.add_heading("Records");
        add_partition_chart(
            &mut report,
            &self.per_partition,
            inference.partition_count.get().into(),
        );
        self.totals(&mut report);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for part in &self.inference.components {
            rows.write_row("part", part)?;
        }
        for fix in &self.identification.fixes {
            rows.write_row("fix", fix)?;
        }
        for change in &self.inference.count_changes {
            rows.write_row("change", change)?;
        }
        for key in &self.inference.distinguishing_keys {
            rows.write_row("deciding_key", key)?;
        }
        // The lists are the rows before.
        let mut total = serde_json::to_value(self).unwrap_or_default();
        if let Some(members) = total.as_object_mut() {
            members.retain(|name, value| name != "schema" && !value.is_array());
        }
        rows.write_row("total", &total)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let inference = &self.inference;
        let verdict = inference.verdict.name();
        let candidates = inference.components.iter().flat_map(move |part| {
            part.candidates.iter().map(move |candidate| {
                let clients = clients_using(candidate.rule);
                let mut names: Vec<&str> = clients.iter().map(|client| client.name).collect();
                names.dedup();
                vec![
                    verdict.into(),
                    candidate.rule.name().into(),
                    candidate.usage().map_or("", |usage| usage.name()).into(),
                    names.join(" "),
                    part.partition_count.get().to_string(),
                    part.hashed_form.name().into(),
                    part.records.to_string(),
                    part.share.to_string(),
                ]
            })
        });
        let nothing = inference.components.is_empty().then(|| {
            let n = inference.partition_count.get().to_string();
            [verdict, "", "", "", &n, "", "", ""].map(String::from).into()
        });
        let header =
            ["verdict", "rule", "usage", "clients", "partitions", "hashed", "records", "share"];
        CsvTable::new(header, candidates.chain(nothing))
    }
}

impl Identified {
    /// Returns the answer in one sentence.
    pub(crate) fn headline(&self) -> String {
        let health = &self.health;
        let mut told = health
            .dead_letter_topic
            .map_or_else(|| self.identification.sentence.clone(), DeadLetterTopic::describe);
        if let Some(key) = &health.dominant_key {
            let text = self.shown.map(|shown| {
                format!(", {}", truncate_for_display(shown.format_key(Some(&key.bytes))))
            });
            told = format!(
                "{} of {} records have the same key{}; {told}",
                key.records,
                self.record_counts.records,
                text.unwrap_or_default()
            );
        }
        if self.is_growth_harmless() {
            told += "; no key has two records, so none is split";
        }
        told += &health.key_forms.headline_suffix();
        if let Some(found) = health.finding(FindingKind::KeysStopped) {
            told += &format!("; no record has had a key since {}", format_time(found.since));
        }
        if let Some(found) = health.finding(FindingKind::KeysGainedPrefix) {
            let since = format_time(found.since);
            told += &format!(
                "; the keys gained a prefix at {since} (ids with and without it: {})",
                found.keys
            );
        }
        let RecordCounts { null_key_records, empty_key_records, .. } = self.record_counts;
        for (partition, records, which) in [
            (health.null_key_partition, null_key_records, "without a key"),
            (health.empty_key_partition, empty_key_records, "with an empty key"),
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
            && kinds.into_iter().any(|kind| self.health.has_finding(kind))
    }

    /// A row for each rule that explains a part, with its clients.
    fn parts(&self, report: &mut Report) {
        let inference = &self.inference;
        if inference.components.is_empty() {
            return;
        }
        let has_times = (inference.components.len() > 1 || inference.unexplained_share > 0.0)
            && inference
                .components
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
        for part in &inference.components {
            let candidates = shown(part, self.names_all);
            hidden += part.candidates.len() - candidates.len();
            for (i, candidate) in candidates.into_iter().enumerate() {
                let of_part = |text: String| if i == 0 { text } else { String::new() };
                let mut row = vec![
                    rule_of(candidate.rule, part, inference),
                    of_part(part.records.to_string()),
                    of_part(format_percent(part.share)),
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
                rows.push(TableRow::Cells(row));
            }
        }
        if inference.unexplained_share > 0.0 {
            let explained: u64 = inference.components.iter().map(|part| part.records).sum();
            let all = explained as f64 / (1.0 - inference.unexplained_share);
            let rest = (all - explained as f64).round().to_string();
            let unexplained = inference.residual;
            let who = (unexplained.only_partition.map(|on| format!("always partition {on}")))
                .or(unexplained.are_heartbeats.then(|| "every partition".into()))
                .or(unexplained.probable_rule.map(|rule| format!("probably {}", rule.name())));
            let mut row = vec![
                who.unwrap_or(NO_RULE.into()),
                rest,
                format_percent(inference.unexplained_share),
            ];
            let times = unexplained
                .activity
                .map(|it| it.period)
                .zip(inference.period())
                .filter(|_| has_times);
            row.extend(times.map(|(own, all)| {
                self.when(own.late_start_within(all), own.early_end_within(all))
            }));
            row.resize(columns.len(), String::new());
            rows.push(TableRow::Cells(row));
        }
        report.add_block(ReportBlock::Table(Table { columns, rows }));
        if hidden > 0 {
            report.add_paragraph(format!(
                "{hidden} more would fit, of retired clients and hand-made ones: --all"
            ));
        }
        if self.names_all {
            every_client(report, inference);
        }
    }

    /// Names the clients that put all null keys, or all empty keys, on the partition where they are.
    pub(crate) fn skew_facts(&self) -> impl Iterator<Item = (&'static str, String)> {
        let n = self.inference.partition_count;
        let null =
            self.health.null_key_partition.and_then(|on| explain_null_key_skew(on, n, |_| true));
        let empty = self.health.empty_key_partition.map(|on| explain_empty_key_skew(on, n));
        null.into_iter().chain(empty).flatten()
    }

    /// Tells why records without a key, or with an empty one, are all on one partition.
    fn why_on_one(&self, report: &mut Report) {
        let RecordCounts { records, null_key_records, empty_key_records, .. } = self.record_counts;
        let partition = self.per_partition.iter().position(|here| *here == records);
        let partition = partition.and_then(|partition| u32::try_from(partition).ok());
        let Some(partition) = partition.filter(|_| {
            records >= MIN_RECORDS_FOR_SKEW && self.inference.partition_count.get() > 1
        }) else {
            return;
        };
        let why = if null_key_records == records {
            explain_null_key_skew(partition, self.inference.partition_count, |_| true)
        } else if empty_key_records == records {
            Some(explain_empty_key_skew(partition, self.inference.partition_count))
        } else {
            None
        };
        let found = ("found", format!("all {records} records are on partition {partition}"));
        report.add_facts(std::iter::once(found).chain(why.into_iter().flatten()));
    }

    fn next(&self, report: &mut Report) {
        let inference = &self.inference;
        if !self.two_encodings.is_empty() {
            report.add_next_step("a key in both forms", "split-keys");
        }
        if self.keeps_source_partitions {
            return;
        }
        if inference.split_key_count > 0 {
            report.add_next_step("which keys are on more than one partition", "split-keys");
        }
        if inference.sole_custom_formula().is_some() {
            report.add_next_step(UNNAMED_FORMULA_HINT, "split-keys");
        }
        let mut counts = inference.partition_counts();
        counts.push(inference.partition_count.get());
        counts.dedup();
        // With both counts allowed, the records of a producer that kept the old one would pass.
        let is_stale = inference.stale_component().is_some() || inference.is_growth_ambiguous;
        let is_history = !is_stale && counts.len() > 1;
        let is_one =
            inference.components_by_partitioner().len() < 2 && inference.unexplained_share == 0.0;
        if let Some(by) = self.partitioner.filter(|_| is_history && is_one) {
            report.add_next_step(
                "to check records with each partition count that the topic had",
                format!(
                    "verify -P {} --history {}",
                    shell_quote(by),
                    format_history_argument(&counts, inference)
                ),
            );
        }
        if is_one && !is_stale || inference.residual.are_heartbeats && !self.advice.has_steps() {
            return;
        }
        let is_sought = inference.records_by_label.is_empty() && !inference.components.is_empty();
        if let Some(header) = self.header_of_a_service().filter(|_| is_sought) {
            report.add_next_step(
                "which service it is, by a header of its records",
                format!("identify --by header:{}", shell_quote(header)),
            );
        }
        let is_advised = self.partitioner == Some(defaults::PARTITIONER)
            && (self.advice.has_steps() || !self.advice.fixes.is_empty());
        let is_plain = inference.internal_form().is_none() && inference.key_part_rule().is_none();
        if !is_advised && inference.verdict == Verdict::Mixture && is_plain {
            report.add_next_step(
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
            (None, until) => format!("until {}", format_time(until)),
            (since, None) => format!("since {}", format_time(since)),
            (since, until) if since == until => format!("at {}", format_time(since)),
            (since, until) => format!("{} to {}", format_time(since), format_time(until)),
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
        let RecordCounts { records, null_key_records, empty_key_records, sampled } =
            self.record_counts;
        let inference = &self.inference;
        report.add_heading("Totals");
        let sample = if sampled { " (a sample, each key with all its records)" } else { "" };
        let left_out = match empty_key_records {
            0 => "",
            _ => ", left out: clients that agree on all other keys differ over it",
        };
        let mut facts = vec![
            ("records", records.to_string()),
            ("partitions", inference.partition_count.get().to_string()),
            ("partitioner", self.partitioner.unwrap_or("not known").into()),
            ("keys", format!("{}{sample}", inference.key_count)),
            ("split keys", inference.split_key_count.to_string()),
            ("no key", format!("{null_key_records} records")),
            ("empty key", format!("{empty_key_records} records{left_out}")),
        ];
        if !inference.components.is_empty() {
            facts.push(("chance of coincidence", one_in(inference.p_value)));
        }
        let facts = facts.into_iter().map(|(name, value)| (name.into(), value));
        report.add_block(ReportBlock::Facts(facts.collect()));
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
    is_told && !inference.components.iter().flat_map(|part| &part.candidates).any(is_javas)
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
    let bytes = match part.hashed_form {
        HashedForm::WholeKey => String::new(),
        form => format!(" of {}", form.description()),
    };
    let count = match part.partition_count == inference.partition_count {
        true => String::new(),
        false => format!(", {} partitions", part.partition_count.get()),
    };
    format!("{}{bytes}{count}", rule.name())
}

fn name(part: &Part, inference: &Inference) -> String {
    part.candidates.first().map(|first| rule_of(first.rule, part, inference)).unwrap_or_default()
}

/// The commonest clients of a rule, and how many there are besides.
fn few_clients(rule: &'static Rule) -> String {
    const FEW: usize = 2;
    let names = common_client_names(rule);
    let few = names.iter().take(FEW).copied().collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(FEW) {
        0 if rule.key_part().is_some() => format!("any with {}", describe_rule(rule)),
        0 => few,
        more => format!("{few} and {more} more"),
    }
}

/// Who has each rule, and which rules are the same here.
fn clients(report: &mut Report, inference: &Inference) {
    let mut facts: Vec<(String, String)> = Vec::new();
    let candidates = inference
        .components
        .iter()
        .flat_map(|part| part.candidates.iter().map(|it| (it, part.partition_count.get())));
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
            let other = describe_rule(same.rule);
            let is_run = rule_usage(same.rule).is_some_and(|usage| usage != Usage::Port);
            is_run.then(|| match same.part_at {
                Some(at) => {
                    format!("; same as {other} with {n} partitions, they differ with {}", at.get())
                }
                None => format!("; same as {other} for keys like these"),
            })
        });
        let text = format!(
            "{how}{}{}",
            common_client_names(candidate.rule).join(", "),
            same.collect::<String>()
        );
        facts.push((rule.into(), text));
    }
    if !facts.is_empty() {
        report.add_heading("Clients");
        report.add_block(ReportBlock::Facts(facts));
    }
}

/// Every client with its versions, and every rule that is the same here.
fn every_client(report: &mut Report, inference: &Inference) {
    let mut told: Vec<&str> = Vec::new();
    for candidate in inference.components.iter().flat_map(|part| &part.candidates) {
        let rule = candidate.rule.name();
        if told.contains(&rule) {
            continue;
        }
        told.push(rule);
        let clients = clients_using(candidate.rule);
        let clients = clients.iter().map(|client| format!("{}: {client}", client.usage.name()));
        let same = candidate.same_here.iter().map(|same| match same.part_at {
            Some(at) => format!("same here: {}, differs with {}", same.rule.name(), at.get()),
            None => format!("same for keys like these: {}", same.rule.name()),
        });
        report.add_list(rule, clients.chain(same).collect());
    }
}

fn deciding_keys(report: &mut Report, inference: &Inference) {
    if inference.distinguishing_keys.is_empty() {
        return;
    }
    report.add_heading("Keys that decide: send them with the producer, and see where they go");
    let rows = inference.distinguishing_keys.iter().flat_map(|deciding| {
        let mut at: Vec<(u32, Vec<&str>)> = Vec::new();
        for (rule, partition) in &deciding.partitions {
            match at.iter_mut().find(|(on, _)| on == partition) {
                Some((_, rules)) => rules.push(rule.name()),
                None => at.push((*partition, vec![rule.name()])),
            }
        }
        let places = at
            .into_iter()
            .map(|(on, rules)| TableRow::Cells(vec![on.to_string(), rules.join(", ")]));
        std::iter::once(TableRow::KeyHeading(deciding.key.clone()))
            .chain(places.collect::<Vec<_>>())
    });
    let columns = vec![TableColumn::number("partition"), TableColumn::text("then it is")];
    report.add_block(ReportBlock::Table(Table { columns, rows: rows.collect() }));
}

/// What each hour or service wrote; of many those with the most records, in their order.
fn labels(report: &mut Report, inference: &Inference) {
    if inference.records_by_label.values().all(|records| *records == 0)
        || inference.components.is_empty()
    {
        return;
    }
    report.add_heading("Who wrote what");
    let parts = inference.components.iter().map(|part| name(part, inference));
    let parts: Vec<String> = parts.chain([NO_RULE.into()]).collect();
    let mut labels: Vec<(&String, u64)> =
        inference.records_by_label.iter().map(|(label, records)| (label, *records)).collect();
    labels.sort_by_key(|(_, records)| std::cmp::Reverse(*records));
    labels.truncate(MOST_LABELS);
    labels.sort_unstable();
    let rows = labels.into_iter().map(|(label, records)| {
        let of_parts =
            inference.components.iter().map(|part| part.labels.get(label).copied().unwrap_or(0));
        let mut amounts: Vec<u64> = of_parts.collect();
        amounts.push(records.saturating_sub(amounts.iter().sum()));
        (truncate_for_display(label.clone()), amounts)
    });
    report.add_block(ReportBlock::StackedBarChart(StackedBarChart {
        series: parts,
        rows: rows.collect(),
    }));
    report.add_omitted_count(inference.records_by_label.len(), MOST_LABELS, "labels");
}

/// Where a partition count changed.
fn changes(report: &mut Report, inference: &Inference) {
    for change in &inference.count_changes {
        let (from, to) = (change.from.get(), change.to.get());
        report.add_heading(format!("From {from} to {to} partitions"));
        if change.bounds.is_empty() {
            report.add_paragraph("The input has no offsets, which would tell since when.");
            continue;
        }
        report.add_paragraph(
            "As far as records tell. A producer keeps a count until it asks for the topic's \
             metadata again.",
        );
        let rows = change.bounds.iter().take(MAX_SHOWN_PARTITIONS).flat_map(|bound| {
            let of = [
                (format!("last with {from}"), bound.last_before),
                (format!("first with {to}"), bound.first_after),
            ];
            of.into_iter().filter_map(|(of, position)| {
                let [offset, at] = place(&position?);
                Some(TableRow::Cells(vec![bound.partition.to_string(), of, offset, at]))
            })
        });
        report.add_block(ReportBlock::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::text("record"),
                TableColumn::number("offset"),
                TableColumn::text("at"),
            ],
            rows: rows.collect(),
        }));
        report.add_omitted_count(change.bounds.len(), MAX_SHOWN_PARTITIONS, "partitions");
    }
}

/// Where in the log those records are that only one part explains.
fn spans(report: &mut Report, inference: &Inference) {
    for part in inference.components.iter().filter(|part| !part.spans.is_empty()) {
        report.add_heading(format!("First and last records of {}", name(part, inference)));
        let rows = part.spans.iter().take(MAX_SHOWN_PARTITIONS).map(|span| {
            let ([first, since], [last, until]) = (place(&span.first), place(&span.last));
            TableRow::Cells(vec![span.partition.to_string(), first, since, last, until])
        });
        report.add_block(ReportBlock::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::number("first offset"),
                TableColumn::text("at"),
                TableColumn::number("last offset"),
                TableColumn::text("at"),
            ],
            rows: rows.collect(),
        }));
        report.add_omitted_count(part.spans.len(), MAX_SHOWN_PARTITIONS, "partitions");
    }
}

fn place(position: &LogPosition) -> [String; 2] {
    [format_optional_number(position.offset), format_time(position.timestamp)]
}
