//! Checks that the committed files which are generated from this crate are up to date.
//!
//! The JSON schemas of the result types generate Python's classes, TypeScript's interfaces and
//! `docs/json.md`. The client catalogue, the findings and the steps of `plan` generate sections of
//! the manual. This command rewrites them all:
//!
//! ```text
//! SNAPSHOTS=overwrite cargo test -p copartition-analysis --test integration generated::
//! ```

#![expect(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    reason = "a test must stop if its file cannot be made"
)]

mod clients;
mod health;
mod json_page;
#[path = "../../../copartition/tests/generated/page.rs"]
mod page;
mod procedure;
mod python;
mod shape;
mod typescript;

use copartition_analysis::schemas;

use page::{assert_file, assert_part, repository_path};
use shape::{Shape, parse_shapes};

#[test]
fn python_has_a_class_for_every_document() {
    assert_file("python/src/copartition/results.py", &python::classes(&binding_shapes()));
}

#[test]
fn node_has_an_interface_for_every_document() {
    assert_file("node/runtime/results.d.ts", &typescript::interfaces(&binding_shapes()));
}

#[test]
fn the_json_reference_explains_every_field() {
    let shapes = parse_shapes(schemas().into_iter().map(|(_, schema)| schema.to_value()));
    assert_part("docs/json.md", "documents", &json_page::tables(&shapes));
}

#[test]
fn the_page_of_findings_has_their_exit_statuses() {
    assert_part("docs/health.md", "findings", &health::findings_table());
}

#[test]
fn the_task_pages_have_the_steps_that_plan_prints() {
    let procedure::StepLists { with_move, without_move } =
        procedure::step_lists("confluent-kafka", 12);
    assert_part("docs/tasks/new-topic.md", "steps", &with_move);
    assert_part("docs/tasks/match-producers.md", "steps", &without_move);

    let grown = procedure::step_lists("java", 24).without_move;
    assert_part("docs/tasks/add-partitions.md", "steps", &grown);
}

#[test]
fn the_readme_says_which_clients_match_java() {
    assert_part("README.md", "clients", &clients::readme_table());
}

#[test]
fn every_client_is_on_a_page() {
    assert_part("docs/clients.md", "clients", &clients::index_table());

    for (path, text) in clients::pages() {
        assert_part(&path, "clients", &text);
    }
}

#[test]
fn each_condition_is_explained_below_its_table() {
    let to_letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "");
    let conditions = clients::conditions();
    assert!(conditions.len() >= 20, "only {} conditions", conditions.len());

    for clients::Condition { path, client, text } in conditions {
        let page = std::fs::read_to_string(repository_path(&path)).unwrap();
        let (_, below_table) = page.split_once("<!-- end of clients -->").unwrap();
        let mut list_items =
            below_table.split("\n- ").skip(1).filter_map(|item| item.split("\n\n").next());

        // The prose is written by hand, so it is compared by the code in backticks.
        let is_stated = list_items.any(|item| {
            let mut code = text.split('`').skip(1).step_by(2);
            to_letters(item).contains(&to_letters(client))
                && code.all(|code| item.contains(&format!("`{code}`")))
        });
        assert!(is_stated, "{path} needs a list item that names {client}, and says: {text}");
    }
}

/// Returns the shapes that the Python and Node.js bindings export.
fn binding_shapes() -> Vec<Shape> {
    // The bindings have their own objects for `settings` and `clients`, always count keys in
    // `spread`, and have no functions for the other questions about one key or a live topic.
    const CLI_ONLY_DOCUMENTS: [&str; 10] = [
        "settings",
        "clients",
        "spread --counts-only",
        "compare --group",
        "where",
        "key",
        "find",
        "group",
        "scan",
        "watch",
    ];
    let documents = schemas().into_iter().filter(|(name, _)| !CLI_ONLY_DOCUMENTS.contains(name));
    let mut shapes = parse_shapes(documents.map(|(_, schema)| schema.to_value()));

    // Only the CLI decodes keys with their schemas.
    for shape in &mut shapes {
        shape.fields.retain(|field| field.name != "key_decoded");
    }
    shapes
}
