//! Runs the functions of the fuzz targets on the committed inputs: those that once hurt, and one of each
//! kind.
#![cfg(feature = "parquet")]
#![expect(clippy::unwrap_used, reason = "a test must stop if it cannot read its cases")]

#[expect(unreachable_pub, reason = "the targets use it as a library")]
#[path = "../../../../fuzz/src/lib.rs"]
mod fuzz;

use std::fs;
use std::path::Path;

#[test]
fn no_input_of_the_corpus_stops_its_reader() {
    let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fuzz/corpus");
    for (name, target) in fuzz::TARGETS {
        let files = fs::read_dir(corpus.join(name)).unwrap();
        let mut inputs = 0;
        for file in files.map(|file| file.unwrap().path()) {
            eprintln!("{}", file.display());
            target(&fs::read(&file).unwrap());
            inputs += 1;
        }
        assert!(inputs > 1, "{name} has {inputs} inputs");
    }
}
