//! Finds the partitioners that a topic's records do not rule out, for a `plan` without `-P`.
//!
//! Two partitioners can agree at today's partition count and differ at the new one. Those of Java
//! and of @platformatic/kafka agree only for powers of two, and with one partition all agree.

use copartition::{CLIENTS, Client, HashedInput, PartitionCount, Placement, resolve};

use super::move_counter::{InferredSides, MoveCounter};
use super::partitioning::Partitioning;

impl MoveCounter {
    /// Returns the clients' default partitioners that explain the records as well as the inferred
    /// one does, but give some key another partition after the change. The most common come first,
    /// and each rule is named once.
    pub(super) fn find_rivals(&self) -> Vec<&'static str> {
        if self.inferred_sides != Some(InferredSides::Both) || !self.has_partitions() {
            return Vec::new();
        }

        let mut defaults: Vec<&Client> = CLIENTS.iter().filter(|row| row.default).collect();
        defaults.sort_by_key(|row| row.usage);
        let mut candidates = vec![self.from];
        for resolved in defaults.iter().filter_map(|row| resolve(row.partitioner).ok()) {
            let candidate = Partitioning { resolved, ..self.from };
            if resolved.partitioner.rule().is_some()
                && resolved.partitioner.hashed_input() == HashedInput::Key
                && !candidates.iter().any(|known| known.has_same_rule(candidate))
            {
                candidates.push(candidate);
            }
        }

        let mut counts = self.infer_earlier_counts();
        counts.push(self.from.partition_count);
        let rivals = candidates.into_iter().skip(1).filter(|candidate| {
            self.explains_as_much(*candidate, &counts) && self.moves_keys_elsewhere(*candidate)
        });
        rivals.map(|rival| rival.partitioner().name()).collect()
    }

    /// Returns whether `rival` explains each record that the inferred partitioner explains, with
    /// any of the partition `counts` that the topic has had.
    fn explains_as_much(&self, rival: Partitioning, counts: &[PartitionCount]) -> bool {
        let explains = |side: Partitioning, key: &[u8], partition| {
            counts.iter().any(|&partition_count| {
                self.place(Partitioning { partition_count, ..side }, key)
                    == Placement::Partition(partition)
            })
        };
        // Clients with the same rule differ on the empty key, so it is left out.
        let mut keys = self.keys.iter().filter(|(key, _)| !key.is_empty());
        self.from.partition_count.get() == 1
            || keys.all(|(key, records)| {
                records.by_partition().all(|(partition, _)| {
                    explains(rival, key, partition) || !explains(self.from, key, partition)
                })
            })
    }

    /// Returns whether `rival` and the inferred partitioner differ on a key at the new count.
    fn moves_keys_elsewhere(&self, rival: Partitioning) -> bool {
        let rival = Partitioning { partition_count: self.to.partition_count, ..rival };
        let mut keys = self.keys.iter().filter(|(key, _)| !key.is_empty());
        keys.any(|(key, _)| self.place(rival, key) != self.place(self.to, key))
    }
}
