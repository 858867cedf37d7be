//! Whether topics are co-partitioned.

mod advice;
mod compared_side;
mod remedy;
mod report;
mod result;
mod same_values;
mod topic_pair;

use copartition::PartitionCount;

use self::compared_side::ComparedSide;
pub use self::remedy::Remedy;
pub use self::result::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
};
use self::topic_pair::Pair;
use crate::answer::SCHEMA_VERSION;
use crate::defaults;
use crate::error::Error;
use crate::key::KeyDisplay;
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::questions::identify::Identified;
use crate::records::RecordSource;

/// Asks whether topics are co-partitioned.
#[derive(Clone, Debug, Default)]
pub struct CompareOptions {
    /// How many different keys of each comparison to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// The most memory for the keys of each topic in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// The most keys to keep; by default all that fit in this memory.
    pub max_keys: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl CompareOptions {
    /// Starts one of the topics, with no records.
    pub fn new_topic(&self, name: String, partitions: PartitionCount) -> TopicToCompare {
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let max_keys = self.max_keys.unwrap_or(usize::MAX);
        let observed = ObservedTopic::with_memory_limit(partitions, max_keys, key_memory);
        TopicToCompare { input: name.clone(), name, cli_arguments: String::new(), observed }
    }

    /// Compares the first topic with each of the others.
    ///
    /// # Errors
    ///
    /// Fewer than two topics.
    pub fn run(&self, topics: &[TopicToCompare]) -> Result<Compared, Error> {
        if let got @ ..2 = topics.len() {
            return Err(Error::new(format_args!("topics must be at least 2, got {got}")));
        }
        Ok(compare(topics, &self.key_display, self.top.unwrap_or(defaults::TOP)))
    }
}

/// A topic to compare, and its records.
pub struct TopicToCompare {
    /// What it is called.
    pub name: String,
    /// The input as it was given.
    pub input: String,
    /// The command-line arguments that read only this topic, such as `orders.csv -n 12`.
    pub cli_arguments: String,
    /// What was seen.
    pub observed: ObservedTopic,
}

impl TopicToCompare {
    /// Reads a source to its end.
    ///
    /// # Errors
    ///
    /// As for [`Analysis::read_source`](crate::Analysis::read_source).
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.observed.read_source(source)
    }

    /// Returns whether only a sample was kept because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.observed.is_memory_full()
    }
}

/// Compares the first topic with each of the others, key by key. The document lists the first `top`
/// different keys of each comparison.
///
/// ```
/// use copartition::{PartitionCount, Partitioner, Placement};
/// use copartition_analysis::records::RecordMetadata;
/// use copartition_analysis::{CoPartitioned, ObservedTopic, KeyDisplay, TopicToCompare, compare};
///
/// let n = PartitionCount::try_from(12)?;
/// let topic = |name: &str, partitioner| {
///     let partitioner = Partitioner::named(partitioner)?;
///     let mut observed = ObservedTopic::new(n, usize::MAX);
///     for i in 0..40 {
///         let key = format!("user-{i}");
///         if let Placement::Partition(p) = partitioner.place(Some(key.as_bytes()), n) {
///             observed.add_key(Some(key.as_bytes()), p, 1, RecordMetadata::default());
///         }
///     }
///     let arguments = format!("-t {name}");
///     Ok::<_, copartition::Error>(TopicToCompare { name: name.into(), input: name.into(), cli_arguments: arguments, observed })
/// };
/// let topics =
///     [topic("orders", "java")?, topic("payments", "librdkafka")?, topic("returns", "java")?];
/// let compared = compare(&topics, &KeyDisplay::default(), 10);
/// let [payments, returns] = &compared.comparisons[..] else { panic!("two comparisons") };
/// assert_eq!(payments.copartitioned, CoPartitioned::No);
/// assert_eq!(payments.remedies[0].settings[0].written, "partitioner=murmur2_random");
/// assert_eq!(returns.copartitioned, CoPartitioned::Yes);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn compare(topics: &[TopicToCompare], shown: &KeyDisplay, top: usize) -> Compared {
    let identified: Vec<_> = topics.iter().map(|topic| Identified::new(&topic.observed)).collect();
    let seen: Vec<_> = topics.iter().zip(&identified).collect();
    let comparisons = match seen.split_first() {
        Some((one, others)) => others
            .iter()
            .map(|other| Pair::compare(&ComparedSide::both([*one, *other]), shown, top))
            .collect(),
        None => Vec::new(),
    };
    let topics = seen.into_iter().map(ComparedTopic::new).collect();
    Compared { schema: SCHEMA_VERSION, topics, comparisons, shown: *shown }
}

impl ComparedTopic {
    fn new((topic, identified): (&TopicToCompare, &Identified)) -> Self {
        let candidates = identified.identification.parts.iter().flat_map(|part| &part.candidates);
        Self {
            name: topic.name.clone(),
            input: topic.input.clone(),
            partitions: topic.observed.partition_count().get(),
            records: topic.observed.record_count(),
            null_key_records: topic.observed.null_key_records(),
            keys: topic.observed.key_count(),
            sampled: topic.observed.is_sampled(),
            verdict: identified.identification.verdict,
            rules: candidates.map(|candidate| candidate.rule.name()).collect(),
            findings: identified.findings.clone(),
            remarks: report::remarks(&topic.name, identified),
            who: identified.headline(),
            arguments: topic.cli_arguments.clone(),
        }
    }
}
