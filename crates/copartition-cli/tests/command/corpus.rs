//! Runs every fuzz target on its committed corpus, without a fuzzer. The corpus has the inputs that
//! once caused a failure, and one input of each kind.

#![cfg(feature = "parquet")]
#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot read its cases")]

#[expect(unreachable_pub, reason = "the targets use it as a library")]
#[path = "../../../../fuzz/src/lib.rs"]
mod fuzz;

use std::fs;
use std::path::Path;

#[test]
fn no_corpus_input_makes_its_fuzz_target_panic() {
    let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fuzz/corpus");
    for (name, target) in fuzz::TARGETS {
        let files = fs::read_dir(corpus.join(name)).unwrap();
        let mut input_count = 0;
        for file in files.map(|file| file.unwrap().path()) {
            // If the target panics, the last line of the test's output names the input.
            eprintln!("{}", file.display());
            target(&fs::read(&file).unwrap());
            input_count += 1;
        }
        assert!(input_count > 1, "{name} has only {input_count} inputs");
    }
}
