//! Decides which blocks of a program's settings are producers, and which settings reach each one.
//!
//! A **block** is a group of settings whose names start with the same levels, such as an INI
//! section, a Spring Cloud Stream binding or a Kafka Connect connector. `evidence.rs` puts a
//! [`Marker`] on a block for each setting that hints at a Kafka client. An inner block usually
//! inherits the settings of the blocks around it, and a block that others inherit from only holds
//! their defaults. Of the markers, `BrokerAddress`, `Client` (a binding or a connector) and
//! `Producer` prove a Kafka client. `NamedProducer` means that the block's own name says
//! "producer".
//!
//! Caches, databases and sinks have partitioners too. A block whose only sign of Kafka is a
//! partitioner is therefore **doubtful** if another block has a better sign. It is checked
//! separately, and never replaces a producer around or beside it. For example, this file has two
//! producers, `default` and the doubtful `cache`. Without the first line, `cache` would be the only
//! producer, and would not be doubtful:
//!
//! ```yaml
//! bootstrap.servers: broker
//! cache: {partitioner: murmur2}
//! ```

use std::collections::BTreeMap;

use hashbrown::HashSet;

use super::evidence::{BlockMarker, Marker, SettingEvidence};

/// The blocks of one program (such as a Compose service) with one profile (such as Spring Boot's
/// `prod`). The first block is the **root**: the program itself.
pub(super) struct Blocks<'a> {
    blocks: Vec<Block<'a>>,
    /// The index in `blocks` of each block, by its path's length and its path. The length comes
    /// first, so that looking up every prefix of a long name compares few levels.
    indexes: BTreeMap<(usize, &'a [String]), usize>,
}

/// A group of settings that may configure a Kafka client.
pub(super) struct Block<'a> {
    /// The block's name as it is written in the file. It is empty for the root.
    pub(super) name: &'a str,
    /// The distinctive levels of the name. The path of an inner block starts with this path.
    path: &'a [String],
    markers: Vec<Marker>,
    /// Whether only a partitioner suggests that this block is a producer, while another block has a
    /// better sign of being one.
    pub(super) is_doubtful: bool,
}

impl<'a> Blocks<'a> {
    /// Finds the blocks from the evidence of all settings of one program and profile.
    pub(super) fn find(settings: impl Iterator<Item = &'a SettingEvidence> + Clone) -> Self {
        // The root has an empty name, an empty path and, so far, no markers.
        let root = Block::new("", &[]);
        let mut found = Self { indexes: BTreeMap::from([(root.key(), 0)]), blocks: vec![root] };
        for marked in settings.clone().flat_map(|evidence| &evidence.markers) {
            if marked.marker != Marker::NamedProducer {
                found.add_marker(marked);
            }
        }

        found.flag_doubtful_blocks();
        found.remove_weak_blocks();
        for evidence in settings {
            found.add_named_producer_marker(evidence);
        }
        found
    }

    /// Adds a marker to its block, and creates that block if it is new.
    fn add_marker(&mut self, marked: &'a BlockMarker) {
        let BlockMarker { marker, block_path, block_name } = marked;
        let index = *self.indexes.entry((block_path.len(), block_path)).or_insert_with(|| {
            self.blocks.push(Block::new(block_name, block_path));
            self.blocks.len() - 1
        });
        if let Some(block) = self.blocks.get_mut(index) {
            block.add_marker(*marker);
        }
    }

    /// Returns the blocks that are not consumers, and have more than just a partitioner.
    fn plausible_producers(&self) -> impl Iterator<Item = &Block<'a>> {
        self.blocks.iter().filter(|block| !block.has_only_partitioner() && !block.is_consumer())
    }

    /// Flags each block that has only a partitioner, if another block is a more plausible producer.
    fn flag_doubtful_blocks(&mut self) {
        let has_better_block = self.plausible_producers().any(|block| !block.markers.is_empty());
        for block in &mut self.blocks {
            block.is_doubtful = has_better_block && block.has_only_partitioner();
        }
    }

    /// Removes the blocks that have only weak markers, such as a topic's name, with two exceptions.
    ///
    /// - If there is a doubtful block and no proven Kafka client, all weak blocks stay, because one
    ///   of them may be the real producer.
    /// - A weak block stays if a producer beside it has a weak marker too. For example, if `a` has
    ///   a topic and a partitioner, then `b` with only a topic is a second producer.
    fn remove_weak_blocks(&mut self) {
        let has_proven_client = self
            .plausible_producers()
            .any(|block| block.markers.iter().any(|marker| marker.proves_kafka_client()));
        if !has_proven_client && self.blocks.iter().any(|block| block.is_doubtful) {
            return;
        }

        let producer_parents: HashSet<_> = self
            .blocks
            .iter()
            .filter(|block| block.has_marker(Marker::Weak) && block.has_producer_setting())
            .filter_map(Block::parent_path)
            .collect();
        self.blocks.retain(|block| {
            let is_beside_producer =
                block.parent_path().is_some_and(|parent| producer_parents.contains(parent));
            let has_strong_marker = block.markers.iter().any(|marker| *marker != Marker::Weak);
            block.is_root() || is_beside_producer || has_strong_marker
        });
        self.indexes = self.blocks.iter().map(Block::key).zip(0..).collect();
    }

    /// Adds a setting's [`Marker::NamedProducer`], but only to the innermost block that contains
    /// the setting. A level such as `producer` that only holds other blocks is not a producer.
    fn add_named_producer_marker(&mut self, evidence: &SettingEvidence) {
        let index = self.enclosing_indexes(&evidence.path).next();
        let Some(innermost) = index.and_then(|index| self.blocks.get_mut(index)) else { return };

        let is_named_producer = evidence.markers.iter().any(|marked| {
            marked.marker == Marker::NamedProducer && marked.block_path == innermost.path
        });
        if is_named_producer {
            innermost.add_marker(Marker::NamedProducer);
        }
    }

    /// Returns the producers: the blocks that are not consumers, and that no other such block
    /// inherits from.
    pub(super) fn producers(&self) -> impl Iterator<Item = &Block<'a>> {
        let candidates = || self.blocks.iter().filter(|block| !block.is_consumer());
        let mut inherited_paths = HashSet::new();
        for inner in candidates() {
            let outer_blocks = self.enclosing_indexes(inner.path).skip(1);
            let inherited = outer_blocks
                .filter_map(|index| self.blocks.get(index))
                .filter(|outer| inner.inherits_from(outer));
            inherited_paths.extend(inherited.map(|outer| outer.path));
        }
        candidates().filter(move |block| !inherited_paths.contains(block.path))
    }

    /// Returns the innermost block that contains the setting with this `evidence`.
    pub(super) fn find_innermost(&self, evidence: &SettingEvidence) -> Option<&Block<'a>> {
        self.blocks.get(self.enclosing_indexes(&evidence.path).next()?)
    }

    /// Returns the indexes of the blocks whose paths `path` starts with, the innermost first.
    fn enclosing_indexes(&self, path: &[String]) -> impl Iterator<Item = usize> {
        let lengths = (0..=path.len()).rev();
        lengths.filter_map(|length| self.indexes.get(&(length, path.get(..length)?)).copied())
    }
}

impl<'a> Block<'a> {
    const fn new(name: &'a str, path: &'a [String]) -> Self {
        Self { name, path, markers: Vec::new(), is_doubtful: false }
    }

    /// Returns the block's key in [`Blocks::indexes`].
    const fn key(&self) -> (usize, &'a [String]) {
        (self.path.len(), self.path)
    }

    const fn is_root(&self) -> bool {
        self.path.is_empty()
    }

    fn add_marker(&mut self, marker: Marker) {
        if !self.has_marker(marker) {
            self.markers.push(marker);
        }
    }

    fn has_marker(&self, marker: Marker) -> bool {
        self.markers.contains(&marker)
    }

    fn has_producer_setting(&self) -> bool {
        self.has_marker(Marker::Producer) || self.has_marker(Marker::Partitioner)
    }

    /// Returns whether this is an inner block whose only sign of a producer is a partitioner.
    fn has_only_partitioner(&self) -> bool {
        !self.is_root()
            && self.has_marker(Marker::Partitioner)
            && self
                .markers
                .iter()
                .all(|marker| matches!(marker, Marker::Partitioner | Marker::Consumer))
    }

    /// Returns the path without its last level, or `None` for the root.
    fn parent_path(&self) -> Option<&'a [String]> {
        self.path.split_last().map(|(_, parent)| parent)
    }

    /// Returns whether the block only consumes. The root never counts as a consumer, because a
    /// program with a consumer group may have a producer too.
    fn is_consumer(&self) -> bool {
        !self.is_root() && self.has_marker(Marker::Consumer) && !self.has_producer_setting()
    }

    /// Returns whether the settings of `outer` apply to this block.
    pub(super) fn inherits_from(&self, outer: &Block<'_>) -> bool {
        if self.path == outer.path {
            return true;
        }
        if !self.path.starts_with(outer.path) || self.is_doubtful {
            return false;
        }
        // A binding gets its framework's defaults even if it connects to another cluster.
        if self.has_marker(Marker::Client) {
            return true;
        }

        // Otherwise the two are separate clients if each has its own broker address, or if the
        // outer block is named as a producer and has settings of its own.
        let has_separate_connection =
            self.has_marker(Marker::BrokerAddress) && outer.has_marker(Marker::BrokerAddress);
        !has_separate_connection && !outer.has_marker(Marker::NamedProducer)
    }
}
