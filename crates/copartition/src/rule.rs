//! Rules, the functions that map a key's bytes and a partition count to a partition.
//!
//! Most rules are a 32-bit [hash](crate::hash) followed by a [`Reduction`], which handles the sign
//! and takes the remainder. A rule knows nothing about null keys: a
//! [`Partitioner`](crate::Partitioner) adds that.

use crate::hash::*;
use crate::java::java_partition;
use crate::{KeyPart, PartitionCount};

/// How a 32-bit hash `h` is reduced to one of `n` partitions. In the formulas, `i32(h)` is the same
/// 32 bits read as a signed integer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Reduction {
    /// `(h & 0x7fffffff) % n`: Java's `toPositive`, and most murmur2 clients.
    Mask,
    /// `h % n`, unsigned: librdkafka's CRC-32, platformatic.
    Unsigned,
    /// `|i32(h) % n|`: Sarama's default. This equals `|i32(h)| % n`, provided that the absolute
    /// value of `i32::MIN` is 2^31 and does not overflow.
    Abs,
    /// `|i32(h)| % n`, except that `i32::MIN` gives 0: Java's `Utils.abs`, which brokers use for
    /// their internal topics.
    JavaAbs,
}

impl Reduction {
    /// Returns the partition of `hash`, in `0 .. n`.
    ///
    /// ```
    /// use copartition::{PartitionCount, Reduction};
    ///
    /// let n = PartitionCount::try_from(12)?;
    /// let min = 0x8000_0000; // i32::MIN, the edge case of the absolute value
    /// assert_eq!(Reduction::Mask.partition(min, n), 0);
    /// assert_eq!(Reduction::Unsigned.partition(min, n), 8);
    /// assert_eq!(Reduction::Abs.partition(min, n), 8);
    /// assert_eq!(Reduction::JavaAbs.partition(min, n), 0);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub const fn partition(self, hash: u32, n: PartitionCount) -> u32 {
        self.dividend(hash) % n.get()
    }

    /// Returns the number `d` such that the partition of `hash` is `d % n`.
    #[inline]
    pub const fn dividend(self, hash: u32) -> u32 {
        match self {
            Self::Mask => hash & 0x7fff_ffff,
            Self::Unsigned => hash,
            Self::Abs => hash.cast_signed().unsigned_abs(),
            // The mask changes only 2^31, the absolute value of `i32::MIN`, which becomes 0.
            Self::JavaAbs => hash.cast_signed().unsigned_abs() & 0x7fff_ffff,
        }
    }

    /// Returns whether the two reductions give the same partition for every hash with `n`
    /// partitions.
    ///
    /// The dividends of `Mask` and `Unsigned` differ by 0 or 2^31, as do those of `Abs` and
    /// `JavaAbs`, so these pairs agree if `n` is a power of two. The other pairs differ by a
    /// negation, which preserves only parity, so they agree only if `n` is at most 2.
    pub const fn agrees_with(self, other: Self, n: PartitionCount) -> bool {
        use Reduction::{Abs, JavaAbs, Mask, Unsigned};
        match (self, other) {
            (Mask, Mask) | (Unsigned, Unsigned) | (Abs, Abs) | (JavaAbs, JavaAbs) => true,
            (Mask, Unsigned) | (Unsigned, Mask) | (Abs, JavaAbs) | (JavaAbs, Abs) => {
                n.get().is_power_of_two()
            }
            _ => n.get() <= 2,
        }
    }

    /// Returns the reduction's name: `mask`, `unsigned`, `abs` or `java-abs`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Mask => "mask",
            Self::Unsigned => "unsigned",
            Self::Abs => "abs",
            Self::JavaAbs => "java-abs",
        }
    }
}

/// A named pure function from a key's bytes and a partition count to a partition.
#[derive(Debug)]
pub struct Rule {
    name: &'static str,
    /// The whole rule as one function, not including `key_part`.
    partition: fn(&[u8], PartitionCount) -> u32,
    /// The rule's two steps, or `None` if it is not a 32-bit hash followed by a [`Reduction`].
    steps: Option<RuleSteps>,
    /// The part of the key to hash, or `None` for the whole key.
    key_part: Option<KeyPart>,
}

/// The 32-bit hash and the reduction that make up a [`Rule`].
#[derive(Clone, Copy, Debug)]
struct RuleSteps {
    /// The name of the function `hash`, which identifies it in comparisons and to SIMD kernels.
    hash_name: &'static str,
    hash: fn(&[u8]) -> u32,
    reduction: Reduction,
}

impl Rule {
    /// Returns the partition of `key`, in `0 .. n`. An empty key is hashed like any other.
    ///
    /// ```
    /// use copartition::{PartitionCount, Rule};
    ///
    /// let n = PartitionCount::try_from(6)?;
    /// assert_eq!(Rule::named("murmur2").unwrap().partition(b"user-3", n), 5);
    /// assert_eq!(Rule::named("crc32").unwrap().partition(b"user-3", n), 0);
    /// # Ok::<(), copartition::Error>(())
    /// ```
    #[inline]
    pub fn partition(&self, key: &[u8], n: PartitionCount) -> u32 {
        if self.key_part.is_some() {
            return self.partition_of_part(key, n);
        }
        (self.partition)(key, n)
    }

    /// Returns the partition for a rule with a key part. It is never inlined, so that
    /// [`partition`](Self::partition) stays one test and one jump for all other rules.
    #[inline(never)]
    fn partition_of_part(&self, key: &[u8], n: PartitionCount) -> u32 {
        (self.partition)(self.hashed_bytes(key), n)
    }

    /// Returns the part of a key that the rule hashes; `None` if it hashes the whole key.
    pub const fn key_part(&self) -> Option<KeyPart> {
        self.key_part
    }

    /// Returns the bytes of `key` that the rule hashes: its key part, or else the whole key.
    #[inline]
    pub(crate) fn hashed_bytes<'a>(&self, key: &'a [u8]) -> &'a [u8] {
        self.key_part.map_or(key, |part| part.of(key))
    }

    /// Returns a copy of this rule, named `name`, that hashes only `part` of each key.
    pub(crate) const fn with_key_part(&self, name: &'static str, part: KeyPart) -> Self {
        Self { name, key_part: Some(part), ..*self }
    }

    /// Returns the 32-bit hash of `key`, or `None` if the rule is not a 32-bit hash followed by a
    /// [`Reduction`], for example because it uses a wider digest.
    #[inline]
    pub fn hash(&self, key: &[u8]) -> Option<u32> {
        let steps = self.steps?;
        Some((steps.hash)(self.hashed_bytes(key)))
    }

    /// Returns the number `d` such that the partition of `key` is `d % n`, or `None` if the rule
    /// has no 32-bit [`hash`](Self::hash).
    #[inline]
    pub fn dividend(&self, key: &[u8]) -> Option<u32> {
        let steps = self.steps?;
        let hash = (steps.hash)(self.hashed_bytes(key));
        Some(steps.reduction.dividend(hash))
    }

    /// Returns the rule's name, such as `murmur2-unsigned`.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Returns how the hash is reduced to a partition, or `None` if the rule has no 32-bit
    /// [`hash`](Self::hash).
    pub const fn reduction(&self) -> Option<Reduction> {
        match self.steps {
            Some(steps) => Some(steps.reduction),
            None => None,
        }
    }

    /// Returns whether the two rules put **every** key on the same partition of `n`: they need the
    /// same hash, and reductions that agree for `n`. With one partition all rules agree.
    ///
    /// ```
    /// use copartition::{PartitionCount, Rule};
    ///
    /// let java = Rule::named("murmur2").unwrap();
    /// let platformatic = Rule::named("murmur2-unsigned").unwrap();
    /// assert!(java.agrees_with(platformatic, PartitionCount::try_from(16)?));
    /// assert!(!java.agrees_with(platformatic, PartitionCount::try_from(24)?));
    /// # Ok::<(), copartition::Error>(())
    /// ```
    pub fn agrees_with(&self, other: &Self, n: PartitionCount) -> bool {
        if self.name == other.name || n.get() == 1 {
            return true;
        }
        let (Some(steps), Some(other_steps)) = (self.steps, other.steps) else { return false };
        steps.hash_name == other_steps.hash_name
            && self.key_part == other.key_part
            && steps.reduction.agrees_with(other_steps.reduction, n)
    }

    /// Returns the byte that must separate the values, a tab, if the rule hashes several values
    /// individually. Returns `None` for all other rules, which take several values concatenated.
    ///
    /// ```
    /// use copartition::Rule;
    ///
    /// assert_eq!(Rule::named("crc32-xor").unwrap().separator(), Some(b'\t'));
    /// assert_eq!(Rule::named("crc32").unwrap().separator(), None);
    /// ```
    pub fn separator(&self) -> Option<u8> {
        [JAVA_STRING_XOR.name, CRC32_XOR.name].contains(&self.name).then_some(PART_SEPARATOR)
    }

    /// Returns the name of the hash function in [`crate::hash`], or `None` if the rule has no
    /// 32-bit hash.
    pub(crate) const fn hash_name(&self) -> Option<&'static str> {
        match self.steps {
            Some(steps) => Some(steps.hash_name),
            None => None,
        }
    }

    /// Finds a rule by its name.
    pub fn named(name: &str) -> Option<&'static Self> {
        RULES.iter().copied().find(|rule| rule.name == name)
    }
}

/// Builds a [`Rule`] from a name, a 32-bit hash function and a [`Reduction`] variant.
///
/// Each pair is compiled into one function, so that a call is a single jump. Matching on two enums
/// for each key would take as long as hashing a short key.
macro_rules! hash_rule {
    ($name:literal, $hash:ident, $reduction:ident) => {
        Rule {
            name: $name,
            partition: |key, n| Reduction::$reduction.partition($hash(key), n),
            steps: Some(RuleSteps {
                hash_name: stringify!($hash),
                hash: $hash,
                reduction: Reduction::$reduction,
            }),
            key_part: None,
        }
    };
}

// Each rule's comment names the clients that use it. A "port" is a hand-written reimplementation.

/// Java, and every client that is compatible with Java.
pub(crate) static MURMUR2: Rule =
    Rule { partition: java_partition, ..hash_rule!("murmur2", murmur2, Mask) };
/// Platformatic's default: differs from Java for hashes above 2^31 unless n is a power of two.
pub(crate) static MURMUR2_UNSIGNED: Rule = hash_rule!("murmur2-unsigned", murmur2, Unsigned);
/// A port with the absolute value instead of the mask.
pub(crate) static MURMUR2_ABS: Rule = hash_rule!("murmur2-abs", murmur2, Abs);
/// A port without Kafka's seed.
pub(crate) static MURMUR2_SEED0: Rule = hash_rule!("murmur2-seed0", murmur2_seed0, Mask);
/// A port without the seed and without the mask.
pub(crate) static MURMUR2_SEED0_UNSIGNED: Rule =
    hash_rule!("murmur2-seed0-unsigned", murmur2_seed0, Unsigned);
/// ruby-kafka's murmur2.
pub(crate) static MURMUR2_SIGNED_TAIL: Rule =
    hash_rule!("murmur2-signed-tail", murmur2_signed_tail, Mask);
/// rdkafka-ruby's `partition_key` with murmur2, and ports that count characters.
pub(crate) static MURMUR2_CHARACTERS: Rule =
    hash_rule!("murmur2-characters", murmur2_of_characters, Mask);
/// Kafka Streams, for time-windowed keys.
pub(crate) static MURMUR2_WINDOWED: Rule = hash_rule!("murmur2-windowed", murmur2_windowed, Mask);
/// Kafka Streams, for session-windowed keys.
pub(crate) static MURMUR2_SESSION_WINDOWED: Rule =
    hash_rule!("murmur2-session-windowed", murmur2_session_windowed, Mask);
/// librdkafka's default.
pub(crate) static CRC32: Rule = hash_rule!("crc32", crc32, Unsigned);
/// Sarama's `NewCustomHashPartitioner` over CRC-32.
pub(crate) static CRC32_ABS: Rule = hash_rule!("crc32-abs", crc32, Abs);
/// Sarama's `WithAbsFirst` over CRC-32.
pub(crate) static CRC32_MASK: Rule = hash_rule!("crc32-mask", crc32, Mask);
/// rdkafka-ruby's `partition_key`.
pub(crate) static CRC32_CHARACTERS: Rule =
    hash_rule!("crc32-characters", crc32_of_characters, Unsigned);
/// no-kafka's HashCRC32Partitioner.
pub(crate) static CRC32_NO_KAFKA: Rule = hash_rule!("crc32-low-bytes-abs", no_kafka_crc32, Abs);
/// Sarama's default.
pub(crate) static FNV1A_ABS: Rule = hash_rule!("fnv1a-abs", fnv1a, Abs);
/// Sarama's "reference" partitioner.
pub(crate) static FNV1A_MASK: Rule = hash_rule!("fnv1a-mask", fnv1a, Mask);
/// franz-go's SaramaHasher, and kafka-go before 0.3.1.
pub(crate) static FNV1A_UNSIGNED: Rule = hash_rule!("fnv1a-unsigned", fnv1a, Unsigned);
/// kafkajs before 2.0.0.
pub(crate) static KAFKAJS_LEGACY: Rule = hash_rule!("kafkajs-legacy", kafkajs_legacy, Mask);
/// Maxwell, and Canal by table: `String.hashCode`.
pub(crate) static JAVA_STRING_ABS: Rule = hash_rule!("java-string-abs", java_string_of_bytes, Abs);
/// Debezium's PartitionRouting over one text field.
pub(crate) static DEBEZIUM_STRING: Rule =
    hash_rule!("java-string-debezium", debezium_string, Unsigned);
/// Debezium's PartitionRouting with `partition.hash.function=murmur`.
pub(crate) static DEBEZIUM_MURMUR: Rule = hash_rule!("murmur3-debezium", debezium_murmur, Unsigned);
/// The old Scala producer for text keys, Spring Cloud Stream before 5.1, and the choice of a group
/// coordinator.
pub(crate) static JAVA_STRING_JAVA_ABS: Rule =
    hash_rule!("java-string-java-abs", java_string_of_bytes, JavaAbs);
/// The old Scala producer's ByteArrayPartitioner.
pub(crate) static JAVA_BYTES_JAVA_ABS: Rule =
    hash_rule!("java-bytes-java-abs", java_bytes, JavaAbs);
/// kafka-node's keyed partitioner.
pub(crate) static KAFKA_NODE: Rule = hash_rule!("kafka-node-string", kafka_node, Unsigned);
/// Maxwell with murmur3.
pub(crate) static MURMUR3_ABS: Rule = hash_rule!("murmur3-maxwell-abs", murmur3_maxwell, Abs);
/// A port with murmur3 instead of murmur2.
pub(crate) static MURMUR3_MASK: Rule = hash_rule!("murmur3-mask", murmur3_seed0, Mask);
/// sinek, and a port with murmur3 and without the mask.
pub(crate) static MURMUR3_UNSIGNED: Rule = hash_rule!("murmur3-unsigned", murmur3_seed0, Unsigned);
/// brod and EMQX: `erlang:phash2(Key) rem N` for a binary.
pub(crate) static PHASH2: Rule = hash_rule!("phash2", phash2, Unsigned);
/// Sequin: `erlang:phash2(Key, N)` for a binary.
pub(crate) static PHASH2_32: Rule = hash_rule!("phash2-32", phash2_32, Unsigned);
/// kafka-rust before 0.6.0.
pub(crate) static SIPHASH: Rule = hash_rule!("siphash", siphash, Unsigned);
/// Azure Event Hubs, for the partition key of its own clients.
pub(crate) static LOOKUP3: Rule = hash_rule!("lookup3-16-abs", lookup3_16, Abs);
/// The buffered mode of Event Hubs' Python client. No [`Reduction`] matches Python's `%`.
pub(crate) static LOOKUP3_PYTHON: Rule = custom_rule("lookup3-16-python", lookup3_python_modulo);
/// Materialize's sinks.
pub(crate) static SEAHASH: Rule = custom_rule("seahash", seahash_modulo);
/// Canal, over a database and the values of columns.
pub(crate) static JAVA_STRING_XOR: Rule = hash_rule!("java-string-xor-abs", java_string_xor, Abs);
/// TiCDC, over a table and perhaps its columns.
pub(crate) static CRC32_XOR: Rule = hash_rule!("crc32-xor", crc32_xor, Unsigned);
/// kafka-rust.
#[cfg(feature = "digests")]
pub(crate) static XXHASH32: Rule = hash_rule!("xxhash32", xxhash32, Unsigned);
/// kaffe.
#[cfg(feature = "digests")]
pub(crate) static MD5_SUM: Rule = hash_rule!("md5-sum", md5_sum, Unsigned);
/// Written by hand: the first eight hexadecimal digits of MD5.
#[cfg(feature = "digests")]
pub(crate) static MD5_PREFIX: Rule = hash_rule!("md5-prefix", md5_prefix, Unsigned);
/// Written by hand: the first eight hexadecimal digits of SHA-1.
#[cfg(feature = "digests")]
pub(crate) static SHA1_PREFIX: Rule = hash_rule!("sha1-prefix", sha1_prefix, Unsigned);
/// Python 2's `hash`, 64 bits wide: kafka-python before 1.0.0.
pub(crate) static PYTHON2: Rule = custom_rule("python2", python2_modulo);
/// Written by hand: MD5 as one number.
#[cfg(feature = "digests")]
pub(crate) static MD5: Rule = custom_rule("md5", md5_modulo);
/// pykafka: SHA-1 as one number.
#[cfg(feature = "digests")]
pub(crate) static SHA1: Rule = custom_rule("sha1", sha1_modulo);

/// Builds a rule that is not a 32-bit hash followed by a [`Reduction`], usually because its digest
/// is wider than 32 bits.
const fn custom_rule(name: &'static str, partition: fn(&[u8], PartitionCount) -> u32) -> Rule {
    Rule { name, partition, steps: None, key_part: None }
}

/// All rules. To add one, define a static above and list it here.
pub static RULES: &[&Rule] = &[
    &MURMUR2,
    &MURMUR2_UNSIGNED,
    &MURMUR2_ABS,
    &MURMUR2_SEED0,
    &MURMUR2_SEED0_UNSIGNED,
    &MURMUR2_SIGNED_TAIL,
    &MURMUR2_CHARACTERS,
    &MURMUR2_WINDOWED,
    &MURMUR2_SESSION_WINDOWED,
    &CRC32,
    &CRC32_ABS,
    &CRC32_MASK,
    &CRC32_CHARACTERS,
    &CRC32_NO_KAFKA,
    &FNV1A_ABS,
    &FNV1A_MASK,
    &FNV1A_UNSIGNED,
    &KAFKAJS_LEGACY,
    &JAVA_STRING_ABS,
    &DEBEZIUM_STRING,
    &DEBEZIUM_MURMUR,
    &JAVA_STRING_JAVA_ABS,
    &JAVA_BYTES_JAVA_ABS,
    &KAFKA_NODE,
    &MURMUR3_ABS,
    &MURMUR3_MASK,
    &MURMUR3_UNSIGNED,
    &PHASH2,
    &PHASH2_32,
    &SIPHASH,
    #[cfg(feature = "digests")]
    &XXHASH32,
    #[cfg(feature = "digests")]
    &MD5_SUM,
    #[cfg(feature = "digests")]
    &MD5_PREFIX,
    #[cfg(feature = "digests")]
    &SHA1_PREFIX,
    &PYTHON2,
    #[cfg(feature = "digests")]
    &MD5,
    #[cfg(feature = "digests")]
    &SHA1,
    &SEAHASH,
    &LOOKUP3,
    &LOOKUP3_PYTHON,
    &JAVA_STRING_XOR,
    &CRC32_XOR,
];
