//! The `probe-keys` question: makes test keys that show which partitioner a service uses.
//!
//! The user has the service send these keys, and then runs `identify` on the topic.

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
    /// The version of the JSON format.
    pub schema: u32,
    /// The topic's partition count.
    pub partitions: u32,
    /// Always null: the keys are not made for one partitioner.
    pub partitioner: Option<String>,
    /// The keys, and where each rule puts them.
    pub keys: Vec<DecidingKey>,
}

/// The minimum number of keys. More keys make it less likely that a wrong rule fits all of them:
/// with two partitions, 20 keys leave a chance of about one in a million.
const MIN_PROBE_KEYS: usize = 20;

/// Makes keys whose partitions tell apart the rules that differ with this partition count, except
/// those that hash several values. There are enough keys that a wrong rule is very unlikely to fit
/// them all by coincidence.
///
/// ```
/// let n = copartition::PartitionCount::try_from(12)?;
/// assert!(copartition_analysis::make_probe_keys(n).keys.len() >= 20);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn make_probe_keys(partition_count: PartitionCount) -> ProbeKeys {
    // Leave out the rules that hash several tab-separated values instead of one key, such as
    // `crc32-xor`. A probe key is a single value.
    let rules: Vec<_> = RULES.iter().copied().filter(|rule| rule.separator().is_none()).collect();
    let keys = find_distinguishing_keys(&rules, partition_count, MIN_PROBE_KEYS);
    ProbeKeys { schema: SCHEMA_VERSION, partitions: partition_count.get(), partitioner: None, keys }
}

/// One JSON line, which a service can send as it is.
#[derive(Serialize)]
struct ProbeKeyLine<'a> {
    key: &'a str,
}

impl AnalysisResult for ProbeKeys {
    fn to_report(&self, _name: &str, _max_rows: usize) -> Report {
        let title = format!("Probe keys for {} partitions", self.partitions);
        let headline =
            format!("{} probe keys that show which partitioner a service uses", self.keys.len());
        let mut report = Report::new(title, headline, Severity::Ok);
        report.add_block(ReportBlock::Code(
            self.keys.iter().map(|key| key.key.clone() + "\n").collect(),
        ));
        report.add_next_step(
            "after the service has sent them, identify its partitioner",
            "identify -b BROKERS -t TOPIC",
        );

        report.start_details();
        report.add_heading("Where each rule puts them");
        let placements = self.keys.iter().map(|key| {
            let placements = key
                .partitions
                .iter()
                .map(|(rule, partition)| format!("{} {partition}", rule.name()));
            (key.key.clone(), placements.collect::<Vec<_>>().join(", "))
        });
        report.add_block(ReportBlock::Facts(placements.collect()));
        report
    }

    /// Each line is exactly what a service sends.
    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        self.keys.iter().try_for_each(|key| rows.write_standalone(&ProbeKeyLine { key: &key.key }))
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.keys.iter().map(|key| vec![key.key.clone(), key_hex(key.key.as_bytes())]);
        CsvTable::new(["key", "key_hex"], rows)
    }
}
