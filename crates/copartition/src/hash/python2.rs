//! Python 2's built-in string hash, which early versions of kafka-python and pykafka partitioned
//! by.

use crate::PartitionCount;

/// Returns Python 2's `hash(key) % n` on a 64-bit platform without hash randomization. Python's `%`
/// never gives a negative result here.
///
/// Behaviour: CPython 2.7 `Objects/stringobject.c`; kafka-python before 1.0.0, pykafka before 2016.
pub(crate) fn python2_modulo(key: &[u8], n: PartitionCount) -> u32 {
    let Some(&first_byte) = key.first() else {
        return 0;
    };

    let seed = i64::from(first_byte) << 7;
    let hash = key.iter().fold(seed, |hash, &byte| hash.wrapping_mul(1_000_003) ^ i64::from(byte));

    // CPython reserves -1 to signal an error, and replaces that hash with -2.
    let hash = match hash ^ key.len() as i64 {
        -1 => -2,
        hash => hash,
    };
    hash.rem_euclid(i64::from(n.get())) as u32
}
