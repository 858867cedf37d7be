use copartition::key::{Candidate, candidates};

/// What a key's bytes could be, from [`interpret_key`].
#[derive(Clone, Debug, PartialEq)]
pub struct KeyInterpretations<'a> {
    /// Every candidate, each followed by those of its payload or inner key.
    pub interpretations: Vec<KeyInterpretation<'a>>,
    /// How many ways there are to read the whole key; 0 if no known serializer writes such bytes.
    pub count: usize,
}

/// One candidate, for the whole key or for a part of it.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyInterpretation<'a> {
    /// The form and the value.
    pub candidate: Candidate<'a>,
    /// The forms around it, the outermost first; none for the whole key.
    pub outer_forms: Vec<&'static str>,
    /// The bytes of this reading: the key, its payload or its inner key.
    pub key: &'a [u8],
}

impl KeyInterpretations<'_> {
    /// Returns whether the bytes have several readings.
    pub const fn is_ambiguous(&self) -> bool {
        self.count > 1
    }

    /// Returns in one sentence how many readings there are.
    ///
    /// ```
    /// let read = copartition_analysis::interpret_key(b"user-3");
    /// assert_eq!(read.summary(), "these bytes have one known reading");
    /// ```
    pub fn summary(&self) -> String {
        match self.count {
            0 => "these bytes have no known reading".into(),
            1 => "these bytes have one known reading".into(),
            ways => format!("ambiguous: these bytes have {ways} known readings"),
        }
    }
}

impl<'a> KeyInterpretation<'a> {
    /// Returns the payload or the inner key, which has its own readings.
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

/// Returns everything that a key's bytes could be, payloads and inner keys included.
///
/// Serializers nest in one way only: a window may hold a schema id, and either a plain form. Other
/// nestings are left out.
///
/// ```
/// use copartition::key::schema_id_prefix;
/// use copartition_analysis::interpret_key;
///
/// let key = schema_id_prefix(7, b"user-3");
/// let read = interpret_key(&key);
/// let shown: Vec<_> = read.interpretations.iter().map(|it| it.candidate.to_string()).collect();
/// assert_eq!(shown, ["schema-id-prefix id 7, 6 bytes", "utf8 user-3"]);
/// assert_eq!(read.interpretations[1].outer_forms, ["schema-id-prefix"]);
/// assert!(!read.is_ambiguous());
/// assert!(interpret_key(&[0; 8]).is_ambiguous());
/// ```
pub fn interpret_key(key: &[u8]) -> KeyInterpretations<'_> {
    let mut readings = Vec::new();
    let ways = read(key, &[], true, &mut readings);
    KeyInterpretations { interpretations: readings, count: ways }
}

/// Appends the readings of a part, and counts the ways to read it.
fn read<'a>(
    key: &'a [u8],
    within: &[&'static str],
    may_be_window: bool,
    readings: &mut Vec<KeyInterpretation<'a>>,
) -> usize {
    let mut ways = 0;
    for candidate in candidates(key) {
        let reading = KeyInterpretation { candidate, outer_forms: within.to_vec(), key };
        let (inner, is_window) = (reading.inner(), reading.is_window());
        let is_frame = inner.is_some() && !is_window;
        if is_window && !may_be_window || is_frame && within.iter().any(|form| is_prefix(form)) {
            continue;
        }
        let within = [within, &[reading.candidate.form()]].concat();
        readings.push(reading);
        // An inner key without a known serializer still counts as one reading.
        ways += inner.map_or(1, |inner| read(inner, &within, false, readings).max(1));
    }
    ways
}

fn is_prefix(form: &str) -> bool {
    form.starts_with("schema-id-prefix")
}
