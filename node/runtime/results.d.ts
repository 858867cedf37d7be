// The answers of the analysis: an interface for each JSON document and each of its parts, with
// the members' names in camelCase.
//
// Written by `cargo xtask generate`.

/** The result of the test. */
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
  /** The result. */
  readonly verdict: ChanceVerdict;
  /** The tested keys: those on a single partition. A sample if there are many. */
  readonly keys: number;
  /** Pearson's chi-square; null if no test was made. */
  readonly chiSquare: number | null;
  /** The degrees of freedom: the partitions minus one. */
  readonly degreesOfFreedom: number;
  /**
   * The chance that a hash spreads this many keys at least as unevenly, from 0 to 1; null if no
   * test was made.
   */
  readonly p: number | null;
  /** The fewest keys per partition that are expected (95 %). */
  readonly fewest: number;
  /** The most keys per partition that are expected (95 %). */
  readonly most: number;
  /** The partitions that have a key. */
  readonly used: number;
  /** How many partitions get a key on average when a hash spreads this many keys; two decimals. */
  readonly expectedUsed: number;
}

/** How concentrated the load is on a few keys. Their partitions do not matter. */
export interface KeyWeight {
  /**
   * The load is as concentrated as if there were this many equally busy keys. Computed as the
   * square of the number of keyed records, divided by the sum of the squares of each key's records.
   */
  readonly effectiveKeys: number;
  /** The busiest key's share of all records, from 0 to 1. */
  readonly heaviestShare: number;
  /**
   * The keys that each have more records than an average partition: no partition count can fix
   * that.
   */
  readonly keysAboveEven: number;
  /** With more partitions than this, the busiest key has more records than an average partition. */
  readonly mostEvenPartitions: number;
}

/** The partition with the most keyed records, and the two factors of their number. */
export interface FullestPartition {
  /** The partition. */
  readonly partition: number;
  /** Its keyed records divided by their mean: by_keys times by_weight. */
  readonly timesMean: number;
  /** Its keys divided by their mean. */
  readonly byKeys: number;
  /** Its records per key divided by those of all partitions: more than 1 if its keys are busier. */
  readonly byWeight: number;
}

/** The records on the partitions that were not placed by their key. */
export interface KeylessLoad {
  /** How many. */
  readonly records: number;
  /** Their share of the placed records, from 0 to 1. */
  readonly share: number;
  /** The fewest of a partition. */
  readonly min: number;
  /** The most of a partition. */
  readonly max: number;
}

/** A pattern in which partitions have records. */
export interface LoadPattern {
  /** one_partition or every_nth. */
  readonly name: string;
  /** The first partition with records. */
  readonly first: number;
  /** From one partition with records to the next, 2 or more; null where only one has any. */
  readonly step: number | null;
}

/** What is checked. */
export type KeyAspect =
  | 'cardinality'
  | 'evenness'
  | 'stability'
  | 'missing'
  | 'empty'
  | 'null_like'
  | 'encoding'

/** The result for an aspect. */
export type KeyState =
  | 'fine'
  | 'poor'
  | 'cannot_tell'

/** A finding about one aspect of the keys. Its sentences contain no keys. */
export interface KeyHealth {
  /** What was checked. */
  readonly aspect: KeyAspect;
  /** The result. */
  readonly state: KeyState;
  /** What was found, in words. */
  readonly verdict: string;
  /** What to do about it, in words; null if there is nothing to do. */
  readonly advice: string | null;
}

/** What one partition has. */
export interface PartitionLoad {
  /** The partition. */
  readonly partition: number;
  /** Its records. */
  readonly records: number;
  /** Its share of the placed records, from 0 to 1. */
  readonly share: number;
  /** Its distinct keys; an estimate unless keys_exact. */
  readonly keys: number;
  /** The bytes of its keys and values; null if the input does not have the size of every value. */
  readonly bytes: number | null;
  /**
   * Its records that were not placed by their key: they have none, or the partitioner ignored it.
   */
  readonly keyless: number;
  /**
   * Its records per second, between the first and the last timestamp of all partitions; null if
   * these are null. The log may no longer have all records of that time.
   */
  readonly recordsPerSecond: number | null;
  /** Its bytes per second; null if the bytes or the timestamps are null. */
  readonly bytesPerSecond: number | null;
}

/** One of the keys with the most records. */
export interface HotKey {
  /** The least number of its records. */
  readonly records: number;
  /** Its share of all records, from 0 to 1. */
  readonly share: number;
  /**
   * The partitions with its records, ascending. More than one only if the input has partitions;
   * none if the partitioner does not assign the key one.
   */
  readonly liesOn: number[];
  /** The greatest number of its records; more than records only if keys are not exact. */
  readonly recordsAtMost: number;
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * How records spread over partitions, and why. `spread` prints this document.
 *
 * All counts of records are weighted: a row of weight 5 is five records.
 */
export interface Spread {
  /** The version of this shape. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The partitioner that placed the records for which the input has no partition. */
  readonly partitioner: string;
  /** The client that its name was resolved to; null where a rule was named. */
  readonly resolvedTo: string | null;
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is null if there is no such doubt.
   */
  readonly versionNote: string | null;
  /** Input rows, unweighted. */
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
  /** Those of placed_records for which the input has the partition. */
  readonly explicitRecords: number;
  /** Those of placed_records that the simulated assigner placed. */
  readonly assignedRecords: number;
  /** Records without a key, on any partition or none. */
  readonly nullKeyRecords: number;
  /** Records with an empty key, on any partition or none. */
  readonly emptyKeyRecords: number;
  /** The fewest records of a partition. */
  readonly min: number;
  /** The most records of a partition. */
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
  /** Distinct keys, including an empty one; an estimate unless keys_exact. */
  readonly keys: number;
  /** Whether every distinct key was counted; false if there were too many for the memory limit. */
  readonly keysExact: boolean;
  /**
   * Whether chance explains that some partitions have more keys than others; null with one
   * partition, and when no partition was chosen by a key.
   */
  readonly hashChance: HashChance | null;
  /** How concentrated the load is on a few keys; null without a key. */
  readonly keyWeight: KeyWeight | null;
  /** Why the fullest partition is so full; null when no record with a key was placed. */
  readonly fullest: FullestPartition | null;
  /** Records on the partitions that were not placed by their key; null if there are none. */
  readonly keyless: KeylessLoad | null;
  /** A pattern in which partitions have records; null if there is none. */
  readonly pattern: LoadPattern | null;
  /**
   * The share of missing offsets, from 0 to 1, if nearly every key has only one record: then the
   * topic is probably compacted, and the numbers are not those of the records that were sent. Else
   * null.
   */
  readonly survivors: number | null;
  /**
   * The first timestamp of the placed records, in milliseconds since 1970; null if a record has
   * none, and if they are all the same.
   */
  readonly firstTimestamp: number | null;
  /** The last timestamp; null if the first one is. */
  readonly lastTimestamp: number | null;
  /** The findings about the keys, one per aspect. */
  readonly keyHealth: KeyHealth[];
  /** Every partition, from 0. */
  readonly perPartition: PartitionLoad[];
  /** The keys with the most records, most first. */
  readonly hotKeys: HotKey[];
  /** @deprecated Use `hashChance`. */
  readonly hashLuck: HashChance | null;
  /** @deprecated Use `nullKeyRecords`. */
  readonly missingKeyRecords: number;
  /** @deprecated Use `resolvedTo`. */
  readonly takenFor: string | null;
  /** @deprecated Use `unassignedRecords`. */
  readonly unkeyedRecords: number;
}

/** The kind of answer. */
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
  /** The partitioner that it is. */
  readonly partitioner: string;
}

/** A rule that gives the same partitions as another one for keys like these. */
export interface SameRule {
  /** The rule. */
  readonly rule: string;
  /**
   * If the two are the same for every key with this partition count: another count with which they
   * differ. Null if they differ for other keys.
   */
  readonly partAt: number | null;
}

/** A rule that explains the keys. */
export interface CandidateRule {
  /** The rule; the most common one where several give the same partitions for such keys. */
  readonly rule: string;
  /**
   * The commonest way in which it is used: default, setting, retired or port; null where no client
   * is known.
   */
  readonly usage: string | null;
  /** The clients that use it, the most common first. */
  readonly clients: RuleClient[];
  /** Other rules that are the same for keys like these. */
  readonly sameHere: SameRule[];
}

/** Where a record is in the log, and when it was sent. */
export interface LogPosition {
  /** The offset; null if the input has none. */
  readonly offset: number | null;
  /** The producer's time in milliseconds since 1970; null if the input has none. */
  readonly timestamp: number | null;
}

/** Where a part's records are on one partition. */
export interface LogSpan {
  /** The partition. */
  readonly partition: number;
  /** The first of these records. */
  readonly first: LogPosition;
  /** The last of these records. */
  readonly last: LogPosition;
}

/** A part of the records, and what explains it. */
export interface Part {
  /** The partition count under which it fits. */
  readonly partitions: number;
  /** Which bytes were hashed: the key itself, or a form of it. */
  readonly hashed: string;
  /**
   * The records that it explains. For a mixture this is an estimate: some records fit several
   * parts.
   */
  readonly records: number;
  /** Their share of the keyed records, from 0 to 1. */
  readonly share: number;
  /**
   * The time of the first of them in milliseconds since 1970, if it began after the others; null if
   * it wrote from the start, or if the input has no times.
   */
  readonly since: number | null;
  /**
   * The time of the last of them in milliseconds since 1970, if the others wrote clearly later;
   * otherwise null. Its producer may still come back.
   */
  readonly until: number | null;
  /**
   * The rules that explain it, the most common first; more than one if these keys cannot decide.
   */
  readonly candidates: CandidateRule[];
  /** The number of these records with each label. */
  readonly labels: Record<string, number>;
  /**
   * Where in the log the records are that only this part explains, by partition; empty without
   * offsets.
   */
  readonly spans: LogSpan[];
}

/** A formula that no client uses and that gives the right partitions. */
export interface ByHand {
  /**
   * What the formula uses of the key: number, last_number, first_number, digits, byte_sum,
   * byte_xor, first_byte, last_byte, length, hash or part.
   */
  readonly of: string;
  /** The formula in words, such as `the number in the key % 6`. */
  readonly formula: string;
  /** The client's rule that the formula uses; null if it uses none. */
  readonly rule: string | null;
  /**
   * The formula's name, such as `java+before=:`, if it is the topic's only partitioner; otherwise
   * null.
   */
  readonly partitioner: string | null;
}

/** A client that changed its default from one rule of the topic to another. */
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
 * Between which records of a partition the count changed.
 *
 * Offsets decide, since producers set the timestamps. A producer uses the old count until it reads
 * the topic's metadata again. So the last record with the old count can come after the first with
 * the new one.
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
 * A change to a greater partition count: partitions were added, or the records were copied from a
 * topic with fewer partitions.
 */
export interface CountChange {
  /** The count before. */
  readonly from: number;
  /** The count after. */
  readonly to: number;
  /** Between which records the change is on each partition; empty without offsets. */
  readonly bounds: CountBound[];
}

/**
 * A key that candidates put on different partitions. Send it with the producer: its partition shows
 * which candidate is right.
 */
export interface DecidingKey {
  /** The key, which is text. */
  readonly key: string;
  /** Where each rule puts it: rule -> partition. */
  readonly partitions: Record<string, number>;
}

/**
 * A key in a document: its bytes, and its text where they are UTF-8; or a digest instead of both.
 */
export interface ShownKey {
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** The keys of a topic that are written in one way. */
export interface KeysOfForm {
  /**
   * The encoding: text, int, long, uuid-bytes, uuid-upper, uuid-hex, json (a string in quotes),
   * json-object, envelope, struct, schema-id, apicurio, glue, binary, uuid-bytes-le (.NET's byte
   * order), trailing-space, trailing-nul, little-endian, utf-16le, utf-16be, capitals or
   * leading-zeros.
   */
  readonly encoding: string;
  /**
   * The id of their schema in its registry; null if they have none, or if it is a UUID, as in AWS
   * Glue.
   */
  readonly schemaId: number | null;
  /** What tells them from the other form, in words. */
  readonly written: string;
  /** The time of their first record in milliseconds since 1970; null if the input has no times. */
  readonly firstTimestamp: number | null;
  /** The same for their last record. */
  readonly lastTimestamp: number | null;
  /** One of the keys, for the same id in both forms; null in an answer that lists no keys. */
  readonly example: ShownKey | null;
}

/**
 * Ids that are in a topic as two different keys, because their serializer or their schema differs.
 */
export interface TwoEncodings {
  /**
   * The encoding of one key: that of the newer form, or that of the older one if the newer is text.
   */
  readonly encoding: string;
  /** How many such ids there are. */
  readonly ids: number;
  /** How many of them have records on more than one partition. */
  readonly splitIds: number;
  /**
   * How many of them are deleted under one key, and still have a value that is not newer under the
   * other.
   */
  readonly undeadIds: number;
  /** Whether these numbers are estimated from a sample of the keys. */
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
  /** What it is. */
  readonly kind: FindingKind;
  /** Whether it is a fault. */
  readonly state: ScanState;
  /** How many of the keys that were read it has split, or will move. */
  readonly keys: number;
  /**
   * When it began, in milliseconds since 1970; null if the first records already show it, or if
   * that is not known.
   */
  readonly since: number | null;
  /**
   * When its cause ended, in milliseconds since 1970; null unless `ongoing` is false. Old records
   * stay where they are.
   */
  readonly until: number | null;
  /**
   * Whether its cause still goes on. It is false only after a silence far longer than the cause's
   * longest pause, and null if the records cannot tell.
   */
  readonly ongoing: boolean | null;
  /** When its cause was last seen, in milliseconds since 1970; null if that is not known. */
  readonly lastSeen: number | null;
  /**
   * An upper bound for the cause's longest pause before that, in milliseconds; null if it is not
   * known.
   */
  readonly longestPause: number | null;
}

/** A tool whose records look like the topic's, and which can hash something else than the key. */
export interface Tool {
  /** The client's name. */
  readonly client: string;
  /**
   * What it hashes, such as database: with the partitioner that fits, or else with its usual
   * setting.
   */
  readonly hashedInput: string;
  /** The tool's setting that chooses this. */
  readonly inputSetting: string | null;
  /**
   * The tool's partitioner that puts every key where it is; null if none does, or if the keys do
   * not contain what is hashed.
   */
  readonly partitioner: string | null;
}

/** Which partitioners wrote a topic, since when, and what to set so that all agree. */
export interface Identified {
  /** The version of this shape. */
  readonly schema: number;
  /**
   * The partitioner to match: every function accepts this name. If producers disagree, it is the
   * one that the fixes set. Null if none is known.
   */
  readonly partitioner: string | null;
  /** All records. */
  readonly records: number;
  /** The records without a key. */
  readonly nullKeyRecords: number;
  /**
   * The records with an empty key. They are left out: clients that agree on all other keys can
   * differ for it.
   */
  readonly emptyKeyRecords: number;
  /** Whether only a sample of the keys was used, because there were too many. */
  readonly sampled: boolean;
  /** The answer. */
  readonly verdict: Verdict;
  /** The answer in one sentence. */
  readonly sentence: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /**
   * The number of distinct keys. Empty keys are left out: clients that agree on all other keys can
   * differ for them.
   */
  readonly keys: number;
  /** How many of these keys are on more than one partition. */
  readonly splitKeys: number;
  /**
   * The chance of coincidence, from 0 to 1: how often keys fit a known partitioner that did not
   * place them. 0 if the answer names none.
   */
  readonly chance: number;
  /** The share of the keyed records that no part explains, from 0 to 1. */
  readonly unexplainedShare: number;
  /**
   * What explains the records: one part, or the parts of a mixture, the biggest first. Empty if no
   * known partitioner does.
   */
  readonly parts: Part[];
  /**
   * A formula that no client uses and that gives the right partitions; null if none is found. If
   * there are parts too, the formula explains as many keys as they do: these keys cannot decide,
   * unless the formula has a `partitioner`.
   */
  readonly byHand: ByHand | null;
  /**
   * A client whose upgrade explains two of the parts, so that it may be the only producer; null if
   * there is none.
   */
  readonly upgrade: Upgrade | null;
  /**
   * What to set so that all producers agree; empty if they do, or if their keys repeat and never
   * meet.
   */
  readonly fixes: Fix[];
  /** The changes of the topic's partition count, the earliest first. */
  readonly changes: CountChange[];
  /** Keys that would decide between the candidates; empty unless several fit. */
  readonly decidingKeys: DecidingKey[];
  /**
   * How many keys that are on one partition the fixes would move. A copy of the topic moves their
   * old records with them.
   */
  readonly keysMovedByFixes: number;
  /** The ids that are written in two ways: each is two keys. */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be meant, so it is no
   * fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /**
   * In a topic with windowed keys, or another of Kafka's own: the keys inside whose records are on
   * more than one partition.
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
   * The tool whose records look like these, if no rule explains the keys themselves; otherwise
   * absent.
   */
  readonly tool?: Tool | null;
  /** @deprecated Use `nullKeyRecords`. */
  readonly missingKeyRecords: number;
}

/** The records of a split key on one partition. */
export interface KeyPlace {
  /** The partition. */
  readonly partition: number;
  /** The key's records there. */
  readonly records: number;
  /** The offset of the last of them; null where the input does not say it. */
  readonly lastOffset: number | null;
  /**
   * The time of the last of them in milliseconds since 1970; null where the input does not say it.
   */
  readonly lastTimestamp: number | null;
  /**
   * Whether the last of them has no value, and deletes the key; null where the input does not say
   * it.
   */
  readonly lastIsTombstone: boolean | null;
}

/** A key on more than one partition. */
export interface SplitKey {
  /**
   * Whether its newest record is a delete, and another partition still has a value. It is false if
   * the timestamps do not show which is newer.
   */
  readonly undead: boolean;
  /** Its records on each partition, in the order of the partitions. */
  readonly liesOn: KeyPlace[];
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * The keys that are on more than one partition: their order is lost, a join finds a part of their
 * records, and compaction keeps a value on each.
 */
export interface SplitKeys {
  /** The version of this shape. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** All records. */
  readonly records: number;
  /** The records without a key. */
  readonly nullKeyRecords: number;
  /** Whether only a sample of the keys was checked, because there were too many. */
  readonly sampled: boolean;
  /**
   * With a sample: how many of all records are not where the rule of the others puts them. If this
   * is 0, no key is split. Null if it is not known.
   */
  readonly misplacedRecords: number | null;
  /** The distinct keys that were checked, including an empty one. */
  readonly keys: number;
  /** The keys on more than one partition. */
  readonly splitKeys: number;
  /** The split keys that were deleted on one partition but still have an older value on another. */
  readonly undeadKeys: number;
  /**
   * The split keys that may be undead: they have a delete on one partition and a value on another,
   * but the timestamps that would show which is newer are missing or equal.
   */
  readonly undecidedKeys: number;
  /** The ids that are written in two ways: each is two keys. */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be meant, so it is no
   * fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /**
   * In a topic with windowed keys, or another of Kafka's own: the keys inside whose records are on
   * more than one partition.
   */
  readonly splitInnerKeys: number;
  /**
   * Whether the check found no fault, such as a split key or an id in two encodings; null if it
   * cannot tell.
   */
  readonly passed: boolean | null;
  /** The keys on more than one partition, in ascending order of their bytes. */
  readonly split: SplitKey[];
  /** @deprecated Use `nullKeyRecords`. */
  readonly missingKeyRecords: number;
}

/** A record on a wrong partition. */
export interface Mismatch {
  /** The input that has it. */
  readonly source: string;
  /**
   * The line in the file, from 1; in a topic the offset; for records from a program their index,
   * from 0.
   */
  readonly line: number;
  /** The record's offset; null where the input does not say it. */
  readonly offset: number | null;
  /** The record's time in milliseconds since 1970; null where the input does not say it. */
  readonly timestamp: number | null;
  /** The partition that the record is on. */
  readonly partition: number;
  /**
   * Where it should be: one partition, or one for each partition count that the topic may have had
   * then. Empty if the client refuses such a record.
   */
  readonly wanted: number[];
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** Which partitioners explain where keys are. */
export interface Identification {
  /** The answer. */
  readonly verdict: Verdict;
  /** The answer in one sentence. */
  readonly sentence: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /**
   * The number of distinct keys. Empty keys are left out: clients that agree on all other keys can
   * differ for them.
   */
  readonly keys: number;
  /** How many of these keys are on more than one partition. */
  readonly splitKeys: number;
  /**
   * The chance of coincidence, from 0 to 1: how often keys fit a known partitioner that did not
   * place them. 0 if the answer names none.
   */
  readonly chance: number;
  /** The share of the keyed records that no part explains, from 0 to 1. */
  readonly unexplainedShare: number;
  /**
   * What explains the records: one part, or the parts of a mixture, the biggest first. Empty if no
   * known partitioner does.
   */
  readonly parts: Part[];
  /**
   * A formula that no client uses and that gives the right partitions; null if none is found. If
   * there are parts too, the formula explains as many keys as they do: these keys cannot decide,
   * unless the formula has a `partitioner`.
   */
  readonly byHand: ByHand | null;
  /**
   * A client whose upgrade explains two of the parts, so that it may be the only producer; null if
   * there is none.
   */
  readonly upgrade: Upgrade | null;
  /**
   * What to set so that all producers agree; empty if they do, or if their keys repeat and never
   * meet.
   */
  readonly fixes: Fix[];
  /** The changes of the topic's partition count, the earliest first. */
  readonly changes: CountChange[];
  /** Keys that would decide between the candidates; empty unless several fit. */
  readonly decidingKeys: DecidingKey[];
  /**
   * The tool whose records look like these, if no rule explains the keys themselves; otherwise
   * absent.
   */
  readonly tool?: Tool | null;
}

/** Whether records are where a partitioner puts them. */
export interface Verified {
  /** The version of this shape. */
  readonly schema: number;
  /** The partitioner that records were checked against. */
  readonly partitioner: string;
  /** The client that its name was resolved to; null where a rule was named. */
  readonly resolvedTo: string | null;
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is null if there is no such doubt.
   */
  readonly versionNote: string | null;
  /** The topic's partition counts, the oldest first. */
  readonly partitions: number[];
  /** The records that were checked. */
  readonly records: number;
  /** The records that are on the right partition. */
  readonly rightRecords: number;
  /** The records that are on a wrong one. */
  readonly wrongRecords: number;
  /**
   * The unassigned records, for which every partition is right, and those whose key does not
   * contain what the partitioner hashes.
   */
  readonly unassignedRecords: number;
  /** The distinct keys that were checked; above a million an estimate. */
  readonly keys: number;
  /**
   * Whether the number of wrong records is within the limit; null if too few keys were checked, if
   * records could not be read, if a dump shows decoded keys, or if a history without times allows a
   * stale partition count.
   */
  readonly passed: boolean | null;
  /**
   * Which bytes were hashed: itself for the whole key, or the form of one of Kafka's own topics.
   */
  readonly hashed: string;
  /** The right records of a dead-letter topic that keep the partition of their source. */
  readonly forwardedRecords: number;
  /** The records without a key. Most partitioners leave them unassigned. */
  readonly nullKeyRecords: number;
  /** The first records that are on a wrong partition. */
  readonly mismatches: Mismatch[];
  /** Which partitioner put these records there; null if no record is wrong. */
  readonly elsewhere: Identification | null;
  /**
   * The settings with which their producers match the partitioner; empty if no record is wrong, or
   * if it is not known which partitioner wrote them.
   */
  readonly fixes: Fix[];
  /**
   * The other partitioner that wrote the whole topic, which is then consistent in itself; null if
   * there is none.
   */
  readonly writtenBy: string | null;
  /**
   * The ids that are written in two ways, among a sample of the keys. They do not fail the check.
   */
  readonly twoEncodings: TwoEncodings[];
  /**
   * The ids that differ only in letter case or in leading zeros. That may be meant, so it is no
   * fault.
   */
  readonly twoSpellings: TwoEncodings[];
  /** @deprecated Use `resolvedTo`. */
  readonly takenFor: string | null;
  /** @deprecated Use `unassignedRecords`. */
  readonly unkeyedRecords: number;
}

/** A key that was made for a partition. */
export interface KeyFor {
  /** The key, which is text. */
  readonly key: string;
  /** Its bytes in lower-case hexadecimal. */
  readonly keyHex: string;
  /** Where the partitioner puts it. */
  readonly partition: number;
}

/** Keys for the wanted partitions. */
export interface KeysFor {
  /** The version of this shape. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** The partitioner that the keys were made for. */
  readonly partitioner: string;
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is null if there is no such doubt.
   */
  readonly versionNote: string | null;
  /** The keys, in the order of the wanted partitions; fewer than wanted if no more were found. */
  readonly keys: KeyFor[];
}

/** Test keys: a service sends them, and their partitions show which partitioner it uses. */
export interface ProbeKeys {
  /** The version of this shape. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** Always null: the keys are not made for one partitioner. */
  readonly partitioner: string | null;
  /** The keys, and where each rule puts them. */
  readonly keys: DecidingKey[];
}

/** What was seen of one topic. */
export interface ComparedTopic {
  /** What the topic is called here. */
  readonly name: string;
  /** The input as it was given. */
  readonly input: string;
  /** The topic's partition count. */
  readonly partitions: number;
  /** All records. */
  readonly records: number;
  /** The records without a key. */
  readonly nullKeyRecords: number;
  /** The distinct keys that were kept, including an empty one. */
  readonly keys: number;
  /** Whether only a sample of the keys is compared, because there were too many. */
  readonly sampled: boolean;
  /** Who placed the keys, as `identify` answers it. */
  readonly verdict: Verdict;
  /** The rules that explain their partitions. */
  readonly rules: string[];
  /** What is wrong with the topic itself or deserves attention, as `identify` answers it. */
  readonly findings: TopicFinding[];
  /** @deprecated Use `nullKeyRecords`. */
  readonly missingKeyRecords: number;
}

/** The answer of a comparison. */
export type CoPartitioned =
  | 'yes'
  | 'no'
  | 'not_tested'

/** What is checked. */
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
  /** Whether the condition is met; null if that is not known. */
  readonly fine: boolean | null;
  /** What was found, in words. */
  readonly found: string;
}

/** A key that is not on the same single partition in both topics. */
export interface DifferentKey {
  /** Its partitions in the first topic, ascending. */
  readonly oneLiesOn: number[];
  /** Its partitions in the other topic, ascending. */
  readonly otherLiesOn: number[];
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** Settings with which the producers of a topic match another partitioner. */
export interface Remedy {
  /** The topic's name. */
  readonly topic: string;
  /** The rule that placed its keys. */
  readonly rule: string;
  /** The partitioner to match. */
  readonly like: string;
  /**
   * The settings that do so, for the clients that place keys by this rule by default, or else for
   * those that did so by default or have a setting for it; the most common client first. Empty
   * where none does.
   */
  readonly settings: RemedySetting[];
}

/** How two topics compare. */
export interface Comparison {
  /** The first topic's name. */
  readonly one: string;
  /** The other topic's name. */
  readonly other: string;
  /** The answer. */
  readonly copartitioned: CoPartitioned;
  /** The answer in one sentence. */
  readonly sentence: string;
  /** What was checked. */
  readonly checks: ComparisonCheck[];
  /** The keys that are in both topics, without an empty key. */
  readonly sharedKeys: number;
  /** The shared keys that are on the same single partition in both topics. */
  readonly samePartitionKeys: number;
  /** The shared keys that are on more than one partition of a topic. */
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
}

/**
 * Whether topics are co-partitioned: whether each shared key is on the same partition of both.
 * Joins, merges and mirrors need this.
 */
export interface Compared {
  /** The version of this shape. */
  readonly schema: number;
  /** The topics, in the given order. */
  readonly topics: ComparedTopic[];
  /** The first topic, compared with each of the others. */
  readonly comparisons: Comparison[];
}

/** A partitioner with a partition count. */
export interface PlanSide {
  /** The partition count. */
  readonly partitions: number;
  /** The partitioner. */
  readonly partitioner: string;
  /** The client that its name was resolved to; null where a rule was named. */
  readonly resolvedTo: string | null;
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is null if there is no such doubt.
   */
  readonly versionNote: string | null;
  /** @deprecated Use `resolvedTo`. */
  readonly takenFor: string | null;
}

/** What a partitioner does with a kind of key. */
export interface PolicyMet {
  /** The policy, such as hashed or sticky. */
  readonly policy: string;
  /** The result: partition, unassigned or refused. */
  readonly placement: string;
  /** The partition; null if none is assigned. */
  readonly partition: number | null;
}

/** What happens to a kind of key before and after the change. */
export interface Policies {
  /** Before the change. */
  readonly from: PolicyMet;
  /** After the change. */
  readonly to: PolicyMet;
}

/** A partition count, and the share of all keys that moves to reach it. */
export interface CountShare {
  /** The partition count. */
  readonly partitions: number;
  /** The share of all possible keys that moves, from 0 to 1. */
  readonly expectedShare: number;
}

/** What to do for one kind of topic. */
export interface Checklist {
  /** The kind of topic. */
  readonly topic: string;
  /** The steps, in their order. */
  readonly steps: string[];
}

/** How much goes from one partition to another, or stays. */
export interface Flow {
  /** The partition before. */
  readonly from: number;
  /** The partition after. */
  readonly to: number;
  /** The distinct keys. */
  readonly keys: number;
  /** The records of those keys. */
  readonly records: number;
}

/** A key that moves. */
export interface MovedKey {
  /** The partition before the change; null if none is assigned. */
  readonly from: number | null;
  /** The partition after the change; null if none is assigned. */
  readonly to: number | null;
  /** The key's records. */
  readonly records: number;
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** What moves when a partition count or a partitioner changes. */
export interface Plan {
  /** The version of this shape. */
  readonly schema: number;
  /** The count and the partitioner before the change. */
  readonly from: PlanSide;
  /** The count and the partitioner after it. */
  readonly to: PlanSide;
  /** What moves, in one sentence. */
  readonly sentence: string;
  /**
   * The share of all possible keys that moves, from 0 to 1. It is computed from the formulas, not
   * from the input; the empty key does not count.
   */
  readonly expectedShare: number;
  /**
   * The count before, if the count after is a multiple of it and the rule stays the same: then a
   * key stays or moves by a multiple of this. Else null.
   */
  readonly multipleOf: number | null;
  /** What happens to an empty key. */
  readonly emptyKey: Policies;
  /** What happens to a record without a key. */
  readonly nullKey: Policies;
  /**
   * Partition counts near the new one with which fewer keys move, the smallest share first. None is
   * below the old count.
   */
  readonly countsThatMoveLess: CountShare[];
  /** What to do, for each kind of topic; empty where no key moves. */
  readonly checklists: Checklist[];
  /**
   * The records that are neither where the partitioner before the change puts them, nor where a new
   * one does: another partitioner or another partition count wrote them.
   */
  readonly elsewhereRecords?: number;
  /** How much goes from each partition to each, or stays. Absent without keys to count. */
  readonly flows?: Flow[] | null;
  /**
   * The distinct keys, including an empty one. Absent without keys to count, like the numbers
   * below.
   */
  readonly keys?: number;
  /** Every key that moves, in ascending order of their bytes. Absent without keys to count. */
  readonly moved?: MovedKey[] | null;
  /** The keys that move. */
  readonly movedKeys?: number;
  /** The records that move. Those that another partitioner wrote stay. */
  readonly movedRecords?: number;
  /** The records without a key. */
  readonly nullKeyRecords?: number;
  /** All records that were counted. */
  readonly records?: number;
  /**
   * Whether only a sample of the keys was counted, because there were too many: then the numbers of
   * keys, of moved records and of records elsewhere are those of the sample.
   */
  readonly sampled?: boolean;
  /** @deprecated Use `checklists`. */
  readonly checklist: string[];
  /** @deprecated Use `nullKey`. */
  readonly missingKey: Policies;
  /** @deprecated Use `nullKeyRecords`. */
  readonly missingKeyRecords?: number;
}

/** How good a key is. */
export type KeyVerdict =
  | 'good'
  | 'fair'
  | 'poor'

/** How the values of a field change with time. */
export type MadeFrom =
  | 'time'
  | 'time_uuid'
  | 'ulid'
  | 'sequence'

/** One or several fields as the key of every record. `key` is the busiest key. */
export interface PossibleKey {
  /** The fields; the key is their text with a colon between. */
  readonly fields: string[];
  /** How good it is. */
  readonly verdict: KeyVerdict;
  /** Why, in one sentence. */
  readonly sentence: string;
  /** Its share of all records, from 0 to 1. */
  readonly heaviestShare: number;
  /** Distinct keys; an estimate unless keys_exact. */
  readonly distinctKeys: number;
  /** Whether every distinct key was counted. */
  readonly keysExact: boolean;
  /** The records with a key divided by the distinct keys; null when no record has one. */
  readonly recordsPerKey: number | null;
  /**
   * The records of the fullest partition divided by their mean: 1 is even. Null when no record has
   * a key.
   */
  readonly skew: number | null;
  /** With more partitions than this, the busiest key has more records than an average partition. */
  readonly mostPartitions: number;
  /** Records in which one of the fields is missing or empty. */
  readonly nullKeyRecords: number;
  /** How its values change with time; null if they do not. */
  readonly madeFrom: MadeFrom | null;
  /**
   * The share of the entities with several records that have several keys, from 0 to 1; null
   * without an entity that has several records.
   */
  readonly splitEntities: number | null;
  /**
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/**
 * Which field, or which fields together, make a good key: the document of `choose-key`.
 *
 * All counts of records are weighted: a row of weight 5 is five records.
 */
export interface KeyChoice {
  /** The version of this shape. */
  readonly schema: number;
  /** The topic's partition count. */
  readonly partitions: number;
  /** All records. */
  readonly records: number;
  /**
   * The field that identifies what must stay in order, such as a customer; null where none was
   * given or found.
   */
  readonly entity: string | null;
  /** Whether the entity was guessed: most other fields stay the same for one value of it. */
  readonly entityAssumed: boolean;
  /** The possible keys, the best first. */
  readonly keys: PossibleKey[];
  /** How many fields are left out because others make better keys. */
  readonly leftOut: number;
}

/** What a client does with a setting. */
export type Effect =
  | 'used'
  | 'ignored'
  | 'refused'
  | 'deprecated'
  | 'unknown'

/** What is known of one given setting. */
export interface SettingFinding {
  /** The setting's name as it was given; never its value, which might be a password. */
  readonly setting: string;
  /** What the client does with it. */
  readonly effect: Effect;
  /** More details in one line; may be empty. */
  readonly text: string;
  /** How this is known: the client that was run, or the source that was read. */
  readonly source: string;
}

/** What else to know about a client. */
export interface ClientNote {
  /** The note. */
  readonly text: string;
  /** The source: what was run or read. */
  readonly source: string;
}

/** How a configuration compares with another partitioner. */
export interface ClientLikeness {
  /** The other partitioner. */
  readonly partitioner: string;
  /** Whether every key of one byte or more goes to the same partition. */
  readonly sameKeys: boolean;
  /** Whether the same happens to an empty key. */
  readonly sameEmptyKey: boolean;
  /**
   * Whether the same happens without a key. Two clients that choose the partition when they send
   * count as the same.
   */
  readonly sameNullKey: boolean;
  /**
   * The setting that makes the client match the other one, or the line that installs copartition's
   * partitioner; null where it already matches, and where neither does this.
   */
  readonly remedy: string | null;
  /**
   * The first version of the client that has this setting; an older one must be updated first. Null
   * if all known versions have it.
   */
  readonly remedySince: string | null;
  /**
   * What else must be true for the client to match, now or with the remedy, as the words after
   * "only if"; null if the settings are enough.
   */
  readonly condition: string | null;
  /**
   * Where the client accepts code that makes it match, in the client's own words; null where it
   * already matches, and where code cannot do this.
   */
  readonly hook: string | null;
  /** @deprecated Use `sameNullKey`. */
  readonly sameMissingKey: boolean;
}

/** One of several producers in a configuration. */
export interface ProducerScope {
  /** Its service, profile and block of settings, in words. */
  readonly name: string;
  /** Its partitioner; null where the user's code or an unknown value decides. */
  readonly partitioner: string | null;
  /** How it compares with the other partitioner; null where its own one is not known. */
  readonly like: ClientLikeness | null;
  /** The names of its settings that affect partitions, or whose names suggest it. */
  readonly settings: string[];
}

/** What a client's configuration does to the partitions of its records. */
export interface CheckedConfig {
  /** The version of this shape. */
  readonly schema: number;
  /** The client's name. */
  readonly client: string;
  /** The client version in the question; null is the current one. */
  readonly version: string | null;
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is null if there is no such doubt.
   */
  readonly versionNote: string | null;
  /** The same for a version in the name of the other partitioner. */
  readonly likeVersionNote: string | null;
  /**
   * The client, its versions and the setting that decides, in words; null where the user's code
   * decides, or an unknown value.
   */
  readonly resolvedTo: string | null;
  /**
   * The partitioner that decides; null for "cannot tell": the user's code or an unknown value
   * decides, or the producers differ. The same is true of the next three members.
   */
  readonly partitioner: string | null;
  /** What happens to a key, such as murmur2. */
  readonly keyed: string | null;
  /** What happens to an empty key, such as hashed. */
  readonly emptyKey: string | null;
  /** Where a record without a key goes; with sticky the client picks. */
  readonly nullKey: string | null;
  /** The settings that affect partitions, or whose names suggest it, in the given order. */
  readonly settings: SettingFinding[];
  /** The names of all other settings. */
  readonly notKnown: string[];
  /** Notes about the client with this configuration. */
  readonly notes: ClientNote[];
  /** How it compares with another partitioner; null where it is not known who decides. */
  readonly like: ClientLikeness | null;
  /** The other clients whose default puts every key on the same partition. */
  readonly sameKeysByDefault: string[];
  /** The other clients whose default puts keys on other partitions. */
  readonly otherKeysByDefault: string[];
  /** How to check it on the running service, in words. */
  readonly confirm: string;
  /** Whether it is not known where keys go. The command then exits with 3. */
  readonly cannotTell: boolean;
  /** Each producer, if the settings describe more than one. */
  readonly scopes: ProducerScope[];
  /**
   * The services and containers that are not counted as producers: servers, consumers, unrelated
   * ones.
   */
  readonly otherServices: string[];
  /** @deprecated Use `nullKey`. */
  readonly missingKey: string | null;
  /** @deprecated Use `resolvedTo`. */
  readonly takenFor: string | null;
}

/** What one partitioner does with the key. */
export interface PartitionerAnswer {
  /** The partitioner. */
  readonly partitioner: string;
  /** `client`, or `rule` for a rule under its own name. */
  readonly kind: string;
  /** Whether a current client does this when nothing is set. */
  readonly default: boolean;
  /** What it does with a key. */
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
  /** What it does with an empty key. */
  readonly emptyKey: string;
  /** What it does without a key. */
  readonly nullKey: string;
  /** What it hashes: key, or another input such as database. */
  readonly hashedInput: string;
  /** Whether the partition holds only if the given key is that other input. */
  readonly isAssumed: boolean;
}

/** Two rules that cannot be told apart with this partition count. */
export interface SameHere {
  /** The names of both. */
  readonly rules: string[];
  /** A larger partition count with which they differ: half as many again. */
  readonly partAt: number;
}

/** What partitioners do with one key. */
export interface Explanation {
  /** The version of this shape. */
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
   * The key's text; null without a key, and where its bytes are not UTF-8. Absent where keys are
   * redacted.
   */
  readonly key?: string | null;
  /**
   * The first 12 hexadecimal digits of the key's SHA-256; null without a key. Present only where
   * keys are redacted.
   */
  readonly keyDigest?: string | null;
  /**
   * The key's bytes in lower-case hexadecimal; null without a key. Absent where keys are redacted.
   */
  readonly keyHex?: string | null;
}

/** @deprecated Use `CheckedConfig`. */
export type Diagnosed = CheckedConfig

/** @deprecated Use `HashChance`. */
export type HashLuck = HashChance

/** @deprecated Use `Plan`. */
export type Moved = Plan

/** @deprecated Use `PlanSide`. */
export type MovedSide = PlanSide

/** @deprecated Use `Spread`. */
export type SpreadOut = Spread

/** @deprecated Use `Identification`. */
export type WhoPlaced = Identification
