#![no_main]

// The reader turns a panic of its library into an error. Only one that gets past it is a finding.
libfuzzer_sys::fuzz_target!(init: drop(std::panic::take_hook()), |data: &[u8]| copartition_fuzz::parquet(data));
