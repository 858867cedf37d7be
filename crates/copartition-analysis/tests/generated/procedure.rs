//! Generates the manual's numbered migration steps from the checklists of `plan`, so that both give
//! the same procedure.

use copartition::{PartitionCount, resolve};
use copartition_analysis::PlanOptions;

/// The two procedures for a change, as Markdown lists.
pub(super) struct StepLists {
    /// The steps that copy the records to a new topic.
    pub(super) with_move: String,
    /// The steps that keep the topic.
    pub(super) without_move: String,
}

/// Returns the steps for a topic that `client` wrote with 12 partitions, and that is to match Java
/// with `partitions` partitions.
pub(super) fn step_lists(client: &str, partitions: i64) -> StepLists {
    let options = PlanOptions {
        partitioner: Some(resolve(client).unwrap()),
        to_partitioner: Some(resolve("java").unwrap()),
        to_partitions: Some(PartitionCount::try_from(partitions).unwrap()),
        ..PlanOptions::default()
    };
    let plan = options.run_without_records(PartitionCount::try_from(12).unwrap()).unwrap();
    let checklists = &plan.totals.checklists;
    StepLists {
        with_move: to_markdown(&checklists[0].steps),
        without_move: to_markdown(&checklists[1].steps),
    }
}

/// Formats steps as a numbered list with each command on its own line, and replaces the
/// placeholders with the manual's example names.
fn to_markdown(steps: &[String]) -> String {
    let mut list = String::from("\n");
    for (number, step) in (1..).zip(steps) {
        let (text, command) = step.split_once(" Run: ").unwrap_or((step, ""));
        let marker = format!("{number}. ");
        list += &format!("{marker}{}\n", text.replace("NEW", "`orders-2`"));
        if !command.is_empty() {
            let command = command
                .replace("BOOTSTRAP", "localhost:9092")
                .replace("OLD", "orders")
                .replace("NEW", "orders-2");
            list += &format!("{}`{command}`\n", " ".repeat(marker.len()));
        }
    }
    list + "\n"
}
