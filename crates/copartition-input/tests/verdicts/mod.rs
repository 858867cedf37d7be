//! A randomized test that reading a file never reverses the verdict of `verify` or `split-keys`.
//!
//! Each seed generates a topic (`topic.rs`) and a dump of it (`file.rs`, `formats.rs`), which is
//! then read and analyzed (`reading.rs`). The outcome must be the true verdict with the true
//! records, "cannot tell", or an error. If the error suggests flags, each suggestion must read the
//! file, and one must give the true records, unless the file consists of several dumps.
//!
//! A *treatment* is a named complication of a dump, such as `cut` (truncated) or `joined`
//! (concatenated). A dump without any is `plain` and must not be rejected, or `guessed` if
//! detection may fail to confirm its format. `COPARTITION_FULL_TESTS=1` asks for a full run. This
//! command runs other seeds, and prints how many files got a verdict:
//!
//! ```text
//! SEEDS=0..20000 cargo test -p copartition-input --test integration verdicts:: -- --nocapture
//! ```
//!
//! `SEEDS=17..18` repeats one file, and prints it if it fails.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test must stop at a mistake")]

mod file;
mod formats;
mod reading;
mod topic;

use std::collections::BTreeMap;
use std::ops::Range;

use fastrand::Rng;

use file::DumpFile;
use reading::{Verdicts, read, read_in_random_chunks, read_with_flags, suggested_flags};
use topic::Difficulty;

use crate::scale::is_full_run;

/// The seeds and the expectations for one kind of topic.
struct Suite {
    difficulty: Difficulty,
    /// The seeds of a full run. A normal run uses the first tenth.
    full_seeds: Range<u64>,
    /// Higher seeds that produce rare cases, which a full run adds.
    rare_seeds: [u64; 6],
    /// For each treatment, the percentage of its files that must get a verdict in a full run.
    /// Without these limits, a reader that rejects every file would pass. Most files have several
    /// treatments, and `all` counts every file.
    min_judged_percent: &'static [(&'static str, usize)],
}

/// How many files had a treatment, and how many of them got a verdict from `verify`.
#[derive(Clone, Copy, Debug, Default)]
struct TreatmentCounts {
    files: usize,
    judged: usize,
}

#[test]
fn no_file_gets_the_opposite_verdict() {
    run_suite(&Suite {
        difficulty: Difficulty::Simple,
        full_seeds: 0..500,
        // A truncated key in hex or base64, and a value that takes the key's column.
        rare_seeds: [1747, 2214, 2228, 2593, 3187, 3997],
        min_judged_percent: &[
            ("all", 50),
            ("plain", 100),
            ("joined", 25),
            ("printed", 50),
            ("padded", 50),
            ("encoded keys", 50),
            ("log lines", 40),
            ("marks", 40),
            ("cut", 20),
            ("gzip", 40),
            ("UTF-16", 40),
        ],
    });
}

#[test]
fn no_file_of_a_tricky_topic_gets_the_opposite_verdict() {
    run_suite(&Suite {
        difficulty: Difficulty::Tricky,
        // Some tricky topics are long, so there are fewer of them.
        full_seeds: 0..300,
        // Thousands of null keys before the first key, and a truncated last line.
        rare_seeds: [541, 664, 815, 1002, 1399, 1613],
        min_judged_percent: &[
            ("all", 75),
            ("plain", 100),
            ("guessed", 90),
            ("long", 70),
            ("hint", 90),
        ],
    });
}

fn run_suite(suite: &Suite) {
    let default_seeds =
        if is_full_run() { suite.full_seeds.clone() } else { 0..suite.full_seeds.end / 10 };
    let seeds = seeds_from_env().unwrap_or(default_seeds);
    let has_full_seeds = seeds == suite.full_seeds;
    let rare_seeds: &[u64] = if has_full_seeds { &suite.rare_seeds } else { &[] };

    let mut failures = Vec::new();
    let mut rejected_for_two_topics = 0;
    let mut counts = BTreeMap::<&str, TreatmentCounts>::new();
    for seed in seeds.clone().chain(rare_seeds.iter().copied()) {
        let rng = &mut Rng::with_seed(seed);
        let mut file = DumpFile::generate(rng, suite.difficulty);
        let mut result = read(&file);

        if let Err(problem) = check_result(&mut file, &mut result, rng.fork()) {
            let outcome = result.as_ref().map(|verdicts| {
                (verdicts.is_placed_like_java, verdicts.has_no_split_keys, verdicts.records.len())
            });
            let sample_line = file.text.lines().nth_back(2).unwrap_or_default();
            failures.push(format!(
                "seed {seed} {:?} {sample_line:?}: {problem}: {outcome:?}",
                file.treatments
            ));
            if seeds.end - seeds.start == 1 {
                eprintln!("{}, -n {}:\n{}", file.name, file.partition_count.get(), file.text);
            }
        }

        let is_judged = result.is_ok_and(|verdicts| verdicts.is_placed_like_java.is_some());
        rejected_for_two_topics += usize::from(file.has_two_topics && !is_judged);
        for treatment in file.treatments.iter().chain(&["all"]) {
            let treatment_counts = counts.entry(treatment).or_default();
            treatment_counts.files += 1;
            treatment_counts.judged += usize::from(is_judged);
        }
    }

    eprintln!("files and verdicts of seeds {seeds:?}: {counts:?}");
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
    if has_full_seeds {
        // No such file may get a verdict. This shows that the generator has made enough of them.
        if suite.difficulty == Difficulty::Simple {
            assert!(rejected_for_two_topics >= 10, "{rejected_for_two_topics}: {counts:?}");
        }
        for &(treatment, min_percent) in suite.min_judged_percent {
            let TreatmentCounts { files, judged } = counts[treatment];
            assert!(files >= 10 && judged * 100 >= files * min_percent, "{treatment}: {counts:?}");
        }
    }
}

/// Checks the `result` of reading a file without flags, and returns what is wrong with it.
///
/// If the result is an error that suggests flags, the file gets the treatment `hint`, and `result`
/// is replaced by the verdicts that the right flags give.
fn check_result(
    file: &mut DumpFile,
    result: &mut Result<Verdicts, String>,
    chunk_rng: Rng,
) -> Result<(), String> {
    let chunked_result = read_in_random_chunks(file, chunk_rng);
    if *result != chunked_result {
        return Err(format!("in random chunks it gives {chunked_result:?}"));
    }

    let error = match &*result {
        Ok(verdicts) => return check_verdicts(file, verdicts),
        Err(error) => error,
    };
    if file.treatments.contains(&"plain") {
        return Err("a plain file is rejected".into());
    }

    let suggestions = suggested_flags(error);
    // No flags can describe the several formats of a concatenated file.
    if suggestions.is_empty() || file.is_concatenated() {
        return Ok(());
    }
    file.treatments.push("hint");
    *result = Ok(try_suggestions(file, &suggestions)?);
    Ok(())
}

/// Reads a file with each suggested set of flags, and returns the verdicts of the first that gives
/// the true records. Fails if there is none, or if any suggestion causes an error.
fn try_suggestions(file: &DumpFile, suggestions: &[&str]) -> Result<Verdicts, String> {
    let mut results = Vec::new();
    for flags in suggestions {
        results
            .push(read_with_flags(file, flags).map_err(|error| format!("{flags} gives {error}"))?);
    }
    let is_correct = |verdicts: &Verdicts| {
        verdicts.records.starts_with(file.complete_records())
            && check_verdicts(file, verdicts).is_ok()
    };
    results.into_iter().find(is_correct).ok_or_else(|| "no hint gives the true records".into())
}

/// Checks verdicts against the truth about a file. Two results of "cannot tell" always pass.
fn check_verdicts(file: &DumpFile, verdicts: &Verdicts) -> Result<(), String> {
    if verdicts.is_placed_like_java.is_none() && verdicts.has_no_split_keys.is_none() {
        return Ok(());
    }
    if file.has_two_topics {
        return Err("two topics have a verdict".into());
    }
    let complete = file.complete_records();
    if !verdicts.records.starts_with(complete) || verdicts.records.len() > file.records.len() {
        return Err(format!("{} records must be read as they are", complete.len()));
    }

    // A truncated record may be read or skipped, so a verdict may match the truth with or without
    // that record. It must not be based on a damaged version of the record.
    let is_acceptable = |verdict: Option<bool>, truth: &dyn Fn(&[topic::Record]) -> bool| {
        verdict.is_none_or(|verdict| verdict == truth(complete) || verdict == truth(&file.records))
    };
    if !is_acceptable(verdicts.is_placed_like_java, &|records| {
        topic::is_placed_like_java(records, file.partition_count)
    }) {
        return Err("verify has the opposite verdict".into());
    }
    if !is_acceptable(verdicts.has_no_split_keys, &topic::has_no_split_keys) {
        return Err("split-keys has the opposite verdict".into());
    }
    Ok(())
}

/// Returns the range in the environment variable `SEEDS`, if that is set.
fn seeds_from_env() -> Option<Range<u64>> {
    let text = std::env::var("SEEDS").ok()?;
    let range =
        text.split_once("..").and_then(|(start, end)| Some(start.parse().ok()?..end.parse().ok()?));
    Some(range.filter(|range| !range.is_empty()).expect("SEEDS must be a range such as 0..20000"))
}
