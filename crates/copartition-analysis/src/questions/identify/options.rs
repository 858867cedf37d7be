//! The options of `identify`, and how it reads records.

use copartition::PartitionCount;

use super::result::Identified;
use crate::analysis::Analysis;
use crate::error::Error;
use crate::inference::new_sample_for_inference;
use crate::key::KeyDisplay;
use crate::limits::IDENTIFY_KEY_MEMORY;
use crate::observed::ObservedTopic;
use crate::records::{Coverage, RecordSource};

/// Asks which partitioners wrote a topic.
#[derive(Clone, Debug, Default)]
pub struct IdentifyOptions {
    /// The most memory for keys in bytes; at most [`IDENTIFY_KEY_MEMORY`], which is the default.
    pub key_memory: Option<usize>,
    /// Whether the report names every client of a rule, and every rule that fits.
    pub all: bool,
    /// Whether the report starts with the part of the log that each partitioner wrote.
    pub by_offset: bool,
    /// Whether to show a digest instead of each label, since a header or a field may hold a key.
    pub redact_labels: bool,
    /// How the report shows a key that nearly all records have.
    pub key_display: KeyDisplay,
}

impl IdentifyOptions {
    /// Starts with no records of a topic with this many partitions.
    ///
    /// # Errors
    ///
    /// None: all values of these options are valid.
    pub fn start(self, partitions: PartitionCount) -> Result<IdentifyAnalysis, Error> {
        let key_memory = self.key_memory.unwrap_or(usize::MAX).min(IDENTIFY_KEY_MEMORY);
        Ok(IdentifyAnalysis {
            observed: new_sample_for_inference(partitions, key_memory),
            options: self,
            headers: Vec::new(),
            time_field: None,
            skips_older_records: false,
        })
    }
}

/// Reads the records for [`IdentifyOptions`].
pub struct IdentifyAnalysis {
    options: IdentifyOptions,
    observed: ObservedTopic,
    headers: Vec<String>,
    time_field: Option<String>,
    skips_older_records: bool,
}

impl IdentifyAnalysis {
    /// Says that only some stretches of the log were read, with these gaps besides.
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
        let description = source.info();
        self.headers = description.header_names.to_vec();
        self.time_field =
            self.time_field.take().or_else(|| description.time_field.map(String::from));
        self.skips_older_records |= description.skips_older_records;
        Ok(())
    }

    fn finish(mut self) -> Result<Identified, Error> {
        if self.options.redact_labels {
            self.observed.redact_labels();
        }
        let mut answer = Identified::new(&self.observed);
        answer.shown = Some(self.options.key_display);
        answer.headers = self.headers;
        answer.time_field = self.time_field;
        answer.has_no_start = self.skips_older_records;
        answer.names_all = self.options.all;
        answer.tells_places = self.options.by_offset;
        Ok(answer)
    }
}
