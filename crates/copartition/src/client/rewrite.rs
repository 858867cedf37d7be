//! Recognizes the versions of Confluent's packages that are a rewrite without librdkafka.
//!
//! The rewrite keeps the package names but not the settings, so the rows do not describe it.

use alloc::format;
use alloc::string::String;

use super::name::{ClientName, split_key_part};
use super::table::LAST_MAJOR_ON_LIBRDKAFKA;
use super::version;
use crate::{Error, ErrorId};

/// Returns whether the version in `name` belongs to the rewrite.
pub(super) fn includes(name: &ClientName<'_>) -> bool {
    let Some(major) = name.version.and_then(version::major) else { return false };
    last_major(name.client).is_some_and(|last| major > last)
}

/// Fails if `name` has a version of the rewrite.
pub(super) fn refuse(name: &str) -> Result<(), Error> {
    let parsed = ClientName::parse(split_key_part(name).0);
    if includes(&parsed) {
        let reason = format!("because {}", hint(parsed.client));
        return Err(Error::unknown_name(ErrorId::UnknownPartitioner, name, &reason));
    }
    Ok(())
}

/// Says why the rewrite of `client` has no result, and what to do.
pub(super) fn hint(client: &str) -> String {
    let last = last_major(client).unwrap_or_default();
    let block = if client.ends_with("javascript") { " and the kafkaJS block" } else { "" };
    format!(
        "after version {last}, {client} is a rewrite that was not checked. It ignores \
         `partitioner`{block}, and takes `partitioner.type` as confluent-kafka-rust does. Stay on \
         version {last}, or name confluent-kafka-rust and confirm the result with `copartition \
         probe-keys`"
    )
}

fn last_major(client: &str) -> Option<u32> {
    LAST_MAJOR_ON_LIBRDKAFKA.iter().find(|(name, _)| *name == client).map(|(_, major)| *major)
}
