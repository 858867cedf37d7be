//! Which partitioners wrote a topic: the inference with its sentence and its fixes.

mod answer;
mod identification;
mod question;
mod report;
mod sentence;

pub use self::answer::{Identified, RecordCounts};
pub use self::identification::Identification;
pub use self::question::{IdentifyAnalysis, IdentifyOptions};
pub(crate) use self::report::which_count;
pub(crate) use self::sentence::{describe, describe_wrong_keyless_records, describe_wrong_records};
use crate::observed::Observed;

/// Finds the rules that explain on which partitions a topic's keys are; [`Identified`] is the whole
/// answer.
///
/// ```
/// use copartition::{PartitionCount, Rule};
/// use copartition_analysis::records::LogEntry;
/// use copartition_analysis::{Observed, Verdict, identify};
///
/// let n = PartitionCount::try_from(12)?;
/// let crc32 = Rule::named("crc32").unwrap();
/// let mut observed = Observed::new(n, 20_000);
/// for i in 0..40 {
///     let key = format!("user-{i}");
///     observed.add_key(Some(key.as_bytes()), crc32.partition(key.as_bytes(), n), 1, LogEntry::default());
/// }
/// let identified = identify(&observed);
/// assert_eq!(identified.verdict, Verdict::One);
/// assert_eq!(identified.parts[0].candidates[0].rule.name(), "crc32");
/// assert!(identified.chance < 1e-9);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn identify(observed: &Observed) -> Identification {
    Identified::new(observed).placed
}
