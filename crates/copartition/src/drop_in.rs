//! Drop-in partitioners, which run one client's partitioner inside another client.
//!
//! For example, a librdkafka producer can install the drop-in for `java` to send each key to the
//! same partition as a Java producer. This module has the client-independent part. The bindings
//! connect it to each client's partitioner callback.

#[cfg(doc)]
use crate::ErrorId;
use crate::{
    Assigner, Error, Keyed, NullKey, PARTITIONERS, PartitionCount, Partitioner, Placement, Rule,
};

/// What a drop-in partitioner does with unassigned records, whose key does not determine a
/// partition (see [`Placement::Unassigned`]).
///
/// Any choice is safe, because it does not affect the partitions of other records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Unassigned {
    /// The client chooses the partition in its own way.
    #[default]
    Client,
    /// Records go to one partition after another, separately for each topic.
    RoundRobin,
    /// Records stay on one partition for [`STICKY_LINGER_MS`](crate::assign::STICKY_LINGER_MS),
    /// separately for each topic. If the client reports full batches, the partition changes with
    /// each full batch instead.
    Sticky,
    /// The record is rejected with the error `unassigned`.
    Error,
}

impl Unassigned {
    /// Every choice, the default first.
    pub const ALL: [Self; 4] = [Self::Client, Self::RoundRobin, Self::Sticky, Self::Error];

    /// Finds a choice by its name.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::UnknownUnassigned`] if no choice has this name.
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

/// A partitioner, plus a choice for unassigned records, for use in a client's per-record
/// partitioner callback.
///
/// A `DropIn` is stateless. Unassigned records get their partition from the client or from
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
///     "java assigns no partition to a record without a key, and unassigned=error forbids that"
/// );
/// # Ok::<(), copartition::Error>(())
/// ```
#[derive(Clone, Copy, Debug)]
pub struct DropIn {
    partitioner: &'static Partitioner,
    unassigned: Unassigned,
}

impl DropIn {
    /// Creates a drop-in from a partitioner and a choice for unassigned records.
    ///
    /// If the partitioner ignores keys and is itself round-robin or sticky, [`Unassigned::Client`]
    /// is replaced by the matching choice, so that the partitioner keeps its behaviour.
    ///
    /// ```
    /// use copartition::{DropIn, Unassigned};
    ///
    /// let round_robin = DropIn::named("java:round_robin", "client")?;
    /// assert_eq!(round_robin.unassigned(), Unassigned::RoundRobin);
    /// let sticky = DropIn::named("java:uniform_sticky", "client")?;
    /// assert_eq!(sticky.unassigned(), Unassigned::Sticky);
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

    /// Creates a drop-in from the names of a partitioner and of an [`Unassigned`] choice.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::UnknownPartitioner`] or [`ErrorId::UnknownUnassigned`] if a name is
    /// not known, and like [`Partitioner::check_hashes_key`].
    pub fn named(partitioner: &str, unassigned: &str) -> Result<Self, Error> {
        let partitioner = Partitioner::named(partitioner)?;
        partitioner.check_hashes_key()?;
        Ok(Self::new(partitioner, Unassigned::named(unassigned)?))
    }

    /// Returns the partitioner.
    pub const fn partitioner(&self) -> &'static Partitioner {
        self.partitioner
    }

    /// Returns what the drop-in does with unassigned records.
    pub const fn unassigned(&self) -> Unassigned {
        self.unassigned
    }

    /// Returns whether every record with a null key is left to the client, in which case the client
    /// does not need to call the drop-in for such records.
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
        let is_unassigned = matches!(self.partitioner.null_key(), NullKey::Unassigned(_));
        is_unassigned && matches!(self.unassigned, Unassigned::Client)
    }

    /// Returns the value of librdkafka's `partitioner` setting that behaves like this drop-in for
    /// every key, including empty and null keys. If there is such a value, a client based on
    /// librdkafka needs no callback.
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
        // Two partitioners are equivalent if they have the same rule and agree on a null, an empty
        // and a non-empty key. With the largest partition count, two different policies are
        // unlikely to give the same partition by chance.
        let n = PartitionCount::new(PartitionCount::MAX)?;
        let probe_keys: [Option<&[u8]>; 3] = [None, Some(b""), Some(b"key")];
        let place_probes =
            |partitioner: &Partitioner| probe_keys.map(|key| partitioner.place(key, n));
        let rule_name = self.partitioner.rule().map(Rule::name);
        let placements = place_probes(self.partitioner);

        // With a built-in partitioner, librdkafka always places unassigned records itself.
        if self.unassigned != Unassigned::Client && placements.contains(&Placement::Unassigned) {
            return None;
        }

        for candidate in PARTITIONERS {
            if let Some(setting) = candidate.name().strip_prefix("librdkafka:")
                && candidate.rule().map(Rule::name) == rule_name
                && place_probes(candidate) == placements
            {
                return Some(setting);
            }
        }
        None
    }

    /// Returns the record's partition, or `None` when it is unassigned.
    ///
    /// # Errors
    ///
    /// Fails with [`ErrorId::Refused`] if the partitioner's original client refuses the key, and
    /// [`ErrorId::Unassigned`] if the record is unassigned and the choice is [`Unassigned::Error`].
    #[inline]
    pub fn partition(&self, key: Option<&[u8]>, n: PartitionCount) -> Result<Option<u32>, Error> {
        match self.partitioner.partition(key, n) {
            Ok(None) => self.handle_unassigned(key),
            result => result,
        }
    }

    /// Returns a number `d` such that the record's partition is `d % n` for every partition count
    /// `n`, or `None` if the record is unassigned. This is for clients that compute the remainder
    /// themselves.
    ///
    /// # Errors
    ///
    /// Fails like [`partition`](Self::partition), and with [`ErrorId::NoHash`] if the rule has no
    /// 32-bit hash.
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
            result => result,
        }
    }

    /// Returns the result for an unassigned record: an error if the choice is
    /// [`Unassigned::Error`], and otherwise `Ok(None)`.
    #[cold]
    fn handle_unassigned(&self, key: Option<&[u8]>) -> Result<Option<u32>, Error> {
        if self.unassigned != Unassigned::Error {
            return Ok(None);
        }
        let key_description = match key {
            None => "a record without a key",
            Some([]) => "an empty key",
            // A rule leaves a non-empty key unassigned only if it hashes a `KeyPart` that is empty.
            Some(_) if self.partitioner.rule().is_some() => "a key whose part is empty",
            Some(_) => "any key",
        };
        Err(Error::unassigned(self.partitioner.name(), key_description))
    }
}
