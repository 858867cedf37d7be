//! Places keys from stdin: the protocol of the cross-language test.
//!
//! Each line is `NAME<TAB>N<TAB>KEY`; the key is lower-case hex, empty for the empty key, `null`
//! for no key. Each answer is the partition, `unassigned` or `refused`; with `hash` for N it is the hash.
//! Several keys with commas between them are a batch.

use std::io::{self, BufRead, BufWriter, Write};

use copartition::{Keys, PartitionCount, Partitioner, Placement};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut out = BufWriter::new(io::stdout().lock());
    for line in io::stdin().lock().lines() {
        writeln!(out, "{}", answer(&line?)?)?;
    }
    out.flush()?;
    Ok(())
}

fn answer(line: &str) -> Result<String, Box<dyn std::error::Error>> {
    let [name, count, key] = line.split('\t').collect::<Vec<_>>()[..] else {
        return Err(format!("line must be NAME, N and KEY between tabs, got {line:?}").into());
    };
    if key.contains(',') {
        return Ok(batch(Partitioner::named(name)?, count, key)?.join(","));
    }
    let key = if key == "null" { None } else { Some(bytes(key)?) };
    let partitioner = Partitioner::named(name)?;
    if count == "hash" {
        return Ok(partitioner.hash(&key.ok_or("a null key has no hash")?)?.to_string());
    }
    let n = PartitionCount::try_from(count.parse::<i64>()?)?;
    Ok(match partitioner.place(key.as_deref(), n) {
        Placement::Partition(partition) => partition.to_string(),
        Placement::Unassigned => "unassigned".into(),
        Placement::Refused => "refused".into(),
    })
}

fn batch(
    partitioner: &Partitioner,
    count: &str,
    keys: &str,
) -> Result<Vec<String>, Box<dyn std::error::Error>> {
    let (mut data, mut offsets) = (Vec::new(), vec![0]);
    for key in keys.split(',') {
        data.extend(bytes(key)?);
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

fn bytes(hex: &str) -> Result<Vec<u8>, Box<dyn std::error::Error>> {
    let digits = hex.as_bytes().chunks(2);
    digits.map(|two| Ok(u8::from_str_radix(std::str::from_utf8(two)?, 16)?)).collect()
}
