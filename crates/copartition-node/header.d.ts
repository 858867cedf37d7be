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
