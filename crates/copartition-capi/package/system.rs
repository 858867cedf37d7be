//! The file names and linker flags of the C library on each operating system.
//!
//! The crate's build script and `cargo xtask` include this file with `#[path]`.

/// The file names and linker flags for one operating system.
pub(crate) struct System {
    /// The file name of the shared library that cargo builds.
    pub(crate) cargo_library: &'static str,
    /// The path of the installed shared library, relative to the installation prefix. Programs load
    /// the library by this file name, which changes when the ABI changes.
    pub(crate) shared_library: &'static str,
    /// The file that `-lcopartition` finds: a symbolic link to the shared library, or an import
    /// library on Windows.
    pub(crate) link_library: &'static str,
    /// The linker flags that the static library needs, from rustc's
    /// `--print native-static-libs`.
    ///
    /// On Linux the flags name no library, because users put them after `-Wl,-Bstatic`, and a
    /// statically linked part of glibc crashes a dynamically linked program. The compiler adds
    /// libc, the unwinder and the library for `-pthread` at the end of the link command.
    pub(crate) static_link_flags: &'static str,
}

impl System {
    /// Returns the settings for a Rust target triple, such as `x86_64-unknown-linux-gnu`. Targets
    /// other than Windows and macOS get the settings of Linux.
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
                // This file name is recorded in the import library, so the DLL must keep it.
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

    /// Returns the file name under which programs load the shared library.
    pub(crate) fn shared_library_name(&self) -> &'static str {
        self.shared_library.rsplit('/').next().unwrap_or_default()
    }
}
