#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| copartition_fuzz::token(data));
