//! The `scan` question: finds the topics of a cluster that have a problem.
//! It has no checks of its own. Each topic goes through `identify`, and only a small sample of its
//! keys is kept afterwards. At the end, `shared_keys` runs `compare` on the topics that share those
//! keys.

mod evidence;
mod read_extent;
mod report;
mod result;
mod shared_keys;

use self::evidence::{describe_evidence, list_producers};
pub use self::read_extent::ReadExtent;
pub use self::result::{Scan, ScanHint, ScanTotals, ScannedTopic, TopicWriter};
use self::shared_keys::{KeySample, find_join_hints};
use crate::analysis::Analysis;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::health::{ScanFinding, ScanState};
use crate::key::KeyDisplay;
use crate::limits::SCAN_KEY_MEMORY;
use crate::questions::identify::IdentifyOptions;
use crate::records::RecordSource;
use crate::report::shell_quote_option;

/// The options of `scan`, which finds the topics of a cluster that have a problem.
#[derive(Clone, Debug, Default)]
pub struct ScanOptions {
    /// The maximum number of records to read per topic; [`defaults::SCAN_SAMPLE_RECORDS`] by
    /// default.
    pub sample: Option<u64>,
    /// The time of the first records that are read, in milliseconds since 1970.
    pub since: Option<i64>,
    /// The command-line arguments that connect to the cluster, such as `-b localhost:9092`.
    pub cli_arguments: String,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

/// A source that may read only a sample of one topic's records.
pub trait SampledSource: RecordSource {
    /// Returns how much of the topic was read.
    fn extent(&self) -> ReadExtent;
}

impl ScanOptions {
    /// Starts a scan of `topic_count` topics, which share the memory for keys equally.
    pub fn start(self, topic_count: usize) -> ScanAnalysis {
        let key_memory = SCAN_KEY_MEMORY / topic_count.max(1);
        ScanAnalysis { options: self, key_memory, topics: Vec::new(), key_samples: Vec::new() }
    }

    /// Builds the CLI command line that runs `subcommand` on these topics of the cluster.
    fn build_command(&self, subcommand: &str, topics: &[&str]) -> String {
        let topics = topics.iter().map(|topic| shell_quote_option("-t", topic));
        let words = ["copartition", subcommand, &self.cli_arguments].map(String::from);
        let words = words.into_iter().filter(|word| !word.is_empty()).chain(topics);
        words.collect::<Vec<_>>().join(" ")
    }
}

/// A running `scan`, which diagnoses one topic after another and keeps only a few keys of each.
pub struct ScanAnalysis {
    options: ScanOptions,
    /// The memory limit for the key sample of one topic, in bytes.
    key_memory: usize,
    topics: Vec<ScannedTopic>,
    /// The key samples of the topics without a fault, for the hints about joins.
    key_samples: Vec<KeySample>,
}

impl ScanAnalysis {
    /// Reads and diagnoses a topic. If that fails, adds it as an [unreadable
    /// topic](Self::add_unreadable_topic).
    pub fn add_topic(&mut self, source: &mut impl SampledSource) {
        if let Err(error) = self.diagnose_topic(source) {
            self.add_unreadable_topic(source.name(), &error.to_string());
        }
    }

    fn diagnose_topic(&mut self, source: &mut impl SampledSource) -> Result<(), Error> {
        let count = source.info().partition_count;
        let count = count.ok_or_else(|| Error::new("the partition count is not known"))?;
        let options =
            IdentifyOptions { key_display: self.options.key_display, ..IdentifyOptions::default() };
        let mut analysis = options.start(count)?;
        analysis.read_source(source)?;

        let (name, extent) = (source.name(), source.extent());
        let coverage_gap = extent.coverage().describe_gap();
        // Any gap in the coverage may hide the newest records, not only a sample that is too small
        // to reach them.
        let has_newest_records = coverage_gap.is_none();
        if !extent.is_complete() || !has_newest_records {
            analysis.set_partial(extent.coverage());
        }
        let key_sample = KeySample::new(name, analysis.observed(), self.key_memory);

        let identified = analysis.finish()?;
        let findings = identified.health.findings();
        let finding =
            findings.first().map_or(ScanFinding::Consistent, |worst| worst.kind.to_scan_finding());
        let state = finding.state();

        // Without the newest records, the older ones can prove a fault, but not that there is none.
        let evidence = match coverage_gap {
            Some(gap) if state != ScanState::Fault => gap,
            Some(gap) => format!("{}; {gap}", describe_evidence(&identified, finding)),
            None => describe_evidence(&identified, finding),
        };

        // A faulty topic is left out of the hints about joins.
        if state != ScanState::Fault {
            self.key_samples.push(key_sample);
        }

        self.topics.push(ScannedTopic {
            topic: name.into(),
            state,
            finding,
            evidence,
            next_command: finding
                .follow_up_command()
                .map(|subcommand| self.options.build_command(subcommand, &[name])),
            partitions: Some(count.get()),
            partitioner: identified.partitioner,
            records: identified.record_counts.records,
            offsets: Some(extent.offsets),
            is_fully_read: extent.is_complete(),
            skipped_offsets: extent.skipped,
            offsets_behind_transaction: extent.behind_transaction,
            has_newest_records,
            keys: identified.identification.keys,
            split_keys: identified.identification.split_keys,
            ineffective_tombstones: identified.health.total_ineffective_tombstones(),
            compacted: identified.health.is_compacted,
            findings: findings.to_vec(),
            producers: list_producers(&identified),
            summary: identified.advice.to_summary(&identified.health, "identify"),
            period: identified.advice.periods.first().cloned(),
        });
        Ok(())
    }

    /// Adds a topic that could not be read, with the reason.
    pub fn add_unreadable_topic(&mut self, name: &str, reason: &str) {
        self.topics.push(ScannedTopic {
            topic: name.into(),
            state: ScanState::Unread,
            finding: ScanFinding::Unread,
            evidence: reason.into(),
            next_command: None,
            partitions: None,
            partitioner: None,
            records: 0,
            offsets: None,
            is_fully_read: false,
            skipped_offsets: 0,
            offsets_behind_transaction: 0,
            has_newest_records: false,
            keys: 0,
            split_keys: 0,
            ineffective_tombstones: 0,
            compacted: None,
            findings: Vec::new(),
            producers: Vec::new(),
            summary: Vec::new(),
            period: None,
        });
    }

    /// Returns the result for all topics that were added.
    pub fn finish(self) -> Scan {
        let Self { options, mut topics, key_samples, .. } = self;
        topics.sort_by(ScannedTopic::cmp_worst_first);
        Scan {
            schema: SCHEMA_VERSION,
            totals: ScanTotals::from_topics(
                &topics,
                options.sample.unwrap_or(defaults::SCAN_SAMPLE_RECORDS),
                options.since,
            ),
            topics,
            hints: find_join_hints(key_samples, &options.key_display, |pair| {
                options.build_command("compare", &pair)
            }),
        }
    }
}
