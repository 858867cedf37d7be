//! Adds code to a report that users can paste into their producers.

use copartition::setting::Setting;
use copartition::{Client, ModuleSystem, Snippet};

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
    report.add_facts(snippets.first().map(|snippet| ("where", snippet.location.into())));
}

/// Adds the setting of `row` as code to paste, with the imports and functions that it refers to.
pub(crate) fn add_setting(report: &mut Report, row: &Client) {
    let setting = row.compound_setting();
    let code = setting.and_then(Setting::to_properties).unwrap_or_else(|| row.written.into());
    report.add_block(ReportBlock::Code(code));
    if let Some(declarations) = setting.and_then(|setting| setting.declarations) {
        report.add_paragraph("Also add this after the file's other imports:");
        report.add_block(ReportBlock::Code(declarations.into()));
    }
}
