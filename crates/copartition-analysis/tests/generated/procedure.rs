//! The numbered steps of the manual, made from the checklists of `plan`.

use copartition::{PartitionCount, resolve};
use copartition_analysis::PlanOptions;

/// Returns two Markdown lists: the steps with a move to a new topic, and those without one.
///
/// `client` wrote the topic `orders` with 12 partitions, and it is to match Java with `partitions`.
pub(super) fn step_lists(client: &str, partitions: i64) -> [String; 2] {
    let options = PlanOptions {
        partitioner: Some(resolve(client).unwrap()),
        to_partitioner: Some(resolve("java").unwrap()),
        to_partitions: Some(PartitionCount::try_from(partitions).unwrap()),
        ..PlanOptions::default()
    };
    let plan = options.run_without_records(PartitionCount::try_from(12).unwrap()).unwrap();
    [0, 1].map(|index| to_markdown(&plan.totals.checklists[index].steps))
}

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
