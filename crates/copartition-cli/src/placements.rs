//! Placements of keys, as `where` and `place` print them.

use copartition::{PartitionCount, Partitioner, Placement, Resolved, UNASSIGNED};
use copartition_analysis::records::Batch;
use copartition_analysis::{Error, KeyDisplay, WhereKey, locate_key, place_record, placement_kind};

use crate::args::OutputFormat;
use crate::error::CliResult;
use crate::output::Output;

/// The part of the question that is the same for all keys.
pub(crate) struct KeyPlacer {
    pub(crate) resolved: Resolved,
    pub(crate) partitions: PartitionCount,
    pub(crate) shown: KeyDisplay,
}

impl KeyPlacer {
    pub(crate) fn partitioner(&self) -> &'static Partitioner {
        self.resolved.partitioner
    }

    /// Places a record by its key; an error if that does not contain what the partitioner hashes.
    pub(crate) fn place(&self, key: Option<&[u8]>) -> Result<Placement, Error> {
        place_record(self.partitioner(), key, self.partitions)
    }

    fn answer(&self, key: Option<&[u8]>) -> WhereKey {
        locate_key(&self.resolved, self.partitions, key, &self.shown)
    }
}

/// Prints the placements of many keys, one after the other.
pub(crate) struct PlacementPrinter<'a> {
    question: &'a KeyPlacer,
    form: OutputFormat,
    rows: u64,
}

impl<'a> PlacementPrinter<'a> {
    /// Prints the text before all rows.
    pub(crate) fn start(
        question: &'a KeyPlacer,
        form: OutputFormat,
        out: &mut Output,
    ) -> CliResult<Self> {
        if form == OutputFormat::Csv {
            out.write_csv([WhereKey::csv_columns(&question.shown)])?;
        }
        Ok(Self { question, form, rows: 0 })
    }

    /// Prints where one key goes; as text, one word per line.
    pub(crate) fn print(
        &mut self,
        key: Option<&[u8]>,
        placement: Placement,
        out: &mut Output,
    ) -> CliResult<()> {
        match self.form {
            OutputFormat::Table => match placement {
                Placement::Partition(partition) => out.write_line(partition)?,
                placement => out.write_line(placement_kind(placement))?,
            },
            OutputFormat::Ndjson => out.write_ndjson(&self.question.answer(key))?,
            OutputFormat::Csv => out.write_csv([self.question.answer(key).csv_cells()])?,
            OutputFormat::Json => {
                out.write_line(if self.rows == 0 { "[" } else { "," })?;
                out.write_json(&self.question.answer(key))?;
            }
        }
        self.rows += 1;
        Ok(())
    }

    /// Prints where the keys of a batch go.
    pub(crate) fn print_batch(
        &mut self,
        batch: &Batch,
        partitions: &[i32],
        out: &mut Output,
    ) -> CliResult<()> {
        if self.form != OutputFormat::Table {
            for (record, &partition) in batch.records().zip(partitions) {
                let partition = u32::try_from(partition).map(Placement::Partition);
                self.print(record.key, partition.unwrap_or(Placement::Unassigned), out)?;
            }
            return Ok(());
        }
        let (mut text, mut number) =
            (Vec::with_capacity(4 * partitions.len()), itoa::Buffer::new());
        for &partition in partitions {
            text.extend_from_slice(match partition {
                UNASSIGNED => placement_kind(Placement::Unassigned).as_bytes(),
                partition => number.format(partition).as_bytes(),
            });
            text.push(b'\n');
        }
        self.rows += partitions.len() as u64;
        out.write_bytes(&text)
    }

    /// Prints the text after all rows.
    pub(crate) fn end(self, out: &mut Output) -> CliResult<()> {
        match self.form {
            OutputFormat::Json => out.write_line(if self.rows == 0 { "[]" } else { "]" }),
            OutputFormat::Table | OutputFormat::Ndjson | OutputFormat::Csv => Ok(()),
        }
    }
}
