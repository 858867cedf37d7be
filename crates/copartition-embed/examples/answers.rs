//! Prints test cases together with the results of the natively compiled core.
//!
//! The tests in `java/` and `go/` run the same cases against the committed WebAssembly module. A
//! difference shows that the module is out of date, and finding it needs no WebAssembly toolchain.
//!
//! The output is tab-separated. The first line has the names of all partitioners. Every other line
//! is one case, with these fields:
//!
//! 1. a partitioner name
//! 2. the mode for unassigned records
//! 3. the partition count
//! 4. the key in hex, or `null`
//! 5. the result: the canonical partitioner name and the partition, or an error id and message

use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::io::{BufWriter, Write, stdout};
use std::path::Path;

use copartition::{
    CLIENTS, DropIn, PARTITIONER_ROWS, PARTITIONERS, PartitionCount, Partitioner, Rule, Unassigned,
};

fn main() -> Result<(), Box<dyn Error>> {
    let mut out = BufWriter::new(stdout().lock());
    let canonical_names: Vec<&str> = PARTITIONERS.iter().map(Partitioner::name).collect();
    writeln!(out, "{}", canonical_names.join("\t"))?;

    // Every name, with one fixed key. With 1000 partitions, two different rules rarely agree by
    // chance.
    for name in collect_names()? {
        write_case(&mut out, &name, Unassigned::Client, 1000, Some(b"user-3"))?;
    }

    // Every partitioner, with edge cases in every mode and with random keys of many lengths.
    let mut rng = fastrand::Rng::with_seed(1);
    for name in canonical_names {
        for mode in Unassigned::ALL {
            // A null key, an empty key, a non-ASCII key, and the invalid partition count 0.
            for (count, key) in [(7, None), (7, Some("")), (7, Some("caf\u{e9}")), (0, Some("a"))] {
                write_case(&mut out, name, mode, count, key.map(str::as_bytes))?;
            }
        }
        // Every length over several blocks of each hash function, and a few long keys.
        for length in (1..=70).chain([127, 128, 300]) {
            let key: Vec<u8> = (0..length).map(|_| rng.u8(..)).collect();
            // Vary the magnitude of the partition count, or nearly all random counts would be huge.
            // Shifts of 0 to 27 bits give limits from 2^31-1 down to 15.
            let max_count = i64::from(i32::MAX) >> (length % 28);
            write_case(&mut out, name, Unassigned::Client, rng.i64(1..=max_count), Some(&key))?;
        }
    }

    // The partitioners that hash only a part of the key, such as `java+before=:`.
    // `PARTITIONER_ROWS` starts with all of `PARTITIONERS`, and every later row is of this kind. In
    // the patterns, `?` stands for the separator.
    for row in PARTITIONER_ROWS.iter().skip(PARTITIONERS.len()) {
        let part =
            row.rule().and_then(Rule::key_part).ok_or("an unlisted partitioner has no key part")?;
        for pattern in ["ab", "a?b?c", "?a", "a?"] {
            let key = pattern.replace('?', &char::from(part.separator()).to_string());
            write_case(&mut out, row.name(), Unassigned::Client, 1000, Some(key.as_bytes()))?;
        }
    }
    // `!` is not a supported separator, so this case gives an error.
    write_case(&mut out, "java+before=!", Unassigned::Client, 1000, None)?;
    Ok(out.flush()?)
}

/// Writes one line with a test case and its result.
fn write_case(
    out: &mut impl Write,
    name: &str,
    mode: Unassigned,
    count: i64,
    key: Option<&[u8]>,
) -> std::io::Result<()> {
    let key_hex: String = match key {
        Some(key) => key.iter().map(|byte| format!("{byte:02x}")).collect(),
        None => "null".into(),
    };
    let result = compute_result(name, mode, count, key)
        .unwrap_or_else(|error| format!("{} {error}", error.id().as_str()));
    writeln!(out, "{name}\t{}\t{count}\t{key_hex}\t{result}", mode.name())
}

/// Returns the canonical partitioner name and the key's partition, which is -1 if the record is
/// unassigned.
fn compute_result(
    name: &str,
    mode: Unassigned,
    count: i64,
    key: Option<&[u8]>,
) -> Result<String, copartition::Error> {
    let drop_in = DropIn::new(Partitioner::named(name)?, mode);
    let partition = drop_in.partition(key, PartitionCount::try_from(count)?)?;
    Ok(format!("{} {}", drop_in.partitioner().name(), partition.map_or(-1, i64::from)))
}

/// Returns every way to name a client in [`CLIENTS`], including with the first and last version of
/// its range, and all aliases.
fn collect_names() -> std::io::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for row in CLIENTS {
        let setting = row.setting_name().map(|name| format!(":{name}")).unwrap_or_default();
        let versions = [row.since, row.until].into_iter().flatten();
        names.extend(versions.map(|version| format!("{}@{version}{setting}", row.name)));
        names.extend([row.name.into(), row.full_name(), format!("{}{setting}", row.name)]);
    }
    names.extend(PARTITIONERS.iter().flat_map(Partitioner::aliases).map(|&alias| alias.into()));
    // The core's tables of package names and suggestions are private, so take every string literal
    // without whitespace from their source files.
    let tables_directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../copartition/src/client");
    for file in fs::read_dir(tables_directory)? {
        let source = fs::read_to_string(file?.path())?;
        // Splitting at quotes leaves the quoted text in every second piece.
        let literals = source.lines().flat_map(|line| line.split('"').skip(1).step_by(2));
        names.extend(
            literals.filter(|literal| !literal.contains(char::is_whitespace)).map(String::from),
        );
    }
    Ok(names)
}
