//! Which partition a key goes to.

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
    KeyDisplay, RuleInput, SchemaKey, ShownKey, assigned_partition, place_record, placement_kind,
};

/// Asks which partition a key goes to.
#[derive(Clone, Debug, Default)]
pub struct WhereOptions {
    /// The partitioner; [`defaults::PARTITIONER`] by default.
    pub partitioner: Option<Resolved>,
    /// The partition counts that the topic had, the oldest first. With two or more, the answer has the
    /// key's partition with each.
    pub history: Vec<PartitionCountPeriod>,
    /// The topic's name. With it, the answer has the commands that read the key's partitions.
    pub topic: Option<String>,
    /// The brokers in these commands; [`defaults::BOOTSTRAP_SERVERS`] by default.
    pub bootstrap_servers: Option<String>,
    /// How keys are shown.
    pub key_display: KeyDisplay,
}

impl WhereOptions {
    /// Finds the partition of a key in a topic that has `n` partitions now; `None` is a null key.
    ///
    /// # Errors
    ///
    /// A key that the client refuses or that lacks what it hashes, and the errors of [`build_read_commands`].
    pub fn run(&self, key: Option<&[u8]>, n: PartitionCount) -> Result<WhereKey, Error> {
        self.answer_with(key, &[], n)
    }

    /// The same for a value with a key under each version of its schema, the oldest first.
    ///
    /// # Errors
    ///
    /// The same, and no version.
    pub fn run_with_versions(
        &self,
        versions: &[SchemaKey],
        n: PartitionCount,
    ) -> Result<WhereKey, Error> {
        self.answer_with(Some(&SchemaKey::newest(versions)?.key), versions, n)
    }

    fn answer_with(
        &self,
        key: Option<&[u8]>,
        versions: &[SchemaKey],
        n: PartitionCount,
    ) -> Result<WhereKey, Error> {
        let resolved = defaults::partitioner_or_default(self.partitioner)?;
        if place_record(resolved.partitioner, key, n)? == Placement::Refused {
            resolved.partitioner.partition(key, n).map_err(Error::new)?;
        }
        let mut answer = locate_key(&resolved, n, key, &self.key_display);
        let placed = |version: &SchemaKey| {
            version.to_key_version(resolved.partitioner, n, &self.key_display)
        };
        answer.versions = versions.iter().map(placed).collect();
        if self.history.len() > 1 {
            let place_in_era = |era: &PartitionCountPeriod| {
                let by = resolved.partitioner;
                let placement =
                    RuleInput::from_key(by, answer.key.bytes()).place(by, era.partition_count);
                KeyThen {
                    partitions: era.partition_count.get(),
                    until: era.until,
                    placement: placement_kind(placement),
                    partition: assigned_partition(placement),
                }
            };
            answer.history = self.history.iter().map(place_in_era).collect();
        }
        let servers = self.bootstrap_servers.as_deref().unwrap_or(defaults::BOOTSTRAP_SERVERS);
        let Some(topic) = &self.topic else { return Ok(answer) };
        // Old records do not move, so each partition that the key has had gets its commands.
        let before = answer.history.iter().rev().filter_map(|then| then.partition);
        let older = answer.versions.iter().rev().filter_map(|version| version.partition);
        for partition in answer.partition.into_iter().chain(before).chain(older) {
            if answer.commands.iter().all(|known| known.partition != partition) {
                answer.commands.push(build_read_commands(servers, topic, partition)?);
            }
        }
        Ok(answer)
    }
}

/// Makes the row of one key in a list of many, where a refused key is no error; `None` is no key.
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
    n: PartitionCount,
    key: Option<&[u8]>,
    shown: &KeyDisplay,
) -> WhereKey {
    let partitioner = resolved.partitioner;
    // In a list, a null key stands for a null input.
    let input = key.map_or(RuleInput::Known(None), |_| RuleInput::from_key(partitioner, key));
    let placement = input.place(partitioner, n);
    WhereKey {
        schema: SCHEMA_VERSION,
        key: ShownKey::new(key, shown),
        partitions: n.get(),
        partitioner,
        resolved_to: resolved.client,
        version_note: resolved.version_note.map(|note| note.to_string()),
        hashed_input: partitioner.input_setting().map(|_| partitioner.hashed_input().name()),
        hash: shown.visible_hash(input.hash(partitioner)),
        placement: placement_kind(placement),
        partition: assigned_partition(placement),
        history: Vec::new(),
        versions: Vec::new(),
        commands: Vec::new(),
        shown: *shown,
    }
}
