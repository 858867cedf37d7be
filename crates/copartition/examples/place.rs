//! Reads keys from stdin and prints their partitions. The tests that compare the language bindings
//! use this program as the Rust side.
//!
//! Each input line is `NAME<TAB>N<TAB>KEY`, and produces one output line:
//!
//! - `NAME` is a partitioner's name.
//! - `N` is the partition count, or `hash` to print the key's hash instead of its partition.
//! - `KEY` is the key in lower-case hex. It is empty for an empty key, and `null` for a null key.
//!   Several keys separated by commas are processed as a batch, with one result for each.
//!
//! The result for a single key is its partition, `unassigned` or `refused`.

use std::error::Error;
use std::io::{self, BufRead, BufWriter, Write};

use copartition::{Keys, PartitionCount, Partitioner, Placement};

fn main() -> Result<(), Box<dyn Error>> {
    let mut out = BufWriter::new(io::stdout().lock());
    for line in io::stdin().lock().lines() {
        writeln!(out, "{}", process_line(&line?)?)?;
    }
    out.flush()?;
    Ok(())
}

/// Returns the output line for one input line.
fn process_line(line: &str) -> Result<String, Box<dyn Error>> {
    let [name, count, key] = line.split('\t').collect::<Vec<_>>()[..] else {
        return Err(format!("line must be NAME, N and KEY between tabs, got {line:?}").into());
    };

    if key.contains(',') {
        return Ok(process_batch(Partitioner::named(name)?, count, key)?.join(","));
    }

    let key = if key == "null" { None } else { Some(decode_hex(key)?) };
    let partitioner = Partitioner::named(name)?;
    if count == "hash" {
        let key = key.ok_or("a null key has no hash")?;
        return Ok(partitioner.hash(&key)?.to_string());
    }

    let n = PartitionCount::try_from(count.parse::<i64>()?)?;
    Ok(match partitioner.place(key.as_deref(), n) {
        Placement::Partition(partition) => partition.to_string(),
        Placement::Unassigned => "unassigned".into(),
        Placement::Refused => "refused".into(),
    })
}

/// Returns the partition of each of the comma-separated `keys`, or its hash if `count` is `hash`.
fn process_batch(
    partitioner: &Partitioner,
    count: &str,
    keys: &str,
) -> Result<Vec<String>, Box<dyn Error>> {
    let (mut data, mut offsets) = (Vec::new(), vec![0]);
    for key in keys.split(',') {
        data.extend(decode_hex(key)?);
        offsets.push(i32::try_from(data.len())?);
    }
    let keys = Keys::with_offsets(&data, &offsets)?;

    if count == "hash" {
        let mut hashes = vec![0; keys.len()];
        partitioner.hash_batch(&keys, &mut hashes)?;
        return Ok(hashes.iter().map(u32::to_string).collect());
    }

    let mut partitions = vec![0; keys.len()];
    partitioner.place_batch(&keys, count.parse::<i64>()?.try_into()?, &mut partitions)?;
    Ok(partitions.iter().map(i32::to_string).collect())
}

fn decode_hex(hex: &str) -> Result<Vec<u8>, Box<dyn Error>> {
    let pairs = hex.as_bytes().chunks(2);
    pairs.map(|pair| Ok(u8::from_str_radix(std::str::from_utf8(pair)?, 16)?)).collect()
}
