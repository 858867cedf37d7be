//! Java's logins as settings of librdkafka, and the way out for those that it does not have.

use copartition_message::Error;

use crate::jaas::parse_login_module;
use crate::properties::Properties;
use crate::tls_server::{BROKER, CLIENT_CERTIFICATE_REJECTED, TOKEN_ENDPOINT};

/// Kafka's own tools have every login.
const DUMP: &str = "dump the topic with `kafka-console-consumer.sh --consumer.config FILE \
                    --bootstrap-server BROKER --topic TOPIC --from-beginning --timeout-ms 10000 \
                    --property print.key=true --property print.partition=true > dump.txt`, and read \
                    that file";

/// Returns the error for a login that librdkafka does not have.
pub(crate) fn unsupported_mechanism_error(login: &str) -> Error {
    Error::new(format_args!(
        "the login must be PLAIN, SCRAM, OAUTHBEARER or a TLS certificate, got \
         {login}; {DUMP}"
    ))
}

pub(crate) const MSK_IAM_NEEDS_TOKEN: &str = "MSK IAM needs a token: keep this file, and add --token-command PROGRAM. \
    The manual has a program for AWS's signer, under \"Amazon MSK\" in docs/logins.md";
pub(crate) const OAUTHBEARER_NEEDS_TOKEN: &str = "OAUTHBEARER needs a token: set sasl.oauthbearer.token.endpoint.url to an \
    https address, or add --token-command PROGRAM, as docs/logins.md describes";
const KERBEROS: &str = "Kerberos (GSSAPI, the default of sasl.mechanism)";

/// Returns librdkafka's settings for the value of `sasl.jaas.config`.
pub(crate) fn translate_jaas_config(jaas: &str) -> Result<Vec<(&'static str, String)>, Error> {
    let Some((module, options)) = parse_login_module(jaas) else {
        return Err(Error::new(
            "sasl.jaas.config must be a login module, required, its options and a semicolon, got \
             something else",
        ));
    };
    let option = |name: &str| {
        let found = options.iter().find(|(option, _)| option == name);
        found.map(|(_, value)| value.clone())
    };
    let needed = |name: &str| {
        option(name).ok_or_else(|| {
            Error::new(format_args!("sasl.jaas.config must have the option {name}, got none"))
        })
    };
    match module.rsplit('.').next().unwrap_or_default() {
        "ScramLoginModule" if option("tokenauth").is_some_and(|it| it == "true") => {
            Err(unsupported_mechanism_error("a delegation token"))
        }
        "PlainLoginModule" | "ScramLoginModule" => {
            Ok(vec![("sasl.username", needed("username")?), ("sasl.password", needed("password")?)])
        }
        "OAuthBearerLoginModule" => {
            let named = OAUTH.iter().filter_map(|(java, name)| Some((*name, option(java)?)));
            let mut settings: Vec<_> = named.collect();
            let extensions = options.iter().filter_map(|(name, value)| {
                Some(format!("{}={value}", name.strip_prefix("extension_")?))
            });
            let extensions = extensions.collect::<Vec<_>>().join(",");
            if !extensions.is_empty() {
                settings.push(("sasl.oauthbearer.extensions", extensions));
            }
            if let Some(principal) = option("unsecuredLoginStringClaim_sub") {
                settings.push(("enable.sasl.oauthbearer.unsecure.jwt", "true".into()));
                settings.push(("sasl.oauthbearer.config", format!("principal={principal}")));
            }
            Ok(settings)
        }
        "Krb5LoginModule" => Err(unsupported_mechanism_error(KERBEROS)),
        // Its options choose credentials, which is the job of the token's program.
        "IAMLoginModule" => Ok(Vec::new()),
        _ => Err(unsupported_mechanism_error(&module)),
    }
}

/// Returns the options of `sasl.jaas.config` with which Java connects to a token endpoint.
pub(crate) fn tls_options(jaas: &str) -> Properties {
    let (_, options) = parse_login_module(jaas).unwrap_or_default();
    let mut tls = Properties::default();
    for (name, value) in options.iter().filter(|(name, _)| name.starts_with("ssl.")) {
        tls.add(name, value);
    }
    tls
}

/// The options of Kafka's login module, and librdkafka's names.
const OAUTH: [(&str, &str); 3] = [
    ("clientId", "sasl.oauthbearer.client.id"),
    ("clientSecret", "sasl.oauthbearer.client.secret"),
    ("scope", "sasl.oauthbearer.scope"),
];

/// What librdkafka says if a login lacks the values that Java may take from a JAAS file.
const NO_CREDENTIALS: &[&str] =
    &["sasl.username and sasl.password must be set", "`sasl.oauthbearer.client.id` is mandatory"];

/// Adds the way out to a message of librdkafka about a login that it cannot use.
pub(crate) fn add_generic_hint(why: String) -> String {
    let has = |symptoms: &[&str]| symptoms.iter().any(|symptom| why.contains(symptom));
    if why.contains("No provider for SASL mechanism GSSAPI") {
        format!(
            "{}. If your login is not Kerberos, set sasl.mechanism, for example to PLAIN",
            unsupported_mechanism_error(KERBEROS)
        )
    } else if why.contains("OAuth/OIDC depends on libcurl") {
        "this build has no OAUTHBEARER with a token endpoint, since the headers of libcurl were \
         missing: install them (Debian: libcurl4-openssl-dev), and build it again from nothing"
            .into()
    } else if why.contains("Cannot change principals") {
        format!(
            "{why}; Kafka accepts a renewed token only for the same principal. With an AWS role, give \
             the session a fixed name: role_session_name in the profile, or AWS_ROLE_SESSION_NAME \
             for a web identity. Then run this again"
        )
    } else if has(NO_CREDENTIALS) {
        format!(
            "{why}; a JAAS file, such as that of KAFKA_OPTS, is not read. If your login is there, copy \
             the text between the braces of KafkaClient into the file of -F, as one line after \
             sasl.jaas.config="
        )
    } else if has(CLIENT_CERTIFICATE_REJECTED) {
        format!(
            "{why}; the broker wants a valid certificate from a CA that it trusts, in ssl.keystore.location"
        )
    } else if has(BROKER.symptoms) {
        format!("{why}; in a file for Java, set ssl.truststore.location")
    } else if has(TOKEN_ENDPOINT.symptoms) {
        format!("{why}; set https.ca.location to the CA of the token endpoint, in PEM")
    } else {
        why
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The text is that of librdkafka 2.16.0, src/rdkafka_conf.c. The tests' own build has OIDC.
    #[test]
    fn a_build_without_libcurl_names_the_missing_headers() {
        let why = "Configuration property \"sasl.oauthbearer.method\" not supported in this build: \
                   OAuth/OIDC depends on libcurl and OpenSSL which were not available at build time";
        assert!(add_generic_hint(why.into()).contains("libcurl4-openssl-dev"));
        assert_eq!(add_generic_hint("other".into()), "other");
    }
}
