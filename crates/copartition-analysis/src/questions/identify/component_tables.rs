//! The tables and lists of the `identify` report that need only the inference. They describe the
//! [components](crate#glossary) and the residual. `report` decides which tables appear, and in
//! which order.
//!
//! A component's *candidates* are the rules that fit it. A rule's `Usage` says whether it is a
//! current client's default or setting, is retired, or is a hand-written reimplementation (`Port`).

use std::cmp::Reverse;

use copartition::{Rule, Usage};

use crate::clients::{clients_using, common_client_names, rule_usage};
use crate::inference::{Inference, LogPosition, Part, describe_rule};
use crate::key::HashedForm;
use crate::report::{
    MAX_SHOWN_PARTITIONS, Report, ReportBlock, StackedBarChart, Table, TableColumn, TableRow,
    format_optional_number, format_partition_count, format_time, truncate_for_display,
};

/// The maximum number of labels, such as hours or services, in the chart. JSON has all of them.
const MAX_SHOWN_LABELS: usize = 48;

/// If more labels than this have only the main partitioner, a terminal counts them in one line.
const MAX_UNABRIDGED_LABELS: usize = 3;

/// The report's name for the records that no rule explains.
pub(super) const NO_RULE: &str = "unexplained";

/// Names a rule. Adds which bytes the component hashed unless that is the whole key, and its
/// partition count unless that is the topic's.
pub(super) fn describe_component_rule(
    rule: &Rule,
    component: &Part,
    inference: &Inference,
) -> String {
    let form_suffix = match component.hashed_form {
        HashedForm::WholeKey => String::new(),
        form => format!(" of {}", form.description()),
    };
    let count_suffix = if component.partition_count == inference.partition_count {
        String::new()
    } else {
        format!(", {}", format_partition_count(component.partition_count.get()))
    };
    format!("{}{form_suffix}{count_suffix}", rule.name())
}

/// Names a component after its first candidate rule.
fn component_name(component: &Part, inference: &Inference) -> String {
    let first = component.candidates.first();
    first
        .map(|candidate| describe_component_rule(candidate.rule, component, inference))
        .unwrap_or_default()
}

/// Adds one line for each candidate rule: its clients, and the rules that are equivalent here.
pub(super) fn add_client_summary(report: &mut Report, inference: &Inference) {
    let mut facts: Vec<(String, String)> = Vec::new();
    let candidates = inference.components.iter().flat_map(|component| {
        component.candidates.iter().map(|candidate| (candidate, component.partition_count.get()))
    });
    for (candidate, count) in candidates {
        let rule = candidate.rule.name();
        if facts.iter().any(|(listed_rule, _)| listed_rule == rule) {
            continue;
        }

        let usage_prefix = match candidate.usage() {
            None if candidate.rule.key_part().is_some() => {
                "copartition's drop-in partitioner, or a custom one"
            }
            None => "no known client",
            Some(Usage::Default) => "default of ",
            Some(Usage::Setting) => "optional in ",
            Some(Usage::Retired) => "older versions of ",
            Some(_) => "custom code: ",
        };

        // Name only the equivalent rules that a real client has, not hand-made ports.
        let equivalent = candidate
            .equivalent_rules
            .iter()
            .filter(|equivalent| {
                rule_usage(equivalent.rule).is_some_and(|usage| usage != Usage::Port)
            })
            .map(|equivalent| {
                let other = describe_rule(equivalent.rule);
                match equivalent.diverging_count {
                    Some(differing_count) => {
                        format!(
                            "; same as {other} with {count} partitions, but not with {}",
                            differing_count.get()
                        )
                    }
                    None => format!("; same as {other} for keys like these"),
                }
            });
        let text = format!(
            "{usage_prefix}{}{}",
            common_client_names(candidate.rule).join(", "),
            equivalent.collect::<String>()
        );
        facts.push((rule.into(), text));
    }

    if !facts.is_empty() {
        report.add_heading("Clients");
        report.add_block(ReportBlock::Facts(facts));
    }
}

/// Adds a list for each candidate rule: every client with its versions, and every equivalent rule.
pub(super) fn add_all_clients(report: &mut Report, inference: &Inference) {
    let mut listed_rules: Vec<&str> = Vec::new();
    for candidate in inference.components.iter().flat_map(|component| &component.candidates) {
        let rule = candidate.rule.name();
        if listed_rules.contains(&rule) {
            continue;
        }
        listed_rules.push(rule);
        let clients = clients_using(candidate.rule);
        let clients = clients.iter().map(|client| format!("{}: {client}", client.usage.name()));
        let equivalent =
            candidate.equivalent_rules.iter().map(|equivalent| match equivalent.diverging_count {
                Some(differing_count) => format!(
                    "same as {} with this partition count, but not with {}",
                    equivalent.rule.name(),
                    differing_count.get()
                ),
                None => format!("same for keys like these: {}", equivalent.rule.name()),
            });
        report.add_list(rule, clients.chain(equivalent).collect());
    }
}

/// Adds the keys whose partitions would decide between several candidate rules.
pub(super) fn add_distinguishing_keys(report: &mut Report, inference: &Inference) {
    if inference.distinguishing_keys.is_empty() {
        return;
    }

    let mut rows = Vec::new();
    for distinguishing in &inference.distinguishing_keys {
        let mut rules_by_partition: Vec<(u32, Vec<&str>)> = Vec::new();
        for (rule, partition) in &distinguishing.partitions {
            match rules_by_partition.iter_mut().find(|(known, _)| known == partition) {
                Some((_, rules)) => rules.push(rule.name()),
                None => rules_by_partition.push((*partition, vec![rule.name()])),
            }
        }

        rows.push(TableRow::KeyHeading(distinguishing.key.clone()));
        for (partition, rules) in rules_by_partition {
            rows.push(TableRow::Cells(vec![partition.to_string(), rules.join(", ")]));
        }
    }

    report.add_heading(
        "Probe keys: send them with the producer, then look up the partition that each one got",
    );
    let columns = vec![TableColumn::number("partition"), TableColumn::text("partitioner")];
    report.add_block(ReportBlock::Table(Table { columns, rows }));
}

/// Adds a chart of the records that each component has under each label, such as an hour or a
/// service.
pub(super) fn add_label_chart(report: &mut Report, inference: &Inference) {
    if inference.records_by_label.values().all(|records| *records == 0)
        || inference.components.is_empty()
    {
        return;
    }

    report.add_heading("Records by partitioner");
    let series = inference.components.iter().map(|component| component_name(component, inference));
    let series: Vec<String> = series.chain([NO_RULE.into()]).collect();

    let rows = inference.records_by_label.iter().map(|(label, records)| {
        let component_records = inference
            .components
            .iter()
            .map(|component| component.labels.get(label).copied().unwrap_or(0));
        let mut series_records: Vec<u64> = component_records.collect();

        // The last series is the residual.
        series_records.push(records.saturating_sub(series_records.iter().sum()));
        (truncate_for_display(label.clone()), series_records)
    });
    let mut rows: Vec<(String, Vec<u64>)> = rows.collect();

    // A small service with another partitioner matters more than a large one with the main one.
    let count_deviating = |records: &[u64]| records.iter().skip(1).sum::<u64>();
    rows.sort_by_key(|(_, records)| Reverse((count_deviating(records), records.first().copied())));
    let add_first_rows = |report: &mut Report, count: usize| {
        let mut rows: Vec<_> = rows.iter().take(count).cloned().collect();
        rows.sort_unstable();
        let series = series.clone();
        report.add_block(ReportBlock::StackedBarChart(StackedBarChart { series, rows }));
    };
    let add_full_chart = |report: &mut Report| {
        add_first_rows(report, MAX_SHOWN_LABELS);
        report.add_omitted_count(rows.len(), MAX_SHOWN_LABELS, "labels");
    };

    let deviating = rows.iter().filter(|(_, records)| count_deviating(records) > 0).count();
    let others = rows.len() - deviating;
    if (1..=MAX_SHOWN_LABELS).contains(&deviating)
        && others > MAX_UNABRIDGED_LABELS
        && let Some(main) = series.first()
    {
        let add_short_chart = |report: &mut Report| {
            add_first_rows(report, deviating);
            report.add_paragraph(format!("The other {others} labels have only {main}."));
        };
        report.add_abridged(add_short_chart, add_full_chart);
    } else {
        add_full_chart(report);
    }
}

/// Adds, for each change of the partition count, the offsets just before and after it.
pub(super) fn add_count_changes(report: &mut Report, inference: &Inference) {
    for change in &inference.count_changes {
        let (from, to) = (change.from.get(), change.to.get());
        report.add_heading(format!("From {from} to {to} partitions"));
        if change.bounds.is_empty() {
            report
                .add_paragraph("The input has no offsets, so the point of the change is unknown.");
            continue;
        }
        report.add_paragraph(
            "These bounds come from the records. A producer keeps the old count until it refreshes \
             the topic's metadata.",
        );
        let rows = change.bounds.iter().take(MAX_SHOWN_PARTITIONS).flat_map(|bound| {
            let records = [
                (format!("last with {from}"), bound.last_before),
                (format!("first with {to}"), bound.first_after),
            ];
            records.into_iter().filter_map(|(description, position)| {
                let [offset, time] = position_cells(&position?);
                Some(TableRow::Cells(vec![bound.partition.to_string(), description, offset, time]))
            })
        });
        report.add_block(ReportBlock::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::text("record"),
                TableColumn::number("offset"),
                TableColumn::text("time"),
            ],
            rows: rows.collect(),
        }));
        report.add_omitted_count(change.bounds.len(), MAX_SHOWN_PARTITIONS, "partitions");
    }
}

/// Adds, for each component, the first and last records per partition that only this component
/// explains.
pub(super) fn add_offset_spans(report: &mut Report, inference: &Inference) {
    for component in inference.components.iter().filter(|component| !component.spans.is_empty()) {
        report.add_heading(format!(
            "First and last records of {}",
            component_name(component, inference)
        ));
        let rows = component.spans.iter().take(MAX_SHOWN_PARTITIONS).map(|span| {
            let ([first, since], [last, until]) =
                (position_cells(&span.first), position_cells(&span.last));
            TableRow::Cells(vec![span.partition.to_string(), first, since, last, until])
        });
        report.add_block(ReportBlock::Table(Table {
            columns: vec![
                TableColumn::number("partition"),
                TableColumn::number("first offset"),
                TableColumn::text("time"),
                TableColumn::number("last offset"),
                TableColumn::text("time"),
            ],
            rows: rows.collect(),
        }));
        report.add_omitted_count(component.spans.len(), MAX_SHOWN_PARTITIONS, "partitions");
    }
}

/// Formats a position as two cells: its offset and its time.
fn position_cells(position: &LogPosition) -> [String; 2] {
    [format_optional_number(position.offset), format_time(position.timestamp)]
}
