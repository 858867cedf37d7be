//! Parses the keys that the change data capture (CDC) tools Maxwell and TiCDC write.
//!
//! These tools do not hash the record's key. They hash the database name, the table name or the
//! primary key of the changed row. Their keys contain some of those values, so `rule_input` can
//! recompute the partition from a parsed key.

use indexmap::IndexMap;
use serde_json::Value;

/// The content of a key that a CDC tool wrote.
#[derive(Debug)]
pub(crate) enum CdcKey {
    /// The key of a changed row.
    Row(ChangedRow),
    /// The key of an event that TiCDC sends to any partition or to all of them: a schema change or
    /// a progress marker.
    Broadcast,
}

/// What a CDC key says about the database row that changed.
#[derive(Debug)]
pub(crate) struct ChangedRow {
    /// The tool that writes such keys: `maxwell` or `ticdc`.
    pub(crate) client: &'static str,
    pub(crate) database: String,
    /// `None` for a change of the entire database.
    pub(crate) table: Option<String>,
    /// The values of the primary key's columns, in order; `None` if the key does not have them.
    primary_key: Option<Vec<Value>>,
}

/// The protocol version with which every key in TiCDC's open protocol starts.
const OPEN_PROTOCOL_VERSION: [u8; 8] = 1_u64.to_be_bytes();

/// The open protocol's event type for a changed row.
const ROW_EVENT_TYPE: u64 = 1;

impl CdcKey {
    /// Parses a key, or returns `None` if no known CDC tool writes such keys.
    pub(crate) fn parse(key: &[u8]) -> Option<Self> {
        match key.first()? {
            b'{' => parse_maxwell_object(key).map(Self::Row),
            b'[' => parse_maxwell_array(key).map(Self::Row),
            _ => parse_open_protocol_event(key.strip_prefix(&OPEN_PROTOCOL_VERSION)?),
        }
    }

    /// Returns the name of the tool that writes such keys.
    pub(crate) const fn client(&self) -> &'static str {
        match self {
            Self::Row(row) => row.client,
            Self::Broadcast => "ticdc",
        }
    }
}

impl ChangedRow {
    /// Returns the text that Maxwell hashes when it partitions by primary key.
    ///
    /// Returns `None` if the key lacks the values, or if Java would format one of them differently
    /// than JSON does, as it may a float.
    ///
    /// Behaviour: zendesk/maxwell 1.45.0 `RowIdentity.toConcatString`.
    pub(crate) fn primary_key_text(&self) -> Option<String> {
        let values = self.primary_key.as_ref()?;
        if values.is_empty() {
            return Some(format!("{}{}", self.database, self.table.as_deref()?));
        }

        let mut text = String::new();
        for value in values {
            match value {
                Value::Null => {}
                Value::String(string) => text.push_str(string),
                Value::Number(number) if !number.is_f64() => text.push_str(&number.to_string()),
                _ => return None,
            }
        }
        Some(if text.is_empty() { "None".into() } else { text })
    }
}

/// Parses Maxwell's default key format, such as `{"database":"shop","table":"users","pk.id":7}`.
///
/// A row of a table without a primary key has `_uuid` instead of `pk.` fields. An object with any
/// other field is not Maxwell's.
fn parse_maxwell_object(key: &[u8]) -> Option<ChangedRow> {
    let mut fields: IndexMap<String, Value> = serde_json::from_slice(key).ok()?;
    let database = fields.shift_remove("database")?.as_str()?.into();
    let table = fields.shift_remove("table")?.as_str().map(String::from);
    fields.shift_remove("_uuid");
    if !fields.keys().all(|name| name.starts_with("pk.")) {
        return None;
    }

    let primary_key = Some(fields.into_values().collect());
    Some(ChangedRow { client: "maxwell", database, table, primary_key })
}

/// Parses the keys of Maxwell's `kafka_key_format=array`, such as `["shop","users",[{"id":7}]]`.
fn parse_maxwell_array(key: &[u8]) -> Option<ChangedRow> {
    let (database, table, columns): (_, _, Vec<IndexMap<String, Value>>) =
        serde_json::from_slice(key).ok()?;
    let primary_key = Some(columns.into_iter().flat_map(IndexMap::into_values).collect());
    Some(ChangedRow { client: "maxwell", database, table, primary_key })
}

/// Parses the first event of a batch in TiCDC's open protocol. An event is an eight-byte length,
/// followed by JSON such as `{"ts":1,"scm":"shop","tbl":"users","t":1}`.
fn parse_open_protocol_event(events: &[u8]) -> Option<CdcKey> {
    let (length, rest) = events.split_first_chunk()?;
    let length = usize::try_from(u64::from_be_bytes(*length)).ok()?;
    let event: IndexMap<String, Value> = serde_json::from_slice(rest.get(..length)?).ok()?;
    if event.get("t")?.as_u64()? != ROW_EVENT_TYPE {
        return Some(CdcKey::Broadcast);
    }

    let string_field = |name: &str| Some(event.get(name)?.as_str()?.to_owned());
    let database = string_field("scm")?;
    let table = string_field("tbl");
    Some(CdcKey::Row(ChangedRow { client: "ticdc", database, table, primary_key: None }))
}

/// Returns whether a key belongs to an event that TiCDC, TiDB's change data capture tool, sends to
/// every partition on purpose. In its open protocol, that is any event other than a row change.
pub(crate) fn is_broadcast_key(key: &[u8]) -> bool {
    matches!(CdcKey::parse(key), Some(CdcKey::Broadcast))
}
