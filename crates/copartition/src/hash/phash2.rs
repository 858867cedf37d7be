//! Erlang's `phash2`, the hash of the Erlang client brod, EMQX and Sequin.
//!
//! For a binary, this is Bob Jenkins' hash of 1996. It keeps three 32-bit words of state, adds the
//! key to them in blocks of twelve bytes, and mixes them after each block.

/// Returns the 27-bit hash that `erlang:phash2/1` computes for a binary.
pub(crate) fn phash2(key: &[u8]) -> u32 {
    phash2_32(key) & 0x07ff_ffff
}

/// Returns the 32-bit hash of a binary, which `erlang:phash2/2` reduces to its range.
///
/// Behaviour: erlang/otp `erts/emulator/beam/erl_term_hashing.c`, run on OTP 25.
pub(crate) fn phash2_32(key: &[u8]) -> u32 {
    const GOLDEN_RATIO: u32 = 0x9e37_79b9;
    const SEED: u32 = 0x08d1_2e65;

    // Erlang does not mix the empty binary at all.
    if key.is_empty() {
        return SEED;
    }

    let (blocks, tail) = key.as_chunks::<12>();
    let mut state = [GOLDEN_RATIO, GOLDEN_RATIO, SEED];
    for block in blocks {
        state = mix(add_block(state, *block));
    }

    // Pad the remaining bytes to a last block. Byte 8, the low byte of the third word, is reserved
    // for the key's length, so the bytes from there on move up by one.
    let mut last_block = [0; 12];
    let (first_eight, after_eight) = tail.split_at_checked(8).unwrap_or((tail, &[]));
    last_block.iter_mut().zip(first_eight).for_each(|(target, byte)| *target = *byte);
    last_block.iter_mut().skip(9).zip(after_eight).for_each(|(target, byte)| *target = *byte);

    let [a, b, c] = add_block(state, last_block);
    let [_, _, hash] = mix([a, b, c.wrapping_add(key.len() as u32)]);
    hash
}

/// Adds the three little-endian words of `block` to the three words of the state.
fn add_block(state: [u32; 3], block: [u8; 12]) -> [u32; 3] {
    let [a, b, c] = state;
    let [a0, a1, a2, a3, b0, b1, b2, b3, c0, c1, c2, c3] = block;
    [
        a.wrapping_add(u32::from_le_bytes([a0, a1, a2, a3])),
        b.wrapping_add(u32::from_le_bytes([b0, b1, b2, b3])),
        c.wrapping_add(u32::from_le_bytes([c0, c1, c2, c3])),
    ]
}

/// Mixes the state with Jenkins' three rounds of subtractions and shifts.
fn mix([mut a, mut b, mut c]: [u32; 3]) -> [u32; 3] {
    for (a_shift, b_shift, c_shift) in [(13, 8, 13), (12, 16, 5), (3, 10, 15)] {
        a = a.wrapping_sub(b).wrapping_sub(c) ^ (c >> a_shift);
        b = b.wrapping_sub(c).wrapping_sub(a) ^ (a << b_shift);
        c = c.wrapping_sub(a).wrapping_sub(b) ^ (b >> c_shift);
    }
    [a, b, c]
}
