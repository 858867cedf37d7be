//! How the library is linked on each system. The crate's build script and `cargo xtask` include
//! this
//! file.

/// A system with its linker.
pub(crate) struct System {
    /// The shared library, as cargo builds it.
    pub(crate) cargo_library: &'static str,
    /// Where it is installed. Programs load it by this name, which changes with the binary
    /// interface.
    pub(crate) shared_library: &'static str,
    /// What `-lcopartition` finds: a link to it, or on Windows an import library.
    pub(crate) link_library: &'static str,
    /// The linker flags that the static library needs, from `--print native-static-libs` of rustc
    /// 1.95.
    ///
    /// On Linux they name no library, because users put them after `-Wl,-Bstatic`, and a static
    /// part of
    /// glibc crashes a dynamic program. The compiler adds libc, the unwinder and the library for
    /// `-pthread` at the end of the command.
    pub(crate) static_link_flags: &'static str,
}

impl System {
    /// The system of a platform by Rust's name.
    pub(crate) fn from_target(target: &str) -> Self {
        let linux = Self {
            cargo_library: "libcopartition_capi.so",
            shared_library: "lib/libcopartition.so.0",
            link_library: "lib/libcopartition.so",
            static_link_flags: "-Wl,--gc-sections -pthread",
        };
        if target.contains("windows") {
            Self {
                cargo_library: "copartition_capi.dll",
                // The import library has this name in it.
                shared_library: "bin/copartition_capi.dll",
                link_library: "lib/libcopartition.dll.a",
                static_link_flags: "-lkernel32 -lntdll -luserenv -lws2_32 -ldbghelp",
            }
        } else if target.contains("darwin") {
            Self {
                cargo_library: "libcopartition_capi.dylib",
                shared_library: "lib/libcopartition.0.dylib",
                link_library: "lib/libcopartition.dylib",
                static_link_flags: "-lSystem -lc -lm",
            }
        } else {
            linux
        }
    }

    /// The name by which programs load the library.
    pub(crate) fn shared_library_name(&self) -> &'static str {
        self.shared_library.rsplit('/').next().unwrap_or_default()
    }
}
