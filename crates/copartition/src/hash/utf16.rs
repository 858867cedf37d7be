//! Decodes a key from UTF-8 to UTF-16, for the clients that hash a key as text.
//!
//! Node.js and Java both replace invalid UTF-8 with U+FFFD, but they do not always insert the same
//! number of replacements, which changes the hash.

/// The replacement character U+FFFD, as a UTF-16 code unit.
const REPLACEMENT: u16 = 0xfffd;

/// Returns the UTF-16 code units of a key as Node.js decodes it. Following the WHATWG standard,
/// each maximal invalid sequence becomes one U+FFFD.
pub(super) fn decode_like_node(key: &[u8]) -> impl Iterator<Item = u16> {
    key.utf8_chunks().flat_map(|chunk| {
        let replacement = if chunk.invalid().is_empty() { None } else { Some(REPLACEMENT) };
        chunk.valid().encode_utf16().chain(replacement)
    })
}

/// Returns the UTF-16 code units of a key as Java's `new String(key, UTF_8)` decodes it.
///
/// This differs from [`decode_like_node`] only for an encoded surrogate (the bytes ED, A0 to BF,
/// and 80 to BF) and for its first two bytes. Java gives one U+FFFD for those, and Node.js one per
/// byte.
pub(super) fn decode_like_java(key: &[u8]) -> impl Iterator<Item = u16> {
    // `utf8_chunks` reports each byte of an encoded surrogate as a separate invalid sequence. This
    // counts how many of those bytes came directly before: 0, 1 (ED) or 2.
    let mut surrogate_bytes = 0;
    key.utf8_chunks().flat_map(move |chunk| {
        if !chunk.valid().is_empty() {
            surrogate_bytes = 0;
        }
        let replacement = match (chunk.invalid(), surrogate_bytes) {
            ([], _) => None,
            // The second and third byte of a surrogate share the replacement of its first byte.
            ([0xa0..=0xbf], 1) => {
                surrogate_bytes = 2;
                None
            }
            ([0x80..=0xbf], 2) => {
                surrogate_bytes = 0;
                None
            }
            (invalid, _) => {
                surrogate_bytes = usize::from(invalid == [0xed]);
                Some(REPLACEMENT)
            }
        };
        chunk.valid().encode_utf16().chain(replacement)
    })
}
