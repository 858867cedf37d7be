//! Makes the linker redirect the executable's calls of `malloc` to `src/mimalloc.rs`, in builds for
//! glibc that read live topics.

use std::env;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-check-cfg=cfg(wraps_malloc)");

    let has_value = |name: &str, wanted: &str| env::var(name).is_ok_and(|value| value == wanted);
    if has_value("CARGO_CFG_TARGET_OS", "linux")
        && has_value("CARGO_CFG_TARGET_ENV", "gnu")
        && has_value("CARGO_FEATURE_LIBRDKAFKA", "1")
    {
        println!("cargo::rustc-cfg=wraps_malloc");
        for function in ["malloc", "calloc", "realloc", "free"] {
            println!("cargo::rustc-link-arg-bins=-Wl,--wrap={function}");
        }
    }
}
