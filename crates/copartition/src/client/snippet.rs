//! Complete code snippets that users can paste to select a partitioner, including the imports.
//!
//! [`drop_in_snippets`] covers the *drop-ins* ([`DropIn`]), which are the custom partitioners that
//! this project ships for clients.

use alloc::string::String;
use alloc::vec::Vec;

use super::hook::{drop_in, drop_in_template};
use super::{condition, package::canonical_client_name};
use crate::{DropIn, Partitioner, Unassigned};

/// Code that installs a drop-in partitioner in a client.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Snippet {
    /// The module system that a JavaScript snippet is for, or `None` in other languages.
    pub module_system: Option<ModuleSystem>,
    /// The lines for the top of the file; empty if none are needed.
    pub imports: &'static str,
    /// The code or the settings.
    pub code: String,
    /// Where the code goes, and which of the user's variables it refers to.
    pub location: &'static str,
    /// What else must be true for the code to work, as a clause to print after "only if".
    pub condition: Option<&'static str>,
}

/// How a JavaScript file loads other modules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModuleSystem {
    /// The file uses `import`.
    EsModule,
    /// The file uses `require`.
    CommonJs,
}

/// Returns the code that installs a partitioner in a client: one snippet, or for JavaScript one per
/// module system. The list is empty if no drop-in supports this client and partitioner.
///
/// Unlike [`drop_in`], it also covers round robin and sticky partitioners, which ignore keys.
///
/// ```
/// use copartition::{Partitioner, drop_in_snippets};
///
/// let snippets = drop_in_snippets("kafkajs", Partitioner::named("java:round_robin")?);
/// assert_eq!(snippets[0].imports, "import { createPartitioner } from 'copartition/kafkajs'");
/// assert_eq!(snippets[0].code, "createPartitioner: createPartitioner('java:round_robin')");
/// # Ok::<(), copartition::Error>(())
/// ```
pub fn drop_in_snippets(client: &str, partitioner: &'static Partitioner) -> Vec<Snippet> {
    let client = canonical_client_name(client);
    let Some(template) = drop_in_template(client) else { return Vec::new() };
    // Find out whether the partitioner ignores keys and is round-robin or sticky: only then does
    // `DropIn::new` replace `Unassigned::Client` with `RoundRobin` or `Sticky`.
    let unassigned = DropIn::new(partitioner, Unassigned::Client).unassigned();
    let is_supported = match unassigned {
        Unassigned::RoundRobin | Unassigned::Sticky => template.can_ignore_keys,
        Unassigned::Client | Unassigned::Error => drop_in(client, partitioner).is_some(),
    };
    if !is_supported {
        return Vec::new();
    }

    let snippet = |module_system, imports, code: &str| Snippet {
        module_system,
        imports,
        code: code.replace("NAME", partitioner.name()),
        location: template.location,
        condition: condition::for_drop_in(client),
    };
    let code = template.full_code.unwrap_or(template.line);
    if template.is_javascript {
        Vec::from([
            snippet(Some(ModuleSystem::EsModule), template.imports, code),
            // The short form calls `require` inline, so it needs no imports.
            snippet(Some(ModuleSystem::CommonJs), "", template.line),
        ])
    } else {
        Vec::from([snippet(None, template.imports, code)])
    }
}
