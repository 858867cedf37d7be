//! The `#[napi]` functions. `cargo xtask generate` writes their types to `node/runtime/binding.d.ts`.
//!
//! Each needs `catch_unwind`, or a panic would end the process. There is no `#[napi]` class and no
//! `Buffer` argument, since `node/runtime/wasm.cjs` supports neither.

mod assign;
mod batch;
mod catalogue;
mod drop_in;
mod formatted_key;
mod key;
mod partitioner;
mod settings;
