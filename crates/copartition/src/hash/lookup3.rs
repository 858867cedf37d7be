//! The hash that Azure Event Hubs clients apply to a partition key: Bob Jenkins' lookup3, folded to
//! 16 bits.
//!
//! lookup3 keeps three 32-bit words of state. It adds the key to them in blocks of twelve bytes,
//! and mixes them after each block.

use crate::PartitionCount;

/// Returns Event Hubs' signed 16-bit hash of the key's bytes, sign-extended to 32 bits.
///
/// Behaviour: `PartitionResolver` of Azure's clients for Java and .NET; run in
/// @azure/event-hubs 6.0.4.
pub(crate) fn lookup3_16(key: &[u8]) -> u32 {
    i32::from(hash_units(key.iter().map(|byte| u32::from(*byte)))).cast_unsigned()
}

/// Returns the partition that Azure's Python client computes.
///
/// Unlike the other clients, it hashes characters instead of bytes. It also applies Python's `%` to
/// a negative hash, which differs from taking the absolute value first.
///
/// Behaviour: azure-eventhub 5.15.1 `_partition_resolver.py`.
pub(crate) fn lookup3_python_modulo(key: &[u8], n: PartitionCount) -> u32 {
    let characters = key.utf8_chunks().flat_map(|chunk| {
        let replacement =
            if chunk.invalid().is_empty() { None } else { Some(char::REPLACEMENT_CHARACTER) };
        chunk.valid().chars().chain(replacement)
    });
    i64::from(hash_units(characters.map(u32::from))).rem_euclid(n.get().into()) as u32
}

/// Runs lookup3 over `units` (bytes or characters), and returns the XOR of its two results,
/// truncated to 16 bits.
fn hash_units(mut units: impl Iterator<Item = u32> + Clone) -> i16 {
    let length = units.clone().count();
    // All three words start as lookup3's fixed constant plus the length.
    let mut state = [0xdead_beef_u32.wrapping_add(length as u32); 3];
    for blocks_left in (0..length.div_ceil(12)).rev() {
        for word in &mut state {
            // Add the next four units in little-endian order, or fewer at the end of the key.
            for (shift, unit) in [0, 8, 16, 24].into_iter().zip(&mut units) {
                *word = word.wrapping_add(unit << shift);
            }
        }
        state = if blocks_left > 0 { mix(state) } else { finalize(state) };
    }

    // lookup3 calls its words `a`, `b` and `c`, and returns the last two.
    let [_, b, c] = state;
    (b ^ c) as i16
}

/// Applies lookup3's `mix`, which follows each block but the last.
///
/// Each step updates two words, and then rotates the array so that the next step can use the same
/// code.
fn mix(state: [u32; 3]) -> [u32; 3] {
    [4, 6, 8, 16, 19, 4].into_iter().fold(state, |[first, second, third], rotation| {
        [
            second,
            third.wrapping_add(second),
            first.wrapping_sub(third) ^ third.rotate_left(rotation),
        ]
    })
}

/// Applies lookup3's `final`, which follows the last block.
///
/// Each step updates the third word, and then rotates the array so that the next step can use the
/// same code.
fn finalize(state: [u32; 3]) -> [u32; 3] {
    let step = |[first, second, third]: [u32; 3], rotation| {
        [second, (third ^ second).wrapping_sub(second.rotate_left(rotation)), first]
    };
    // After seven steps, the words are rotated by one position, which the pattern undoes.
    let [b, c, a] = [14, 11, 25, 16, 4, 14, 24].into_iter().fold(state, step);
    [a, b, c]
}
