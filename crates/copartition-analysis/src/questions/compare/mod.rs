//! Whether topics are co-partitioned.

mod advice;
mod answer;
mod pair;
mod remedy;
mod report;
mod same_values;
mod side;

use copartition::PartitionCount;

pub use self::answer::{
    Checked, CoPartitioned, Compared, ComparedTopic, Comparison, ComparisonCheck, DifferentKey,
};
use self::pair::Pair;
pub use self::remedy::Remedy;
use self::side::ComparedSide;
use crate::answer::SCHEMA;
use crate::defaults;
use crate::error::Error;
use crate::key::Shown;
use crate::limits::KEY_MEMORY;
use crate::observed::Observed;
use crate::questions::identify::Identified;
use crate::records::Source;

/// Asks whether topics are co-partitioned.
#[derive(Clone, Debug, Default)]
pub struct CompareOptions {
    /// How many different keys of each comparison to list; [`defaults::TOP`] by default.
    pub top: Option<usize>,
    /// The most memory for the keys of each topic in bytes; [`KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// The most keys to keep; by default all that fit in this memory.
    pub max_keys: Option<usize>,
    /// How keys are shown.
    pub shown: Shown,
}

impl CompareOptions {
    /// Starts one of the topics, with no records.
    pub fn topic(&self, name: String, partitions: PartitionCount) -> TopicToCompare {
        let key_memory = self.key_memory.unwrap_or(KEY_MEMORY);
        let max_keys = self.max_keys.unwrap_or(usize::MAX);
        let observed = Observed::within(partitions, max_keys, key_memory);
        TopicToCompare { input: name.clone(), name, arguments: String::new(), observed }
    }

    /// Compares the first topic with each of the others.
    ///
    /// # Errors
    ///
    /// Fewer than two topics.
    pub fn answer(&self, topics: &[TopicToCompare]) -> Result<Compared, Error> {
        if let got @ ..2 = topics.len() {
            return Err(Error::asked(format_args!("topics must be at least 2, got {got}")));
        }
        Ok(compare(topics, &self.shown, self.top.unwrap_or(defaults::TOP)))
    }
}

/// A topic to compare, and its records.
pub struct TopicToCompare {
    /// What it is called.
    pub name: String,
    /// The input as it was given.
    pub input: String,
    /// The command-line arguments that read only this topic, such as `orders.csv -n 12`.
    pub arguments: String,
    /// What was seen.
    pub observed: Observed,
}

impl TopicToCompare {
    /// Reads a source to its end.
    ///
    /// # Errors
    ///
    /// As for [`Analysis::add`](crate::Analysis::add).
    pub fn add(&mut self, source: &mut dyn Source) -> Result<(), Error> {
        self.observed.add(source)
    }

    /// Returns whether only a sample was kept because the keys did not fit in memory.
    pub fn needs_more_memory(&self) -> bool {
        self.observed.is_full()
    }
}

/// Compares the first topic with each of the others, key by key. The document lists the first `top`
/// different keys of each comparison.
///
/// ```
/// use copartition::{PartitionCount, Partitioner, Placement};
/// use copartition_analysis::records::LogEntry;
/// use copartition_analysis::{CoPartitioned, Observed, Shown, TopicToCompare, compare};
///
/// let n = PartitionCount::try_from(12)?;
/// let topic = |name: &str, partitioner| {
///     let partitioner = Partitioner::named(partitioner)?;
///     let mut observed = Observed::new(n, usize::MAX);
///     for i in 0..40 {
///         let key = format!("user-{i}");
///         if let Placement::Partition(p) = partitioner.place(Some(key.as_bytes()), n) {
///             observed.add_key(Some(key.as_bytes()), p, 1, LogEntry::default());
///         }
///     }
///     let arguments = format!("-t {name}");
///     Ok::<_, copartition::Error>(TopicToCompare { name: name.into(), input: name.into(), arguments, observed })
/// };
/// let topics =
///     [topic("orders", "java")?, topic("payments", "librdkafka")?, topic("returns", "java")?];
/// let compared = compare(&topics, &Shown::default(), 10);
/// let [payments, returns] = &compared.comparisons[..] else { panic!("two comparisons") };
/// assert_eq!(payments.copartitioned, CoPartitioned::No);
/// assert_eq!(payments.remedies[0].settings[0].written, "partitioner=murmur2_random");
/// assert_eq!(returns.copartitioned, CoPartitioned::Yes);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn compare(topics: &[TopicToCompare], shown: &Shown, top: usize) -> Compared {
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
    Compared { schema: SCHEMA, topics, comparisons, shown: *shown }
}

impl ComparedTopic {
    fn new((topic, identified): (&TopicToCompare, &Identified)) -> Self {
        let candidates = identified.placed.parts.iter().flat_map(|part| &part.candidates);
        Self {
            name: topic.name.clone(),
            input: topic.input.clone(),
            partitions: topic.observed.count().get(),
            records: topic.observed.records(),
            null_key_records: topic.observed.null_key_records(),
            keys: topic.observed.key_count(),
            sampled: topic.observed.is_sampled(),
            verdict: identified.placed.verdict,
            rules: candidates.map(|candidate| candidate.rule.name()).collect(),
            findings: identified.findings.clone(),
            remarks: report::remarks(&topic.name, identified),
            who: identified.headline(),
            arguments: topic.arguments.clone(),
        }
    }
}
