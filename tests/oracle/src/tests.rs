//! What can be known of `tests/clients.toml` without running a client.

#![expect(clippy::unwrap_used, reason = "a test that cannot read its files has to stop")]

use std::collections::BTreeSet;

use copartition::{CLIENTS, Partitioner};
use serde_json::Value;

use crate::client_list::Client;
use crate::clients;
use crate::partitioners::written;
use crate::random_keys::Random;
use crate::random_values::random_value;
use crate::vectors::{VectorFile, path_of};

#[test]
fn every_client_is_listed_once_and_each_name_in_it_is_known() {
    let (clients, mut wrong, mut seen) = (clients::read().unwrap(), Vec::new(), BTreeSet::new());
    for client in &clients {
        if !seen.insert(client.to_string()) {
            wrong.push(format!("{client} is there twice: put both into one"));
        }
        for (_, name) in client.partitioners.iter().flat_map(|asked| &asked.settings) {
            if !Partitioner::named(name).is_ok_and(|found| found.name() == name) {
                wrong.push(format!("{client}: no partitioner is called {name}"));
            }
        }
        for form in client.serializers.iter().flat_map(|asked| &asked.forms) {
            if random_value(form, &mut Random::new(1)).is_none() {
                wrong.push(format!("{client}: no form is called {form}"));
            }
        }
        let unknown = client.assigners.iter().filter_map(|asked| asked.unknown());
        wrong.extend(unknown.map(|name| format!("{client}: no traces are called {name}")));
        wrong.extend(missing_programs(client));
    }
    assert!(wrong.is_empty(), "tests/clients.toml:\n{}", wrong.join("\n"));
    assert!(clients.len() >= 71, "only {} clients", clients.len());
}

fn missing_programs(client: &Client) -> Vec<String> {
    let partitioners = client.partitioners.iter().map(|asked| &asked.program);
    let serializers = client.serializers.iter().map(|asked| &asked.program);
    let assigners = client.assigners.iter().map(|asked| &asked.program);
    let paths = partitioners.chain(serializers).chain(assigners).map(|it| client.path(it));
    // A program in Rust is a binary of the package in its folder.
    let exists = |path: &str| path_of(path).exists() || path_of(&format!("{path}.rs")).exists();
    paths.filter(|path| !exists(path)).map(|path| format!("{client}: no file {path}")).collect()
}

#[test]
fn the_answers_in_the_vectors_are_those_of_the_clients_here() {
    let (clients, files) = (clients::read().unwrap(), VectorFile::read_all().unwrap());
    let mut wrong = Vec::new();
    let written = written(&clients);
    for of in &written {
        let file = files.iter().find(|file| file.stem == of.stem);
        let source = file.and_then(|file| file.sources.get(of.name));
        let member = |name: &str| source.and_then(|source| source[name].as_str()).unwrap_or("none");
        let mut named = (member("client"), member("version"));
        if !of.client.is_named(named.0, named.1) {
            named = (&of.client.package, &of.client.version);
        }
        let wanted = of.source(named.0, named.1);
        if source != Some(&wanted) {
            let (stem, name, package) = (of.stem, of.name, &of.client.package);
            let found = source.unwrap_or(&Value::Null);
            wrong.push(format!(
                "tests/vectors/{stem}.json: {name} is from {found},\n  wanted {wanted}: cargo xtask \
                 oracle {package} --write"
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(written.len() >= 90, "only {} partitioners", written.len());
}

#[test]
fn the_client_table_only_names_versions_that_are_run_here() {
    let (clients, mut wrong, mut compared) = (clients::read().unwrap(), BTreeSet::new(), 0);
    for row in CLIENTS {
        // "kafka-clients 2.4.1, 3.2.3"; librdkafka and what comes with a language are not here.
        let Some((name, versions)) = row.known.version().and_then(|run| run.split_once(' ')) else {
            continue;
        };
        let here = versions_of(&clients, name);
        let starts_with_a_digit = |word: &&str| word.starts_with(|c: char| c.is_ascii_digit());
        for version in versions.split(", ").filter(starts_with_a_digit).filter(|_| !here.is_empty())
        {
            compared += 1;
            if !here.iter().any(|known| known.starts_with(version)) {
                wrong.insert(format!(
                    "{name} {version}: tests/clients.toml has {}",
                    here.join(", ")
                ));
            }
        }
    }
    let wrong: Vec<String> = wrong.into_iter().collect();
    assert!(wrong.is_empty(), "crates/copartition/src/client/table.rs:\n{}", wrong.join("\n"));
    assert!(compared >= 100, "only {compared} versions");
}

/// The versions of a package, which the table names by the end of its path, or of what is installed
/// beside one.
fn versions_of(clients: &[Client], name: &str) -> Vec<String> {
    let mut versions = Vec::new();
    for client in clients {
        let major =
            client.package.rsplit_once("/v").filter(|(_, number)| number.parse::<u8>().is_ok());
        let package = major.map_or(&*client.package, |(package, _)| package);
        if package == name || package.ends_with(&format!("/{name}")) {
            versions.push(client.version.clone());
        }
        let beside = client.extra_packages.iter().filter_map(|package| package.split_once("=="));
        versions
            .extend(beside.filter(|(it, _)| *it == name).map(|(_, version)| version.to_owned()));
    }
    versions
}
