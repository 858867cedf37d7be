//! The keys that tools for change data capture write. They name the changed row's table.

use indexmap::IndexMap;
use serde_json::Value;

/// What such a key says.
#[derive(Debug)]
pub(crate) enum CdcKey {
    /// A changed row.
    Row(ChangedRow),
    /// An event that TiCDC sends to any partition or to all: a change of a schema, or its progress.
    Broadcast,
}

/// A row, as far as its key describes it.
#[derive(Debug)]
pub(crate) struct ChangedRow {
    /// The client that writes such keys.
    pub(crate) client: &'static str,
    pub(crate) database: String,
    /// `None` for a change of the whole database.
    pub(crate) table: Option<String>,
    /// The values of the primary key in its order; `None` if the key does not have them.
    primary_key: Option<Vec<Value>>,
}

/// The first bytes of a key in TiCDC's open protocol: its version.
const OPEN_PROTOCOL: [u8; 8] = 1_u64.to_be_bytes();
/// The protocol's type of a changed row.
const ROW_EVENT: u64 = 1;

impl CdcKey {
    /// Reads a key; `None` if no known tool writes such keys.
    pub(crate) fn parse(key: &[u8]) -> Option<Self> {
        match key.first()? {
            b'{' => maxwell_object(key).map(Self::Row),
            b'[' => maxwell_array(key).map(Self::Row),
            _ => open_protocol(key.strip_prefix(&OPEN_PROTOCOL)?),
        }
    }

    pub(crate) const fn client(&self) -> &'static str {
        match self {
            Self::Row(row) => row.client,
            Self::Broadcast => "ticdc",
        }
    }
}

impl ChangedRow {
    /// Returns the text that Maxwell hashes for the primary key; `None` if Java would write one of its
    /// values differently than JSON does.
    ///
    /// Behaviour: zendesk/maxwell 1.45.0 `RowIdentity.toConcatString`.
    pub(crate) fn primary_key(&self) -> Option<String> {
        let values = self.primary_key.as_ref()?;
        if values.is_empty() {
            return Some(format!("{}{}", self.database, self.table.as_deref()?));
        }
        let text = |value: &Value| match value {
            Value::Null => Some(String::new()),
            Value::String(text) => Some(text.clone()),
            Value::Number(number) if !number.is_f64() => Some(number.to_string()),
            _ => None,
        };
        let joined: String = values.iter().map(text).collect::<Option<_>>()?;
        Some(if joined.is_empty() { "None".into() } else { joined })
    }
}

/// Reads `{"database":"shop","table":"users","pk.id":7}`. A table without a primary key has `_uuid`.
fn maxwell_object(key: &[u8]) -> Option<ChangedRow> {
    let mut members: IndexMap<String, Value> = serde_json::from_slice(key).ok()?;
    let database = members.shift_remove("database")?.as_str()?.into();
    let table = members.shift_remove("table")?.as_str().map(String::from);
    members.shift_remove("_uuid");
    let has_only_columns = members.keys().all(|name| name.starts_with("pk."));
    let primary_key = Some(members.into_values().collect());
    has_only_columns.then_some(ChangedRow { client: "maxwell", database, table, primary_key })
}

/// Reads `["shop","users",[{"id":7}]]`, which `kafka_key_format=array` writes.
fn maxwell_array(key: &[u8]) -> Option<ChangedRow> {
    let (database, table, columns): (_, _, Vec<IndexMap<String, Value>>) =
        serde_json::from_slice(key).ok()?;
    let primary_key = Some(columns.into_iter().flat_map(IndexMap::into_values).collect());
    Some(ChangedRow { client: "maxwell", database, table, primary_key })
}

/// Reads the first event of a batch: its length in eight bytes, then `{"ts":1,"scm":"shop","tbl":"users","t":1}`.
fn open_protocol(events: &[u8]) -> Option<CdcKey> {
    let (length, rest) = events.split_first_chunk()?;
    let event = rest.get(..usize::try_from(u64::from_be_bytes(*length)).ok()?)?;
    let event: IndexMap<String, Value> = serde_json::from_slice(event).ok()?;
    if event.get("t")?.as_u64()? != ROW_EVENT {
        return Some(CdcKey::Broadcast);
    }
    let text = |name: &str| Some(event.get(name)?.as_str()?.to_owned());
    let (database, table) = (text("scm")?, text("tbl"));
    Some(CdcKey::Row(ChangedRow { client: "ticdc", database, table, primary_key: None }))
}
