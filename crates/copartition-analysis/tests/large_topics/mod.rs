//! Compares the results for topics whose keys do not fit in memory with a brute-force count.
//!
//! Each scenario runs with 6,000 keys and little memory. `scale` repeats it with 250,000 keys and
//! default options. `--all` adds 200,000 keys with little memory, and 2 million keys with default
//! options, which even `split-keys` cannot store. `SEED=7` draws other topics.

mod dead_letters;
mod escapes;
mod key_forms;
mod limits;
mod placement;
mod topic;

use copartition_analysis::{
    CompareOptions, Compared, Identified, IdentifyOptions, SplitKeys, SplitKeysOptions, Verified,
    VerifyOptions,
};
use fastrand::Rng;

use self::topic::{JAVA, PARTITIONS, Record, Topic};

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// The size of a scenario's topics, and the memory with which they are analyzed.
#[derive(Clone, Copy)]
struct Scale {
    keys: usize,
    key_memory: Option<usize>,
}

const SMALL: Scale = Scale { keys: 6_000, key_memory: Some(256 << 10) };
const LARGE: Scale = Scale { keys: 200_000, key_memory: Some(16 << 20) };
const DEFAULT_OPTIONS: Scale = Scale { keys: 250_000, key_memory: None };
const HUGE: Scale = Scale { keys: 2_000_000, key_memory: None };

/// Defines a test at each scale for each scenario.
macro_rules! test_at_each_scale {
    ($($module:ident::$scenario:ident,)*) => {$(
        mod $scenario {
            use super::*;

            #[test]
            fn with_6000_keys() -> TestResult {
                $module::$scenario(SMALL)
            }

            #[test]
            #[ignore = "is slow: `cargo xtask test --all` runs it"]
            fn with_200000_keys() -> TestResult {
                $module::$scenario(LARGE)
            }

            #[test]
            #[ignore = "is slow: the suite `scale` runs it"]
            fn with_default_options() -> TestResult {
                $module::$scenario(DEFAULT_OPTIONS)
            }

            #[test]
            #[ignore = "takes minutes: `cargo xtask test --all` runs it"]
            fn with_2_million_keys() -> TestResult {
                $module::$scenario(HUGE)
            }
        }
    )*};
}

test_at_each_scale! {
    placement::healthy_topic_passes,
    placement::busy_misplaced_keys_are_counted,
    placement::rare_producer_is_named_and_its_keys_are_listed,
    placement::shares_count_the_records_of_busy_keys,
    placement::last_instance_of_a_fixed_producer_is_ongoing,
    placement::late_producer_is_dated,
    placement::late_event_does_not_change_the_start_time,
    placement::few_records_in_the_second_half_have_a_start_time,
    placement::growth_is_located,
    placement::missed_tombstones_are_counted,
    placement::offsets_order_a_partition_despite_clock_skew,
    dead_letters::split_dead_letters_fail,
    escapes::ids_in_two_forms_are_counted,
    escapes::few_ids_without_escapes_are_no_exact_count,
    escapes::ids_in_two_spellings_are_counted,
    escapes::producer_without_escapes_has_stopped,
    key_forms::rare_second_form_is_counted,
    key_forms::changed_schema_is_counted,
    key_forms::random_bytes_pass,
    key_forms::minor_form_fails_a_comparison,
    key_forms::one_form_with_lookalikes_passes,
}

fn new_rng() -> Rng {
    Rng::with_seed(std::env::var("SEED").ok().and_then(|seed| seed.parse().ok()).unwrap_or(1))
}

fn user_key(number: usize) -> String {
    format!("user-{number}")
}

impl Scale {
    /// Returns whether the keys are too many for `split-keys` to store.
    fn exceeds_key_memory(self) -> bool {
        self.key_memory.is_some() || self.keys >= HUGE.keys
    }

    /// Returns one record by Java for each key.
    fn healthy_records(self) -> impl Iterator<Item = Record> + Clone {
        (0..self.keys).map(|number| Record::new(JAVA, user_key(number)))
    }

    fn identify(self, topic: &Topic) -> TestResult<Identified> {
        let options = IdentifyOptions { key_memory: self.key_memory, ..Default::default() };
        topic.analyze(options.start(PARTITIONS)?)
    }

    fn verify(self, topic: &Topic) -> TestResult<Verified> {
        let options = VerifyOptions { key_memory: self.key_memory, ..Default::default() };
        topic.analyze(options.start(PARTITIONS)?)
    }

    fn split_keys(self, topic: &Topic) -> TestResult<SplitKeys> {
        let options = SplitKeysOptions { key_memory: self.key_memory, ..Default::default() };
        topic.analyze(options.start(PARTITIONS)?)
    }

    fn compare(self, topics: [&Topic; 2]) -> TestResult<Compared> {
        let options = CompareOptions { key_memory: self.key_memory, ..Default::default() };
        let mut compared = ["a", "b"].map(|name| options.new_topic(name.into(), PARTITIONS));
        for (compared, topic) in compared.iter_mut().zip(topics) {
            compared.read_source(&mut topic.reader())?;
        }
        Ok(options.run(&compared)?)
    }
}
