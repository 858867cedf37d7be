//! Stores the occurrences of one key: one [`KeyOccurrence`] for each partition and label.
//!
//! A list exists for every distinct key, and is updated for every record. Most keys have a single
//! occurrence, which is stored without a heap allocation. Long lists get a hash index.

use hashbrown::HashMap;

use super::occurrence::KeyOccurrence;
use crate::records::{HeapBytes, RecordMetadata};

/// The longest list that is searched linearly. For longer lists, a hash index is faster.
const MAX_LINEAR_SEARCH: usize = 64;

/// What identifies an occurrence within a list.
type PartitionAndLabel = (u32, Option<u32>);

/// The occurrences of one key, in the order in which they were created. Each summarizes the key's
/// records on one partition with one label (the value by which the user groups records).
#[derive(Clone, Default)]
pub(super) struct OccurrenceList {
    storage: Storage,
    /// The position of each occurrence in `storage`, once there are more than
    /// [`MAX_LINEAR_SEARCH`]. The map is boxed to keep the common case small.
    index: Option<Box<HashMap<PartitionAndLabel, usize>>>,
}

impl OccurrenceList {
    #[inline]
    pub(super) fn as_slice(&self) -> &[KeyOccurrence] {
        self.storage.as_slice()
    }

    pub(super) fn first_mut(&mut self) -> Option<&mut KeyOccurrence> {
        self.storage.as_mut_slice().first_mut()
    }

    /// Adds records to the occurrence with this partition and label, which is created if necessary.
    #[inline]
    pub(super) fn add(&mut self, partition: u32, records: u64, metadata: RecordMetadata) {
        match self.find((partition, metadata.label)) {
            Some(occurrence) => occurrence.add(records, metadata),
            None => self.push(KeyOccurrence::new(partition, records, metadata)),
        }
    }

    /// Adds occurrences of the same key that were collected elsewhere.
    pub(super) fn extend(&mut self, occurrences: &[KeyOccurrence]) {
        for added in occurrences {
            match self.find(occurrence_id(added)) {
                Some(occurrence) => occurrence.merge(added),
                None => self.push(*added),
            }
        }
    }

    #[inline]
    fn find(&mut self, id: PartitionAndLabel) -> Option<&mut KeyOccurrence> {
        let occurrences = self.storage.as_mut_slice();
        match &self.index {
            Some(index) => occurrences.get_mut(*index.get(&id)?),
            None => occurrences.iter_mut().find(|occurrence| occurrence_id(occurrence) == id),
        }
    }

    #[inline]
    fn push(&mut self, occurrence: KeyOccurrence) {
        let Self { storage, index } = self;
        let id = occurrence_id(&occurrence);
        storage.push(occurrence);
        let occurrences = storage.as_slice();
        if let Some(index) = index {
            index.insert(id, occurrences.len() - 1);
        } else if occurrences.len() > MAX_LINEAR_SEARCH {
            *index = Some(Box::new(occurrences.iter().map(occurrence_id).zip(0..).collect()));
        }
    }
}

impl HeapBytes for OccurrenceList {
    const RESULT_BYTES: usize = size_of::<(&[u8], &[KeyOccurrence])>();

    fn heap_bytes(&self) -> usize {
        let index_capacity = self.index.as_ref().map_or(0, |index| index.capacity());
        self.storage.heap_bytes() + index_capacity * size_of::<(PartitionAndLabel, usize)>()
    }
}

#[inline]
fn occurrence_id(occurrence: &KeyOccurrence) -> PartitionAndLabel {
    (occurrence.partition, occurrence.label)
}

/// A vector that stores a single element inline.
#[derive(Clone)]
enum Storage {
    Inline(KeyOccurrence),
    /// No occurrence yet, or several.
    Heap(Vec<KeyOccurrence>),
}

impl Default for Storage {
    fn default() -> Self {
        Self::Heap(Vec::new())
    }
}

impl Storage {
    #[inline]
    fn as_slice(&self) -> &[KeyOccurrence] {
        match self {
            Self::Inline(occurrence) => std::slice::from_ref(occurrence),
            Self::Heap(occurrences) => occurrences,
        }
    }

    #[inline]
    fn as_mut_slice(&mut self) -> &mut [KeyOccurrence] {
        match self {
            Self::Inline(occurrence) => std::slice::from_mut(occurrence),
            Self::Heap(occurrences) => occurrences,
        }
    }

    #[inline]
    fn push(&mut self, occurrence: KeyOccurrence) {
        match self {
            Self::Heap(occurrences) if occurrences.is_empty() => *self = Self::Inline(occurrence),
            Self::Heap(occurrences) => occurrences.push(occurrence),
            Self::Inline(first) => *self = Self::Heap(vec![*first, occurrence]),
        }
    }

    #[inline]
    fn heap_bytes(&self) -> usize {
        match self {
            Self::Inline(_) => 0,
            Self::Heap(occurrences) => occurrences.capacity() * size_of::<KeyOccurrence>(),
        }
    }
}
