//! How the library is linked on each system. The crate's build script and `cargo xtask` include this
//! file.

/// A system with its linker.
pub(crate) struct System {
    /// The shared library, as cargo builds it.
    pub(crate) built: &'static str,
    /// Where it is installed. Programs load it by this name, which changes with the binary interface.
    pub(crate) shared: &'static str,
    /// What `-lcopartition` finds: a link to it, or on Windows an import library.
    pub(crate) linked: &'static str,
    /// The linker flags that the static library needs, from `--print native-static-libs` of rustc 1.95.
    ///
    /// On Linux they name no library, because users put them after `-Wl,-Bstatic`, and a static part of
    /// glibc crashes a dynamic program. The compiler adds libc, the unwinder and the library for
    /// `-pthread` at the end of the command.
    pub(crate) needs: &'static str,
}

impl System {
    /// The system of a platform by Rust's name.
    pub(crate) fn of(target: &str) -> Self {
        let linux = Self {
            built: "libcopartition_capi.so",
            shared: "lib/libcopartition.so.0",
            linked: "lib/libcopartition.so",
            needs: "-Wl,--gc-sections -pthread",
        };
        if target.contains("windows") {
            Self {
                built: "copartition_capi.dll",
                // The import library has this name in it.
                shared: "bin/copartition_capi.dll",
                linked: "lib/libcopartition.dll.a",
                needs: "-lkernel32 -lntdll -luserenv -lws2_32 -ldbghelp",
            }
        } else if target.contains("darwin") {
            Self {
                built: "libcopartition_capi.dylib",
                shared: "lib/libcopartition.0.dylib",
                linked: "lib/libcopartition.dylib",
                needs: "-lSystem -lc -lm",
            }
        } else {
            linux
        }
    }

    /// The name by which programs load the library.
    pub(crate) fn name(&self) -> &'static str {
        self.shared.rsplit('/').next().unwrap_or_default()
    }
}
