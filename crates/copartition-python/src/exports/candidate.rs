//! `copartition.key.candidates`, which guesses the serializer that wrote a key's bytes, and its
//! result class `Candidate`.

use copartition::key;
use pyo3::prelude::*;
use pyo3::types::PyTuple;

use crate::convert::argument::Argument;
use crate::convert::key::extract_required_key;
use crate::convert::repr::repr_with_fields;

/// One interpretation of a key's bytes: a serialized form, and the value that it would hold.
///
/// >>> framed = copartition.key.candidates(b'\x00\x00\x00\x00\x07\x0cuser-3')[0]
/// >>> framed.form, framed.schema_id, framed.payload
/// ('schema-id-prefix', 7, b'\x0cuser-3')
#[pyclass(frozen, eq, hash, module = "copartition.key")]
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct Candidate {
    /// The name of the serialized form, such as `long` or `schema-id-prefix`.
    #[pyo3(get)]
    form: &'static str,
    /// The decoded value as text. It omits the bytes of `payload` and `inner`.
    #[pyo3(get)]
    value: String,
    /// The bytes after a schema id; `None` for other forms.
    #[pyo3(get)]
    payload: Option<Vec<u8>>,
    /// The inner key of a windowed key; `None` for other forms.
    #[pyo3(get)]
    inner: Option<Vec<u8>>,
    /// The schema's id in its registry; `None` for other forms.
    #[pyo3(get)]
    schema_id: Option<u32>,
    message_indexes: Option<Vec<u32>>,
    /// The window's start in milliseconds since 1970; `None` for other forms.
    #[pyo3(get)]
    start: Option<i64>,
    /// The session window's end in milliseconds since 1970; `None` for other forms.
    #[pyo3(get)]
    end: Option<i64>,
}

/// The attributes that `repr()` shows, in order.
const REPR_FIELDS: [&str; 8] =
    ["form", "value", "payload", "inner", "schema_id", "message_indexes", "start", "end"];

#[pymethods]
impl Candidate {
    /// The path to a Protobuf message in its file; `None` for other forms.
    #[getter]
    fn message_indexes<'py>(&self, py: Python<'py>) -> PyResult<Option<Bound<'py, PyTuple>>> {
        self.message_indexes.as_ref().map(|indexes| PyTuple::new(py, indexes)).transpose()
    }

    fn __repr__(slf: &Bound<'_, Self>) -> PyResult<String> {
        repr_with_fields("Candidate", slf, &REPR_FIELDS)
    }
}

/// Returns a `Candidate` for each possible interpretation of a key's bytes.
///
/// There are several if the bytes are ambiguous, and none if they match no form. `key` is `str`
/// (its UTF-8) or a bytes-like object. To interpret a candidate's payload or inner key, call this
/// function on it. Windows are only recognized if their times are in the years 1970 to 2248.
///
/// >>> for candidate in copartition.key.candidates(copartition.key.long(42)):
/// ...     print(candidate.form, candidate.value)
/// long 42
/// double 2.08e-322
/// schema-id-prefix id 0, 3 bytes
/// schema-id-prefix-protobuf id 0, message indexes [0], 2 bytes
#[pyfunction]
#[pyo3(signature = (key, /))]
pub(crate) fn candidates(key: &Bound<'_, PyAny>) -> PyResult<Vec<Candidate>> {
    let bytes = extract_required_key(key, None, Argument::Key)?;
    Ok(key::candidates(&bytes).into_iter().map(Candidate::from).collect())
}

impl From<key::Candidate<'_>> for Candidate {
    fn from(candidate: key::Candidate<'_>) -> Self {
        let mut converted = Self {
            form: candidate.form(),
            value: candidate.value(),
            payload: None,
            inner: None,
            schema_id: None,
            message_indexes: None,
            start: None,
            end: None,
        };
        match candidate {
            key::Candidate::SchemaIdPrefix { schema_id, payload } => {
                converted.schema_id = Some(schema_id);
                converted.payload = Some(payload.to_vec());
            }
            key::Candidate::SchemaIdPrefixProtobuf { schema_id, message_indexes, payload }
            | key::Candidate::SchemaIdPrefixProtobufDeprecated {
                schema_id,
                message_indexes,
                payload,
            } => {
                converted.schema_id = Some(schema_id);
                converted.message_indexes = Some(message_indexes);
                converted.payload = Some(payload.to_vec());
            }
            key::Candidate::TimeWindowed { inner, start } => {
                converted.inner = Some(inner.to_vec());
                converted.start = Some(start);
            }
            key::Candidate::SessionWindowed { inner, start, end } => {
                converted.inner = Some(inner.to_vec());
                converted.start = Some(start);
                converted.end = Some(end);
            }
            _ => {}
        }
        converted
    }
}
