//! [`TopicFollower`], which follows live topics as they grow.
//!
//! The follower owns the connections, and sends the requests that concern many topics. The state of
//! each topic is in a [`FollowedTopic`]. The caller alternates between reading records from these
//! and calling [`TopicFollower::refresh`].
//!
//! librdkafka fixes the fetch size when a client is created. A topic whose records expand a lot
//! needs small fetches even while it is idle, because a burst is fetched before a refresh can notice
//! it. Those would slow down the other topics, which then get a second client with the full size.

use std::cmp::Reverse;
use std::collections::{HashSet, VecDeque};
use std::rc::Rc;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use copartition::PartitionCount;
use copartition_analysis::Error;
use copartition_login::Properties;

use super::client::Client;
use super::connection::{FORCED_PROPERTIES, RequestError, bootstrap_servers, build_client_config};
use super::consumer::{Consumer, LATEST_OFFSET};
use super::fetch_size::{FetchSize, TRIAL_PROPERTIES};
use super::followed_topic::FollowedTopic;
use super::topic_filter::TopicFilter;

/// The arguments of [`TopicFollower::open`]: which topics to follow, and from when.
pub struct FollowRequest {
    /// Topic names, or regular expressions that must match a whole name, such as `payments.*`. A
    /// matching topic that appears later is followed from its beginning.
    pub topics: Vec<String>,
    /// The client's configuration, at least `bootstrap.servers`.
    pub properties: Properties,
    /// The time of the first records to read, in milliseconds since 1970. With `None`, only the
    /// records that are written from now on are read.
    pub since: Option<i64>,
    /// About how many records before that start are also read from each topic, so that the caller
    /// can learn how the topic is partitioned.
    pub warm_up_records: u32,
    /// How long a broker may take to respond.
    pub timeout: Duration,
}

/// Reads live topics as they are written. It keeps going after a broker was unavailable, partitions
/// were added, or a topic was deleted and recreated.
///
/// Read-only: joins no consumer group, and commits, creates and writes nothing.
pub struct TopicFollower {
    /// The client for metadata, offsets and trial fetches. A broker handles the requests of a connection
    /// in order, so on `fetch_client` they would wait behind fetches.
    admin_client: Rc<Client>,
    /// The client that fetches records, or `None` if the next `refresh` must create a new one.
    fetch_client: Option<Rc<Client>>,
    /// The fetch size of `fetch_client`, which is the smallest that any topic needs.
    fetch_size: FetchSize,
    /// The client for the topics that can have [`FULL_FETCH_SIZE`], if `fetch_size` is smaller.
    full_size_client: Option<Rc<Client>>,
    properties: Properties,
    filter: TopicFilter,
    topics: Vec<FollowedTopic>,
    /// All topics, in the order in which their offsets are requested next.
    offset_queue: VecDeque<QueuedTopic>,
    ignored_properties: Vec<String>,
    /// The start time for topics that have no start offsets yet. With `None`, they start at their
    /// end.
    since: Option<i64>,
    warm_up_records: u32,
    timeout: Duration,
}

/// A topic that waits for the request for its offsets.
#[derive(Clone, Copy)]
struct QueuedTopic {
    /// The topic's index in `TopicFollower::topics`.
    index: usize,
    /// Whether the topic was in a request that failed. One topic without a response fails a whole
    /// request, so such topics are requested separately until they succeed.
    needs_own_request: bool,
}

/// The properties that the follower forces in addition to [`FORCED_PROPERTIES`].
const FOLLOWER_PROPERTIES: [(&str, &str); 2] = [
    // If the next offset no longer exists, continue at the partition's first offset.
    ("auto.offset.reset", "earliest"),
    // The end-of-partition event shows that a partition without new records is readable.
    ("enable.partition.eof", "true"),
];

/// The fetch size for all partitions together. It is small because a long-running service has a
/// fixed memory limit, which must also hold while it catches up.
const FULL_FETCH_SIZE: FetchSize = FetchSize::new(1 << 20);

/// One refresh makes a trial fetch for this many topics, each of which takes two round trips.
const TRIALS_PER_REFRESH: usize = 8;

/// No further topic is added to a request for offsets once it has this many partitions.
const PARTITIONS_PER_REQUEST: u32 = 256;

impl TopicFollower {
    /// Connects, and starts fetching. A topic that cannot be read yet is retried by
    /// [`refresh`](Self::refresh), and is then read from `since`, or else from the time of this
    /// call.
    ///
    /// # Errors
    ///
    /// Fails in the same cases as [`TopicReader::open`](super::TopicReader::open), and if no topic
    /// matches.
    pub fn open(request: FollowRequest) -> Result<Self, Error> {
        let FollowRequest { topics, properties, since, warm_up_records, timeout } = request;
        let servers = bootstrap_servers(&properties)?;
        let opened_at = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        let filter = TopicFilter::parse(topics)?;
        let (admin_client, ignored_properties) = connect(&properties, &[], &TRIAL_PROPERTIES)?;
        let listed = list_matching_topics(&admin_client, &filter, &servers, timeout)?;

        let mut follower = Self {
            admin_client,
            fetch_client: None,
            fetch_size: FULL_FETCH_SIZE,
            full_size_client: None,
            properties,
            filter,
            topics: Vec::new(),
            offset_queue: VecDeque::new(),
            ignored_properties,
            since,
            warm_up_records,
            timeout,
        };
        follower.add_topics(listed);
        if follower.topics.is_empty() {
            return Err(Error::in_source(&servers, "no topic matches"));
        }

        let all_topics = true;
        follower.refresh(all_topics)?;
        // A topic that gets its start offsets later must not miss the records written until then.
        follower.since = since.or(i64::try_from(opened_at.as_millis()).ok());
        Ok(follower)
    }

    /// Returns the followed topics. New topics are appended, so indices stay valid.
    pub fn topics_mut(&mut self) -> &mut [FollowedTopic] {
        &mut self.topics
    }

    /// Returns the properties from files that were ignored because librdkafka does not support
    /// them.
    pub fn ignored_properties(&self) -> &[String] {
        &self.ignored_properties
    }

    /// Adds the new topics that match a pattern. The next [`refresh`](Self::refresh) of all topics
    /// starts them at their beginning. A failed request is ignored here, because `refresh` reports
    /// that no broker responds.
    pub fn find_new_topics(&mut self) {
        if !self.filter.has_patterns() {
            return;
        }
        let known: HashSet<&str> = self.topics.iter().map(FollowedTopic::name).collect();
        let deadline = Instant::now() + self.timeout / 2;
        let mut listed =
            drop_failed_topics(self.admin_client.list_topics(deadline).unwrap_or_default());
        listed.retain(|(name, _)| !known.contains(name.as_str()) && self.filter.matches(name));

        let known_count = self.topics.len();
        self.add_topics(listed);
        for topic in self.topics.iter_mut().skip(known_count) {
            topic.start_new_partitions_at_beginning();
        }
    }

    /// Appends topics, which are pairs of a name and a partition count.
    fn add_topics(&mut self, topics: Vec<(String, i32)>) {
        for (name, count) in topics {
            let Ok(count) = PartitionCount::try_from(count) else { continue };
            let is_named = self.filter.literal_names().any(|literal| literal == name);
            self.offset_queue
                .push_back(QueuedTopic { index: self.topics.len(), needs_own_request: false });
            self.topics.push(FollowedTopic::new(name, count, is_named));
        }
    }

    /// Updates the metadata of the topics from which records were read since their last refresh. If
    /// that shows the fetching client's cache to be outdated, the client is replaced and all topics
    /// are restarted.
    ///
    /// With `all_topics`, it updates the metadata and the end offsets of every topic, and restarts
    /// failed partitions. The call blocks, so nothing is read meanwhile. Results and errors are
    /// stored in each [`FollowedTopic`].
    ///
    /// # Errors
    ///
    /// Fails only if a new client is needed and cannot be created.
    pub fn refresh(&mut self, all_topics: bool) -> Result<(), Error> {
        self.update_descriptions(all_topics);
        if all_topics {
            self.update_offsets();
            self.update_fetch_size();
        }

        if all_topics || self.fetch_client.is_none() {
            self.start_topics()?;
        }
        Ok(())
    }

    /// Starts each topic with its client, and creates the clients that are missing. A new
    /// `fetch_client` restarts all topics.
    fn start_topics(&mut self) -> Result<(), Error> {
        if self.fetch_client.is_none() {
            self.topics.iter_mut().for_each(FollowedTopic::stop);
            self.full_size_client = None;
        }

        let counts = self.topics.iter().map(|topic| topic.partition_count().get() as usize);
        let partition_count = counts.sum();
        let is_size_reduced = self.fetch_size < FULL_FETCH_SIZE;
        for topic in &mut self.topics {
            // A topic without a trial fetch may expand as much as any other.
            let (slot, size) = if is_size_reduced && topic.fetch_size() == Some(FULL_FETCH_SIZE) {
                (&mut self.full_size_client, FULL_FETCH_SIZE)
            } else {
                (&mut self.fetch_client, self.fetch_size)
            };
            let client = match slot {
                Some(client) => client,
                None => {
                    let fetch_properties = size.to_properties(partition_count);
                    slot.insert(connect(&self.properties, &fetch_properties, &[])?.0)
                }
            };
            topic.start(client);
        }
        Ok(())
    }

    /// Makes trial fetches for the topics with the largest backlogs that have had none. If the
    /// smallest fetch size shrinks, the fetching client must be replaced.
    fn update_fetch_size(&mut self) {
        let topics = self.topics.iter_mut();
        let mut topics: Vec<_> =
            topics.filter_map(|topic| Some((topic.unmeasured_backlog()?, topic))).collect();
        topics.sort_by_key(|(backlog, _)| Reverse(*backlog));
        for (_, topic) in topics.into_iter().take(TRIALS_PER_REFRESH) {
            let topic_size = topic.fit_fetch_size(FULL_FETCH_SIZE, &self.admin_client);
            if topic_size < self.fetch_size {
                self.fetch_size = topic_size;
                self.fetch_client = None;
            } else if topic_size == FULL_FETCH_SIZE && self.fetch_size < FULL_FETCH_SIZE {
                // The topic starts again with `full_size_client`.
                topic.stop();
            }
        }
    }

    /// Describes all topics, or only those from which records were read since their last
    /// description, and passes each topic its description.
    fn update_descriptions(&mut self, all_topics: bool) {
        let topics = self.topics.iter_mut().filter(|topic| all_topics || !topic.is_checked());
        let topics: Vec<&mut FollowedTopic> = topics.collect();
        let names: Vec<&str> = topics.iter().map(|topic| topic.name()).collect();
        if names.is_empty() {
            return;
        }
        let describe_timeout = self.timeout / 2;
        let request = |timeout| self.admin_client.describe_topics(&names, timeout);
        match self.admin_client.retry_until(Instant::now() + describe_timeout, request) {
            Ok(descriptions) => {
                for (topic, description) in topics.into_iter().zip(descriptions) {
                    let needs_new_client = topic.apply_description(description);
                    if needs_new_client {
                        self.fetch_client = None;
                    }
                }
            }
            Err(error) => {
                let message = error.into_message(describe_timeout);
                for topic in topics {
                    topic.set_request_error(&message);
                }
            }
        }
    }

    /// Requests the offsets of the queued topics, one group of topics per request, for up to half
    /// the timeout. The topics that are not reached in that time come first in the next call.
    fn update_offsets(&mut self) {
        let deadline = Instant::now() + self.timeout / 2;
        // These topics return to the queue only at the end, so that this call does not repeat them.
        let mut finished = Vec::new();
        while Instant::now() < deadline && !self.offset_queue.is_empty() {
            let group = self.take_next_group(&mut finished);
            let has_succeeded = group.is_empty() || self.update_group_offsets(&group).is_some();
            let requeued =
                group.iter().map(|&index| QueuedTopic { index, needs_own_request: !has_succeeded });
            if has_succeeded {
                finished.extend(requeued);
            } else if let [index] = group[..] {
                // The request had only one topic, so this topic has caused the failure.
                if let Some(topic) = self.topics.get_mut(index) {
                    topic.set_end_offsets(None);
                }
                finished.extend(requeued);
            } else {
                // Any of the topics may have caused the failure, so retry each in this call.
                self.offset_queue.extend(requeued);
            }
        }
        self.offset_queue.extend(finished);
    }

    /// Removes the topics for one request from the queue, and returns their indices. A topic that
    /// lacks a leader would fail the request, and is moved to `skipped` instead.
    fn take_next_group(&mut self, skipped: &mut Vec<QueuedTopic>) -> Vec<usize> {
        let mut group = Vec::new();
        let mut partition_count = 0;
        while partition_count < PARTITIONS_PER_REQUEST
            && let Some(&queued) = self.offset_queue.front()
            && (group.is_empty() || !queued.needs_own_request)
        {
            self.offset_queue.pop_front();
            let Some(topic) = self.topics.get(queued.index).filter(|topic| topic.has_all_leaders())
            else {
                skipped.push(queued);
                continue;
            };
            group.push(queued.index);
            if queued.needs_own_request {
                break;
            }
            partition_count += topic.partition_count().get();
        }
        group
    }

    /// Updates the end offsets of the topics with the indices `group`, and sets the start offsets
    /// of those that have none yet. Returns `None` if a request fails.
    fn update_group_offsets(&mut self, group: &[usize]) -> Option<()> {
        let topics: Vec<_> = group.iter().filter_map(|&index| self.topics.get(index)).collect();
        let partition_counts: Vec<_> = topics
            .iter()
            .map(|topic| (topic.name(), topic.partition_count().get() as i32))
            .collect();
        let fetch_offsets =
            |time| self.admin_client.fetch_offsets(&partition_counts, time, self.timeout / 2);

        // A partition without a record since the start time starts at its end. Requesting the ends
        // first ensures that a record written between the two requests is not skipped.
        let ends = fetch_offsets(LATEST_OFFSET)?;
        let needs_starts = topics.iter().any(|topic| !topic.has_start_offsets());
        let starts = match self.since {
            Some(since) if needs_starts => fetch_offsets(since)?,
            _ => ends.clone(),
        };

        for (&index, (starts, ends)) in group.iter().zip(starts.iter().zip(&ends)) {
            let topic = self.topics.get_mut(index)?;
            if !topic.has_start_offsets() {
                let starts =
                    starts.iter().zip(ends).map(|(start, end)| start.or(*end).unwrap_or(0));
                topic.set_start_offsets(starts, self.warm_up_records);
            }
            topic.set_end_offsets(Some(ends));
        }
        Some(())
    }
}

/// Creates a client, and returns it with the properties that it has ignored. The user's
/// `properties` override `defaults`, and `forced` overrides both.
fn connect(
    properties: &Properties,
    defaults: &[(&str, String)],
    forced: &[(&str, &str)],
) -> Result<(Rc<Client>, Vec<String>), Error> {
    let forced_properties = [&FORCED_PROPERTIES, FOLLOWER_PROPERTIES.as_slice(), forced].concat();
    Client::new(&build_client_config(properties, defaults)?, &forced_properties).map_err(Error::new)
}

/// Returns the name and the partition count of each topic that matches `filter`, sorted by name.
/// Fails if a topic that the filter names literally is missing or has an error.
fn list_matching_topics(
    client: &Rc<Client>,
    filter: &TopicFilter,
    servers: &str,
    timeout: Duration,
) -> Result<Vec<(String, i32)>, Error> {
    let cluster_error =
        |error: RequestError| Error::in_source(servers, error.into_message(timeout));
    let listed = client.list_topics(Instant::now() + timeout).map_err(cluster_error)?;
    let mut listed = drop_failed_topics(listed);
    listed.retain(|(name, _)| filter.matches(name));

    for name in filter.literal_names() {
        if listed.iter().any(|(listed_name, _)| listed_name == name) {
            continue;
        }
        // A request for this topic alone returns the reason why the cluster does not list it.
        let deadline = Instant::now() + timeout;
        let consumer = Consumer::new(client, name).map_err(Error::new)?;
        let partition_count =
            consumer.fetch_partition_count(deadline).map_err(cluster_error)?.map_err(|error| {
                Error::in_source(name, consumer.error_with_suggestion(&error, servers, deadline))
            })?;
        listed.push((name.into(), partition_count));
    }
    listed.sort_unstable();
    Ok(listed)
}

/// Removes the topics that are listed with an error. A later `find_new_topics` can still add them.
fn drop_failed_topics(listed: Vec<(String, Option<i32>)>) -> Vec<(String, i32)> {
    listed.into_iter().filter_map(|(name, count)| Some((name, count?))).collect()
}
