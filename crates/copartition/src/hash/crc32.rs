//! CRC-32, the hash of librdkafka's default partitioner.
//!
//! This is the table-driven "slicing-by-8" algorithm, which processes eight bytes per step. With
//! the `small-tables` feature, it uses one table and processes one byte per step.

/// Hashes `data` with CRC-32 (IEEE, reflected polynomial 0xEDB88320), like zlib and librdkafka.
///
/// Behaviour: librdkafka `src/rdcrc32.c`; the same values as zlib's `crc32`.
///
/// ```
/// use copartition::hash::crc32;
///
/// assert_eq!(crc32(b"kafka"), 0x5bbc7517);
/// assert_eq!(crc32(b""), 0);
/// ```
#[inline]
pub fn crc32(data: &[u8]) -> u32 {
    if TABLE_COUNT == 1 {
        return crc32_of_iter(data.iter().copied());
    }

    let (blocks, tail) = data.as_chunks::<8>();
    let mut crc = !0_u32;
    for block in blocks {
        // Each byte is looked up in the table that accounts for the bytes after it in the block.
        let [b0, b1, b2, b3, b4, b5, b6, b7] =
            (u64::from_le_bytes(*block) ^ u64::from(crc)).to_le_bytes();
        crc = lookup(7, b0)
            ^ lookup(6, b1)
            ^ lookup(5, b2)
            ^ lookup(4, b3)
            ^ lookup(3, b4)
            ^ lookup(2, b5)
            ^ lookup(1, b6)
            ^ lookup(0, b7);
    }
    for &byte in tail {
        crc = (crc >> 8) ^ lookup(0, crc as u8 ^ byte);
    }
    !crc
}

/// Returns the CRC-32 of bytes that are not contiguous in memory.
pub(super) fn crc32_of_iter(bytes: impl Iterator<Item = u8>) -> u32 {
    !bytes.fold(!0, |crc: u32, byte| (crc >> 8) ^ lookup(0, crc as u8 ^ byte))
}

#[inline]
fn lookup(table: usize, byte: u8) -> u32 {
    #[expect(clippy::indexing_slicing, reason = "callers pass a constant, valid table index")]
    TABLES[table][byte as usize]
}

/// The CRC-32 polynomial, with its bits reversed.
const POLYNOMIAL: u32 = 0xedb8_8320;

/// The number of lookup tables, which is also the number of bytes that one step processes.
const TABLE_COUNT: usize = if cfg!(feature = "small-tables") { 1 } else { 8 };

/// `TABLES[k][byte]` is what `byte` contributes to the CRC when `k` more bytes follow it.
static TABLES: [[u32; 256]; TABLE_COUNT] = build_tables();

#[expect(clippy::indexing_slicing, reason = "runs at compile time, where a bad index is an error")]
const fn build_tables() -> [[u32; 256]; TABLE_COUNT] {
    let mut tables = [[0; 256]; TABLE_COUNT];

    // The first table is computed bit by bit.
    let mut byte = 0;
    while byte < 256 {
        let mut crc = byte as u32;
        let mut bit = 0;
        while bit < 8 {
            // Multiplying by 0 or 1 applies the polynomial only if the bit shifted out is set.
            crc = (crc >> 1) ^ (POLYNOMIAL * (crc & 1));
            bit += 1;
        }
        tables[0][byte] = crc;
        byte += 1;
    }

    // Each further table appends one zero byte to the entries of the previous table.
    let mut table = 1;
    while table < TABLE_COUNT {
        let mut byte = 0;
        while byte < 256 {
            let crc = tables[table - 1][byte];
            tables[table][byte] = (crc >> 8) ^ tables[0][(crc & 0xff) as usize];
            byte += 1;
        }
        table += 1;
    }
    tables
}
