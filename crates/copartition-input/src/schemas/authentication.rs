//! The login and the certificates for a registry, from the properties of Confluent's clients.

use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine as _};
use copartition_login::{KeyStore, KeyStoreError, Properties};
use percent_encoding::percent_decode_str;
use ureq::tls::{Certificate, ClientCert, PemItem, PrivateKey, RootCerts, TlsConfig, parse_pem};

use super::schema_source::read_text_file;

/// Returns a property that only the registry has: with the prefix `schema.registry.`, or without.
pub(super) fn registry_property<'a>(properties: &'a Properties, name: &str) -> Option<&'a str> {
    own(properties, name).or(properties.get(name)).filter(|value| !value.is_empty())
}

/// Returns a property with that prefix. Without it, it would be the broker's.
fn own<'a>(properties: &'a Properties, name: &str) -> Option<&'a str> {
    properties.get(&format!("schema.registry.{name}")).filter(|value| !value.is_empty())
}

/// Returns the headers that log in. `in_url` is the `USER:PASSWORD` of the URL.
pub(super) fn authentication_headers(
    in_url: Option<&str>,
    properties: &Properties,
) -> Result<Vec<(&'static str, String)>, String> {
    let names = properties.entries().iter().map(|given| given.name.as_str());
    let mut own =
        names.filter(|name| name.contains("basic.auth.") || name.contains("bearer.auth."));
    // The reference to a secret must not be sent in its place.
    if let Some(why) = own.find_map(|name| properties.unresolved_reference_error(name)) {
        return Err(why.into());
    }
    if let Some(source) = registry_property(properties, "bearer.auth.credentials.source")
        && source != "STATIC_TOKEN"
    {
        return Err(format!(
            "bearer.auth.credentials.source must be STATIC_TOKEN, with bearer.auth.token, got {source}"
        ));
    }
    let login = match (in_url, registry_property(properties, "basic.auth.credentials.source")) {
        (Some(login), _) => Some(percent_decode_str(login).decode_utf8_lossy().into_owned()),
        (None, Some("SASL_INHERIT")) => Some(of_broker(properties)?),
        (None, _) => registry_property(properties, "basic.auth.user.info").map(String::from),
    };
    let basic = login.map(|login| format!("Basic {}", BASE64_STANDARD.encode(login)));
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

fn of_broker(properties: &Properties) -> Result<String, String> {
    let config = properties.to_librdkafka_config().map_err(|why| why.to_string())?;
    match config.get("sasl.username").zip(config.get("sasl.password")) {
        Some((user, password)) => Ok(format!("{user}:{password}")),
        None => Err("SASL_INHERIT needs the user and the password for the broker, got none".into()),
    }
}

/// Returns whom to trust, and the client's own certificate.
pub(super) fn tls_config(properties: &Properties) -> Result<TlsConfig, String> {
    let first = |names: &[&str]| names.iter().find_map(|name| own(properties, name));
    let roots = match (
        first(&["ssl.ca.location", "ssl.truststore.location"]),
        first(&["ssl.truststore.certificates"]),
    ) {
        (Some(file), _) => trusted(file, properties)?,
        (None, Some(text)) => in_pem(text),
        (None, None) => {
            // One authority often signs the certificates of both the brokers and the registry.
            let of_broker = properties.get("ssl.ca.location").map(in_pem_file);
            of_system().into_iter().chain(of_broker.into_iter().flatten()).collect()
        }
    };
    let certificate = first(&["ssl.certificate.location", "ssl.keystore.location"]);
    let certificate = certificate.map(|file| client_certificate(file, properties));
    #[expect(
        deprecated,
        reason = "it lacks post-quantum ciphers, but aws-lc takes minutes to build"
    )]
    let ciphers = rustls::crypto::ring::default_provider();
    Ok(TlsConfig::builder()
        .unversioned_rustls_crypto_provider(Arc::new(ciphers))
        .root_certs(RootCerts::new_with_certs(&roots))
        .client_cert(certificate.transpose()?.flatten())
        .build())
}

fn trusted(file: &str, properties: &Properties) -> Result<Vec<Certificate<'static>>, String> {
    let pem = KeyStore::read(file, own(properties, "ssl.truststore.password"));
    let pem = pem.and_then(|store| store.trusted_certificates_pem());
    Ok(in_pem(&pem.map_err(|why| why.message("schema.registry.ssl.truststore", file))?))
}

/// Returns `None` for a keystore without a key, with which Java sends no certificate.
fn client_certificate(file: &str, properties: &Properties) -> Result<Option<ClientCert>, String> {
    let failed = |why: KeyStoreError| why.message("schema.registry.ssl.keystore", file);
    let password = own(properties, "ssl.keystore.password");
    let key_file = own(properties, "ssl.key.location");
    let store = KeyStore::read(file, password).map_err(failed)?;
    let (chain, key) = match (store.as_pem(), store.key_entries().first(), key_file) {
        (Some(pem), _, None) => (pem.into(), pem.into()),
        (Some(pem), _, Some(key)) => {
            (pem.into(), read_text_file(key.as_ref()).map_err(|why| format!("{key}: {why}"))?)
        }
        (None, Some(key), _) => {
            let password = own(properties, "ssl.key.password").or(password);
            (key.chain_pem(), key.private_key_pem(password).map_err(failed)?)
        }
        (None, None, _) => return Ok(None),
    };
    let key = PrivateKey::from_pem(key.as_bytes()).map_err(|_| {
        let file = key_file.unwrap_or(file);
        format!(
            "{file}: the registry's client key must be PEM without a password, got something else"
        )
    })?;
    match in_pem(&chain).as_slice() {
        [] => {
            Err(format!("{file}: the registry's client certificate must be in this file, got none"))
        }
        chain => Ok(Some(ClientCert::new_with_certs(chain, key))),
    }
}

/// Returns the certificates of a file that may be missing.
fn in_pem_file(file: &str) -> Vec<Certificate<'static>> {
    in_pem(&read_text_file(file.as_ref()).unwrap_or_default())
}

fn in_pem(text: &str) -> Vec<Certificate<'static>> {
    let certificate = |item| match item {
        Ok(PemItem::Certificate(certificate)) => Some(certificate),
        _ => None,
    };
    parse_pem(text.as_bytes()).filter_map(certificate).collect()
}

#[cfg(not(target_os = "macos"))]
fn of_system() -> Vec<Certificate<'static>> {
    let found = rustls_native_certs::load_native_certs().certs;
    found.iter().map(|certificate| Certificate::from_der(certificate).to_owned()).collect()
}

#[cfg(target_os = "macos")]
fn of_system() -> Vec<Certificate<'static>> {
    in_pem_file("/etc/ssl/cert.pem")
}
