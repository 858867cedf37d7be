//! Shows code that users paste into their producers.

use copartition::{ModuleSystem, Snippet};

use crate::report::{Block, Report};

/// Adds the code of a drop-in to a report, with its imports and its place in the user's file.
pub(crate) fn add_snippets(report: &mut Report, snippets: &[Snippet]) {
    for snippet in snippets {
        report.paragraph(match snippet.module_system {
            None => "With copartition installed, this does it:",
            Some(ModuleSystem::EsModule) => {
                "With copartition installed, this does it in an ES module or in TypeScript:"
            }
            Some(ModuleSystem::CommonJs) => "Or in CommonJS:",
        });
        let code = format!("{}\n\n{}", snippet.imports, snippet.code);
        report.put(Block::Code(code.trim_start().into()));
    }
    report.facts(snippets.first().map(|snippet| ("where", snippet.location.into())));
}

/// What a client's own setting needs at the top of the file, by a part of that setting.
const DECLARATIONS: &[(&str, &str)] = &[
    (
        "Hasher(fnv1a)",
        "import \"hash/fnv\"\n\n\
         func fnv1a(key []byte) uint32 { h := fnv.New32a(); h.Write(key); return h.Sum32() }",
    ),
    ("(crc32.", "import \"hash/crc32\""),
    (
        "createPartitioner: Partitioners.",
        "import { Partitioners } from 'kafkajs'\n\
         // In CommonJS: const { Partitioners } = require('kafkajs')",
    ),
    (
        "partitioner: compatibilityPartitioner",
        "import { compatibilityPartitioner } from '@platformatic/kafka'",
    ),
    ("partitioner=StickyPartitioner()", "from kafka.partitioner import StickyPartitioner"),
    ("partitioner=HashingPartitioner()", "from pykafka.partitioners import HashingPartitioner"),
];

/// Adds the imports and functions that a client's own setting refers to, if there are any.
pub(crate) fn add_declarations(report: &mut Report, setting: &str) {
    if let Some(&(_, declarations)) = DECLARATIONS.iter().find(|(part, _)| setting.contains(part)) {
        report.paragraph("It needs this after the file's other imports:");
        report.put(Block::Code(declarations.into()));
    }
}
