//! Checks that `Kernel::line_ends` finds every newline, and nothing else, with every SIMD kernel.

use copartition::Kernel;

use super::guarded::{Edge, Guarded};

/// The distances between newlines. They range from only newlines to almost none, and surround the
/// kernels' groups of 8 and blocks of 64.
const NEWLINE_STEPS: [i32; 10] = [1, 2, 3, 7, 8, 9, 63, 64, 65, 1000];

/// The position of the input's first byte. It is not 0, to show that the kernel adds it.
const FIRST_POSITION: i32 = 5;

/// An element that is already in the output vector, and that the kernel must keep.
const EXISTING_ELEMENT: i32 = -1;

#[test]
fn every_newline_is_found_at_its_position() {
    let mut case_count = 0;
    // The lengths cover the first three 64-byte blocks and the end of a 4096-byte page. Miri is
    // slow, so it checks only every 29th length.
    let lengths = || (0..=200).chain([4095, 4096, 4097]).step_by(if cfg!(miri) { 29 } else { 1 });
    let with_edges = |kernel| Edge::BOTH.map(|edge| (kernel, edge));
    for (kernel, edge) in Kernel::available().flat_map(with_edges) {
        for length in lengths() {
            for step in NEWLINE_STEPS {
                let is_newline = |index: &i32| index % step == step - 1;
                // The other bytes vary, and their high bit keeps them from being a newline.
                let byte = |index| if is_newline(&index) { b'\n' } else { index as u8 | 0x80 };
                let input: Vec<u8> = (0..length).map(byte).collect();

                let mut found = vec![EXISTING_ELEMENT];
                kernel.line_ends(&Guarded::new(&input, edge), FIRST_POSITION, &mut found);
                let positions = (0..length).filter(is_newline).map(|index| index + FIRST_POSITION);
                let expected: Vec<i32> = [EXISTING_ELEMENT].into_iter().chain(positions).collect();
                assert_eq!(found, expected, "{}: {length} bytes, every {step}", kernel.name());
                case_count += 1;
            }
        }
    }
    let cases_per_kernel = Edge::BOTH.len() * lengths().count() * NEWLINE_STEPS.len();
    assert_eq!(case_count, Kernel::available().count() * cases_per_kernel);
}

#[test]
fn no_other_byte_value_counts_as_a_newline() {
    for kernel in Kernel::available() {
        for byte in 0..=u8::MAX {
            let mut found = Vec::new();
            // 65 bytes are one whole block and a remainder. The last byte is at position
            // `i32::MAX`, so this also checks that the largest position does not overflow.
            kernel.line_ends(&[byte; 65], i32::MAX - 64, &mut found);
            assert_eq!(found.len(), if byte == b'\n' { 65 } else { 0 }, "{byte}");
        }
    }
}
