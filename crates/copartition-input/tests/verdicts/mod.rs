//! Holds the readers of files to one promise: a file gets its true verdict with its true records,
//! "cannot tell" or an error, and never the opposite verdict. If the error suggests options, each of them
//! reads the file, and one gives its true records.
//!
//! `SEEDS=0..20000 cargo test -p copartition-input --test integration verdicts:: -- --nocapture` runs other seeds,
//! and prints the counts. `SEEDS=17..18` repeats one file, and prints it if it fails.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test must stop at a mistake")]

mod file;
mod formats;
mod reading;
mod topic;

use std::collections::BTreeMap;
use std::ops::Range;

use fastrand::Rng;

use file::File;
use reading::{Verdicts, hints, read};

use crate::scale::is_full_run;

/// Later seeds with rare files: a cut key in hex or base64, and a value that takes the key's column.
const RARE_SEEDS: [u64; 6] = [1747, 2214, 2228, 2593, 3187, 3997];

/// The same for tricky topics: thousands of null keys before the first key, and a cut last line.
const RARE_TRICKY_SEEDS: [u64; 6] = [541, 664, 815, 1002, 1399, 1613];

#[test]
fn no_file_gets_the_opposite_verdict() {
    check(false, &LEAST_JUDGED);
}

#[test]
fn no_file_of_a_tricky_topic_gets_the_opposite_verdict() {
    check(true, &[("all", 75), ("plain", 100), ("guessed", 90), ("long", 70), ("hint", 90)]);
}

fn check(is_tricky: bool, least_judged: &[(&str, usize)]) {
    // Some tricky topics are long, so there are fewer of them.
    let full_seeds = if is_tricky { 0..300 } else { 0..500 };
    let default_seeds = if is_full_run() { full_seeds.clone() } else { 0..full_seeds.end / 10 };
    let seeds = seeds().unwrap_or(default_seeds);
    let mut failures = Vec::new();
    // How many files had each treatment, and how many of them got a verdict.
    let mut counts = BTreeMap::<&str, (usize, usize)>::new();
    let mut rare = Vec::new();
    if seeds == full_seeds {
        rare.extend(if is_tricky { RARE_TRICKY_SEEDS } else { RARE_SEEDS });
    }
    for seed in seeds.clone().chain(rare) {
        let random = &mut Rng::with_seed(seed);
        let mut file = File::draw(random, is_tricky);
        let (mut whole, in_pieces) = (read(&file, "", None), read(&file, "", Some(random.fork())));
        let fault = match &whole {
            _ if whole != in_pieces => Some(format!("in pieces it gives {in_pieces:?}")),
            Ok(verdicts) => fault_of(&file, verdicts),
            Err(_) if file.story.contains(&"plain") => Some("a plain file is refused".into()),
            // No option describes two formats.
            Err(why) if hints(why).is_empty() || !file.has_one_layout() => None,
            Err(why) => {
                file.story.push("hint");
                follow(&file, &hints(why)).map(|verdicts| whole = Ok(verdicts)).err()
            }
        };
        if let Some(fault) = fault {
            let outcome = whole.as_ref().map(|it| (it.is_right, it.is_whole, it.records.len()));
            let line = file.text.lines().nth_back(2).unwrap_or_default();
            failures.push(format!("seed {seed} {:?} {line:?}: {fault}: {outcome:?}", file.story));
            if seeds.end - seeds.start == 1 {
                eprintln!("{}, -n {}:\n{}", file.name, file.count.get(), file.text);
            }
        }
        for treatment in file.story.iter().chain(&["all"]) {
            let (files, judged) = counts.entry(treatment).or_default();
            *files += 1;
            *judged += usize::from(whole.as_ref().is_ok_and(|it| it.is_right.is_some()));
        }
    }
    eprintln!("files and verdicts of seeds {seeds:?}: {counts:?}");
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
    if seeds == full_seeds {
        // Refusing everything would keep the promise too.
        for &(treatment, least_percent) in least_judged {
            let (files, judged) = counts[treatment];
            assert!(
                files >= 10 && judged * 100 >= files * least_percent,
                "{treatment}: {counts:?}"
            );
        }
    }
}

/// The share of the files with a treatment that must get a verdict. Most files have several.
const LEAST_JUDGED: [(&str, usize); 12] = [
    ("all", 50),
    ("plain", 100),
    ("joined", 25),
    ("printed", 50),
    ("padded", 50),
    ("encoded keys", 50),
    ("two topics", 0),
    ("log lines", 40),
    ("marks", 40),
    ("cut", 20),
    ("gzip", 40),
    ("UTF-16", 40),
];

/// Reads a file with each hint, and returns what the right one gives.
fn follow(file: &File, hints: &[&str]) -> Result<Verdicts, String> {
    let with =
        |options: &&str| read(file, options, None).map_err(|why| format!("{options} gives {why}"));
    let all = hints.iter().map(with).collect::<Result<Vec<_>, _>>()?;
    let is_true = |got: &Verdicts| {
        got.records.starts_with(&file.records[..file.whole_records])
            && fault_of(file, got).is_none()
    };
    all.into_iter().find(is_true).ok_or_else(|| "no hint gives the true records".into())
}

/// Says what is wrong with the verdicts about a file, if anything is.
fn fault_of(file: &File, got: &Verdicts) -> Option<String> {
    if got.is_right.is_none() && got.is_whole.is_none() {
        return None;
    }
    if file.has_two_topics {
        return Some("two topics have a verdict".into());
    }
    let (certain, all) = (&file.records[..file.whole_records], file.records.as_slice());
    if !got.records.starts_with(certain) || got.records.len() > all.len() {
        return Some(format!("{} records must be read as they are", certain.len()));
    }
    // A record that was cut may be read or not, but it must not make up a fault.
    let is_true = |verdict: Option<bool>, truth: &dyn Fn(&[topic::Record]) -> bool| {
        verdict.is_none_or(|verdict| verdict == truth(certain) || verdict == truth(all))
    };
    if !is_true(got.is_right, &|records| topic::is_right(records, file.count)) {
        return Some("verify has the opposite verdict".into());
    }
    (!is_true(got.is_whole, &topic::is_whole)).then(|| "split-keys has the opposite verdict".into())
}

fn seeds() -> Option<Range<u64>> {
    let text = std::env::var("SEEDS").ok()?;
    let range =
        text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    Some(range.filter(|range| !range.is_empty()).expect("SEEDS must be a range such as 0..20000"))
}
