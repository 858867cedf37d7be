//! Adds code to a report that users can paste into their producers.

use copartition::setting::Setting;
use copartition::{Client, ModuleSystem, Partitioner, Snippet, drop_in_snippets};

use crate::report::{Report, ReportBlock};

/// Adds the code that installs copartition's drop-in partitioner in a client, with its imports and
/// where it goes in the user's file.
pub(crate) fn add_snippets(report: &mut Report, snippets: &[Snippet]) {
    for snippet in snippets {
        report.add_paragraph(match snippet.module_system {
            None => "With copartition installed, you can use its partitioner:",
            Some(ModuleSystem::EsModule) => {
                "With copartition installed, you can use its partitioner. In an ES module or in \
                 TypeScript:"
            }
            Some(ModuleSystem::CommonJs) => "In CommonJS:",
        });
        let code = format!("{}\n\n{}", snippet.imports, snippet.code);
        report.add_block(ReportBlock::Code(code.trim_start().into()));
    }
    add_location(report, snippets);
}

/// Adds the setting of `row` as code to paste, with the imports and functions that it refers to.
pub(crate) fn add_setting(report: &mut Report, row: &Client) {
    let setting = row.compound_setting();
    let code = setting.and_then(Setting::to_properties).unwrap_or_else(|| row.written.into());
    report.add_block(ReportBlock::Code(code));

    // kafkajs takes its own partitioners in the same option as ours, and ignores it elsewhere.
    if row.name == "kafkajs"
        && let Some(partitioner) = Partitioner::find(row.partitioner)
    {
        add_location(report, &drop_in_snippets(row.name, partitioner));
    }

    if let Some(declarations) = setting.and_then(|setting| setting.declarations) {
        report.add_paragraph("Also add this after the file's other imports:");
        report.add_block(ReportBlock::Code(declarations.into()));
    }
}

/// Adds where the code of a client's snippets goes in the user's file.
fn add_location(report: &mut Report, snippets: &[Snippet]) {
    report.add_facts(snippets.first().map(|snippet| ("where", snippet.location.into())));
}
