//! The suggestions in an error for an unknown client or partitioner.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::package::{FRAMEWORK_PACKAGES, PACKAGE_ALIASES};
use super::similar_names::{find_closest, find_completions};
use super::{CLIENTS, Client, index, parts, split_name, version};
use crate::{Cut, KeyPart, PARTITIONERS, Partitioner, Rule};

/// What to do if no known name is close.
const FALLBACK_HINT: &str = "name the Kafka client library that your tool uses, such as java, \
    librdkafka or sarama, or find its partitioner with `copartition probe-keys`";

/// Returns what to try instead of an unknown partitioner.
pub(super) fn for_partitioner(name: &str) -> String {
    if let Some(question) = super::back_end::hint_for_ambiguous_tool(name) {
        return question;
    }
    let (client, version, setting) = parts(name);
    let Some(client) = index::rows(client).next().map(|row| row.name) else {
        let found = correct_client_name(name);
        return match (found.as_slice(), setting) {
            ([], _) => did_you_mean(&find_closest_partitioners(name)),
            ([other], Some(_)) if super::find(other).is_none() => for_partitioner(other),
            _ => did_you_mean(&found),
        };
    };
    if let Some(version) = version {
        if version::numeric_part(version).is_none() {
            return did_you_mean(&[client]);
        }
        let chosen: Vec<&Client> =
            index::rows(client).filter(|row| row.matches_setting(setting)).collect();
        if let Some(row) = chosen.first() {
            let versions: Vec<String> = chosen.iter().map(|row| row.versions()).collect();
            let setting = setting.map(|setting| format!(":{setting}")).unwrap_or_default();
            let whose = row.numbering().map(|whose| format!(" (the versions are {whose})"));
            let (versions, whose) = (versions.join("; "), whose.unwrap_or_default());
            return format!("{client}{setting} is known at: {versions}{whose}");
        }
    }
    let found = find_closest(setting.unwrap_or_default(), setting_spellings(client).into_iter());
    let found = found.into_iter().map(|(owner, setting)| {
        let version = version.filter(|_| owner == client);
        format_name(owner, version, Some(setting).filter(|setting| !setting.is_empty()))
    });
    let found: Vec<String> = found.collect();
    let settings: Vec<&str> = current_rows(client).filter_map(Client::setting_name).collect();
    match (found.is_empty(), settings.is_empty()) {
        (false, _) => did_you_mean(&found),
        (true, false) => format!("settings of {client}: {}", settings.join(", ")),
        (true, true) => format!("no settings of {client} are known, only its default"),
    }
}

/// Lists the names for a part of the key.
pub(super) fn for_key_part() -> String {
    let signs = KeyPart::SEPARATORS.iter().filter(|byte| **byte != b' ');
    let signs: String = signs.flat_map(|byte| [char::from(*byte), ' ']).collect();
    format!(
        "write CLIENT+CUT=SEPARATOR, as in \"java+before=:\". CLIENT is java, librdkafka, sarama or a name \
         with the same partitions; CUT is one of {}; SEPARATOR is one of {signs}or the word {}",
        Cut::ALL.map(Cut::name).join(", "),
        KeyPart::SPACE
    )
}

/// Returns what to try instead of an unknown client.
pub(super) fn for_client(name: &str) -> String {
    if let Some(question) = super::back_end::hint_for_ambiguous_tool(name) {
        return question;
    }
    let without_setting = name.split_once(':').map_or(name, |(client, _)| client);
    did_you_mean(&correct_client_name(without_setting))
}

/// Corrects or completes the client in a name, and keeps its version and its setting. Of several
/// names for one client it takes the first.
fn correct_client_name(name: &str) -> Vec<String> {
    let (typed, version, setting) = split_name(name);
    let mut found = find_closest(typed, client_and_package_names().map(|client| (client, client)));
    if found.is_empty() {
        // Packages are left out, because many start with a vendor or a language, such as `apache`.
        found = find_completions(typed, client_names());
    }
    let all = found.clone();
    found.retain(|name| all.iter().find(|it| parts(it).0 == parts(name).0) == Some(name));
    found.into_iter().map(|client| format_name(client, version, setting)).collect()
}

fn format_name(client: &str, version: Option<&str>, setting: Option<&str>) -> String {
    // What was typed is repeated only if it is short and plain, since it goes into logs.
    let is_plain = |text: &&str| text.len() <= 40 && text.bytes().all(|it| it.is_ascii_graphic());
    let part = |mark: char, text: Option<&str>| {
        text.filter(is_plain).map(|text| format!("{mark}{text}")).unwrap_or_default()
    };
    format!("{client}{}{}", part('@', version), part(':', setting))
}

fn did_you_mean(names: &[impl AsRef<str>]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match &*names {
        [] => FALLBACK_HINT.into(),
        [name] => format!("did you mean {name}?"),
        [names @ .., last] => format!("did you mean {} or {last}?", names.join(", ")),
    }
}

/// The names of the clients, and then those of their packages.
fn client_and_package_names() -> impl Iterator<Item = &'static str> {
    let packages = PACKAGE_ALIASES.iter().chain(FRAMEWORK_PACKAGES).map(|(package, _)| *package);
    client_names().chain(packages)
}

fn client_names() -> impl Iterator<Item = &'static str> {
    CLIENTS.iter().filter(|row| row.default && row.is_current()).map(|row| row.name)
}

/// Corrects the name or an alias of a partitioner, or else a setting that was given without its client.
fn find_closest_partitioners(typed: &str) -> Vec<&'static str> {
    // A digit more or less in a version is not a typing mistake.
    let all = || PARTITIONERS.iter().filter(|partitioner| !partitioner.name().contains('@'));
    let names = all().flat_map(|partitioner| {
        let names = partitioner.aliases().iter().copied().chain([partitioner.name()]);
        names.map(|spelled| (spelled, partitioner.name()))
    });
    let settings = all().filter_map(|it| Some((it.name().split_once(':')?.1, it.name())));
    let found = find_closest(typed, names);
    if found.is_empty() { find_closest(typed, settings) } else { found }
}

/// What people write after a client's name, and the client and setting that it means.
fn setting_spellings(client: &'static str) -> Vec<(&'static str, Name)> {
    let default = current_rows(client).find(|row| row.default).and_then(Client::partitioner);
    let rule = default.and_then(Partitioner::rule).map(Rule::name);
    let own: Vec<&str> = current_rows(client).filter_map(Client::setting_name).collect();
    // A binding has every partitioner of its library, and rows for the common ones.
    let library = default.and_then(|partitioner| partitioner.name().split_once(':'));
    let of_library = PARTITIONERS.iter().filter_map(|partitioner| {
        let name = partitioner.name().split_once(':')?;
        let is_missing = name.0 == library?.0 && !own.contains(&name.1);
        is_missing.then_some((name.1, name))
    });
    let of_default = [Some("default"), rule].into_iter().flatten();
    let own = own.iter().map(|setting| (*setting, (client, *setting)));
    own.chain(of_library).chain(of_default.map(|spelled| (spelled, (client, "")))).collect()
}

/// A client and one of its settings; an empty text stands for its default.
type Name = (&'static str, &'static str);

fn current_rows(client: &str) -> impl Iterator<Item = &'static Client> {
    index::rows(client).filter(|row| row.is_current())
}
