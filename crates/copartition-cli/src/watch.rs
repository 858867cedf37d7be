//! `copartition watch`: what happens in topics from now on.

mod metrics;
mod topic;

use std::io::{self, IsTerminal};
use std::net::SocketAddr;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::{Args, ValueEnum};
use copartition_analysis::records::Batch;
use copartition_analysis::report::Report;
use copartition_analysis::{
    TopicWatcher as Watched, WatchFinding, WatchedTopic, defaults, parse_timestamp_or_age,
    watch_status_report,
};
use copartition_input::{FollowRequest, TopicFollower};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_shutdown};

use self::metrics::Metrics;
use self::topic::TopicState;
use crate::args::{KeyDisplayArgs, print_resolved_name, print_version_note, resolve_with_note};
use crate::error::{CliError, CliResult};
use crate::input::ConnectionArgs;
use crate::output::Output;
use crate::stderr::print_note;

/// Watch live topics: who puts records on a wrong partition, from now on, with metrics for Prometheus.
///
/// Prints each finding once, and on a terminal the state of all topics. It goes on when a broker restarts,
/// partitions are added or a topic is created again, joins no consumer group, and ends with status 0 on Ctrl-C and SIGTERM.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct WatchArgs {
    /// A topic, or a regular expression for whole names such as 'payments.*'; may be given several times
    #[arg(id = "topic", short = 't', long, value_name = "NAME", required = true)]
    topics: Vec<String>,
    /// The partitioner that all records should follow; see `copartition clients`. With auto, each topic's
    /// own: the one that identify finds in its recent records
    #[arg(
        short = 'P',
        long = "partitioner",
        visible_alias = "expect",
        value_name = "NAME",
        default_value = defaults::PARTITIONER
    )]
    partitioner: String,
    /// Also read the older records since a time: 1h (an hour ago; or 90s, 30m, 2d), or like 2026-11-30 or
    /// 2026-11-30T02:10 in UTC, or in milliseconds since 1970
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    /// Serve metrics at http://HOST:PORT/metrics
    #[arg(long, value_name = "HOST:PORT")]
    listen: Option<SocketAddr>,
    /// How to print findings
    #[arg(long, value_enum, default_value_t = WatchFormat::Table)]
    format: WatchFormat,
    #[command(flatten)]
    connection: ConnectionArgs,
    #[command(flatten)]
    pub(crate) display: KeyDisplayArgs,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum WatchFormat {
    /// For people
    Table,
    /// One object per line
    Ndjson,
}

/// How many keys are kept to find split ones, for all topics together.
const MOST_KEYS: usize = 1_000_000;
/// How often topics are judged.
const TICK: Duration = Duration::from_secs(1);
/// How often the topics without new records are checked too.
const CHECK_ALL: Duration = Duration::from_secs(5);
/// How often new topics are looked for.
const LOOK: Duration = Duration::from_secs(30);
/// So many of a topic's recent records are enough to find its own partitioner.
const RECORDS_TO_LEARN: u32 = 2000;

pub(crate) fn run(args: &WatchArgs, out: &mut Output) -> CliResult {
    let is_by_own = args.partitioner == "auto";
    let resolved =
        resolve_with_note(if is_by_own { defaults::PARTITIONER } else { &args.partitioner })?;
    if !is_by_own {
        print_resolved_name(&args.partitioner, &resolved);
        print_version_note(&resolved);
    }
    let since = args.since.as_deref().map(parse_timestamp_or_age).transpose()?;
    let mut followed = TopicFollower::open(FollowRequest {
        topics: args.topics.clone(),
        properties: args.connection.properties(None)?,
        since,
        warm_up_records: if is_by_own { RECORDS_TO_LEARN } else { 0 },
        timeout: args.connection.timeout,
    })?;
    let metrics = args.listen.map(Metrics::serve).transpose()?;
    let ignored = followed.ignored_properties();
    if !ignored.is_empty() {
        print_note(&format!(
            "ignored properties, which librdkafka does not have: {}",
            ignored.join(", ")
        ));
    }
    let most_keys = MOST_KEYS / followed.topics_mut().len().max(1);
    let shown = args.display.to_key_display();
    let mut topics: Vec<TopicState> = Vec::new();
    let mut screen = Screen::new(out, args);
    let (ended, mut batch, mut earlier) = (ended()?, Batch::new(), Batch::new());
    let [mut tick, mut check_all, mut look] = [TICK, CHECK_ALL, LOOK].map(Interval::new);
    while !ended.load(Ordering::Relaxed) {
        for topic in followed.topics_mut().iter().skip(topics.len()) {
            let (name, count) = (topic.name(), topic.partition_count());
            print_note(&format!("{name}: {} partitions now", count.get()));
            let watch = Watched::new(name, resolved, count, most_keys, &shown);
            topics.push(TopicState::new(if is_by_own {
                watch.with_inferred_partitioner()
            } else {
                watch
            }));
        }
        let (mut is_idle, mut is_full) = (true, false);
        let pairs = followed.topics_mut().iter_mut().zip(&mut topics);
        // A topic that is still full could not be checked, and waits until it can.
        for (live, topic) in pairs.filter(|(_, topic)| !topic.watch.is_backlog_full()) {
            live.read(&mut batch, &mut earlier);
            topic.watch.add_history(&earlier);
            topic.watch.add_batch(&batch);
            is_idle &= batch.is_empty() && earlier.is_empty();
            is_full |= topic.watch.is_backlog_full();
        }
        let is_due = tick.is_due();
        if !is_due && !is_full {
            if is_idle {
                sleep(Duration::from_millis(20));
            }
            continue;
        }
        if look.is_due() {
            followed.find_new_topics();
            look.restart();
        }
        let is_all = check_all.is_due();
        followed.refresh(is_all)?;
        if is_all {
            check_all.restart();
        }
        for (live, topic) in followed.topics_mut().iter_mut().zip(&mut topics) {
            topic.judge(live).iter().try_for_each(|finding| screen.finding(finding))?;
        }
        if is_due {
            let seconds = tick.restart().as_secs_f64();
            topics.iter_mut().for_each(|topic| topic.tick(seconds));
            screen.state(&topics)?;
        }
        if let Some(metrics) = &metrics {
            metrics.set(&topics);
        }
    }
    screen.end(&topics)?;
    let cannot_tell = topics.iter().any(|topic| topic.watch.inconclusive_reason().is_some());
    Ok(if cannot_tell { ExitCode::from(3) } else { ExitCode::SUCCESS })
}

/// Tells when something is due again.
struct Interval {
    pause: Duration,
    since: Instant,
}

impl Interval {
    fn new(pause: Duration) -> Self {
        Self { pause, since: Instant::now() }
    }

    fn is_due(&self) -> bool {
        self.since.elapsed() >= self.pause
    }

    /// Starts the next pause, and returns how long the last one took.
    fn restart(&mut self) -> Duration {
        std::mem::replace(&mut self.since, Instant::now()).elapsed()
    }
}

/// Prints findings, and under them the state of the topics.
struct Screen<'a> {
    out: &'a mut Output,
    args: &'a WatchArgs,
    is_terminal: bool,
    /// How many lines the state has that is shown now.
    lines: usize,
}

impl<'a> Screen<'a> {
    fn new(out: &'a mut Output, args: &'a WatchArgs) -> Self {
        Self { out, args, is_terminal: io::stdout().is_terminal(), lines: 0 }
    }

    fn finding(&mut self, finding: &WatchFinding) -> CliResult<()> {
        self.clear()?;
        match self.args.format {
            WatchFormat::Ndjson => self.out.write_ndjson(finding)?,
            WatchFormat::Table => {
                let input = self.args.connection.arguments(&finding.topic, None).join(" ");
                self.out.write_report(&finding.to_report().with_input(input), false)?;
                self.out.write_line("")?;
            }
        }
        self.out.flush()
    }

    /// Replaces the state on a terminal.
    fn state(&mut self, topics: &[TopicState]) -> CliResult<()> {
        if self.args.format == WatchFormat::Table && self.is_terminal {
            self.clear()?;
            self.lines = self.out.write_report(&report(topics), false)?;
        }
        self.out.flush()
    }

    fn end(&mut self, topics: &[TopicState]) -> CliResult<()> {
        self.clear()?;
        if self.args.format == WatchFormat::Table {
            self.out.write_report(&report(topics), false)?;
        }
        self.out.flush()
    }

    fn clear(&mut self) -> CliResult<()> {
        match std::mem::take(&mut self.lines) {
            0 => Ok(()),
            lines => self.out.write_bytes(format!("\x1b[{lines}A\x1b[J").as_bytes()),
        }
    }
}

fn report(topics: &[TopicState]) -> Report {
    let topics = topics.iter().map(|topic| WatchedTopic {
        watch: &topic.watch,
        records_per_second: topic.per_second,
        lag: topic.behind,
        read_error: topic.trouble.as_deref(),
    });
    watch_status_report(&topics.collect::<Vec<_>>())
}

/// Set by Ctrl-C and SIGTERM. The second Ctrl-C ends the process at once.
fn ended() -> CliResult<Arc<AtomicBool>> {
    let ended = Arc::new(AtomicBool::new(false));
    let registered = register_conditional_shutdown(SIGINT, 130, Arc::clone(&ended))
        .and_then(|_| register(SIGINT, Arc::clone(&ended)))
        .and_then(|_| register(SIGTERM, Arc::clone(&ended)));
    registered.map_err(|why| CliError::Message(format!("signals: {why}")))?;
    Ok(ended)
}

const EXAMPLES: &str = r"Examples:
  $ copartition watch -b localhost:9092 -t orders -t 'payments.*'
  $ copartition watch -F client.properties -t orders --listen 0.0.0.0:9464 --format ndjson
  $ copartition watch -b localhost:9092 -t orders --since 1h
  $ copartition watch -b localhost:9092 -t '.*' -P auto";
