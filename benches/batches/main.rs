//! Benchmarks the core's batch functions, which compute partitions for a whole column of keys. Each
//! kernel (a SIMD or portable implementation) that this CPU can run is compared with a simple loop.
//!
//! Usage: `bench-batches [SECTION...]`. Without arguments, all sections run.
//!
//! The output is the input of `bench-report`. Each tab-separated line has a benchmark, a key shape
//! or size, an implementation, and its nanoseconds per key in each round. An `absent` line is
//! printed for each kernel that this CPU cannot run.

mod columns;
mod comparisons;
mod kernels;
mod peers;
mod rounds;
mod sizes;

/// The name of a section on the command line, and the function that runs it.
type Section = (&'static str, fn() -> Result<(), String>);

const SECTIONS: [Section; 8] = [
    ("loops", comparisons::measure_in_cache),
    ("memory", comparisons::measure_from_memory),
    ("numbers", comparisons::measure_integer_keys),
    ("counts", comparisons::measure_counting),
    ("shapes", comparisons::measure_edge_case_shapes),
    ("small", sizes::measure_small_batches),
    ("growth", sizes::measure_scaling_with_batch_size),
    ("bytes", sizes::measure_scaling_with_key_length),
];

fn main() -> Result<(), String> {
    let requested: Vec<String> = std::env::args().skip(1).collect();
    for name in &requested {
        if !SECTIONS.iter().any(|(section, _)| section == name) {
            return Err(format!("no section {name}"));
        }
    }

    kernels::print_unavailable_kernels();
    for (section, run) in SECTIONS {
        if requested.is_empty() || requested.iter().any(|name| name == section) {
            run()?;
        }
    }
    Ok(())
}
