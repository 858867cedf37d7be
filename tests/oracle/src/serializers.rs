//! The serializers of real clients, compared with `tests/vectors/key_bytes.json` and with the core.

use serde_json::{Value, json};

use crate::client_list::{Client, Serializers, Takes};
use crate::comparison::{self, Compared, Comparison, Outcome};
use crate::key_bytes::{KeyBytes, PATH};
use crate::programs::{Program, Programs};
use crate::random_keys::Random;
use crate::random_values::random_value;
use crate::vectors::hex_of;
use crate::{Result, key_form};

/// How many random values of each form each client is asked for.
const RANDOM_VALUES: usize = 1_000;
const SEED: u64 = 5;

/// A form and a value that a client is asked for.
type Question = (String, Value);

/// Asks each client that was built for every value of the file that it writes, and for random ones.
pub(crate) fn compare(clients: &[Client], programs: &Programs, times: usize) -> Result<Outcome> {
    let file = &KeyBytes::read()?;
    let mut comparisons: Vec<Comparison<'_>> = Vec::new();
    for (client, asked) in each(clients) {
        let Some(program) = programs.of(client, &asked.program) else { continue };
        let compare = move || compare_one(client, asked, program, file, times * RANDOM_VALUES);
        comparisons.push((asked.name(client), Box::new(compare)));
    }
    Ok(comparison::run("keys of real serializers", &comparisons))
}

fn compare_one(
    client: &Client,
    asked: &Serializers,
    program: &Program,
    file: &KeyBytes,
    random: usize,
) -> Result<Compared> {
    let name = asked.name(client);
    let committed: Vec<_> =
        file.rows.iter().filter(|row| asked.writes(&row.form, &row.value)).collect();
    let mut questions: Vec<Question> =
        committed.iter().map(|row| (row.form.clone(), row.value.clone())).collect();
    for form in &asked.forms {
        if !committed.iter().any(|row| row.form == *form) {
            return Err(format!("{PATH}: no {form} that it writes"));
        }
        questions.extend(random_questions(asked, form, random)?);
    }
    let answers = ask(client, asked, program, &questions)?;
    let mut differences = Vec::new();
    for (row, got) in committed.iter().zip(&answers) {
        if row.bytes.as_ref() != Some(got) || !row.by.contains(&name) {
            let (form, value) = (&row.form, &row.value);
            let bytes = row.bytes.as_deref().filter(|_| row.by.contains(&name));
            let bytes = bytes.unwrap_or("nothing by it");
            differences.push(format!("{form} {value}: {PATH} says {bytes}, got {got}"));
        }
    }
    for ((form, value), got) in questions.iter().zip(&answers) {
        let core = hex_of(key_form::serialize(form, value).as_deref());
        if core != **got {
            differences
                .push(format!("{form} {value}: the client writes {got}, copartition {core}"));
        }
    }
    let told = format!(
        "{} forms, {} vectors, {} random values",
        asked.forms.len(),
        committed.len(),
        questions.len() - committed.len(),
    );
    Ok(Compared { told, cases: questions.len(), differences })
}

/// So many random values of a form, of those that the client writes.
fn random_questions(asked: &Serializers, form: &str, count: usize) -> Result<Vec<Question>> {
    let mut random = Random::new(SEED);
    let mut questions = Vec::with_capacity(count);
    while questions.len() < count {
        let value = random_value(form, &mut random).ok_or_else(|| format!("no form {form}"))?;
        if asked.writes(form, &value) {
            questions.push((form.to_owned(), value));
        }
    }
    Ok(questions)
}

/// Asks for the bytes of all the questions; as many answers in hex, in the same order.
fn ask(
    client: &Client,
    asked: &Serializers,
    program: &Program,
    questions: &[Question],
) -> Result<Vec<String>> {
    let lines: Vec<String> = questions
        .iter()
        .map(|(form, value)| format!("{{\"form\":{},\"value\":{value}}}\n", json!(form)))
        .collect();
    let read = |line: &String, (form, value): &Question| {
        let row: Value = serde_json::from_str(line).ok()?;
        let answers_it = client.is_running(row["client"].as_str()?, row["version"].as_str()?)
            && row["form"] == form.as_str()
            && row["value"] == *value;
        row["bytes"].as_str().filter(|_| answers_it).map(str::to_owned)
    };
    let setting = (!asked.setting.is_empty()).then_some(&*asked.setting);
    program
        .ask(setting.as_slice(), &lines)?
        .iter()
        .zip(questions)
        .map(|(line, question)| {
            read(line, question).ok_or_else(|| format!("{question:?} is not answered by {line}"))
        })
        .collect()
}

/// Asks the clients that were built for every value of the file that they write; what others wrote
/// stays.
pub(crate) fn rewrite(clients: &[Client], programs: &Programs) -> Result {
    let built: Vec<_> = each(clients)
        .filter_map(|(client, asked)| Some((client, asked, programs.of(client, &asked.program)?)))
        .collect();
    if built.is_empty() {
        return Ok(());
    }
    let names: Vec<String> = each(clients).map(|(client, asked)| asked.name(client)).collect();
    let is_built =
        |name: &String| built.iter().any(|(client, asked, _)| asked.name(client) == *name);
    let stays = |name: &String| names.contains(name) && !is_built(name);
    let mut file = KeyBytes::read()?;
    file.sources.retain(|name, _| stays(name));
    for row in &mut file.rows {
        row.by.retain(stays);
        row.bytes = row.bytes.take().filter(|_| !row.by.is_empty());
    }
    for (client, asked, program) in built {
        let name = asked.name(client);
        let mut rows: Vec<_> =
            file.rows.iter_mut().filter(|row| asked.writes(&row.form, &row.value)).collect();
        let questions: Vec<Question> =
            rows.iter().map(|row| (row.form.clone(), row.value.clone())).collect();
        for (row, got) in rows.iter_mut().zip(ask(client, asked, program, &questions)?) {
            let written = row.bytes.get_or_insert_with(|| got.clone());
            if *written != got {
                let (form, value, by) = (&row.form, &row.value, row.by.join(", "));
                return Err(format!("{form} {value}: {by} wrote {written}, {name} {got}"));
            }
            row.by.push(name.clone());
        }
        let source = json!({
            "client": client.package,
            "how": format!("run by {}", client.path(&asked.program)),
            "setting": asked.setting,
            "version": client.version,
        });
        file.sources.insert(name, source);
    }
    for row in &mut file.rows {
        row.by.sort();
    }
    file.write()
}

fn each(clients: &[Client]) -> impl Iterator<Item = (&Client, &Serializers)> {
    clients.iter().flat_map(|client| client.serializers.iter().map(move |asked| (client, asked)))
}

impl Serializers {
    /// Its name in the vectors.
    pub(crate) fn name(&self, client: &Client) -> String {
        format!("{client} {}", self.setting).trim_end().to_owned()
    }

    /// Whether its serializers write this value of this form.
    fn writes(&self, form: &str, value: &Value) -> bool {
        self.forms.iter().any(|known| known == form)
            && value.get("flips").is_none_or(|flips| *flips == self.flips)
            && self.takes.iter().all(|takes| takes.holds(form, value))
    }
}

impl Takes {
    fn holds(self, form: &str, value: &Value) -> bool {
        match self {
            Self::WholeCharacters => {
                form != "string"
                    || key_form::decode_code_units(value)
                        .is_some_and(|units| String::from_utf16(&units).is_ok())
            }
            Self::PositiveIds => value
                .get("schema_id")
                .is_none_or(|id| id.as_u64().is_some_and(|id| (1..1 << 31).contains(&id))),
            Self::Messages => match key_form::decode_hex(&value["payload"]).as_deref() {
                Some([]) => true,
                Some([0x0a, length, bytes @ ..]) => {
                    *length > 0 && usize::from(*length) == bytes.len()
                }
                _ => false,
            },
        }
    }
}
