//! [`KeySchemas`], which encodes and decodes keys with schemas from a registry or a file.
//!
//! Such a key starts with the id of its schema. A registry groups schemas into *subjects* (such as
//! `orders-key`), and subjects into *contexts*, each of which assigns its own ids.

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

/// Maximum number of schema ids that are looked up for decoding. Binary keys without a schema may
/// look as if they had any number of different ids.
const MAX_CACHED_IDS: usize = 500;

/// How long decoding stops asking the registry after a failure. Otherwise every key would wait for
/// the registry to fail again.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(60);

/// Encodes values as the key bytes that a schema serializer writes, and decodes such keys to JSON.
pub struct KeySchemas {
    store: Mutex<SchemaStore>,
    /// Receives a message about each problem that is not an error.
    warn: fn(&str),
}

/// Where the schemas come from.
enum SchemaStore {
    /// A single schema, which is used for every id.
    File(Box<KeySchema>),
    Registry(Box<RegistryCache>),
}

/// A registry client, with the schemas that it has fetched.
struct RegistryCache {
    registry: RegistryClient,
    /// The subjects that the keys probably have. They determine the context of an id.
    subjects: Vec<String>,
    /// The schema of each id. `None` means that the id is unknown or its schema is unusable.
    schemas: HashMap<u32, Option<KeySchema>>,
    /// Whether [`KeySchemas::check_connection`] has nothing left to check.
    is_connection_checked: bool,
    /// Whether a warning has said that no further id is looked up.
    has_reported_limit: bool,
    /// When a request last failed.
    last_failure: Option<Instant>,
    warn: fn(&str),
}

impl KeySchemas {
    /// Creates schemas that are fetched on demand from the Schema Registry at `url`.
    ///
    /// Ids are looked up in the contexts of `subjects`, or else in the default context. `warn`
    /// receives a one-line message about each problem that is not an error.
    ///
    /// # Errors
    ///
    /// Fails if the URL, the credentials or a certificate is invalid.
    pub fn from_registry(
        url: &str,
        properties: &Properties,
        subjects: Vec<String>,
        warn: fn(&str),
    ) -> Result<Self, String> {
        let registry = RegistryClient::new(url, properties)?;
        let cache = RegistryCache {
            registry,
            subjects,
            schemas: HashMap::new(),
            is_connection_checked: false,
            has_reported_limit: false,
            last_failure: None,
            warn,
        };
        Ok(Self { store: Mutex::new(SchemaStore::Registry(Box::new(cache))), warn })
    }

    /// Reads one schema from a file, and uses it for every id.
    ///
    /// # Errors
    ///
    /// Fails if the file cannot be read or is not a valid schema.
    pub fn from_file(file: &Path, warn: fn(&str)) -> Result<Self, String> {
        let source = SchemaSource::from_file(file).map_err(|error| error.to_string())?;
        let schema =
            KeySchema::parse(&source).map_err(|error| format!("{}: {error}", file.display()))?;
        Ok(Self { store: Mutex::new(SchemaStore::File(Box::new(schema))), warn })
    }

    /// Warns if the registry does not respond. Only the first call sends a request.
    pub fn check_connection(&self) {
        if let SchemaStore::Registry(cache) = &mut *self.lock_store()
            && !std::mem::replace(&mut cache.is_connection_checked, true)
            && let Err(RegistryError::RequestFailed(error)) = cache.registry.check_connection()
        {
            cache.record_failure(&error);
        }
    }

    /// Encodes `text` (JSON or a plain string) with each selected schema, oldest first. `message`
    /// names the Protobuf message, which is by default the schema's first.
    ///
    /// # Errors
    ///
    /// Fails if the schemas cannot be fetched or parsed, or if the value fits none of them.
    pub fn encode_key(
        &self,
        text: &str,
        selector: &SchemaSelector,
        message: Option<&str>,
    ) -> Result<Vec<SchemaKey>, Error> {
        let versions = match (&mut *self.lock_store(), selector) {
            (SchemaStore::File(schema), SchemaSelector::Id(id)) => {
                vec![SchemaVersion { id: *id, number: None, schema: KeySchema::clone(schema) }]
            }
            // A file has no subjects. `encode_with_versions` reports the empty list as an error.
            (SchemaStore::File(_), SchemaSelector::Subject(_)) => Vec::new(),
            (SchemaStore::Registry(cache), selector) => cache.fetch_versions(selector)?,
        };
        encode_with_versions(text, &versions, message, self.warn)
    }

    fn lock_store(&self) -> MutexGuard<'_, SchemaStore> {
        self.store.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl KeyDecoder for KeySchemas {
    fn decode(&self, key: &[u8]) -> Option<String> {
        let id = candidates(key).into_iter().find_map(|candidate| match candidate {
            Candidate::SchemaIdPrefix { schema_id, .. } => Some(schema_id),
            _ => None,
        })?;
        let value = match &mut *self.lock_store() {
            SchemaStore::File(schema) => schema.decode(key),
            SchemaStore::Registry(cache) => cache.get_or_fetch(id)?.decode(key),
        };
        Some(value?.to_string())
    }
}

impl RegistryCache {
    /// Fetches and caches the schemas that `selector` names.
    fn fetch_versions(&mut self, selector: &SchemaSelector) -> Result<Vec<SchemaVersion>, String> {
        // The requests below report an unreachable registry themselves.
        self.is_connection_checked = true;
        let versions = match selector {
            SchemaSelector::Id(id) => {
                let schema =
                    KeySchema::parse(&self.fetch_source(*id).map_err(RegistryError::into_message)?);
                let schema = schema.map_err(|error| format!("schema id {id}: {error}"))?;
                vec![SchemaVersion { id: *id, number: None, schema }]
            }
            SchemaSelector::Subject(subject) => self.fetch_readable_versions(subject)?,
        };
        self.schemas
            .extend(versions.iter().map(|version| (version.id, Some(version.schema.clone()))));
        Ok(versions)
    }

    /// Fetches the versions of a subject, and skips old or deleted ones that cannot be parsed.
    ///
    /// An unusable current version is an error, because the result would then describe only keys
    /// that nobody writes any more.
    fn fetch_readable_versions(&self, subject: &str) -> Result<Vec<SchemaVersion>, String> {
        let fetched = self.registry.fetch_versions(subject).map_err(RegistryError::into_message)?;
        let mut versions = Vec::new();
        let mut unreadable = Vec::new();
        for SubjectVersion { id, version: number, source } in fetched {
            match source.and_then(|source| KeySchema::parse(&source)) {
                Ok(schema) => versions.push(SchemaVersion { id, number: Some(number), schema }),
                Err(error) => unreadable.push((number, format!("schema id {id}: {error}"))),
            }
        }
        if unreadable.is_empty() {
            return Ok(versions);
        }

        let current =
            self.registry.fetch_current_version(subject).map_err(RegistryError::into_message)?;
        for (number, error) in unreadable {
            if Some(number) == current || versions.is_empty() {
                return Err(error);
            }
            (self.warn)(&format!("{error}; version {number} of {subject} is skipped"));
        }
        Ok(versions)
    }

    /// Fetches the schema with an id, on which the contexts of all subjects must agree: a key does
    /// not show which topic it is from.
    fn fetch_source(&self, id: u32) -> Result<SchemaSource, RegistryError> {
        let mut subjects = self.subjects.iter().map(String::as_str);
        let mut result = self.registry.fetch_schema(id, subjects.next());
        for subject in subjects {
            result = match (result, self.registry.fetch_schema(id, Some(subject))) {
                (Err(RegistryError::RequestFailed(message)), _)
                | (_, Err(RegistryError::RequestFailed(message))) => {
                    return Err(RegistryError::RequestFailed(message));
                }
                (Err(RegistryError::MissingReference(message)), _)
                | (_, Err(RegistryError::MissingReference(message))) => {
                    return Err(RegistryError::MissingReference(message));
                }
                (Ok(first), Ok(second)) if first != second => {
                    let message = format!(
                        "schema id {id} refers to different schemas in these topics' registry \
                         contexts"
                    );
                    (self.warn)(&format!("{message}; its keys are shown as bytes"));
                    return Err(RegistryError::NotFound(message));
                }
                (first, second) => first.or(second),
            };
        }
        result
    }

    /// Returns the schema with an id for decoding, and fetches it if it is not cached yet.
    fn get_or_fetch(&mut self, id: u32) -> Option<&KeySchema> {
        let is_full = self.schemas.len() >= MAX_CACHED_IDS;
        if is_full && !self.has_reported_limit && !self.schemas.contains_key(&id) {
            self.has_reported_limit = true;
            (self.warn)(&format!(
                "the limit of {MAX_CACHED_IDS} schema ids is reached; keys with further ids are \
                 shown as bytes"
            ));
        }

        let may_fetch =
            !is_full && self.last_failure.is_none_or(|time| time.elapsed() >= PAUSE_AFTER_FAILURE);
        if may_fetch && !self.schemas.contains_key(&id) {
            let warn_unusable = |error| {
                (self.warn)(&format!("schema id {id}: {error}; its keys are shown as bytes"))
            };
            let schema = match self.fetch_source(id) {
                Ok(source) => KeySchema::parse(&source).map_err(warn_unusable).ok(),
                Err(RegistryError::NotFound(_)) => None,
                Err(RegistryError::MissingReference(error)) => {
                    warn_unusable(error);
                    None
                }
                Err(RegistryError::RequestFailed(error)) => {
                    self.record_failure(&error);
                    return None;
                }
            };
            self.schemas.insert(id, schema);
        }
        self.schemas.get(&id)?.as_ref()
    }

    /// Starts the pause after a failed request. Only the first failure causes a warning.
    fn record_failure(&mut self, message: &str) {
        if self.last_failure.replace(Instant::now()).is_none() {
            (self.warn)(&format!("{message}; keys are shown as bytes"));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

    static WARNINGS: Mutex<Vec<String>> = Mutex::new(Vec::new());

    /// The request paths and response bodies of a registry that has the id 5 in the context `prod`,
    /// and does not name the subject in its response for that id.
    const RESPONSES: [(&str, &str); 3] = [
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

    /// Starts a local mock registry with these responses, and returns its URL.
    fn start_mock_registry(responses: &'static [(&str, &str)]) -> TestResult<String> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let url = format!("http://{}", listener.local_addr()?);
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let request: String = lines.take_while(|line| !line.is_empty()).collect();
                let response = responses.iter().find(|(path, _)| request.contains(path));
                let (status, body) = response.map_or((404, ""), |(_, body)| (200, body));
                let head = format!("HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length");
                write!(stream, "{head}: {}\r\n\r\n{body}", body.len()).unwrap_or_default();
            }
        });
        Ok(url)
    }

    /// Decodes a key with the schema id 5, using a mock registry with these responses.
    fn decode_with_mock_registry(responses: &'static [(&str, &str)]) -> TestResult<Option<String>> {
        let url = start_mock_registry(responses)?;
        let warn = |warning: &str| {
            WARNINGS.lock().unwrap_or_else(PoisonError::into_inner).push(warning.into())
        };
        let subjects = vec!["orders-key".into()];
        let schemas = KeySchemas::from_registry(&url, &Properties::default(), subjects, warn)?;
        // A zero byte, the 4-byte schema id, and the enum index 1 (`US`) as a zig-zag varint.
        Ok(schemas.decode(&[0, 0, 0, 0, 5, 2]))
    }

    #[test]
    fn one_warning_says_that_the_500_ids_are_used_up() -> TestResult {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let warn = |warning: &str| {
            COUNT.fetch_add(usize::from(warning.contains("500 schema ids")), Ordering::Relaxed);
        };
        let url = start_mock_registry(&[("/schemas/ids/", r#"{"schema":"\"int\""}"#)])?;
        let schemas = KeySchemas::from_registry(&url, &Properties::default(), Vec::new(), warn)?;
        let decode = |id: u32| schemas.decode(&[&[0][..], &id.to_be_bytes(), &[2]].concat());

        assert!((1..=500).chain([1]).all(|id| decode(id).is_some()));
        assert_eq!(COUNT.load(Ordering::Relaxed), 0);
        assert_eq!((decode(501), decode(502)), (None, None));
        assert_eq!(COUNT.load(Ordering::Relaxed), 1);
        Ok(())
    }

    #[test]
    fn reference_is_resolved_in_the_context_of_its_id_or_causes_a_warning() -> TestResult {
        assert_eq!(decode_with_mock_registry(&RESPONSES)?.as_deref(), Some(r#"{"r":"US"}"#));

        // Without the first response, the context is unknown and the reference cannot be found.
        assert_eq!(decode_with_mock_registry(&RESPONSES[1..])?, None);
        let warnings = WARNINGS.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let expected = "version 1 of subject region does not exist, but the schema refers to it";
        assert!(
            matches!(warnings.as_slice(), [warning] if warning.contains(expected)),
            "{warnings:?}"
        );
        Ok(())
    }
}
