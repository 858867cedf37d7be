//! Tracks the arrays and objects that surround JSON records.
//!
//! A *document* is an object that wraps records, such as `{"records": [...]}`. Its records are in
//! the field that was detected (the *wrapper*), and in fields whose names differ from it only in
//! their digits, as with one array per partition. An object with a key and a partition anywhere
//! else is an error, since it may belong to another topic. The exception is a metadata object
//! directly beside the wrapper.
//!
//! A *span* is the piece of text that one call of the parser consumes.

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::field_names;
use super::json_scanner::{JsonScanner, ScanError};
use super::parser::{RowSink, SpanKind, inconsistent_records_message};
use super::row::{Cell, KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT};

/// The arrays and objects that are open at the parser's position.
#[derive(Clone)]
pub(super) struct DocumentState {
    /// The wrapper's name without its digits; `None` if the records are at the top level.
    wrapper: Option<Vec<u8>>,
    /// The fields of the key, the partition and the topic, if they are read.
    fields: [Option<String>; 3],
    /// The name of the first array in an object of arrays, without its digits.
    group_name: Option<Vec<u8>>,
    open_levels: Vec<Level>,
}

/// One open array or object.
#[derive(Clone)]
struct Level {
    content: Content,
    /// Whether this is an object with a field that is named like a key.
    has_key_field: bool,
    /// Whether this is an object with a field that is named like a partition.
    has_partition_field: bool,
    /// Whether one of this object's fields holds records.
    has_records: bool,
}

/// What an open array or object contains.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    /// An array of records.
    Records,
    /// An array of documents.
    Documents,
    /// The fields of a document.
    DocumentFields,
    /// An object whose arrays have records.
    Groups,
    /// The elements of any other array.
    OtherElements,
    /// The fields of any other object.
    OtherFields,
    /// An object that describes the document, such as the query that produced it.
    Metadata,
}

/// The limit on the nesting that is tracked. Records are not looked for in deeper values.
const MAX_DEPTH: usize = 16;

/// The result of parsing one span. The outer error is invalid or incomplete JSON, and the inner
/// error is valid JSON that is rejected.
pub(super) type SpanResult = Result<Result<SpanKind, Error>, ScanError>;

impl DocumentState {
    /// Starts at the top level. `names` has the field that fills each slot.
    pub(super) fn new(wrapper: Option<&str>, names: &[Option<String>]) -> Self {
        let fields =
            [KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT].map(|slot| names.get(slot).cloned().flatten());
        let wrapper = wrapper.map(|name| without_digits(name.as_bytes()));
        Self { wrapper, fields, group_name: None, open_levels: Vec::new() }
    }

    /// Returns whether every array and object has been closed.
    pub(super) fn is_closed(&self) -> bool {
        self.open_levels.is_empty()
    }

    /// Returns 1 once the name of the first group of records is known, and 0 before.
    pub(super) fn state_version(&self) -> u64 {
        self.group_name.is_some().into()
    }

    /// Returns whether an object at the current position is a record.
    #[inline]
    pub(super) fn is_at_records(&self) -> bool {
        self.content() == Content::Records
    }

    /// Parses the next piece of JSON that is not a record. `next` is its first byte.
    #[inline]
    pub(super) fn parse_structure(
        &mut self,
        next: u8,
        scanner: &mut JsonScanner<'_>,
        sink: &mut dyn RowSink,
    ) -> SpanResult {
        use Content::{DocumentFields, Documents, OtherElements, OtherFields, Records};
        let content = self.content();
        let is_array = matches!(content, Records | Documents | OtherElements);
        let closing_bracket = if is_array { b']' } else { b'}' };
        let kind = match (next, content) {
            (b',', _) => SpanKind::Structure,
            _ if !self.is_closed() && next == closing_bracket => {
                let has_records = self.open_levels.pop().is_some_and(|level| level.has_records);
                if content == DocumentFields && !has_records {
                    SpanKind::Skipped(SkippedKind::Element)
                } else {
                    SpanKind::Structure
                }
            }
            _ if !is_array => return self.parse_field(scanner, sink),
            (_, OtherElements) => {
                let open_arrays =
                    self.open_levels.iter().filter(|level| level.content == OtherElements).count();
                self.enter(scanner, [OtherElements, OtherFields])?;
                // Only the elements of the outermost such array are reported as skipped.
                let kind = SpanKind::Skipped(SkippedKind::Element);
                return Ok(Ok(if open_arrays == 1 { kind } else { SpanKind::Structure }));
            }
            (b'[' | b'{', _) if self.open_levels.len() < MAX_DEPTH => {
                self.enter(scanner, [content, DocumentFields])?;
                return Ok(Ok(SpanKind::Structure));
            }
            _ => return Err(ScanError::Expected(&"an object")),
        };
        scanner.position += 1;
        Ok(Ok(kind))
    }

    /// Returns what the innermost open array or object contains.
    #[inline]
    fn content(&self) -> Content {
        match (self.open_levels.last(), &self.wrapper) {
            (Some(level), _) => level.content,
            (None, None) => Content::Records,
            (None, Some(_)) => Content::Documents,
        }
    }

    /// Opens the next value if it is an array or an object, which then has the given content for
    /// its kind. Any other value is read and returned.
    fn enter<'a>(
        &mut self,
        scanner: &mut JsonScanner<'a>,
        [array_content, object_content]: [Content; 2],
    ) -> Result<Cell<'a>, ScanError> {
        let content = match scanner.peek()? {
            b'[' | b'{' if self.open_levels.len() > MAX_DEPTH => return scanner.scan_value(0),
            b'[' => array_content,
            b'{' => object_content,
            _ => {
                let value = scanner.scan_value(0)?;
                // A number may continue in the next text.
                return scanner.peek().map(|_| value);
            }
        };
        scanner.position += 1;
        self.open_levels.push(Level {
            content,
            has_key_field: false,
            has_partition_field: false,
            has_records: false,
        });
        Ok(Cell::Absent)
    }

    /// Parses the name of a field outside the records, and opens or reads its value.
    #[cold]
    fn parse_field(&mut self, scanner: &mut JsonScanner<'_>, sink: &mut dyn RowSink) -> SpanResult {
        use Content::{DocumentFields, Groups, Metadata, OtherElements, OtherFields, Records};
        let name = scanner.scan_field_name()?.text().unwrap_or_default();
        let (content, stem, depth) =
            (self.content(), without_digits(&name), self.open_levels.len());
        // If the key's path has no dot, an object beside the wrapper is metadata, in which fields
        // named like a key and a partition are allowed.
        let is_key_nested = matches!(&self.fields, [Some(key), ..] if key.contains('.'));
        // What the value holds if it is an array, and if it is an object.
        let nested_content = match content {
            DocumentFields if self.wrapper.as_ref() == Some(&stem) => [Records, Groups],
            DocumentFields if !is_key_nested => [OtherElements, Metadata],
            Groups => [Records, OtherFields],
            _ => [OtherElements, OtherFields],
        };
        let value = self.enter(scanner, nested_content)?;
        let has_records =
            self.open_levels.len() > depth && matches!(self.content(), Records | Groups);

        // An object with both a key and a partition is a record in an unexpected place.
        let name = String::from_utf8_lossy(&name);
        let [key, partition, topic] = &self.fields;
        let is_like = |field: &Option<String>, slot| {
            field
                .as_ref()
                .is_some_and(|field| *field == name || field_names::is_conventional(&name, slot))
        };
        let Some(level) = self.open_levels.get_mut(depth - 1) else {
            return Ok(Ok(SpanKind::Structure));
        };
        level.has_records |= has_records;
        level.has_key_field |= is_like(key, KEY_SLOT);
        level.has_partition_field |= is_like(partition, PARTITION_SLOT);
        if level.has_key_field && level.has_partition_field && content != Metadata {
            return Ok(Err(
                inconsistent_records_message("the same place in the JSON document").into()
            ));
        }

        // Partitions of different topics must not be mixed. A field or a group may name the topic.
        if partition.is_none() {
            return Ok(Ok(SpanKind::Structure));
        }
        if let (DocumentFields | Groups, Cell::Text(topic)) = (content, value)
            && field_names::is_conventional(&name, TOPIC_SLOT)
        {
            return Ok(sink.observe_topic(topic).map(|()| SpanKind::Structure));
        }
        let is_group = content == Groups && has_records && topic.is_none();
        if is_group && *self.group_name.get_or_insert_with(|| stem.clone()) != stem {
            let requirement =
                "all records must belong to one topic (write each topic to a separate file)";
            return Ok(Err(Error::invalid_value(
                requirement,
                format_args!("another array {name}"),
            )));
        }
        Ok(Ok(SpanKind::Structure))
    }
}

fn without_digits(name: &[u8]) -> Vec<u8> {
    name.iter().copied().filter(|byte| !byte.is_ascii_digit()).collect()
}
