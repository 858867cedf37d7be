//! Counts the records of each partition, without looking at keys.

use serde::Serialize;

use super::SimulatedAssigner;
use super::key_health::LEAST_RECORDS;
use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::deprecated;
use crate::report::{Report, Severity, add_partition_chart, format_percent, shell_quote};
use crate::status::Status;

/// How many records each partition has, without data about keys. `spread --counts-only` prints this
/// document.
///
/// All counts of records are weighted: a row of weight 5 is five records.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SpreadCounts {
    /// The version of this shape.
    pub schema: u32,
    /// The numbers of all partitions.
    #[serde(flatten)]
    pub totals: RecordTotals,
    /// Every partition, from 0.
    pub per_partition: Vec<PartitionRecords>,
}

/// The records of all partitions.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordTotals {
    /// The topic's partition count.
    pub partitions: u32,
    /// The partitioner that placed the records for which the input has no partition.
    pub partitioner: &'static str,
    /// The client that its name was resolved to; null where a rule was named.
    #[serde(flatten, serialize_with = "deprecated::resolved_to")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub resolved_to: Option<String>,
    /// Why the result may be wrong for the client's name: its version was not checked, or it leaves
    /// the tool's back end open. It is null if there is no such doubt.
    pub version_note: Option<String>,
    /// Input rows, unweighted.
    pub rows: u64,
    /// All records: placed_records + unassigned_records.
    pub records: u64,
    /// Records counted on a partition.
    pub placed_records: u64,
    /// Unassigned records: the client chooses their partition when it sends. They are counted on no
    /// partition.
    #[serde(flatten, serialize_with = "deprecated::unassigned_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub unassigned_records: u64,
    /// Those of placed_records for which the input has the partition.
    pub explicit_records: u64,
    /// Those of placed_records that the simulated assigner placed.
    pub assigned_records: u64,
    /// Records without a key, on any partition or none.
    #[serde(flatten, serialize_with = "deprecated::null_key_records")]
    #[cfg_attr(feature = "schema", schemars(!flatten))]
    pub null_key_records: u64,
    /// Records with an empty key, on any partition or none.
    pub empty_key_records: u64,
    /// The fewest records of a partition.
    pub min: u64,
    /// The most records of a partition.
    pub max: u64,
    /// placed_records divided by the partition count.
    pub mean: f64,
    /// max / mean: 1 is even. Null when no record was placed.
    pub skew: Option<f64>,
    /// How unassigned records were counted: apart, round-robin, sticky:RECORDS_PER_BATCH or
    /// builtin:BYTES.
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub assigner: SimulatedAssigner,
    /// The seed of the assigner's random choices.
    pub seed: u64,
}

/// The records of one partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionRecords {
    /// The partition.
    pub partition: u32,
    /// Its records.
    pub records: u64,
    /// Its share of the placed records, from 0 to 1.
    pub share: f64,
}

/// Up to a fifth more than the average counts as even.
const EVEN: f64 = 1.2;
/// Up to 1.5 times the average is no reason to change anything. `choose-key` has the same limit.
const ENOUGH: f64 = 1.5;

impl RecordTotals {
    /// Computes the totals that follow from the records of each partition.
    pub(super) fn with_statistics(&self, records: &[u64]) -> Self {
        let (min, max) = (records.iter().min(), records.iter().max().copied().unwrap_or(0));
        let mean = self.placed_records as f64 / f64::from(self.partitions);
        Self {
            unassigned_records: self.records - self.placed_records,
            min: min.copied().unwrap_or(0),
            max,
            mean,
            skew: (self.placed_records > 0).then(|| max as f64 / mean),
            ..self.clone()
        }
    }

    /// Whether no partition has many more records than the others, or many fewer.
    pub(super) fn is_even(&self) -> bool {
        is_even(self.min, self.mean, self.max)
    }

    /// Whether the fullest partition is no reason to change anything.
    pub(super) fn is_even_enough(&self) -> bool {
        let is_enough = || self.min > 0 && self.max as f64 <= ENOUGH * self.mean;
        self.is_even() || self.placed_records >= LEAST_RECORDS && is_enough()
    }

    /// An uneven load is no failure.
    pub(super) const fn status(&self) -> Status {
        if self.placed_records == 0 { Status::Unknown } else { Status::Passed }
    }

    /// Starts the report: its first sentence says how even the load is. `is_chance` is whether
    /// nothing but chance is known to make it uneven.
    pub(super) fn report(&self, name: &str, records: &[u64], is_chance: bool) -> Report {
        let &Self { partitions: n, max, mean, placed_records: all, .. } = self;
        let share = |records: u64| format_percent(records as f64 / all.max(1) as f64);
        let fullest = records.iter().position(|&records| records == max).unwrap_or(0);
        let empty = records.iter().filter(|&&records| records == 0).count();
        let (mood, verdict) = match all {
            0 if self.records == 0 => {
                (Severity::Unknown, "cannot tell: there are no records".into())
            }
            0 => {
                let why =
                    "cannot tell: no record has a partition, the client chooses when it sends";
                (Severity::Unknown, why.into())
            }
            _ if n == 1 => (Severity::Ok, format!("the only partition has all {max} records")),
            _ if self.is_even() => {
                let (min, max) = (share(self.min), share(max));
                let range = if min == max { max } else { format!("{min} to {max}") };
                (Severity::Ok, format!("even: each of {n} partitions has {range} of the records"))
            }
            _ if is_chance && self.is_even_enough() => {
                let times = max as f64 / mean;
                let fullest =
                    format!("the fullest of {n} partitions has {times:.1} times the average");
                (Severity::Ok, format!("the load is even enough: {fullest}"))
            }
            _ if max == all => {
                (Severity::Notice, format!("all records are on partition {fullest} of {n}"))
            }
            _ => {
                let times = max as f64 / mean;
                let empty = match empty {
                    0 => String::new(),
                    1 => format!("; 1 of {n} partitions is empty"),
                    _ => format!("; {empty} of {n} partitions are empty"),
                };
                let share = share(max);
                let most = format!(
                    "partition {fullest} has {share} of the records, {times:.1} times the average"
                );
                (Severity::Notice, most + &empty)
            }
        };
        let over = if n == 1 { "partition" } else { "partitions" };
        let title = format!("How {name} spreads over {n} {over}");
        Report::new(title, verdict, mood).with_subject(name)
    }

    /// Adds the numbers; `keys` are the distinct ones, where they were counted.
    pub(super) fn add_totals(&self, report: &mut Report, keys: Option<String>) {
        let &Self { rows, records, min, mean, max, .. } = self;
        let by = self.resolved_to.as_ref().map_or(String::new(), |client| format!(" ({client})"));
        let skew = self.skew.map(|skew| format!("{skew:.2} (max / mean, 1 is even)"));
        let unassigned = match self.unassigned_records {
            0 => "0".into(),
            records => {
                format!("{records}, on no partition above: the client chooses when it sends")
            }
        };
        let explicit = self.explicit_records;
        // If the data has every partition, no partitioner was used.
        let has_placed_keys = explicit < records;
        let explicit = (explicit > 0).then(|| format!("{explicit}, whose partition the data says"));
        let simulated = match self.assigner {
            SimulatedAssigner::Apart => None,
            how => {
                let records = self.assigned_records;
                Some(format!("{records} unassigned records, placed by {how}, seed {}", self.seed))
            }
        };
        let facts = [
            ("records", Some(format!("{records} in {rows} rows"))),
            ("partitioner", has_placed_keys.then(|| format!("{}{by}", self.partitioner))),
            ("keys", keys),
            ("per partition", Some(format!("min {min}, mean {mean:.1}, max {max}"))),
            ("skew", skew),
            ("null key", Some(self.null_key_records.to_string())),
            ("empty key", Some(self.empty_key_records.to_string())),
            ("unassigned", Some(unassigned)),
            ("explicit", explicit),
            ("simulated", simulated),
        ];
        report.add_heading("Totals");
        report.add_facts(facts.into_iter().filter_map(|(name, value)| Some((name, value?))));
    }
}

pub(super) fn is_even(min: u64, mean: f64, max: u64) -> bool {
    max as f64 <= EVEN * mean && min as f64 * EVEN >= mean
}

impl SpreadCounts {
    pub(super) fn new(totals: RecordTotals, records: &[u64]) -> Self {
        let placed = totals.placed_records.max(1) as f64;
        let load = |(partition, &records): (u32, &u64)| PartitionRecords {
            partition,
            records,
            share: records as f64 / placed,
        };
        Self {
            schema: SCHEMA_VERSION,
            totals,
            per_partition: (0..).zip(records).map(load).collect(),
        }
    }
}

impl AnalysisResult for SpreadCounts {
    fn status(&self) -> Status {
        self.totals.status()
    }

    fn to_report(&self, name: &str, _most: usize) -> Report {
        let records: Vec<u64> = self.per_partition.iter().map(|load| load.records).collect();
        let mut report = self.totals.report(name, &records, true);
        add_partition_chart(&mut report, &records, self.totals.partitions.into());
        if report.severity() == Severity::Notice {
            let command = format!("spread -P {}", shell_quote(self.totals.partitioner));
            report.add_next_step("why, and which keys are hot", command);
        }
        report.start_details();
        self.totals.add_totals(&mut report, None);
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        for load in &self.per_partition {
            rows.write_row("partition", load)?;
        }
        rows.write_row("total", &self.totals)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let rows = self.per_partition.iter().map(|load| {
            vec![load.partition.to_string(), load.records.to_string(), load.share.to_string()]
        });
        CsvTable::new(["partition", "records", "share"], rows)
    }
}
