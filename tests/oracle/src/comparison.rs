//! Comparisons that run in parallel, each with another client.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Instant;

use crate::Result;

/// More differences of one comparison are counted, not shown.
const SHOWN: usize = 10;

/// The result of one comparison.
pub(crate) struct Compared {
    /// What was asked for, in words.
    pub(crate) told: String,
    /// How many answers were compared.
    pub(crate) cases: usize,
    pub(crate) differences: Vec<String>,
}

/// The name of what is compared, and how.
pub(crate) type Comparison<'a> = (String, Box<dyn Fn() -> Result<Compared> + Sync + 'a>);

/// The result of several comparisons. The greatest is reported, and its number is the exit status.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Outcome {
    Same = 0,
    /// A client gave no answers.
    Failed = 1,
    /// A client gave an answer that differs.
    Different = 2,
}

/// Runs all, as many at a time as there are processors, and prints a line for each.
pub(crate) fn run(what: &str, comparisons: &[Comparison<'_>]) -> Outcome {
    let counters: [AtomicUsize; 4] = Default::default();
    let [next, cases, differ, failed] = &counters;
    let work = || {
        while let Some((name, compare)) = comparisons.get(next.fetch_add(1, Ordering::Relaxed)) {
            let started = Instant::now();
            match compare() {
                Ok(compared) => {
                    let differences = compared.differences.len();
                    cases.fetch_add(compared.cases, Ordering::Relaxed);
                    differ.fetch_add(differences, Ordering::Relaxed);
                    println!("{}", line(name, started.elapsed().as_secs_f32(), &compared));
                }
                Err(why) => {
                    failed.fetch_add(1, Ordering::Relaxed);
                    println!("{name}: FAILED: {why}");
                }
            }
        }
    };
    std::thread::scope(|threads| {
        for _ in 0..std::thread::available_parallelism().map_or(1, Into::into) {
            threads.spawn(work);
        }
    });
    let [_, cases, differ, failed] = counters.map(AtomicUsize::into_inner);
    if !comparisons.is_empty() {
        println!("{cases} {what}, {differ} differ\n");
    }
    match (differ, failed) {
        (0, 0) => Outcome::Same,
        (0, _) => Outcome::Failed,
        _ => Outcome::Different,
    }
}

fn line(name: &str, seconds: f32, compared: &Compared) -> String {
    let Compared { told, differences, .. } = compared;
    let mut line = format!("{name}: {told}, {seconds:.1} s");
    if !differences.is_empty() {
        line += &format!(", {} DIFFER:", differences.len());
        line.extend(differences.iter().take(SHOWN).map(|difference| format!("\n  {difference}")));
    }
    if differences.len() > SHOWN {
        line += &format!("\n  and {} more", differences.len() - SHOWN);
    }
    line
}
