//! The `compare` question: checks whether topics are co-partitioned.
//!
//! Two topics are co-partitioned if they have the same partition count and each key that they share
//! is on the same partition in both. Joins need this. The first topic is compared with each of the
//! others: `topic_pair` runs the checks, and `advice` then chooses the repair. For the CLI, `group`
//! also checks the consumers that join the topics.

mod advice;
mod compared_side;
#[cfg(feature = "command")]
mod group;
mod remedy;
mod report;
mod result;
mod same_values;
mod shared_keys;
mod suggestion;
mod topic_pair;

use copartition::PartitionCount;

use self::compared_side::ComparedSide;
#[cfg(feature = "command")]
pub use self::group::{ComparedGroup, ComparedWithGroup, DifferentMembers, MemberComparison};
pub use self::remedy::Remedy;
pub use self::result::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
};
use self::suggestion::Suggestion;
use self::topic_pair::TopicPair;
use crate::answer::{AnalysisResult, SCHEMA_VERSION};
use crate::defaults;
use crate::error::Error;
use crate::health::CheckCommand;
use crate::inference::new_checked_topic;
use crate::key::KeyDisplay;
use crate::limits::DEFAULT_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::questions::doubtful_lines::{check_doubtful_lines, check_inferred_rules};
use crate::questions::identify::Identified;
use crate::records::RecordSource;
use crate::report::KeyOrigin;

/// The options of `compare`, which checks whether topics are co-partitioned.
#[derive(Clone, Debug, Default)]
pub struct CompareOptions {
    /// How many different keys of each comparison to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// The memory limit for the keys of each topic, in bytes; [`DEFAULT_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl CompareOptions {
    /// Creates an empty topic with these options' limits. Fill it with
    /// [`TopicToCompare::read_source`].
    pub fn new_topic(&self, name: String, partitions: PartitionCount) -> TopicToCompare {
        let key_memory = self.key_memory.unwrap_or(DEFAULT_KEY_MEMORY);
        let observed = new_checked_topic(partitions, usize::MAX, key_memory);
        TopicToCompare { input: name.clone(), name, cli_arguments: String::new(), observed }
    }

    /// Compares the first topic with each of the others.
    ///
    /// # Errors
    ///
    /// Returns an error if there are fewer than two topics, or if the result depends on keys of a
    /// log that may include a message.
    pub fn run(&self, topics: &[TopicToCompare]) -> Result<Compared, Error> {
        let count = topics.len();
        if count < 2 {
            return Err(Error::new(format_args!(
                "at least 2 topics are needed to compare, got {count}"
            )));
        }
        for topic in topics {
            check_doubtful_lines(&topic.observed, CheckCommand::Compare)?;
        }

        let compared = compare(topics, &self.key_display, self.top.unwrap_or(defaults::TOP));
        for (topic, result) in topics.iter().zip(&compared.topics) {
            // A pass rests on the shared keys. Without remarks, it gives no advice on partitioners.
            if compared.passed != Some(true) || !result.remarks.is_empty() {
                check_inferred_rules(&topic.observed)?;
            }
        }
        Ok(compared)
    }
}

/// A topic to compare, and its records.
pub struct TopicToCompare {
    /// The topic's name in the report.
    pub name: String,
    /// The file or topic as the user specified it.
    pub input: String,
    /// The command-line arguments that read only this topic, such as `orders.csv -n 12`.
    pub cli_arguments: String,
    /// The keys that were read, with their partitions.
    pub observed: ObservedTopic,
}

impl TopicToCompare {
    /// Reads a source to its end.
    ///
    /// # Errors
    ///
    /// Returns the same errors as [`Analysis::read_source`](crate::Analysis::read_source).
    pub fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.observed.read_source(source)
    }

    /// Returns whether only a sample was kept because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.observed.is_memory_full()
    }
}

/// Compares the first topic with each of the others, key by key. For each comparison, the result
/// lists the first `top` keys whose partitions differ.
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
///     Ok::<_, copartition::Error>(TopicToCompare {
///         name: name.into(),
///         input: name.into(),
///         cli_arguments: format!("-t {name}"),
///         observed,
///     })
/// };
/// let topics =
///     [topic("orders", "java")?, topic("payments", "librdkafka")?, topic("returns", "java")?];
/// let compared = compare(&topics, &KeyDisplay::default(), 10);
/// let [payments, returns] = &compared.comparisons[..] else { panic!("two comparisons") };
/// assert_eq!(payments.copartitioned, CoPartitioned::No);
/// assert_eq!(payments.remedies[0].settings[0].text, "partitioner=murmur2_random");
/// assert_eq!(returns.copartitioned, CoPartitioned::Yes);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn compare(topics: &[TopicToCompare], key_display: &KeyDisplay, top: usize) -> Compared {
    let identified: Vec<_> = topics.iter().map(|topic| Identified::new(&topic.observed)).collect();
    let diagnosed: Vec<_> = topics.iter().zip(&identified).collect();

    let mut comparisons = Vec::new();
    if let Some((first, others)) = diagnosed.split_first() {
        for other in others {
            let sides = ComparedSide::new_pair([*first, *other]);
            comparisons.push(compare_pair(&sides, key_display, top));
        }
    }

    let topics = diagnosed.into_iter().map(ComparedTopic::new).collect();
    let mut compared = Compared {
        schema: SCHEMA_VERSION,
        passed: None,
        topics,
        comparisons,
        key_display: *key_display,
        key_origin: KeyOrigin::default(),
    };
    compared.passed = compared.status().passed();
    compared
}

/// Compares two topics and adds the advice. Lists the first `top` keys whose partitions differ.
fn compare_pair(sides: &[ComparedSide<'_>; 2], key_display: &KeyDisplay, top: usize) -> Comparison {
    let mut pair = TopicPair::new(sides, key_display);

    // If unread records leave the comparison undecided, its sentence says how to read them.
    if pair.comparison.deciding_gap().is_none() {
        // The advice refers to the remedies, so those must be stored first.
        pair.comparison.remedies = pair.find_remedies();
        let advice = pair.list_advice();
        pair.comparison.recommends_copy = advice.iter().any(Suggestion::recommends_copy);
        pair.comparison.advice = advice.into_iter().map(Suggestion::into_text).collect();
    }

    let mut comparison = pair.comparison;
    let listed = top.min(comparison.different_keys.len());
    comparison.more_different_keys = comparison.different_keys.split_off(listed);
    comparison
}

impl ComparedTopic {
    fn new((topic, identified): (&TopicToCompare, &Identified)) -> Self {
        let candidates =
            identified.identification.components.iter().flat_map(|part| &part.candidates);
        let keys = topic.observed.distinct_key_count();
        // The keys that a dump has left intact are not representative of the topic.
        let remarks = match topic.observed.metadata().coverage.lost_keys {
            Some(_) => Vec::new(),
            None => report::describe_topic_findings(&topic.name, identified),
        };
        Self {
            name: topic.name.clone(),
            input: topic.input.clone(),
            partitions: topic.observed.partition_count().get(),
            records: topic.observed.record_count(),
            null_key_records: topic.observed.null_key_records(),
            keys: keys.count,
            keys_estimated: keys.is_estimate,
            sampled: topic.observed.is_sampled(),
            verdict: identified.identification.verdict,
            rules: candidates.map(|candidate| candidate.rule.name()).collect(),
            findings: identified.findings.clone(),
            remarks,
            headline: identified.identification.sentence.clone(),
            cli_arguments: topic.cli_arguments.clone(),
        }
    }
}
