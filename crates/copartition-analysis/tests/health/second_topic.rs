//! A model of the other topics that a topic's producers write.
//!
//! Each producer also writes a topic of its own, which is healthy because nobody else writes it. A
//! change of the producer's partitioner or key form reaches that topic too, unless the step limits
//! the change to one topic.

use fastrand::Rng;

use crate::TestResult;
use crate::history::{History, Producer};
use crate::topic::Record;

/// The words with which a step limits a change to the topic under repair.
const LIMITS: [&str; 2] = ["or a second producer for this topic", "other topics as they are"];

/// Returns whether a step, which has changed the producers from `before` to `after`, makes a
/// tombstone miss its value in a second topic. That topic has the entities of `records`.
pub(crate) fn is_damaged(
    step: &str,
    before: &History,
    after: &History,
    records: &[Record],
) -> TestResult<bool> {
    if LIMITS.iter().any(|limit| step.contains(limit)) {
        return Ok(false);
    }
    for (old, changed) in before.producers.iter().zip(&after.producers) {
        // A stale partition count belongs to one topic, so its repair changes no other.
        let new = Producer { stale_count: old.stale_count, ..changed.clone() };
        for &Record { entity, timestamp, .. } in records.iter().take(100) {
            let locate = |producer: &Producer| -> TestResult<_> {
                let partition =
                    before.place(producer, entity, timestamp, &mut Rng::with_seed(0))?;
                Ok((producer.form.serialize(entity, timestamp), partition))
            };
            if locate(old)? != locate(&new)? {
                return Ok(true);
            }
        }
    }
    Ok(false)
}
