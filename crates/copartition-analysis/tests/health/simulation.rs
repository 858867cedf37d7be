//! Holds the commands to their promises, for histories that are drawn from seeds.
//!
//! `SEEDS=0..20000 cargo test -p copartition-analysis --test health drawn -- --nocapture` runs other
//! seeds, and prints the counts. `SEEDS=17..18` repeats one history.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;

use statrs::distribution::{Binomial, DiscreteCDF};

use crate::history::History;
use crate::promises::Trial;
use crate::scale::is_full_run;
use crate::{Outcome, commands, draw};

const QUICK_SEEDS: Range<u64> = 0..20;
const FULL_SEEDS: Range<u64> = 0..300;
/// A failure prints this many stories for each promise, the shortest ones.
const MOST_STORIES: usize = 10;
const MOST_SEEDS: usize = 30;
/// The seeds of a full run must try so many promises: one that never applies would pass unnoticed.
const PROMISES: usize = 48;

#[test]
fn drawn_histories_are_judged_as_promised() -> Outcome {
    commands::stop_the_clock();
    let seeds = seeds()?;
    let mut tallies: BTreeMap<&str, Tally> = BTreeMap::new();
    for seed in seeds.clone() {
        let history = draw::history(seed);
        let trial = match Trial::run(&history) {
            Ok(trial) => trial,
            Err(why) => {
                let failure = Failure {
                    size: size(&history),
                    seed,
                    story: format!("seed {seed}: {history}{why}"),
                };
                tallies
                    .entry("every printed step and command can be run")
                    .or_default()
                    .failures
                    .push(failure);
                continue;
            }
        };
        for check in &trial.checks {
            let tally = tallies.entry(check.promise).or_default();
            tally.histories += 1;
            tally.budget = check.budget;
            if !check.is_kept {
                let story = format!("seed {seed}: {history}{}", trial.summary()?);
                tally.failures.push(Failure { size: size(&history), seed, story });
            }
        }
    }
    let mut counts = format!("seeds {seeds:?}\napplies  broken  budget  promise\n");
    let mut broken = Vec::new();
    for (promise, Tally { histories, budget, failures }) in &mut tallies {
        writeln!(counts, "{histories:7} {:7} {budget:6}%  {promise}", failures.len())?;
        if !is_within_budget(failures.len(), *histories, *budget)? {
            broken.push(*promise);
        }
        if !failures.is_empty() {
            let seeds: Vec<_> = failures.iter().take(MOST_SEEDS).map(|it| it.seed).collect();
            eprintln!("\nNOT KEPT: {promise}; first seeds {seeds:?}");
            failures.sort();
            failures.iter().take(MOST_STORIES).for_each(|it| eprintln!("{}", it.story));
        }
    }
    eprintln!("\n{counts}");
    assert!(broken.is_empty(), "over their budgets: {broken:#?}");
    if seeds == FULL_SEEDS {
        let is_tried = |tally: &Tally| tally.histories >= 5;
        assert!(tallies.values().filter(|it| is_tried(it)).count() == PROMISES, "{counts}");
    }
    Ok(())
}

/// A promise that is broken as often as its budget allows fails this for one range of seeds in 10,000.
fn is_within_budget(broken: usize, histories: usize, budget: f64) -> Outcome<bool> {
    let Some(fewer) = broken.checked_sub(1) else { return Ok(true) };
    Ok(budget > 0.0 && Binomial::new(budget / 100.0, histories as u64)?.sf(fewer as u64) > 1e-4)
}

#[derive(Default)]
struct Tally {
    histories: usize,
    budget: f64,
    failures: Vec<Failure>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Failure {
    size: usize,
    seed: u64,
    story: String,
}

/// Counts what a reader of the story has to keep in mind.
fn size(history: &History) -> usize {
    let events = [history.growth.is_some(), history.is_compacted, history.pinned_tenants > 0];
    history.producers.len() + events.into_iter().filter(|happens| *happens).count()
}

fn seeds() -> Outcome<Range<u64>> {
    let Ok(text) = std::env::var("SEEDS") else {
        return Ok(if is_full_run() { FULL_SEEDS } else { QUICK_SEEDS });
    };
    let range =
        text.split_once("..").and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    let range = range.filter(|range| !range.is_empty());
    Ok(range.ok_or_else(|| format!("SEEDS must be a range such as 0..20000, got {text}"))?)
}
