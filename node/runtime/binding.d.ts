// The types of the native module. `cargo xtask generate` writes node/runtime/binding.d.ts from
// crates/copartition-node/header.d.ts and from the `#[napi]` functions of that crate.

// napi knows only the names of the crate's own types.
type Value = unknown
type Optional<T> = T | undefined
type List<T> = T[]
type Count = number
type Handle = number
type DropInHandle = number
type PreviousPartition = number
type TotalPartitions = number
type Short = number
type Int = number
type Float = number
type Double = number
type SchemaId = number
type PartitionerName = string
type ClientName = string
type Like = string
type TopicName = string
type KeyText = string
type Utf16 = string
type Bool = boolean
type Long = bigint | number
type WindowStart = Long
type WindowEnd = Long
type Uuid = string | Uint8Array
type MessageIndexes = number[]

// napi does not see the functions in src/raw/.
export declare function partition(key: Value, partitions: Count, row: Handle): number | null
export declare function place(key: Value, handle: Handle): number | null
export declare function hash(key: Value, handle: Handle): number
export declare function murmur2(key: Value): number
export declare function crc32(key: Value): number
export declare function fnv1a(key: Value): number
export declare function kafkajsLegacy(key: Value): number
export declare function dropInPartition(
  key: Value,
  handle: DropInHandle,
  partitions: Count,
): number | null
export declare function dropInDividend(key: Value, handle: DropInHandle): number | null
export declare function unassignedPartition(
  state: number[],
  handle: DropInHandle,
  partitions: Count,
  available: Optional<number[]>,
  nowMs: number,
  draw: number,
): number | null
export declare function randomPartition(partitions: Count, draw: number): number
export declare function givenPartition(partition: Value, partitions: Count): number

/** Each setting is `name=value`. */
export declare function checkConfig(list: any, client: ClientName, settings: Optional<any>, like: Optional<Like>): string

/** Each event is JSON. */
export declare function chooseKey(list: any, events: any, partitions: Optional<Count>, options: any): string

export interface ClientInfo {
  client: string
  since: string | null
  until: string | null
  setting: string | null
  written: string
  default: boolean
  partitioner: string
  keyed: string
  emptyKey: string
  nullKey: string
  hashedInput: string
  inputSetting: string | null
  usage: string
  known: string
  version: string | null
  source: string | null
  whyNotRun: string | null
  oldestChecked: string | null
  newestChecked: string | null
  numbering: string | null
}

export declare function clients(): List<ClientInfo>

/** Each topic is `{ name, keys, observed, partitions, keyFormat }`. */
export declare function compare(list: any, topics: any, options: any): string

export declare function countBatch(list: any, pack: any, lend: any, keys: any, options: any, handle: Handle): Counts

export interface Counts {
  counts: Float64Array
  unassigned: number
}

/** Throws `count_unknown`. */
export declare function countUnknown(topic: any, reason: CountUnknownReason): never

/** Why a drop-in does not know a partition count. */
export type CountUnknownReason = 'platformatic' | 'node-rdkafka' | 'missing' | 'incomplete'

/** Returns a `nullKey` in the words of the deprecated `missingKey`. */
export declare function deprecatedPolicy(policy: string): string

export declare function explain(key: any, partitions: Count, options: any): string

/** Returns the bytes of a key in the format that the options name, or the key itself if they name none. */
export declare function formattedKey(key: any, options: any): any

export declare function groupPartition(group: KeyText, partitions: Optional<Count>): number

export declare function hashBatch(list: any, pack: any, lend: any, keys: any, options: any, handle: Handle): Uint32Array

export declare function identify(list: any, keys: any, observed: any, partitions: Count, options: any): string

/** Returns whether a partitioner has this name. */
export declare function isPartitioner(name: string): boolean

export declare function javaPartitionOrder(topic: TopicName, partitions: Count, total: Optional<TotalPartitions>): List<number>

export declare function keysFor(list: any, partitions: Count, partitioner: Optional<PartitionerName>, options: any): string

/** Returns a partitioner's handle. Its policies become read-only properties of `target`. */
export declare function open(target: any, name: PartitionerName, partitions: Count): number

/**
 * Returns `[handle, unassigned, needsCount, refreshInterval, leavesNullKey, setting]`.
 *
 * `counts` is true if the hook fetches partition counts itself, and accepts `refreshInterval`.
 * `needsCount` is true for a rule with a digest of more than 32 bits, which has no dividend.
 * `leavesNullKey` is true if the client itself places every record without a key.
 * `setting` is librdkafka's own partitioner with the same result, or empty.
 */
export declare function openDropIn(partitioner: PartitionerName, options: any, counts: boolean): [DropInHandle, string, boolean, number, boolean, string]

/** Returns the state, `[counter, resetting]`. */
export declare function openRoundRobin(options: any): List<number | boolean>

/** Returns the state, `[sticky, kafkaPython]`; null is no sticky partition. */
export declare function openStickyCache(options: any): List<null | boolean>

/** Returns the state of a topic's unassigned records: `[counter, sticky, stickyUntil]`. */
export declare function openUnassignedTopic(handle: DropInHandle, draw: number): List<number>

export interface PartitionerInfo {
  name: string
  aliases: List<string>
  keyed: string
  emptyKey: string
  nullKey: string
  hashedInput: string
  inputSetting: string | null
  clients: List<string>
}

export declare function partitioners(): List<PartitionerInfo>

export declare function placeBatch(list: any, pack: any, lend: any, keys: any, options: any, handle: Handle): Int32Array

export declare function plan(list: any, options: any): string

export declare function probeKeys(partitions: Count): string

/** Throws `key_type`. */
export declare function refuseArgument(what: string, wanted: string, value: any): never

export declare function roundRobinPartition(state: any, partitions: Count, options: any): number

/** Returns the handle that `partition` takes for a name. */
export declare function row(name: Optional<PartitionerName>): number

export declare function settings(client: ClientName, like: Like): Settings

export interface Settings {
  client: string
  version: string | null
  like: string
  possible: boolean
  written: string | null
  since: string | null
  partitioner: string | null
  hook: string | null
  dropIn: string | null
  emptyKeyDiffers: List<string> | null
  nullKeyDiffers: List<string> | null
  versionNote: string | null
  likeVersionNote: string | null
  condition: string | null
}

export declare function splitKeys(list: any, keys: any, observed: any, partitions: Count, options: any): string

export declare function spread(list: any, keys: any, partitions: Count, partitioner: Optional<PartitionerName>, options: any): string

export declare function stickyCacheOnNewBatch(state: any, random: any, prev: PreviousPartition, partitions: Count, options: any): number | null

export declare function stickyCachePartition(state: any, random: any, partitions: Count, options: any): number | null

export declare function stickyCachePlace(state: any, random: any, partitions: Count, hasRoom: any, options: any): number | null

export declare function verify(list: any, keys: any, observed: any, partitions: Count, partitioner: Optional<PartitionerName>, options: any): string

export declare function version(): string

export declare namespace key {
  export function boolean(value: Bool): Buffer
  /** The defaults are position 0, the array's length as the limit, and no flip. */
  export function byteBuffer(array: any, options: any): Buffer
  export function candidates(key: any): List<any>
  export function double(number: Double): Buffer
  export function float(number: Float): Buffer
  export function int(number: Int): Buffer
  export function jsonString(text: KeyText): Buffer
  export function kafkajsNumber(number: Double): Buffer
  export function kafkajsString(text: Utf16): Buffer
  export function kafkajsUint8Array(bytes: any): Buffer
  export function long(number: Long): Buffer
  export function rawDouble(number: Double): Buffer
  /** Without indexes, it is not Protobuf. */
  export function schemaIdHeader(guid: any, indexes: Optional<MessageIndexes>): Buffer
  export function schemaIdPrefix(schemaId: SchemaId, payload: any): Buffer
  export function schemaIdPrefixProtobuf(schemaId: SchemaId, indexes: MessageIndexes, payload: any, options: any): Buffer
  export function sessionWindowed(inner: any, start: WindowStart, end: WindowEnd): Buffer
  export function short(number: Short): Buffer
  export function string(text: Utf16): Buffer
  export function timeWindowed(inner: any, start: WindowStart): Buffer
  export function uuid(uuid: Uuid): Buffer
}
