//! Asks a Schema Registry, through Confluent's REST interface. It sends only GET requests.
//!
//! ureq is enough for these few requests, and `schema_registry_converter` would add reqwest.

use std::time::Duration;

use copartition_login::Properties;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use ureq::Agent;

use super::authentication::{authentication_headers, tls_config};
use super::retries::RetryPolicy;
use super::schema_source::{MAX_FILE_BYTES, SchemaLanguage, SchemaSource};
use super::url::split_credentials;

/// How long the registry may take for one answer.
const TIMEOUT: Duration = Duration::from_secs(10);
/// The most versions of a subject, and the most schemas that one of them refers to.
const MOST_VERSIONS: usize = 1000;
const MOST_REFERENCES: usize = 100;

pub(super) struct RegistryClient {
    /// Without a login, so that it can be printed.
    url: String,
    agent: Agent,
    headers: Vec<(&'static str, String)>,
    retries: RetryPolicy,
}

/// Why there is no answer, in one line that names the registry.
pub(super) enum RegistryError {
    /// The registry does not have what was asked for.
    NotFound(String),
    /// It has the schema, but not one that the schema refers to.
    MissingReference(String),
    /// It is down, or refuses the login.
    RequestFailed(String),
}

impl RegistryError {
    pub(super) fn into_message(self) -> String {
        let (Self::NotFound(why) | Self::MissingReference(why) | Self::RequestFailed(why)) = self;
        why
    }
}

/// A version of a subject.
pub(super) struct SubjectVersion {
    pub(super) id: u32,
    pub(super) version: u32,
    /// The error says which of its references is gone.
    pub(super) source: Result<SchemaSource, String>,
}

/// The registry's answer about a schema.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Stored {
    id: Option<u32>,
    /// With its context. Older registries do not tell it for an id.
    subject: Option<String>,
    schema: String,
    schema_type: Option<String>,
    references: Option<Vec<Reference>>,
}

/// A subject that has an id.
#[derive(Deserialize)]
struct Owner {
    subject: String,
}

#[derive(Deserialize)]
struct Reference {
    name: String,
    subject: String,
    version: i64,
}

impl RegistryClient {
    pub(super) fn new(url: &str, properties: &Properties) -> Result<Self, String> {
        let (url, login) = split_credentials(url);
        let is_encrypted = url.starts_with("https://");
        if !is_encrypted && !url.starts_with("http://") || url.contains(',') {
            return Err(format!(
                "the registry must be one URL, such as http://localhost:8081, got {url}"
            ));
        }
        // A redirect would lead to a host that the user has not named.
        let mut config = Agent::config_builder()
            .http_status_as_error(false)
            .max_redirects(0)
            .timeout_global(Some(TIMEOUT));
        if is_encrypted {
            config = config.tls_config(tls_config(properties)?);
        }
        Ok(Self {
            url: url.trim_end_matches('/').into(),
            agent: config.build().into(),
            headers: authentication_headers(login, properties)?,
            retries: RetryPolicy::from_properties(properties)?,
        })
    }

    /// Asks for something small, to see whether the registry answers.
    pub(super) fn check_connection(&self) -> Result<(), RegistryError> {
        self.get::<IgnoredAny>("schemas/types", "the list of schema types").map(|_| ())
    }

    /// Returns the schema with an id. Each context has ids of its own, and `subject` chooses the context.
    /// If it names none, the registry looks for the subject in all contexts.
    pub(super) fn fetch_schema(
        &self,
        id: u32,
        subject: Option<&str>,
    ) -> Result<SchemaSource, RegistryError> {
        let (path, what) = (format!("schemas/ids/{id}"), format!("schema id {id}"));
        let Some(subject) = subject else { return self.text(self.get(&path, &what)?, "") };
        let of_subject = format!("{path}?subject={}", escaped(subject));
        match self.get::<Stored>(&of_subject, &format!("{what} of subject {subject}")) {
            // A key's subject need not be named after its topic.
            Err(RegistryError::NotFound(_)) if context_of(subject).is_none() => {
                self.fetch_schema(id, None)
            }
            stored => {
                let mut stored = stored?;
                let has_references = stored.references.as_ref().is_some_and(|all| !all.is_empty());
                if has_references && stored.subject.is_none() && context_of(subject).is_none() {
                    stored.subject = self.owner(id, subject);
                }
                self.text(stored, subject)
            }
        }
    }

    /// Returns a subject of the context in which the registry finds an id. Not every registry has this
    /// request, so a failure only leaves the context unknown.
    fn owner(&self, id: u32, subject: &str) -> Option<String> {
        let path = format!("schemas/ids/{id}/versions?subject={}&deleted=true", escaped(subject));
        let owners: Vec<Owner> = self.get(&path, subject).ok()?;
        owners.into_iter().next().map(|owner| owner.subject)
    }

    /// Returns the number of a subject's newest version that is not deleted, if there is one.
    pub(super) fn fetch_current_version(
        &self,
        subject: &str,
    ) -> Result<Option<u32>, RegistryError> {
        match self.get::<Vec<u32>>(&format!("subjects/{}/versions", escaped(subject)), subject) {
            Err(RegistryError::NotFound(_)) => Ok(None),
            numbers => Ok(numbers?.into_iter().max()),
        }
    }

    /// Returns all versions of a subject, the oldest first. Deleted ones count too: their records stay.
    pub(super) fn fetch_versions(
        &self,
        subject: &str,
    ) -> Result<Vec<SubjectVersion>, RegistryError> {
        let path = format!("subjects/{}/versions?deleted=true", escaped(subject));
        let mut numbers: Vec<u32> = self.get(&path, &format!("subject {subject}"))?;
        if numbers.len() > MOST_VERSIONS {
            let got = numbers.len();
            return Err(self.failed(format!(
                "{subject} must have at most {MOST_VERSIONS} versions, got {got}; use --schema-id"
            )));
        }
        numbers.sort_unstable();
        let version = |number: u32| {
            let stored = self.version(subject, number.into())?;
            let id = stored
                .id
                .ok_or_else(|| self.failed(format!("a version of {subject} has no id")))?;
            let text = match self.text(stored, subject) {
                Err(RegistryError::MissingReference(why)) => Err(why),
                text => Ok(text?),
            };
            Ok(SubjectVersion { id, version: number, source: text })
        };
        numbers.into_iter().map(version).collect()
    }

    fn version(&self, subject: &str, number: i64) -> Result<Stored, RegistryError> {
        let path = format!("subjects/{}/versions/{number}?deleted=true", escaped(subject));
        self.get(&path, &format!("version {number} of subject {subject}"))
    }

    /// Fetches the references of a schema that was asked for by `subject`.
    fn text(&self, stored: Stored, subject: &str) -> Result<SchemaSource, RegistryError> {
        let language = match stored.schema_type.as_deref() {
            Some("AVRO") => SchemaLanguage::Avro,
            Some("PROTOBUF") => SchemaLanguage::Protobuf,
            Some("JSON") => SchemaLanguage::JsonSchema,
            // Confluent leaves the type out for Avro, and Apicurio for every version of a subject.
            _ => SchemaLanguage::detect(&stored.schema),
        };
        let mut references = Vec::new();
        let subject = stored.subject.as_deref().unwrap_or(subject);
        self.add_references(stored.references, subject, &mut Vec::new(), &mut references)?;
        Ok(SchemaSource { language, text: stored.schema, references, import_directory: None })
    }

    /// Adds the text of each reference after those that it refers to itself. A reference that names
    /// no context is in that of `parent`, the subject that has it.
    fn add_references(
        &self,
        references: Option<Vec<Reference>>,
        parent: &str,
        asked: &mut Vec<String>,
        texts: &mut Vec<(String, String)>,
    ) -> Result<(), RegistryError> {
        for Reference { name, subject, version } in references.into_iter().flatten() {
            if asked.contains(&name) {
                continue;
            }
            if asked.len() == MOST_REFERENCES {
                return Err(self.failed(format!(
                    "a schema must have at most {MOST_REFERENCES} references, got more"
                )));
            }
            asked.push(name.clone());
            let subject = match context_of(parent) {
                Some(context) if context_of(&subject).is_none() => format!(":.{context}:{subject}"),
                _ => subject,
            };
            let stored = self.version(&subject, version).map_err(|refusal| match refusal {
                RegistryError::NotFound(why) => {
                    RegistryError::MissingReference(format!("{why}, but the schema refers to it"))
                }
                refusal => refusal,
            })?;
            let subject = stored.subject.unwrap_or(subject);
            self.add_references(stored.references, &subject, asked, texts)?;
            texts.push((name, stored.schema));
        }
        Ok(())
    }

    /// `what` names the thing at `path`, for the error if it is not there.
    fn get<T: DeserializeOwned>(&self, path: &str, what: &str) -> Result<T, RegistryError> {
        let send = || {
            let mut request = self.agent.get(format!("{}/{path}", self.url));
            for (name, value) in &self.headers {
                request = request.header(*name, value);
            }
            request.call()
        };
        let unanswered = |why: ureq::Error| self.failed(format!("no answer: {why}"));
        let mut response = self.retries.send(send).map_err(unanswered)?;
        match response.status().as_u16() {
            200 => {
                let body = response.body_mut().with_config().limit(MAX_FILE_BYTES).read_to_vec();
                serde_json::from_slice(&body.map_err(unanswered)?)
                    .map_err(|_| self.failed("the answer is not that of a Schema Registry".into()))
            }
            404 => Err(RegistryError::NotFound(format!("Schema Registry {}: {what} does not exist", self.url))),
            401 => Err(self.failed("the login was refused (HTTP 401): set basic.auth.user.info=USER:PASSWORD in the file of -F".into())),
            403 => Err(RegistryError::NotFound(format!("Schema Registry {}: this login may not read {what} (HTTP 403)", self.url))),
            _ => Err(self.failed(format!("it answered HTTP {}", response.status()))),
        }
    }

    fn failed(&self, why: String) -> RegistryError {
        RegistryError::RequestFailed(format!("Schema Registry {}: {why}", self.url))
    }
}

/// Returns the context that a subject names, such as `prod` for `:.prod:orders-key`. The name of the
/// default context is empty.
fn context_of(subject: &str) -> Option<&str> {
    subject.strip_prefix(":.")?.split(':').next()
}

/// A subject as a part of a path: it may have slashes, such as the name of a Protobuf file.
fn escaped(subject: &str) -> String {
    percent_encoding::utf8_percent_encode(subject, ESCAPED).to_string()
}

const ESCAPED: &percent_encoding::AsciiSet =
    &percent_encoding::NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');
