//! Configures the linker for a Node.js addon. The Node-API symbols stay undefined at link time,
//! because the process that loads the addon provides them.

fn main() {
    let is_wasm = std::env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    if is_wasm {
        println!("cargo::rustc-link-arg=--import-undefined");
    }

    // With the GNU linker for Windows, `napi_build` requires `libnode.dll`, which Node.js does not
    // ship. On Windows, napi's `dyn-symbols` feature looks the symbols up at load time instead.
    let is_windows = std::env::var_os("CARGO_CFG_WINDOWS").is_some();
    if !is_windows {
        napi_build::setup();
    }
}
