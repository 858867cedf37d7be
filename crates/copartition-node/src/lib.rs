//! copartition for Node.js: converts JavaScript values, and calls the core.
//!
//! It uses `napi-sys` directly: a call through `#[napi]` takes longer than the hash itself. Each
//! thread that loads the module keeps one JavaScript function; nothing else is kept between calls,
//! so that any number of workers can load it. `node/index.cjs` has the public JavaScript functions.

mod analysis;
mod arrow;
mod assign;
mod batch;
mod boundary;
mod bytes;
mod chunk;
mod clients;
mod columns;
mod count;
mod drop_in;
mod failure;
mod functions;
mod key;
mod key_bytes;
mod key_column;
mod key_format;
mod options;
mod settings;
mod text;
mod value;
#[cfg(target_family = "wasm")]
mod wasm;
mod whole_number;
mod written_keys;

use std::ffi::CStr;
use std::ptr;

use napi_sys as sys;

use crate::boundary::Callback;

/// Node-API 8: every Node.js since 12.22 has it.
const NODE_API: i32 = 8;

#[unsafe(no_mangle)]
extern "C" fn node_api_module_get_api_version_v1() -> i32 {
    NODE_API
}

/// Adds the functions to the module's `exports`. Node calls this once in each thread.
#[unsafe(no_mangle)]
extern "C" fn napi_register_module_v1(
    env: sys::napi_env,
    exports: sys::napi_value,
) -> sys::napi_value {
    // On Windows, `napi-sys` finds the symbols in the host process at run time.
    #[cfg(windows)]
    {
        static HOST: std::sync::Once = std::sync::Once::new();
        // SAFETY: the host process exports Node-API, and the library handle is never closed.
        HOST.call_once(|| std::mem::forget(unsafe { sys::setup() }));
    }
    #[cfg(target_family = "wasm")]
    copartition_analysis::set_clock(|| wasm::now() as i64);
    // SAFETY: Node gives the environment that it loads this module into.
    unsafe { bytes::keep_at(env) };
    let all = functions::ALL.into_iter().chain(drop_in::ALL).chain(assign::ALL);
    for (name, function) in all.chain(batch::ALL).chain(analysis::ALL) {
        add(env, exports, name, function);
    }
    let mut key = ptr::null_mut();
    // SAFETY: Node gives a live environment, and `key` is valid for a write.
    unsafe { sys::napi_create_object(env, &mut key) };
    for (name, function) in key_bytes::ALL {
        add(env, key, name, function);
    }
    // SAFETY: Node gives a live environment and object, `key` was made in it, and the name ends
    // with NUL.
    unsafe { sys::napi_set_named_property(env, exports, c"key".as_ptr(), key) };
    exports
}

/// If this fails, the function is left out, and Node throws the error.
fn add(env: sys::napi_env, exports: sys::napi_value, name: &CStr, function: Callback) {
    let property = sys::napi_property_descriptor {
        utf8name: name.as_ptr(),
        name: ptr::null_mut(),
        method: Some(function),
        getter: None,
        setter: None,
        value: ptr::null_mut(),
        attributes: sys::PropertyAttributes::enumerable,
        data: ptr::null_mut(),
    };
    // SAFETY: Node gives a live environment and object; the name is read during the call.
    unsafe { sys::napi_define_properties(env, exports, 1, &property) };
}
