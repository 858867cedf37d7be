//! Live topics, followed as they grow.

use std::ops::ControlFlow;
use std::rc::Rc;
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_analysis::records::Batch;
use regex_lite::Regex;

use super::connection::{NO_SERVERS, OWN, fetching, properties_for, within};
use super::consumer::{Client, Consumer, END, Event, START, Unanswered};
use super::reader::push;
use crate::config::Properties;

/// Which topics to follow, and how.
pub struct FollowRequest {
    /// Their names, or regular expressions for whole names, such as `payments.*`. Topics that match
    /// later are followed from their start.
    pub topics: Vec<String>,
    /// The client's configuration, at least `bootstrap.servers`.
    pub properties: Properties,
    /// The time of the first records to read in milliseconds since 1970; without one, only what is
    /// written from now on is read.
    pub since: Option<i64>,
    /// How long a broker may take to answer at the start.
    pub timeout: Duration,
}

/// Live topics that are read as they are written, also after a broker was away or partitions were
/// added.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct Followed {
    client: Rc<Client>,
    patterns: Vec<Regex>,
    topics: Vec<FollowedTopic>,
    ignored: Vec<String>,
}

/// One of them.
pub struct FollowedTopic {
    name: String,
    consumer: Consumer,
    count: PartitionCount,
    /// The offset after the last record read of each partition; `None` before the first one.
    next: Vec<Option<i64>>,
    trouble: Option<String>,
}

/// Differs from reading up to an end: a partition that was shortened is read from its new start.
const FOLLOWING: [(&str, &str); 1] = [("auto.offset.reset", "earliest")];

/// How long a broker may take to tell whether something changed; nothing is read meanwhile.
const PATIENCE: Duration = Duration::from_secs(1);

impl Followed {
    /// Connects, and starts to read.
    ///
    /// # Errors
    ///
    /// As of [`Topic::open`](super::Topic::open); and patterns that no topic matches.
    pub fn open(request: FollowRequest) -> Result<Self, Error> {
        let FollowRequest { topics, properties, since, timeout } = request;
        let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();
        if servers.is_empty() {
            return Err(Error::asked(NO_SERVERS));
        }
        let deadline = Instant::now() + timeout;
        let unanswered = |why| match why {
            Unanswered::Ever(why) => Error::of(&servers, why),
            Unanswered::InTime(why) => Error::of(&servers, format!("{}: {why}", within(timeout))),
        };
        let (patterns, mut names): (Vec<String>, Vec<String>) =
            topics.into_iter().partition(|topic| topic.contains(is_of_a_pattern));
        let patterns =
            patterns.iter().map(|pattern| whole(pattern)).collect::<Result<Vec<_>, _>>()?;
        let own: Vec<_> = OWN.into_iter().chain(FOLLOWING).collect();
        let settings = properties_for(&properties, &[])?;
        let (asking, ignored) = Client::new(&settings, &own).map_err(Error::asked)?;
        if !patterns.is_empty() {
            let all = asking.topics(deadline).map_err(unanswered)?;
            let matching = all.into_iter().map(|(name, _)| name);
            names.extend(matching.filter(|name| patterns.iter().any(|it| it.is_match(name))));
            if names.is_empty() {
                return Err(Error::of(&servers, "no topic matches"));
            }
        }
        names.sort_unstable();
        names.dedup();
        let mut counts = Vec::new();
        for name in &names {
            let topic = Consumer::new(&asking, name).map_err(Error::asked)?;
            let count = topic.partition_count(deadline).map_err(unanswered)?;
            let count =
                count.map_err(|why| Error::of(name, topic.told(&why, &servers, deadline)))?;
            let ends = topic.offsets(count, END, deadline).map_err(|why| Error::of(name, why))?;
            let since = since.map(|since| topic.offsets(count, since, deadline)).transpose();
            let starts = since.map_err(|why| Error::of(name, why))?.unwrap_or_default();
            let starts = starts.into_iter().chain(std::iter::repeat(None));
            counts.push(starts.zip(ends).map(|(start, end)| start.or(end)).collect::<Vec<_>>());
        }
        let partitions = counts.iter().map(Vec::len).sum();
        let settings = properties_for(&properties, &fetching(partitions))?;
        let (client, _) = Client::new(&settings, &own).map_err(Error::asked)?;
        let mut followed = Self { client, patterns, topics: Vec::new(), ignored };
        for (name, starts) in names.into_iter().zip(counts) {
            followed.follow(name, &starts)?;
        }
        Ok(followed)
    }

    fn follow(&mut self, name: String, starts: &[Option<i64>]) -> Result<(), Error> {
        let of_topic = |why: String| Error::of(&name, why);
        let count = PartitionCount::try_from(starts.len() as i64)
            .map_err(|why| of_topic(why.to_string()))?;
        let mut consumer = Consumer::new(&self.client, &name).map_err(of_topic)?;
        for (partition, start) in (0..).zip(starts) {
            consumer.start(partition, start.unwrap_or(START)).map_err(of_topic)?;
        }
        let next = vec![None; starts.len()];
        self.topics.push(FollowedTopic { name, consumer, count, next, trouble: None });
        Ok(())
    }

    /// Returns the topics.
    pub fn topics(&mut self) -> &mut [FollowedTopic] {
        &mut self.topics
    }

    /// Returns the ignored properties of files: those that librdkafka does not have.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored
    }

    /// Looks for new topics that match a pattern, and follows them from their start.
    ///
    /// # Errors
    ///
    /// No answer from a broker; the next call may succeed.
    pub fn find_new_topics(&mut self) -> Result<(), Error> {
        if self.patterns.is_empty() {
            return Ok(());
        }
        let all = self.client.topics(Instant::now() + PATIENCE);
        let all =
            all.map_err(|(Unanswered::Ever(why) | Unanswered::InTime(why))| Error::asked(why))?;
        for (name, count) in all {
            let is_known = self.topics.iter().any(|topic| topic.name == name);
            if !is_known && self.patterns.iter().any(|pattern| pattern.is_match(&name)) {
                self.follow(name, &vec![None; usize::try_from(count).unwrap_or(0)])?;
            }
        }
        Ok(())
    }
}

impl FollowedTopic {
    /// Returns the topic's name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the partition count that was last seen.
    pub fn partition_count(&self) -> PartitionCount {
        self.count
    }

    /// Asks for the partition count, and starts to read new partitions from their start.
    ///
    /// # Errors
    ///
    /// No answer from a broker, or a topic that was deleted; the next call may succeed.
    pub fn grow(&mut self) -> Result<PartitionCount, Error> {
        let count = match self.consumer.partition_count(Instant::now() + PATIENCE) {
            Ok(count) => count,
            Err(Unanswered::Ever(why) | Unanswered::InTime(why)) => Err(why),
        };
        let count = count.map_err(|why| Error::of(&self.name, why))?;
        for partition in i32::try_from(self.next.len()).unwrap_or(i32::MAX)..count {
            let started = self.consumer.start(partition, START);
            started.map_err(|why| Error::of(&self.name, why))?;
            self.next.push(None);
        }
        let count = PartitionCount::try_from(self.next.len() as i64);
        self.count = count.map_err(|why| Error::of(&self.name, why))?;
        Ok(self.count)
    }

    /// Replaces the batch's records with those that have arrived, perhaps none. Never waits.
    pub fn read(&mut self, batch: &mut Batch) {
        batch.clear();
        let Self { consumer, next, trouble, .. } = self;
        consumer.poll(Duration::ZERO, |event| {
            match event {
                Event::Message(message) => {
                    let at = usize::try_from(message.partition).ok();
                    if let Some(next) = at.and_then(|at| next.get_mut(at)) {
                        *next = Some(message.offset + 1);
                    }
                    push(&message, None, batch);
                }
                Event::End { .. } => {}
                Event::Failed { partition, why } => {
                    *trouble = Some(format!("partition {partition}: {why}"));
                }
            }
            match batch.is_full() {
                true => ControlFlow::Break(()),
                false => ControlFlow::Continue(()),
            }
        });
    }

    /// Returns why a partition could not be read, if that happened since the last call. It is tried
    /// again.
    pub fn trouble(&mut self) -> Option<String> {
        self.trouble.take()
    }

    /// Returns how many offsets are written and not read yet.
    pub fn behind(&self) -> u64 {
        let of = |(partition, next): (i32, &Option<i64>)| {
            let end = self.consumer.last_known_end(partition)?;
            u64::try_from(end - (*next)?).ok()
        };
        (0..).zip(&self.next).filter_map(of).sum()
    }
}

/// Whether a character cannot be in a topic's name.
fn is_of_a_pattern(character: char) -> bool {
    !character.is_ascii_alphanumeric() && !['.', '_', '-'].contains(&character)
}

/// A regular expression for whole names.
fn whole(pattern: &str) -> Result<Regex, Error> {
    Regex::new(&format!("^(?:{pattern})$")).map_err(|why| {
        Error::asked(format_args!(
            "topic must be a name or a regular expression, got {pattern:?}: {why}"
        ))
    })
}
