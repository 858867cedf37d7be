# The C library as a part of another CMake project, by FetchContent or add_subdirectory. cargo compiles
# it. The targets have the same names as those of the installed package: copartition::copartition
# (shared) and copartition::static.

cmake_minimum_required(VERSION 4.4)
project(copartition LANGUAGES C)

if(WIN32 OR CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR
    "copartition cannot be built by CMake for Windows or for another machine. "
    "Use find_package(copartition) with the archive from `cargo xtask dist c`: see docs/install.md")
endif()

find_program(COPARTITION_CARGO cargo DOC "The cargo that compiles copartition")
if(NOT COPARTITION_CARGO)
  message(FATAL_ERROR
    "copartition needs Rust, but cargo is not on PATH: install it from https://rustup.rs")
endif()
find_package(Threads REQUIRED)

# By default cargo would write into the sources.
set(cargo_folder "${PROJECT_BINARY_DIR}/cargo")
if(IS_ABSOLUTE "$ENV{CARGO_TARGET_DIR}")
  set(cargo_folder "$ENV{CARGO_TARGET_DIR}")
endif()

set(built "${cargo_folder}/published/libcopartition_capi")
set(lib "${PROJECT_BINARY_DIR}/lib")
set(static "${lib}/libcopartition.a")
if(APPLE)
  set(shared "${lib}/libcopartition.0.dylib")
  set(make_static "${CMAKE_COMMAND}" -E copy)
  set(drop_unused "LINKER:-dead_strip")
else()
  set(shared "${lib}/libcopartition.so.0")
  set(make_static
    sh "${PROJECT_SOURCE_DIR}/crates/copartition-capi/package/static_library.sh"
    "${PROJECT_SOURCE_DIR}/include/copartition.h")
  # A plugin that exported our functions would keep all of them.
  set(drop_unused "LINKER:--gc-sections,--exclude-libs,libcopartition.a")
endif()
file(MAKE_DIRECTORY "${lib}")

# This runs in each build, since only cargo knows whether the sources have changed. Rust links musl
# statically by default, and then makes no shared library.
add_custom_target(copartition_cargo
  COMMAND "${COPARTITION_CARGO}" build --locked --package=copartition-capi --profile=published
    "--target-dir=${cargo_folder}"
    --config [=[target.'cfg(target_env="musl")'.rustflags=["-Ctarget-feature=-crt-static"]]=]
  COMMAND "${CMAKE_COMMAND}" -E copy_if_different "${built}${CMAKE_SHARED_LIBRARY_SUFFIX}" "${shared}"
  COMMAND "${CMAKE_COMMAND}" -E copy_if_different "${built}.a" "${PROJECT_BINARY_DIR}/whole.a"
  BYPRODUCTS "${shared}" "${PROJECT_BINARY_DIR}/whole.a"
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  USES_TERMINAL VERBATIM)
add_custom_command(OUTPUT "${static}"
  COMMAND ${make_static} "${PROJECT_BINARY_DIR}/whole.a" "${static}"
  DEPENDS copartition_cargo "${PROJECT_BINARY_DIR}/whole.a"
  WORKING_DIRECTORY "${PROJECT_SOURCE_DIR}"
  VERBATIM)
add_custom_target(copartition_archive DEPENDS "${static}")

add_library(copartition::copartition SHARED IMPORTED GLOBAL)
add_dependencies(copartition::copartition copartition_cargo)
set_target_properties(copartition::copartition PROPERTIES
  IMPORTED_LOCATION "${shared}"
  INTERFACE_INCLUDE_DIRECTORIES "${PROJECT_SOURCE_DIR}/include")

add_library(copartition::static STATIC IMPORTED GLOBAL)
add_dependencies(copartition::static copartition_archive)
set_target_properties(copartition::static PROPERTIES
  IMPORTED_LOCATION "${static}"
  INTERFACE_INCLUDE_DIRECTORIES "${PROJECT_SOURCE_DIR}/include"
  INTERFACE_LINK_OPTIONS "${drop_unused}")
target_link_libraries(copartition::static INTERFACE ${CMAKE_THREAD_LIBS_INIT} ${CMAKE_DL_LIBS} m)
