//! The `identify` question: finds which partitioners wrote a topic.
//!
//! The `inference`, `health` and `advice` modules do the analysis. This module reads the records
//! (`options`), assembles the result (`result`, `identification`), and words it (`summary`,
//! `report`).

mod component_tables;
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

/// Finds the rules that explain the partitions of a topic's keys. Use [`Identified::new`] to get
/// the findings and the record counts too.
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
///     let partition = crc32.partition(key.as_bytes(), n);
///     observed.add_key(Some(key.as_bytes()), partition, 1, RecordMetadata::default());
/// }
/// let identified = identify(&observed);
/// assert_eq!(identified.verdict, Verdict::One);
/// assert_eq!(identified.components[0].candidates[0].rule.name(), "crc32");
/// assert!(identified.p_value < 1e-9);
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn identify(observed: &ObservedTopic) -> Identification {
    Identified::new(observed).identification
}
