//! Placements of keys, as `where` and `place` print them.

use copartition::{PartitionCount, Partitioner, Placement, Resolved, UNASSIGNED};
use copartition_analysis::records::Batch;
use copartition_analysis::{Error, KeyDisplay, WhereKey, locate_key, place_record, placement_kind};

use crate::args::Form;
use crate::failure::Outcome;
use crate::output::Out;

/// The part of the question that is the same for all keys.
pub(crate) struct Question {
    pub(crate) resolved: Resolved,
    pub(crate) partitions: PartitionCount,
    pub(crate) shown: KeyDisplay,
}

impl Question {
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
pub(crate) struct Answers<'a> {
    question: &'a Question,
    form: Form,
    rows: u64,
}

impl<'a> Answers<'a> {
    /// Prints the text before all rows.
    pub(crate) fn start(question: &'a Question, form: Form, out: &mut Out) -> Outcome<Self> {
        if form == Form::Csv {
            out.csv([WhereKey::csv_columns(&question.shown)])?;
        }
        Ok(Self { question, form, rows: 0 })
    }

    /// Prints where one key goes; as text, one word per line.
    pub(crate) fn print(
        &mut self,
        key: Option<&[u8]>,
        placement: Placement,
        out: &mut Out,
    ) -> Outcome<()> {
        match self.form {
            Form::Table => match placement {
                Placement::Partition(partition) => out.line(partition)?,
                placement => out.line(placement_kind(placement))?,
            },
            Form::Ndjson => out.ndjson(&self.question.answer(key))?,
            Form::Csv => out.csv([self.question.answer(key).csv_cells()])?,
            Form::Json => {
                out.line(if self.rows == 0 { "[" } else { "," })?;
                out.json(&self.question.answer(key))?;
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
        out: &mut Out,
    ) -> Outcome<()> {
        if self.form != Form::Table {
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
        out.bytes(&text)
    }

    /// Prints the text after all rows.
    pub(crate) fn end(self, out: &mut Out) -> Outcome<()> {
        match self.form {
            Form::Json => out.line(if self.rows == 0 { "[]" } else { "]" }),
            Form::Table | Form::Ndjson | Form::Csv => Ok(()),
        }
    }
}
