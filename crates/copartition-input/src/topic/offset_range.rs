//! Which part of each partition is read.

use std::ops::Range;

use copartition_analysis::{Error, check_period, parse_timestamp_or_age, parse_unsigned};

/// Where reading starts and ends in each partition, like kcat's `-o`.
///
/// The end is never later than the partition's end when reading began.
///
/// ```
/// use copartition_input::OffsetRange;
///
/// let last_hour_but_one = OffsetRange::parse(&["s@1764450000000", "e@1764453600000"])?;
/// assert_ne!(last_hour_but_one, OffsetRange::parse(&["beginning"])?);
/// assert!(OffsetRange::parse(&["yesterday"]).is_err());
/// # Ok::<(), copartition_analysis::Error>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetRange {
    start: Start,
    /// The records before the first of this time, in milliseconds since 1970.
    end: Option<i64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Start {
    #[default]
    Beginning,
    End,
    At(i64),
    /// This many offsets before the end, including offsets without a record.
    Last(i64),
    /// The first record of this time or later.
    Time(i64),
    /// The first record that this consumer group has not committed.
    Group(String),
}

impl OffsetRange {
    /// Parses `beginning`, `end`, an offset, a negative number for the last records, `group:` and a
    /// consumer group to start where it is, `s@` and a time to start at, or `e@` and a time to stop before, as [`parse_timestamp_or_age`] reads it; `-1h` is
    /// `s@1h`. If there are several starts or several ends, the last one wins.
    ///
    /// # Errors
    ///
    /// Any other word.
    pub fn parse(words: &[impl AsRef<str>]) -> Result<Self, Error> {
        let mut offsets = Self::default();
        for word in words {
            let word = word.as_ref();
            let number =
                |text: &str| parse_unsigned::<i64>(text.as_bytes()).ok_or_else(|| not(word));
            match word {
                "beginning" => offsets.start = Start::Beginning,
                "end" => offsets.start = Start::End,
                "stored" => {
                    return Err(Error::new(
                        "offset must name the consumer group, such as group:billing, got \"stored\"",
                    ));
                }
                _ if word.starts_with("group:") => {
                    offsets.start = Start::Group(tail(word, 6).into())
                }
                _ => match (word.get(..1), word.get(..2)) {
                    (_, Some("s@")) => {
                        offsets.start = Start::Time(parse_timestamp_or_age(tail(word, 2))?)
                    }
                    (_, Some("e@")) => offsets.end = Some(parse_timestamp_or_age(tail(word, 2))?),
                    (Some("-"), _) if word.ends_with(['s', 'm', 'h', 'd']) => {
                        offsets.start = Start::Time(parse_timestamp_or_age(tail(word, 1))?);
                    }
                    (Some("-"), _) => offsets.start = Start::Last(number(tail(word, 1))?),
                    _ => offsets.start = Start::At(number(word)?),
                },
            }
        }
        Ok(offsets)
    }

    /// Starts at the first record of this time or later, where no other start was given.
    ///
    /// An end cannot be found like this: producers set the times, so that earlier ones can follow.
    pub fn with_default_start(self, since: Option<i64>) -> Self {
        let start = match (self.start, since) {
            (Start::Beginning, Some(since)) => Start::Time(since),
            (start, _) => start,
        };
        Self { start, ..self }
    }

    /// Checks that these offsets leave something of the period from `since` to `until`.
    /// The times are in milliseconds since 1970, and `None` means no limit.
    ///
    /// # Errors
    ///
    /// One of the ends is not after both starts.
    pub fn check_period(&self, since: Option<i64>, until: Option<i64>) -> Result<(), Error> {
        let [start, end] = self.timestamps();
        check_period(start.max(since), end.into_iter().chain(until).min())
    }

    /// Returns the consumer group whose committed offsets [`resolve`](Self::resolve) needs as those of the
    /// start.
    pub(super) fn consumer_group(&self) -> Option<&str> {
        match &self.start {
            Start::Group(group) => Some(group),
            _ => None,
        }
    }

    /// Returns the times whose offsets [`resolve`](Self::resolve) needs: the start's and the end's.
    pub(super) fn timestamps(&self) -> [Option<i64>; 2] {
        let start = match self.start {
            Start::Time(time) => Some(time),
            _ => None,
        };
        [start, self.end]
    }

    /// Returns the offsets to read of a partition with the offsets `log`. `at` has the offsets for
    /// the [`timestamps`](Self::timestamps), or `None` if no record is that late.
    pub(super) fn resolve(&self, log: Range<i64>, at: [Option<i64>; 2]) -> Range<i64> {
        let committed = at[0].unwrap_or(log.start);
        let [at_start, at_end] = at.map(|offset| offset.unwrap_or(log.end));
        let start = match self.start {
            Start::Beginning => log.start,
            Start::End => log.end,
            Start::At(offset) => offset,
            Start::Last(records) => log.end.saturating_sub(records),
            Start::Time(_) => at_start,
            Start::Group(_) => committed,
        };
        let start = start.max(log.start).min(log.end);
        let end = if self.end.is_some() { at_end.min(log.end) } else { log.end };
        start..end.max(start)
    }
}

fn tail(word: &str, from: usize) -> &str {
    word.get(from..).unwrap_or_default()
}

#[cold]
fn not(word: &str) -> Error {
    Error::new(format_args!(
        "offset must be beginning, end, an offset, -N for the last N, group:NAME, s@TIME or e@TIME, got {word:?}"
    ))
}

/// Counts the offsets of a range.
pub(super) fn offset_count(range: &Range<i64>) -> u64 {
    u64::try_from(range.end - range.start).unwrap_or(0)
}

/// Distributes `most` records over partitions as evenly as possible. `held` is the number of
/// records in each.
pub(super) fn distribute_evenly(most: u64, held: &[u64]) -> Vec<u64> {
    let mut shares = vec![0; held.len()];
    let mut order: Vec<usize> = (0..held.len()).collect();
    order.sort_by_key(|&at| held.get(at));
    // The smallest partition comes first, and the rest of its share goes to the others.
    let mut left = most;
    for (given, &at) in order.iter().enumerate() {
        let others = (order.len() - given) as u64;
        if let (Some(share), Some(&held)) = (shares.get_mut(at), held.get(at)) {
            *share = held.min(left / others);
            left -= *share;
        }
    }
    shares
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOG: Range<i64> = 10..100;

    fn read(words: &[&str], at: [Option<i64>; 2]) -> Result<Range<i64>, String> {
        Ok(OffsetRange::parse(words).map_err(|why| why.to_string())?.resolve(LOG, at))
    }

    #[test]
    fn every_word_of_kcats_grammar_is_a_range_inside_the_log() {
        let at = [Some(40), Some(60)];
        for (words, expected) in [
            (&[][..], 10..100),
            (&["beginning"], 10..100),
            (&["end"], 100..100),
            (&["0"], 10..100),
            (&["20"], 20..100),
            (&["100"], 100..100),
            (&["9223372036854775807"], 100..100),
            (&["-0"], 100..100),
            (&["-30"], 70..100),
            (&["-1000"], 10..100),
            (&["-9223372036854775807"], 10..100),
            (&["s@1"], 40..100),
            (&["e@2"], 10..60),
            (&["s@1", "e@2"], 40..60),
            (&["e@2", "70"], 70..70),
            (&["20", "end", "30"], 30..100),
            (&["group:billing"], 40..100),
        ] {
            assert_eq!(read(words, at), Ok(expected), "{words:?}");
        }
    }

    #[test]
    fn the_start_of_the_question_holds_where_the_offsets_name_none() -> Result<(), Error> {
        let at = [Some(40), Some(60)];
        for (words, expected) in [
            (&[][..], 40..100),
            (&["20"], 20..100),
            (&["-1h"], 40..100),
            (&["s@1h", "e@30m"], 40..60),
        ] {
            let offsets = OffsetRange::parse(words)?.with_default_start(Some(1));
            assert_eq!(offsets.resolve(LOG, at), expected, "{words:?}");
        }
        Ok(())
    }

    #[test]
    fn a_period_ends_after_its_start() -> Result<(), Error> {
        for (words, since, until, is_valid) in [
            (&["s@5", "e@6"][..], Some(1), Some(9), true),
            (&["s@6", "e@5"], None, None, false),
            (&["e@5"], Some(5), Some(9), false),
            (&["s@6"], Some(1), Some(5), false),
        ] {
            let checked = OffsetRange::parse(words)?.check_period(since, until);
            assert_eq!(checked.is_ok(), is_valid, "{words:?}");
        }
        Ok(())
    }

    #[test]
    fn a_time_after_the_last_record_is_the_end() {
        assert_eq!(read(&["s@1"], [None, None]), Ok(100..100));
        assert_eq!(read(&["e@1"], [None, None]), Ok(10..100));
        // A record that was written after the end was read.
        assert_eq!(read(&["s@1", "e@2"], [Some(120), Some(120)]), Ok(100..100));
    }

    #[test]
    fn a_group_without_a_commit_has_not_read_the_partition() {
        assert_eq!(read(&["group:billing"], [None, None]), Ok(10..100));
    }

    #[test]
    fn any_other_word_is_an_error_that_lists_the_valid_ones() {
        for word in ["", "-", "--1", "-1x", "+5", "earliest", "9223372036854775808"] {
            let got = read(&[word], [None, None]).err().unwrap_or_default();
            assert!(got.starts_with("offset must be beginning, end, "), "{word}: {got}");
            assert!(got.ends_with(&format!("got {word:?}")), "{word}: {got}");
        }
        for (word, expected) in [
            ("s@", "time must be like 1h "),
            ("e@1.5", "time must be like 1h "),
            ("s@-1", "time must be like 1h "),
            ("-one", "offset must be "),
            ("-xh", "time must be like 1h "),
            ("s@1764450000", "time must be in milliseconds since 1970, got seconds: "),
        ] {
            let got = read(&[word], [None, None]).err().unwrap_or_default();
            assert!(got.starts_with(expected), "{word}: {got}");
        }
        let got = read(&["stored"], [None, None]).err().unwrap_or_default();
        assert!(got.contains("such as group:billing"), "{got}");
    }

    #[test]
    fn shares_are_as_even_as_the_partitions_allow() {
        for (most, held, expected) in [
            (0, &[5, 5][..], &[0, 0][..]),
            (9, &[100, 100, 100], &[3, 3, 3]),
            (10, &[100, 100, 100], &[3, 3, 4]),
            (10, &[100, 1, 100], &[4, 1, 5]),
            (10, &[0, 2, 3], &[0, 2, 3]),
            (1, &[7, 7], &[0, 1]),
            (u64::MAX, &[u64::MAX, 2], &[u64::MAX - 2, 2]),
            (5, &[], &[]),
        ] {
            assert_eq!(distribute_evenly(most, held), expected, "{most} of {held:?}");
        }
    }
}
