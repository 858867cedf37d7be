//! Tests that the compiler warns about an ignored result that would leave a wrong partitioner or
//! partition.

use crate::{compiler_command, installed_path, run, scratch_directory};

const C: &[&str] = &["-std=c23"];
const CPP: &[&str] = &["-std=c++23", "-x", "c++"];

/// Calls of the functions in `copartition.h`. They are compiled, but never run.
const LIBRARY_CALLS: &[&str] = &[
    "cop_partition(NULL, NULL, 0, 6, NULL)",
    "cop_hash(NULL, NULL, 0, NULL)",
    "cop_partition_batch(NULL, NULL, 6, NULL, 0)",
    "cop_hash_batch(NULL, NULL, NULL, 0)",
    "cop_count_batch(NULL, NULL, 6, NULL, 0, NULL)",
    "cop_group_partition(NULL, 50, NULL)",
    "cop_round_robin_partition(NULL, NULL, 0, 6, NULL)",
    "cop_sticky_cache_partition(NULL, NULL, 0, 6, NULL, NULL, NULL)",
    "cop_sticky_cache_on_new_batch(NULL, 0, NULL, 0, 6, NULL, NULL, NULL)",
    "cop_rdkafka_state_init(NULL, NULL, 0, NULL, NULL)",
    "cop_rdkafka_callback_find(NULL, 0, NULL, NULL, NULL)",
];

/// Calls of the functions in `copartition_rdkafka.h`.
const PRODUCER_CALLS: &[&str] = &[
    "cop_rdkafka_conf_set_partitioner(NULL, NULL, COP_UNASSIGNED_CLIENT, NULL, 0)",
    "cop_rdkafka_topic_conf_set_partitioner(NULL, NULL, COP_UNASSIGNED_CLIENT, NULL, 0)",
    "cop_rdkafka_topic_new(NULL, NULL, NULL, COP_UNASSIGNED_CLIENT, NULL, 0)",
];

#[test]
#[ignore = "needs the staged C library"]
fn the_compiler_warns_in_c() {
    assert_each_call_warns("ignored-c", "copartition.h", LIBRARY_CALLS, C);
}

#[test]
#[ignore = "needs the staged C library and a C++ compiler"]
fn the_compiler_warns_in_cpp() {
    assert_each_call_warns("ignored-cpp", "copartition.h", LIBRARY_CALLS, CPP);
}

#[test]
#[ignore = "needs the staged C library and librdkafka's headers"]
fn the_compiler_warns_in_c_with_librdkafka() {
    assert_each_call_warns("ignored-rdkafka-c", "copartition_rdkafka.h", PRODUCER_CALLS, C);
}

#[test]
#[ignore = "needs the staged C library, librdkafka's headers and a C++ compiler"]
fn the_compiler_warns_in_cpp_with_librdkafka() {
    assert_each_call_warns("ignored-rdkafka-cpp", "copartition_rdkafka.h", PRODUCER_CALLS, CPP);
}

/// Asserts that the calls compile if their results are used, and that each one is reported, without
/// any warning option, if its result is ignored.
fn assert_each_call_warns(name: &str, header: &str, calls: &[&str], options: &[&str]) {
    let source = scratch_directory(name).join("calls.c");
    let mut compiler = compiler_command(options);
    compiler.args(options).args(["-Werror", "-c", "-I"]).arg(installed_path("include"));
    compiler.arg(&source).arg("-o").arg(source.with_extension("o"));
    let write_source = |prefix: &str| {
        let statements: Vec<String> = calls.iter().map(|call| format!("{prefix}{call};")).collect();
        let body = statements.join("\n");
        let text = format!("#include <{header}>\nint f(int n) {{\n{body}\nreturn n;\n}}\n");
        std::fs::write(&source, text).unwrap();
    };

    write_source("n += !");
    run(&mut compiler);

    write_source("");
    let errors = String::from_utf8(compiler.output().unwrap().stderr).unwrap();
    assert_eq!(errors.matches("unused-result").count(), calls.len(), "{errors}");
}
