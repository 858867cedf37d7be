//! Collects Kafka client properties from a file, from `-X` flags, and from the configuration that
//! the user already has for kcat or for Redpanda's `rpk`.

use std::ffi::OsString;

use copartition_input::Properties;

use super::rpk::RpkEnvironment;
use crate::error::CliResult;

/// Reads client properties from these sources, of which a later one overrides an earlier one:
///
/// 1. the environment variables of `rpk`, unless a file is read for other brokers,
/// 2. `file`, or else kcat's configuration file; an empty path means that no file is read,
/// 3. `pairs`, which have the form `NAME=VALUE`,
/// 4. `servers`, which is the value of `-b`.
pub(crate) fn read_properties<'a>(
    file: Option<&OsString>,
    pairs: impl IntoIterator<Item = &'a String>,
    servers: Option<&String>,
) -> CliResult<Properties> {
    let file = file.cloned().or_else(find_kcat_config).filter(|file| !file.is_empty());
    let mut properties = Properties::default();
    if let Some(file) = &file {
        properties.read_file(file)?;
    }
    for pair in pairs {
        properties.add_pair(pair)?;
    }
    if let Some(servers) = servers {
        properties.add("bootstrap.servers", servers);
    }

    Ok(match RpkEnvironment::read() {
        Some(rpk) if file.is_some() => rpk.add_to_file(properties),
        Some(rpk) => rpk.add_to_flags(&properties),
        None => properties,
    })
}

/// Returns whether the user has configured kcat or `rpk`, so that no flag needs to name a broker.
pub(crate) fn has_default_broker() -> bool {
    find_kcat_config().is_some_and(|file| !file.is_empty()) || RpkEnvironment::read().is_some()
}

/// Returns the path of kcat's configuration: `$KCAT_CONFIG`, or else `~/.config/kcat.conf` if that
/// file exists.
fn find_kcat_config() -> Option<OsString> {
    std::env::var_os("KCAT_CONFIG").or_else(|| {
        let file = std::env::home_dir()?.join(".config/kcat.conf");
        file.exists().then(|| file.into())
    })
}
