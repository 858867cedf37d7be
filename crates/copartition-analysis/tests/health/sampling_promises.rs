//! Runs the commands again with so little memory that they sample the keys, and compares their
//! results with those for unlimited memory.

use crate::TestResult;
use crate::commands::{self, CommandOutput};
use crate::promises::Trial;

/// The key memory, in bytes, for 6 stored keys and 55 digests.
const MIN_KEY_MEMORY: usize = 1 << 10;

/// Enough memory, in bytes, for a key's digest, but far too little for the key.
const BYTES_PER_DIGEST: usize = 40;

impl Trial<'_> {
    /// Checks the results for a topic whose keys do not fit in memory. Every second history is read
    /// one partition after another.
    pub(crate) fn check_with_little_memory(&mut self) -> TestResult {
        let mut topic = self.topic.clone();
        if self.history.seed.is_multiple_of(2) {
            topic.records.sort_by_key(|record| record.partition);
        }

        let key_memory = self.identify.integer_at("/keys")? * BYTES_PER_DIGEST;
        let [identify, split_keys] = commands::check_with_memory(&topic, key_memory)?;
        self.record_always(
            "little memory: the keys are sampled",
            identify.text_at("/sampled")? == "true",
        );
        let is_exact = have_same(&identify, &self.identify, &["/keys", "/split_keys"])?
            && have_same(&split_keys, &self.split_keys, &["/keys", "/split_keys"])?;
        self.record_always("little memory: the counts of keys are exact", is_exact);
        // Two forms with overlapping ids cannot be compared, which gives "cannot tell" with their names.
        let has_two_forms = !self.history.producers.is_sorted_by(|one, next| one.form == next.form);
        let is_uncompared = |output: &CommandOutput| {
            has_two_forms && output.report.contains("too many keys to compare those written")
        };
        let has_same_status = |output: &CommandOutput, exact: &CommandOutput| {
            output.exit_code == exact.exit_code
                || ((exact.exit_code, output.exit_code) == (0, 3) && is_uncompared(output))
        };
        let is_same = has_same_status(&identify, &self.identify)
            && has_same_status(&split_keys, &self.split_keys);
        self.record_always(
            "little memory: the exit statuses are the same, or name two forms",
            is_same,
        );
        let kinds = |output: &CommandOutput| -> TestResult<_> {
            let mut kinds = output.array_field("/findings", "kind")?;
            kinds.retain(|kind| kind != "too_many_keys" || !is_uncompared(output));
            Ok(kinds)
        };
        let is_same = kinds(&identify)? == kinds(&self.identify)?
            && have_same(&identify, &self.identify, &["/partitioner"])?;
        // Rules with few keys are significant or not by a small margin, which a sample can tip.
        self.record_budgeted(1.0, "little memory: the findings are the same", true, is_same);

        let [identify, split_keys] = commands::check_with_memory(&topic, MIN_KEY_MEMORY)?;
        let exit_codes = [identify.exit_code, split_keys.exit_code];
        self.record_invariant(
            "no memory for digests: a split key does not pass",
            self.split_keys.integer_at("/split_keys")? > 0,
            !exit_codes.contains(&0),
        );
        self.record_invariant(
            "no memory for digests: ids in two forms do not pass",
            !self.split_keys.array_field("/two_encodings", "ids")?.is_empty(),
            !exit_codes.contains(&0),
        );
        let names_forms = is_uncompared(&identify) && is_uncompared(&split_keys);
        self.record_invariant(
            "no memory for digests: a healthy topic with one rule passes",
            self.identify.exit_code == 0 && self.identify.text_at("/verdict")? == "one",
            exit_codes == [0, 0] || (names_forms && exit_codes == [3, 3]),
        );
        Ok(())
    }
}

/// Returns whether two documents have equal values at these JSON pointers.
fn have_same(one: &CommandOutput, other: &CommandOutput, pointers: &[&str]) -> TestResult<bool> {
    for pointer in pointers {
        if one.text_at(pointer)? != other.text_at(pointer)? {
            return Ok(false);
        }
    }
    Ok(true)
}
