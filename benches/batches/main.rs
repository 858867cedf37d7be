//! Times columns of keys: every kernel of this machine against a simple loop.
//!
//! `bench-batches [SECTION...]`, all sections when none is named. Prints one line per cell: what is
//! measured, the keys, the candidate, and its nanoseconds per key in each round. Kernels that this
//! machine does not have get a line too.

mod baselines;
mod columns;
mod comparisons;
mod kernels;
mod rounds;
mod sizes;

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
    let wanted: Vec<String> = std::env::args().skip(1).collect();
    let known = |name: &String| SECTIONS.iter().any(|(section, _)| section == name);
    if let Some(unknown) = wanted.iter().find(|name| !known(name)) {
        return Err(format!("no section {unknown}"));
    }
    let picked = |name: &str| wanted.is_empty() || wanted.iter().any(|wanted| wanted == name);
    kernels::print_unavailable_kernels();
    SECTIONS.iter().filter(|(name, _)| picked(name)).try_for_each(|(_, run)| run())
}
