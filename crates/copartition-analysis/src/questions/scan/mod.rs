//! Which topics of a cluster have a problem.
//!
//! It has no rules of its own about keys: `health` judges each topic, and `compare` two.

mod evidence;
mod read_extent;
mod report;
mod result;
mod shared_keys;

use self::evidence::{evidence, writers};
pub use self::read_extent::ReadExtent;
pub use self::result::{Scan, ScanHint, ScanTotals, ScannedTopic, TopicWriter};
use self::shared_keys::{KeptKeys, hints};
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

/// Asks which topics of a cluster have a problem.
#[derive(Clone, Debug, Default)]
pub struct ScanOptions {
    /// The most records that are read of each topic; [`defaults::SCAN_SAMPLE_RECORDS`] by default.
    pub sample: Option<u64>,
    /// The time of the first records that are read, in milliseconds since 1970.
    pub since: Option<i64>,
    /// The command-line arguments that connect to the cluster, such as `-b localhost:9092`.
    pub cli_arguments: String,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

/// The records that were read of one topic.
pub trait SampledSource: RecordSource {
    /// Returns how much of the topic was read.
    fn extent(&self) -> ReadExtent;
}

impl ScanOptions {
    /// Starts a scan of this many topics.
    pub fn start(self, topics: usize) -> ScanAnalysis {
        let key_memory = SCAN_KEY_MEMORY / topics.max(1);
        ScanAnalysis { options: self, key_memory, topics: Vec::new(), kept: Vec::new() }
    }

    /// The command that asks about these topics.
    fn command(&self, question: &str, topics: &[&str]) -> String {
        let topics = topics.iter().map(|topic| shell_quote_option("-t", topic));
        let words = ["copartition", question, &self.cli_arguments].map(String::from);
        let words = words.into_iter().filter(|word| !word.is_empty()).chain(topics);
        words.collect::<Vec<_>>().join(" ")
    }
}

/// Judges the topics for [`ScanOptions`], one after the other. Only a few keys of each are kept.
pub struct ScanAnalysis {
    options: ScanOptions,
    /// The most bytes of keys that are kept of a topic.
    key_memory: usize,
    topics: Vec<ScannedTopic>,
    kept: Vec<KeptKeys>,
}

impl ScanAnalysis {
    /// Reads and judges a topic. If that fails, the topic is [unread](Self::add_unreadable_topic).
    pub fn add_topic(&mut self, source: &mut impl SampledSource) {
        if let Err(why) = self.judge(source) {
            self.add_unreadable_topic(source.name(), &why.to_string());
        }
    }

    fn judge(&mut self, source: &mut impl SampledSource) -> Result<(), Error> {
        let count = source.info().partition_count;
        let count = count.ok_or_else(|| Error::new("the partition count is not known"))?;
        let options =
            IdentifyOptions { key_display: self.options.key_display, ..IdentifyOptions::default() };
        let mut analysis = options.start(count)?;
        analysis.read_source(source)?;
        let (name, extent) = (source.name(), source.extent());
        let why_unread = extent.coverage().describe_gap();
        let newest_read = why_unread.is_none();
        if !extent.is_complete() || !newest_read {
            analysis.set_partial(extent.coverage());
        }
        let kept = KeptKeys::new(name, analysis.observed(), self.key_memory);
        let identified = analysis.finish()?;
        let findings = identified.health.findings();
        let finding =
            findings.first().map_or(ScanFinding::Consistent, |it| it.kind.to_scan_finding());
        let state = finding.state();
        // Older records can prove a fault, but not that there is none.
        let evidence = match why_unread {
            Some(why) if state != ScanState::Fault => why,
            Some(why) => format!("{}; {why}", evidence(&identified, finding)),
            None => evidence(&identified, finding),
        };
        // The keys of a broken topic would differ from those of every other one.
        self.kept.extend((state != ScanState::Fault).then_some(kept));
        self.topics.push(ScannedTopic {
            topic: name.into(),
            state,
            finding,
            evidence,
            next: finding
                .follow_up_command()
                .map(|question| self.options.command(question, &[name])),
            partitions: Some(count.get()),
            partitioner: identified.partitioner,
            records: identified.record_counts.records,
            offsets: Some(extent.offsets),
            whole: extent.is_complete(),
            skipped_offsets: extent.skipped,
            offsets_behind_transaction: extent.behind_transaction,
            newest_read,
            keys: identified.identification.keys,
            split_keys: identified.identification.split_keys,
            missed_deletes: identified.health.total_ineffective_tombstones(),
            compacted: identified.health.is_compacted,
            findings: findings.to_vec(),
            writers: writers(&identified),
        });
        Ok(())
    }

    /// Adds a topic that could not be read, with the reason.
    pub fn add_unreadable_topic(&mut self, name: &str, why: &str) {
        self.topics.push(ScannedTopic {
            topic: name.into(),
            state: ScanState::Unread,
            finding: ScanFinding::Unread,
            evidence: why.into(),
            next: None,
            partitions: None,
            partitioner: None,
            records: 0,
            offsets: None,
            whole: false,
            skipped_offsets: 0,
            offsets_behind_transaction: 0,
            newest_read: false,
            keys: 0,
            split_keys: 0,
            missed_deletes: 0,
            compacted: None,
            findings: Vec::new(),
            writers: Vec::new(),
        });
    }

    /// Returns the answer about all topics that were added.
    pub fn finish(self) -> Scan {
        let Self { options, mut topics, kept, .. } = self;
        topics.sort_by(ScannedTopic::worst_first);
        Scan {
            schema: SCHEMA_VERSION,
            totals: ScanTotals::of(
                &topics,
                options.sample.unwrap_or(defaults::SCAN_SAMPLE_RECORDS),
                options.since,
            ),
            topics,
            hints: hints(kept, &options.key_display, |pair| options.command("compare", &pair)),
        }
    }
}
