//! One sentence of `compare`'s advice, together with the kind of action that it recommends.

/// A sentence of advice. The report adds the procedure for copying a topic if any is a `CopyTopic`.
pub(super) enum Suggestion {
    /// A sentence that recommends copying a topic into a new one.
    CopyTopic(String),
    /// Any other sentence, including a warning against a copy.
    Other(String),
}

impl Suggestion {
    pub(super) const fn recommends_copy(&self) -> bool {
        matches!(self, Self::CopyTopic(_))
    }

    pub(super) fn into_text(self) -> String {
        match self {
            Self::CopyTopic(text) | Self::Other(text) => text,
        }
    }
}
