//! [`HashedInput`], which records what a client hashes to choose a partition.
//!
//! Most clients hash the record's key. Tools that stream database changes or log events often hash
//! other data, such as the name of the table in which a row changed. Two clients with the same hash
//! function then still disagree, and the key alone does not determine the partition.

/// The data that a client hashes to choose a partition.
///
/// The variants form three groups, which [`can_be_the_key`](Self::can_be_the_key) and
/// [`can_equal`](Self::can_equal) distinguish:
///
/// - The key itself, or a value for which programs usually pass the key: `Key`,
///   `KeyWithoutSchemaId` and `PartitionKey`.
/// - Data that a user could set up to equal the key, but usually selects in order to hash something
///   else: `Fields`.
/// - Data that the tool takes or computes from its source, regardless of how the record's key is
///   serialized: all other variants.
///
/// A partitioner for which a program [cannot pass the key](Self::can_be_the_whole_key) refuses every
/// key. Pass the input to its [`Rule`](crate::Rule) instead, as UTF-8 text.
///
/// ```
/// use copartition::{HashedInput, PartitionCount, Partitioner};
///
/// let maxwell = Partitioner::named("maxwell")?;
/// assert_eq!(maxwell.hashed_input(), HashedInput::Database);
/// assert_eq!(maxwell.input_setting(), Some("producer_partition_by"));
///
/// let n = PartitionCount::try_from(20)?;
/// assert!(maxwell.partition(Some(b"shop"), n).is_err());
/// assert_eq!(maxwell.rule().unwrap().partition(b"shop", n), 2);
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
    /// column, as in TiCDC. Despite the variant's name, the database is included.
    TableAndColumns,
    /// The values of chosen fields of a log or change event, as in Beats and Debezium.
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

    /// Describes the input for messages, as in `the table's name`.
    pub const fn description(self) -> &'static str {
        match self {
            Self::Key => "the key",
            Self::KeyWithoutSchemaId => "the key without its schema id",
            Self::PartitionKey => "the partition key",
            Self::Database => "the database's name",
            Self::Table => "the table's name",
            Self::DatabaseAndTable => "the database and table names",
            Self::PrimaryKey => "the primary key's values",
            Self::Columns => "chosen columns",
            Self::DatabaseAndColumns => "the database's name and chosen columns",
            Self::TableAndColumns => "database, table, and the names and values of columns",
            Self::Fields => "chosen fields",
            Self::Transaction => "the transaction's number",
            Self::Expression => "the result of an expression",
        }
    }

    /// Returns whether two clients with these inputs are expected to hash the same bytes of a
    /// record. If so, the same rule gives them the same partitions.
    /// [`MatchingSetting`](crate::MatchingSetting) recommends a setting only if this is true.
    ///
    /// It is true for equal inputs, and for any two of `Key`, `KeyWithoutSchemaId` and
    /// `PartitionKey`. It is false for `Fields` and `Key`, although `Fields` [can be the
    /// key](Self::can_be_the_key): users select fields to hash something other than the key, so a
    /// match must not be assumed.
    pub fn can_equal(self, other: Self) -> bool {
        let is_usually_the_key = |input: Self| input != Self::Fields && input.can_be_the_key();
        self == other || (is_usually_the_key(self) && is_usually_the_key(other))
    }

    /// Returns whether a program can make this input equal to the record's key, for example by
    /// passing the key as the partition key, or by selecting the field that holds the key.
    ///
    /// Callers that have only a record's key use this to decide whether hashing the key can
    /// reproduce the client's partition.
    pub const fn can_be_the_key(self) -> bool {
        matches!(self, Self::KeyWithoutSchemaId) || self.can_be_the_whole_key()
    }

    /// Like [`can_be_the_key`](Self::can_be_the_key), but false if the client first removes a part
    /// of the key.
    pub const fn can_be_the_whole_key(self) -> bool {
        matches!(self, Self::Key | Self::PartitionKey | Self::Fields)
    }
}
