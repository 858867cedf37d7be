//! The `where` question: computes the partition of one key.
//!
//! It can also give the key's partition under earlier partition counts and earlier schema versions,
//! and the shell commands that read those partitions.
//!
//! A `RuleInput` is what the partitioner hashes. That is usually the key, but some tools hash other
//! bytes, such as a database name, which the key may or may not contain.

mod read_commands;
mod report;
mod result;

use copartition::{PartitionCount, Placement, Resolved};

pub use self::read_commands::{ReadCommands, build_read_commands};
pub use self::result::{KeyThen, WhereKey};
use crate::answer::SCHEMA_VERSION;
use crate::arguments::PartitionCountPeriod;
use crate::defaults;
use crate::error::Error;
use crate::key::{
    KeyDisplay, PlacementKind, RuleInput, SchemaKey, ShownKey, assigned_partition, place_record,
};

/// The options of `where`, which computes the partition of a key.
#[derive(Clone, Debug, Default)]
pub struct WhereOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partition counts that the topic had, the oldest first. With two or more, the result has
    /// the key's partition with each.
    pub history: Vec<PartitionCountPeriod>,
    /// The topic's name. With it, the result has the commands that read the key's partitions.
    pub topic: Option<String>,
    /// The brokers in these commands; [`defaults::BOOTSTRAP_SERVERS`] by default.
    pub bootstrap_servers: Option<String>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl WhereOptions {
    /// Computes the partition of a key with the topic's current count; `None` is a null key.
    ///
    /// # Errors
    ///
    /// Returns an error if the client refuses the key, or if the key does not contain what the
    /// client hashes. Also returns the errors of [`build_read_commands`].
    pub fn run(
        &self,
        key: Option<&[u8]>,
        partition_count: PartitionCount,
    ) -> Result<WhereKey, Error> {
        self.build_result(key, &[], partition_count)
    }

    /// Like [`run`](Self::run), for a value that has one key under each version of its schema.
    /// `versions` has the oldest first.
    ///
    /// # Errors
    ///
    /// Returns the errors of [`run`](Self::run), and an error if `versions` is empty.
    pub fn run_with_versions(
        &self,
        versions: &[SchemaKey],
        partition_count: PartitionCount,
    ) -> Result<WhereKey, Error> {
        self.build_result(Some(&SchemaKey::newest(versions)?.key), versions, partition_count)
    }

    fn build_result(
        &self,
        key: Option<&[u8]>,
        versions: &[SchemaKey],
        partition_count: PartitionCount,
    ) -> Result<WhereKey, Error> {
        let resolved = defaults::partitioner_or_default(self.partitioner)?;
        if place_record(resolved.partitioner, key, partition_count)? == Placement::Refused {
            // This call fails too, and its error says why the client refuses the key.
            resolved.partitioner.partition_input(key, partition_count).map_err(Error::new)?;
        }

        let mut result = locate_key(&resolved, partition_count, key, &self.key_display);
        let place_version = |version: &SchemaKey| {
            version.to_key_version(resolved.partitioner, partition_count, &self.key_display)
        };
        result.versions = versions.iter().map(place_version).collect();

        if self.history.len() > 1 {
            // A `KeyThen` is the key's partition under one count of the history.
            let place_in_period = |period: &PartitionCountPeriod| {
                let partitioner = resolved.partitioner;
                let placement = RuleInput::from_key(partitioner, result.key.bytes())
                    .place(partitioner, period.partition_count);
                KeyThen {
                    partitions: period.partition_count.get(),
                    until: period.until,
                    placement: PlacementKind::from(placement),
                    partition: assigned_partition(placement),
                }
            };
            result.history = self.history.iter().map(place_in_period).collect();
        }

        let servers = self.bootstrap_servers.as_deref().unwrap_or(defaults::BOOTSTRAP_SERVERS);
        let Some(topic) = &self.topic else { return Ok(result) };
        // Old records do not move, so each partition that the key has had gets its commands.
        let earlier_count_partitions =
            result.history.iter().rev().filter_map(|earlier| earlier.partition);
        let version_partitions =
            result.versions.iter().rev().filter_map(|version| version.partition);
        for partition in
            result.partition.into_iter().chain(earlier_count_partitions).chain(version_partitions)
        {
            if result.commands.iter().all(|known| known.partition != partition) {
                result.commands.push(build_read_commands(servers, topic, partition)?);
            }
        }
        Ok(result)
    }
}

/// Computes the partition of one key of a list; `None` is a null key. Unlike [`WhereOptions::run`],
/// this reports a refused key in the result and does not fail.
///
/// ```
/// use copartition::{PartitionCount, resolve};
/// use copartition_analysis::{KeyDisplay, locate_key};
///
/// let n = PartitionCount::try_from(6)?;
/// let found = locate_key(&resolve("java")?, n, Some(b"user-3"), &KeyDisplay::default());
/// assert_eq!(found.partition, Some(5));
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn locate_key(
    resolved: &Resolved,
    partition_count: PartitionCount,
    key: Option<&[u8]>,
    key_display: &KeyDisplay,
) -> WhereKey {
    let partitioner = resolved.partitioner;

    // In a list, a null key means that the hashed input is null, whatever the client hashes.
    let input =
        if key.is_some() { RuleInput::from_key(partitioner, key) } else { RuleInput::Known(None) };
    let placement = input.place(partitioner, partition_count);
    WhereKey {
        schema: SCHEMA_VERSION,
        key: ShownKey::new(key, key_display),
        partitions: partition_count.get(),
        partitioner,
        resolved_to: resolved.client,
        version_note: resolved.version_note.map(|note| note.to_string()),
        hashed_input: partitioner.input_setting().map(|_| partitioner.hashed_input()),
        hash: key_display.visible_hash(input.hash(partitioner)),
        placement: PlacementKind::from(placement),
        partition: assigned_partition(placement),
        history: Vec::new(),
        versions: Vec::new(),
        commands: Vec::new(),
        key_display: *key_display,
    }
}
