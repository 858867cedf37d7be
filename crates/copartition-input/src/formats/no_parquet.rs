//! Replaces `parquet.rs` in a build without the `parquet` feature. Opening a file fails with an
//! error that says how to get Parquet support.

use std::convert::Infallible;
use std::fs::File;

use copartition_analysis::records::{Batch, RecordSource};
use copartition_analysis::{Error, KeyOrigin};

use super::read_options::ReadOptions;

/// A source that cannot be constructed.
pub(super) struct ParquetSource(Infallible);

impl ParquetSource {
    pub(super) fn new(name: &str, _: File, _: &ReadOptions) -> Result<Self, Error> {
        let message = "this build does not read Parquet: build it with `--features parquet`";
        Err(Error::in_source(name, message))
    }

    pub(super) fn detection_note(&self) -> Option<String> {
        match self.0 {}
    }

    pub(super) fn key_origin(&self) -> KeyOrigin {
        match self.0 {}
    }
}

impl RecordSource for ParquetSource {
    fn name(&self) -> &str {
        match self.0 {}
    }

    fn read(&mut self, _: &mut Batch) -> Result<bool, Error> {
        match self.0 {}
    }
}
