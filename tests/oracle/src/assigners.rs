//! Records the steps of real clients' assigners in `tests/vectors/assigner_traces.json`, and
//! compares them with copartition's.

use copartition::hash::crc32;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::client_list::{Assigners, Client};
use crate::comparison::{self, Compared, Comparison, Outcome};
use crate::programs::{Program, Programs};
use crate::random_keys::Random;
use crate::vectors::{self, Sources};
use crate::{Result, replay, scripts};

const PATH: &str = "tests/vectors/assigner_traces.json";

/// Fresh traces for each one that is committed.
const FRESH: usize = 20;

/// What `traces` in `tests/clients.toml` names.
pub(crate) struct Kind {
    name: &'static str,
    assigner: &'static str,
    /// The constructor that stands for it here; empty where there is only one.
    constructor: &'static str,
    script: fn(&mut Random) -> Value,
    /// How many traces are committed.
    traces: usize,
}

#[rustfmt::skip]
const KINDS: [Kind; 15] = [
    Kind::new("sticky_cache", "sticky_cache", "java", scripts::sticky_cache, 26),
    Kind::new("kafka_python_sticky", "sticky_cache", "kafka_python", scripts::kafka_python, 16),
    Kind::new("round_robin_2_4", "round_robin", "java_2_4", scripts::round_robin_with_batches, 16),
    Kind::new("round_robin_3_9_2", "round_robin", "java_3_9_2", scripts::round_robin_with_batches, 24),
    Kind::new("round_robin_4_0", "round_robin", "java_4_0", scripts::round_robin, 12),
    Kind::new("drawn_start", "round_robin", "starting_at", scripts::drawn_start, 16),
    Kind::new("wrapping", "round_robin", "starting_at", scripts::wrapping, 6),
    Kind::new("wrapping_ascending", "round_robin", "starting_at", scripts::wrapping_ascending, 5),
    Kind::new("counting", "round_robin", "new", scripts::counting, 5),
    Kind::new("stepping", "round_robin", "stepping", scripts::counting, 5),
    Kind::new("resetting", "round_robin", "resetting", scripts::counting, 5),
    Kind::new("chunks", "round_robin", "chunks", scripts::chunks, 5),
    Kind::new("built_in", "built_in", "", scripts::built_in, 24),
    Kind::new("built_in_in_rack", "built_in", "in_rack", scripts::built_in_in_rack, 24),
    // The order is the metadata's, whichever class asks for it.
    Kind::new("order", "java_partition_order", "", scripts::order, 20),
];

/// Records the committed traces of each client that was built again, and replays fresh ones here.
pub(crate) fn compare(clients: &[Client], programs: &Programs) -> Result<Outcome> {
    let file = &TraceFile::read()?;
    let mut comparisons: Vec<Comparison<'_>> = Vec::new();
    for recorder in recorders(clients, programs)? {
        let name = format!("{} {}", recorder.client, recorder.asked.traces.join(", "));
        comparisons.push((name, Box::new(move || recorder.compare(file))));
    }
    Ok(comparison::run("traces of real assigners", &comparisons))
}

/// Records the traces of the clients that were built again, and makes those that are missing; those
/// of the others stay.
pub(crate) fn rewrite(clients: &[Client], programs: &Programs) -> Result {
    let recorders = recorders(clients, programs)?;
    if recorders.is_empty() {
        return Ok(());
    }
    let mut file = TraceFile::read()?;
    let known: Vec<(&Client, &Assigners, &Kind)> = each(clients)
        .flat_map(|(client, asked)| asked.kinds().map(move |kind| (client, asked, kind)))
        .collect();
    file.traces.retain(|trace| known.iter().any(|(client, _, kind)| kind.made(client, trace)));
    for recorder in recorders {
        for kind in recorder.asked.kinds() {
            let made = |trace: &Value| kind.made(recorder.client, trace);
            let mut scripts: Vec<Value> =
                file.traces.iter().filter(|trace| made(trace)).map(script_of).collect();
            let more = kind.traces.saturating_sub(scripts.len());
            scripts.extend(kind.scripts(recorder.client, 0).take(more));
            let at = file.traces.iter().position(made).unwrap_or(file.traces.len());
            file.traces.retain(|trace| !made(trace));
            let scripts: Vec<_> = scripts.into_iter().map(|script| (kind, script)).collect();
            file.traces.splice(at..at, recorder.record(&scripts)?);
        }
    }
    let source = |(client, asked, kind): &(&Client, &Assigners, &Kind)| {
        let how = format!("run by {}", client.path(&asked.program));
        let source = json!({"client": client.package, "how": how, "version": client.version});
        (format!("{client} {}", kind.assigner), source)
    };
    file.sources = known.iter().map(source).collect();
    let lines = file.traces.iter().map(Value::to_string).collect();
    vectors::write(PATH, &file.comment, &file.sources, "\"traces\"", lines)
}

/// A client's program that was built.
struct Recorder<'a> {
    client: &'a Client,
    asked: &'a Assigners,
    program: &'a Program,
}

fn recorders<'a>(clients: &'a [Client], programs: &'a Programs) -> Result<Vec<Recorder<'a>>> {
    let mut recorders = Vec::new();
    for (client, asked) in each(clients) {
        if let Some(unknown) = asked.unknown() {
            return Err(format!("{client}: no traces called {unknown}"));
        }
        if let Some(program) = programs.of(client, &asked.program) {
            recorders.push(Recorder { client, asked, program });
        }
    }
    Ok(recorders)
}

fn each(clients: &[Client]) -> impl Iterator<Item = (&Client, &Assigners)> {
    clients.iter().flat_map(|client| client.assigners.iter().map(move |asked| (client, asked)))
}

impl Assigners {
    /// Returns a kind of traces that there is none of.
    pub(crate) fn unknown(&self) -> Option<&str> {
        let is_known = |name: &&String| !KINDS.iter().any(|kind| kind.name == **name);
        self.traces.iter().find(is_known).map(String::as_str)
    }

    fn kinds(&self) -> impl Iterator<Item = &'static Kind> {
        let named = |name: &String| KINDS.iter().find(|kind| kind.name == *name);
        self.traces.iter().filter_map(named).collect::<Vec<_>>().into_iter()
    }
}

impl Recorder<'_> {
    fn compare(&self, file: &TraceFile) -> Result<Compared> {
        let (mut committed, mut fresh) = (Vec::new(), Vec::new());
        for kind in self.asked.kinds() {
            let traces = file.traces.iter().filter(|trace| kind.made(self.client, trace));
            let before = committed.len();
            committed.extend(traces.map(|trace| (kind, trace)));
            let (wanted, got) = (kind.traces, committed.len() - before);
            if wanted != got {
                let (name, package) = (kind.name, &self.client.package);
                return Err(format!(
                    "{PATH} has {got} traces {name}, wanted {wanted}: cargo xtask oracle {package} \
                     --write"
                ));
            }
            let scripts = kind.scripts(self.client, 1).take(FRESH * kind.traces);
            fresh.extend(scripts.map(|script| (kind, script)));
        }
        let again = committed.iter().map(|(kind, trace)| (*kind, script_of(trace)));
        let traces = self.record(&again.chain(fresh).collect::<Vec<_>>())?;
        let (again, fresh) = traces.split_at(committed.len());
        let mut differences = Vec::new();
        for ((kind, committed), again) in committed.iter().zip(again) {
            if *committed != again {
                differences.push(format!("{}: {PATH} says {committed}, got {again}", kind.name));
            }
        }
        let mut steps = 0;
        for trace in fresh {
            match replay::replay(trace) {
                Ok(equal) => steps += equal,
                Err(why) => differences.push(format!("{why}: {trace}")),
            }
        }
        let (again, fresh) = (again.len(), fresh.len());
        let told = format!("{again} traces recorded again, {fresh} fresh ones of {steps} steps");
        Ok(Compared { told, cases: again + fresh, differences })
    }

    /// Runs scripts on the real assigner; as many traces, in the same order.
    fn record(&self, scripts: &[(&Kind, Value)]) -> Result<Vec<Value>> {
        let lines: Vec<String> = scripts.iter().map(|(_, script)| format!("{script}\n")).collect();
        let runs = self.program.ask(&[&self.asked.setting], &lines)?;
        scripts
            .iter()
            .zip(runs)
            .map(|((kind, script), run)| self.trace(kind, script, &run))
            .collect()
    }

    /// Puts a script and what its run gave together.
    fn trace(&self, kind: &Kind, script: &Value, run: &str) -> Result<Value> {
        let not_a_run = |why: &str| format!("{}: {why}: {run}", kind.name);
        let run: Map<String, Value> =
            serde_json::from_str(run).map_err(|why| not_a_run(&why.to_string()))?;
        let mut trace = script.clone();
        let members = trace.as_object_mut().ok_or_else(|| not_a_run("no object"))?;
        members.extend(run);
        members.insert("assigner".to_owned(), json!(kind.assigner));
        if !kind.constructor.is_empty() {
            members.insert("kind".to_owned(), json!(kind.constructor));
        }
        if kind.assigner == "java_partition_order" {
            members.insert("order".to_owned(), members["steps"][0][1].clone());
            members.retain(|name, _| !["steps", "draws", "counter", "kind"].contains(&&**name));
        } else if kind.assigner == "round_robin" {
            // What it may have drawn is where it started, and the trace tells that.
            let start = members.get("counter").and_then(Value::as_u64).unwrap_or(0);
            let drawn = members.insert("draws".to_owned(), json!([]));
            let start = json!([(start as u32).cast_signed()]);
            if drawn != Some(json!([])) && drawn != Some(start) {
                return Err(not_a_run("draws that are not the counter's start"));
            }
        }
        let text = |member: &str| trace[member].as_str().unwrap_or_default();
        if self.client.is_running(text("client"), text("version")) {
            // The recorded traces name the listed version.
            trace["version"] = json!(self.client.version);
            Ok(trace)
        } else {
            Err(not_a_run("another client or version"))
        }
    }
}

impl Kind {
    const fn new(
        name: &'static str,
        assigner: &'static str,
        constructor: &'static str,
        script: fn(&mut Random) -> Value,
        traces: usize,
    ) -> Self {
        Self { name, assigner, constructor, script, traces }
    }

    /// Random scripts without end, others for each client and `seed`.
    fn scripts(&self, client: &Client, seed: u64) -> impl Iterator<Item = Value> {
        let of_client = crc32(format!("{client} {}", self.name).as_bytes());
        let (mut random, script) = (Random::new(seed << 32 | u64::from(of_client)), self.script);
        std::iter::repeat_with(move || script(&mut random))
    }

    /// Whether a trace is one of this kind and client.
    fn made(&self, client: &Client, trace: &Value) -> bool {
        let text = |member: &str| trace[member].as_str().unwrap_or_default();
        (self.assigner, self.constructor) == (text("assigner"), text("kind"))
            && client.is_named(text("client"), text("version"))
    }
}

/// The script that a trace was recorded with.
fn script_of(trace: &Value) -> Value {
    let mut script = trace.clone();
    if let Some(steps) = script["steps"].as_array_mut() {
        steps.iter_mut().filter_map(Value::as_array_mut).for_each(|step| {
            step.pop();
        });
    } else {
        script["steps"] = json!([["order"]]);
    }
    if let Some(members) = script.as_object_mut() {
        members.retain(|name, _| name != "draws" && name != "order");
    }
    script
}

#[derive(Deserialize)]
struct TraceFile {
    #[serde(rename = "_comment")]
    comment: String,
    sources: Sources,
    traces: Vec<Value>,
}

impl TraceFile {
    fn read() -> Result<Self> {
        serde_json::from_str(&vectors::read(PATH)?).map_err(|why| format!("{PATH}: {why}"))
    }
}
