//! Makes the answer of `verify` from its final counts.

use super::{Asked, Verified, VerifyAnalysis};
use crate::advice::{Advice, Diagnosis, format_history_argument};
use crate::answer::SCHEMA_VERSION;
use crate::arguments::{PartitionCountPeriod, now_millis};
use crate::defaults;
use crate::health::{CheckCommand, FindingKind, Health};
use crate::inference::{Inference, Verdict, infer};
use crate::key::{HashedForm, missing_input_error};
use crate::observed::ObservedTopic;
use crate::questions::identify::{
    Identification, describe_wrong_keyless_records, describe_wrong_records,
};
use crate::report::format_time;

impl VerifyAnalysis {
    /// `whole` is the diagnosis of all records, which a topic needs only with wrong records or a history.
    pub(super) fn conclude(self, whole: Option<Diagnosis>) -> Verified {
        let Self { options, resolved, mut totals, mut mismatches, .. } = self;
        let top = options.top.unwrap_or(defaults::TOP);
        let is_list_cut = self.is_list_cut && totals.wrong_records > 0 || mismatches.len() > top;
        mismatches.truncate(top);
        let asked = Asked { resolved, since: options.since, shown: options.key_display };
        totals.keys = self.keys.estimate_count(|()| true);
        let checked = totals.checked_records();
        let asked_keys = options.min_keys.or(options.only_keys.map(|keys| keys.len()));
        let least = asked_keys.unwrap_or(1);
        let allowed = options.max_mismatch.unwrap_or_default();
        let is_allowed = allowed.allows(totals.wrong_records, checked);
        let is_empty_period = asked.since.is_some() && totals.records == 0;
        let is_future = is_empty_period && asked.since > Some(now_millis());
        let is_quiet = is_empty_period && !is_future && asked_keys.is_none();
        let has_enough = totals.keys >= least && checked > 0 || is_quiet;
        let unchecked = self.evidence.inconclusive_reason(resolved.partitioner);
        let is_complete = self.coverage.is_complete() && unchecked.is_none();
        let of_keys = || self.sample.as_ref().map(|sample| Health::from_keys(sample, None));
        let mut health =
            whole.as_ref().map(|it| it.health.clone()).or_else(of_keys).unwrap_or_default();
        let elsewhere = self.elsewhere.filter(|observed| observed.record_count() > 0);
        let is_open = |era: &&PartitionCountPeriod| era.until.is_none();
        let open_eras: Vec<&PartitionCountPeriod> =
            self.history.iter().rev().skip(1).filter(is_open).collect();
        let stale = whole
            .as_ref()
            .filter(|it| it.health.dead_letter_topic.is_none())
            .and_then(|it| it.inference.stale_component());
        let allowed_stale = stale.filter(|stale| {
            open_eras.iter().any(|era| era.partition_count == stale.partition_count)
        });
        let decoded = health.suspected_original_form().filter(|_| !is_allowed).map(|form| {
            format!("cannot tell: the partitions fit {}, not the printed key", form.description())
        });
        if !is_allowed && decoded.is_none() {
            health.add_finding(FindingKind::WrongPartition);
        } else if !is_allowed || !has_enough || !is_complete || allowed_stale.is_some() {
            health.add_finding(FindingKind::NotChecked);
        }
        totals.passed = self.coverage.adjust_status(health.status(CheckCommand::Verify)).passed();
        let hidden = allowed_stale.map(|stale| {
            format!(
                "cannot tell: a producer kept using {} partitions long after others used more, and \
                 without the time of the change its records count as right",
                stale.partition_count.get()
            )
        });
        let cannot_tell = match (totals.records, least) {
            _ if totals.passed.is_some() => None,
            _ if decoded.is_some() => decoded,
            _ if hidden.is_some() => hidden,
            _ if is_future => Some(format!(
                "cannot tell: {} is in the future; a time without a zone is UTC",
                format_time(asked.since)
            )),
            (0, _) => Some("cannot tell: there are no such records".into()),
            _ if unchecked.is_some() => unchecked,
            _ if has_enough && !self.coverage.is_complete() => Some(format!(
                "cannot tell: {} of {checked} records are on the wrong partition",
                totals.wrong_records
            )),
            _ if checked == 0 && resolved.partitioner.input_setting().is_some() => {
                Some(missing_input_error(resolved.partitioner).to_string())
            }
            (_, 0 | 1) => {
                let name = totals.partitioner;
                Some(format!("cannot tell: {name} assigns no partition to these records"))
            }
            _ => Some(format!("cannot tell: {} of {least} keys were checked", totals.keys)),
        };
        let wrong = elsewhere.as_ref().map(infer);
        // A time in the history that is a little off fails a few records, too few to show their count.
        let is_time_off = |whole: &&Inference| {
            let mut keys = elsewhere.iter().flat_map(ObservedTopic::unsorted_keys);
            self.history.iter().any(|era| era.until.is_some())
                && whole.partition_counts() == totals.partitions
                && whole
                    .whole_key_rules()
                    .iter()
                    .map(|it| it.name())
                    .eq(resolved.partitioner.rule().map(|it| it.name()))
                && keys.all(|(key, seen)| seen.iter().all(|on| whole.explains(key, on.partition)))
        };
        let grown = whole.as_ref().map(|it| &it.inference).filter(is_time_off);
        let writers = wrong.as_ref().map(|wrong| grown.unwrap_or(wrong));
        let counts = match (allowed_stale, &wrong) {
            (Some(_), _) => Some(totals.partitions.clone()),
            (None, Some(wrong)) if stale.is_none() => grown
                .map(Inference::partition_counts)
                .or_else(|| totals.with_counts_of(wrong, &resolved)),
            _ => None,
        };
        let history = counts
            .zip(whole.as_ref())
            .map(|(counts, it)| format_history_argument(&counts, &it.inference));
        let both = whole.as_ref().zip(writers);
        let written_by =
            both.and_then(|(whole, wrong)| sole_writer(whole, wrong, totals.partitioner));
        let advice = match both.zip(self.sample.as_ref()) {
            // A topic of Kafka Streams follows its input topic, which is the one to change.
            _ if written_by.is_some() && totals.hashed != HashedForm::WholeKey => None,
            Some(((whole, wrong), sample)) => {
                Some(whole.advice_to_match(resolved.partitioner, wrong, sample))
            }
            None => allowed_stale.and(whole.as_ref()).map(|it| it.advice.clone()),
        };
        let advice = advice.unwrap_or_default();
        let mut why_optional = both
            .filter(|(whole, _)| {
                advice.has_steps() || whole.would_scatter_related_keys(resolved.partitioner)
            })
            .and_then(|(whole, _)| whole.explain_optional_change(resolved.partitioner));
        if advice.has_steps()
            && elsewhere.as_ref().and_then(describe_wrong_keyless_records).is_some()
        {
            why_optional =
                Some("follow the steps only if these records need an order, or are joined".into());
        }
        let elsewhere = wrong.zip(elsewhere).map(|(wrong, records)| {
            let fixes = Advice::new(&records, &wrong, &Health::default()).fixes;
            Identification::new(&wrong, describe_wrong_records(&wrong, &records), fixes)
        });
        let fixes = advice.fixes.clone();
        Verified {
            allows_stale_count: allowed_stale.is_some(),
            is_sampled: self.sample.as_ref().is_some_and(ObservedTopic::is_sampled),
            history,
            why_optional,
            advice,
            written_by,
            two_encodings: health.key_forms.two_encodings.clone(),
            two_spellings: health.key_forms.two_spellings.clone(),
            health,
            schema: SCHEMA_VERSION,
            totals,
            mismatches,
            elsewhere,
            fixes,
            cannot_tell,
            is_list_truncated: is_list_cut,
            asked,
        }
    }
}

/// Returns the other partitioner that wrote the whole topic, if there is one.
fn sole_writer(whole: &Diagnosis, wrong: &Inference, expected: &str) -> Option<&'static str> {
    use Verdict::{Mixture, One, OtherBytes, Several};
    let is_one =
        matches!(whole.inference.verdict, One | Several | OtherBytes) && wrong.verdict != Mixture;
    let own = whole.advice.target_partitioner.filter(|own| is_one && *own != expected);
    own.or_else(|| whole.inference.tool.as_ref()?.partitioner)
}
