//! Live topics, followed as they grow.

use std::collections::{HashSet, VecDeque};
use std::rc::Rc;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_login::Properties;

use super::connection::{
    FORCED_PROPERTIES, NO_BROKER_MESSAGE, build_client_config, fetch_size_properties,
    timeout_message,
};
use super::consumer::{Client, Consumer, LATEST_OFFSET, RequestError};
use super::followed_topic::FollowedTopic;
use super::topic_filter::TopicFilter;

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
    /// About how many records of each topic before these are read too, to learn from them.
    pub warm_up_records: u32,
    /// How long a broker may take to answer.
    pub timeout: Duration,
}

/// Live topics that are read as they are written, also after a broker was away, partitions were added
/// or a topic was created again.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct TopicFollower {
    /// A broker answers the requests of a connection in their order, so that questions have a client
    /// of their own and do not wait behind fetches.
    asking: Rc<Client>,
    /// `None` if it must be made again.
    reading: Option<Rc<Client>>,
    properties: Properties,
    names: TopicFilter,
    topics: Vec<FollowedTopic>,
    /// The places in `topics` in the order in which their ends are asked for, and whether each is asked
    /// alone: one topic without an answer fails a request about many.
    turns: VecDeque<(usize, bool)>,
    ignored: Vec<String>,
    /// Where a topic starts that was there at the beginning; `None` for its end.
    since: Option<i64>,
    earlier: u32,
    timeout: Duration,
}

/// More properties that the user cannot change.
const FOLLOWING: [(&str, &str); 2] = [
    // A partition that was shortened is read from its new start.
    ("auto.offset.reset", "earliest"),
    // This proves that a partition without new records is read.
    ("enable.partition.eof", "true"),
];

/// A service runs within a fixed limit of memory, which must also hold while it catches up.
const BYTES_PER_FETCH: usize = 1 << 20;

/// The most partitions whose ends are asked for in one request.
const PARTITIONS_AT_ONCE: u32 = 256;

impl TopicFollower {
    /// Connects, and starts to read. A topic that cannot be read yet is tried again by
    /// [`refresh`](Self::refresh), and is then read from the time of this call.
    ///
    /// # Errors
    ///
    /// As of [`Topic::open`](super::Topic::open); and patterns that no topic matches.
    pub fn open(request: FollowRequest) -> Result<Self, Error> {
        let FollowRequest { topics, properties, since, warm_up_records: earlier, timeout } =
            request;
        let servers = properties.get("bootstrap.servers").unwrap_or_default().to_string();
        if servers.is_empty() {
            return Err(Error::new(NO_BROKER_MESSAGE));
        }
        let opened = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let names = TopicFilter::parse(topics)?;
        let (asking, ignored) = connect(&properties, &[])?;
        let of_servers = |why| Error::in_source(&servers, unanswered(why, timeout));
        let listed = asking.list_topics(Instant::now() + timeout);
        let listed = listed.map_err(of_servers)?;
        let mut listed = without_errors(listed);
        listed.retain(|(name, _)| names.matches(name));
        for name in names.literal_names() {
            if listed.iter().all(|(listed, _)| listed != name) {
                // The cluster tells why it does not list a topic.
                let deadline = Instant::now() + timeout;
                let topic = Consumer::new(&asking, name).map_err(Error::new)?;
                let count = topic.fetch_partition_count(deadline).map_err(of_servers)?;
                let told = |why: String| {
                    Error::in_source(name, topic.error_with_suggestion(&why, &servers, deadline))
                };
                listed.push((name.into(), count.map_err(told)?));
            }
        }
        listed.sort_unstable();
        let mut followed = Self {
            asking,
            reading: None,
            properties,
            names,
            topics: Vec::new(),
            turns: VecDeque::new(),
            ignored,
            since,
            earlier,
            timeout,
        };
        followed.add(listed);
        if followed.topics.is_empty() {
            return Err(Error::in_source(&servers, "no topic matches"));
        }
        followed.refresh(true)?;
        followed.since = since.or(i64::try_from(opened.as_millis()).ok());
        Ok(followed)
    }

    /// Returns the topics. New ones are added at the end.
    pub fn topics_mut(&mut self) -> &mut [FollowedTopic] {
        &mut self.topics
    }

    /// Returns the ignored properties of files: those that librdkafka does not have.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored
    }

    /// Looks for new topics that match a pattern. The next [`refresh`](Self::refresh) of all topics follows
    /// them from their start, or tells that no broker answers.
    pub fn find_new_topics(&mut self) {
        let known: HashSet<&str> = self.topics.iter().map(FollowedTopic::name).collect();
        let deadline = Instant::now() + self.timeout / 2;
        let listed = self.names.has_patterns().then(|| self.asking.list_topics(deadline).ok());
        let mut listed = without_errors(listed.flatten().unwrap_or_default());
        listed.retain(|(name, _)| !known.contains(name.as_str()) && self.names.matches(name));
        let before = self.topics.len();
        self.add(listed);
        self.topics
            .iter_mut()
            .skip(before)
            .for_each(FollowedTopic::start_new_partitions_at_beginning);
    }

    fn add(&mut self, topics: Vec<(String, i32)>) {
        for (name, count) in topics {
            let Ok(count) = PartitionCount::try_from(count) else { continue };
            let is_named = self.names.literal_names().any(|plain| plain == name);
            self.turns.push_back((self.topics.len(), false));
            self.topics.push(FollowedTopic::new(name, count, is_named));
        }
    }

    /// Asks the cluster about the topics of which records were read since the last check; with `is_all`,
    /// about all, and for their ends too. Nothing is read meanwhile. Each topic then tells what was found.
    ///
    /// # Errors
    ///
    /// No client can be made.
    pub fn refresh(&mut self, is_all: bool) -> Result<(), Error> {
        self.describe(is_all);
        if is_all {
            self.ask_for_ends();
        }
        let client = match &self.reading {
            Some(_) if !is_all => return Ok(()),
            Some(client) => client,
            None => {
                self.topics.iter_mut().for_each(FollowedTopic::stop);
                let counts = self.topics.iter().map(|it| it.partition_count().get() as usize);
                let fetching = fetch_size_properties(counts.sum(), BYTES_PER_FETCH);
                self.reading.insert(connect(&self.properties, &fetching)?.0)
            }
        };
        self.topics.iter_mut().for_each(|topic| topic.start(client));
        Ok(())
    }

    fn describe(&mut self, is_all: bool) {
        let asked = self.topics.iter_mut().filter(|topic| is_all || !topic.is_checked());
        let asked: Vec<&mut FollowedTopic> = asked.collect();
        let names: Vec<&str> = asked.iter().map(|topic| topic.name()).collect();
        if names.is_empty() {
            return;
        }
        let patience = self.timeout / 2;
        let ask = |within| self.asking.describe_topics(&names, within);
        match self.asking.retry_until(Instant::now() + patience, ask) {
            Ok(answers) => {
                for (topic, answer) in asked.into_iter().zip(answers) {
                    if topic.apply_description(answer) {
                        self.reading = None;
                    }
                }
            }
            Err(why) => {
                let why = unanswered(why, patience);
                asked.into_iter().for_each(|topic| topic.set_request_error(&why));
            }
        }
    }

    /// Gives each topic its turn, as long as there is time. The others come first in the next call.
    fn ask_for_ends(&mut self) {
        let deadline = Instant::now() + self.timeout / 2;
        let mut done = Vec::new();
        while Instant::now() < deadline && !self.turns.is_empty() {
            let (mut group, mut partitions) = (Vec::new(), 0);
            while partitions < PARTITIONS_AT_ONCE
                && let Some(&(at, is_alone)) = self.turns.front()
                && (group.is_empty() || !is_alone)
            {
                self.turns.pop_front();
                match self.topics.get(at).filter(|topic| topic.has_all_leaders()) {
                    None => done.push((at, is_alone)),
                    Some(topic) => {
                        group.push(at);
                        partitions += if is_alone {
                            PARTITIONS_AT_ONCE
                        } else {
                            topic.partition_count().get()
                        };
                    }
                }
            }
            let is_answered = group.is_empty() || self.ask_group(&group).is_some();
            match group[..] {
                _ if is_answered => done.extend(group.iter().map(|at| (*at, false))),
                [at] => {
                    self.topics
                        .get_mut(at)
                        .into_iter()
                        .for_each(|topic| topic.set_end_offsets(None));
                    done.push((at, true));
                }
                _ => self.turns.extend(group.iter().map(|at| (*at, true))),
            }
        }
        self.turns.extend(done);
    }

    /// Asks for the ends of some topics, and for the start of those that have none yet.
    fn ask_group(&mut self, group: &[usize]) -> Option<()> {
        let topics: Vec<_> = group.iter().filter_map(|at| self.topics.get(*at)).collect();
        let counted = topics.iter().map(|it| (it.name(), it.partition_count().get() as i32));
        let counted: Vec<_> = counted.collect();
        let at = |time| self.asking.fetch_offsets(&counted, time, self.timeout / 2);
        // The ends come first: a record that is written between the two answers is then behind them.
        let ends = at(LATEST_OFFSET)?;
        let starts =
            match self.since.filter(|_| topics.iter().any(|topic| !topic.has_start_offsets())) {
                Some(since) => at(since)?,
                None => ends.clone(),
            };
        for (at, (starts, ends)) in group.iter().zip(starts.iter().zip(&ends)) {
            let topic = self.topics.get_mut(*at)?;
            if !topic.has_start_offsets() {
                let starts =
                    starts.iter().zip(ends).map(|(start, end)| start.or(*end).unwrap_or(0));
                topic.set_start_offsets(starts, self.earlier);
            }
            topic.set_end_offsets(Some(ends));
        }
        Some(())
    }
}

fn connect(
    properties: &Properties,
    defaults: &[(&str, String)],
) -> Result<(Rc<Client>, Vec<String>), Error> {
    let own: Vec<_> = FORCED_PROPERTIES.into_iter().chain(FOLLOWING).collect();
    Client::new(&build_client_config(properties, defaults)?, &own).map_err(Error::new)
}

fn unanswered(why: RequestError, timeout: Duration) -> String {
    match why {
        RequestError::Fatal(why) => why,
        RequestError::Timeout(why) => format!("{}: {why}", timeout_message(timeout)),
    }
}

/// Leaves out the topics that are listed with an error. A later search for new topics finds them again.
fn without_errors(listed: Vec<(String, Option<i32>)>) -> Vec<(String, i32)> {
    listed.into_iter().filter_map(|(name, count)| Some((name, count?))).collect()
}
