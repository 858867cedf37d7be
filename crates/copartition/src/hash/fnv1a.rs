//! FNV-1a, the hash of the Go clients Sarama and kafka-go.
//!
//! For each byte of the key, it XORs the byte into the hash and multiplies the hash by a prime.

/// Hashes `data` with the 32-bit variant of FNV-1a.
///
/// Behaviour: Go's `hash/fnv.New32a`, as IBM/sarama and segmentio/kafka-go use it. librdkafka's own
/// `rd_fnv1a` returns the absolute value of these bits; this crate leaves that step to
/// [`Reduction::Abs`](crate::Reduction::Abs).
///
/// ```
/// use copartition::hash::fnv1a;
///
/// assert_eq!(fnv1a(b"kafka"), 0x0d33c4e1);
/// assert_eq!(fnv1a(b"1468509572224"), 0x8000_0000);
/// assert_eq!(fnv1a(b""), 0x811c_9dc5);
/// ```
#[inline]
pub fn fnv1a(data: &[u8]) -> u32 {
    resume(data, OFFSET_BASIS)
}

/// The initial value of the hash.
pub(crate) const OFFSET_BASIS: u32 = 0x811c_9dc5;
/// The multiplier that is applied after each byte.
pub(crate) const PRIME: u32 = 0x0100_0193;

/// Continues the partial `hash` of a key with the key's remaining bytes, `data`.
#[inline]
pub(crate) fn resume(mut data: &[u8], mut hash: u32) -> u32 {
    // The compiler would unroll a `fold` into two loops. That is no faster, because each
    // multiplication depends on the previous one, and with keys of mixed lengths the CPU would
    // mispredict the end of both loops.
    while let Some((&byte, rest)) = data.split_first() {
        hash = (hash ^ u32::from(byte)).wrapping_mul(PRIME);
        data = rest;
    }
    hash
}
