//! What the records of a scanned topic show: in one sentence, and as a list of who wrote when.

use super::TopicWriter;
use crate::health::ScanFinding;
use crate::inference::{Inference, Verdict};
use crate::observed::Period;
use crate::questions::identify::Identified;

pub(super) fn evidence(identified: &Identified, finding: ScanFinding) -> String {
    let Inference {
        partition_count: count,
        verdict,
        key_count: keys,
        split_key_count: split_keys,
        ..
    } = identified.inference;
    let (health, told) = (&identified.health, identified.headline());
    let told = match finding {
        ScanFinding::Empty => "there are no records".into(),
        ScanFinding::Consistent if identified.keeps_source_partitions => told,
        ScanFinding::Consistent if count.get() == 1 => "it has one partition".into(),
        ScanFinding::Consistent
            if matches!(verdict, Verdict::None | Verdict::RoundRobin)
                && identified.partitioner.is_none() =>
        {
            format!("no known partitioner, but each of {keys} keys is on one partition")
        }
        ScanFinding::TwoKeyForms => health.key_forms.fault_summary().unwrap_or(told),
        ScanFinding::SimilarKeys if identified.two_spellings.is_empty() => {
            format!("{told}; some keys differ only in their schema")
        }
        ScanFinding::SimilarKeys => {
            format!("{told}; some keys differ only in letter case or leading zeros")
        }
        ScanFinding::SeparatePartitioners | ScanFinding::PinnedKeys => {
            format!("{told}; no key is on two partitions")
        }
        ScanFinding::Skew => {
            let why = identified.skew_facts().filter(|(name, _)| *name == "why");
            why.fold(told, |told, (_, why)| format!("{told}; {why}"))
        }
        ScanFinding::SplitKeys if split_keys > 0 && verdict != Verdict::None => {
            format!("{told}; keys on more than one partition: {split_keys} of {keys}")
        }
        ScanFinding::UnusedPartitions => {
            format!(
                "{told}; a mirror looks so, and so does a topic that grew after its last record"
            )
        }
        ScanFinding::Grown if split_keys + identified.split_inner_keys == 0 => {
            let is_compacted = health.is_compacted == Some(true);
            let why = if is_compacted { "the topic is compacted" } else { "keys repeat" };
            format!("{told}; {why}, and the next record of a key may go to another partition")
        }
        _ => told,
    };
    match health.total_ineffective_tombstones() {
        0 => told,
        missed => format!("{told}; deletes that missed their values: {missed}"),
    }
}

pub(super) fn writers(identified: &Identified) -> Vec<TopicWriter> {
    let inference = &identified.inference;
    let writer = |name, share, period: Option<Period>| TopicWriter {
        name,
        share,
        first_timestamp: period.map(|period| period.first),
        last_timestamp: period.map(|period| period.last),
    };
    let parts = inference.components.iter().map(|part| {
        let mut name = part.describe_clients_and_form();
        if part.partition_count != inference.partition_count {
            name += &format!(", {} partitions", part.partition_count.get());
        }
        writer(
            name,
            Some(part.share),
            if inference.verdict == Verdict::Mixture { part.period() } else { inference.period() },
        )
    });
    let unexplained = (inference.unexplained_share > 0.0).then(|| {
        let name = inference.residual.only_partition.map(|on| format!("always partition {on}"));
        let period = if inference.components.is_empty() {
            inference.period()
        } else {
            inference.residual.activity.map(|it| it.period)
        };
        let unknown = match inference.residual.is_undersampled {
            true => "too little read to name it",
            false => "no known partitioner",
        };
        writer(name.unwrap_or(unknown.into()), Some(inference.unexplained_share), period)
    });
    let forms = identified.two_encodings.iter().take(1).flat_map(|both| {
        both.forms.iter().map(|form| {
            writer(format!("keys {}", form.written), None, form.activity.map(|it| it.period))
        })
    });
    parts.chain(unexplained).chain(forms).collect()
}
