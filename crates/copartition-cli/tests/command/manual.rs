//! Tests the manual pages that `copartition man` prints.

use std::process::Command;

use crate::{command_names, stdout_of, transcript};

#[test]
fn every_command_has_a_manual_page_with_its_flags_and_examples() {
    let main_page = stdout_of(&["man"]);
    let mut problems = Vec::new();
    for command in command_names() {
        let page = stdout_of(&["man", &command]);
        // roff writes a hyphen as `\-`.
        let name = format!("copartition\\-{}", command.replace('-', "\\-"));
        for (requirement, is_met) in [
            ("its name", page.contains(&format!(".SH NAME\n{name} \\- "))),
            ("its flags", page.contains("\\-\\-help")),
            ("an example", page.contains("\n.SH EXAMPLES\n.nf\n")),
            ("its line in the main page", main_page.contains(&format!("\n{name}(1)"))),
        ] {
            if !is_met {
                problems.push(format!("{command} lacks {requirement}"));
            }
        }
    }
    assert!(main_page.contains(".SH NAME\ncopartition \\- "), "{main_page}");
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
#[ignore = "needs groff"]
fn groff_renders_every_manual_page_without_warnings() {
    let pages = command_names().into_iter().map(|command| stdout_of(&["man", &command]));
    for page in pages.chain([stdout_of(&["man"])]) {
        let mut groff = Command::new("groff");
        // `-ww` enables all warnings, and `-z` discards the rendered page.
        let output = transcript::run(groff.args(["-man", "-ww", "-Kutf8", "-Tutf8", "-z"]), &page);
        assert_eq!(transcript::format(&output), "--- exit 0\n", "{page}");
    }
}
