//! Translates the JAAS login module in Java's `sasl.jaas.config` into librdkafka settings.
//!
//! The PLAIN, SCRAM and OAUTHBEARER modules have an equivalent in librdkafka. Amazon MSK's IAM
//! module gives no settings, because the token command replaces it. For other modules, such as
//! Kerberos, the error suggests dumping the topic with Kafka's own tools.

use copartition_message::Error;

use crate::jaas::{LoginModule, parse_login_module};
use crate::properties::Properties;

/// The name of Kerberos in messages.
pub(crate) const KERBEROS: &str = "Kerberos (GSSAPI, the default of sasl.mechanism)";

/// The hint for an unsupported mechanism. Kafka's own tools support every mechanism.
const DUMP_HINT: &str = "dump the topic with `kafka-console-consumer.sh --consumer.config FILE \
    --bootstrap-server BROKER --topic TOPIC --from-beginning --timeout-ms 10000 \
    --property print.key=true --property print.partition=true --property print.offset=true \
    --property print.timestamp=true > dump.txt`, and read that file";

/// The options of Kafka's `OAuthBearerLoginModule` whose values are copied unchanged, each with the
/// librdkafka setting that replaces it.
const OAUTH_OPTIONS: [(&str, &str); 3] = [
    ("clientId", "sasl.oauthbearer.client.id"),
    ("clientSecret", "sasl.oauthbearer.client.secret"),
    ("scope", "sasl.oauthbearer.scope"),
];

/// The names and values of librdkafka settings.
type Settings = Vec<(&'static str, String)>;

/// Returns the error for an authentication mechanism that our librdkafka does not support.
pub(crate) fn unsupported_mechanism_error(mechanism: &str) -> Error {
    Error::new(format_args!(
        "authentication must use PLAIN, SCRAM, OAUTHBEARER or a TLS certificate, got {mechanism}; \
         {DUMP_HINT}"
    ))
}

/// Returns the librdkafka settings that correspond to the value of `sasl.jaas.config`.
///
/// An error never quotes an option's value, which may be a password.
pub(crate) fn translate_jaas_config(jaas_config: &str) -> Result<Settings, Error> {
    let Some(module) = parse_login_module(jaas_config) else {
        return Err(Error::new(
            "sasl.jaas.config must have the form `LOGIN_MODULE required name=\"value\" ...;`, \
             with one login module, quotes around each value, and the final semicolon",
        ));
    };

    let class_name = module.class.rsplit('.').next().unwrap_or_default();
    match class_name {
        "ScramLoginModule" if module.option("tokenauth") == Some("true") => {
            Err(unsupported_mechanism_error("a delegation token"))
        }
        "PlainLoginModule" | "ScramLoginModule" => Ok(vec![
            ("sasl.username", required_option(&module, "username")?),
            ("sasl.password", required_option(&module, "password")?),
        ]),
        "OAuthBearerLoginModule" => Ok(translate_oauth_module(&module)),
        "Krb5LoginModule" => Err(unsupported_mechanism_error(KERBEROS)),
        // The options of Amazon MSK's module choose AWS credentials. The token command does that.
        "IAMLoginModule" => Ok(Vec::new()),
        _ => Err(unsupported_mechanism_error(&module.class)),
    }
}

/// Returns the value of the option `name`, or an error if the module does not have it.
fn required_option(module: &LoginModule, name: &str) -> Result<String, Error> {
    match module.option(name) {
        Some(value) => Ok(value.into()),
        None => Err(Error::new(format_args!("sasl.jaas.config is missing the option {name}"))),
    }
}

/// Translates the options of an `OAuthBearerLoginModule`: the client credentials, the SASL
/// extensions, and the principal of an unsecured test token.
fn translate_oauth_module(module: &LoginModule) -> Settings {
    let mut settings = Settings::new();
    for (option_name, setting_name) in OAUTH_OPTIONS {
        if let Some(value) = module.option(option_name) {
            settings.push((setting_name, value.into()));
        }
    }

    let mut extensions = Vec::new();
    for (option_name, value) in &module.options {
        if let Some(extension_name) = option_name.strip_prefix("extension_") {
            extensions.push(format!("{extension_name}={value}"));
        }
    }
    if !extensions.is_empty() {
        settings.push(("sasl.oauthbearer.extensions", extensions.join(",")));
    }

    if let Some(principal) = module.option("unsecuredLoginStringClaim_sub") {
        settings.push(("enable.sasl.oauthbearer.unsecure.jwt", "true".into()));
        settings.push(("sasl.oauthbearer.config", format!("principal={principal}")));
    }
    settings
}

/// Returns the `ssl.*` options of the login module, with which Java connects to a token endpoint.
/// The result is empty if `jaas_config` is invalid.
pub(crate) fn tls_options(jaas_config: &str) -> Properties {
    let module = parse_login_module(jaas_config).unwrap_or_default();
    let mut properties = Properties::default();
    for (name, value) in module.options.iter().filter(|(name, _)| name.starts_with("ssl.")) {
        properties.add(name, value);
    }
    properties
}
