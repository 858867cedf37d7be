//! The schemas of keys, from a registry or a file.

use std::collections::HashMap;
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use copartition::key::{Candidate, candidates};
use copartition_analysis::{Error, KeyDecoder, SchemaKey};
use copartition_login::Properties;

use super::registry::{RegistryClient, RegistryError, SubjectVersion};
use super::schema::KeySchema;
use super::schema_source::SchemaSource;
use super::selector::SchemaSelector;
use super::versions::{SchemaVersion, encode_with_versions};

/// Turns values into key bytes and back.
pub struct KeySchemas {
    place: Mutex<Place>,
    note: fn(&str),
}

enum Place {
    /// One schema for every id.
    File(Box<KeySchema>),
    Registry(Box<Cached>),
}

/// A registry, and what it has answered.
struct Cached {
    registry: RegistryClient,
    /// The subjects that the keys probably have. They tell in which context an id is.
    subjects: Vec<String>,
    /// `None` for an id that it does not have, or whose schema cannot be read.
    schemas: HashMap<u32, Option<KeySchema>>,
    is_checked: bool,
    /// When it last failed to answer.
    failed: Option<Instant>,
    note: fn(&str),
}

/// The most ids that are asked for. Binary keys without a schema may look like any number of ids.
const MOST_IDS: usize = 500;
/// After a failure the registry is left alone for so long: each key would wait for it again.
const PAUSE: Duration = Duration::from_secs(60);

impl KeySchemas {
    /// Prepares to ask a Schema Registry. Ids are looked up in the contexts of `subjects`, or else in
    /// the default context. `note` gets a line about each problem that is no error.
    ///
    /// # Errors
    ///
    /// An invalid URL, login or certificate.
    pub fn from_registry(
        url: &str,
        properties: &Properties,
        subjects: Vec<String>,
        note: fn(&str),
    ) -> Result<Self, String> {
        let registry = RegistryClient::new(url, properties)?;
        let cached = Cached {
            registry,
            subjects,
            schemas: HashMap::new(),
            is_checked: false,
            failed: None,
            note,
        };
        Ok(Self { place: Mutex::new(Place::Registry(Box::new(cached))), note })
    }

    /// Reads one schema, which then stands for every id.
    ///
    /// # Errors
    ///
    /// A file that cannot be read, or is no valid schema.
    pub fn from_file(file: &Path, note: fn(&str)) -> Result<Self, String> {
        let schema = SchemaSource::from_file(file).and_then(|text| KeySchema::parse(&text));
        let schema = schema.map_err(|why| format!("{}: {why}", file.display()))?;
        Ok(Self { place: Mutex::new(Place::File(Box::new(schema))), note })
    }

    /// Notes once if the registry does not answer.
    pub fn check_connection(&self) {
        if let Place::Registry(cached) = &mut *self.place()
            && !std::mem::replace(&mut cached.is_checked, true)
            && let Err(RegistryError::RequestFailed(why)) = cached.registry.check_connection()
        {
            cached.fail(&why);
        }
    }

    /// Returns the key bytes of a value under each of the schemas, the oldest first.
    ///
    /// # Errors
    ///
    /// Schemas that cannot be fetched or read, and a value that fits none of them.
    pub fn encode_key(
        &self,
        text: &str,
        wanted: &SchemaSelector,
        message: Option<&str>,
    ) -> Result<Vec<SchemaKey>, Error> {
        let versions = match (&mut *self.place(), wanted) {
            (Place::File(schema), SchemaSelector::Id(id)) => {
                vec![SchemaVersion { id: *id, number: None, schema: KeySchema::clone(schema) }]
            }
            (Place::File(_), SchemaSelector::Subject(_)) => Vec::new(),
            (Place::Registry(cached), wanted) => cached.versions(wanted)?,
        };
        encode_with_versions(text, &versions, message, self.note)
    }

    fn place(&self) -> MutexGuard<'_, Place> {
        self.place.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl KeyDecoder for KeySchemas {
    fn decode(&self, key: &[u8]) -> Option<String> {
        let id = candidates(key).into_iter().find_map(|candidate| match candidate {
            Candidate::SchemaIdPrefix { schema_id, .. } => Some(schema_id),
            _ => None,
        })?;
        let value = match &mut *self.place() {
            Place::File(schema) => schema.decode(key),
            Place::Registry(cached) => cached.schema(id)?.decode(key),
        };
        Some(value?.to_string())
    }
}

impl Cached {
    fn versions(&mut self, wanted: &SchemaSelector) -> Result<Vec<SchemaVersion>, String> {
        self.is_checked = true;
        let versions = match wanted {
            SchemaSelector::Id(id) => {
                let schema =
                    KeySchema::parse(&self.text(*id).map_err(RegistryError::into_message)?);
                let schema = schema.map_err(|why| format!("schema id {id}: {why}"))?;
                vec![SchemaVersion { id: *id, number: None, schema }]
            }
            SchemaSelector::Subject(subject) => self.readable_versions(subject)?,
        };
        self.schemas.extend(versions.iter().map(|it| (it.id, Some(it.schema.clone()))));
        Ok(versions)
    }

    /// Returns the versions of a subject, without the old or deleted ones that cannot be read. Without
    /// the current version the answer would be about keys that nobody writes, so that is an error.
    fn readable_versions(&self, subject: &str) -> Result<Vec<SchemaVersion>, String> {
        let (mut versions, mut broken) = (Vec::new(), Vec::new());
        for SubjectVersion { id, version: number, source: text } in
            self.registry.fetch_versions(subject).map_err(RegistryError::into_message)?
        {
            match text.and_then(|text| KeySchema::parse(&text)) {
                Ok(schema) => versions.push(SchemaVersion { id, number: Some(number), schema }),
                Err(why) => broken.push((number, format!("schema id {id}: {why}"))),
            }
        }
        if broken.is_empty() {
            return Ok(versions);
        }
        let current =
            self.registry.fetch_current_version(subject).map_err(RegistryError::into_message)?;
        for (number, why) in broken {
            if Some(number) == current || versions.is_empty() {
                return Err(why);
            }
            (self.note)(&format!("{why}; version {number} of {subject} is left out"));
        }
        Ok(versions)
    }

    /// Returns the schema with an id, if the contexts of all subjects agree on it: a key does not tell
    /// which topic it is from.
    fn text(&self, id: u32) -> Result<SchemaSource, RegistryError> {
        let mut subjects = self.subjects.iter().map(String::as_str);
        let mut found = self.registry.fetch_schema(id, subjects.next());
        for subject in subjects {
            found = match (found, self.registry.fetch_schema(id, Some(subject))) {
                (Err(RegistryError::RequestFailed(why)), _)
                | (_, Err(RegistryError::RequestFailed(why))) => {
                    return Err(RegistryError::RequestFailed(why));
                }
                (Err(RegistryError::MissingReference(why)), _)
                | (_, Err(RegistryError::MissingReference(why))) => {
                    return Err(RegistryError::MissingReference(why));
                }
                (Ok(one), Ok(other)) if one != other => {
                    let why = format!(
                        "schema id {id} has different schemas in the contexts of these topics"
                    );
                    (self.note)(&format!("{why}; its keys are shown as bytes"));
                    return Err(RegistryError::NotFound(why));
                }
                (one, other) => one.or(other),
            };
        }
        found
    }

    fn schema(&mut self, id: u32) -> Option<&KeySchema> {
        let may_ask =
            self.schemas.len() < MOST_IDS && self.failed.is_none_or(|at| at.elapsed() >= PAUSE);
        if may_ask && !self.schemas.contains_key(&id) {
            let told =
                |why| (self.note)(&format!("schema id {id}: {why}; its keys are shown as bytes"));
            let schema = match self.text(id) {
                Ok(text) => KeySchema::parse(&text).map_err(told).ok(),
                Err(RegistryError::NotFound(_)) => None,
                Err(RegistryError::MissingReference(why)) => {
                    told(why);
                    None
                }
                Err(RegistryError::RequestFailed(why)) => {
                    self.fail(&why);
                    return None;
                }
            };
            self.schemas.insert(id, schema);
        }
        self.schemas.get(&id)?.as_ref()
    }

    fn fail(&mut self, why: &str) {
        if self.failed.replace(Instant::now()).is_none() {
            (self.note)(&format!("{why}; keys are shown as bytes"));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;

    use super::*;

    type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

    static NOTES: Mutex<Vec<String>> = Mutex::new(Vec::new());

    /// What a registry answers that has the id in the context `prod`, and does not name its subject.
    const ANSWERS: [(&str, &str); 3] = [
        (
            "/schemas/ids/5/versions?subject=orders-key&",
            r#"[{"subject":":.prod:orders-key","version":1}]"#,
        ),
        (
            "/schemas/ids/5?subject=orders-key ",
            r#"{"schema":"{\"type\":\"record\",\"name\":\"K\",\"fields\":[{\"name\":\"r\",\"type\":\"R\"}]}",
                "references":[{"name":"R","subject":"region","version":1}]}"#,
        ),
        (
            "/subjects/%3A.prod%3Aregion/versions/1?",
            r#"{"schema":"{\"type\":\"enum\",\"name\":\"R\",\"symbols\":[\"EU\",\"US\"]}"}"#,
        ),
    ];

    /// Decodes a key with a registry that has these answers.
    fn decoded(answers: &'static [(&str, &str)]) -> Outcome<Option<String>> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let url = format!("http://{}", listener.local_addr()?);
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let request: String = lines.take_while(|line| !line.is_empty()).collect();
                let found = answers.iter().find(|(path, _)| request.contains(path));
                let (status, body) = found.map_or((404, ""), |(_, body)| (200, body));
                let head = format!("HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length");
                write!(stream, "{head}: {}\r\n\r\n{body}", body.len()).unwrap_or_default();
            }
        });
        let note =
            |note: &str| NOTES.lock().unwrap_or_else(PoisonError::into_inner).push(note.into());
        let subjects = vec!["orders-key".into()];
        let schemas = KeySchemas::from_registry(&url, &Properties::default(), subjects, note)?;
        Ok(schemas.decode(&[0, 0, 0, 0, 5, 2]))
    }

    #[test]
    fn a_reference_is_found_in_the_context_of_its_id_or_else_a_note_says_why_not() -> Outcome {
        assert_eq!(decoded(&ANSWERS)?.as_deref(), Some(r#"{"r":"US"}"#));
        assert_eq!(decoded(&ANSWERS[1..])?, None);
        let notes = NOTES.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let why = "version 1 of subject region does not exist, but the schema refers to it";
        assert!(matches!(notes.as_slice(), [note] if note.contains(why)), "{notes:?}");
        Ok(())
    }
}
