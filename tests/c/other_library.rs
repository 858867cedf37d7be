//! Another static library in Rust, with its own copy of Rust's runtime, for `test_beside_rust.c`.

/// Returns whether a panic was caught, which only works if the runtime is whole.
#[unsafe(no_mangle)]
pub extern "C" fn cop_test_catches_a_panic() -> bool {
    std::panic::catch_unwind(|| std::panic::resume_unwind(Box::new(()))).is_err()
}
