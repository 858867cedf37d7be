//! Serves the totals of `copartition watch` to Prometheus, at the address of `--listen`.
//!
//! The HTTP server is written by hand, because it has only one route and must limit the size and
//! the duration of a request. A fixed number of threads handle the requests.

use std::fmt;
use std::io::{self, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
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

/// The size at which an incomplete request is dropped, so that a client cannot exhaust the memory.
const MAX_REQUEST_BYTES: usize = 8192;
/// The time that a client has to send its request, and the timeout of each write to the client. It
/// keeps a slow client from blocking the others.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);

/// The number of connections that are served at the same time. Further ones wait.
const SERVER_THREADS: usize = 16;
/// The stack size of each of those threads. It is small because it counts against `ulimit -v`.
const THREAD_STACK_BYTES: usize = 256 << 10;

/// The latest values of all topics. The watch loop updates them, and the server's threads read
/// them.
#[derive(Clone, Debug, Default)]
pub(super) struct Metrics(Arc<Mutex<Vec<TopicSnapshot>>>);

/// A copy of the values of a [`TopicState`] that become metrics.
#[derive(Debug)]
struct TopicSnapshot {
    name: String,
    partition_count: u32,
    totals: WatchTotals,
    lag: Option<u64>,
    is_readable: Option<bool>,
    expected_partitioner: Option<&'static str>,
}

impl Metrics {
    /// Starts the HTTP server on new threads, which run until the process exits.
    pub(super) fn serve(address: SocketAddr) -> CliResult<Self> {
        let to_error = |error| CliError::Message(format!("cannot listen on {address}: {error}"));
        let listener = TcpListener::bind(address).map_err(to_error)?;
        let metrics = Self::default();
        let mut registry = Registry::with_prefix("copartition");
        registry.register_collector(Box::new(metrics.clone()));

        let server = Arc::new((listener, registry));
        for _ in 0..SERVER_THREADS {
            let server = Arc::clone(&server);
            let serve = move || {
                let (listener, registry) = &*server;
                for mut stream in listener.incoming().flatten() {
                    // An error affects only this client, which may have disconnected.
                    let _ = handle_request(&mut stream, registry);
                }
            };
            thread::Builder::new().stack_size(THREAD_STACK_BYTES).spawn(serve).map_err(to_error)?;
        }
        Ok(metrics)
    }

    /// Replaces the values that the server responds with.
    pub(super) fn update(&self, states: &[TopicState]) {
        let snapshots = states.iter().map(|state| TopicSnapshot {
            name: state.watcher.topic().into(),
            partition_count: state.watcher.partition_count().get(),
            totals: state.watcher.totals().clone(),
            lag: state.lag,
            is_readable: state.is_readable,
            expected_partitioner: state.watcher.expected_partitioner(),
        });
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = snapshots.collect();
    }
}

/// Reads one request, and responds to it. The caller then closes the connection.
fn handle_request(stream: &mut TcpStream, registry: &Registry) -> io::Result<()> {
    let Some(head) = read_request_head(stream)? else { return Ok(()) };
    let mut words = head.split(|byte| b" ?".contains(byte));
    let (method, path) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let (status, body) = if matches!(method, b"GET" | b"HEAD") && path == b"/metrics" {
        let mut body = String::new();
        encode(&mut body, registry).map_err(io::Error::other)?;
        ("200 OK", body)
    } else {
        ("404 Not Found", "see /metrics\n".into())
    };

    let length = body.len();
    let body = if method == b"HEAD" { "" } else { &body };
    let response = format!(
        "HTTP/1.1 {status}\r\n\
         Content-Type: application/openmetrics-text; version=1.0.0; charset=utf-8\r\n\
         Content-Length: {length}\r\n\
         Connection: close\r\n\r\n{body}"
    );
    stream.set_write_timeout(Some(REQUEST_TIMEOUT))?;
    stream.write_all(response.as_bytes())
}

/// Reads a request up to the blank line after its headers. Returns `None` or a timeout error if the
/// request is too large, too slow or incomplete.
#[expect(clippy::indexing_slicing, reason = "a read returns at most the buffer's length")]
fn read_request_head(stream: &mut TcpStream) -> io::Result<Option<Vec<u8>>> {
    let started = Instant::now();
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        let remaining_time = REQUEST_TIMEOUT.saturating_sub(started.elapsed());
        if remaining_time.is_zero() || head.len() > MAX_REQUEST_BYTES {
            return Ok(None);
        }
        stream.set_read_timeout(Some(remaining_time))?;
        let mut buffer = [0; 1024];
        let bytes_read = stream.read(&mut buffer)?;
        if bytes_read == 0 {
            return Ok(None);
        }
        head.extend_from_slice(&buffer[..bytes_read]);
    }
    Ok(Some(head))
}

/// The definition of one metric.
struct Metric {
    /// The name without the prefix `copartition_`.
    name: &'static str,
    help: &'static str,
    kind: MetricType,
    /// Returns the metric's time series for one topic.
    series: fn(&TopicSnapshot) -> Vec<Series>,
}

/// The current value of one time series.
struct Series {
    /// The names and values of the labels, apart from `topic`, which every series gets.
    labels: Vec<(&'static str, String)>,
    value: u64,
}

impl Series {
    fn unlabeled(value: u64) -> Self {
        Self { labels: Vec::new(), value }
    }
}

const METRICS: [Metric; 10] = [
    Metric {
        name: "records",
        help: "Number of records read",
        kind: MetricType::Counter,
        series: |topic| {
            let counts = topic.totals.partition_records.iter().enumerate();
            let series = counts.map(|(partition, &records)| Series {
                labels: vec![("partition", partition.to_string())],
                value: records,
            });
            series.collect()
        },
    },
    // This total has no label for the rule, so that its series exists from the start. Prometheus
    // misses the first increase of a series that appears later.
    Metric {
        name: "wrong_records",
        help: "Number of records on the wrong partition",
        kind: MetricType::Counter,
        series: |topic| vec![Series::unlabeled(topic.totals.wrong_records())],
    },
    Metric {
        name: "wrong_records_by_rule",
        help: "Number of records on the wrong partition, by the hash rule and partition count that \
               put them there",
        kind: MetricType::Counter,
        series: |topic| {
            let series = topic.totals.wrong.iter().map(|wrong| Series {
                labels: vec![
                    ("rule", wrong.rule.clone()),
                    ("partitions", wrong.partitions.to_string()),
                ],
                value: wrong.records,
            });
            series.collect()
        },
    },
    Metric {
        name: "null_key_records",
        help: "Number of records with a null key",
        kind: MetricType::Counter,
        series: |topic| vec![Series::unlabeled(topic.totals.null_key_records)],
    },
    Metric {
        name: "empty_key_records",
        help: "Number of records with an empty key",
        kind: MetricType::Counter,
        series: |topic| vec![Series::unlabeled(topic.totals.empty_key_records)],
    },
    Metric {
        name: "split_keys",
        help: "Number of keys seen on more than one partition since partitions were last added",
        kind: MetricType::Gauge,
        series: |topic| vec![Series::unlabeled(topic.totals.split_keys as u64)],
    },
    Metric {
        name: "partitions",
        help: "Number of partitions in the topic",
        kind: MetricType::Gauge,
        series: |topic| vec![Series::unlabeled(topic.partition_count.into())],
    },
    Metric {
        name: "unread_records",
        help: "Number of records that copartition has not read yet (its lag)",
        kind: MetricType::Gauge,
        series: |topic| Vec::from_iter(topic.lag.map(Series::unlabeled)),
    },
    Metric {
        name: "readable",
        help: "1 if all partitions of the topic are being read, otherwise 0",
        kind: MetricType::Gauge,
        series: |topic| Vec::from_iter(topic.is_readable.map(u64::from).map(Series::unlabeled)),
    },
    Metric {
        name: "expected_partitioner",
        help: "Always 1. The label names the partitioner that records are checked against",
        kind: MetricType::Gauge,
        series: |topic| {
            let partitioner = topic.expected_partitioner.unwrap_or("unknown");
            vec![Series { labels: vec![("partitioner", partitioner.into())], value: 1 }]
        },
    },
];

impl Collector for Metrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> Result<(), fmt::Error> {
        let topics = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        for Metric { name, help, kind, series } in METRICS {
            let mut metric_encoder = encoder.encode_descriptor(name, help, None, kind)?;
            for topic in topics.iter() {
                for Series { mut labels, value } in series(topic) {
                    labels.insert(0, ("topic", topic.name.clone()));
                    let series_encoder = metric_encoder.encode_family(&labels)?;
                    match kind {
                        MetricType::Counter => ConstCounter::new(value).encode(series_encoder)?,
                        _ => ConstGauge::new(value).encode(series_encoder)?,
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

    /// Sends `request` to [`handle_request`] over a local connection, and returns the response.
    fn send(request: &[u8]) -> io::Result<String> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let mut client = TcpStream::connect(listener.local_addr()?)?;
        client.write_all(request)?;
        let (mut server, _) = listener.accept()?;
        let _ = handle_request(&mut server, &Registry::default());
        drop(server);

        let mut response = String::new();
        // Reading may fail, because closing a socket with unread data resets the connection.
        let _ = client.read_to_string(&mut response);
        Ok(response)
    }

    #[test]
    fn request_gets_a_response_unless_it_is_too_large_or_too_slow() -> io::Result<()> {
        assert!(send(b"GET /metrics HTTP/1.1\r\n\r\n")?.ends_with("\r\n\r\n# EOF\n"));
        assert!(send(b"GET / HTTP/1.1\r\n\r\n")?.starts_with("HTTP/1.1 404 Not Found\r\n"));
        assert_eq!(send(&[b'a'; 100_000])?, "");
        assert_eq!(send(b"GET /metrics HTTP/1.1\r\n")?, "");
        Ok(())
    }
}
