//! `copartition watch`: what happens in topics from now on.

mod metrics;

use std::io::{self, IsTerminal};
use std::net::SocketAddr;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use clap::{Args, ValueEnum};
use copartition::resolve;
use copartition_analysis::records::Batch;
use copartition_analysis::report::Report;
use copartition_analysis::{
    Watch as Watched, WatchFinding, WatchedTopic, defaults, moment_of, watched,
};
use copartition_input::{FollowRequest, Followed};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_shutdown};

use self::metrics::Metrics;
use crate::args::{Shown, say};
use crate::failure::{Failure, Outcome};
use crate::input::Connection;
use crate::output::Out;
use crate::stderr::note;

/// Watch live topics: who puts records on a wrong partition, from now on, with metrics for Prometheus.
///
/// Prints each finding once, and on a terminal the state of all topics. It goes on when a broker restarts
/// or partitions are added, joins no consumer group, and ends with status 0 on Ctrl-C and SIGTERM.
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct Watch {
    /// A topic, or a regular expression for whole names such as 'payments.*'; may be given several times
    #[arg(id = "topic", short = 't', long, value_name = "NAME", required = true)]
    topics: Vec<String>,
    /// The partitioner that all records should follow; see `copartition clients`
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
    #[arg(long, value_enum, default_value_t = Form::Table)]
    format: Form,
    #[command(flatten)]
    connection: Connection,
    #[command(flatten)]
    pub(crate) shown: Shown,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Form {
    /// For people
    Table,
    /// One object per line
    Ndjson,
}

/// How many keys are kept to find split ones, for all topics together.
const MOST_KEYS: usize = 1_000_000;
/// How often topics are judged.
const TICK: Duration = Duration::from_secs(1);
/// How many of these pass until a topic without wrong records is asked for its partition count.
const TICKS_PER_COUNT: u32 = 5;
/// How many pass until new topics are looked for.
const TICKS_PER_LOOK: u32 = 30;

pub(crate) fn run(args: &Watch, out: &mut Out) -> Outcome {
    let resolved = resolve(&args.partitioner)?;
    say(&args.partitioner, &resolved);
    let since = args.since.as_deref().map(moment_of).transpose()?;
    let mut followed = Followed::open(FollowRequest {
        topics: args.topics.clone(),
        properties: args.connection.properties(None)?,
        since,
        timeout: args.connection.timeout,
    })?;
    let metrics = args.listen.map(Metrics::serve).transpose()?;
    let ignored = followed.ignored_properties();
    if !ignored.is_empty() {
        note(&format!(
            "ignored properties, which librdkafka does not have: {}",
            ignored.join(", ")
        ));
    }
    let most_keys = MOST_KEYS / followed.topics().len().max(1);
    let shown = args.shown.get();
    let mut topics: Vec<Topic> = Vec::new();
    let mut screen = Screen::new(out, args);
    let (ended, mut batch, mut ticks) = (ended()?, Batch::new(), 0);
    let mut due = Instant::now() + TICK;
    while !ended.load(Ordering::Relaxed) {
        for topic in followed.topics().iter().skip(topics.len()) {
            let (name, count) = (topic.name(), topic.partition_count());
            note(&format!("{name}: {} partitions now", count.get()));
            topics.push(Topic::new(Watched::new(name, resolved, count, most_keys, &shown)));
        }
        let (mut is_idle, mut is_full) = (true, false);
        for (live, topic) in followed.topics().iter_mut().zip(&mut topics) {
            live.read(&mut batch);
            topic.watch.add(&batch);
            is_idle &= batch.is_empty();
            is_full |= topic.watch.is_full();
        }
        let is_due = Instant::now() >= due;
        if !is_due && !is_full {
            if is_idle {
                sleep(Duration::from_millis(20));
            }
            continue;
        }
        for (live, topic) in followed.topics().iter_mut().zip(&mut topics) {
            let mut trouble = live.trouble();
            if topic.watch.has_doubts() || is_due && ticks % TICKS_PER_COUNT == 0 {
                trouble = live.grow().err().map(|why| why.to_string()).or(trouble);
            }
            topic.tell(trouble);
            for finding in topic.watch.judge(live.partition_count(), now()) {
                screen.finding(&finding)?;
            }
            topic.behind = live.behind();
        }
        if is_due {
            ticks += 1;
            due = Instant::now() + TICK;
            topics.iter_mut().for_each(Topic::tick);
            if ticks % TICKS_PER_LOOK == 0 {
                // A broker that does not answer is told for its topics.
                let _ = followed.find_new_topics();
            }
            screen.state(&topics)?;
        }
        if let Some(metrics) = &metrics {
            metrics.set(&topics);
        }
    }
    screen.end(&topics)?;
    Ok(ExitCode::SUCCESS)
}

/// A watched topic, and what was last shown of it.
struct Topic {
    watch: Watched,
    records: u64,
    per_second: u64,
    behind: u64,
    trouble: Option<String>,
}

impl Topic {
    fn new(watch: Watched) -> Self {
        Self { watch, records: 0, per_second: 0, behind: 0, trouble: None }
    }

    fn tick(&mut self) {
        let records = self.watch.totals().records();
        self.per_second = records - self.records;
        self.records = records;
    }

    /// Prints why a topic cannot be read, once.
    fn tell(&mut self, trouble: Option<String>) {
        if let Some(why) = trouble.as_ref().filter(|_| self.trouble.is_none()) {
            note(&format!("{why}; trying again"));
        }
        self.trouble = trouble;
    }
}

/// Prints findings, and under them the state of the topics.
struct Screen<'a> {
    out: &'a mut Out,
    args: &'a Watch,
    is_terminal: bool,
    /// How many lines the state has that is shown now.
    lines: usize,
}

impl<'a> Screen<'a> {
    fn new(out: &'a mut Out, args: &'a Watch) -> Self {
        Self { out, args, is_terminal: io::stdout().is_terminal(), lines: 0 }
    }

    fn finding(&mut self, finding: &WatchFinding) -> Outcome<()> {
        self.clear()?;
        match self.args.format {
            Form::Ndjson => self.out.ndjson(finding)?,
            Form::Table => {
                let input = self.args.connection.arguments(&finding.topic, None).join(" ");
                self.out.report(&finding.report().with_input(input), false)?;
                self.out.line("")?;
            }
        }
        self.out.flush()
    }

    /// Replaces the state on a terminal.
    fn state(&mut self, topics: &[Topic]) -> Outcome<()> {
        if self.args.format == Form::Table && self.is_terminal {
            self.clear()?;
            self.lines = self.out.report(&report(topics), false)?;
        }
        self.out.flush()
    }

    fn end(&mut self, topics: &[Topic]) -> Outcome<()> {
        self.clear()?;
        if self.args.format == Form::Table {
            self.out.report(&report(topics), false)?;
        }
        self.out.flush()
    }

    fn clear(&mut self) -> Outcome<()> {
        match std::mem::take(&mut self.lines) {
            0 => Ok(()),
            lines => self.out.bytes(format!("\x1b[{lines}A\x1b[J").as_bytes()),
        }
    }
}

fn report(topics: &[Topic]) -> Report {
    let topics = topics.iter().map(|topic| WatchedTopic {
        watch: &topic.watch,
        per_second: topic.per_second,
        behind: topic.behind,
    });
    watched(&topics.collect::<Vec<_>>())
}

/// Set by Ctrl-C and SIGTERM. The second Ctrl-C ends the process at once.
fn ended() -> Outcome<Arc<AtomicBool>> {
    let ended = Arc::new(AtomicBool::new(false));
    let registered = register_conditional_shutdown(SIGINT, 130, Arc::clone(&ended))
        .and_then(|_| register(SIGINT, Arc::clone(&ended)))
        .and_then(|_| register(SIGTERM, Arc::clone(&ended)));
    registered.map_err(|why| Failure::Error(format!("signals: {why}")))?;
    Ok(ended)
}

/// The time in milliseconds since 1970.
fn now() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}

const EXAMPLES: &str = r"Examples:
  $ copartition watch -b localhost:9092 -t orders -t 'payments.*'
  $ copartition watch -F client.properties -t orders --listen 0.0.0.0:9464 --format ndjson
  $ copartition watch -b localhost:9092 -t orders --since 1h";
