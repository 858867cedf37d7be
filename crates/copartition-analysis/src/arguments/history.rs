//! A topic's partition count history, as the option `--history` gives it.
//!
//! Adding partitions changes where keys go, so a record must be checked against the count that the
//! topic had when the record was sent.

use copartition::PartitionCount;

use super::{is_before, parse_timestamp_or_age, parse_unsigned};
use crate::error::Error;

/// A period during which a topic had one partition count. It starts when the previous period of the
/// history ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionCountPeriod {
    /// The topic's partition count.
    pub partition_count: PartitionCount,
    /// When this count ended, in milliseconds since 1970; `None` when that is not known, or when
    /// the topic still has it.
    pub until: Option<i64>,
}

impl PartitionCountPeriod {
    /// Parses the partition counts that a topic had, the oldest first. `12,24@TIME` means 12 until
    /// TIME and 24 since then. Without `@TIME`, the time of the change is unknown. TIME is parsed
    /// by [`parse_timestamp_or_age`].
    ///
    /// # Errors
    ///
    /// Fails if a count or time is invalid, the first count has a time, or the times do not ascend.
    ///
    /// ```
    /// use copartition_analysis::PartitionCountPeriod;
    ///
    /// let periods = PartitionCountPeriod::parse_history("12,24@2026-11-30T00:00:00Z")?;
    /// let (old, new) = (periods[0], periods[1]);
    /// assert_eq!((old.partition_count.get(), old.until), (12, Some(1_795_996_800_000)));
    /// assert_eq!((new.partition_count.get(), new.until), (24, None));
    /// # Ok::<(), copartition_analysis::Error>(())
    /// ```
    pub fn parse_history(text: &str) -> Result<Vec<Self>, Error> {
        let mut periods: Vec<Self> = Vec::new();
        let mut last_change = None;
        for entry in text.split(',') {
            let (count, start) = match entry.split_once('@') {
                Some((count, start)) => (count, Some(parse_timestamp_or_age(start)?)),
                None => (entry, None),
            };
            let partition_count = parse_partition_count(count)?;

            // The time at which this count started is the end of the previous period.
            if let Some(start) = start {
                let Some(previous) = periods.last_mut() else {
                    return Err(invalid_history(text, "no time on the first count"));
                };
                if last_change.is_some_and(|last_change| start <= last_change) {
                    return Err(invalid_history(text, "times in ascending order"));
                }
                previous.until = Some(start);
                last_change = Some(start);
            }
            periods.push(Self { partition_count, until: None });
        }
        Ok(periods)
    }

    /// Parses the history of a topic that now has `current_count` partitions. If `text` is `None`,
    /// the topic always had that count.
    ///
    /// # Errors
    ///
    /// Fails like [`parse_history`](Self::parse_history), and if the last count is not
    /// `current_count`.
    pub fn parse_history_ending_with(
        text: Option<&str>,
        current_count: PartitionCount,
    ) -> Result<Vec<Self>, Error> {
        let Some(text) = text else {
            return Ok(vec![Self { partition_count: current_count, until: None }]);
        };
        let history = Self::parse_history(text)?;
        match history.last() {
            Some(last) if last.partition_count != current_count => Err(Error::new(format_args!(
                "history must end with the topic's partition count {}, got {}",
                current_count.get(),
                last.partition_count.get()
            ))),
            _ => Ok(history),
        }
    }

    /// Returns the periods of `history` in which a record with this timestamp may have been sent.
    ///
    /// That is one period if the times of the changes are known, and all periods if the record has
    /// no timestamp. For the history `6,12,24@200`, time 150 gives the counts 6 and 12, and time
    /// 200 gives 24.
    pub fn possible_at(history: &[Self], timestamp: Option<i64>) -> &[Self] {
        let Some(time) = timestamp else {
            return history;
        };
        let has_ended = |period: &Self| period.until.is_some_and(|until| !is_before(time, until));
        let ended_count = history.iter().rposition(has_ended).map_or(0, |index| index + 1);
        let (_, remaining) = history.split_at(ended_count);

        // A period with an unknown end may have been followed by the next one already. The first
        // period with a known end is therefore the last candidate.
        let last_candidate = remaining.iter().position(|period| period.until.is_some());
        let candidate_count = last_candidate.map_or(remaining.len(), |index| index + 1);
        let (candidates, _) = remaining.split_at(candidate_count);
        candidates
    }
}

fn parse_partition_count(text: &str) -> Result<PartitionCount, Error> {
    let count = match parse_unsigned::<i64>(text.as_bytes()) {
        Some(number) => PartitionCount::try_from(number),
        None => Err(copartition::Error::partition_count(text)),
    };
    count.map_err(Error::new)
}

fn invalid_history(text: &str, requirement: &str) -> Error {
    Error::new(format_args!("history must be like 12,24@TIME, with {requirement}, got {text:?}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts_at(history: &str, time: Option<i64>) -> Result<Vec<u32>, Error> {
        let history = PartitionCountPeriod::parse_history(history)?;
        Ok(PartitionCountPeriod::possible_at(&history, time)
            .iter()
            .map(|period| period.partition_count.get())
            .collect())
    }

    #[test]
    fn possible_at_returns_the_periods_that_can_contain_the_timestamp() -> Result<(), Error> {
        for (history, time, expected) in [
            ("12", Some(5), &[12][..]),
            ("12,24@100", Some(99), &[12]),
            ("12,24@100", Some(100), &[24]),
            ("12,24@100", None, &[12, 24]),
            ("12,24", Some(5), &[12, 24]),
            ("6,12@100,24@200", Some(150), &[12]),
            ("6,12@100,24@200", Some(200), &[24]),
            ("6,12,24@200", Some(150), &[6, 12]),
            ("6,12@100,24", Some(150), &[12, 24]),
            ("6,12@100,24", Some(50), &[6]),
        ] {
            assert_eq!(counts_at(history, time)?, expected, "{history} at {time:?}");
        }
        Ok(())
    }

    #[test]
    fn malformed_history_is_rejected() {
        for text in ["", "0", "12,", "12@5", "12,24@", "12,24@5,48@5", "12;24", "12,24@soon"] {
            assert!(PartitionCountPeriod::parse_history(text).is_err(), "{text}");
        }
    }
}
