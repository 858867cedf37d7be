/**
 * The Kafka partition that each client gives a key, bit for bit.
 *
 * A key is the serialized key's bytes: a `Uint8Array` such as a `Buffer`, or a `string`, which
 * becomes UTF-8. Clients differ for an empty key and for no key (`null`, `undefined`): see the
 * properties of each partitioner.
 *
 * A producer needs {@link partition} or {@link Partitioner}, which come first here, or the drop-in for
 * its client, such as `copartition/kafkajs`. The hashes, the catalogue and the checks of a topic follow.
 */

/**
 * Returns the partition of a key in a topic with `partitions` partitions. Returns `null` if the key
 * does not decide it: then the client or its caller chooses one when it sends.
 *
 * Pass the serialized key: the bytes that the producer sends.
 *
 * The default is Java's `(murmur2(key) & 0x7fffffff) % partitions`. `partitioner` is a name such as
 * `java`, `librdkafka:murmur2`, `kafkajs@1` or, for a part of the key, `java+before=:`. It can also be the
 * name of a setting, a class or a rule; {@link partitioners} lists them. The result's type is `number`
 * if the key is not null and the name is a literal whose partitioner places every key, as `java` does.
 *
 * @throws RangeError `partition_count`, `unknown_partitioner`, `refused` or `key_not_hashed`
 * @throws TypeError `key_type`; `unknown_partitioner` if `partitioner` is not a string
 * @example
 * partition('user-3', 6) // 5
 * partition('user-3', 6, 'librdkafka') // 0
 * partition(Buffer.from('user-3'), 6) // 5
 * partition('', 6) // 3
 * partition(null, 6) // null
 * partition(42, 6, 'java', { keyFormat: 'long' }) // 4
 * partition('2a', 12, { keyFormat: 'hex' }) // 11
 */
export function partition(key: Data, partitions: number, partitioner?: PlacesEveryKey, options?: KeyOptions): number
export function partition(key: KeyValue, partitions: number, partitioner: PlacesEveryKey | undefined, options: FormatOptions): number
export function partition(key: KeyValue, partitions: number, options: FormatOptions): number
export function partition(key: Key | KeyValue, partitions: number, options: FormatOptions): number | null
export function partition(key: Key | KeyValue, partitions: number, partitioner: string | undefined, options: FormatOptions): number | null
export function partition(key: Key, partitions: number, partitioner: string | undefined, options: KeyOptions | undefined): number | null
export function partition(key: Key, partitions: number, partitioner?: string): number | null

/**
 * A partitioner with a partition count. Both are checked when it is created. There is nothing to free.
 *
 * @throws RangeError `unknown_partitioner` or `partition_count`
 * @throws TypeError `unknown_partitioner` if `name` is not a string
 * @example
 * new Partitioner('librdkafka', 6).name // 'librdkafka:consistent_random'
 * new Partitioner('librdkafka', 6).partition('user-3') // 0
 * new Partitioner('librdkafka:murmur2', 12).nullKey // 'hashed_as_empty'
 */
export class Partitioner {
  constructor(name: string, partitions: number)

  /**
   * Returns the key's partition, or `null` when the key does not decide it. The type of a kafkajs
   * message allows no `null`, so leave its `partition` out then.
   *
   * Pass the serialized key: the bytes that the producer sends.
   *
   * @throws RangeError `refused`
   * @throws TypeError `key_type`
   * @example
   * new Partitioner('java', 3).partition('kunci-1') // 1
   */
  partition(key: Key | KeyValue, options: FormatOptions): number | null
  partition(key: Key, options: KeyOptions | undefined): number | null
  partition(key: Key): number | null

  /**
   * Returns the 32-bit hash of a key, unsigned. `hash(key) | 0` is the number that Java prints.
   *
   * @throws RangeError `no_hash` when the partitioner has none
   * @throws TypeError `key_type`, and here for `null` and `undefined` too
   * @example
   * new Partitioner('java', 3).hash('kunci-1') // 3443998164
   */
  hash(key: KeyValue, options: FormatOptions): number
  hash(key: Data, options: KeyOptions | undefined): number
  hash(key: Data): number

  /**
   * Returns the partition of each key in a column, or `null` if the key does not decide it. The
   * column's memory is not copied, unless threads share it.
   *
   * If offsets, bitmap or dictionary of a column point outside its memory, that is an error.
   *
   * @throws RangeError `refused`, with the key's row; `offsets`
   * @throws TypeError `key_type`
   * @example
   * new Partitioner('java', 6).partitionBatch(['user-1', null]) // [ 2, null ]
   * new Partitioner('java', 12).partitionBatch([42], { keyFormat: 'int' }) // [ 0 ]
   */
  partitionBatch(keys: Exclude<KeyColumn, PackedKeys>, options?: BatchOptions): (number | null)[]
  partitionBatch(keys: Exclude<NumberColumn, PackedKeys>, options: NumberOptions): (number | null)[]
  /** Packed keys get a typed array, with -1 for a key that does not decide its partition. */
  partitionBatch(keys: PackedKeys, options?: BatchOptions): Int32Array
  partitionBatch(keys: KeyColumn, options?: BatchOptions): (number | null)[] | Int32Array
  partitionBatch(keys: NumberColumn, options: NumberOptions): (number | null)[] | Int32Array

  /**
   * Returns the 32-bit hash of each key, unsigned, and `null` for a null key.
   *
   * @throws RangeError `no_hash` when the partitioner has none; `offsets`
   * @throws TypeError `key_type`
   * @example
   * new Partitioner('java', 6).hashBatch(['ab', null]) // [ 316155434, null ]
   */
  hashBatch(keys: Exclude<KeyColumn, PackedKeys>, options?: BatchOptions): (number | null)[]
  hashBatch(keys: Exclude<NumberColumn, PackedKeys>, options: NumberOptions): (number | null)[]
  /** Packed keys get a typed array, with 0 for a null key. */
  hashBatch(keys: PackedKeys, options?: BatchOptions): Uint32Array
  hashBatch(keys: KeyColumn, options?: BatchOptions): (number | null)[] | Uint32Array
  hashBatch(keys: NumberColumn, options: NumberOptions): (number | null)[] | Uint32Array

  /**
   * Returns how many of the keys go to each partition, and how many do not decide it.
   *
   * @throws RangeError `refused`, with the key's row; `offsets`
   * @throws TypeError `key_type`
   * @example
   * new Partitioner('java', 3).countBatch(['kunci-1', 'kunci-2', null]).unassigned // 1
   * new Partitioner('java', 3).countBatch(['kunci-1']).counts // [ 0, 1, 0 ]
   */
  countBatch(keys: Exclude<KeyColumn, PackedKeys>, options?: BatchOptions): Counted
  countBatch(keys: Exclude<NumberColumn, PackedKeys>, options: NumberOptions): Counted
  /** Packed keys get their counts in a typed array. */
  countBatch(keys: PackedKeys, options?: BatchOptions): Counted<Float64Array>
  countBatch(keys: KeyColumn, options?: BatchOptions): Counted | Counted<Float64Array>
  countBatch(keys: NumberColumn, options: NumberOptions): Counted | Counted<Float64Array>

  /** Returns the partitioner and the count as text. */
  toString(): string

  /** The partitioner's full name, even if it was found by an alias. */
  readonly name: string
  /** The partition count. */
  readonly partitions: number
  /** What happens to a key: a rule such as `murmur2`, or `ignored:random`. */
  readonly keyed: string
  /** What happens to an empty key, such as `hashed` or `sticky`. */
  readonly emptyKey: string
  /** What happens without a key, such as `built_in`, `hashed_as_empty` or `refused`. */
  readonly nullKey: string
  /**
   * What the client hashes: `key`, or another input such as `database` or `partition_key`.
   * `partition` refuses a client that never hashes the key, such as Maxwell, and its error names
   * the rule to use. For any other client, pass this input as the key.
   */
  readonly hashedInput: string
  /** The client's setting that chooses the hashed input; null if the key is hashed. */
  readonly inputSetting: string | null
}

/** A key. Text means its UTF-8 bytes; `null` and `undefined` mean no key. */
export type Key = Data | null | undefined

/**
 * Key bytes, not null. If they are in a `SharedArrayBuffer`, they are copied before they are
 * hashed.
 */
export type Data = string | Uint8Array

/** What the option `keyFormat` makes key bytes of. */
export type KeyValue = Data | number | bigint | boolean

/** Bytes that this package returns: a `Buffer`, if the types of Node.js are installed. */
export type Bytes = typeof globalThis extends { Buffer: { alloc(size: number): infer Buffer } }
  ? Buffer
  : Uint8Array

/*
 * Every error has a stable `code`:
 *
 * - `partition_count` (`RangeError`): not a whole number from 1 to 2147483647, or a BigInt
 * - `unknown_partitioner` (`RangeError`): no partitioner has this name; the message suggests some;
 *   a `TypeError` if it is not a string
 * - `unknown_client` (`RangeError`): no client has this name; the message suggests some
 * - `refused` (`RangeError`): the client itself refuses such a key
 * - `key_not_hashed` (`RangeError`): the partitioner is that of a tool that hashes something else
 * - `no_hash` (`RangeError`): the partitioner has no 32-bit hash
 * - `offsets` (`RangeError`): an invalid column of keys, such as offsets outside its bytes
 * - `unknown_unassigned`, `unassigned`, `count_unknown` (`RangeError`): only from the partitioners
 *   for clients, such as `copartition/kafkajs`
 * - `key_range` (`RangeError`): a number is out of range, or not whole, in {@link key} and {@link
 *   assign}
 * - `input` (`RangeError`): invalid records, with their index, or an invalid question about them
 * - `key_type` (`TypeError`): any other type, text with a lone surrogate, a view whose buffer is
 *   detached or too short, an option that the function does not have
 * - `no_analysis` (`Error`): a function about topics, in a package that was built without them
 */

/**
 * A column of keys: an array or another iterable of keys, packed bytes, a vector of apache-arrow,
 * or a table of apache-arrow with the option `column`.
 */
export type KeyColumn = Iterable<Key> | PackedKeys | ArrowVector | ArrowTable

/**
 * A column of numbers or booleans. The option `keyFormat` is how they become bytes. A typed array
 * must hold integers, so pass floats in a plain array.
 */
export type NumberColumn = Iterable<Key | KeyValue> | KeyColumn

/** Contiguous keys: key `i` is the bytes from `offsets[i]` to before `offsets[i + 1]`. */
export interface PackedKeys {
  readonly data: Uint8Array
  /** One more than there are keys. */
  readonly offsets: Int32Array | BigInt64Array
  /**
   * A bitmap: bit `i`, the least significant of a byte first, is 0 if key `i` is null. Without it
   * no key is null.
   */
  readonly validity?: Uint8Array | null | undefined
}

/** A `Vector` of apache-arrow: of text, bytes, whole numbers, or a dictionary of these. */
export interface ArrowVector {
  readonly data: readonly {
    readonly type: { readonly typeId: number }
    readonly length: number
    readonly offset: number
  }[]
}

/** A `Table` or `RecordBatch` of apache-arrow. */
export interface ArrowTable {
  getChild(name: string): ArrowVector | null
}

/** How to read a key. */
export interface KeyOptions {
  /**
   * How to convert text or numbers to key bytes; the default for text is `utf8`. The formats are
   * those of the CLI's `--key-format`. Leave it out for a key that is already serialized.
   */
  keyFormat?: KeyFormat | undefined
}

/** How to read a key that may be a number or a boolean. */
export interface FormatOptions {
  keyFormat: KeyFormat
}

/** How to read a column. */
export interface BatchOptions extends KeyOptions {
  /** The name of a table's column. */
  column?: string | undefined
}

/** How to read a column of numbers. */
export interface NumberOptions extends BatchOptions {
  keyFormat: KeyFormat
}

/**
 * A format that converts text or a number to key bytes; `int` and `long` are Java's serializers.
 * A format parses bytes as text, except that `uuid` and `uuid-bytes` also take a UUID's 16 bytes,
 * and `json-string` takes none.
 */
export type KeyFormat =
  | 'utf8'
  | 'hex'
  | 'base64'
  | 'int'
  | 'long'
  | 'uuid'
  | 'uuid-bytes'
  | 'short'
  | 'float'
  | 'double'
  | 'boolean'
  | 'json-string'
  | 'kafkajs-number'

/** The result of {@link Partitioner.countBatch}. */
export interface Counted<Counts = number[]> {
  /** The number of keys on each partition. */
  counts: Counts
  /** The number of keys that do not decide their partition. */
  unassigned: number
}

/**
 * Hashes with Kafka's murmur2, unsigned. `murmur2(data) | 0` is the number that Java prints.
 *
 * This is only the hash. Java's partition is `(murmur2(key) & 0x7fffffff) % partitions`, and without
 * the mask half of all keys can get another one: use {@link partition}.
 *
 * @throws TypeError `key_type`
 * @example
 * murmur2('ab') // 316155434
 * murmur2('21') | 0 // -973932308
 */
export function murmur2(data: KeyValue, options: FormatOptions): number
export function murmur2(data: Data): number

/**
 * Hashes with CRC-32 (IEEE), librdkafka's default and zlib's.
 *
 * @throws TypeError `key_type`
 * @example
 * crc32('kafka') // 1539077399
 */
export function crc32(data: KeyValue, options: FormatOptions): number
export function crc32(data: Data): number

/**
 * Hashes with 32-bit FNV-1a, Sarama's default.
 *
 * @throws TypeError `key_type`
 * @example
 * fnv1a('kafka') // 221496545
 */
export function fnv1a(data: KeyValue, options: FormatOptions): number
export function fnv1a(data: Data): number

/**
 * Hashes like kafkajs before 2.0.0, including its two bugs.
 *
 * @throws TypeError `key_type`
 * @example
 * kafkajsLegacy('user-123') // 210305554
 */
export function kafkajsLegacy(data: KeyValue, options: FormatOptions): number
export function kafkajsLegacy(data: Data): number

/**
 * Returns the partition of `__consumer_offsets` for a consumer group, or of `__transaction_state`
 * for a transactional id. The formula is Apache Kafka's; other brokers may differ. `partitions` is
 * 50 by default, like in Apache Kafka.
 *
 * @throws RangeError `partition_count`
 * @throws TypeError `key_type`
 * @example
 * groupPartition('my-group') // 12
 */
export function groupPartition(group: string, partitions?: number): number

/** A row of {@link partitioners}. */
export interface PartitionerInfo {
  /** The name that always means this partitioner. */
  name: string
  /** The other names under which it is found. */
  aliases: string[]
  /** As {@link Partitioner.keyed}. */
  keyed: string
  /** As {@link Partitioner.emptyKey}. */
  emptyKey: string
  /** As {@link Partitioner.nullKey}. */
  nullKey: string
  /** As {@link Partitioner.hashedInput}. */
  hashedInput: string
  /** As {@link Partitioner.inputSetting}. */
  inputSetting: string | null
  /** The clients that use it, since when, and with which setting, in words. */
  clients: string[]
}

/**
 * Lists every partitioner.
 *
 * @example
 * partitioners()[0].name // 'java'
 */
export function partitioners(): PartitionerInfo[]

/** A row of {@link clients}: one setting of a client over a range of its versions. */
export interface ClientInfo {
  /** The client's name. */
  client: string
  /** The first version that behaves like this; `null` if all known earlier versions do too. */
  since: string | null
  /** The first version that no longer does; `null` if the current one still does. */
  until: string | null
  /** The setting's short name, after the `:`; `null` when the client has no other. */
  setting: string | null
  /** What a user of the client writes, or sees named in its code. */
  written: string
  /** Whether the client does this when nothing is set. */
  default: boolean
  /** The partitioner's name. */
  partitioner: string
  /** As {@link Partitioner.keyed}. */
  keyed: string
  /** As {@link Partitioner.emptyKey}. */
  emptyKey: string
  /** As {@link Partitioner.nullKey}. */
  nullKey: string
  /** As {@link Partitioner.hashedInput}. */
  hashedInput: string
  /** As {@link Partitioner.inputSetting}. */
  inputSetting: string | null
  /** How common it is today. */
  usage: 'default' | 'setting' | 'retired' | 'port'
  /** Whether the unmodified client was run, or its source was read. */
  known: 'run' | 'read'
  /** The versions that were run. */
  version: string | null
  /** What was read. */
  source: string | null
  /** Why the client is not run. */
  whyNotRun: string | null
  /** The oldest version that was run or read; `null` if no versions are known. */
  oldestChecked: string | null
  /** The newest version that was run or read; `null` if no versions are known. */
  newestChecked: string | null
  /** Whose version numbers these are, for a client that people know by two numberings; else `null`. */
  numbering: string | null
}

/**
 * Lists every client with its settings, current and earlier ones.
 *
 * @example
 * clients()[0].client // 'java'
 */
export function clients(): ClientInfo[]

/** The result of {@link settings}. */
export interface Settings {
  /** The client to configure. */
  client: string
  /** The client version in the question; `null` for the current one. */
  version: string | null
  /** The name of the partitioner to match. */
  like: string
  /** Whether this version has a setting that does this for every key of one byte or more. */
  possible: boolean
  /**
   * The setting or the code, as the client expects it; `null` if no version has one. If `possible` is
   * false, the client must be updated first.
   */
  written: string | null
  /** The first version of the client with which this setting matches; `null` if all known ones do. */
  since: string | null
  /** The partitioner that the setting gives the client; `null` if there is no such setting. */
  partitioner: string | null
  /**
   * Where the client accepts code that does this, in the client's own words; `null` if it accepts
   * none.
   */
  hook: string | null
  /**
   * The line that installs copartition's partitioner in the client; `null` if copartition has none
   * for this client, and if the partitioner does not decide where a key goes.
   */
  dropIn: string | null
  /**
   * What happens to an empty key with the setting, and in the other client; `null` if that is the
   * same, or if it is not possible.
   */
  emptyKeyDiffers: [set: string, like: string] | null
  /** The same for a record without a key. */
  nullKeyDiffers: [set: string, like: string] | null
  /**
   * Why the result may be wrong for the client's name: its version was not checked, or it leaves
   * the tool's back end open. It is `null` if there is no such doubt.
   */
  versionNote: string | null
  /** The same for a version in the name of the other partitioner. */
  likeVersionNote: string | null
  /**
   * What else must be true for the client to match, as the words after "only if"; null if the setting
   * is enough. Without a setting, it is the condition of `dropIn` or `hook`.
   */
  condition: string | null
  /**
   * What must be true for the other client to use the partitioner `like`, as the words after
   * "only if"; null if nothing else is needed.
   */
  likeCondition: string | null
}

/**
 * Finds the setting that makes a client match a partitioner. `client` is a client's name from {@link
 * clients} other than `port`, and `like` any name of a partitioner.
 *
 * @throws RangeError `unknown_client` or `unknown_partitioner`
 * @throws TypeError for a name that is not text
 * @example
 * settings('librdkafka', 'java').written // 'partitioner=murmur2_random'
 * settings('java', 'librdkafka').possible // false
 */
export function settings(client: string, like: string): Settings

/**
 * The keys of records: an array, or any iterable, which is read once; or a column of text or bytes,
 * which is copied. Numbers need the option `keyFormat`.
 */
export type Keys = Iterable<Key | KeyValue> | PackedKeys | ArrowVector

/**
 * A record as a consumer delivers it. {@link identify}, {@link splitKeys} and {@link verify} take
 * either records, or their keys and partitions as two columns.
 */
export interface TopicRecord {
  readonly key?: Key | KeyValue
  /** The partition that it is on. */
  readonly partition: number
  /** Its offset in the partition; kafkajs has it as text. */
  readonly offset?: number | bigint | string | null | undefined
  /** Milliseconds since 1970; kafkajs has them as text. */
  readonly timestamp?: number | bigint | string | null | undefined
  /**
   * `null` is a tombstone, which deletes the key. `undefined` means unknown, and can hide a delete
   * that had no effect. The deserializers of `@platformatic/kafka` return `undefined` for a
   * tombstone, so pass `value ?? null` there.
   */
  readonly value?: unknown
}

/**
 * A number for each record: an array, a typed array, a vector of apache-arrow or any iterable. Null
 * means unknown.
 */
export type Numbers = Iterable<number | bigint | null | undefined>

/** The same where 64 bits may be needed. */
export type Longs = Iterable<number | bigint | null | undefined>

/**
 * How the keys are given, and further columns of records. Each has the same length as the keys, and
 * null means unknown.
 */
export interface Columns {
  /**
   * How text and numbers become key bytes; default: text is UTF-8, and numbers are refused. Leave
   * it out for keys that are already serialized.
   */
  keyFormat?: KeyFormat | undefined
  /** How many records each stands for; default 1. */
  weights?: Numbers | undefined
  /**
   * The record's offset in its partition; a negative number means none. Without it, the records are
   * in the log's order.
   */
  offsets?: Longs | undefined
  /**
   * Seconds, milliseconds, microseconds or nanoseconds since 1970, as the number's size shows. A
   * negative number means none.
   */
  timestamps?: Longs | undefined
  /** Whether the record has no value. */
  tombstones?: Iterable<boolean | null | undefined> | undefined
}

/** The option of all functions that remember a topic's keys. */
export interface KeyMemoryOptions {
  /**
   * The memory limit for the keys of a topic, like the CLI's `--key-memory`: a number of bytes, or a
   * string such as `'1G'`. The default is 64 MiB for `identify` and `verify`, and otherwise 256 MiB.
   */
  keyMemory?: number | string | undefined
}

/** The options of {@link identify}. */
export interface IdentifyOptions extends Columns, KeyMemoryOptions {
  /** What to group records by, such as a header; each part of the answer has the counts. */
  labels?: Iterable<string | null | undefined> | undefined
}

/**
 * Finds the partitioners that wrote a topic. `observed` is the partition that each record is on,
 * and `partitions` the topic's current count. The call blocks until it is finished: use a worker
 * thread for many records.
 *
 * @throws RangeError `partition_count`, `key_range`, or `input` for different lengths and for
 * partitions that do not exist
 * @throws TypeError `key_type`
 * @example
 * identify(['user-1', 'user-2', 'user-3'], [2, 2, 5], 6).verdict // 'too_few'
 * identify([{ key: 'user-1', partition: 2 }], 6).verdict // 'too_few'
 */
export function identify(
  keys: Keys,
  observed: Numbers,
  partitions: number,
  options?: IdentifyOptions,
): Identified
export function identify(
  records: Iterable<TopicRecord>,
  partitions: number,
  options?: IdentifyOptions,
): Identified

/**
 * Finds the keys that are on more than one partition of a topic. It needs no partitioner. With
 * `tombstones` and `timestamps` it also finds deletes that had no effect. `undecidedKeys` counts the
 * keys for which that stays open, because their timestamps are missing or equal.
 *
 * @throws RangeError as {@link identify}
 * @throws TypeError `key_type`
 * @example
 * splitKeys(['a', 'a'], [2, 0], 6, { tombstones: [false, true], timestamps: [1, 2] }).split[0].undead // true
 */
export function splitKeys(
  keys: Keys,
  observed: Numbers,
  partitions: number,
  options?: Columns & KeyMemoryOptions,
): SplitKeys
export function splitKeys(
  records: Iterable<TopicRecord>,
  partitions: number,
  options?: Columns & KeyMemoryOptions,
): SplitKeys

/** The options of {@link verify}. */
export interface VerifyOptions extends KeyMemoryOptions {
  /** As in {@link Columns}. */
  keyFormat?: KeyFormat | undefined
  /** As in {@link Columns}. */
  weights?: Numbers | undefined
  /** As in {@link Columns}. */
  offsets?: Longs | undefined
  /** As in {@link Columns}. */
  timestamps?: Longs | undefined
  /**
   * Ignores older records: a Date, a number as in `timestamps`, or text like
   * `'2026-11-30T02:10:08Z'`. Seconds may have a fraction. Every record then needs a timestamp.
   */
  since?: Date | number | bigint | string | undefined
  /** The partition counts that the topic had, the oldest first: `'12,24@TIME'`. */
  history?: string | undefined
  /** Only check these keys; default all. */
  only?: Iterable<KeyValue> | undefined
  /**
   * How many records may be on a wrong partition: a number or `'0.5%'`; default 0. An id that is
   * written in two ways, on different partitions, counts as one such record, and so does a damaged
   * key or a key whose windows are split. If you pass it, a topic can pass although it has too many
   * schema ids to compare them.
   */
  maxMismatch?: number | string | undefined
  /**
   * How many keys must be checked. The default is as many as in `only`, or else 1. With 0, an
   * input without records passes.
   */
  minKeys?: number | undefined
  /** How many mismatches to list; default 10. */
  top?: number | undefined
}

/**
 * Checks whether records are where a partitioner puts them. `passed` is null if too few keys were
 * checked, if `history` needs a time, or if text keys seem to be decoded: then pass
 * `suggestedKeyFormat` as `keyFormat`. The `line` of a mismatch is its index in `keys`.
 *
 * @throws RangeError as {@link identify}, and `unknown_partitioner`
 * @throws TypeError `key_type`, `unknown_partitioner`
 * @example
 * verify(['user-1', 'user-3'], [2, 0], 6).passed // false
 * verify(['user-1', 'user-3'], [2, 0], 6).mismatches[0].wanted // [ 5 ]
 */
export function verify(
  keys: Keys,
  observed: Numbers,
  partitions: number,
  partitioner?: string,
  options?: VerifyOptions,
): Verified
export function verify(
  keys: Keys,
  observed: Numbers,
  partitions: number,
  options: VerifyOptions,
): Verified
export function verify(
  records: Iterable<TopicRecord>,
  partitions: number,
  partitioner?: string,
  options?: VerifyOptions,
): Verified
export function verify(
  records: Iterable<TopicRecord>,
  partitions: number,
  options: VerifyOptions,
): Verified

/** The options of {@link spread}. */
export interface SpreadOptions extends KeyMemoryOptions {
  /** As in {@link Columns}. */
  keyFormat?: KeyFormat | undefined
  /**
   * The partition that each record is on. It overrides the partitioner, so leave it out to see the
   * load that the partitioner would give. `explicitRecords` counts the records that had one.
   */
  observed?: Numbers | undefined
  /** As in {@link Columns}. */
  weights?: Numbers | undefined
  /**
   * How to count records whose key does not decide the partition: `'apart'` (the default),
   * `'round-robin'`, `'sticky:RECORDS_PER_BATCH'` or `'builtin:BYTES'`.
   */
  unassigned?: string | undefined
  /** The seed for random choices; default 0. */
  seed?: number | undefined
  /** How many of the busiest keys to list; default 10. */
  top?: number | undefined
}

/**
 * Counts how records spread over partitions, and explains why. With more than 500,000 distinct
 * keys, their number is an estimate, and the counts of the hot keys have a guaranteed error.
 * If you name a partitioner, an `observed` record that it puts elsewhere is an error.
 *
 * @throws RangeError as {@link verify}
 * @throws TypeError `key_type`, `unknown_partitioner`
 * @example
 * spread(['user-1', 'user-2', 'user-3', 'user-1'], 6).hotKeys[0].key // 'user-1'
 */
export function spread(
  keys: Keys,
  partitions: number,
  partitioner?: string,
  options?: SpreadOptions,
): Spread
export function spread(keys: Keys, partitions: number, options: SpreadOptions): Spread

/** A topic for {@link compare}. */
export interface Topic {
  /** The topic's name in the answer. */
  name: string
  keys: Keys
  /** As in {@link Columns}. */
  keyFormat?: KeyFormat | undefined
  /** The partition that each record is on. */
  observed: Numbers
  /** As in {@link Columns}. */
  weights?: Numbers | undefined
  /** The topic's partition count. */
  partitions: number
}

/**
 * Checks whether topics are co-partitioned. It compares the first one with each of the others, key
 * by key, and returns the reason and the fix. Each comparison lists the first `top` keys that
 * differ; default 10.
 *
 * @throws RangeError as {@link identify}
 * @throws TypeError `key_type`
 * @example
 * compare(Array(2).fill({ name: 'a', keys: ['x'], observed: [1], partitions: 6 })).schema // 1
 */
export function compare(
  topics: Iterable<Topic>,
  options?: { top?: number | undefined } & KeyMemoryOptions,
): Compared

/** The options of {@link plan}. */
export interface PlanOptions extends KeyMemoryOptions {
  /** The topic's current partition count. */
  partitions: number
  /** The count after the change; default the same. */
  to?: number | undefined
  /**
   * The current partitioner. The default is the one that wrote the `observed` records, or `java` if
   * that is not known.
   */
  partitioner?: string | undefined
  /** The partitioner after the change; default the same. */
  toPartitioner?: string | undefined
  /** The keys of records; without them the answer is about all possible keys. */
  keys?: Keys | undefined
  /** As in {@link Columns}. */
  keyFormat?: KeyFormat | undefined
  /** The partitions that they are on, to find records that another partitioner wrote. */
  observed?: Numbers | undefined
  /** As in {@link Columns}. */
  weights?: Numbers | undefined
}

/**
 * Returns what moves when a topic's partition count or its producers' partitioner changes, with a
 * checklist. With `keys`, it has the fullest partition's share of the records before and after.
 *
 * @throws RangeError as {@link verify}
 * @throws TypeError `key_type`, `unknown_partitioner`
 * @example
 * plan({ partitions: 6, to: 8 }).expectedShare // 0.75
 * plan({ partitions: 6, to: 12, keys: ['user-1', 'user-9', 'user-10'] }).movedKeys // 2
 */
export function plan(options: PlanOptions): Plan

/** The options of {@link explain}. */
export interface ExplainOptions {
  /** As in {@link Columns}. */
  keyFormat?: KeyFormat | undefined
  /** Adds retired clients and settings, and the rules under their own names. */
  all?: boolean | undefined
}

/**
 * Shows the partition that each client gives a key, side by side.
 *
 * @throws RangeError `partition_count`
 * @throws TypeError `key_type`
 * @example
 * explain('user-3', 6).answers[0].partition // 5
 */
export function explain(
  key: Key | KeyValue,
  partitions: number,
  options?: ExplainOptions,
): Explanation

/** The options of {@link chooseKey}. */
export interface ChooseKeyOptions {
  /** The keys to compare, each with one field or several; default all fields. */
  keys?: Iterable<string | Iterable<string>> | undefined
  /** The field that identifies what must stay in order, such as `'orderId'`. */
  entity?: string | undefined
  /** The field with the number of records that an event stands for. */
  weight?: string | undefined
}

/**
 * Compares the fields of events as keys, and finds good ones. A nested field has a dotted path,
 * such as `order.id`. `partitions` is 12 by default, and the load is that with `partitioner`.
 *
 * @throws RangeError `partition_count`, `input`
 * @throws TypeError `key_type`, `unknown_partitioner`
 * @example
 * chooseKey(Array.from({ length: 600 }, (_, n) => ({ userId: n % 99, n }))).keys[0].fields // [ 'userId' ]
 */
export function chooseKey(
  events: Iterable<object>,
  partitions?: number,
  partitioner?: string,
  options?: ChooseKeyOptions,
): KeyChoice
export function chooseKey(
  events: Iterable<object>,
  partitions: number | undefined,
  options: ChooseKeyOptions | undefined,
): KeyChoice

/** The options of {@link keysFor}. */
export interface KeysForOptions {
  /** The partition or partitions that need keys; default all. */
  partition?: number | Iterable<number> | undefined
  /** How many keys for each; default 1. */
  each?: number | undefined
  /** What each key starts with; default `key-`. */
  prefix?: string | undefined
}

/**
 * Makes keys for given partitions: a prefix and a number.
 *
 * @throws RangeError `partition_count`, `unknown_partitioner`, `key_range`, `input`
 * @throws TypeError `key_type`, `unknown_partitioner`
 * @example
 * keysFor(6, 'java', { partition: 5, prefix: 'user-' }).keys[0].key // 'user-3'
 */
export function keysFor(
  partitions: number,
  partitioner?: string,
  options?: KeysForOptions,
): KeysFor
export function keysFor(partitions: number, options: KeysForOptions): KeysFor

/**
 * Makes keys that show which partitioner a service uses. Send each as a record's key, and pass their
 * partitions to {@link identify} or {@link verify}.
 *
 * @throws RangeError `partition_count`
 * @example
 * probeKeys(12).keys[0].key // 'probe-0'
 */
export function probeKeys(partitions: number): ProbeKeys

/**
 * Returns what a client's configuration does, and whether its keys go to the same partitions as
 * another client's. `client` is a client's name, with or without `@version`; `settings` are its
 * settings, as an object or as an array of `'name=value'` strings; `like` is `java` by default. A
 * configuration does not prove what really runs: check that with {@link probeKeys}.
 *
 * For node-rdkafka and confluent-kafka-javascript, add the prefix `topic.` to the settings of
 * `Producer`'s second argument. Leave out a `topic.partitioner` from its first argument, where it
 * may have no effect.
 *
 * @throws RangeError `unknown_client`, `unknown_partitioner`
 * @throws TypeError `key_type`; `unknown_client` or `unknown_partitioner` for a name that is not
 * text
 * @example
 * checkConfig('librdkafka', { partitioner: 'murmur2_random' }).like.sameKeys // true
 * checkConfig('librdkafka').like.remedy // 'partitioner=murmur2_random'
 */
export function checkConfig(
  client: string,
  settings?: Iterable<string> | Readonly<Record<string, unknown>>,
  like?: string,
): CheckedConfig

/**
 * What each client's serializer writes for a value, and the possible values of given bytes. Two
 * producers with the same partitioner still disagree if their key bytes differ.
 *
 * Each function accepts one type and does not guess. None of them accepts `null`, because every
 * serializer turns that into a null key. The results are new Buffers.
 *
 * @example
 * partition('42', 12) // 4
 * partition(key.int(42), 12) // 0
 * partition(key.long(42), 12) // 4
 */
export namespace key {
  /**
   * Returns what Java's `StringSerializer` writes: UTF-8, and one `?` for each surrogate without
   * its pair.
   *
   * @throws TypeError `key_type`
   * @example
   * key.string('né') // <Buffer 6e c3 a9>
   * key.string('a\ud800b') // <Buffer 61 3f 62>
   */
  function string(text: string): Bytes

  /**
   * Returns what `IntegerSerializer` writes, Java's and confluent_kafka's: four bytes, big-endian.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`; a bigint too
   * @example
   * key.int(-2) // <Buffer ff ff ff fe>
   */
  function int(value: number): Bytes

  /**
   * Returns what Java's `LongSerializer` writes: eight bytes, big-endian. A number must not be
   * above `Number.MAX_SAFE_INTEGER`, since larger ones are not exact: use a BigInt.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.long(42) // <Buffer 00 00 00 00 00 00 00 2a>
   * key.long(-(2n ** 63n)) // <Buffer 80 00 00 00 00 00 00 00>
   */
  function long(value: bigint | number): Bytes

  /**
   * Returns what Java's `ShortSerializer` writes: two bytes, big-endian.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.short(42) // <Buffer 00 2a>
   */
  function short(value: number): Bytes

  /**
   * Returns what Java's `FloatSerializer` writes: the four bytes of the IEEE 754 number,
   * big-endian. The value is rounded to the nearest float, as by `Math.fround`. -0 differs from 0,
   * and NaN is `7fc00000`.
   *
   * @throws RangeError `key_range` for a finite number that is too large for a float
   * @throws TypeError `key_type`
   * @example
   * key.float(1.5) // <Buffer 3f c0 00 00>
   */
  function float(value: number): Bytes

  /**
   * Returns what Java's `DoubleSerializer` writes: the eight bytes of the IEEE 754 number,
   * big-endian. -0 differs from 0, and NaN is `7ff8000000000000`.
   *
   * @throws TypeError `key_type`
   * @example
   * key.double(1.5) // <Buffer 3f f8 00 00 00 00 00 00>
   */
  function double(value: number): Bytes

  /**
   * Returns what confluent_kafka's `DoubleSerializer` writes, and .NET's (read, not run). They keep
   * the payload of a NaN, but Java does not. JavaScript has only one NaN, so that both functions do
   * the same here.
   *
   * @throws TypeError `key_type`
   * @example
   * key.rawDouble(-0) // <Buffer 80 00 00 00 00 00 00 00>
   */
  function rawDouble(value: number): Bytes

  /**
   * Returns what Java's `BooleanSerializer` writes: 1 or 0 in one byte.
   *
   * @throws TypeError `key_type`
   * @example
   * key.boolean(true) // <Buffer 01>
   */
  function boolean(value: boolean): Bytes

  /**
   * Returns what Java's `UUIDSerializer` writes: 36 lower-case characters. `uuid` has 36
   * characters, in either case, or 16 bytes.
   *
   * @throws TypeError `key_type`
   * @example
   * key.uuid('123E4567-E89B-12D3-A456-426614174000').toString().slice(0, 8) // '123e4567'
   * key.uuid(new Uint8Array(16)).toString() // '00000000-0000-0000-0000-000000000000'
   */
  function uuid(uuid: string | Uint8Array): Bytes

  /** The state of a `java.nio.ByteBuffer`, and the serializer's version. */
  interface ByteBufferOptions {
    /** The buffer's position, from 0 to `limit`; default 0. */
    position?: number | undefined
    /** The buffer's limit, from 0 to the array's length, which is the default. */
    limit?: number | undefined
    /** Whether it is kafka-clients 3.4.0 to 3.5.1 or 3.6.0; default `false`. */
    flips?: boolean | undefined
  }

  /**
   * Returns the part of a heap buffer that Java's `ByteBufferSerializer` sends: from 0 to the
   * limit; the position is ignored. Versions that flip the buffer send from 0 to the position, or
   * the whole array if position is 0 and limit its length.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.byteBuffer(Buffer.from('ab\0\0'), { position: 2 }) // <Buffer 61 62 00 00>
   * key.byteBuffer(Buffer.from('ab\0\0'), { position: 2, flips: true }) // <Buffer 61 62>
   */
  function byteBuffer(array: Uint8Array, options?: ByteBufferOptions): Bytes

  /**
   * Returns what kafkajs writes for a string: UTF-8, and U+FFFD for each surrogate without its
   * pair.
   *
   * @throws TypeError `key_type`
   * @example
   * key.kafkajsString('a\ud800') // <Buffer 61 ef bf bd>
   */
  function kafkajsString(text: string): Bytes

  /**
   * Returns what kafkajs hashes for a number: the text `String(value)`. Since Kafka 0.11 kafkajs
   * cannot send such a key: send the text.
   *
   * @throws TypeError `key_type`
   * @example
   * key.kafkajsNumber(42).toString() // '42'
   * key.kafkajsNumber(1e21).toString() // '1e+21'
   */
  function kafkajsNumber(value: number): Bytes

  /**
   * Returns what kafkajs hashes for a `Uint8Array` that is not a `Buffer`: its elements in decimal,
   * separated by commas. Since Kafka 0.11 kafkajs writes such a key with a wrong length: send a
   * `Buffer` instead.
   *
   * @throws TypeError `key_type`
   * @example
   * key.kafkajsUint8Array(Uint8Array.of(1, 2, 255)).toString() // '1,2,255'
   */
  function kafkajsUint8Array(bytes: Uint8Array): Bytes

  /**
   * Returns a text in JSON's quotes, as `JSON.stringify` writes it, in UTF-8.
   *
   * @throws TypeError `key_type`, also for a lone surrogate
   * @example
   * key.jsonString('user-1').toString() // '"user-1"'
   */
  function jsonString(text: string): Bytes

  /**
   * Returns a payload with its schema id: a zero byte, the id in four bytes, the payload.
   * Schema-registry serializers write Avro and JSON Schema like this, and
   * `@kafkajs/confluent-schema-registry` Protobuf too. Another id for the same schema is another
   * key.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.schemaIdPrefix(7, 'a') // <Buffer 00 00 00 00 07 61>
   */
  function schemaIdPrefix(schemaId: number, payload: Data): Bytes

  /** How to write message indexes. */
  interface ProtobufOptions {
    /** Whether confluent_kafka's `use.deprecated.format` is set; default `false`. */
    deprecated?: boolean | undefined
  }

  /**
   * Returns a Protobuf payload with its schema id and its message indexes: the path to the message
   * in its file, `[0]` for the first.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.schemaIdPrefixProtobuf(7, [0], 'a') // <Buffer 00 00 00 00 07 00 61>
   * key.schemaIdPrefixProtobuf(7, [2, 1], 'a') // <Buffer 00 00 00 00 07 04 04 02 61>
   * key.schemaIdPrefixProtobuf(7, [2], '', { deprecated: true }) // <Buffer 00 00 00 00 07 01 02>
   */
  function schemaIdPrefixProtobuf(
    schemaId: number,
    messageIndexes: readonly number[],
    payload: Data,
    options?: ProtobufOptions,
  ): Bytes

  /**
   * Returns the value of the header `__key_schema_id` that a serializer in header mode sends: the
   * byte 1, the schema's GUID, and for Protobuf the message indexes. The key is then only the
   * payload. `guid` has 36 characters or 16 bytes.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.schemaIdHeader('89791762-2336-40cb-a5d5-df36e31d28fd').length // 17
   * key.schemaIdHeader('89791762-2336-40cb-a5d5-df36e31d28fd', [0]).length // 18
   */
  function schemaIdHeader(guid: string | Uint8Array, messageIndexes?: readonly number[]): Bytes

  /**
   * Returns what Kafka Streams' `TimeWindowedSerializer` writes: the inner key, then the window's
   * start, in milliseconds since 1970.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.timeWindowed('a', 1) // <Buffer 61 00 00 00 00 00 00 00 01>
   */
  function timeWindowed(inner: Data, start: bigint | number): Bytes

  /**
   * Returns what Kafka Streams' `SessionWindowedSerializer` writes: the inner key, the window's
   * end, then its start, in milliseconds since 1970.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * key.sessionWindowed('', 1, 2) // <Buffer 00 00 00 00 00 00 00 02 00 00 00 00 00 00 00 01>
   */
  function sessionWindowed(inner: Data, start: bigint | number, end: bigint | number): Bytes

  /** A possible reading of key bytes: the form, the value as text, and the payload or inner key. */
  type Candidate = Plain | SchemaIdPrefix | SchemaIdPrefixProtobuf | TimeWindowed | SessionWindowed

  /** A form without a payload or an inner key. */
  interface Plain {
    form:
      | 'utf8'
      | 'json-string'
      | 'uuid'
      | 'boolean'
      | 'short'
      | 'int'
      | 'float'
      | 'long'
      | 'double'
      | 'uuid-bytes'
    value: string
  }

  /** Of {@link schemaIdPrefix}. */
  interface SchemaIdPrefix {
    form: 'schema-id-prefix'
    value: string
    schemaId: number
    payload: Bytes
  }

  /** Of {@link schemaIdPrefixProtobuf}. */
  interface SchemaIdPrefixProtobuf {
    form: 'schema-id-prefix-protobuf' | 'schema-id-prefix-protobuf-deprecated'
    value: string
    schemaId: number
    messageIndexes: number[]
    payload: Bytes
  }

  /** Of {@link timeWindowed}. */
  interface TimeWindowed {
    form: 'time-windowed'
    value: string
    inner: Bytes
    /** In milliseconds since 1970. */
    start: number
  }

  /** Of {@link sessionWindowed}. */
  interface SessionWindowed {
    form: 'session-windowed'
    value: string
    inner: Bytes
    /** In milliseconds since 1970. */
    start: number
    /** In milliseconds since 1970. */
    end: number
  }

  /**
   * Returns all possible readings of a key's bytes: several if they are ambiguous, as eight bytes
   * always are, and none if they match no form.
   *
   * @throws TypeError `key_type`
   * @example
   * key.candidates('user-1') // [ { form: 'utf8', value: 'user-1' } ]
   * key.candidates(Buffer.from([0, 42])) // [ { form: 'short', value: '42' } ]
   * key.candidates(key.int(42)).map(({ form }) => form) // [ 'int', 'float' ]
   */
  function candidates(key: Data): Candidate[]
}

/**
 * How clients spread the records of one topic whose key does not decide the partition. Each method
 * needs the topic's partitions as the client sees them at that moment, and a function for random
 * draws: the same draws give the same partitions.
 */
export namespace assign {
  /** The partitions that have a leader. */
  interface AvailableOptions {
    /**
     * Their ids, distinct, in the client's own order: {@link javaPartitionOrder} for Java,
     * ascending for most. The default is all of them, ascending. If none is available, clients
     * choose among all.
     */
    available?: readonly number[] | undefined
  }

  /** The partitions that have a leader, and a function for random draws. */
  interface DrawOptions extends AvailableOptions {
    /**
     * Returns a whole number from -2^31 to 2^31-1, like Java's `nextInt()`. It is called exactly
     * when the client draws. The default uses `Math.random()`.
     */
    draw?: (() => number) | undefined
  }

  /** Where a {@link RoundRobin} starts. */
  interface RoundRobinOptions {
    /** The counter's initial value, from 0 to 2^32-1; default 0. */
    counter?: number | undefined
    /** Whether the counter starts again at 0 after the last partition; default `false`. */
    resetting?: boolean | undefined
  }

  /**
   * Round robin: one partition after the other.
   *
   * Platformatic uses this without a key; Java up to 2.3 and kafkajs too, with a random `counter`.
   * With `resetting` it is the round robin of Sarama and franz-go.
   *
   * @throws RangeError `key_range`
   * @throws TypeError `key_type`
   * @example
   * new assign.RoundRobin({ counter: 4 }).partition(3) // 1
   */
  class RoundRobin {
    constructor(options?: RoundRobinOptions)

    /**
     * Returns the next record's partition, and advances the counter.
     *
     * @throws RangeError `partition_count`, or `key_range` for an id that is not below it
     * @throws TypeError `key_type`
     * @example
     * new assign.RoundRobin().partition(3, { available: [2, 0] }) // 2
     */
    partition(partitions: number, options?: AvailableOptions): number
  }

  /** Which client a {@link StickyCache} is for. */
  interface StickyCacheOptions {
    /** Whether it is that of kafka-python 3 instead of Java's; default `false`. */
    kafkaPython?: boolean | undefined
  }

  /**
   * The sticky partition of one topic, kept until a record opens a batch. Java 2.4 to 3.2 does this
   * without a key, and so do its `UniformStickyPartitioner` and the `StickyPartitioner` of
   * kafka-python 3, which also changes a partition that is no longer available.
   *
   * If `draw` always returns the same number, a change to another partition never ends, as in Java.
   * If a function throws, the sticky partition stays the same.
   *
   * @throws TypeError `key_type`
   * @example
   * new assign.StickyCache({ kafkaPython: true }).partition(3, { draw: () => -1 }) // 1
   */
  class StickyCache {
    constructor(options?: StickyCacheOptions)

    /**
     * Returns the sticky partition, and chooses it first if there is none.
     *
     * @throws RangeError `partition_count`, or `key_range` for an id or a draw
     * @throws TypeError `key_type`
     * @example
     * new assign.StickyCache().partition(3, { draw: () => 5 }) // 2
     */
    partition(partitions: number, options?: DrawOptions): number

    /**
     * Changes the sticky partition, because a record for partition `prev` opens a batch, and
     * returns it. If it is no longer `prev`, it stays. `null` if kafka-python has not chosen one
     * yet.
     *
     * @throws RangeError `partition_count`, or `key_range` for `prev`, an id or a draw
     * @throws TypeError `key_type`
     * @example
     * new assign.StickyCache().onNewBatch(0, 3, { available: [1] }) // 1
     * new assign.StickyCache({ kafkaPython: true }).onNewBatch(0, 3) // null
     */
    onNewBatch(prev: number, partitions: number, options?: DrawOptions): number | null

    /**
     * Returns the partition to which the producer sends the next record without a key. `hasRoom`
     * returns whether a partition has an open batch with room for the record. If not, the producer
     * calls {@link onNewBatch} and the record goes to the new partition.
     *
     * @throws RangeError `partition_count`, or `key_range` for an id or a draw
     * @throws TypeError `key_type`
     * @example
     * new assign.StickyCache().place(3, () => true, { draw: () => 5 }) // 2
     */
    place(
      partitions: number,
      hasRoom: (partition: number) => boolean,
      options?: DrawOptions,
    ): number
  }

  /**
   * Returns a topic's partitions in the order of a Java producer's list, since 2.2. It depends on
   * the topic's name and on `total`, the number of partitions of all topics that the producer
   * knows; default `partitions`.
   *
   * @throws RangeError `partition_count`; `key_range` for more than 2^20 partitions, or a `total`
   * that is not a whole number from 0 to 2^31-1
   * @throws TypeError `key_type`
   * @example
   * assign.javaPartitionOrder('t', 3) // [ 1, 0, 2 ]
   */
  function javaPartitionOrder(topic: string, partitions: number, total?: number): number[]
}

/** This package's version. */
export const version: string

/** The `code` of a {@link CopartitionError}. `docs/errors.md` explains the codes. */
export type ErrorCode =
  | 'partition_count'
  | 'unknown_partitioner'
  | 'unknown_client'
  | 'key_type'
  | 'key_range'
  | 'refused'
  | 'key_not_hashed'
  | 'no_hash'
  | 'offsets'
  | 'input'
  | 'no_analysis'
  | 'unassigned'
  | 'unknown_unassigned'
  | 'count_unknown'
  | 'native_module'
  | 'memory'
  | 'node_api'
  | 'panic'

/**
 * An error of this package: a `TypeError`, a `RangeError` or a plain `Error`, with a stable `code`.
 * This is a type and not a class, so compare the code instead of using `instanceof`.
 */
export interface CopartitionError extends Error {
  code: ErrorCode
}

import type { PlacesEveryKey } from './runtime/names'

// The results of the checks of a topic.
import type {
  CheckedConfig,
  Compared,
  Explanation,
  Identified,
  KeyChoice,
  KeysFor,
  Plan,
  ProbeKeys,
  SplitKeys,
  Spread,
  Verified,
} from './runtime/results'

export * from './runtime/results'
