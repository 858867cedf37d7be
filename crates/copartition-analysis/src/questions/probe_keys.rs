//! Test keys that show which partitioner a service uses.

use copartition::{PartitionCount, RULES};
use serde::Serialize;

use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::inference::{DecidingKey, find_distinguishing_keys};
use crate::key::key_hex;
use crate::report::{Report, ReportBlock, Severity};

/// Test keys: a service sends them, and their partitions show which partitioner it uses.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProbeKeys {
    /// The version of this shape.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// Always null: the keys are not made for one partitioner.
    pub partitioner: Option<String>,
    /// The keys, and where each rule puts them.
    pub keys: Vec<DecidingKey>,
}

/// With this many keys only the right rule fits.
const PROBE_KEYS: usize = 20;

/// Makes keys whose partitions tell apart all rules that differ with this partition count. There
/// are enough keys that no wrong rule fits them all by coincidence.
///
/// ```
/// let n = copartition::PartitionCount::try_from(12)?;
/// assert!(copartition_analysis::make_probe_keys(n).keys.len() >= 20);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn make_probe_keys(n: PartitionCount) -> ProbeKeys {
    let rules: Vec<_> = RULES.iter().copied().filter(|rule| rule.separator().is_none()).collect();
    let keys = find_distinguishing_keys(&rules, n, PROBE_KEYS);
    ProbeKeys { schema: SCHEMA_VERSION, partitions: n.get(), partitioner: None, keys }
}

/// What a service sends.
#[derive(Serialize)]
struct Sent<'a> {
    key: &'a str,
}

impl AnalysisResult for ProbeKeys {
    fn to_report(&self, _: &str, _: usize) -> Report {
        let title = format!("Keys that show the partitioner, with {} partitions", self.partitions);
        let verdict =
            format!("{} keys that show which partitioner a service uses", self.keys.len());
        let mut report = Report::new(title, verdict, Severity::Ok);
        report.add_block(ReportBlock::Code(
            self.keys.iter().map(|key| key.key.clone() + "\n").collect(),
        ));
        report.add_next_step(
            "when the service has sent them: which partitioner it has",
            "identify -b BROKERS -t TOPIC",
        );
        report.start_details();
        report.add_heading("Where each rule puts them");
        let places = self.keys.iter().map(|key| {
            let places = key.partitions.iter().map(|(rule, at)| format!("{} {at}", rule.name()));
            (key.key.clone(), places.collect::<Vec<_>>().join(", "))
        });
        report.add_block(ReportBlock::Facts(places.collect()));
        report
    }

    /// Each line is exactly what a service sends.
    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys.iter().try_for_each(|key| rows.write_standalone(&Sent { key: &key.key }))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.keys.iter().map(|key| vec![key.key.clone(), key_hex(key.key.as_bytes())]);
        CsvTable::new(["key", "key_hex"], rows)
    }
}
