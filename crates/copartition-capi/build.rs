//! Records in the shared library the name under which programs load it: the soname on Linux, and
//! the install name on macOS.

#[path = "package/system.rs"]
#[expect(dead_code, reason = "the other fields are only used to install the library")]
mod system;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let target = std::env::var("TARGET").unwrap_or_default();
    let name = system::System::from_target(&target).shared_library_name();
    if target.contains("linux") {
        println!("cargo::rustc-cdylib-link-arg=-Wl,-soname,{name}");
    } else if target.contains("darwin") {
        println!("cargo::rustc-cdylib-link-arg=-Wl,-install_name,@rpath/{name}");
    }
}
