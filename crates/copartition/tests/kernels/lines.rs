//! Checks that `Kernel::line_ends` finds every newline, and nothing else, with every SIMD kernel.

use copartition::Kernel;

use super::guarded::{Edge, Guarded};

#[test]
fn every_newline_is_found_at_its_position() {
    let mut case_count = 0;
    // The inputs cover all lengths around the kernels' 64-byte blocks, and range from only
    // newlines (step 1) to almost none.
    let lengths = || (0..=200).chain([4095, 4096, 4097]).step_by(if cfg!(miri) { 29 } else { 1 });
    let with_edges = |kernel| Edge::BOTH.map(|edge| (kernel, edge));
    for (kernel, edge) in Kernel::available().flat_map(with_edges) {
        for length in lengths() {
            for step in [1, 2, 3, 7, 8, 9, 63, 64, 65, 1000] {
                let is_newline = |index: &i32| index % step == step - 1;
                let byte = |index| if is_newline(&index) { b'\n' } else { index as u8 | 0x80 };
                let input: Vec<u8> = (0..length).map(byte).collect();

                // The existing element must be kept, and positions must count from 5.
                let mut found = vec![-1];
                kernel.line_ends(&Guarded::new(&input, edge), 5, &mut found);
                let positions = (0..length).filter(is_newline).map(|index| index + 5);
                let expected: Vec<i32> = [-1].into_iter().chain(positions).collect();
                assert_eq!(found, expected, "{}: {length} bytes, every {step}", kernel.name());
                case_count += 1;
            }
        }
    }
    assert_eq!(case_count, Kernel::available().count() * 2 * lengths().count() * 10);
}

#[test]
fn no_other_byte_value_counts_as_a_newline() {
    for kernel in Kernel::available() {
        for byte in 0..=u8::MAX {
            let mut found = Vec::new();
            kernel.line_ends(&[byte; 65], i32::MAX - 64, &mut found);
            assert_eq!(found.len(), if byte == b'\n' { 65 } else { 0 }, "{byte}");
        }
    }
}
