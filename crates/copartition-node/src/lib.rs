//! copartition for Node.js: converts JavaScript values, and calls the core.
//!
//! [`exports`] has the `#[napi]` functions, and [`raw`] those that are called for every record. They
//! read single values with [`convert`], and many keys or records with [`columns`]. `node/index.cjs`
//! has the public JavaScript functions.
//!
//! Each thread that loads the module keeps one JavaScript function; nothing else is kept between
//! calls, so that any number of workers can load it.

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
    #[cfg(target_family = "wasm")]
    copartition_analysis::set_clock(|| wasm::now() as i64);
    convert::typed_array::keep_at(env)?;
    raw::register(env, exports)
}
