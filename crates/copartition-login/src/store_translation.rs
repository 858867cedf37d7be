//! Translates Java's truststore and keystore properties into librdkafka's TLS settings.
//!
//! librdkafka cannot read JKS, so a JKS or PKCS12 store is converted to PEM text in memory. Java
//! and OpenSSL also use the same certificates in slightly different ways, so this module prepares
//! hints for the cases in which only Java can connect.
//!
//! A hint is shown only if a later error of librdkafka contains one of its `symptoms`. The first
//! such hint wins, so the order in which they are added matters. A `TlsServer` is the broker or the
//! OAuth token endpoint, with the names of librdkafka's settings for its trusted certificates.

use std::collections::HashSet;
use std::path::Path;

use copartition_message::{Error, escape_invisible, shell_quote};

use crate::client_config::ClientConfig;
use crate::failure_hints::{CLIENT_CERTIFICATE_REJECTED, FailureHint};
use crate::properties::Properties;
use crate::store::{KeyStore, KeyStoreError, conversion_hint, import_command, subject_and_issuer};
use crate::tls_server::TlsServer;
use crate::{text_file, tls};

/// The prefix of Java's truststore properties, such as `ssl.truststore.location`.
const TRUSTSTORE: &str = "ssl.truststore";
/// The prefix of Java's keystore properties, such as `ssl.keystore.location`.
const KEYSTORE: &str = "ssl.keystore";

impl ClientConfig {
    /// Makes librdkafka verify `server` with the truststore in `properties`, if there is one.
    pub(crate) fn add_truststore(
        &mut self,
        properties: &Properties,
        server: &TlsServer,
    ) -> Result<(), Error> {
        let path = properties.get("ssl.truststore.location").unwrap_or_default();
        if path.is_empty() {
            return Ok(());
        }

        let to_message = |error: KeyStoreError| error.message(TRUSTSTORE, path);
        match read_unless_pem(properties, TRUSTSTORE, path).map_err(to_message)? {
            Some(store) => {
                let pem = store.trusted_certificates_pem().map_err(to_message)?;
                self.set(server.ca_pem_setting, &pem);
                let command = import_command(path, tls::certificates_from_pem(&pem).count());
                self.add_trust_hint(server, path, &pem, &format!("add it with {command}"));
            }
            None => self.set(server.ca_file_setting, path),
        }
        Ok(())
    }

    /// Prepares the hint for a failed verification of `server`, for trusted certificates that are
    /// set as a PEM file or as PEM text.
    pub(crate) fn add_pem_trust_hint(&mut self, server: &TlsServer) {
        let ca_file = self.get(server.ca_file_setting).map(String::from);
        let ca_pem = self.get(server.ca_pem_setting).map(String::from);

        // Only a regular file is read here. A pipe can be read only once, and librdkafka needs it.
        if let Some(path) = ca_file
            && Path::new(&path).is_file()
        {
            let pem = text_file::decode(&text_file::read_bytes(path.as_ref()).unwrap_or_default());
            let how_to_add = format!("add it with `(echo; cat ca.pem) >> {}`", shell_quote(&path));
            self.add_trust_hint(server, &path, &pem, &how_to_add);
        } else if let Some(pem) = ca_pem {
            let how_to_add = "add its text to these certificates";
            self.add_trust_hint(server, "the truststore", &pem, how_to_add);
        }
    }

    /// Prepares the hint for a failed verification of `server` against the certificates in `pem`.
    ///
    /// The hint names two problems that only OpenSSL has. Java trusts any certificate of a
    /// truststore, but OpenSSL needs a chain that ends in a root. Java also tries each certificate
    /// with a matching subject. `how_to_add` tells the user how to add a missing root certificate.
    fn add_trust_hint(
        &mut self,
        server: &TlsServer,
        store_name: &str,
        pem: &str,
        how_to_add: &str,
    ) {
        let certificates = distinct_subjects_and_issuers(pem);
        let mut text = format!(
            "the {}'s certificate must come from a CA in {store_name}, be valid today, not use \
             SHA-1, and name the host that you connect to",
            server.name
        );

        let subjects: HashSet<_> = certificates.iter().map(|(subject, _)| subject).collect();
        let with_missing_issuer =
            certificates.iter().find(|(_, issuer)| !subjects.contains(issuer));
        if let Some((subject, issuer)) = with_missing_issuer {
            text += &format!(
                ". The root CA is missing: the trusted certificates include {}, but not its \
                 issuer {}. Java accepts an intermediate certificate alone, and librdkafka does \
                 not. Save that issuer's certificate as ca.pem, and {how_to_add}",
                escape_invisible(subject),
                escape_invisible(issuer)
            );
        }

        let mut seen_subjects = HashSet::new();
        let with_repeated_subject =
            certificates.iter().find(|(subject, _)| !seen_subjects.insert(subject));
        if let Some((subject, _)) = with_repeated_subject {
            text += &format!(
                ". There are several certificates for {}. Java tries each, but without key \
                 identifiers librdkafka tries only one. Save only the CAs of the {}'s current \
                 chain as ca.pem, and set {}=ca.pem",
                escape_invisible(subject),
                server.name,
                server.ca_file_setting
            );
        }

        self.failure_hints.push(FailureHint { symptoms: server.untrusted_symptoms, text });
    }

    /// Adds the client's certificate and private key from the keystore at `path`.
    pub(crate) fn add_keystore(
        &mut self,
        properties: &Properties,
        path: &str,
    ) -> Result<(), Error> {
        let store_password = properties.get("ssl.keystore.password");
        match read_unless_pem(properties, KEYSTORE, path) {
            Ok(None) => {
                self.set("ssl.certificate.location", path);
                self.set("ssl.key.location", properties.get("ssl.key.location").unwrap_or(path));
            }
            Ok(Some(store)) => {
                // A store without a key is not an error. Java then sends no certificate, and many
                // brokers ask for none.
                if let Some(entry) = store.key_entries().first() {
                    let key_password = properties.get("ssl.key.password").or(store_password);
                    let key_pem = entry
                        .private_key_pem(key_password)
                        .map_err(|error| error.message(KEYSTORE, path))?;
                    self.set("ssl.key.pem", &key_pem);
                    self.set("ssl.certificate.pem", &entry.chain_pem());
                }
                self.add_client_certificate_hint(&store, path);
            }
            // librdkafka can read some rare kinds of PKCS12 that we cannot, so let it try.
            Err(error @ KeyStoreError::UnsupportedPkcs12) => {
                self.set("ssl.keystore.location", path);
                self.set("ssl.keystore.password", store_password.unwrap_or_default());
                let text = error.message(KEYSTORE, path);
                self.failure_hints.push(FailureHint { symptoms: &["ssl.keystore.location"], text });
            }
            Err(error) => return Err(error.message(KEYSTORE, path).into()),
        }
        Ok(())
    }

    /// Prepares the hint for a private key that OpenSSL cannot read. OpenSSL gives no reason.
    pub(crate) fn add_pem_key_hint(&mut self) {
        let mut text = String::from(
            "the private key must be in PEM format, and ssl.key.password must be its password",
        );
        if let Some(path) = self.get("ssl.key.location") {
            text += &format!(
                ". If it uses a legacy cipher, `openssl pkey -provider legacy -provider default \
                 -aes256 -in {} -out key-new.pem` converts it: give it the same password, and set \
                 ssl.key.location=key-new.pem",
                shell_quote(path)
            );
        }
        let symptoms = &["ssl.key.location failed", "ssl.key.pem failed"];
        self.failure_hints.push(FailureHint { symptoms, text });
    }

    /// Prepares the hint for a broker that rejects the client's certificate.
    ///
    /// If a keystore has several keys, Java picks the one whose issuer the broker asks for.
    /// librdkafka accepts only one key, so the first is used.
    fn add_client_certificate_hint(&mut self, store: &KeyStore, path: &str) {
        let aliases: Vec<_> =
            store.key_entries().iter().map(|entry| escape_invisible(&entry.alias)).collect();
        let text = match aliases.len() {
            0 => format!(
                "{path} has no private key: set ssl.keystore.location to the client's keystore"
            ),
            1 => format!(
                "the certificate in {path} must be valid, and from a CA that the broker trusts"
            ),
            _ => format!(
                "{path} has the keys {}, and the first was used. To use a different key, {}",
                aliases.join(", "),
                conversion_hint(KEYSTORE, path, "-srcalias ALIAS")
            ),
        };
        self.failure_hints.push(FailureHint { symptoms: CLIENT_CERTIFICATE_REJECTED, text });
    }
}

/// Returns the subject and the issuer of each distinct certificate in a PEM text.
fn distinct_subjects_and_issuers(pem: &str) -> Vec<(String, String)> {
    let mut seen_certificates = HashSet::new();
    tls::certificates_from_pem(pem)
        .filter(|der| seen_certificates.insert(der.clone()))
        .filter_map(|der| subject_and_issuer(&der))
        .collect()
}

/// Reads the store at `path`, whose type and password are in the properties that start with
/// `prefix`. Returns `None` for a PEM file, which librdkafka can read by itself.
fn read_unless_pem(
    properties: &Properties,
    prefix: &str,
    path: &str,
) -> Result<Option<KeyStore>, KeyStoreError> {
    let declared_type = properties.get(&format!("{prefix}.type")).unwrap_or_default();
    if declared_type.eq_ignore_ascii_case("PEM") {
        return Ok(None);
    }

    let store = KeyStore::read(path, properties.get(&format!("{prefix}.password")))?;
    if store.as_pem().is_some() { Ok(None) } else { Ok(Some(store)) }
}
