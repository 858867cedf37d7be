//! Installs the Node.js clients that are native addons around librdkafka.
//!
//! Their own install scripts compile all of librdkafka, which takes minutes. Here, only its C++
//! interface and the addon are compiled, without optimization, and linked against the librdkafka in
//! confluent-kafka's wheel.

use std::path::{Path, PathBuf};

use super::{Client, ClientList};
use crate::error::Result;
use crate::files::{create_directory, create_symlink, write};
use crate::process::run;
use crate::workspace::Workspace;
use crate::{npm, tools};

/// The C++ interface of librdkafka as one translation unit, so that its headers are parsed once.
const CPP_INTERFACE: &str = r#"
#include "ConfImpl.cpp"
#include "ConsumerImpl.cpp"
#include "HandleImpl.cpp"
#include "HeadersImpl.cpp"
#include "KafkaConsumerImpl.cpp"
#include "MessageImpl.cpp"
#include "MetadataImpl.cpp"
#include "ProducerImpl.cpp"
#include "QueueImpl.cpp"
#include "RdKafka.cpp"
#include "TopicImpl.cpp"
#include "TopicPartitionImpl.cpp"
"#;

impl Client {
    /// Installs and compiles the client, and returns the project whose `node_modules` contains it.
    pub(super) fn install_node_addon(
        &self,
        workspace: &Workspace,
        specifier: &str,
    ) -> Result<PathBuf> {
        let directory = self.install_directory();
        npm::install_and_build_package(workspace, &directory, specifier, |project| {
            let package = project.join("node_modules").join(&self.package);
            let sources = package.join("deps/librdkafka");
            let libraries = project.join("lib");
            build_libraries(workspace, &sources, &libraries)?;
            build_addon(workspace, project, &self.package, &sources, &libraries)?;

            // The tests start the mock cluster from the place where the package's own build puts it.
            let own_libraries = package.join("build/deps");
            create_directory(&own_libraries)?;
            create_symlink(libraries.join("librdkafka.so"), &own_libraries.join("librdkafka.so.1"))
        })
    }
}

/// Puts `librdkafka.so` and `librdkafka++.so` into the directory `libraries`. `sources` is the copy
/// of librdkafka in the client's package.
fn build_libraries(workspace: &Workspace, sources: &Path, libraries: &Path) -> Result {
    let source_file = libraries.join("rdkafka++.cpp");
    write(&source_file, CPP_INTERFACE)?;
    // The C++ interface includes the header that `configure` writes, but uses none of its macros.
    write(&sources.join("config.h"), "")?;

    // The linker looks for the plain name, and the loader for the name that the wheel gave it.
    let librdkafka = ClientList::read(workspace)?.install_shared_librdkafka(workspace)?;
    create_symlink(&librdkafka, &libraries.join("librdkafka.so"))?;
    create_symlink(&librdkafka, &libraries.join(librdkafka.file_name().unwrap_or_default()))?;

    run(workspace
        .command(tools::find_cpp_compiler()?)
        .args(["-O0", "-w", "-shared", "-fPIC", "-iquote"])
        .args([&sources.join("src-cpp"), &source_file, &librdkafka])
        .arg(format!("-Wl,-rpath,{}", libraries.display()))
        .arg("-o")
        .arg(libraries.join("librdkafka++.so")))
}

/// Compiles the addon of `package` with the headers in `sources` and the libraries in `libraries`.
fn build_addon(
    workspace: &Workspace,
    project: &Path,
    package: &str,
    sources: &Path,
    libraries: &Path,
) -> Result {
    let (sources, libraries) = (sources.display(), libraries.display());
    run(workspace
        .command("npm")
        .current_dir(project)
        .args(["rebuild", "--loglevel=error", "--ignore-scripts=false", package])
        .env("npm_config_build_from_source", "true")
        .env("BUILD_LIBRDKAFKA", "0")
        .env("JOBS", "max")
        // `-iquote` has priority over the system's headers, which the addon lists with `-I`.
        .env("CXXFLAGS", format!("-O0 -w -iquote '{sources}/src' -iquote '{sources}/src-cpp'"))
        .env("LDFLAGS", format!("-L'{libraries}' -Wl,-rpath,'{libraries}'")))
}
