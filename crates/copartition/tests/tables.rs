//! Checks the consistency of the tables that contributors add rows to: clients
//! (`src/client/table.rs`), their hooks (`src/client/hook.rs`) and partitioners
//! (`src/partitioner/table.rs`).
//!
//! A failing test lists every row that violates its requirement, with a hint on how to fix the row.

use std::collections::BTreeSet;

use copartition::setting::Value;
use copartition::{
    CLIENTS, Client, HOOKS, Known, PARTITIONERS, Partitioner, RULES, Usage, client_rows, resolve,
    version,
};

#[test]
fn every_client_row_names_an_existing_partitioner() {
    assert_no_violations(CLIENTS.iter().filter(|row| row.partitioner().is_none()).map(|row| {
        let name = row.partitioner;
        format!("{row}: no partitioner is named {name:?}: add a row to src/partitioner/table.rs")
    }));
}

#[test]
fn the_rows_of_a_client_are_adjacent() {
    let mut seen = BTreeSet::new();
    let groups = CLIENTS.chunk_by(|row, next| row.name == next.name);
    let repeated = groups.filter_map(<[Client]>::first).filter(|row| !seen.insert(row.name));
    assert_no_violations(repeated.map(|row| format!("{row}: move it to the client's other rows")));
}

#[test]
fn every_client_has_one_current_default() {
    assert_no_violations(client_names().filter_map(|client| {
        let defaults = current_rows(client).filter(|row| row.default).map(|row| row.written);
        let found = match defaults.collect::<Vec<_>>().as_slice() {
            [_] => return None,
            [] => "found 0: write `.default()` on what it does when nothing is set".into(),
            several => format!(
                "found {} ({}): write `.default()` on one, or `.until(VERSION)` on the older",
                several.len(),
                several.join("; ")
            ),
        };
        Some(format!("{client}: one row must be the current default, {found}"))
    }));
}

#[test]
fn no_client_has_two_current_rows_for_one_setting() {
    assert_no_violations(client_names().flat_map(|client| {
        let mut seen = BTreeSet::new();
        current_rows(client).filter(move |row| !seen.insert(row.setting)).map(move |row| {
            format!(
                "{client}: two current rows have the setting {:?}: give one another name by \
                 `.short_name(NAME)`, or end the older one with `.until(VERSION)`",
                row.setting
            )
        })
    }));
}

#[test]
fn every_row_has_a_setting_whose_text_shows_its_name_and_value() {
    let is_complete = |row: &Client| {
        let setting = row.typed_setting();
        let value = if let Value::Literal(value) = setting.value { Some(value) } else { None };
        !row.written.is_empty()
            && setting.name.into_iter().chain(value).all(|part| row.written.contains(part))
    };
    assert_no_violations(CLIENTS.iter().filter(|row| !is_complete(row)).map(|row| {
        format!("{row}: write `.setting(...)`, with both NAME and VALUE in any `.syntax(...)`")
    }));
}

#[test]
fn an_alias_resolves_to_the_first_row_that_shows_it() {
    for partitioner in PARTITIONERS {
        for alias in partitioner.aliases() {
            let mut rows = CLIENTS.iter().filter(|row| row.partitioner == partitioner.name());
            let Some(row) = rows.find(|row| row.written.contains(alias)) else { continue };
            let resolved = resolve(alias).ok().and_then(|resolved| resolved.client);
            assert_eq!(
                resolved.map(Client::full_name),
                Some(row.full_name()),
                "add {alias} to ALIAS_ROWS in src/client/mod.rs"
            );
        }
    }
}

#[test]
fn every_row_has_its_source() {
    assert_no_violations(real_client_rows().filter_map(|row| match row.known {
        Known::Run(version) if !version.is_empty() => None,
        Known::Read { source, why: reason } if !source.is_empty() && !reason.is_empty() => None,
        _ => Some(format!(
            "{row}: end the row with `.run(VERSION)` if a program of tests/oracle/ runs the \
             client, else with `.read(SOURCE, WHY_IT_IS_NOT_RUN)`"
        )),
    }));
}

#[test]
fn every_row_has_the_versions_that_were_checked() {
    assert_no_violations(CLIENTS.iter().filter(|row| !row.is_without_versions).filter_map(|row| {
        let Some((oldest, newest)) = row.checked else {
            return Some(format!(
                "{row}: write `.checked(OLDEST..=NEWEST)` with the versions that were run or read"
            ));
        };
        let is_in_row_range = |version| {
            let is_numeric = str::split(version, '.').all(|number| number.parse::<u32>().is_ok());
            is_numeric && version::is_within(Some(version), row.since, row.until)
        };
        let is_ordered = version::order(newest, oldest).is_ge();
        if is_ordered && is_in_row_range(oldest) && is_in_row_range(newest) {
            return None;
        }
        Some(format!(
            "{row}: `.checked({oldest:?}, {newest:?})` must have two numeric versions within this \
             row's range, the oldest first"
        ))
    }));
}

#[test]
fn every_client_is_found_by_its_name() {
    assert_no_violations(client_names().filter_map(|client| {
        let found = resolve(client).ok()?.client.map(|row| row.name);
        let found = found.and(client_rows(client).ok()?.next()).map(|row| row.name);
        if found == Some(client) {
            return None;
        }
        Some(format!(
            "{client}: the name finds {found:?}: src/client/package.rs has it as a package of \
             that client"
        ))
    }));
}

#[test]
fn every_row_is_found_by_its_full_name() {
    assert_no_violations(CLIENTS.iter().filter_map(|row| {
        let name = row.full_name();
        let found = resolve(&name).ok().and_then(|resolved| resolved.client);
        let found = found.map(ToString::to_string);
        if found == Some(row.to_string()) {
            return None;
        }
        Some(format!("{row}: its name {name:?} finds {found:?}: two rows overlap"))
    }));
}

#[test]
fn every_partitioner_that_a_client_uses_is_named_after_a_client() {
    assert_no_violations(real_client_rows().filter_map(|row| {
        let resolved = resolve(row.partitioner).ok()?;
        if resolved.client.is_some() {
            return None;
        }
        Some(format!(
            "{row}: the partitioner {:?} is not named after a client that uses it: add one named \
             {:?} to src/partitioner/table.rs, which also defines how empty and null keys \
             are placed",
            row.partitioner, row.name
        ))
    }));
}

#[test]
fn every_partitioner_belongs_to_a_client_or_a_rule() {
    let is_used = |name: &str| {
        CLIENTS.iter().any(|row| row.partitioner == name)
            || RULES.iter().any(|rule| rule.name() == name)
    };
    assert_no_violations(
        PARTITIONERS.iter().map(Partitioner::name).filter(|name| !is_used(name)).map(|name| {
            format!("{name}: no client has this partitioner: add a row to src/client/table.rs")
        }),
    );
}

#[test]
fn every_name_and_alias_belongs_to_exactly_one_partitioner() {
    let mut seen = BTreeSet::new();
    let names = PARTITIONERS.iter().flat_map(|partitioner| {
        let aliases = partitioner.aliases().iter().copied();
        aliases.chain([partitioner.name()]).map(move |name| (name, partitioner.name()))
    });
    assert_no_violations(names.filter_map(|(name, expected)| {
        let found = Partitioner::named(name).map_or("nothing", Partitioner::name);
        if found == expected && seen.insert(name) {
            return None;
        }
        Some(format!(
            "{name}: is a name of {expected}, but finds {found}: remove it from one of them"
        ))
    }));
}

#[test]
fn every_hook_belongs_to_a_known_client() {
    let is_client = |name: &str| client_names().any(|client| client == name);
    assert_no_violations(HOOKS.iter().filter(|(name, _)| !is_client(name)).map(|(name, _)| {
        format!("{name}: src/client/hook.rs has a hook of it, but src/client/table.rs has no row")
    }));
}

/// Fails if there are any violations, and prints one per line.
#[track_caller]
fn assert_no_violations(violations: impl IntoIterator<Item = String>) {
    let violations: Vec<String> = violations.into_iter().collect();
    assert!(violations.is_empty(), "\n\n{}\n", violations.join("\n"));
}

/// Returns the rows of real clients, leaving out those that describe hand-written ports.
fn real_client_rows() -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(|row| row.usage != Usage::Port)
}

/// Returns the name of each real client once.
fn client_names() -> impl Iterator<Item = &'static str> {
    real_client_rows().map(|row| row.name).collect::<BTreeSet<_>>().into_iter()
}

/// Returns the rows that describe the newest version of `client`.
fn current_rows(client: &str) -> impl Iterator<Item = &'static Client> {
    CLIENTS.iter().filter(move |row| row.name == client && row.is_current())
}
