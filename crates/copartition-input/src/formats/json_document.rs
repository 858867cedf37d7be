//! Follows the arrays and objects around JSON records.
//!
//! The records of a document are in the member that was detected, and in members whose names differ
//! from it only in their digits, as with an array for each partition. Records anywhere else are an
//! error, since they may be of another topic.

use copartition_analysis::Error;
use copartition_analysis::records::SkippedKind;

use super::field_names;
use super::json_scanner::{JsonScanner, ScanError};
use super::parser::{RowSink, SpanKind, inconsistent_records_message};
use super::row::{Cell, KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT};

/// The open arrays and objects.
#[derive(Clone)]
pub(super) struct DocumentState {
    /// The member that has the records, without its digits; `None` if they are at the top.
    wrapper: Option<Vec<u8>>,
    /// The fields of the key, the partition and the topic, if they are read.
    fields: [Option<String>; 3],
    /// The name of the first array in an object of arrays, without its digits.
    group: Option<Vec<u8>>,
    open: Vec<Level>,
}

#[derive(Clone)]
struct Level {
    holds: Holds,
    /// Whether it is an object with a member like a key, and with one like a partition.
    is_like_record: [bool; 2],
    has_records: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Holds {
    /// An array of records.
    Records,
    /// An array of documents.
    Documents,
    /// The members of a document.
    Members,
    /// An object whose arrays have records.
    Groups,
    /// Any other array, and any other object.
    OtherElements,
    OtherMembers,
    /// An object that describes the document, such as the query that it answers.
    Metadata,
}

/// Nobody writes records deeper into a document.
const DEEPEST: usize = 16;

/// What was read, or why the input is refused although it is valid JSON.
pub(super) type StepResult = Result<Result<SpanKind, Error>, ScanError>;

impl DocumentState {
    pub(super) fn new(wrapper: Option<&str>, names: &[Option<String>]) -> Self {
        let fields =
            [KEY_SLOT, PARTITION_SLOT, TOPIC_SLOT].map(|slot| names.get(slot).cloned().flatten());
        let wrapper = wrapper.map(|name| without_digits(name.as_bytes()));
        Self { wrapper, fields, group: None, open: Vec::new() }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.open.is_empty()
    }

    /// Grows when the name of the first array is known.
    pub(super) fn state_version(&self) -> u64 {
        self.group.is_some().into()
    }

    /// Whether an object at this place is a record.
    #[inline]
    pub(super) fn is_at_records(&self) -> bool {
        self.holds() == Holds::Records
    }

    /// Reads anything but a record; `next` is its first byte.
    #[inline]
    pub(super) fn parse_structure(
        &mut self,
        next: u8,
        scanner: &mut JsonScanner<'_>,
        sink: &mut dyn RowSink,
    ) -> StepResult {
        use Holds::{Documents, Members, OtherElements, OtherMembers, Records};
        let holds = self.holds();
        let is_array = matches!(holds, Records | Documents | OtherElements);
        let role = match (next, holds) {
            (b',', _) => SpanKind::Structure,
            _ if !self.is_closed() && next == if is_array { b']' } else { b'}' } => {
                let has_records = self.open.pop().is_some_and(|level| level.has_records);
                match holds == Members && !has_records {
                    true => SpanKind::Skipped(SkippedKind::Element),
                    false => SpanKind::Structure,
                }
            }
            _ if !is_array => return self.member(scanner, sink),
            (_, OtherElements) => {
                let arrays = self.open.iter().filter(|level| level.holds == OtherElements).count();
                self.enter(scanner, [OtherElements, OtherMembers])?;
                let role = SpanKind::Skipped(SkippedKind::Element);
                return Ok(Ok(if arrays == 1 { role } else { SpanKind::Structure }));
            }
            (b'[' | b'{', _) if self.open.len() < DEEPEST => {
                self.enter(scanner, [holds, Members])?;
                return Ok(Ok(SpanKind::Structure));
            }
            _ => return Err(ScanError::Expected(&"an object")),
        };
        scanner.position += 1;
        Ok(Ok(role))
    }

    #[inline]
    fn holds(&self) -> Holds {
        match (self.open.last(), &self.wrapper) {
            (Some(level), _) => level.holds,
            (None, None) => Holds::Records,
            (None, Some(_)) => Holds::Documents,
        }
    }

    /// Opens an array or an object, which then holds this, or reads another value.
    fn enter<'a>(
        &mut self,
        scanner: &mut JsonScanner<'a>,
        [array, object]: [Holds; 2],
    ) -> Result<Cell<'a>, ScanError> {
        let holds = match scanner.peek()? {
            b'[' | b'{' if self.open.len() > DEEPEST => return scanner.scan_value(0),
            b'[' => array,
            b'{' => object,
            _ => {
                let value = scanner.scan_value(0)?;
                // A number may continue in the next text.
                return scanner.peek().map(|_| value);
            }
        };
        scanner.position += 1;
        self.open.push(Level { holds, is_like_record: [false; 2], has_records: false });
        Ok(Cell::Absent)
    }

    #[cold]
    fn member(&mut self, scanner: &mut JsonScanner<'_>, sink: &mut dyn RowSink) -> StepResult {
        use Holds::{Groups, Members, Metadata, OtherElements, OtherMembers, Records};
        let name = scanner.scan_field_name()?.text().unwrap_or_default();
        let (holds, stem, depth) = (self.holds(), without_digits(&name), self.open.len());
        let is_key_nested = matches!(&self.fields, [Some(key), ..] if key.contains('.'));
        let inside = match holds {
            Members if self.wrapper.as_ref() == Some(&stem) => [Records, Groups],
            Members if !is_key_nested => [OtherElements, Metadata],
            Groups => [Records, OtherMembers],
            _ => [OtherElements, OtherMembers],
        };
        let value = self.enter(scanner, inside)?;
        let has_records = self.open.len() > depth && matches!(self.holds(), Records | Groups);
        let name = String::from_utf8_lossy(&name);
        let [key, partition, topic] = &self.fields;
        let is_like = |field: &Option<String>, slot| {
            field
                .as_ref()
                .is_some_and(|field| *field == name || field_names::is_conventional(&name, slot))
        };
        let Some(level) = self.open.get_mut(depth - 1) else { return Ok(Ok(SpanKind::Structure)) };
        level.has_records |= has_records;
        level.is_like_record[0] |= is_like(key, KEY_SLOT);
        level.is_like_record[1] |= is_like(partition, PARTITION_SLOT);
        if level.is_like_record == [true; 2] && holds != Metadata {
            return Ok(Err(
                inconsistent_records_message("the same place in the JSON document").into()
            ));
        }
        if partition.is_none() {
            return Ok(Ok(SpanKind::Structure));
        }
        if let (Members | Groups, Cell::Text(topic)) = (holds, value)
            && field_names::is_conventional(&name, TOPIC_SLOT)
        {
            return Ok(sink.observe_topic(topic).map(|()| SpanKind::Structure));
        }
        let is_group = holds == Groups && has_records && topic.is_none();
        if is_group && *self.group.get_or_insert_with(|| stem.clone()) != stem {
            let wanted =
                "all records must be of one topic (write each topic into a file of its own)";
            return Ok(Err(Error::invalid_value(wanted, format_args!("another array {name}"))));
        }
        Ok(Ok(SpanKind::Structure))
    }
}

fn without_digits(name: &[u8]) -> Vec<u8> {
    name.iter().copied().filter(|byte| !byte.is_ascii_digit()).collect()
}
