use copartition::PartitionCount;

use super::{parse_timestamp_or_age, parse_unsigned};
use crate::error::Error;

/// A partition count, and until when a topic had it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionCountPeriod {
    /// The topic's partition count.
    pub partition_count: PartitionCount,
    /// When this count ended, in milliseconds since 1970; `None` when that is not known, or when
    /// the topic still has it.
    pub until: Option<i64>,
}

impl PartitionCountPeriod {
    /// Reads the partition counts that a topic had, the oldest first: `12,24@TIME` is 12 until TIME
    /// and 24 since then. Without `@TIME` the time of the change is not known. [`parse_timestamp_or_age`] reads
    /// the time.
    ///
    /// # Errors
    ///
    /// An invalid count or time, a first count with a time, and times that are not in ascending
    /// order.
    ///
    /// ```
    /// use copartition_analysis::PartitionCountPeriod;
    ///
    /// let eras = PartitionCountPeriod::parse_history("12,24@2026-11-30T00:00:00Z")?;
    /// assert_eq!((eras[0].partition_count.get(), eras[0].until), (12, Some(1_795_996_800_000)));
    /// assert_eq!((eras[1].partition_count.get(), eras[1].until), (24, None));
    /// # Ok::<(), copartition_analysis::Error>(())
    /// ```
    pub fn parse_history(text: &str) -> Result<Vec<Self>, Error> {
        let mut eras: Vec<Self> = Vec::new();
        let mut last_change = None;
        for era in text.split(',') {
            let (count, since) = match era.split_once('@') {
                Some((count, since)) => (count, Some(parse_timestamp_or_age(since)?)),
                None => (era, None),
            };
            let count = match parse_unsigned::<i64>(count.as_bytes()) {
                Some(number) => PartitionCount::try_from(number),
                None => Err(copartition::Error::partition_count(count)),
            };
            let count = count.map_err(Error::new)?;
            match (eras.last_mut(), since) {
                (None, None) => {}
                (None, Some(_)) => {
                    return Err(invalid_history(text, "the first count without a time"));
                }
                (Some(before), since) => {
                    if since.is_some_and(|since| {
                        last_change.is_some_and(|last_change| since <= last_change)
                    }) {
                        return Err(invalid_history(text, "times that ascend"));
                    }
                    last_change = since.or(last_change);
                    before.until = since;
                }
            }
            eras.push(Self { partition_count: count, until: None });
        }
        Ok(eras)
    }

    /// Reads the partition counts of a topic that has `now`; without a text it always had that many.
    ///
    /// # Errors
    ///
    /// As [`parse_history`](Self::parse_history), and a history that ends with another count.
    pub fn parse_history_ending_with(
        text: Option<&str>,
        now: PartitionCount,
    ) -> Result<Vec<Self>, Error> {
        let Some(text) = text else {
            return Ok(vec![Self { partition_count: now, until: None }]);
        };
        let history = Self::parse_history(text)?;
        match history.last() {
            Some(last) if last.partition_count != now => Err(Error::new(format_args!(
                "history must end with the topic's partition count {}, got {}",
                now.get(),
                last.partition_count.get()
            ))),
            _ => Ok(history),
        }
    }

    /// Finds the eras of a history in which a record of this timestamp may have been sent: one, or
    /// more where it is not known when a count changed; all of them without a timestamp.
    pub fn possible_at(history: &[Self], timestamp: Option<i64>) -> &[Self] {
        let Some(time) = timestamp else {
            return history;
        };
        let is_over = |era: &Self| era.until.is_some_and(|until| time >= until);
        let over = history.iter().rposition(is_over).map_or(0, |last| last + 1);
        let open = history.get(over..).unwrap_or_default();
        // Where the end of an era is not known, the next one may have begun.
        let last = open.iter().position(|era| era.until.is_some()).map_or(open.len(), |at| at + 1);
        open.get(..last).unwrap_or_default()
    }
}

fn invalid_history(text: &str, wanted: &str) -> Error {
    Error::new(format_args!("history must be like 12,24@TIME, with {wanted}, got {text:?}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts_at(history: &str, time: Option<i64>) -> Result<Vec<u32>, Error> {
        let history = PartitionCountPeriod::parse_history(history)?;
        Ok(PartitionCountPeriod::possible_at(&history, time)
            .iter()
            .map(|era| era.partition_count.get())
            .collect())
    }

    #[test]
    fn a_records_time_decides_its_era() -> Result<(), Error> {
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
    fn a_history_that_is_none_is_an_error() {
        for text in ["", "0", "12,", "12@5", "12,24@", "12,24@5,48@5", "12;24", "12,24@soon"] {
            assert!(PartitionCountPeriod::parse_history(text).is_err(), "{text}");
        }
    }
}
