//! Computes and prints the placements of a stream of keys, for `where -` and `place`.
//!
//! A [`Placement`] is what a client does with a key: it picks a partition, leaves the record
//! unassigned until it is sent, or refuses the record.

use copartition::{PartitionCount, Partitioner, Placement, Resolved, UNASSIGNED};
use copartition_analysis::records::Batch;
use copartition_analysis::{Error, KeyDisplay, PlacementKind, WhereKey, locate_key, place_record};

use crate::args::OutputFormat;
use crate::error::CliResult;
use crate::output::Output;

/// Places keys with one partitioner and one partition count.
pub(crate) struct KeyPlacer {
    pub(crate) resolved: Resolved,
    pub(crate) partition_count: PartitionCount,
    pub(crate) key_display: KeyDisplay,
}

impl KeyPlacer {
    pub(crate) fn partitioner(&self) -> &'static Partitioner {
        self.resolved.partitioner
    }

    /// Places a record by its key. Fails if the partitioner hashes something that the key does not
    /// contain.
    pub(crate) fn place(&self, key: Option<&[u8]>) -> Result<Placement, Error> {
        place_record(self.partitioner(), key, self.partition_count)
    }

    /// Returns the placement with the details that JSON and CSV show, such as the key's hash.
    fn locate(&self, key: Option<&[u8]>) -> WhereKey {
        locate_key(&self.resolved, self.partition_count, key, &self.key_display)
    }
}

/// Prints one row per key, without keeping the rows in memory.
pub(crate) struct PlacementPrinter<'a> {
    placer: &'a KeyPlacer,
    format: OutputFormat,
    rows_printed: u64,
}

impl<'a> PlacementPrinter<'a> {
    /// Creates a printer, and prints the header if the format is CSV.
    pub(crate) fn start(
        placer: &'a KeyPlacer,
        format: OutputFormat,
        output: &mut Output,
    ) -> CliResult<Self> {
        if format == OutputFormat::Csv {
            output.write_csv([WhereKey::csv_columns(&placer.key_display)])?;
        }
        Ok(Self { placer, format, rows_printed: 0 })
    }

    /// Prints the row of one key. In the table format, that is only the partition or one word.
    pub(crate) fn print(
        &mut self,
        key: Option<&[u8]>,
        placement: Placement,
        output: &mut Output,
    ) -> CliResult<()> {
        match self.format {
            OutputFormat::Table => match placement {
                Placement::Partition(partition) => output.write_line(partition)?,
                placement => output.write_line(PlacementKind::from(placement).name())?,
            },
            OutputFormat::Ndjson => output.write_ndjson(&self.placer.locate(key))?,
            OutputFormat::Csv => output.write_csv([self.placer.locate(key).csv_cells()])?,
            OutputFormat::Json => {
                output.write_line(if self.rows_printed == 0 { "[" } else { "," })?;
                output.write_json(&self.placer.locate(key))?;
            }
        }
        self.rows_printed += 1;
        Ok(())
    }

    /// Prints the rows of a batch. `partitions` has each record's partition, or [`UNASSIGNED`].
    pub(crate) fn print_batch(
        &mut self,
        batch: &Batch,
        partitions: &[i32],
        output: &mut Output,
    ) -> CliResult<()> {
        if self.format != OutputFormat::Table {
            for (record, &partition) in batch.records().zip(partitions) {
                let placement =
                    u32::try_from(partition).map_or(Placement::Unassigned, Placement::Partition);
                self.print(record.key, placement, output)?;
            }
            return Ok(());
        }

        // For speed, the whole batch is formatted into one buffer, without `std::fmt`.
        let mut text = Vec::with_capacity(4 * partitions.len());
        let mut digits = itoa::Buffer::new();
        for &partition in partitions {
            text.extend_from_slice(match partition {
                UNASSIGNED => PlacementKind::Unassigned.name().as_bytes(),
                partition => digits.format(partition).as_bytes(),
            });
            text.push(b'\n');
        }
        self.rows_printed += partitions.len() as u64;
        output.write_bytes(&text)
    }

    /// Closes the array if the format is JSON.
    pub(crate) fn finish(self, output: &mut Output) -> CliResult<()> {
        match self.format {
            OutputFormat::Json => {
                output.write_line(if self.rows_printed == 0 { "[]" } else { "]" })
            }
            OutputFormat::Table | OutputFormat::Ndjson | OutputFormat::Csv => Ok(()),
        }
    }
}
