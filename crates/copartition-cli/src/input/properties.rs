//! Collects Kafka client properties from a file, from `-X` flags, and from the configuration that
//! the user already has for kcat or for Redpanda's `rpk`.

use std::ffi::OsString;

use copartition_input::Properties;

use crate::error::CliResult;

/// The environment variables of `rpk` that name TLS files, each with the equivalent property.
const RPK_TLS_FILES: [(&str, &str); 3] = [
    ("RPK_TLS_CA", "ssl.ca.location"),
    ("RPK_TLS_CERT", "ssl.certificate.location"),
    ("RPK_TLS_KEY", "ssl.key.location"),
];

/// Reads client properties from three sources, in this order:
///
/// 1. the environment variables of `rpk`,
/// 2. `file`, or else kcat's configuration file; an empty path means that no file is read,
/// 3. `pairs`, which have the form `NAME=VALUE`.
pub(crate) fn read_properties<'a>(
    file: Option<&OsString>,
    pairs: impl IntoIterator<Item = &'a String>,
) -> CliResult<Properties> {
    let mut properties = read_rpk_environment();
    if let Some(file) = file.cloned().or_else(find_kcat_config)
        && !file.is_empty()
    {
        properties.read_file(&file)?;
    }
    for pair in pairs {
        properties.add_pair(pair)?;
    }
    Ok(properties)
}

/// Returns whether the user has configured kcat or `rpk`, so that no flag needs to name a broker.
pub(crate) fn has_default_broker() -> bool {
    find_kcat_config().is_some_and(|file| !file.is_empty())
        || read_rpk_environment().get("bootstrap.servers").is_some()
}

/// Returns the path of kcat's configuration: `$KCAT_CONFIG`, or else `~/.config/kcat.conf` if that
/// file exists.
fn find_kcat_config() -> Option<OsString> {
    std::env::var_os("KCAT_CONFIG").or_else(|| {
        let file = std::env::home_dir()?.join(".config/kcat.conf");
        file.exists().then(|| file.into())
    })
}

/// Converts the `RPK_*` environment variables to properties. Without `RPK_BROKERS`, all of them are
/// ignored.
fn read_rpk_environment() -> Properties {
    let mut properties = Properties::default();
    let Some(servers) = non_empty_env("RPK_BROKERS") else { return properties };
    properties.add("bootstrap.servers", &servers);

    let tls_files: Vec<_> = RPK_TLS_FILES
        .into_iter()
        .filter_map(|(variable, property)| Some((property, non_empty_env(variable)?)))
        .collect();
    let has_tls =
        !tls_files.is_empty() || non_empty_env("RPK_TLS_ENABLED").as_deref() == Some("true");
    let user = non_empty_env("RPK_USER");
    let protocol = match (has_tls, user.is_some()) {
        (false, false) => "PLAINTEXT",
        (true, false) => "SSL",
        (false, true) => "SASL_PLAINTEXT",
        (true, true) => "SASL_SSL",
    };
    properties.add("security.protocol", protocol);

    for (property, file) in &tls_files {
        properties.add(property, file);
    }
    if let Some(user) = user {
        let mechanism = non_empty_env("RPK_SASL_MECHANISM").unwrap_or("SCRAM-SHA-256".into());
        properties.add("sasl.mechanism", &mechanism);
        properties.add("sasl.username", &user);
        properties.add("sasl.password", &non_empty_env("RPK_PASS").unwrap_or_default());
    }
    properties
}

/// Returns the value of an environment variable, unless it is unset or empty.
fn non_empty_env(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
