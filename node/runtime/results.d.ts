// The results of topic analysis: an interface for each JSON document and each nested object,
// with field names in camelCase.
//
// Written by `cargo xtask generate`.

/** The outcome of testing whether keys are spread as a good hash would spread them. */
export type ChanceVerdict =
  | 'even'
  | 'uneven'
  | 'too_even'
  | 'too_few_keys'
  | 'not_by_key'

/**
 * Whether chance explains that some partitions have more keys than others.
 *
 * A hash spreads keys as if at random, so that the number of keys per partition varies by chance.
 * Pearson's chi-square test shows how much variation is usual. It counts keys, not records, and
 * only keys that decided the partition.
 */
export interface HashChance {
  /** The outcome of the test. */
  readonly verdict: ChanceVerdict;
  /**
   * The number of keys tested. Only keys on a single partition are tested, and only a sample if
   * there are very many.
   */
  readonly keys: number;
  /** Pearson's chi-square statistic; null if no test was made. */
  readonly chiSquare: number | null;
  /** The degrees of freedom: the partition count minus one. */
  readonly degreesOfFreedom: number;
  /**
   * The p-value: the probability that a good hash spreads this many keys at least as unevenly; null
   * if no test was made.
   */
  readonly p: number | null;
  /** The lower end of the range that holds every partition's key count with 95% probability. */
  readonly fewest: number;
  /** The upper end of the range that holds every partition's key count with 95% probability. */
  readonly most: number;
  /** The number of partitions that have a tested key. */
  readonly used: number;
  /**
   * How many partitions get a key on average when a good hash spreads this many keys, rounded to
   * two decimals.
   */
  readonly expectedUsed: number;
}

/** How concentrated the load is on a few keys, regardless of which partitions they are on. */
export interface KeyWeight {
  /**
   * The number of equally busy keys that would concentrate the load as much. It is the squared
   * number of keyed records, divided by the sum of each key's squared record count. It is an
   * estimate unless keys_exact is true.
   */
  readonly effectiveKeys: number;
  /**
   * The busiest key's share of all records, from 0 to 1; a lower bound unless keys_exact is true.
   */
  readonly heaviestShare: number;
  /**
   * The number of keys that each have more records than the average partition. Adding partitions
   * cannot fix that. It is a lower bound unless keys_exact is true.
   */
  readonly keysAboveEven: number;
  /**
   * The largest partition count at which the busiest key has no more records than the average
   * partition; a lower bound unless keys_exact is true.
   */
  readonly mostEvenPartitions: number;
}

/**
 * The partition with the most keyed records. Its excess is split into two factors: having more
 * keys, and having busier keys.
 */
export interface FullestPartition {
  /** The partition number. */
  readonly partition: number;
  /** The partition's keyed records divided by the mean per partition: by_keys times by_weight. */
  readonly timesMean: number;
  /** The partition's distinct keys divided by the mean per partition. */
  readonly byKeys: number;
  /** The partition's records per key divided by the topic's; above 1 if its keys are busier. */
  readonly byWeight: number;
}

/**
 * The placed records whose partition was not decided by a key: the key is null, or the partitioner
 * ignored it.
 */
export interface KeylessLoad {
  /** The number of such records. */
  readonly records: number;
  /** Their share of the placed records, from 0 to 1. */
  readonly share: number;
  /** The smallest number of such records on any partition. */
  readonly min: number;
  /** The largest number of such records on any partition. */
  readonly max: number;
}

/** A regular pattern in which partitions have records. */
export interface LoadPattern {
  /** The kind of pattern: one_partition or every_nth. */
  readonly name: string;
  /** The first partition that has records. */
  readonly first: number;
  /** The distance between partitions that have records, 2 or more; null for one_partition. */
  readonly step: number | null;
}

/** A property of a topic's keys that `spread` checks. */
export type KeyAspect =
  | 'cardinality'
  | 'evenness'
  | 'stability'
  | 'missing'
  | 'empty'
  | 'null_like'
  | 'encoding'

/** The outcome of checking one aspect of the keys. */
export type KeyState =
  | 'fine'
  | 'poor'
  | 'cannot_tell'

/** The result of checking one aspect of a topic's keys. Its text never contains a key. */
export interface KeyHealth {
  /** What was checked. */
  readonly aspect: KeyAspect;
  /** Whether the check passed. */
  readonly state: KeyState;
  /** A description of what was found. */
  readonly verdict: string;
  /** A suggested fix; null if there is nothing to do. */
  readonly advice: string | null;
}

/** The load of one partition. */
export interface PartitionLoad {
  /** The partition number. */
  readonly partition: number;
  /** The number of records on the partition. */
  readonly records: number;
  /** The partition's share of the placed records, from 0 to 1. */
  readonly share: number;
  /** The number of distinct keys on the partition; an estimate unless keys_exact is true. */
  readonly keys: number;
  /** The total size of the keys and values; null unless the input has the size of every value. */
  readonly bytes: number | null;
  /**
   * The number of records that were not placed by their key, because the key is null or the
   * partitioner ignored it.
   */
  readonly keyless: number;
  /**
   * The partition's records per second between the topic's first_timestamp and last_timestamp; null
   * if those are null. It is too low if records of that period have been deleted.
   */
  readonly recordsPerSecond: number | null;
  /** The partition's bytes per second; null if the bytes or the timestamps are null. */
  readonly bytesPerSecond: number | null;
}

/** One of the keys with the most records. */
export interface HotKey {
  /** The key's record count; a lower bound unless keys_exact is true. */
  readonly records: number;
  /** The key's share of all records, from 0 to 1; a lower bound unless keys_exact is true. */
  readonly share: number;
  /**
   * The partitions that have the key's records, in ascending order. There can be several only if
   * the input has partitions. The list is empty if the partitioner leaves the key unassigned. It
   * may be incomplete if records_at_most exceeds records.
   */
  readonly liesOn: number[];
  /** An upper bound on the key's record count; equal to records if keys_exact is true. */
  readonly recordsAtMost: number;
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * The result of `spread`: how records are spread over the partitions, and what causes skew.
 *
 * All counts of records are weighted: a row of weight 5 is five records.
 */
export interface Spread {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The partitioner that placed the records for which the input has no partition. */
  readonly partitioner: string;
  /** The client that the partitioner's name resolved to; null if a rule was named. */
  readonly resolvedTo: string | null;
  /**
   * A warning that the result may not hold for the named client, because its version was not
   * checked or its name does not say which back end it uses; null otherwise.
   */
  readonly versionNote: string | null;
  /** The number of input rows, ignoring their weights. */
  readonly rows: number;
  /** All records: placed_records + unassigned_records. */
  readonly records: number;
  /** Records counted on a partition. */
  readonly placedRecords: number;
  /**
   * Unassigned records: the client chooses their partition when it sends. They are counted on no
   * partition.
   */
  readonly unassignedRecords: number;
  /** Placed records whose partition came from the input. */
  readonly explicitRecords: number;
  /** Placed records whose partition the simulated assigner chose. */
  readonly assignedRecords: number;
  /** Records with a null key, whether placed or not. */
  readonly nullKeyRecords: number;
  /** Records with an empty key, whether placed or not. */
  readonly emptyKeyRecords: number;
  /** The smallest record count of any partition. */
  readonly min: number;
  /** The largest record count of any partition. */
  readonly max: number;
  /** placed_records divided by the partition count. */
  readonly mean: number;
  /** max / mean: 1 is even. Null when no record was placed. */
  readonly skew: number | null;
  /**
   * How unassigned records were counted: apart, round-robin, sticky:RECORDS_PER_BATCH or
   * builtin:BYTES.
   */
  readonly assigner: string;
  /** The seed of the assigner's random choices. */
  readonly seed: number;
  /**
   * The number of distinct keys, including the empty key; an estimate unless keys_exact is true.
   */
  readonly keys: number;
  /**
   * Whether every distinct key was counted; false if there were too many for the memory limit. If
   * it is false, all counts of keys are estimates, as are hash_chance, key_weight, hot_keys, and
   * the two factors of fullest. The record counts of the partitions are always exact.
   */
  readonly keysExact: boolean;
  /**
   * Whether chance explains that some partitions have more keys than others; null if there is only
   * one partition, or if no key is on a partition.
   */
  readonly hashChance: HashChance | null;
  /** How concentrated the load is on a few keys; null if no record has a key. */
  readonly keyWeight: KeyWeight | null;
  /**
   * Whether the fullest partition has more keys or busier keys; null when no record with a key was
   * placed.
   */
  readonly fullest: FullestPartition | null;
  /** The placed records whose partition was not decided by a key; null if there are none. */
  readonly keyless: KeylessLoad | null;
  /** A pattern in which partitions have records; null if there is none. */
  readonly pattern: LoadPattern | null;
  /**
   * The share of offsets that are missing, from 0 to 1, if the broker says that the topic is
   * compacted, and nearly every key has only one record; null otherwise. The counts then describe
   * the remaining records, not the records that were sent.
   */
  readonly survivors: number | null;
  /**
   * The earliest timestamp of the placed records, in milliseconds since 1970; null if a record has
   * no timestamp, or if all timestamps are equal.
   */
  readonly firstTimestamp: number | null;
  /** The latest timestamp of the placed records; null if first_timestamp is null. */
  readonly lastTimestamp: number | null;
  /** The results of the key checks, one per aspect. */
  readonly keyHealth: KeyHealth[];
  /** One entry per partition, in ascending order. */
  readonly perPartition: PartitionLoad[];
  /** The keys with the most records, in descending order of records. */
  readonly hotKeys: HotKey[];
}

/** What kind of explanation was found for the partitions of a topic's keys. */
export type Verdict =
  | 'no_keys'
  | 'too_few'
  | 'one'
  | 'several'
  | 'other_count'
  | 'other_bytes'
  | 'by_hand'
  | 'mixture'
  | 'constant'
  | 'round_robin'
  | 'keys_ignored'
  | 'none'

/** A client that has a rule. */
export interface RuleClient {
  /** The client's name. */
  readonly client: string;
  /** The setting's short name; null for the default. */
  readonly setting: string | null;
  /** The client versions for which this is true, in words. */
  readonly versions: string;
  /** How the client uses it: default, setting, retired or port. */
  readonly usage: string;
  /** The name of the partitioner that the client then has. */
  readonly partitioner: string;
}

/** A rule that gives the same partitions as a candidate rule for keys like the topic's. */
export interface SameRule {
  /** The equivalent rule. */
  readonly rule: string;
  /**
   * A partition count at which the two rules differ, if they agree for every possible key with the
   * current count; null if other keys would tell them apart.
   */
  readonly partAt: number | null;
}

/** A rule that explains the keys. */
export interface CandidateRule {
  /** The rule; the most common one where several give the same partitions for such keys. */
  readonly rule: string;
  /**
   * The most common way in which the rule is used: default, setting, retired or port; null if no
   * client is known.
   */
  readonly usage: string | null;
  /** The clients that use it, the most common first. */
  readonly clients: RuleClient[];
  /** Other rules that give the same partitions for keys like these. */
  readonly sameHere: SameRule[];
}

/** A record's offset and timestamp. */
export interface LogPosition {
  /** The offset; null if the input has none. */
  readonly offset: number | null;
  /** The record's timestamp in milliseconds since 1970; null if the input has none. */
  readonly timestamp: number | null;
}

/** The first and the last of a part's records on one partition. */
export interface LogSpan {
  /** The partition. */
  readonly partition: number;
  /** The part's first record on this partition. */
  readonly first: LogPosition;
  /** The part's last record on this partition. */
  readonly last: LogPosition;
}

/**
 * The records of a topic that one rule explains with one partition count. A topic has several parts
 * if several partitioners wrote it, or if its partition count changed.
 */
export interface Part {
  /** The partition count with which the rule fits. */
  readonly partitions: number;
  /** Which bytes were hashed: the whole key, or a form of it. */
  readonly hashed: string;
  /**
   * The number of records in this part. In a mixture this is an estimate, because some records fit
   * several parts.
   */
  readonly records: number;
  /** This part's fraction of the keyed records, from 0 to 1. */
  readonly share: number;
  /**
   * The time of this part's first record in milliseconds since 1970, if it began after the other
   * parts; null if it was written from the start, or if the input has no timestamps.
   */
  readonly since: number | null;
  /**
   * The time of this part's last record in milliseconds since 1970, if other parts were written
   * clearly later; otherwise null. Its producer may still come back.
   */
  readonly until: number | null;
  /**
   * The rules that explain this part, the most common first; more than one if these keys cannot
   * decide between them.
   */
  readonly candidates: CandidateRule[];
  /** The number of this part's records with each label. */
  readonly labels: Record<string, number>;
  /**
   * The offset range, per partition, of the records that no other part explains; empty if the input
   * has neither offsets nor timestamps.
   */
  readonly spans: LogSpan[];
}

/** A custom formula that gives the observed partitions, and that no known client uses. */
export interface ByHand {
  /**
   * What the formula takes from the key: number, last_number, first_number, digits, byte_sum,
   * byte_xor, first_byte, last_byte, length, hash or part.
   */
  readonly of: string;
  /** The formula in words, such as `the number in the key % 6`. */
  readonly formula: string;
  /** The client's rule that the formula uses; null if it uses none. */
  readonly rule: string | null;
  /**
   * The formula's partitioner name, such as `java+before=:`, if it is the topic's only partitioner;
   * otherwise null.
   */
  readonly partitioner: string | null;
}

/** A client that changed its default from one of the topic's rules to another. */
export interface Upgrade {
  /** The client's name. */
  readonly client: string;
  /** The first version with the new rule. */
  readonly version: string;
  /** The rule of earlier versions. */
  readonly oldRule: string;
  /** The rule from that version on. */
  readonly newRule: string;
}

/** A setting, and the clients that have it. */
export interface RemedySetting {
  /** The setting as it is written. */
  readonly written: string;
  /**
   * The first version of these clients that has it; an older one must be updated first. Null if all
   * known versions have it.
   */
  readonly since: string | null;
  /**
   * What else must be true for the client to match, as the words after "only if"; null if the
   * setting is enough.
   */
  readonly condition: string | null;
  /** The clients that take it. */
  readonly clients: string[];
}

/** What to set so that clients match another partitioner. */
export interface Fix {
  /** The rule by which the clients place keys now. */
  readonly rule: string;
  /** The partitioner to match. */
  readonly like: string;
  /**
   * The settings, for the clients that have the rule by default, or else for those that had it by
   * default or have a setting for it; the most common first. Empty if no setting does this.
   */
  readonly settings: RemedySetting[];
}

/**
 * The two records of one partition between which the partition count changed.
 *
 * Records are ordered by offset, because producers set the timestamps. A producer uses the old
 * count until it refreshes its metadata, so the last record with the old count can come after the
 * first record with the new count.
 */
export interface CountBound {
  /** The partition. */
  readonly partition: number;
  /** The last record that fits only the old count; null if there is none. */
  readonly lastBefore: LogPosition | null;
  /** The first record that fits only the new count; null if there is none. */
  readonly firstAfter: LogPosition | null;
}

/**
 * An increase of the partition count: partitions were added, or the records were copied from a
 * topic with fewer partitions.
 */
export interface CountChange {
  /** The partition count before the change. */
  readonly from: number;
  /** The partition count after the change. */
  readonly to: number;
  /**
   * The records just before and after the change on each partition; empty if the input has no
   * offsets.
   */
  readonly bounds: CountBound[];
}

/**
 * A key that the candidate rules send to different partitions. Send it with the producer, and its
 * partition shows which candidate is right.
 */
export interface DecidingKey {
  /** The key, as text. */
  readonly key: string;
  /** The key's partition under each rule, by the rule's name. */
  readonly partitions: Record<string, number>;
}

/** A key: its bytes, and its text if they are UTF-8. A redacted key has only a digest. */
export interface ShownKey {
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** The keys of a topic that are serialized in the same way. */
export interface KeysOfForm {
  /**
   * The encoding: text, int, long, uuid-bytes, uuid-upper, uuid-hex, json (a string in quotes),
   * json-object, envelope, struct, schema-id, apicurio, glue, binary, uuid-bytes-le (.NET's byte
   * order), trailing-space, trailing-nul, little-endian, utf-16le, utf-16be, capitals or
   * leading-zeros.
   */
  readonly encoding: string;
  /**
   * The id of the keys' schema in its registry; null if they have none, or if the id is a UUID, as
   * in AWS Glue.
   */
  readonly schemaId: number | null;
  /** A description of what distinguishes these keys from the other form. */
  readonly written: string;
  /**
   * The time of the first record in milliseconds since 1970; null if the input has no timestamps.
   */
  readonly firstTimestamp: number | null;
  /**
   * The time of the last record in milliseconds since 1970; null if the input has no timestamps.
   */
  readonly lastTimestamp: number | null;
  /**
   * One of the keys. The examples of both forms have the same id. Null in a result that lists no
   * keys.
   */
  readonly example: ShownKey | null;
}

/** Ids that occur in a topic as two different keys, because their serializer or schema differs. */
export interface TwoEncodings {
  /** The encoding of the newer form, or that of the older form if the newer form is text. */
  readonly encoding: string;
  /** The number of ids that occur in both forms. */
  readonly ids: number;
  /** How many of these ids have records on more than one partition. */
  readonly splitIds: number;
  /**
   * How many of these ids have a tombstone under one key, while the other key still has a value
   * that is not newer than the tombstone.
   */
  readonly undeadIds: number;
  /** Whether the counts are estimated from a sample of the keys. */
  readonly estimated: boolean;
  /** The two forms, the older one first. */
  readonly forms: KeysOfForm[];
}

/** What can be found in a topic, the worst first. */
export type FindingKind =
  | 'damaged_keys'
  | 'two_key_forms'
  | 'two_partitioners'
  | 'misplaced_records'
  | 'stale_partition_count'
  | 'grown'
  | 'split_keys'
  | 'split_windows'
  | 'newest_unread'
  | 'separate_partitioners'
  | 'stale_with_unique_keys'
  | 'pinned_keys'
  | 'heartbeat_keys'
  | 'keys_gained_prefix'
  | 'keys_stopped'
  | 'ambiguous_schemas'
  | 'similar_keys'
  | 'grown_and_idle'
  | 'grown_without_split'
  | 'grown_with_unique_keys'
  | 'dominant_key'
  | 'constant'
  | 'skew'
  | 'unknown_partitioner'
  | 'key_not_hashed'
  | 'too_few_keys'
  | 'too_many_keys'
  | 'no_keys'
  | 'empty'
  | 'own_partitioner'
  | 'several_fit'
  | 'split_empty_key'
  | 'dead_letters'
  | 'wrong_partition'
  | 'not_copartitioned'
  | 'not_checked'

/** Whether a topic has a problem. */
export type ScanState =
  | 'fault'
  | 'unread'
  | 'notice'
  | 'undecided'
  | 'healthy'

/** Something that is wrong with a topic, or deserves attention. */
export interface TopicFinding {
  /** What was found. */
  readonly kind: FindingKind;
  /** Whether the finding is a fault, a notice or neither. */
  readonly state: ScanState;
  /**
   * How many of the keys that were read are affected, for example by being split or about to move.
   */
  readonly keys: number;
  /**
   * When the finding began, in milliseconds since 1970; null if the first records already show it,
   * or if that is not known.
   */
  readonly since: number | null;
  /**
   * When its cause ended, in milliseconds since 1970; null unless `ongoing` is false. Old records
   * stay where they are.
   */
  readonly until: number | null;
  /**
   * Whether the cause is still active. It is false only after a silence far longer than the cause's
   * longest pause, and null if the records cannot tell.
   */
  readonly ongoing: boolean | null;
  /** When its cause was last seen, in milliseconds since 1970; null if that is not known. */
  readonly lastSeen: number | null;
  /**
   * An upper bound for the cause's longest pause so far, in milliseconds; null if it is not known.
   */
  readonly longestPause: number | null;
  /** True if `keys` is estimated from a sample; otherwise absent. */
  readonly estimated?: boolean;
}

/** A tool whose records look like the topic's, and which can hash something other than the key. */
export interface Tool {
  /** The client's name. */
  readonly client: string;
  /**
   * What the tool hashes, such as database: with the partitioner that fits, or else with the tool's
   * usual setting.
   */
  readonly hashedInput: string;
  /** The tool's setting that chooses what is hashed. */
  readonly inputSetting: string | null;
  /**
   * The tool's partitioner that explains every key; null if none does, or if the keys do not
   * contain what is hashed.
   */
  readonly partitioner: string | null;
}

/** Which partitioners wrote a topic, since when, and what to set so that all agree. */
export interface Identified {
  /** The version of the JSON format. */
  readonly schema: number;
  /**
   * Whether one known partitioner explains the topic, and the topic has no fault. Null if there are
   * too few or too many keys to tell, or if records could not be read.
   */
  readonly passed: boolean | null;
  /**
   * The partitioner that new producers should match, as a name that every function accepts. If the
   * producers disagree, it is the one that the fixes set. Null if none is known.
   */
  readonly partitioner: string | null;
  /** The number of records read. */
  readonly records: number;
  /** The number of records with a null key. */
  readonly nullKeyRecords: number;
  /**
   * The number of records with an empty key. They are not used, because clients that agree on all
   * other keys can differ on the empty key.
   */
  readonly emptyKeyRecords: number;
  /**
   * Whether only a sample of the keys was read or stored. Every record that was read is still
   * counted.
   */
  readonly sampled: boolean;
  /** The kind of explanation that was found. */
  readonly verdict: Verdict;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /**
   * The number of distinct keys. The empty key is excluded, because clients that agree on all other
   * keys can differ on it.
   */
  readonly keys: number;
  /** How many of these keys are on more than one partition. */
  readonly splitKeys: number;
  /**
   * The p-value, from 0 to 1: the probability that keys fit a known partitioner this well by
   * coincidence. It is 0 if the result names no partitioner.
   */
  readonly chance: number;
  /** The share of the keyed records that no part explains, from 0 to 1. */
  readonly unexplainedShare: number;
  /**
   * The groups of records that one rule explains each, the largest first. A mixture has several.
   * Empty if no known partitioner fits.
   */
  readonly parts: Part[];
  /**
   * A custom formula that no client uses and that gives the right partitions; null if none was
   * found. If `parts` is not empty, the formula explains as many keys as they do, and these keys
   * cannot decide between them unless the formula has a `partitioner`.
   */
  readonly byHand: ByHand | null;
  /**
   * A client whose upgrade explains two of the parts, so that it may be the only producer; null if
   * there is none.
   */
  readonly upgrade: Upgrade | null;
  /**
   * The settings that make all producers agree. Empty if they already agree, or if their keys
   * repeat but no key is shared between them.
   */
  readonly fixes: Fix[];
  /** The changes of the topic's partition count, the earliest first. */
  readonly changes: CountChange[];
  /** Keys that would decide between the candidates; empty unless several fit. */
  readonly decidingKeys: DecidingKey[];
  /**
   * The number of keys that are not split now and that the fixes would move. Copying the topic
   * moves their old records with them. It is an estimate if `sampled` is true.
   */
  readonly keysMovedByFixes: number;
  /** The ids that are serialized in two ways, so that Kafka treats each as two keys. */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be intentional, so it is
   * not a fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /**
   * For an internal topic, such as one with windowed keys: the number of inner keys whose records
   * are on more than one partition.
   */
  readonly splitInnerKeys: number;
  /**
   * Whether it is a dead-letter topic whose records keep their source's partition. Then several
   * partitioners, or another partition count, are no fault.
   */
  readonly keepsSourcePartitions: boolean;
  /** What is wrong with the topic or deserves attention, the most urgent first. */
  readonly findings: TopicFinding[];
  /**
   * True if `keys` and `split_keys` are estimates, because there were too many keys; otherwise
   * absent.
   */
  readonly keysEstimated?: boolean;
  /**
   * True if keys were sampled, and the records, shares and times of the parts are estimates, for
   * example because some records fit several parts; otherwise absent.
   */
  readonly sharesEstimated?: boolean;
  /**
   * The tool whose records look like these, if no rule explains the keys themselves; otherwise
   * absent.
   */
  readonly tool?: Tool | null;
}

/** The records of a split key on one partition. */
export interface KeyPlace {
  /** The partition. */
  readonly partition: number;
  /** The key's records there. */
  readonly records: number;
  /** The offset of the last of them; null if the input does not provide it. */
  readonly lastOffset: number | null;
  /**
   * The time of the last of them in milliseconds since 1970; null if the input does not provide it.
   */
  readonly lastTimestamp: number | null;
  /** Whether the last of them is a tombstone; null if the input does not provide it. */
  readonly lastIsTombstone: boolean | null;
  /**
   * True if the key was stored only once it was split. `records` is then a lower bound, and the
   * offset may be null. Otherwise absent.
   */
  readonly partial?: boolean;
}

/** A key on more than one partition. */
export interface SplitKey {
  /**
   * Whether its newest record is a tombstone, while another partition still has a value. False if
   * the timestamps do not show which is newer.
   */
  readonly undead: boolean;
  /** Its records on each partition, in the order of the partitions. */
  readonly liesOn: KeyPlace[];
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * The keys that are on more than one partition: their order is lost, a join finds a part of their
 * records, and compaction keeps a value on each.
 */
export interface SplitKeys {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The number of records read. */
  readonly records: number;
  /** The number of records with a null key. */
  readonly nullKeyRecords: number;
  /**
   * Whether only a sample of the keys was read or stored. Every record that was read is still
   * counted.
   */
  readonly sampled: boolean;
  /**
   * If keys were sampled: the number of all records that deviate from the rule that fits the
   * others. If it is 0, no key is split. Null if it is not known.
   */
  readonly misplacedRecords: number | null;
  /** The number of distinct keys checked, including the empty key. */
  readonly keys: number;
  /** The number of keys on more than one partition. */
  readonly splitKeys: number;
  /**
   * The number of split keys that have a tombstone on one partition, but still an older value on
   * another.
   */
  readonly undeadKeys: number;
  /**
   * The number of split keys that have a tombstone on one partition and a value on another, with
   * timestamps that are missing or equal. The tombstone may have had no effect.
   */
  readonly undecidedKeys: number;
  /** The ids that are serialized in two ways, so that Kafka treats each as two keys. */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be intentional, so it is
   * not a fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /**
   * For an internal topic, such as one with windowed keys: the number of inner keys whose records
   * are on more than one partition.
   */
  readonly splitInnerKeys: number;
  /**
   * Whether the check found no fault, such as a split key or an id in two encodings; null if it
   * cannot tell.
   */
  readonly passed: boolean | null;
  /** The keys on more than one partition, in ascending order of their bytes. */
  readonly split: SplitKey[];
  /**
   * True if `keys` and `split_keys` are estimates, because there were too many keys; otherwise
   * absent.
   */
  readonly keysEstimated?: boolean;
  /**
   * True if `split` lists only a sample of the split keys, from which `undead_keys` and
   * `undecided_keys` are estimated; otherwise absent.
   */
  readonly splitSampled?: boolean;
}

/** A record on a wrong partition. */
export interface Mismatch {
  /** The name of the file or topic that has the record. */
  readonly source: string;
  /**
   * The line in the file, from 1; in a topic the offset; for records from a program their index,
   * from 0.
   */
  readonly line: number;
  /** The record's offset; null if the input does not provide it. */
  readonly offset: number | null;
  /** The record's time in milliseconds since 1970; null if the input does not provide it. */
  readonly timestamp: number | null;
  /** The partition that the record is on. */
  readonly partition: number;
  /**
   * Where it should be: one partition, or one for each partition count that the topic may have had
   * then. Empty if the client refuses such a record.
   */
  readonly wanted: number[];
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** The partitioners that explain the partitions of a topic's keys. */
export interface Identification {
  /** The kind of explanation that was found. */
  readonly verdict: Verdict;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /**
   * The number of distinct keys. The empty key is excluded, because clients that agree on all other
   * keys can differ on it.
   */
  readonly keys: number;
  /** How many of these keys are on more than one partition. */
  readonly splitKeys: number;
  /**
   * The p-value, from 0 to 1: the probability that keys fit a known partitioner this well by
   * coincidence. It is 0 if the result names no partitioner.
   */
  readonly chance: number;
  /** The share of the keyed records that no part explains, from 0 to 1. */
  readonly unexplainedShare: number;
  /**
   * The groups of records that one rule explains each, the largest first. A mixture has several.
   * Empty if no known partitioner fits.
   */
  readonly parts: Part[];
  /**
   * A custom formula that no client uses and that gives the right partitions; null if none was
   * found. If `parts` is not empty, the formula explains as many keys as they do, and these keys
   * cannot decide between them unless the formula has a `partitioner`.
   */
  readonly byHand: ByHand | null;
  /**
   * A client whose upgrade explains two of the parts, so that it may be the only producer; null if
   * there is none.
   */
  readonly upgrade: Upgrade | null;
  /**
   * The settings that make all producers agree. Empty if they already agree, or if their keys
   * repeat but no key is shared between them.
   */
  readonly fixes: Fix[];
  /** The changes of the topic's partition count, the earliest first. */
  readonly changes: CountChange[];
  /** Keys that would decide between the candidates; empty unless several fit. */
  readonly decidingKeys: DecidingKey[];
  /**
   * True if `keys` and `split_keys` are estimates, because there were too many keys; otherwise
   * absent.
   */
  readonly keysEstimated?: boolean;
  /**
   * True if keys were sampled, and the records, shares and times of the parts are estimates, for
   * example because some records fit several parts; otherwise absent.
   */
  readonly sharesEstimated?: boolean;
  /**
   * The tool whose records look like these, if no rule explains the keys themselves; otherwise
   * absent.
   */
  readonly tool?: Tool | null;
}

/** Whether records are where a partitioner puts them. */
export interface Verified {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The partitioner that records were checked against. */
  readonly partitioner: string;
  /** The client that its name was resolved to; null where a rule was named. */
  readonly resolvedTo: string | null;
  /**
   * A warning if the result may be wrong for the named client: its version was not checked, or the
   * name does not determine the tool's back end. Otherwise null.
   */
  readonly versionNote: string | null;
  /** The topic's partition counts, the oldest first. */
  readonly partitions: number[];
  /** The number of records checked. */
  readonly records: number;
  /** The number of records on the right partition. */
  readonly rightRecords: number;
  /** The number of records on a wrong partition. */
  readonly wrongRecords: number;
  /**
   * The unassigned records, for which every partition is right, and those whose key does not
   * contain what the partitioner hashes.
   */
  readonly unassignedRecords: number;
  /** The number of distinct keys checked. */
  readonly keys: number;
  /**
   * Whether the wrong records, together with the split ids of `two_encodings`, are within the
   * limit. Null if too few keys were checked, if records could not be read, if the keys seem to be
   * decoded, or if a history without times may hide a stale partition count. Also null for a fault
   * of the keys that may be intended, such as two schemas side by side.
   */
  readonly passed: boolean | null;
  /**
   * Which bytes were hashed: itself for the whole key, or the form of one of Kafka's own topics.
   */
  readonly hashed: string;
  /** The right records of a dead-letter topic that keep the partition of their source. */
  readonly forwardedRecords: number;
  /** The number of records with a null key. Most partitioners leave them unassigned. */
  readonly nullKeyRecords: number;
  /** The first records that are on a wrong partition. */
  readonly mismatches: Mismatch[];
  /**
   * The partitioners that explain the wrong records; null if no record is wrong, or if a log passes
   * and its doubtful lines leave the partitioners open.
   */
  readonly elsewhere: Identification | null;
  /**
   * The settings with which their producers match the partitioner; empty if no record is wrong, or
   * if it is not known which partitioner wrote them.
   */
  readonly fixes: Fix[];
  /**
   * The other partitioner that wrote the whole topic, which is then consistent in itself; null if
   * there is none, or if only a part of the topic was checked.
   */
  readonly writtenBy: string | null;
  /**
   * The ids that are written in two ways. Those on two partitions count towards the limit of wrong
   * records.
   */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be intentional, so it is
   * not a fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /** True if `keys` is an estimate, because there were too many keys; otherwise absent. */
  readonly keysEstimated?: boolean;
  /**
   * The number of records before `since`, which were left out. Absent without `since`, and for a
   * live topic, where they are not counted.
   */
  readonly olderRecords?: number | null;
  /**
   * The key format to check again with, such as long, if `passed` is null because the keys seem to
   * have been decoded to text; otherwise absent.
   */
  readonly suggestedKeyFormat?: string | null;
  /**
   * The number of right records that fit only an earlier partition count, and have no timestamp to
   * compare with the history's time. Absent if there are none.
   */
  readonly undatedRecords?: number | null;
}

/** A key that was made for a partition. */
export interface KeyFor {
  /** The key as text. */
  readonly key: string;
  /** Its bytes in lower-case hexadecimal. */
  readonly keyHex: string;
  /** Where the partitioner puts it. */
  readonly partition: number;
}

/** Keys that a partitioner puts on the requested partitions. */
export interface KeysFor {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The partitioner that the keys were made for. */
  readonly partitioner: string;
  /**
   * A warning if the result may be wrong for the named client: its version was not checked, or the
   * name does not determine the tool's back end. Otherwise null.
   */
  readonly versionNote: string | null;
  /** The keys, in the order of the wanted partitions; fewer than wanted if no more were found. */
  readonly keys: KeyFor[];
}

/** Test keys: a service sends them, and their partitions show which partitioner it uses. */
export interface ProbeKeys {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** Always null: the keys are not made for one partitioner. */
  readonly partitioner: string | null;
  /** The keys, and where each rule puts them. */
  readonly keys: DecidingKey[];
}

/** A summary of one compared topic. */
export interface ComparedTopic {
  /** The topic's name in this result. */
  readonly name: string;
  /** The file or topic as the user specified it. */
  readonly input: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The number of records read. */
  readonly records: number;
  /** The number of records with a null key. */
  readonly nullKeyRecords: number;
  /** The number of distinct keys, including the empty key. */
  readonly keys: number;
  /**
   * Whether only a sample of the keys was read or stored, so that not every different key can be
   * listed.
   */
  readonly sampled: boolean;
  /** The verdict of `identify` for this topic. */
  readonly verdict: Verdict;
  /** The rules that explain the partitions of its keys. */
  readonly rules: string[];
  /** The faults and notices that `identify` reports for this topic alone. */
  readonly findings: TopicFinding[];
  /** True if `keys` is an estimate, because there were too many keys; otherwise absent. */
  readonly keysEstimated?: boolean;
}

/** The verdict of a comparison. */
export type CoPartitioned =
  | 'yes'
  | 'no'
  | 'not_tested'

/** The conditions that co-partitioned topics must meet. */
export type Checked =
  | 'count'
  | 'partitioner'
  | 'key_bytes'
  | 'shared_keys'
  | 'split_keys'
  | 'empty_key'

/** One condition for co-partitioned topics. */
export interface ComparisonCheck {
  /** What was checked. */
  readonly check: Checked;
  /** Whether the check passed; null if the records cannot decide. */
  readonly fine: boolean | null;
  /** A description of what the check found. */
  readonly found: string;
}

/** A key that is not on the same single partition in both topics. */
export interface DifferentKey {
  /** Its partitions in the first topic, ascending. */
  readonly oneLiesOn: number[];
  /** Its partitions in the other topic, ascending. */
  readonly otherLiesOn: number[];
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** Settings with which the producers of a topic match another partitioner. */
export interface Remedy {
  /** The topic's name. */
  readonly topic: string;
  /** The rule that its producers use now. */
  readonly rule: string;
  /** The partitioner to match. */
  readonly like: string;
  /**
   * The settings that switch from `rule` to `like`, the most common client first. They cover the
   * clients that use `rule` by default, or else those that once did or that offer it as a setting.
   * Empty if no setting can do this.
   */
  readonly settings: RemedySetting[];
}

/** How two topics compare. */
export interface Comparison {
  /** The first topic's name. */
  readonly one: string;
  /** The other topic's name. */
  readonly other: string;
  /** Whether the two topics are co-partitioned. */
  readonly copartitioned: CoPartitioned;
  /** The verdict in one sentence. */
  readonly sentence: string;
  /** The individual checks and their outcomes. */
  readonly checks: ComparisonCheck[];
  /** The number of non-empty keys that are in both topics. */
  readonly sharedKeys: number;
  /** The number of shared keys that are on the same single partition in both topics. */
  readonly samePartitionKeys: number;
  /** The number of shared keys that are on more than one partition of a topic. */
  readonly splitKeys: number;
  /**
   * The first keys that are not on the same single partition in both topics, in ascending order of
   * their bytes; may include the empty key.
   */
  readonly differentKeys: DifferentKey[];
  /** Settings with which the producers of one topic match those of the other. */
  readonly remedies: Remedy[];
  /** What else can be done, in sentences. */
  readonly advice: string[];
  /** What a comparison of keys and partitions cannot show, in sentences. */
  readonly notChecked: string[];
  /**
   * True if `shared_keys`, `same_partition_keys` and `split_keys` come from a sample of the keys;
   * otherwise absent.
   */
  readonly keysEstimated?: boolean;
}

/**
 * Whether topics are co-partitioned: whether each shared key is on the same partition of both.
 * Joins, merges and mirrors need this.
 */
export interface Compared {
  /** The version of the JSON format. */
  readonly schema: number;
  /**
   * Whether all topics are co-partitioned with the first. Null if no comparison failed, but one
   * could not be decided.
   */
  readonly passed: boolean | null;
  /** The topics, in the given order. */
  readonly topics: ComparedTopic[];
  /** The first topic, compared with each of the others. */
  readonly comparisons: Comparison[];
}

/** The partition count and the partitioner on one side of a change. */
export interface PlanSide {
  /** The partition count. */
  readonly partitions: number;
  /** The partitioner's name. */
  readonly partitioner: string;
  /** The client that the requested name was resolved to; null if the name was that of a rule. */
  readonly resolvedTo: string | null;
  /**
   * A warning that the result may be wrong, because the client's version was not checked or its
   * name does not say which back end the tool uses. Null if there is no such warning.
   */
  readonly versionNote: string | null;
}

/** A partitioner's policy for null keys or for empty keys, and the outcome of that policy. */
export interface PolicyMet {
  /** The policy, such as hashed or sticky. */
  readonly policy: string;
  /** The outcome: partition, unassigned or refused. */
  readonly placement: string;
  /** The partition; null if none is assigned. */
  readonly partition: number | null;
}

/** Where records with a null key, or with an empty key, go before and after the change. */
export interface Policies {
  /** The policy and its outcome before the change. */
  readonly from: PolicyMet;
  /** The policy and its outcome after the change. */
  readonly to: PolicyMet;
}

/** An alternative partition count, and the share of keys that a change to it would move. */
export interface CountShare {
  /** The partition count. */
  readonly partitions: number;
  /** The share of all possible keys that would move, from 0 to 1. */
  readonly expectedShare: number;
}

/** The steps for making the change to one kind of topic. */
export interface Checklist {
  /** The kind of topic that the steps apply to. */
  readonly topic: string;
  /** The steps, in order. */
  readonly steps: string[];
}

/** The keys and records that go from one partition to another, or stay on the same partition. */
export interface Flow {
  /** The partition before the change. */
  readonly from: number;
  /** The partition after the change. */
  readonly to: number;
  /** The number of distinct keys. */
  readonly keys: number;
  /** The number of records with those keys. */
  readonly records: number;
}

/** A key whose partition changes. */
export interface MovedKey {
  /** The partition before the change; null if none is assigned. */
  readonly from: number | null;
  /** The partition after the change; null if none is assigned. */
  readonly to: number | null;
  /** The number of records with this key. */
  readonly records: number;
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** The result of `plan`: the keys that move when a partition count or a partitioner changes. */
export interface Plan {
  /** The version of the JSON format. */
  readonly schema: number;
  /**
   * True if the plan holds, and null if it cannot tell: no known partitioner explains the records,
   * several do, there are no keys, or records could not be read. It is never false.
   */
  readonly passed: boolean | null;
  /** The partition count and the partitioner before the change. */
  readonly from: PlanSide;
  /** The partition count and the partitioner after the change. */
  readonly to: PlanSide;
  /** A one-sentence summary of what moves. */
  readonly sentence: string;
  /**
   * The share of all possible non-empty keys that moves, from 0 to 1. It is computed from the
   * partitioners' formulas, not from the input.
   */
  readonly expectedShare: number;
  /**
   * The old partition count, if the new count is a multiple of it and the rule does not change. A
   * key then stays, or moves by a multiple of this number. Otherwise null.
   */
  readonly multipleOf: number | null;
  /** Where a record with an empty key goes, before and after the change. */
  readonly emptyKey: Policies;
  /** Where a record with a null key goes, before and after the change. */
  readonly nullKey: Policies;
  /**
   * Partition counts near the new count that would move fewer keys, with the smallest share first.
   * All of them are greater than the old count. It is empty if the partitioner does not explain the
   * records.
   */
  readonly countsThatMoveLess: CountShare[];
  /**
   * The steps for making the change, for each kind of topic. Empty if no key is expected to move.
   */
  readonly checklists: Checklist[];
  /**
   * The number of records that are neither where the old partitioner puts them, nor where a new
   * partitioner does. They were written with another partitioner or partition count.
   */
  readonly elsewhereRecords?: number;
  /**
   * The keys and records for each pair of an old and a new partition, including those that stay.
   * Absent if no input was read.
   */
  readonly flows?: Flow[] | null;
  /**
   * The fullest partition's share of the records with the new partitioner and partition count. It
   * is null in the same cases as fullest_share_before, but a new partitioner that you name need not
   * explain the records.
   */
  readonly fullestShareAfter?: number | null;
  /**
   * The fullest partition's share of the records, from 0 to 1, if the old partitioner and partition
   * count placed them all. Unassigned records are not counted. It is null if all are unassigned, if
   * the partitioner does not explain the records, with `-o -N` or `--sample-keys`, if
   * records_estimated is true, and for more partitions than `spread` counts.
   */
  readonly fullestShareBefore?: number | null;
  /**
   * The number of distinct keys, including the empty key. Like the other counts, it is absent if no
   * input was read.
   */
  readonly keys?: number;
  /** Every key that moves, in ascending order of its bytes. Absent if no input was read. */
  readonly moved?: MovedKey[] | null;
  /** The number of keys that move. */
  readonly movedKeys?: number;
  /**
   * The number of records that move. Those that the new partitioner already wrote move only if the
   * partition count changes too.
   */
  readonly movedRecords?: number;
  /** The number of records with a null key. */
  readonly nullKeyRecords?: number;
  /**
   * The clients' default partitioners that explain the records too, but give some of the keys other
   * new partitions than the one in to. If there are any, all counts are for that one, and the CLI
   * exits with 3. It is absent if there are none, as when you name the partitioner.
   */
  readonly otherPartitioners?: string[];
  /** The total number of records. */
  readonly records?: number;
  /** True if moved_records and elsewhere_records are estimates; otherwise absent. */
  readonly recordsEstimated?: boolean;
  /**
   * Whether there were too many keys, so that only a sample was kept. If so, keys, moved_keys, the
   * flows and the list of moved keys describe the sample.
   */
  readonly sampled?: boolean;
}

/** The rating of a candidate key. */
export type KeyVerdict =
  | 'good'
  | 'fair'
  | 'poor'

/** How the values of a field depend on time. */
export type MadeFrom =
  | 'time'
  | 'time_uuid'
  | 'ulid'
  | 'sequence'

/** A candidate key, made of one or more fields. `key` is its most frequent value. */
export interface PossibleKey {
  /** The names of the fields. The key is their values, joined with colons. */
  readonly fields: string[];
  /** The rating of the candidate. */
  readonly verdict: KeyVerdict;
  /** The reason for the verdict, in one sentence. */
  readonly sentence: string;
  /**
   * The most frequent key's share of all records, from 0 to 1; a lower bound unless keys_exact is
   * true.
   */
  readonly heaviestShare: number;
  /** The number of distinct keys. It is an estimate unless keys_exact is true. */
  readonly distinctKeys: number;
  /**
   * Whether every distinct key was counted. If not, records_per_key is an estimate too, and key is
   * the most frequent value that was found.
   */
  readonly keysExact: boolean;
  /** The average number of records per distinct key; null if no record has a key. */
  readonly recordsPerKey: number | null;
  /**
   * The record count of the fullest partition divided by the average, so 1 means an even load. Null
   * if no record has a key.
   */
  readonly skew: number | null;
  /**
   * The largest partition count at which the most frequent key has no more records than an average
   * partition; a lower bound unless keys_exact is true.
   */
  readonly mostPartitions: number;
  /** The number of records in which one of the fields is missing or empty. */
  readonly nullKeyRecords: number;
  /** How the values depend on time; null if they do not. */
  readonly madeFrom: MadeFrom | null;
  /**
   * Of the entities that have several records, the share (from 0 to 1) that would get several keys.
   * Null if no entity has several records. It is an estimate if the result has sampled_entities.
   */
  readonly splitEntities: number | null;
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * The result of `choose-key`: a comparison of fields, or combinations of fields, as the key.
 *
 * All record counts are weighted: a row with weight 5 counts as five records.
 */
export interface KeyChoice {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The partitioner whose load was rated. */
  readonly partitioner: string;
  /** The total number of records. */
  readonly records: number;
  /**
   * The field that identifies what must stay in order, such as a customer. Null if none was
   * specified or detected.
   */
  readonly entity: string | null;
  /** Whether the entity was guessed, as the field that determines the most other fields. */
  readonly entityAssumed: boolean;
  /** The candidate keys, best first. */
  readonly keys: PossibleKey[];
  /** The number of fields that are omitted because other fields make better keys. */
  readonly leftOut: number;
  /**
   * The number of values in fields that were not compared, because the events have more than 200
   * fields, or because the first events lack the field. Absent if all fields were compared.
   */
  readonly ignoredValues?: number | null;
  /**
   * The number of entities from which split_entities is estimated. Absent if all entities were
   * checked.
   */
  readonly sampledEntities?: number | null;
}

/** What a client does with a setting. */
export type Effect =
  | 'used'
  | 'ignored'
  | 'refused'
  | 'deprecated'
  | 'unknown'

/** The effect of one setting. */
export interface SettingFinding {
  /**
   * The setting's name as it appears in the input. The value is never included, because it may be a
   * password.
   */
  readonly setting: string;
  /** What the client does with the setting. */
  readonly effect: Effect;
  /** A one-line explanation, which may be empty. */
  readonly text: string;
  /** The evidence: the client version that was run, or the source code that was read. */
  readonly source: string;
}

/** A note about a client that does not belong to a single setting. */
export interface ClientNote {
  /** The text of the note. */
  readonly text: string;
  /** The evidence: the client version that was run, or the source code that was read. */
  readonly source: string;
}

/** A comparison of the selected partitioner with the target partitioner. */
export interface ClientLikeness {
  /** The target partitioner. */
  readonly partitioner: string;
  /** Whether both partitioners send every non-empty key to the same partition. */
  readonly sameKeys: boolean;
  /** Whether both partitioners treat an empty key in the same way. */
  readonly sameEmptyKey: boolean;
  /**
   * Whether both partitioners treat a null key in the same way. Two clients that each choose the
   * partition at send time count as equal.
   */
  readonly sameNullKey: boolean;
  /**
   * The setting that makes the client match the target, or the line of code that installs
   * copartition's partitioner. Null if the client already matches, or if neither exists.
   */
  readonly remedy: string | null;
  /**
   * The first client version that supports the remedy; an older client must be updated first. Null
   * if all known versions support it.
   */
  readonly remedySince: string | null;
  /**
   * A further condition for the client to match, now or with the remedy, phrased to follow "only
   * if". Null if the settings are sufficient.
   */
  readonly condition: string | null;
  /**
   * The client's extension point for custom code that would make it match. Null if the client
   * already matches, or if custom code cannot make it match.
   */
  readonly hook: string | null;
}

/** One of several producers in a configuration. */
export interface ProducerScope {
  /** A description of the producer: its service, profile and block of settings. */
  readonly name: string;
  /** The producer's partitioner; null if custom code or an unknown value decides. */
  readonly partitioner: string | null;
  /** The comparison with the target partitioner; null if the producer's partitioner is unknown. */
  readonly like: ClientLikeness | null;
  /** The names of the producer's settings that affect partitioning, or appear to. */
  readonly settings: string[];
}

/** The partitioner that a client's configuration selects, and the effect of each setting. */
export interface CheckedConfig {
  /** The version of the JSON format. */
  readonly schema: number;
  /**
   * Whether keys go to the same partitions as with the target partitioner, and no setting is
   * ignored, refused or deprecated. Null if the selected partitioner is unknown.
   */
  readonly passed: boolean | null;
  /** The client's name. */
  readonly client: string;
  /** The client version that was requested; null means the current version. */
  readonly version: string | null;
  /**
   * A warning that the result may be wrong, because the client's version was not checked or its
   * name does not say which back end the tool uses. Null if there is no such warning.
   */
  readonly versionNote: string | null;
  /** A warning like version_note, about the name of the target partitioner. */
  readonly likeVersionNote: string | null;
  /**
   * A description of the client, its versions and the setting that selects the partitioner. Null if
   * custom code or an unknown value decides.
   */
  readonly resolvedTo: string | null;
  /**
   * The selected partitioner. Null if custom code or an unknown value decides, or if the producers
   * differ. In that case keyed, empty_key and null_key are null too.
   */
  readonly partitioner: string | null;
  /** How a non-empty key is partitioned, such as murmur2. */
  readonly keyed: string | null;
  /** How an empty key is partitioned, such as hashed. */
  readonly emptyKey: string | null;
  /** How a null key is partitioned. With sticky, the client chooses the partition. */
  readonly nullKey: string | null;
  /** The settings that affect partitioning, or appear to, in input order. */
  readonly settings: SettingFinding[];
  /** The names of all other settings. */
  readonly notKnown: string[];
  /** Notes about the client with this configuration. */
  readonly notes: ClientNote[];
  /** The comparison with the target partitioner; null if the selected partitioner is unknown. */
  readonly like: ClientLikeness | null;
  /** The other clients whose default partitioner sends every key to the same partition. */
  readonly sameKeysByDefault: string[];
  /** The other clients whose default partitioner sends keys to different partitions. */
  readonly otherKeysByDefault: string[];
  /** Instructions for confirming the result on the running service. */
  readonly confirm: string;
  /** Whether the selected partitioner is unknown. The CLI then exits with status 3. */
  readonly cannotTell: boolean;
  /** The individual producers, if the settings describe more than one. */
  readonly scopes: ProducerScope[];
  /**
   * The services and containers that are not counted as producers: servers, consumers, and services
   * that are unrelated to Kafka.
   */
  readonly otherServices: string[];
}

/** What one partitioner does with the key. */
export interface PartitionerAnswer {
  /** The partitioner. */
  readonly partitioner: string;
  /** `client`, or `rule` for a rule under its own name. */
  readonly kind: string;
  /** Whether this partitioner is the default of a current client. */
  readonly default: boolean;
  /** What the partitioner does with a non-empty key, usually the name of a rule. */
  readonly keyed: string;
  /**
   * The key's 32-bit hash; null without a key, where the rule has no such hash, and where keys are
   * redacted.
   */
  readonly hash: number | null;
  /**
   * `partition`; `unassigned` where the client chooses when it sends; `refused`; or `unknown` where
   * the key does not contain what the client hashes.
   */
  readonly placement: string;
  /** The partition; null unless `placement` is `partition`. */
  readonly partition: number | null;
  /** What the partitioner does with an empty key. */
  readonly emptyKey: string;
  /** What the partitioner does with a null key. */
  readonly nullKey: string;
  /** What the partitioner hashes: key, or another input such as database. */
  readonly hashedInput: string;
  /**
   * Whether the partition is valid only if the key is that other input, such as a database name.
   */
  readonly isAssumed: boolean;
}

/** Two rules that give every key the same partition with this partition count. */
export interface SameHere {
  /** The names of both rules. */
  readonly rules: string[];
  /** A partition count with which the rules differ: 1.5 times this count, rounded down. */
  readonly partAt: number;
}

/** What partitioners do with one key. */
export interface Explanation {
  /** The version of the JSON format. */
  readonly schema: number;
  /** The partition count. */
  readonly partitions: number;
  /**
   * What each partitioner does: equal placements together, the most common first. Defaults of
   * clients come first in each group. The rules under their own names follow.
   */
  readonly answers: PartitionerAnswer[];
  /**
   * Rules that put every key on the same partition with this partition count, but not with another
   * one. Empty without a key.
   */
  readonly sameHere: SameHere[];
  /**
   * The key's text; null for a null key, or if its bytes are not UTF-8. Absent if keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * 12 hexadecimal digits that stand for the key within one run; null for a null key. Present only
   * if keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null for a null key. Absent if keys are redacted.
   */
  readonly keyHex?: string | null;
}
