//! The committed files that are made from the schemas of the JSON documents and from the answers.
//!
//! `SNAPSHOTS=overwrite cargo test -p copartition-analysis --test integration generated::` writes them.

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if its file cannot be made"
)]

mod clients;
mod deprecated;
mod health;
mod json_page;
#[path = "../../../copartition/tests/generated/page.rs"]
mod page;
mod procedure;
mod python;
mod shape;
mod typescript;

use copartition_analysis::schemas;

use page::{assert_file, assert_part};
use shape::{Shape, shapes};

#[test]
fn python_has_a_class_for_every_document() {
    assert_file("python/src/copartition/results.py", &python::classes(&of_hosts()));
}

#[test]
fn node_has_an_interface_for_every_document() {
    assert_file("node/runtime/results.d.ts", &typescript::interfaces(&of_hosts()));
}

#[test]
fn the_page_of_answers_explains_every_member() {
    let all = shapes(schemas().into_iter().map(|(_, schema)| schema.to_value()));
    assert_part("docs/json.md", "documents", &json_page::tables(&all));
}

#[test]
fn the_page_of_findings_has_their_exit_statuses() {
    assert_part("docs/health.md", "findings", &health::findings());
}

#[test]
fn the_task_pages_have_the_steps_that_plan_prints() {
    let [moved, changed] = procedure::step_lists("confluent-kafka", 12);
    assert_part("docs/tasks/new-topic.md", "steps", &moved);
    assert_part("docs/tasks/match-producers.md", "steps", &changed);
    let [_, grown] = procedure::step_lists("java", 24);
    assert_part("docs/tasks/add-partitions.md", "steps", &grown);
}

#[test]
fn the_readme_says_which_clients_match_java() {
    assert_part("README.md", "clients", &clients::like_java());
}

#[test]
fn every_client_is_on_a_page() {
    assert_part("docs/clients.md", "clients", &clients::index());
    assert_part("docs/clients.md", "rules", &clients::rules());
    for (path, text) in clients::pages() {
        assert_part(&path, "clients", &text);
    }
}

/// Documents that Python and Node.js do not have: they have their own objects for `settings` and
/// `clients`, always count keys, and have no functions for the other questions about one key or a
/// live topic.
fn of_hosts() -> Vec<Shape> {
    const OTHERS: [&str; 9] = [
        "settings",
        "clients",
        "spread --counts-only",
        "where",
        "key",
        "find",
        "group",
        "scan",
        "watch",
    ];
    let documents = schemas().into_iter().filter(|it| !OTHERS.contains(&it.0));
    let mut shapes = shapes(documents.map(|(_, schema)| schema.to_value()));
    // Only the command reads schemas.
    shapes.iter_mut().for_each(|shape| shape.fields.retain(|field| field.name != "key_decoded"));
    shapes
}
