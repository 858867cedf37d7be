//! Finds the partition of `__consumer_offsets` that stores a consumer group.

use copartition::{COORDINATOR_PARTITIONS, PartitionCount, group_partition};
use serde::Serialize;

use crate::answer::{AnalysisResult, CsvTable, RowSink, SCHEMA_VERSION};
use crate::report::{Report, Severity};
use crate::status::Status;

/// The partition of `__consumer_offsets` that holds a consumer group.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupPartition {
    /// The version of this shape.
    pub schema: u32,
    /// The group.
    pub group: String,
    /// The partition count of `__consumer_offsets`.
    pub partitions: u32,
    /// The partition.
    pub partition: u32,
    /// What a broker answered. Absent if no broker was asked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub coordinator: Option<GroupCoordinator>,
}

/// The broker that coordinates a group: it must lead the group's partition.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct GroupCoordinator {
    /// Its id.
    pub broker: i32,
    /// Its host and port.
    pub address: String,
    /// Whether it leads the group's partition; null where no broker does.
    pub leads: Option<bool>,
    /// How many partitions of `__consumer_offsets` it leads.
    pub partitions_led: usize,
    /// How many partitions `__consumer_offsets` has now.
    pub partitions_now: u32,
}

/// What a cluster answers about a consumer group's coordinator.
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
    /// Its host and port.
    pub address: String,
    /// The leader of each partition of `__consumer_offsets`; `None` if it has none.
    pub leaders: Vec<Option<i32>>,
}

impl CoordinatorInfo {
    /// Returns how many partitions of `__consumer_offsets` the coordinator leads.
    fn led(&self) -> usize {
        self.leaders.iter().filter(|leader| **leader == Some(self.broker)).count()
    }

    /// Returns whether the coordinator leads this partition, as it must if the group is there;
    /// `None` if it has no leader.
    fn leads(&self, partition: u32) -> Option<bool> {
        let leader = self.leaders.get(partition as usize).copied()??;
        Some(leader == self.broker)
    }
}

/// Asks which partition of `__consumer_offsets` holds a consumer group.
#[derive(Clone, Debug, Default)]
pub struct GroupOptions {
    /// The partition count of `__consumer_offsets`; by default the cluster's, or else Kafka's default.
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
        let of_cluster = self.coordinator.as_ref().map(|coordinator| coordinator.partition_count);
        let n = self.partitions.or(of_cluster).unwrap_or(COORDINATOR_PARTITIONS);
        let partition = group_partition(group, n);
        GroupPartition {
            schema: SCHEMA_VERSION,
            group: group.into(),
            partitions: n.get(),
            partition,
            coordinator: self.coordinator.map(|coordinator| GroupCoordinator {
                leads: coordinator.leads(partition),
                partitions_led: coordinator.led(),
                partitions_now: coordinator.partition_count.get(),
                broker: coordinator.broker,
                address: coordinator.address,
            }),
        }
    }
}

impl AnalysisResult for GroupPartition {
    fn status(&self) -> Status {
        match self.coordinator.as_ref().map(|it| it.leads) {
            None | Some(Some(true)) => Status::Passed,
            Some(Some(false)) => Status::Failed,
            Some(None) => Status::Unknown,
        }
    }

    fn to_report(&self, _name: &str, _most: usize) -> Report {
        let Self { group, partition, partitions, .. } = self;
        let title = format!("Partition of __consumer_offsets that holds {group}");
        let mood = Severity::from_status(self.status(), false);
        let mut report = Report::new(title, format!("{partition} (of {partitions})"), mood);
        let Some(asked) = &self.coordinator else { return report };
        let GroupCoordinator { broker, address, leads, partitions_led, partitions_now } = asked;
        let leader = match leads {
            Some(true) if *partitions_led == *partitions_now as usize => {
                format!("the same broker, which leads all {partitions_now}: this proves nothing")
            }
            Some(true) => {
                format!("the same broker, as it must be; it leads {partitions_led} partitions")
            }
            Some(false) => "another broker: the leader has just moved, or this cluster is not \
                            Apache Kafka and uses another formula"
                .into(),
            None => "none now: ask again later".into(),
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
        if let Some(asked) = &self.coordinator {
            header.extend(["coordinator", "address", "leads"]);
            row.extend([
                asked.broker.to_string(),
                asked.address.clone(),
                CsvTable::optional_cell(asked.leads),
            ]);
        }
        CsvTable::new(header, std::iter::once(row)).with_hex_column("group_hex")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_coordinator_leads_its_groups_partition_or_speaks_against_it()
    -> Result<(), copartition::Error> {
        let coordinator = CoordinatorInfo {
            partition_count: PartitionCount::try_from(4)?,
            broker: 2,
            address: "b:9092".into(),
            leaders: vec![Some(1), Some(2), None, Some(2)],
        };
        let leads: Vec<_> = (0..5).map(|partition| coordinator.leads(partition)).collect();
        assert_eq!(leads, [Some(false), Some(true), None, Some(true), None]);
        assert_eq!(coordinator.led(), 2);
        Ok(())
    }
}
