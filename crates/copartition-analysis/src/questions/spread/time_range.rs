use crate::records::RecordMetadata;

/// The time from the first record to the last, by their timestamps. These come from the producers,
/// unless the topic uses `LogAppendTime`.
#[derive(Clone, Copy)]
pub(super) struct TimeSeen {
    /// The first timestamp, in milliseconds since 1970.
    pub(super) first: i64,
    /// The last one, which is later.
    pub(super) last: i64,
}

impl TimeSeen {
    /// Returns the amount per second, such as the bytes of a partition.
    pub(super) fn per_second(&self, amount: u64) -> f64 {
        amount as f64 * 1000.0 / (self.last as f64 - self.first as f64)
    }
}

/// The timestamps so far.
#[derive(Default)]
pub(super) struct Times {
    seen: Option<TimeSeen>,
    untimed_records: bool,
}

impl Times {
    #[inline]
    pub(super) fn add(&mut self, log: &RecordMetadata) {
        let Some(time) = log.timestamp else {
            self.untimed_records = true;
            return;
        };
        let seen = self.seen.get_or_insert(TimeSeen { first: time, last: time });
        (seen.first, seen.last) = (seen.first.min(time), seen.last.max(time));
    }

    /// Returns the period; `None` if a record has no timestamp, or all have the same one.
    pub(super) fn seen(&self) -> Option<TimeSeen> {
        self.seen.filter(|seen| !self.untimed_records && seen.first < seen.last)
    }
}
