//! A read-only client for Confluent's Schema Registry REST API.
//!
//! A *subject*, such as `orders-key`, is a series of schema versions. Subjects are grouped into
//! *contexts*, each of which assigns its own schema ids. `:.prod:orders-key` is in the context
//! `prod`.
//!
//! ureq is enough for these few GET requests, and `schema_registry_converter` would add reqwest.

use std::time::Duration;

use copartition_analysis::SchemaLanguage;
use copartition_login::Properties;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use ureq::http::Uri;
use ureq::{Agent, ProxyProtocol};

use super::authentication::{authentication_headers, tls_config};
use super::proxy::EnvironmentProxy;
use super::retries::RetryPolicy;
use super::schema_source::{MAX_FILE_BYTES, SchemaSource, detect_language};
use super::url::split_credentials;

/// How long the registry may take to respond to one request.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Maximum number of versions of a subject. Each of them takes one request.
const MAX_VERSIONS: usize = 1000;

/// Maximum number of schemas to which one schema refers, directly or indirectly.
const MAX_REFERENCES: usize = 100;

/// The bytes that are percent-encoded in a subject's name.
const ESCAPED_BYTES: &percent_encoding::AsciiSet =
    &percent_encoding::NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.');

/// A connection to one Schema Registry.
pub(super) struct RegistryClient {
    /// The base URL, without credentials so that it can be printed.
    url: String,
    agent: Agent,
    proxy: Option<EnvironmentProxy>,
    /// The authentication headers, which are sent with every request.
    headers: Vec<(&'static str, String)>,
    retries: RetryPolicy,
}

/// The reason why a lookup failed. Each variant holds a one-line message. Those from
/// `RegistryClient` name the registry.
pub(super) enum RegistryError {
    /// The registry does not have the requested item, or these credentials may not read it.
    NotFound(String),
    /// The registry has the schema, but not another schema to which it refers.
    MissingReference(String),
    /// The registry is unreachable, rejects the credentials, or sends an unusable response.
    RequestFailed(String),
}

impl RegistryError {
    pub(super) fn into_message(self) -> String {
        let (Self::NotFound(message)
        | Self::MissingReference(message)
        | Self::RequestFailed(message)) = self;
        message
    }
}

/// A version of a subject.
pub(super) struct SubjectVersion {
    pub(super) id: u32,
    pub(super) version: u32,
    /// The schema, or a message that says which of its references no longer exists.
    pub(super) source: Result<SchemaSource, String>,
}

/// The registry's response to a request for a schema.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct SchemaResponse {
    id: Option<u32>,
    /// The subject, including its context. Older registries omit it in the response for an id.
    subject: Option<String>,
    schema: String,
    schema_type: Option<String>,
    references: Option<Vec<SchemaReference>>,
}

/// One entry in the registry's list of the subjects that use a schema id.
#[derive(Deserialize)]
struct SubjectResponse {
    subject: String,
}

/// A schema's reference to another schema, which it imports under `name`.
#[derive(Deserialize)]
struct SchemaReference {
    name: String,
    subject: String,
    version: i64,
}

impl RegistryClient {
    /// Creates a client from a URL and Confluent's client properties, without sending a request.
    pub(super) fn new(url: &str, properties: &Properties) -> Result<Self, String> {
        let (url, credentials) = split_credentials(url);
        let is_encrypted = url.starts_with("https://");
        let is_http = is_encrypted || url.starts_with("http://");
        if !is_http || url.contains(',') {
            return Err(format!(
                "the registry must be one URL, such as http://localhost:8081, got {url}"
            ));
        }

        // An invalid URL needs no proxy, because each request for it fails before it is sent.
        let proxy = match url.parse::<Uri>() {
            Ok(uri) => EnvironmentProxy::for_url(&uri)?,
            Err(_) => None,
        };
        let is_proxy_encrypted =
            proxy.as_ref().is_some_and(|chosen| chosen.proxy.protocol() == ProxyProtocol::Https);

        // A redirect could lead to a host that the user has not named.
        let mut config = Agent::config_builder()
            .http_status_as_error(false)
            .max_redirects(0)
            .proxy(proxy.as_ref().map(|chosen| chosen.proxy.clone()))
            .timeout_global(Some(REQUEST_TIMEOUT));
        if is_encrypted || is_proxy_encrypted {
            config = config.tls_config(tls_config(properties)?);
        }
        Ok(Self {
            url: url.trim_end_matches('/').into(),
            agent: config.build().into(),
            proxy,
            headers: authentication_headers(credentials, properties)?,
            retries: RetryPolicy::from_properties(properties)?,
        })
    }

    /// Sends a small request to check that the registry responds.
    pub(super) fn check_connection(&self) -> Result<(), RegistryError> {
        self.get::<IgnoredAny>("schemas/types", "the list of schema types").map(|_| ())
    }

    /// Fetches the schema with an id, in the context that `subject` selects.
    ///
    /// If `subject` has no context prefix, the registry searches all contexts for that subject.
    pub(super) fn fetch_schema(
        &self,
        id: u32,
        subject: Option<&str>,
    ) -> Result<SchemaSource, RegistryError> {
        let path = format!("schemas/ids/{id}");
        let description = format!("schema id {id}");
        let Some(subject) = subject else {
            // The empty subject has no context prefix, which selects the default context.
            return self.resolve_references(self.get(&path, &description)?, "");
        };

        let path_with_subject = format!("{path}?subject={}", percent_encode(subject));
        match self.get::<SchemaResponse>(
            &path_with_subject,
            &format!("{description} of subject {subject}"),
        ) {
            // A key's subject need not be named after its topic, so the default context is tried.
            Err(RegistryError::NotFound(_)) if parse_context(subject).is_none() => {
                self.fetch_schema(id, None)
            }
            response => {
                let mut response = response?;
                // References are resolved in the schema's own context, which must first be known.
                let has_references =
                    response.references.as_ref().is_some_and(|references| !references.is_empty());
                if has_references && response.subject.is_none() && parse_context(subject).is_none()
                {
                    response.subject = self.find_subject_of_id(id, subject);
                }
                self.resolve_references(response, subject)
            }
        }
    }

    /// Returns a subject, with its context, in which the registry finds an id.
    ///
    /// Not every registry supports this request, so a failure only leaves the context unknown.
    fn find_subject_of_id(&self, id: u32, subject: &str) -> Option<String> {
        let path =
            format!("schemas/ids/{id}/versions?subject={}&deleted=true", percent_encode(subject));
        let entries: Vec<SubjectResponse> = self.get(&path, subject).ok()?;
        entries.into_iter().next().map(|entry| entry.subject)
    }

    /// Returns the number of a subject's newest version that is not deleted, if there is one.
    pub(super) fn fetch_current_version(
        &self,
        subject: &str,
    ) -> Result<Option<u32>, RegistryError> {
        let path = format!("subjects/{}/versions", percent_encode(subject));
        match self.get::<Vec<u32>>(&path, subject) {
            Err(RegistryError::NotFound(_)) => Ok(None),
            numbers => Ok(numbers?.into_iter().max()),
        }
    }

    /// Fetches all versions of a subject, oldest first. That includes deleted versions, because
    /// their records remain in the topic.
    pub(super) fn fetch_versions(
        &self,
        subject: &str,
    ) -> Result<Vec<SubjectVersion>, RegistryError> {
        let path = format!("subjects/{}/versions?deleted=true", percent_encode(subject));
        let mut numbers: Vec<u32> = self.get(&path, &format!("subject {subject}"))?;
        if numbers.len() > MAX_VERSIONS {
            let count = numbers.len();
            return Err(self.request_failed(format!(
                "{subject} must have at most {MAX_VERSIONS} versions, got {count}; use --schema-id"
            )));
        }
        numbers.sort_unstable();

        let fetch = |number: u32| {
            let response = self.fetch_version(subject, number.into())?;
            let id = response
                .id
                .ok_or_else(|| self.request_failed(format!("a version of {subject} has no id")))?;
            let source = match self.resolve_references(response, subject) {
                Err(RegistryError::MissingReference(message)) => Err(message),
                source => Ok(source?),
            };
            Ok(SubjectVersion { id, version: number, source })
        };
        numbers.into_iter().map(fetch).collect()
    }

    /// Fetches one version of a subject, even if it has been deleted.
    fn fetch_version(&self, subject: &str, number: i64) -> Result<SchemaResponse, RegistryError> {
        let path = format!("subjects/{}/versions/{number}?deleted=true", percent_encode(subject));
        self.get(&path, &format!("version {number} of subject {subject}"))
    }

    /// Completes a schema by fetching its references. `subject` supplies their context if the
    /// response names no subject.
    fn resolve_references(
        &self,
        response: SchemaResponse,
        subject: &str,
    ) -> Result<SchemaSource, RegistryError> {
        let language = match response.schema_type.as_deref() {
            Some("AVRO") => SchemaLanguage::Avro,
            Some("PROTOBUF") => SchemaLanguage::Protobuf,
            Some("JSON") => SchemaLanguage::JsonSchema,
            // Confluent omits the type for Avro, and Apicurio omits it for every subject version.
            _ => detect_language(&response.schema),
        };

        let mut references = Vec::new();
        let subject = response.subject.as_deref().unwrap_or(subject);
        self.add_references(response.references, subject, &mut Vec::new(), &mut references)?;
        Ok(SchemaSource { language, text: response.schema, references, import_directory: None })
    }

    /// Recursively fetches `references`, and appends each one's name and text to `texts`, after
    /// those of the schemas on which it depends.
    ///
    /// A reference without a context is in the context of `parent`, the subject that refers to it.
    fn add_references(
        &self,
        references: Option<Vec<SchemaReference>>,
        parent: &str,
        requested_names: &mut Vec<String>,
        texts: &mut Vec<(String, String)>,
    ) -> Result<(), RegistryError> {
        for SchemaReference { name, subject, version } in references.into_iter().flatten() {
            if requested_names.contains(&name) {
                continue;
            }
            if requested_names.len() == MAX_REFERENCES {
                return Err(self.request_failed(format!(
                    "the schema exceeds the limit of {MAX_REFERENCES} references"
                )));
            }
            requested_names.push(name.clone());

            let subject = match parse_context(parent) {
                Some(context) if parse_context(&subject).is_none() => {
                    format!(":.{context}:{subject}")
                }
                _ => subject,
            };
            let response = self.fetch_version(&subject, version).map_err(|error| match error {
                RegistryError::NotFound(message) => RegistryError::MissingReference(format!(
                    "{message}, but the schema refers to it"
                )),
                error => error,
            })?;

            let subject = response.subject.unwrap_or(subject);
            self.add_references(response.references, &subject, requested_names, texts)?;
            texts.push((name, response.schema));
        }
        Ok(())
    }

    /// Sends a GET request and parses the JSON response. `description` names the requested item in
    /// errors.
    fn get<T: DeserializeOwned>(&self, path: &str, description: &str) -> Result<T, RegistryError> {
        let send = || {
            let mut request = self.agent.get(format!("{}/{path}", self.url));
            for (name, value) in &self.headers {
                request = request.header(*name, value);
            }
            request.call()
        };
        let to_transport_error =
            |error: ureq::Error| self.request_failed(format!("request failed: {error}"));
        let mut response = self.retries.send(send).map_err(to_transport_error)?;

        match response.status().as_u16() {
            200 => {
                let body = response.body_mut().with_config().limit(MAX_FILE_BYTES).read_to_vec();
                serde_json::from_slice(&body.map_err(to_transport_error)?).map_err(|_| {
                    self.request_failed(
                        "the response is not a valid Schema Registry response".into(),
                    )
                })
            }
            401 => {
                let message = "authentication failed (HTTP 401): set \
                    basic.auth.user.info=USER:PASSWORD in the file that you pass to -F";
                Err(self.request_failed(message.into()))
            }
            403 => Err(self.not_found(format!("not authorized to read {description} (HTTP 403)"))),
            404 => Err(self.not_found(format!("{description} does not exist"))),
            _ => {
                Err(self.request_failed(format!("request failed with HTTP {}", response.status())))
            }
        }
    }

    fn not_found(&self, message: String) -> RegistryError {
        RegistryError::NotFound(format!("Schema Registry {}: {message}", self.url))
    }

    fn request_failed(&self, message: String) -> RegistryError {
        let route = match &self.proxy {
            Some(proxy) => format!(", through {}", proxy.describe()),
            None => String::new(),
        };
        RegistryError::RequestFailed(format!("Schema Registry {}{route}: {message}", self.url))
    }
}

/// Returns the context that a subject names, such as `prod` for `:.prod:orders-key`, or `None` if
/// the subject has no context prefix. The default context's name is empty.
fn parse_context(subject: &str) -> Option<&str> {
    subject.strip_prefix(":.")?.split(':').next()
}

/// Encodes a subject for use in a URL. A subject may contain slashes, as Protobuf file names do.
fn percent_encode(subject: &str) -> String {
    percent_encoding::utf8_percent_encode(subject, ESCAPED_BYTES).to_string()
}
