//! Java's logins as settings of librdkafka, and the way out for those that it does not have.

use copartition_analysis::Error;

use super::jaas::login_module;

/// Kafka's own tools have every login.
const DUMP: &str = "dump the topic with `kafka-console-consumer.sh --consumer.config FILE \
                    --bootstrap-server BROKER --topic TOPIC --from-beginning --timeout-ms 10000 \
                    --property print.key=true --property print.partition=true > dump.txt`, and read \
                    that file";

/// Returns the error for a login that librdkafka does not have.
pub(super) fn refused(login: &str) -> Error {
    Error::asked(format_args!(
        "the login must be PLAIN, SCRAM, OAUTHBEARER with a token endpoint, or a TLS certificate, got \
         {login}; {DUMP}"
    ))
}

pub(super) const MSK_IAM: &str = "MSK IAM";
const KERBEROS: &str = "Kerberos (GSSAPI, the default of sasl.mechanism)";

/// Returns librdkafka's settings for the value of `sasl.jaas.config`.
pub(super) fn settings(jaas: &str) -> Result<Vec<(&'static str, String)>, Error> {
    let Some((module, options)) = login_module(jaas) else {
        return Err(Error::asked(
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
            Error::asked(format_args!("sasl.jaas.config must have the option {name}, got none"))
        })
    };
    match module.rsplit('.').next().unwrap_or_default() {
        "ScramLoginModule" if option("tokenauth").is_some_and(|it| it == "true") => {
            Err(refused("a delegation token"))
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
        "Krb5LoginModule" => Err(refused(KERBEROS)),
        "IAMLoginModule" => Err(refused(MSK_IAM)),
        _ => Err(refused(&module)),
    }
}

/// The options of Kafka's login module, and librdkafka's names.
const OAUTH: [(&str, &str); 3] = [
    ("clientId", "sasl.oauthbearer.client.id"),
    ("clientSecret", "sasl.oauthbearer.client.secret"),
    ("scope", "sasl.oauthbearer.scope"),
];

/// Adds the way out to a message of librdkafka about a login that it cannot use.
#[cfg(any(feature = "librdkafka", test))]
pub(crate) fn with_way_out(why: String) -> String {
    if why.starts_with("No provider for SASL mechanism GSSAPI") {
        refused(KERBEROS).to_string()
    } else if why.contains("OAuth/OIDC depends on libcurl") {
        "this build has no OAUTHBEARER with a token endpoint, since the headers of libcurl were \
         missing: install them (Debian: libcurl4-openssl-dev), and build it again from nothing"
            .into()
    } else if why.contains("PKCS#12") && why.contains("unsupported") {
        "ssl.keystore.location must be encrypted with AES, got a PKCS12 file with an old cipher; \
         `openssl pkcs12 -legacy -in STORE -out key.pem` converts it, for ssl.keystore.type=PEM, \
         ssl.keystore.location=key.pem and ssl.key.password"
            .into()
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
        assert!(with_way_out(why.into()).contains("libcurl4-openssl-dev"));
        assert_eq!(with_way_out("other".into()), "other");
    }
}
