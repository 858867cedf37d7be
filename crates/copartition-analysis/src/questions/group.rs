//! The `group` question: finds the partition of `__consumer_offsets` that stores a consumer group.
//!
//! The partition is a hash of the group's name. If the caller also asked a cluster for the group's
//! coordinator, the result checks that this broker leads that partition.

use copartition::{COORDINATOR_PARTITIONS, PartitionCount, group_partition};
use serde::Serialize;

use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::report::{Report, Severity};
use crate::status::Status;

/// The partition of `__consumer_offsets` that holds a consumer group.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupPartition {
    /// The version of the JSON format.
    pub schema: u32,
    /// The consumer group's name.
    pub group: String,
    /// The partition count of `__consumer_offsets`.
    pub partitions: u32,
    /// The partition that stores the group's offsets.
    pub partition: u32,
    /// The group's coordinator, as the cluster reported it. Absent if no cluster was asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub coordinator: Option<GroupCoordinator>,
}

/// The broker that coordinates a group: it must lead the group's partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupCoordinator {
    /// The broker's id.
    pub broker: i32,
    /// The broker's host and port.
    pub address: String,
    /// Whether it leads the group's partition; null where no broker does.
    pub leads: Option<bool>,
    /// How many partitions of `__consumer_offsets` it leads.
    pub partitions_led: usize,
    /// How many partitions `__consumer_offsets` has now.
    pub partitions_now: u32,
}

/// A cluster's metadata about a consumer group's coordinator.
///
/// The coordinator is the broker that leads the group's partition of `__consumer_offsets`. It leads
/// other partitions too: so this can prove that a computed partition is wrong, but not that it is
/// right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CoordinatorInfo {
    /// The partition count of `__consumer_offsets`.
    pub partition_count: PartitionCount,
    /// The coordinator's id.
    pub broker: i32,
    /// The coordinator's host and port.
    pub address: String,
    /// The leader of each partition of `__consumer_offsets`; `None` if it has none.
    pub leaders: Vec<Option<i32>>,
}

impl CoordinatorInfo {
    /// Returns how many partitions of `__consumer_offsets` the coordinator leads.
    fn count_led_partitions(&self) -> usize {
        self.leaders.iter().filter(|leader| **leader == Some(self.broker)).count()
    }

    /// Returns whether the coordinator leads this partition, as it must if the group is there;
    /// `None` if it has no leader.
    fn leads(&self, partition: u32) -> Option<bool> {
        let leader = self.leaders.get(partition as usize).copied()??;
        Some(leader == self.broker)
    }
}

/// The options of `group`, which finds the partition that stores a consumer group.
#[derive(Clone, Debug, Default)]
pub struct GroupOptions {
    /// The partition count of `__consumer_offsets`; by default the cluster's, or else Kafka's
    /// default.
    pub partitions: Option<PartitionCount>,
    /// The group's coordinator, to check the partition against.
    pub coordinator: Option<CoordinatorInfo>,
}

impl GroupOptions {
    /// Finds the partition of a group.
    ///
    /// ```
    /// assert_eq!(copartition_analysis::GroupOptions::default().run("my-group").partition, 12);
    /// ```
    pub fn run(self, group: &str) -> GroupPartition {
        let cluster_count =
            self.coordinator.as_ref().map(|coordinator| coordinator.partition_count);
        let partition_count = self.partitions.or(cluster_count).unwrap_or(COORDINATOR_PARTITIONS);
        let partition = group_partition(group, partition_count);
        GroupPartition {
            schema: SCHEMA_VERSION,
            group: group.into(),
            partitions: partition_count.get(),
            partition,
            coordinator: self.coordinator.map(|coordinator| GroupCoordinator {
                leads: coordinator.leads(partition),
                partitions_led: coordinator.count_led_partitions(),
                partitions_now: coordinator.partition_count.get(),
                broker: coordinator.broker,
                address: coordinator.address,
            }),
        }
    }
}

impl AnalysisResult for GroupPartition {
    fn status(&self) -> Status {
        let Some(coordinator) = &self.coordinator else { return Status::Passed };
        match coordinator.leads {
            Some(true) => Status::Passed,
            Some(false) => Status::Failed,
            None => Status::Unknown,
        }
    }

    fn to_report(&self, _name: &str, _max_rows: usize) -> Report {
        let Self { group, partition, partitions, .. } = self;
        let title = format!("Partition of __consumer_offsets that holds {group}");
        // `false`: a pass is never shown as a notice.
        let severity = Severity::from_status(self.status(), false);
        let mut report = Report::new(title, format!("{partition} (of {partitions})"), severity);

        let Some(coordinator) = &self.coordinator else { return report };
        let GroupCoordinator { broker, address, leads, partitions_led, partitions_now } =
            coordinator;
        let leader = match leads {
            Some(true) if *partitions_led == *partitions_now as usize => {
                format!(
                    "the same broker, which leads all {partitions_now}, so this does not confirm \
                     the partition"
                )
            }
            Some(true) => {
                format!("the same broker, as expected; it leads {partitions_led} partitions")
            }
            Some(false) => "another broker: the leader has just moved, or this cluster is not \
                            Apache Kafka and uses another formula"
                .into(),
            None => "none at the moment: try again later".into(),
        };
        report.add_facts([
            ("coordinator", format!("broker {broker} at {address}")),
            ("leader", leader),
        ]);
        if partitions != partitions_now {
            report.add_paragraph(format!("__consumer_offsets has {partitions_now} partitions now"));
        }
        report
    }

    fn write_rows<R: RowSink>(&self, rows: &mut R) -> Result<(), R::Error> {
        rows.write_standalone(self)
    }

    fn to_csv(&self) -> CsvTable<'_> {
        let mut header = vec!["group", "partitions", "partition"];
        let mut row =
            vec![self.group.clone(), self.partitions.to_string(), self.partition.to_string()];
        if let Some(coordinator) = &self.coordinator {
            header.extend(["coordinator", "address", "leads"]);
            row.extend([
                coordinator.broker.to_string(),
                coordinator.address.clone(),
                CsvTable::optional_cell(coordinator.leads),
            ]);
        }
        CsvTable::new(header, std::iter::once(row)).with_hex_column("group_hex")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn leads_compares_each_partitions_leader_with_the_coordinator() -> Result<(), copartition::Error>
    {
        let coordinator = CoordinatorInfo {
            partition_count: PartitionCount::try_from(4)?,
            broker: 2,
            address: "b:9092".into(),
            leaders: vec![Some(1), Some(2), None, Some(2)],
        };
        let leads: Vec<_> = (0..5).map(|partition| coordinator.leads(partition)).collect();
        assert_eq!(leads, [Some(false), Some(true), None, Some(true), None]);
        assert_eq!(coordinator.count_led_partitions(), 2);
        Ok(())
    }
}
