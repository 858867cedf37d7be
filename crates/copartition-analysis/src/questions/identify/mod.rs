//! Which partitioners wrote a topic: the inference with its sentence and its fixes.

mod identification;
mod options;
mod report;
mod result;
mod summary;

pub use self::identification::Identification;
pub use self::options::{IdentifyAnalysis, IdentifyOptions};
pub(crate) use self::report::partition_count_hint;
pub use self::result::{Identified, RecordCounts};
pub(crate) use self::summary::{
    describe_inference, describe_wrong_keyless_records, describe_wrong_records,
};
use crate::observed::ObservedTopic;

/// Finds the rules that explain on which partitions a topic's keys are; [`Identified`] is the whole
/// answer.
///
/// ```
/// use copartition::{PartitionCount, Rule};
/// use copartition_analysis::records::RecordMetadata;
/// use copartition_analysis::{ObservedTopic, Verdict, identify};
///
/// let n = PartitionCount::try_from(12)?;
/// let crc32 = Rule::named("crc32").unwrap();
/// let mut observed = ObservedTopic::new(n, 20_000);
/// for i in 0..40 {
///     let key = format!("user-{i}");
///     observed.add_key(Some(key.as_bytes()), crc32.partition(key.as_bytes(), n), 1, RecordMetadata::default());
/// }
/// let identified = identify(&observed);
/// assert_eq!(identified.verdict, Verdict::One);
/// assert_eq!(identified.parts[0].candidates[0].rule.name(), "crc32");
/// assert!(identified.chance < 1e-9);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn identify(observed: &ObservedTopic) -> Identification {
    Identified::new(observed).identification
}
