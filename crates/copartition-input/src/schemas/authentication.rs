//! Builds the HTTP authentication headers and the TLS configuration for a Schema Registry, from the
//! properties that Confluent's clients use.

use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition_login::{KeyStore, KeyStoreError, Properties};
use percent_encoding::percent_decode_str;
use ureq::tls::{Certificate, ClientCert, PemItem, PrivateKey, RootCerts, TlsConfig, parse_pem};

use super::schema_source::read_text_file;

/// Returns a non-empty property that only the registry uses, so that the prefix `schema.registry.`
/// is optional.
pub(super) fn registry_property<'a>(properties: &'a Properties, name: &str) -> Option<&'a str> {
    prefixed_property(properties, name).or(properties.get(name)).filter(|value| !value.is_empty())
}

/// Returns a non-empty property with the prefix `schema.registry.`. This is for TLS properties,
/// which belong to the broker if they have no prefix.
fn prefixed_property<'a>(properties: &'a Properties, name: &str) -> Option<&'a str> {
    properties.get(&format!("schema.registry.{name}")).filter(|value| !value.is_empty())
}

/// Returns the name and the value of each authentication header. `url_credentials` is the
/// `USER:PASSWORD` part of the registry's URL, which takes priority over the properties. Basic
/// authentication takes priority over a bearer token.
pub(super) fn authentication_headers(
    url_credentials: Option<&str>,
    properties: &Properties,
) -> Result<Vec<(&'static str, String)>, String> {
    let names = properties.entries().iter().map(|property| property.name.as_str());
    let mut auth_names =
        names.filter(|name| name.contains("basic.auth.") || name.contains("bearer.auth."));
    // An unresolved reference to a secret must not be sent as if it were the secret.
    if let Some(error) = auth_names.find_map(|name| properties.unresolved_reference_error(name)) {
        return Err(error.into());
    }
    if let Some(source) = registry_property(properties, "bearer.auth.credentials.source")
        && source != "STATIC_TOKEN"
    {
        return Err(format!(
            "bearer.auth.credentials.source must be STATIC_TOKEN, with bearer.auth.token, got {source}"
        ));
    }

    let credentials =
        match (url_credentials, registry_property(properties, "basic.auth.credentials.source")) {
            (Some(credentials), _) => {
                Some(percent_decode_str(credentials).decode_utf8_lossy().into_owned())
            }
            (None, Some("SASL_INHERIT")) => Some(broker_credentials(properties)?),
            (None, _) => registry_property(properties, "basic.auth.user.info").map(String::from),
        };
    let basic =
        credentials.map(|credentials| format!("Basic {}", BASE64_STANDARD.encode(credentials)));
    let bearer =
        registry_property(properties, "bearer.auth.token").map(|token| format!("Bearer {token}"));

    let header = |name| registry_property(properties, name).map(String::from);
    let headers = [
        ("Authorization", basic.or(bearer)),
        ("target-sr-cluster", header("bearer.auth.logical.cluster")),
        ("Confluent-Identity-Pool-Id", header("bearer.auth.identity.pool.id")),
    ];
    Ok(headers.into_iter().filter_map(|(name, value)| Some((name, value?))).collect())
}

/// Returns the broker's SASL credentials as `USER:PASSWORD`.
fn broker_credentials(properties: &Properties) -> Result<String, String> {
    let config = properties.to_librdkafka_config().map_err(|error| error.to_string())?;
    match config.get("sasl.username").zip(config.get("sasl.password")) {
        Some((user, password)) => Ok(format!("{user}:{password}")),
        None => Err(
            "SASL_INHERIT needs the broker's SASL username and password, but they are not both \
             set"
            .into(),
        ),
    }
}

/// Returns the TLS configuration: the trusted certificates, and any client certificate.
pub(super) fn tls_config(properties: &Properties) -> Result<TlsConfig, String> {
    let first_property =
        |names: &[&str]| names.iter().find_map(|name| prefixed_property(properties, name));
    let roots = match (
        first_property(&["ssl.ca.location", "ssl.truststore.location"]),
        first_property(&["ssl.truststore.certificates"]),
    ) {
        (Some(file), _) => read_truststore(file, properties)?,
        (None, Some(text)) => parse_certificates(text),
        (None, None) => {
            // The same certificate authority often signs for both the brokers and the registry.
            let broker_certificates =
                properties.get("ssl.ca.location").map(read_optional_certificates);
            system_certificates()
                .into_iter()
                .chain(broker_certificates.into_iter().flatten())
                .collect()
        }
    };

    let certificate = first_property(&["ssl.certificate.location", "ssl.keystore.location"]);
    let certificate = certificate.map(|file| client_certificate(file, properties));

    #[expect(
        deprecated,
        reason = "it lacks post-quantum ciphers, but aws-lc takes minutes to build"
    )]
    let crypto_provider = rustls::crypto::ring::default_provider();
    Ok(TlsConfig::builder()
        .unversioned_rustls_crypto_provider(Arc::new(crypto_provider))
        .root_certs(RootCerts::new_with_certs(&roots))
        .client_cert(certificate.transpose()?.flatten())
        .build())
}

/// Returns the trusted certificates in a truststore or PEM file.
fn read_truststore(
    file: &str,
    properties: &Properties,
) -> Result<Vec<Certificate<'static>>, String> {
    let pem = KeyStore::read(file, prefixed_property(properties, "ssl.truststore.password"));
    let pem = pem.and_then(|store| store.trusted_certificates_pem());
    Ok(parse_certificates(
        &pem.map_err(|error| error.message("schema.registry.ssl.truststore", file))?,
    ))
}

/// Reads the client's certificate chain and private key from a keystore or PEM file.
///
/// Returns `None` for a keystore without a key, with which Java also sends no certificate.
fn client_certificate(file: &str, properties: &Properties) -> Result<Option<ClientCert>, String> {
    let keystore_error = |error: KeyStoreError| error.message("schema.registry.ssl.keystore", file);
    let password = prefixed_property(properties, "ssl.keystore.password");
    let key_file = prefixed_property(properties, "ssl.key.location");
    let store = KeyStore::read(file, password).map_err(keystore_error)?;

    let (chain_pem, key_pem) = match (store.as_pem(), store.key_entries().first(), key_file) {
        (Some(pem), _, None) => (pem.into(), pem.into()),
        (Some(pem), _, Some(key_file)) => {
            (pem.into(), read_text_file(key_file.as_ref()).map_err(|error| error.to_string())?)
        }
        (None, Some(entry), _) => {
            let password = prefixed_property(properties, "ssl.key.password").or(password);
            (entry.chain_pem(), entry.private_key_pem(password).map_err(keystore_error)?)
        }
        (None, None, _) => return Ok(None),
    };

    let key = PrivateKey::from_pem(key_pem.as_bytes()).map_err(|_| {
        let file = key_file.unwrap_or(file);
        format!("{file}: the client key for Schema Registry must be an unencrypted PEM key")
    })?;
    match parse_certificates(&chain_pem).as_slice() {
        [] => Err(format!("{file}: this file contains no client certificate for Schema Registry")),
        chain => Ok(Some(ClientCert::new_with_certs(chain, key))),
    }
}

/// Returns the certificates in a PEM file, or none if the file cannot be read.
fn read_optional_certificates(file: &str) -> Vec<Certificate<'static>> {
    parse_certificates(&read_text_file(file.as_ref()).unwrap_or_default())
}

/// Returns the valid certificates in a PEM text, and ignores everything else.
fn parse_certificates(text: &str) -> Vec<Certificate<'static>> {
    let certificate = |item| match item {
        Ok(PemItem::Certificate(certificate)) => Some(certificate),
        _ => None,
    };
    parse_pem(text.as_bytes()).filter_map(certificate).collect()
}

/// Returns the operating system's root certificates.
#[cfg(not(target_os = "macos"))]
fn system_certificates() -> Vec<Certificate<'static>> {
    let certificates = rustls_native_certs::load_native_certs().certs;
    certificates.iter().map(|certificate| Certificate::from_der(certificate).to_owned()).collect()
}

/// Returns the operating system's root certificates.
#[cfg(target_os = "macos")]
fn system_certificates() -> Vec<Certificate<'static>> {
    read_optional_certificates("/etc/ssl/cert.pem")
}
