//! Replaces `parquet.rs` in a build without it. The error says how to get Parquet support.

use std::convert::Infallible;
use std::fs::File;

use copartition_analysis::Error;
use copartition_analysis::records::{Batch, RecordSource};

use super::fields::Fields;

pub(super) struct Parquet(Infallible);

impl Parquet {
    pub(super) fn new(name: &str, _: File, _: &Fields) -> Result<Self, Error> {
        let why = "this build does not read Parquet: build it with `--features parquet`";
        Err(Error::of(name, why))
    }

    pub(super) fn note(&self) -> Option<String> {
        match self.0 {}
    }
}

impl RecordSource for Parquet {
    fn name(&self) -> &str {
        match self.0 {}
    }

    fn read(&mut self, _: &mut Batch) -> Result<bool, Error> {
        match self.0 {}
    }
}
