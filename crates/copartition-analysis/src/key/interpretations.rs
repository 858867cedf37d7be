//! Lists every way to decode a key's bytes, for showing to a user who has only the bytes.
//!
//! The core crate's [`candidates`] decodes one layer: eight bytes may be a `long` or a `double`,
//! and a key may be a schema id plus a payload. This module also decodes the nested layers. Unlike
//! `key_form`, it does not choose among the interpretations.

use copartition::key::{Candidate, candidates};

/// All interpretations of a key's bytes, from [`interpret_key`].
#[derive(Clone, Debug, PartialEq)]
pub struct KeyInterpretations<'a> {
    /// Every interpretation, each followed by those of its payload or inner key.
    pub interpretations: Vec<KeyInterpretation<'a>>,
    /// The number of ways to decode the entire key; 0 if no known serializer writes such bytes.
    pub count: usize,
}

/// One way to decode a key, or a payload or inner key that is nested in it.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyInterpretation<'a> {
    /// The serialization format and the decoded value.
    pub candidate: Candidate<'a>,
    /// The formats of the enclosing layers, the outermost first; empty for the entire key.
    pub outer_forms: Vec<&'static str>,
    /// The bytes that were decoded: the key, its payload or its inner key.
    pub key: &'a [u8],
}

impl KeyInterpretations<'_> {
    /// Returns whether the bytes can be decoded in several ways.
    pub const fn is_ambiguous(&self) -> bool {
        self.count > 1
    }

    /// Returns a sentence that says how many interpretations there are.
    ///
    /// ```
    /// let result = copartition_analysis::interpret_key(b"user-3");
    /// assert_eq!(result.summary(), "these bytes have one known interpretation");
    /// ```
    pub fn summary(&self) -> String {
        match self.count {
            0 => "no known serializer writes these bytes".into(),
            1 => "these bytes have one known interpretation".into(),
            count => format!("ambiguous: these bytes have {count} known interpretations"),
        }
    }
}

impl<'a> KeyInterpretation<'a> {
    /// Returns the nested bytes, if there are any: the payload after a schema id, or the inner key
    /// of a windowed key.
    pub const fn inner(&self) -> Option<&'a [u8]> {
        match self.candidate {
            Candidate::SchemaIdPrefix { payload, .. }
            | Candidate::SchemaIdPrefixProtobuf { payload, .. }
            | Candidate::SchemaIdPrefixProtobufDeprecated { payload, .. } => Some(payload),
            Candidate::TimeWindowed { inner, .. } | Candidate::SessionWindowed { inner, .. } => {
                Some(inner)
            }
            _ => None,
        }
    }

    const fn is_window(&self) -> bool {
        matches!(self.candidate, Candidate::TimeWindowed { .. } | Candidate::SessionWindowed { .. })
    }
}

/// Returns every interpretation of a key's bytes, including those of payloads and inner keys.
///
/// Serializers nest in only one order: a window, then a schema id, then a plain value. Other
/// nestings are left out.
///
/// ```
/// use copartition::key::schema_id_prefix;
/// use copartition_analysis::interpret_key;
///
/// let key = schema_id_prefix(7, b"user-3");
/// let result = interpret_key(&key);
/// let texts: Vec<_> =
///     result.interpretations.iter().map(|layer| layer.candidate.to_string()).collect();
/// assert_eq!(texts, ["schema-id-prefix id 7, 6 bytes", "utf8 user-3"]);
/// assert_eq!(result.interpretations[1].outer_forms, ["schema-id-prefix"]);
/// assert!(!result.is_ambiguous());
/// assert!(interpret_key(&[0; 8]).is_ambiguous());
/// ```
pub fn interpret_key(key: &[u8]) -> KeyInterpretations<'_> {
    let mut interpretations = Vec::new();
    // The entire key has no enclosing forms.
    let count = collect_interpretations(key, &[], &mut interpretations);
    KeyInterpretations { interpretations, count }
}

/// Appends the interpretations of `key`, which is nested in `outer_forms`, and recurses into its
/// own nested bytes. Returns the number of ways to decode `key` completely.
fn collect_interpretations<'a>(
    key: &'a [u8],
    outer_forms: &[&'static str],
    interpretations: &mut Vec<KeyInterpretation<'a>>,
) -> usize {
    let is_nested = !outer_forms.is_empty();
    let is_after_schema_id = outer_forms.iter().any(|form| form.starts_with("schema-id-prefix"));

    let mut count = 0;
    for candidate in candidates(key) {
        let interpretation =
            KeyInterpretation { candidate, outer_forms: outer_forms.to_vec(), key };
        let inner = interpretation.inner();
        let is_window = interpretation.is_window();
        let is_schema_id = inner.is_some() && !is_window;
        if (is_window && is_nested) || (is_schema_id && is_after_schema_id) {
            continue;
        }

        let forms = [outer_forms, &[interpretation.candidate.form()]].concat();
        interpretations.push(interpretation);
        count += match inner {
            // Nested bytes that no known serializer writes still count as one interpretation.
            Some(inner) => collect_interpretations(inner, &forms, interpretations).max(1),
            None => 1,
        };
    }
    count
}
