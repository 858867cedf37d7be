//! Tells each platform's linker that Node-API's symbols come from the host process.

fn main() {
    if std::env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm") {
        println!("cargo::rustc-link-arg=--import-undefined");
    }
    // For Windows with GNU's linker it wants a library that Node.js does not come with.
    if std::env::var_os("CARGO_CFG_WINDOWS").is_none() {
        napi_build::setup();
    }
}
