//! A copy that the user's own program makes, because the topic copier would not repair the fault.

use crate::report::Instruction;

/// The steps that replace those of the topic copier, `python -m copartition.copy`.
#[derive(Clone, Debug)]
pub(crate) struct CustomCopy {
    pub(crate) copy: Instruction,
    pub(crate) check: Instruction,
}
