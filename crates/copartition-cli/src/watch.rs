//! `copartition watch`: follows live topics, and reports misplaced records as they arrive.

#[cfg(feature = "librdkafka")]
mod metrics;
#[cfg(feature = "librdkafka")]
mod run;
#[cfg(feature = "librdkafka")]
mod screen;
#[cfg(feature = "librdkafka")]
mod topic;

use std::net::SocketAddr;

use clap::{Args, ValueEnum};
use copartition_analysis::defaults;

#[cfg(feature = "librdkafka")]
pub(crate) use self::run::run;
use crate::args::KeyDisplayArgs;
use crate::input::ConnectionArgs;

/// Monitor live topics for records on the wrong partition, with Prometheus metrics.
///
/// Checks new records as they arrive, and prints each finding once. On a terminal, it also shows
/// the status of every topic. It keeps running when a broker restarts, partitions are added or a
/// topic is recreated, and it joins no consumer group.
///
/// Stop it with Ctrl-C or SIGTERM. It then exits with 0, or with 3 (cannot tell) if the partitioner
/// hashes something that the keys do not contain.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct WatchArgs {
    /// The topic to watch: a name, or a regular expression that matches whole names, such as
    /// 'payments.*'. Can be repeated
    #[arg(id = "topic", short = 't', long, value_name = "NAME", required = true)]
    topics: Vec<String>,
    /// The partitioner that the producers should use. `copartition clients` lists the names. With
    /// auto, each topic is checked against the partitioner that identify finds in its recent
    /// records
    #[arg(
        short = 'P',
        long = "partitioner",
        visible_alias = "expect",
        value_name = "NAME",
        default_value = defaults::PARTITIONER
    )]
    partitioner: String,
    /// Also check existing records, starting at this timestamp: an age such as 90s, 30m, 1h or 2d,
    /// a UTC date or time such as 2026-11-30 or 2026-11-30T02:10, or milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Serve Prometheus metrics at http://HOST:PORT/metrics. HOST must be an IP address
    #[arg(long, value_name = "HOST:PORT")]
    listen: Option<SocketAddr>,
    /// The output format for findings
    #[arg(long, value_enum, default_value_t = WatchFormat::Table)]
    format: WatchFormat,
    /// Print the repair steps with each finding
    #[arg(long)]
    details: bool,
    #[command(flatten)]
    connection: ConnectionArgs,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
}

/// The values of `watch --format`, which offers only formats that can be streamed without end.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum WatchFormat {
    /// Human-readable text
    Table,
    /// One JSON object per line
    Ndjson,
}

const EXAMPLES: &str = r"Examples:
  $ copartition watch -b localhost:9092 -t orders -t 'payments.*'
  $ copartition watch -F client.properties -t orders --listen 0.0.0.0:9464 --format ndjson
  $ copartition watch -b localhost:9092 -t orders --since 1h
  $ copartition watch -b localhost:9092 -t '.*' -P auto";
