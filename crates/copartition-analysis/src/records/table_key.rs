//! The owned key type of a [`KeyTable`](super::KeyTable), which stores short keys inline.

/// The longest key that is stored inline. With its length and the enum's tag it takes 24 bytes,
/// which the `Heap` variant needs anyway.
const MAX_INLINE_BYTES: usize = 22;

/// The bytes of a record key. Most keys are short enough to be stored inline, where they need no
/// allocation and no further memory access.
#[derive(Clone)]
pub(crate) enum TableKey {
    Inline { len: u8, bytes: [u8; MAX_INLINE_BYTES] },
    Heap(Box<[u8]>),
}

impl TableKey {
    pub(crate) fn bytes(&self) -> &[u8] {
        match self {
            Self::Inline { len, bytes } => {
                bytes.get(..usize::from(*len)).expect("an inline key fits its array")
            }
            Self::Heap(bytes) => bytes,
        }
    }

    /// Returns the size of the key's heap allocation, which is 0 for an inline key.
    pub(super) fn heap_bytes(&self) -> usize {
        match self {
            Self::Inline { .. } => 0,
            Self::Heap(bytes) => bytes.len(),
        }
    }
}

impl From<&[u8]> for TableKey {
    fn from(key: &[u8]) -> Self {
        let mut bytes = [0; MAX_INLINE_BYTES];
        match (bytes.get_mut(..key.len()), u8::try_from(key.len())) {
            (Some(destination), Ok(len)) => {
                destination.copy_from_slice(key);
                Self::Inline { len, bytes }
            }
            _ => Self::Heap(key.into()),
        }
    }
}
