//! Metrics for Prometheus.
//!
//! The HTTP server uses no library: it has one route, and must limit the size and the duration of a
//! request.

use std::fmt;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::spawn;
use std::time::{Duration, Instant};

use copartition_analysis::WatchTotals;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::text::encode;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::counter::ConstCounter;
use prometheus_client::metrics::gauge::ConstGauge;
use prometheus_client::registry::Registry;

use super::topic::TopicState;
use crate::error::{CliError, CliResult};

/// What the last request for metrics would be answered with.
#[derive(Clone, Debug, Default)]
pub(super) struct Metrics(Arc<Mutex<Vec<OfTopic>>>);

#[derive(Debug)]
struct OfTopic {
    topic: String,
    partitions: u32,
    totals: WatchTotals,
    behind: Option<u64>,
    is_readable: Option<bool>,
    expected: Option<&'static str>,
}

/// How long a request may be, and how long it may take: whoever reaches the port must neither take all
/// memory nor keep others waiting.
const MOST_BYTES: usize = 8192;
const MOST_TIME: Duration = Duration::from_secs(2);

impl Metrics {
    /// Answers requests from now on, in a thread of its own.
    pub(super) fn serve(address: SocketAddr) -> CliResult<Self> {
        let requests = TcpListener::bind(address);
        let requests =
            requests.map_err(|why| CliError::Message(format!("--listen {address}: {why}")))?;
        let metrics = Self::default();
        let mut registry = Registry::with_prefix("copartition");
        registry.register_collector(Box::new(metrics.clone()));
        spawn(move || {
            for mut request in requests.incoming().flatten() {
                // Who asked may be gone.
                let _ = answer(&mut request, &registry);
            }
        });
        Ok(metrics)
    }

    pub(super) fn set(&self, topics: &[TopicState]) {
        let topics = topics.iter().map(|topic| OfTopic {
            topic: topic.watch.topic().into(),
            partitions: topic.watch.partition_count().get(),
            totals: topic.watch.totals().clone(),
            behind: topic.behind,
            is_readable: topic.is_readable,
            expected: topic.watch.expected_partitioner(),
        });
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = topics.collect();
    }
}

/// Answers one request, and closes its connection.
fn answer(request: &mut TcpStream, registry: &Registry) -> io::Result<()> {
    let (started, mut head) = (Instant::now(), Vec::new());
    while !head.ends_with(b"\r\n\r\n") {
        let left = MOST_TIME.saturating_sub(started.elapsed());
        if left.is_zero() || head.len() > MOST_BYTES {
            return Ok(());
        }
        request.set_read_timeout(Some(left))?;
        let mut next = [0; 1024];
        let read = request.read(&mut next)?;
        if read == 0 {
            return Ok(());
        }
        head.extend_from_slice(next.get(..read).unwrap_or_default());
    }
    let (mut text, mut status) = (String::from("see /metrics\n"), "404 Not Found");
    if head.starts_with(b"GET /metrics ") {
        text.clear();
        encode(&mut text, registry).map_err(io::Error::other)?;
        status = "200 OK";
    }
    let length = text.len();
    request.set_write_timeout(Some(MOST_TIME))?;
    let answer = format!(
        "HTTP/1.1 {status}\r\nContent-Type: application/openmetrics-text; version=1.0.0; charset=utf-8\r\n\
         Content-Length: {length}\r\nConnection: close\r\n\r\n{text}"
    );
    request.write_all(answer.as_bytes())
}

/// The labels of a value besides the topic, and the value.
type Value = (Vec<(&'static str, String)>, u64);

/// A metric's name, its help, its type and its values for a topic.
type Metric = (&'static str, &'static str, MetricType, fn(&OfTopic) -> Vec<Value>);

const METRICS: [Metric; 10] = [
    ("records", "Records read", MetricType::Counter, |it| {
        let partitions = (0..).zip(&it.totals.partition_records);
        let of = |(at, records): (u32, &u64)| (vec![("partition", at.to_string())], *records);
        partitions.map(of).collect()
    }),
    // Without labels for the writer, so that it is there from the start: of a series that begins later,
    // Prometheus does not see the first increase.
    ("wrong_records", "Records on a wrong partition", MetricType::Counter, |it| {
        vec![(Vec::new(), it.totals.wrong_records())]
    }),
    (
        "wrong_records_by_rule",
        "Records on a wrong partition, by the rule and the partition count that put them there",
        MetricType::Counter,
        |it| {
            let wrong = it.totals.wrong.iter().map(|by| {
                let partitions = ("partitions", by.partitions.to_string());
                (vec![("rule", by.rule.clone()), partitions], by.records)
            });
            wrong.collect()
        },
    ),
    ("null_key_records", "Records without a key", MetricType::Counter, |it| {
        vec![(Vec::new(), it.totals.null_key_records)]
    }),
    ("empty_key_records", "Records with an empty key", MetricType::Counter, |it| {
        vec![(Vec::new(), it.totals.empty_key_records)]
    }),
    (
        "split_keys",
        "Keys seen on more than one partition since partitions were last added",
        MetricType::Gauge,
        |it| vec![(Vec::new(), it.totals.split_keys as u64)],
    ),
    ("partitions", "The topic's partition count", MetricType::Gauge, |it| {
        vec![(Vec::new(), it.partitions.into())]
    }),
    ("unread_records", "Records written but not read yet", MetricType::Gauge, |it| {
        Vec::from_iter(it.behind.map(|behind| (Vec::new(), behind)))
    }),
    ("readable", "1 if every partition of the topic is read, 0 if not", MetricType::Gauge, |it| {
        Vec::from_iter(it.is_readable.map(|is_readable| (Vec::new(), is_readable.into())))
    }),
    (
        "expected_partitioner",
        "The partitioner that records are judged by",
        MetricType::Gauge,
        |it| vec![(vec![("partitioner", it.expected.unwrap_or("unknown").into())], 1)],
    ),
];

impl Collector for Metrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        let topics = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        for (name, help, kind, values) in METRICS {
            let mut metric = encoder.encode_descriptor(name, help, None, kind)?;
            for topic in topics.iter() {
                for (mut labels, value) in values(topic) {
                    labels.insert(0, ("topic", topic.topic.clone()));
                    let series = metric.encode_family(&labels)?;
                    match kind {
                        MetricType::Counter => ConstCounter::new(value).encode(series)?,
                        _ => ConstGauge::new(value).encode(series)?,
                    }
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn asked(request: &[u8]) -> io::Result<String> {
        let requests = TcpListener::bind("127.0.0.1:0")?;
        let mut client = TcpStream::connect(requests.local_addr()?)?;
        client.write_all(request)?;
        let (mut server, _) = requests.accept()?;
        let _ = answer(&mut server, &Registry::default());
        drop(server);
        let mut text = String::new();
        // What was not read resets the connection.
        let _ = client.read_to_string(&mut text);
        Ok(text)
    }

    #[test]
    fn a_request_is_answered_unless_it_is_long_or_slow() -> io::Result<()> {
        assert!(asked(b"GET /metrics HTTP/1.1\r\n\r\n")?.ends_with("\r\n\r\n# EOF\n"));
        assert!(asked(b"GET / HTTP/1.1\r\n\r\n")?.starts_with("HTTP/1.1 404 Not Found\r\n"));
        assert_eq!(asked(&[b'a'; 100_000])?, "");
        assert_eq!(asked(b"GET /metrics HTTP/1.1\r\n")?, "");
        Ok(())
    }
}
