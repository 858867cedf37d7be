//! Generates the types, for Python and TypeScript, of the names for which `partition` never returns
//! null unless the key is null.

use std::collections::BTreeSet;

use copartition::{
    CLIENTS, Client, PARTITIONERS, PartitionCount, Partitioner, Placement, client_and_package_names,
};

use super::page::assert_file;

const NOTICE: &str = "Written by `cargo xtask generate` from the tables of the core.";
const DESCRIPTION: &str =
    "The names of the partitioners that give every key a partition, even an empty one.";

#[test]
fn python_has_the_names_that_place_every_key() {
    let names: String = list_names().iter().map(|name| format!("    \"{name}\",\n")).collect();
    let text = format!(
        "\"\"\"{DESCRIPTION}\n\n{NOTICE} Only type checkers read it.\n\"\"\"\n\n\
         from typing import Literal\n\ntype PlacesEveryKey = Literal[\n{names}]\n"
    );
    assert_file("python/src/copartition/_names.py", &text);
}

#[test]
fn typescript_has_the_names_that_place_every_key() {
    let names: String = list_names().iter().map(|name| format!("\n  | '{name}'")).collect();
    let text =
        format!("// {NOTICE}\n\n/** {DESCRIPTION} */\nexport type PlacesEveryKey ={names}\n");
    assert_file("node/runtime/names.d.ts", &text);
}

/// Returns the canonical names, aliases, clients, packages and current settings that place every key.
fn list_names() -> BTreeSet<String> {
    let aliases = PARTITIONERS.iter().flat_map(Partitioner::aliases).copied();
    let names = PARTITIONERS.iter().map(Partitioner::name).chain(aliases);
    let settings = CLIENTS.iter().filter(|row| row.is_current()).map(Client::full_name);
    let all = names.chain(client_and_package_names()).map(String::from).chain(settings);
    all.filter(|name| Partitioner::named(name).is_ok_and(places_every_key)).collect()
}

/// Tries an empty key and another key, since a partitioner treats all non-empty keys alike.
fn places_every_key(partitioner: &Partitioner) -> bool {
    let count = PartitionCount::new(6).unwrap();
    let is_placed = |key| matches!(partitioner.place(Some(key), count), Placement::Partition(_));
    is_placed(b"") && is_placed(b"k")
}
