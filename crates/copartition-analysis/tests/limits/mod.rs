//! Tests the size limits of the analysis from both sides. `../README.md` lists the limits.
//!
//! The expected values follow from how each input is built.

mod choose_key;
mod forms;
mod inference;
mod questions;
mod searches;
mod spread;

use copartition::{PartitionCount, Rule};
use copartition_analysis::records::{InMemorySource, RecordMetadata, RecordSource};
use copartition_analysis::report::TerminalOptions;
use copartition_analysis::{Analysis, AnalysisResult, Identified, IdentifyOptions};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// One record of a generated input.
#[derive(Clone)]
struct Row {
    key: Vec<u8>,
    partition: Option<u32>,
    label: Option<String>,
}

impl Row {
    fn new(key: impl Into<Vec<u8>>, partition: Option<u32>) -> Self {
        Self { key: key.into(), partition, label: None }
    }
}

fn count(partitions: u32) -> TestResult<PartitionCount> {
    Ok(PartitionCount::try_from(i64::from(partitions))?)
}

fn user_keys(ids: std::ops::Range<usize>) -> impl Iterator<Item = String> {
    ids.map(|id| format!("user-{id}"))
}

/// Returns a record for each key, on the partition that the named rule chooses.
fn place(
    rule: &str,
    partitions: u32,
    keys: impl Iterator<Item = impl AsRef<[u8]>>,
) -> TestResult<Vec<Row>> {
    let (rule, partitions) = (Rule::named(rule).ok_or("no such rule")?, count(partitions)?);
    Ok(keys
        .map(|key| Row::new(key.as_ref(), Some(rule.partition(key.as_ref(), partitions))))
        .collect())
}

/// Returns a source whose records are one second apart, starting at time 0.
fn source(rows: impl IntoIterator<Item = Row>) -> impl RecordSource {
    let mut rows = rows.into_iter();
    InMemorySource::new("records", move |writer| {
        while !writer.is_full()
            && let Some(row) = rows.next()
        {
            let index = writer.next_index() as i64;
            let metadata = RecordMetadata {
                offset: Some(index),
                timestamp: Some(index * 1000),
                ..RecordMetadata::default()
            };
            writer.push(Some(&row.key), row.partition, 1, row.label.as_deref(), metadata);
        }
        Ok(())
    })
}

fn analyze<A: Analysis>(
    mut analysis: A,
    rows: impl IntoIterator<Item = Row>,
) -> TestResult<A::Output> {
    analysis.read_source(&mut source(rows))?;
    Ok(analysis.finish()?)
}

fn identify(partitions: u32, rows: Vec<Row>) -> TestResult<Identified> {
    analyze(IdentifyOptions::default().start(count(partitions)?)?, rows)
}

/// Returns a result's report with its details, without wrapping lines.
fn report_text(result: &impl AnalysisResult) -> String {
    let options = TerminalOptions { width: 500, has_color: false, show_details: true };
    result.to_report("records", 20).to_text(options)
}
