//! The loop of `copartition watch`.
//!
//! One loop drives two kinds of object. A [`TopicFollower`] reads new records from the brokers, and
//! a [`TopicWatcher`] for each topic collects them in a backlog. About once a second, the loop
//! refreshes the topics' metadata, and only then evaluates the backlogs. That order keeps records
//! from being judged by an outdated partition count. `screen` prints the findings, and `metrics`
//! serves the totals to Prometheus.

use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use copartition::PartitionCount;
use copartition_analysis::records::Batch;
use copartition_analysis::{
    InputContext, ScriptLogin, TopicWatcher, defaults, parse_timestamp_or_age,
};
use copartition_input::{FollowRequest, TopicFollower};
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_shutdown};

use super::WatchArgs;
use super::metrics::Metrics;
use super::screen::Screen;
use super::topic::TopicState;
use crate::args::{print_resolved_name, print_version_note, resolve_with_note};
use crate::error::{CliError, CliResult, EXIT_INCONCLUSIVE, EXIT_INTERRUPTED};
use crate::input::print_ignored_properties;
use crate::output::Output;
use crate::stderr::print_note;

/// The number of keys that are remembered to detect split keys. It is divided equally among the
/// topics that exist at the start.
const MAX_TRACKED_KEYS: usize = 1_000_000;
/// How often new records are evaluated, and the status on the terminal is redrawn.
const EVALUATION_INTERVAL: Duration = Duration::from_secs(1);
/// How often the metadata of all topics is refreshed, including those without new records.
const FULL_REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// How often the cluster is searched for new topics that match a pattern.
const DISCOVERY_INTERVAL: Duration = Duration::from_secs(30);
/// How long the loop sleeps when no topic has new records.
const IDLE_SLEEP: Duration = Duration::from_millis(20);
/// With `-P auto`, the number of a topic's recent records that are read to infer its partitioner.
const WARM_UP_RECORDS: u32 = 2000;

pub(crate) fn run(args: &WatchArgs, output: &mut Output) -> CliResult {
    let infers_partitioner = args.partitioner == "auto";
    let name = if infers_partitioner { defaults::PARTITIONER } else { &args.partitioner };
    let resolved = resolve_with_note(name)?;
    if !infers_partitioner {
        print_resolved_name(&args.partitioner, &resolved);
        print_version_note(&resolved);
    }

    let since = args.since.as_deref().map(parse_timestamp_or_age).transpose()?;
    let properties = args.connection.load_properties(None)?;
    let script_login = args.connection.script_login(&properties, None);
    let mut follower = TopicFollower::open(FollowRequest {
        topics: args.topics.clone(),
        properties,
        since,
        warm_up_records: if infers_partitioner { WARM_UP_RECORDS } else { 0 },
        timeout: args.connection.timeout(),
    })?;
    let metrics = args.listen.map(Metrics::serve).transpose()?;
    print_ignored_properties(follower.ignored_properties());

    let max_keys_per_topic = MAX_TRACKED_KEYS / follower.topics_mut().len().max(1);
    let key_display = args.display.to_key_display();
    let make_watcher = |name: &str, partition_count| {
        let watcher =
            TopicWatcher::new(name, resolved, partition_count, max_keys_per_topic, &key_display);
        if infers_partitioner { watcher.with_inferred_partitioner() } else { watcher }
    };

    let mut screen = Screen::new(output, args.format, args.details, &args.connection);
    let states = watch_until_stopped(
        &mut follower,
        make_watcher,
        &mut screen,
        metrics.as_ref(),
        &script_login,
    )?;
    screen.print_final_status(&states)?;

    if states.iter().any(|state| state.watcher.inconclusive_reason().is_some()) {
        return Ok(ExitCode::from(EXIT_INCONCLUSIVE));
    }
    Ok(ExitCode::SUCCESS)
}

/// Reads and evaluates records until Ctrl-C or SIGTERM. Returns the final state of each topic.
fn watch_until_stopped(
    follower: &mut TopicFollower,
    make_watcher: impl Fn(&str, PartitionCount) -> TopicWatcher,
    screen: &mut Screen<'_>,
    metrics: Option<&Metrics>,
    script_login: &ScriptLogin,
) -> CliResult<Vec<TopicState>> {
    let stop_flag = register_stop_signals()?;
    // `states[i]` belongs to the follower's topic `i`. The follower only ever appends topics.
    let mut states: Vec<TopicState> = Vec::new();
    let mut batch = Batch::new();
    let mut warm_up_batch = Batch::new();
    let mut evaluation = Interval::new(EVALUATION_INTERVAL);
    let mut full_refresh = Interval::new(FULL_REFRESH_INTERVAL);
    let mut discovery = Interval::new(DISCOVERY_INTERVAL);

    while !stop_flag.load(Ordering::Relaxed) {
        for new_topic in follower.topics_mut().iter().skip(states.len()) {
            let (name, partition_count) = (new_topic.name(), new_topic.partition_count());
            let noun = if partition_count.get() == 1 { "partition" } else { "partitions" };
            print_note(&format!("{name}: {} {noun} now", partition_count.get()));
            states.push(TopicState::new(make_watcher(name, partition_count)));
        }

        // Keep reading until an evaluation is due, or a full backlog needs one early.
        let poll = poll_topics(follower, &mut states, &mut batch, &mut warm_up_batch);
        let is_evaluation_due = evaluation.is_due();
        if !is_evaluation_due && !poll.has_filled_backlog {
            if !poll.has_records {
                sleep(IDLE_SLEEP);
            }
            continue;
        }

        if discovery.is_due() {
            follower.find_new_topics();
            discovery.restart();
        }
        let is_full_refresh = full_refresh.is_due();
        follower.refresh(is_full_refresh)?;
        if is_full_refresh {
            full_refresh.restart();
        }

        for (topic, state) in follower.topics_mut().iter_mut().zip(&mut states) {
            for mut finding in state.evaluate(topic) {
                finding.set_context_with(|| InputContext {
                    settings: topic.fetch_settings(),
                    script_login: script_login.clone(),
                    ..InputContext::default()
                });
                screen.print_finding(&finding)?;
            }
        }
        if is_evaluation_due {
            let elapsed = evaluation.restart();
            for state in &mut states {
                state.update_rate(elapsed);
            }
            screen.redraw_status(&states)?;
        }
        if let Some(metrics) = metrics {
            metrics.update(&states);
        }
    }
    Ok(states)
}

/// What happened during one call of [`poll_topics`].
#[derive(Default)]
struct PollOutcome {
    /// Whether any topic had records.
    has_records: bool,
    /// Whether the new records have filled a topic's backlog.
    has_filled_backlog: bool,
}

/// Reads one batch from each topic into its watcher. The two batches are reusable buffers.
fn poll_topics(
    follower: &mut TopicFollower,
    states: &mut [TopicState],
    batch: &mut Batch,
    warm_up_batch: &mut Batch,
) -> PollOutcome {
    let mut outcome = PollOutcome::default();
    for (topic, state) in follower.topics_mut().iter_mut().zip(states) {
        // If the backlog is still full, the topic's metadata could not be refreshed. Reading pauses
        // until that succeeds.
        if state.watcher.is_backlog_full() {
            continue;
        }
        topic.read(batch, warm_up_batch);
        state.watcher.add_history(warm_up_batch);
        state.watcher.add_batch(batch);
        outcome.has_records |= !batch.is_empty() || !warm_up_batch.is_empty();
        outcome.has_filled_backlog |= state.watcher.is_backlog_full();
    }
    outcome
}

/// A timer for a periodic task.
struct Interval {
    period: Duration,
    started: Instant,
}

impl Interval {
    fn new(period: Duration) -> Self {
        Self { period, started: Instant::now() }
    }

    fn is_due(&self) -> bool {
        self.started.elapsed() >= self.period
    }

    /// Starts the next period, and returns how long the previous one actually lasted.
    fn restart(&mut self) -> Duration {
        std::mem::replace(&mut self.started, Instant::now()).elapsed()
    }
}

/// Returns a flag that Ctrl-C and SIGTERM set. A second Ctrl-C ends the process at once.
fn register_stop_signals() -> CliResult<Arc<AtomicBool>> {
    let flag = Arc::new(AtomicBool::new(false));
    register_conditional_shutdown(SIGINT, EXIT_INTERRUPTED.into(), Arc::clone(&flag))
        .and_then(|_| register(SIGINT, Arc::clone(&flag)))
        .and_then(|_| register(SIGTERM, Arc::clone(&flag)))
        .map_err(|error| {
            CliError::Message(format!("cannot install the signal handlers: {error}"))
        })?;
    Ok(flag)
}
