//! `copartition find --tombstones`: prints the tombstones of a live topic, so that the user can
//! repeat the deletes after compaction has removed them.

use std::process::ExitCode;

use copartition_analysis::records::{Batch, RecordFilter};
use copartition_analysis::{RowSink, key_hex};
use serde::Serialize;

use crate::error::{CliResult, EXIT_INCONCLUSIVE};
use crate::input::BrokerArgs;
use crate::output::Output;
use crate::stderr::print_note;

/// One line of the output: a record with a key and a null value.
#[derive(Serialize)]
struct Tombstone {
    key_hex: String,
    partition: Option<u32>,
    offset: Option<i64>,
    /// The record's time in milliseconds since 1970.
    timestamp: Option<i64>,
}

/// Prints each tombstone as soon as it is read, and then their number on stderr.
pub(crate) fn print_all(name: &str, broker: &BrokerArgs, output: &mut Output) -> CliResult {
    let mut topic = broker.open(name, None, None, None, &RecordFilter::default())?;
    let mut batch = Batch::new();
    let mut count = 0_u64;
    while topic.read(&mut batch)? {
        for record in batch.records() {
            if let Some(key) = record.key
                && record.metadata.tombstone == Some(true)
            {
                let tombstone = Tombstone {
                    key_hex: key_hex(key),
                    partition: record.partition,
                    offset: record.metadata.offset,
                    timestamp: record.metadata.timestamp,
                };
                output.write_row("tombstone", &tombstone)?;
                count += 1;
            }
        }
    }
    output.flush()?;

    let noun = if count == 1 { "tombstone" } else { "tombstones" };
    if topic.info().hidden_offsets.is_some() {
        print_note(&format!(
            "{name}: {count} {noun} so far; run this again when the open transaction has ended"
        ));
        return Ok(ExitCode::from(EXIT_INCONCLUSIVE));
    }
    print_note(&format!("{name}: {count} {noun}"));
    Ok(ExitCode::SUCCESS)
}
