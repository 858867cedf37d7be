//! `copartition place`: a partition for each key of a file.

use std::process::ExitCode;

use clap::Args;
use copartition::{HashedInput, Placement, UNASSIGNED};
use copartition_analysis::records::{Batch, RecordSource};
use copartition_input::ReadPurpose;

use crate::args::{FormatArg, KeyDisplayArgs, PartitionerArg};
use crate::error::{CliError, CliResult};
use crate::input::InputArgs;
use crate::output::Output;
use crate::placements::{KeyPlacer, PlacementPrinter};

/// Print the partition of each key in a file, one per line, in the order of the file.
///
/// `unassigned` means that the client or its caller chooses a partition when it sends. Only the key
/// bytes decide; a partition in the input is ignored. If the client refuses a key, that is an
/// error, and the partitions before it are printed.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct PlaceArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,
    #[command(flatten)]
    pub(crate) partitioner: PartitionerArg,
    #[command(flatten)]
    pub(crate) format: FormatArg,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
}

pub(crate) fn run(args: &PlaceArgs, out: &mut Output) -> CliResult {
    let resolved = args.partitioner.resolve()?;
    let input = args.input.open()?.with_purpose(ReadPurpose::EachKey);
    args.partitioner.print_notes(&resolved, args.format.format);
    let question = KeyPlacer {
        resolved,
        partitions: input.partition_count(),
        shown: args.display.to_key_display(),
    };
    let mut answers = PlacementPrinter::start(&question, args.format.format, out)?;
    let read = input.read(|source| place(source, &question, &mut answers, out))?;
    answers.end(out)?;
    Ok(read.exit(ExitCode::SUCCESS))
}

/// Prints the results so far before it waits for more input.
fn place(
    source: &mut dyn RecordSource,
    question: &KeyPlacer,
    answers: &mut PlacementPrinter<'_>,
    out: &mut Output,
) -> CliResult<()> {
    let (partitioner, n) = (question.partitioner(), question.partitions);
    let (mut batch, mut partitions) = (Batch::new(), Vec::new());
    loop {
        let more = source.read(&mut batch);
        partitions.resize(batch.len(), UNASSIGNED);
        let keys = batch.keys()?;
        let is_by_key = partitioner.hashed_input() == HashedInput::Key;
        match is_by_key && partitioner.place_batch(&keys, n, &mut partitions).is_ok() {
            true => answers.print_batch(&batch, &partitions, out)?,
            // An error has its line, and comes after the results before it.
            false => one_by_one(source, &batch, question, answers, out)?,
        }
        out.flush()?;
        if !more? {
            return Ok(());
        }
    }
}

fn one_by_one(
    source: &dyn RecordSource,
    batch: &Batch,
    question: &KeyPlacer,
    answers: &mut PlacementPrinter<'_>,
    out: &mut Output,
) -> CliResult<()> {
    for record in batch.records() {
        let place = || source.location(record.line);
        let placement = question.place(record.key).map_err(|why| why.with_context(&place()))?;
        if placement == Placement::Refused {
            let refused = question.partitioner().partition(record.key, question.partitions);
            refused.map_err(|why| CliError::Message(format!("{}: {why}", place())))?;
        }
        answers.print(record.key, placement, out)?;
    }
    Ok(())
}

const EXAMPLES: &str = r"Examples:
  $ printf 'user-1\nuser-2\nuser-3\n' | copartition place - -n 6
  2
  2
  5
  $ printf 'origin,destination\nABE,ATL\n' | copartition place - --input csv --key-field origin -n 12
  6";
