//! Suggests fixes for the errors that librdkafka reports about authentication and TLS.
//!
//! librdkafka has no error codes for most of these causes, so they are recognized by *symptoms*:
//! substrings of its error messages.

use crate::login_modules::{KERBEROS, unsupported_mechanism_error};
use crate::tls_server::{BROKER, TOKEN_ENDPOINT};

/// The symptoms of a broker that does not accept the client's certificate.
pub(crate) const CLIENT_CERTIFICATE_REJECTED: &[&str] =
    &["alert bad certificate", "alert certificate "];

/// The symptoms of missing credentials. Java may take them from a separate JAAS file.
const MISSING_CREDENTIALS: &[&str] =
    &["sasl.username and sasl.password must be set", "`sasl.oauthbearer.client.id` is mandatory"];

/// A suggested fix that depends on the user's settings or key stores. It is prepared during the
/// translation, and shown only if the connection fails with one of its symptoms.
#[derive(Clone)]
pub(crate) struct FailureHint {
    /// The hint applies if librdkafka's message contains any of these texts.
    pub(crate) symptoms: &'static [&'static str],
    /// The suggested fix, which is appended to the message.
    pub(crate) text: String,
}

impl FailureHint {
    /// Returns whether an error message of librdkafka has one of this hint's symptoms.
    pub(crate) fn applies_to(&self, message: &str) -> bool {
        has_symptom(message, self.symptoms)
    }
}

/// Adds a suggested fix that does not depend on the user's settings to an error message of
/// librdkafka. A message about missing support for Kerberos or libcurl is replaced entirely. A
/// message with an unknown cause is returned unchanged.
pub(crate) fn add_generic_hint(message: String) -> String {
    if message.contains("No provider for SASL mechanism GSSAPI") {
        format!(
            "{}. If you do not use Kerberos, set sasl.mechanism, for example to PLAIN",
            unsupported_mechanism_error(KERBEROS)
        )
    } else if message.contains("OAuth/OIDC depends on libcurl") {
        "this build does not support OAUTHBEARER with a token endpoint, because libcurl's headers \
         were missing at build time: install them (Debian: libcurl4-openssl-dev), and do a clean \
         rebuild"
            .into()
    } else if message.contains("Cannot change principals") {
        format!(
            "{message}; Kafka accepts a renewed token only for the same principal. With an AWS \
             role, give the session a fixed name: role_session_name in the profile, or \
             AWS_ROLE_SESSION_NAME for a web identity. Then run this again"
        )
    } else if has_symptom(&message, MISSING_CREDENTIALS) {
        format!(
            "{message}; a JAAS file, such as one named in KAFKA_OPTS, is not read. If your \
             credentials are there, copy the text between the braces of KafkaClient into the file \
             that you pass to -F, as one line after sasl.jaas.config="
        )
    } else if has_symptom(&message, CLIENT_CERTIFICATE_REJECTED) {
        format!(
            "{message}; the broker requires a valid client certificate from a CA that it trusts: \
             set ssl.keystore.location to a keystore that has one"
        )
    } else if has_symptom(&message, BROKER.untrusted_symptoms) {
        format!("{message}; in a Java properties file, set ssl.truststore.location")
    } else if has_symptom(&message, TOKEN_ENDPOINT.untrusted_symptoms) {
        format!("{message}; set https.ca.location to the CA of the token endpoint, in PEM")
    } else {
        message
    }
}

fn has_symptom(message: &str, symptoms: &[&str]) -> bool {
    symptoms.iter().any(|symptom| message.contains(symptom))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The message is copied from librdkafka 2.16.0, src/rdkafka_conf.c, because the librdkafka
    /// that the tests use supports OIDC and never reports it.
    #[test]
    fn an_error_about_missing_libcurl_names_the_package_to_install() {
        let message = "Configuration property \"sasl.oauthbearer.method\" not supported in this \
                       build: OAuth/OIDC depends on libcurl and OpenSSL which were not available \
                       at build time";
        assert!(add_generic_hint(message.into()).contains("libcurl4-openssl-dev"));
    }

    #[test]
    fn an_unknown_error_gets_no_hint() {
        assert_eq!(add_generic_hint("other".into()), "other");
    }
}
