//! Drop-in partitioners: one client's partitioner inside another client.

use crate::{
    Assigner, Error, Keyed, NullKey, PARTITIONERS, PartitionCount, Partitioner, Placement, Rule,
};

/// What a drop-in partitioner does with records to which its partitioner assigns no partition.
///
/// The user can choose freely: the partitions of these records do not affect those of keyed
/// records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Unassigned {
    /// The client chooses the partition in its own way.
    #[default]
    Client,
    /// One partition after the other, separately for each topic.
    RoundRobin,
    /// One partition for [`STICKY_LINGER_MS`](crate::assign::STICKY_LINGER_MS), separately for each
    /// topic. If the client reports when a batch is full, the partition changes then instead.
    Sticky,
    /// They get no partition: the error `unassigned` is returned.
    Error,
}

impl Unassigned {
    /// Every choice, the default first.
    pub const ALL: [Self; 4] = [Self::Client, Self::RoundRobin, Self::Sticky, Self::Error];

    /// Finds a choice by its name.
    ///
    /// # Errors
    ///
    /// `unknown_unassigned`.
    ///
    /// ```
    /// use copartition::Unassigned;
    ///
    /// assert_eq!(Unassigned::named("round_robin")?, Unassigned::RoundRobin);
    /// let error = Unassigned::named("random").unwrap_err();
    /// let wanted = "unassigned must be client, round_robin, sticky or error, got \"random\"";
    /// assert_eq!(error.to_string(), wanted);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn named(name: &str) -> Result<Self, Error> {
        let found = Self::ALL.into_iter().find(|unassigned| unassigned.name() == name);
        found.ok_or_else(|| Error::unknown_unassigned(name))
    }

    /// Returns the choice's name, such as `round_robin`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Client => "client",
            Self::RoundRobin => "round_robin",
            Self::Sticky => "sticky",
            Self::Error => "error",
        }
    }
}

/// A partitioner for use in a client that calls it for each record.
///
/// It has no state: unassigned records get their partition from the client, or from
/// [`UnassignedTopics`](crate::assign::UnassignedTopics).
///
/// ```
/// use copartition::{DropIn, PartitionCount};
///
/// let n = PartitionCount::try_from(6)?;
/// let java = DropIn::named("java", "client")?;
/// assert_eq!(java.partition(Some(b"user-3"), n)?, Some(5));
/// assert_eq!(java.partition(None, n)?, None);
///
/// let strict = DropIn::named("java", "error")?;
/// assert_eq!(
///     strict.partition(None, n).unwrap_err().to_string(),
/// "java assigns no partition to a record without a key, and unassigned=error forbids that"
/// );
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct DropIn {
    partitioner: &'static Partitioner,
    unassigned: Unassigned,
}

impl DropIn {
    /// Combines a partitioner and a choice.
    ///
    /// A partitioner that ignores keys and is a round robin or sticky keeps that order, unless the
    /// choice is another one than [`Unassigned::Client`].
    ///
    /// ```
    /// use copartition::{DropIn, Unassigned};
    ///
    /// assert_eq!(DropIn::named("java:round_robin", "client")?.unassigned(), Unassigned::RoundRobin);
    /// assert_eq!(DropIn::named("java:uniform_sticky", "client")?.unassigned(), Unassigned::Sticky);
    /// assert_eq!(DropIn::named("kafkajs", "client")?.unassigned(), Unassigned::Client);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub const fn new(partitioner: &'static Partitioner, unassigned: Unassigned) -> Self {
        let unassigned = match (partitioner.keyed(), unassigned) {
            (Keyed::Ignored(Assigner::RoundRobin), Unassigned::Client) => Unassigned::RoundRobin,
            (Keyed::Ignored(Assigner::Sticky), Unassigned::Client) => Unassigned::Sticky,
            _ => unassigned,
        };
        Self { partitioner, unassigned }
    }

    /// Finds both by their names.
    ///
    /// # Errors
    ///
    /// `unknown_partitioner` and `unknown_unassigned`.
    pub fn named(partitioner: &str, unassigned: &str) -> Result<Self, Error> {
        Ok(Self::new(Partitioner::named(partitioner)?, Unassigned::named(unassigned)?))
    }

    /// Returns the partitioner.
    pub const fn partitioner(&self) -> &'static Partitioner {
        self.partitioner
    }

    /// Returns what it does with unassigned records.
    pub const fn unassigned(&self) -> Unassigned {
        self.unassigned
    }

    /// Returns whether the client itself places every record without a key: then the partitioner
    /// need not be called for it.
    ///
    /// ```
    /// use copartition::DropIn;
    ///
    /// assert!(DropIn::named("librdkafka:murmur2_random", "client")?.leaves_null_key());
    /// assert!(!DropIn::named("librdkafka:murmur2_random", "sticky")?.leaves_null_key());
    /// assert!(!DropIn::named("librdkafka:murmur2", "client")?.leaves_null_key());
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub const fn leaves_null_key(&self) -> bool {
        let unassigned = matches!(self.partitioner.null_key(), NullKey::Unassigned(_));
        unassigned && matches!(self.unassigned, Unassigned::Client)
    }

    /// Returns the value of librdkafka's setting `partitioner` that does the same for every key,
    /// also for an empty and a null key. A client on librdkafka then needs no callback.
    ///
    /// ```
    /// use copartition::DropIn;
    ///
    /// assert_eq!(DropIn::named("java", "client")?.librdkafka_setting(), Some("murmur2_random"));
    /// assert_eq!(DropIn::named("java", "round_robin")?.librdkafka_setting(), None);
    /// assert_eq!(DropIn::named("kafkajs@1", "client")?.librdkafka_setting(), None);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn librdkafka_setting(&self) -> Option<&'static str> {
        let n = PartitionCount::new(PartitionCount::MAX)?;
        let behaviour = |of: &Partitioner| {
            let keys: [Option<&[u8]>; 3] = [None, Some(b""), Some(b"key")];
            (of.rule().map(Rule::name), keys.map(|key| of.place(key, n)))
        };
        let wanted = behaviour(self.partitioner);
        if self.unassigned != Unassigned::Client && wanted.1.contains(&Placement::Unassigned) {
            return None;
        }
        PARTITIONERS.iter().find_map(|own| {
            own.name().strip_prefix("librdkafka:").filter(|_| behaviour(own) == wanted)
        })
    }

    /// Returns the record's partition, or `None` when it is unassigned.
    ///
    /// # Errors
    ///
    /// `refused`, where the partitioner's own client refuses the key, and `unassigned`.
    #[inline]
    pub fn partition(&self, key: Option<&[u8]>, n: PartitionCount) -> Result<Option<u32>, Error> {
        match self.partitioner.partition(key, n) {
            Ok(None) => self.handle_unassigned(key),
            placed => placed,
        }
    }

    /// Returns a number whose remainder by any partition count is the record's partition, for
    /// clients that compute the remainder themselves; `None` if the record is unassigned.
    ///
    /// # Errors
    ///
    /// As [`partition`](Self::partition), and `no_hash` if the rule uses a digest of more than 32
    /// bits.
    ///
    /// ```
    /// use copartition::{DropIn, PartitionCount};
    ///
    /// let sarama = DropIn::named("sarama:hash", "client")?;
    /// let number = sarama.dividend(Some(b"user-3"))?.unwrap();
    /// for n in [1, 6, 7, 12, i32::MAX] {
    ///     let n = PartitionCount::try_from(n)?;
    ///     assert_eq!(sarama.partition(Some(b"user-3"), n)?, Some(number % n.get()));
    /// }
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub fn dividend(&self, key: Option<&[u8]>) -> Result<Option<u32>, Error> {
        match self.partitioner.dividend(key) {
            Ok(None) => self.handle_unassigned(key),
            placed => placed,
        }
    }

    #[cold]
    fn handle_unassigned(&self, key: Option<&[u8]>) -> Result<Option<u32>, Error> {
        if self.unassigned != Unassigned::Error {
            return Ok(None);
        }
        let what = match key {
            None => "a record without a key",
            Some([]) => "an empty key",
            Some(_) if self.partitioner.rule().is_some() => "a key whose part is empty",
            Some(_) => "any key",
        };
        Err(Error::unassigned(self.partitioner.name(), what))
    }
}
