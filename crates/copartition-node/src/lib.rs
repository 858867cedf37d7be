//! copartition for Node.js: converts JavaScript values, and calls the core.
//!
//! Start with `partition` in [`raw`]. It reads its key with [`convert::key`], and the core does the rest.
//!
//! [`exports`] has the `#[napi]` functions, and [`raw`] those that are called for every record. They
//! read single values with [`convert`], and many keys with [`columns`]. The functions about topics are
//! in `analysis`, a cargo feature. `node/index.cjs` has the public JavaScript functions.
//!
//! Each thread that loads the module keeps one JavaScript function; nothing else is kept between
//! calls, so that any number of workers can load it.

#![cfg_attr(
    not(feature = "analysis"),
    allow(dead_code, reason = "only the analysis calls some of the readers of values")
)]

#[cfg(feature = "analysis")]
mod analysis;
mod columns;
mod convert;
mod exports;
mod raw;
#[cfg(target_family = "wasm")]
mod wasm;

use napi::bindgen_prelude::{Env, Object, Result};
use napi_derive::napi;

/// Completes the module. Node.js calls this once in each thread.
#[napi(module_exports)]
fn init(exports: Object<'_>, env: Env) -> Result<()> {
    #[cfg(all(target_family = "wasm", feature = "analysis"))]
    copartition_analysis::set_clock(|| wasm::now() as i64);
    convert::typed_array::store_at_method(env)?;
    raw::register(env, exports)
}
