//! Generates the table of rules in `docs/clients.md`. The names and reductions come from the core.

use copartition::{RULES, Reduction};

use super::page::{assert_part, table};

/// Each hash in words and its seed, after the rules that use it. The seed is empty if the hash has none.
#[rustfmt::skip]
const HASHES: &[(&[&str], &str, &str)] = &[
    (&["murmur2", "murmur2-unsigned", "murmur2-abs"], "murmur2", "0x9747b28c"),
    (&["murmur2-seed0", "murmur2-seed0-unsigned"], "murmur2", "0"),
    (&["murmur2-signed-tail"], "murmur2, with the last one to three bytes signed", "0x9747b28c"),
    (&["murmur2-characters"], "murmur2 of as many bytes as the key has characters", "0x9747b28c"),
    (&["murmur2-windowed"], "murmur2 without the last 8 bytes", "0x9747b28c"),
    (&["murmur2-session-windowed"], "murmur2 without the last 16 bytes", "0x9747b28c"),
    (&["crc32", "crc32-abs", "crc32-mask"], "CRC-32, as in zlib", ""),
    (&["crc32-characters"], "CRC-32 of as many bytes as the key has characters", ""),
    (&["crc32-low-bytes-abs"], "CRC-32 of the low byte of each UTF-16 code unit", ""),
    (&["crc32-xor"], "the XOR of the CRC-32 of each pair of tab-separated values", ""),
    (&["fnv1a-abs", "fnv1a-mask", "fnv1a-unsigned"], "FNV-1a, 32 bits", ""),
    (&["kafkajs-legacy"], "murmur2, with products rounded to doubles and the last bytes hashed twice", "0x9747b28c"),
    (&["java-string-abs", "java-string-java-abs"], "Java's `String.hashCode`", ""),
    (&["java-string-debezium"], "`String.hashCode & 0x7fffffff`, and 0 instead of 0x7fffffff", ""),
    (&["java-string-xor-abs"], "the XOR of the `String.hashCode` of each tab-separated value", ""),
    (&["java-bytes-java-abs"], "Java's `Arrays.hashCode`", ""),
    (&["kafka-node-string"], "`String.hashCode & 0x7fffffff`, and 1 instead of 0", ""),
    (&["murmur3-mask", "murmur3-unsigned"], "MurmurHash3, x86, 32 bits", "0"),
    (&["murmur3-maxwell-abs"], "MurmurHash3, x86, 32 bits", "25342"),
    (&["murmur3-debezium"], "31 bits of Debezium's own `MurmurHash3`", "9001"),
    (&["phash2"], "Erlang's `phash2/1`, 27 bits", ""),
    (&["phash2-32"], "Erlang's `phash2/2`, 32 bits", ""),
    (&["siphash"], "the low 32 bits of SipHash-2-4", "0"),
    (&["xxhash32"], "xxHash, 32 bits", "0"),
    (&["md5"], "MD5, as one big-endian integer", ""),
    (&["md5-prefix"], "the first 4 bytes of MD5, big-endian", ""),
    (&["md5-sum"], "the sum of MD5's 16 bytes", ""),
    (&["sha1"], "SHA-1, as one big-endian integer", ""),
    (&["sha1-prefix"], "the first 4 bytes of SHA-1, big-endian", ""),
    (&["python2"], "Python 2's `hash`, 64 bits, signed", ""),
    (&["seahash"], "SeaHash, 64 bits", ""),
    (&["lookup3-16-abs"], "the XOR of lookup3's two results, 16 bits, signed", "0"),
    (&["lookup3-16-python"], "the XOR of lookup3's two results for the characters, 16 bits, signed", "0"),
];

#[test]
fn the_manual_defines_every_rule() {
    let rows = RULES.iter().map(|rule| {
        let name = rule.name();
        let hash = HASHES.iter().find(|(rules, ..)| rules.contains(&name));
        let (_, hash, seed) = hash.unwrap_or_else(|| panic!("add the rule {name} to HASHES"));
        let reduction = rule.reduction().map_or("modulo", Reduction::name);
        [format!("`{name}`"), hash.to_string(), seed.to_string(), reduction.into()]
    });
    let text = table("| rule | hash | seed | reduction |", rows);
    assert_part("docs/clients.md", "rules", &format!("\n{text}\n"));
}
