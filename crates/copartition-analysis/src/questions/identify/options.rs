//! The options of `identify`, and the analysis that reads the records.

use copartition::PartitionCount;

use super::result::{Identified, ReportContext};
use crate::analysis::Analysis;
use crate::error::Error;
use crate::health::CheckCommand;
use crate::inference::new_checked_topic;
use crate::key::KeyDisplay;
use crate::limits::IDENTIFY_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::questions::doubtful_lines::{check_doubtful_lines, check_inferred_rules};
use crate::records::{Coverage, RecordSource};

/// The options of `identify`, which finds the partitioners that wrote a topic.
#[derive(Clone, Debug, Default)]
pub struct IdentifyOptions {
    /// The memory limit for keys, in bytes; [`IDENTIFY_KEY_MEMORY`] by default.
    pub key_memory: Option<usize>,
    /// Whether the report names every client of a rule, and every rule that fits.
    pub all: bool,
    /// Whether the offsets that each partitioner wrote are in the main report instead of its
    /// details.
    pub by_offset: bool,
    /// Whether to show a digest instead of each label, since a header or a field may hold a key.
    pub redact_labels: bool,
    /// How the report shows a key that nearly all records have.
    pub key_display: KeyDisplay,
}

impl IdentifyOptions {
    /// Starts an analysis of a topic with this many partitions.
    ///
    /// # Errors
    ///
    /// Never fails, because all values of these options are valid.
    pub fn start(self, partitions: PartitionCount) -> Result<IdentifyAnalysis, Error> {
        let key_memory = self.key_memory.unwrap_or(IDENTIFY_KEY_MEMORY);
        Ok(IdentifyAnalysis {
            observed: new_checked_topic(partitions, usize::MAX, key_memory),
            redact_labels: self.redact_labels,
            context: ReportContext {
                key_display: Some(self.key_display),
                lists_all: self.all,
                shows_offsets_first: self.by_offset,
                ..ReportContext::default()
            },
        })
    }
}

/// A running `identify`: reads records, and then builds an [`Identified`].
pub struct IdentifyAnalysis {
    observed: ObservedTopic,
    redact_labels: bool,
    context: ReportContext,
}

impl IdentifyAnalysis {
    /// Records that only some offset ranges were read. `coverage` lists any further gaps.
    pub(crate) fn set_partial(&mut self, coverage: Coverage) {
        self.observed.set_partial(coverage);
    }

    /// Returns the keys that were read so far.
    pub(crate) const fn observed(&self) -> &ObservedTopic {
        &self.observed
    }
}

impl Analysis for IdentifyAnalysis {
    type Output = Identified;

    fn read_source(&mut self, source: &mut dyn RecordSource) -> Result<(), Error> {
        self.observed.read_source(source)?;

        let info = source.info();
        self.context.header_names = info.header_names.to_vec();
        self.context.time_field =
            self.context.time_field.take().or_else(|| info.time_field.map(String::from));
        self.context.skips_older_records |= info.skips_older_records;
        Ok(())
    }

    fn finish(mut self) -> Result<Identified, Error> {
        check_doubtful_lines(&self.observed, CheckCommand::Identify)?;
        check_inferred_rules(&self.observed)?;
        if self.redact_labels {
            self.observed.redact_labels();
        }

        Ok(Identified::with_context(&self.observed, self.context))
    }
}
