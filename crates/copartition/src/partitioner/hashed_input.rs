//! [`HashedInput`], which records what a client hashes to choose a partition.
//!
//! Most clients hash the record's key, but some tools hash other data, such as a table's name.

/// The data that a client hashes to choose a partition.
///
/// [`Partitioner::place`](crate::Partitioner::place) always hashes the bytes that it is given. If
/// the input is not the key, pass that input instead, as UTF-8 text. The policies for empty and
/// null keys then apply to that input.
///
/// ```
/// use copartition::{HashedInput, PartitionCount, Partitioner};
///
/// let maxwell = Partitioner::named("maxwell")?;
/// assert_eq!(maxwell.hashed_input(), HashedInput::Database);
/// assert_eq!(maxwell.input_setting(), Some("producer_partition_by"));
/// assert_eq!(maxwell.partition(Some(b"shop"), PartitionCount::try_from(20)?)?, Some(2));
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HashedInput {
    /// The record's key. A partitioner that ignores keys has this input too.
    Key,
    /// The record's key, without the five bytes of a schema id if it has one.
    KeyWithoutSchemaId,
    /// A separate partition key, which the program passes in addition to the record's key.
    PartitionKey,
    /// The database's name.
    Database,
    /// The table's name.
    Table,
    /// The names of the database and of the table.
    DatabaseAndTable,
    /// The values of the row's primary key.
    PrimaryKey,
    /// The values of chosen columns.
    Columns,
    /// The database's name, then the values of chosen columns.
    DatabaseAndColumns,
    /// The names of the database and of the table, then the name and the value of each chosen
    /// column.
    TableAndColumns,
    /// The values of chosen fields of the event.
    Fields,
    /// A number that identifies the row's transaction, such as its id.
    Transaction,
    /// The result of the user's own expression.
    Expression,
}

impl HashedInput {
    /// Returns the input's name, the same in every language, such as `database`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Key => "key",
            Self::KeyWithoutSchemaId => "key_without_schema_id",
            Self::PartitionKey => "partition_key",
            Self::Database => "database",
            Self::Table => "table",
            Self::DatabaseAndTable => "database_and_table",
            Self::PrimaryKey => "primary_key",
            Self::Columns => "columns",
            Self::DatabaseAndColumns => "database_and_columns",
            Self::TableAndColumns => "table_and_columns",
            Self::Fields => "fields",
            Self::Transaction => "transaction",
            Self::Expression => "expression",
        }
    }

    /// Returns whether two clients with these inputs can hash the same bytes of a record.
    pub fn can_equal(self, other: Self) -> bool {
        // `Fields` does not count as the key, because users select fields to hash something else.
        let is_key = |input: Self| input != Self::Fields && input.can_be_the_key();
        self == other || (is_key(self) && is_key(other))
    }

    /// Returns whether a program can use the record's key as this input.
    pub const fn can_be_the_key(self) -> bool {
        matches!(self, Self::Key | Self::KeyWithoutSchemaId | Self::PartitionKey | Self::Fields)
    }
}
