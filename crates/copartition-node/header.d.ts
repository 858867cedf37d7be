// The types of the native module. `cargo xtask generate` writes node/runtime/binding.d.ts from
// crates/copartition-node/header.d.ts and from the `#[napi]` functions of that crate.

// napi writes the names of the crate's Rust types into the signatures without defining them, so
// they are defined here.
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
type LikeName = string
type TopicName = string
type KeyText = string
type Utf16 = string
type Bool = boolean
type Long = bigint | number
type WindowStart = Long
type WindowEnd = Long
type Uuid = string | Uint8Array
type MessageIndexes = number[]
