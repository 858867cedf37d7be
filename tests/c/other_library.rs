//! A second Rust static library with its own copy of the Rust runtime. `test_beside_rust.c` links
//! it together with libcopartition.

/// Raises a panic and returns whether it was caught, which works only if unwinding is intact.
#[unsafe(no_mangle)]
pub extern "C" fn cop_test_catches_a_panic() -> bool {
    std::panic::catch_unwind(|| std::panic::resume_unwind(Box::new(()))).is_err()
}
