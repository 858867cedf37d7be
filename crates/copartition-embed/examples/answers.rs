//! Prints what the native core answers. The tests of `java/` and `go/` ask the committed module the
//! same, which shows without a WebAssembly target whether it is up to date.
//!
//! The first line has the names of all partitioners. Each other line has a name, a choice for
//! unassigned records, a partition count, a key in hex or `null`, and the answer: the partitioner's
//! own name and the partition, or an error's id and text. Tabs are between them.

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
    let own: Vec<&str> = PARTITIONERS.iter().map(Partitioner::name).collect();
    writeln!(out, "{}", own.join("\t"))?;
    let mut ask = |name: &str, choice: Unassigned, n: i64, key: Option<&[u8]>| {
        let hex = |key: &[u8]| key.iter().map(|byte| format!("{byte:02x}")).collect();
        let shown: String = key.map_or("null".into(), hex);
        let answer = compute_result(name, choice, n, key)
            .unwrap_or_else(|error| format!("{} {error}", error.id().as_str()));
        writeln!(out, "{name}\t{}\t{n}\t{shown}\t{answer}", choice.name())
    };
    for name in collect_names()? {
        ask(&name, Unassigned::Client, 1000, Some(b"user-3"))?;
    }
    let mut random = fastrand::Rng::with_seed(1);
    for name in own {
        for choice in Unassigned::ALL {
            for (n, key) in [(7, None), (7, Some("")), (7, Some("caf\u{e9}")), (0, Some("a"))] {
                ask(name, choice, n, key.map(str::as_bytes))?;
            }
        }
        for length in (1..=70).chain([127, 128, 300]) {
            let key: Vec<u8> = (0..length).map(|_| random.u8(..)).collect();
            let n = random.i64(1..=i64::from(i32::MAX) >> (length % 28));
            ask(name, Unassigned::Client, n, Some(&key))?;
        }
    }
    for row in PARTITIONER_ROWS.iter().skip(PARTITIONERS.len()) {
        let part = row.rule().and_then(Rule::key_part).ok_or("a row without a part")?;
        for key in ["ab", "a?b?c", "?a", "a?"] {
            let key = key.replace('?', &char::from(part.separator()).to_string());
            ask(row.name(), Unassigned::Client, 1000, Some(key.as_bytes()))?;
        }
    }
    ask("java+before=!", Unassigned::Client, 1000, None)?;
    Ok(out.flush()?)
}

fn compute_result(
    name: &str,
    choice: Unassigned,
    n: i64,
    key: Option<&[u8]>,
) -> Result<String, copartition::Error> {
    let drop_in = DropIn::new(Partitioner::named(name)?, choice);
    let partition = drop_in.partition(key, PartitionCount::try_from(n)?)?;
    Ok(format!("{} {}", drop_in.partitioner().name(), partition.map_or(-1, i64::from)))
}

/// Lists every way to name a row of the catalogue, also at the ends of its versions.
fn collect_names() -> std::io::Result<BTreeSet<String>> {
    let mut names = BTreeSet::new();
    for row in CLIENTS {
        let setting = row.setting_name().map(|it| format!(":{it}")).unwrap_or_default();
        let versions = [row.since, row.until].into_iter().flatten();
        names.extend(versions.map(|version| format!("{}@{version}{setting}", row.name)));
        names.extend([row.name.into(), row.full_name(), format!("{}{setting}", row.name)]);
    }
    names.extend(PARTITIONERS.iter().flat_map(Partitioner::aliases).map(|it| (*it).into()));
    // The tables of packages and of suggestions are private, so their words come from the source.
    let tables = Path::new(env!("CARGO_MANIFEST_DIR")).join("../copartition/src/client");
    for file in fs::read_dir(tables)? {
        let source = fs::read_to_string(file?.path())?;
        let quoted = source.lines().flat_map(|line| line.split('"').skip(1).step_by(2));
        names.extend(quoted.filter(|it| !it.contains(char::is_whitespace)).map(String::from));
    }
    Ok(names)
}
