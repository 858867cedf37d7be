//! The partitioners of real clients, compared with `tests/vectors/` and with the core.

use std::collections::BTreeSet;

use copartition::{PartitionCount, Partitioner};
use serde_json::{Value, json};

use crate::Result;
use crate::client_list::{Client, Keys, Partitioners};
use crate::comparison::{self, Compared, Comparison, Outcome};
use crate::programs::{Program, Programs};
use crate::random_keys::{self, COUNTS};
use crate::vectors::{Question, VectorFile, hex_of, value_of};

/// How many random keys each setting of each client is asked for.
const RANDOM_KEYS: usize = 20_000;
const SEED: u64 = 3;
/// The keys whose `String.hashCode` and whose `Arrays.hashCode` are -2^31, where Java's absolute
/// value differs from the others.
const SMALLEST: [&[u8]; 2] = [b"polygenelubricants", b"7c6r132vFnw"];

/// Asks each client that was built by each of its settings.
pub(crate) fn compare(clients: &[Client], programs: &Programs, times: usize) -> Result<Outcome> {
    let (files, fresh) = (VectorFile::read_all()?, fresh_questions(times * RANDOM_KEYS));
    let (files, fresh) = (&files, &fresh);
    let mut comparisons: Vec<Comparison<'_>> = Vec::new();
    for (client, asked) in each(clients) {
        let Some(program) = programs.of(client, &asked.program) else { continue };
        for (setting, name) in &asked.settings {
            let compare = move || {
                let file = files.iter().find(|file| file.sources.contains_key(name));
                compare_one(client, asked, program, (setting, name), file, fresh)
            };
            comparisons.push((format!("{client} {setting} ({name})"), Box::new(compare)));
        }
    }
    Ok(comparison::run("answers of real clients", &comparisons))
}

/// Asks for every committed answer again, and for fresh keys.
fn compare_one(
    client: &Client,
    asked: &Partitioners,
    program: &Program,
    (setting, name): (&str, &str),
    file: Option<&VectorFile>,
    fresh: &[Question],
) -> Result<Compared> {
    let partitioner = Partitioner::named(name).map_err(|why| why.to_string())?;
    // The coordinators' formula is a rule, and its vectors are groups.
    let committed = match (asked.keys, file) {
        (Keys::Groups | Keys::ShareGroups, _) => Vec::new(),
        (Keys::NotNull, Some(file)) => {
            let answers = file.answers(name, asked.largest).into_iter();
            answers.filter(|((key, _), _)| key.is_some()).collect()
        }
        (_, Some(file)) => file.answers(name, asked.largest),
        (_, None) => {
            return Err(format!(
                "no file of tests/vectors/ has {name}: name one in `vectors`, then cargo xtask \
                 oracle {} --write",
                client.package
            ));
        }
    };
    let again = committed.iter().map(|(question, _)| question.clone());
    let fresh = fresh
        .iter()
        .map(|(key, n)| (key.clone().map(|key| asked.fit(key)), *n.min(&asked.largest)))
        .filter(|(key, _)| asked.takes(key.as_deref()));
    let questions: Vec<Question> = again.chain(fresh).collect();
    let answers = ask(client, program, setting, &questions)?;
    let mut differences = Vec::new();
    for (((key, n), committed), answer) in committed.iter().zip(&answers) {
        if *committed != answer.placement {
            let path = file.map(VectorFile::path).unwrap_or_default();
            let (key, got) = (hex_of(key.as_deref()), &answer.placement);
            differences.push(format!("key {key} of {n}: {path} says {committed}, got {got}"));
        }
    }
    for ((key, n), answer) in questions.iter().zip(&answers) {
        let count = PartitionCount::new(*n).ok_or("a partition count of 0")?;
        let placement = value_of(partitioner.place_input(key.as_deref(), count));
        let hash = key.as_deref().and_then(|key| partitioner.rule()?.hash(key));
        if placement != answer.placement {
            let (key, got) = (hex_of(key.as_deref()), &answer.placement);
            differences
                .push(format!("key {key} of {n}: the client says {got}, copartition {placement}"));
        }
        if answer.hash.is_some() && answer.hash != hash {
            let (key, got) = (hex_of(key.as_deref()), answer.hash);
            differences
                .push(format!("hash of {key}: the client says {got:?}, copartition {hash:?}"));
        }
    }
    let (vectors, random) = (committed.len(), questions.len() - committed.len());
    let told = format!("{vectors} vectors, {random} random keys");
    Ok(Compared { told, cases: questions.len(), differences })
}

/// What a client answered.
pub(crate) struct Answer {
    client: String,
    version: String,
    pub(crate) placement: Value,
    /// The client's own 32-bit hash, where it has one to ask for.
    pub(crate) hash: Option<u32>,
}

/// Asks one setting of the client all the questions; as many answers, in the same order.
pub(crate) fn ask(
    client: &Client,
    program: &Program,
    setting: &str,
    questions: &[Question],
) -> Result<Vec<Answer>> {
    let lines: Vec<String> = questions
        .iter()
        .map(|(key, n)| format!("{{\"key\":{},\"partitions\":{n}}}\n", hex_of(key.as_deref())))
        .collect();
    let read = |line: &String| {
        // Not `from_str`: that is generic, and would be compiled here, without optimization.
        let row: Value = line.parse().ok()?;
        let text = |member: &str| row[member].as_str().map(str::to_owned);
        let hash = row["hash"].as_u64().and_then(|hash| u32::try_from(hash).ok());
        let placement = row.get("placement")?.clone();
        Some(Answer { client: text("client")?, version: text("version")?, placement, hash })
            .filter(|answer| client.is_running(&answer.client, &answer.version))
    };
    program
        .ask(&[setting], &lines)?
        .iter()
        .map(|line| read(line).ok_or_else(|| format!("no answer of {client}: {line}")))
        .collect()
}

/// Random keys, each with one count, then no key, the empty key and [`SMALLEST`] with every count.
fn fresh_questions(random: usize) -> Vec<Question> {
    let mut questions = random_keys::questions(SEED, random, 64);
    for n in COUNTS {
        questions.extend([(None, n), (Some(Vec::new()), n)]);
        questions.extend(SMALLEST.map(|key| (Some(key.to_vec()), n)));
    }
    questions
}

/// Rewrites the answers of the clients that were built, and keeps those of the others: the same keys,
/// and every count that each client of the file can be asked for.
pub(crate) fn rewrite(clients: &[Client], programs: &Programs) -> Result {
    let written = written(clients);
    let built = written.iter().filter(|of| programs.of(of.client, &of.asked.program).is_some());
    let stems: BTreeSet<&str> = built.map(|of| of.stem).collect();
    for stem in stems {
        let of_file = written.iter().filter(|of| of.stem == stem);
        let largest = of_file.clone().map(|of| of.asked.largest).min().unwrap_or(0);
        let counts = COUNTS.into_iter().filter(|n| *n <= largest).collect();
        let mut file = VectorFile::read_or_start(stem, counts)?;
        for of in of_file {
            let Some(program) = programs.of(of.client, &of.asked.program) else { continue };
            let mut questions = file.questions();
            questions.retain(|(key, _)| of.asked.takes(key.as_deref()));
            let answers = ask(of.client, program, of.setting, &questions)?;
            let first = answers.first().ok_or("no keys")?;
            let source = of.source(&first.client, &first.version);
            let placements = answers.into_iter().map(|answer| answer.placement);
            let answers: Vec<_> = questions.into_iter().zip(placements).collect();
            file.set(of.name, source, &answers);
        }
        file.write()?;
    }
    Ok(())
}

/// A partitioner whose answers are in a file, and who gives them.
pub(crate) struct Written<'a> {
    pub(crate) client: &'a Client,
    asked: &'a Partitioners,
    setting: &'a str,
    pub(crate) name: &'a str,
    pub(crate) stem: &'a str,
}

/// Every partitioner whose answers are in a file: they are the first client's that has it.
pub(crate) fn written(clients: &[Client]) -> Vec<Written<'_>> {
    let mut names = BTreeSet::new();
    let mut written = Vec::new();
    for (client, asked) in each(clients) {
        let Some(stem) = &asked.vectors else { continue };
        for (setting, name) in &asked.settings {
            if names.insert(name) {
                written.push(Written { client, asked, setting, name, stem });
            }
        }
    }
    written
}

impl Written<'_> {
    /// What the file says of the answers.
    pub(crate) fn source(&self, client: &str, version: &str) -> Value {
        json!({
            "client": client,
            "how": format!("run by {}", self.client.path(&self.asked.program)),
            "setting": self.setting,
            "version": version,
        })
    }
}

fn each(clients: &[Client]) -> impl Iterator<Item = (&Client, &Partitioners)> {
    clients.iter().flat_map(|client| client.partitioners.iter().map(move |asked| (client, asked)))
}
