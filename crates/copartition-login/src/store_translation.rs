//! Translates Java's properties for truststores and keystores into librdkafka's.

use std::collections::HashSet;
use std::path::Path;

use copartition_message::{Error, escape_invisible, shell_quote};

use crate::client_config::{ClientConfig, FailureHint};
use crate::properties::{Properties, Property};
use crate::store::{KeyStore, KeyStoreError, conversion_hint, import_command, subject_and_issuer};
use crate::tls_server::{CLIENT_CERTIFICATE_REJECTED, TlsServer};
use crate::{text_file, tls};

impl ClientConfig {
    /// Adds the truststore that `java` names, if there is one.
    pub(crate) fn add_truststore(
        &mut self,
        java: &Properties,
        of: &TlsServer,
    ) -> Result<(), Error> {
        const STORE: &str = "ssl.truststore";
        let [as_file, as_text] = of.settings;
        if let Some(path) = java.get("ssl.truststore.location").filter(|it| !it.is_empty()) {
            let pem = read(java, STORE, path)
                .and_then(|it| it.map(|it| it.trusted_certificates_pem()).transpose());
            match pem.map_err(|why| why.message(STORE, path))? {
                Some(pem) => {
                    self.set(as_text, &pem);
                    let command = import_command(path, tls::certificates_from_pem(&pem).count());
                    self.hint_at_trust(of, path, &pem, &format!("add it with {command}"));
                }
                None => self.set(as_file, path),
            }
        }
        Ok(())
    }

    /// Prepares the way out for certificates that are PEM already.
    pub(crate) fn add_pem_trust_hint(&mut self, of: &TlsServer) {
        let [file, pem] = of.settings.map(|name| self.get(name).map(String::from));
        // A pipe can be read only once, and librdkafka needs it.
        if let Some(path) = file.filter(|path| Path::new(path).is_file()) {
            let pem = text_file::decode(&text_file::read_bytes(path.as_ref()).unwrap_or_default());
            let add = format!("add it with `(echo; cat ca.pem) >> {}`", shell_quote(&path));
            self.hint_at_trust(of, &path, &pem, &add);
        } else if let Some(pem) = pem {
            self.hint_at_trust(of, "the truststore", &pem, "add its text to these certificates");
        }
    }

    /// Java trusts any certificate of a truststore, but OpenSSL needs a chain that ends in a root.
    fn hint_at_trust(&mut self, of: &TlsServer, store: &str, pem: &str, how_to_add: &str) {
        let mut distinct = HashSet::new();
        let certificates = tls::certificates_from_pem(pem).filter(|it| distinct.insert(it.clone()));
        let names: Vec<_> = certificates.filter_map(|it| subject_and_issuer(&it)).collect();
        let subjects: HashSet<_> = names.iter().map(|(subject, _)| subject).collect();
        let mut text = format!(
            "the {}'s certificate must come from a CA in {store}, be valid today, not use SHA-1, and \
             name the host that you connect to",
            of.name
        );
        if let Some((subject, issuer)) = names.iter().find(|it| !subjects.contains(&it.1)) {
            text += &format!(
                ". The root CA is missing there: it has {}, but not its issuer {}. Java accepts an \
                 intermediate certificate alone, and librdkafka does not. Save that issuer's \
                 certificate as ca.pem, and {how_to_add}",
                escape_invisible(subject),
                escape_invisible(issuer)
            );
        }
        let mut seen = HashSet::new();
        if let Some((subject, _)) = names.iter().find(|(subject, _)| !seen.insert(subject)) {
            let [as_file, _] = of.settings;
            text += &format!(
                ". There are several certificates for {}. Java tries each, but without key identifiers \
                 librdkafka tries only one. Save only the CAs of the {}'s current chain as ca.pem, \
                 and set {as_file}=ca.pem",
                escape_invisible(subject),
                of.name
            );
        }
        self.failure_hints.push(FailureHint { symptoms: of.symptoms, text });
    }

    /// Adds the client's certificate and key from a keystore.
    pub(crate) fn add_keystore(&mut self, java: &Properties, path: &str) -> Result<(), Error> {
        const STORE: &str = "ssl.keystore";
        let password = java.get("ssl.keystore.password");
        match read(java, STORE, path) {
            Ok(None) => {
                self.set("ssl.certificate.location", path);
                self.set("ssl.key.location", java.get("ssl.key.location").unwrap_or(path));
            }
            Ok(Some(store)) => {
                // Without a key Java sends no certificate, and many brokers ask for none.
                if let Some(first) = store.key_entries().first() {
                    let key = first.private_key_pem(java.get("ssl.key.password").or(password));
                    self.set("ssl.key.pem", &key.map_err(|why| why.message(STORE, path))?);
                    self.set("ssl.certificate.pem", &first.chain_pem());
                }
                self.hint_at_keys(&store, path);
            }
            // librdkafka reads some rare kinds itself.
            Err(why @ KeyStoreError::UnsupportedPkcs12) => {
                self.set("ssl.keystore.location", path);
                self.set("ssl.keystore.password", password.unwrap_or_default());
                let symptoms = &["ssl.keystore.location"];
                self.failure_hints.push(FailureHint { symptoms, text: why.message(STORE, path) });
            }
            Err(why) => return Err(why.message(STORE, path).into()),
        }
        Ok(())
    }

    /// OpenSSL does not say why it cannot read a key.
    pub(crate) fn add_pem_key_hint(&mut self) {
        let mut text =
            String::from("the private key must be PEM, and ssl.key.password its password");
        if let Some(path) = self.get("ssl.key.location") {
            text += &format!(
                ". If it has an old cipher, `openssl pkey -provider legacy -provider default -aes256 \
                 -in {} -out key-new.pem` converts it: give it the same password, and set \
                 ssl.key.location=key-new.pem",
                shell_quote(path)
            );
        }
        self.failure_hints.push(FailureHint {
            symptoms: &["ssl.key.location failed", "ssl.key.pem failed"],
            text,
        });
    }

    /// Java picks the key whose issuer the broker asks for, but librdkafka takes only one.
    fn hint_at_keys(&mut self, store: &KeyStore, path: &str) {
        let aliases: Vec<_> =
            store.key_entries().iter().map(|key| escape_invisible(&key.alias)).collect();
        let text = match aliases.len() {
            0 => format!(
                "{path} has no private key: set ssl.keystore.location to the client's store"
            ),
            1 => format!(
                "the certificate in {path} must be valid, and from a CA that the broker trusts"
            ),
            _ => format!(
                "{path} has the keys {}, and the first was used. For another one, {}",
                aliases.join(", "),
                conversion_hint("ssl.keystore", path, "-srcalias ALIAS")
            ),
        };
        self.failure_hints.push(FailureHint { symptoms: CLIENT_CERTIFICATE_REJECTED, text });
    }

    /// Adds a setting that librdkafka must not ignore.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.settings.push(Property {
            name: name.into(),
            value: value.into(),
            is_from_file: false,
        });
    }
}

/// Reads the store whose properties start with `store`; `None` means that librdkafka can read it as PEM.
fn read(java: &Properties, store: &str, path: &str) -> Result<Option<KeyStore>, KeyStoreError> {
    match java.get(&format!("{store}.type")) {
        Some(kind) if kind.eq_ignore_ascii_case("PEM") => Ok(None),
        _ => {
            let store = KeyStore::read(path, java.get(&format!("{store}.password")))?;
            Ok(store.as_pem().is_none().then_some(store))
        }
    }
}
