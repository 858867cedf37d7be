//! Deprecated aliases that keep existing programs compiling.
//!
//! "Unkeyed" is now called "unassigned", and a "missing key" is now a "null key". The aliases for
//! [`assign`](crate::assign) are in that module.

#![expect(non_upper_case_globals, non_snake_case, reason = "these items replace enum variants")]

use alloc::format;
use alloc::string::String;

use crate::batch::UNASSIGNED;
use crate::drop_in::{DropIn, Unassigned};
use crate::error::ErrorId;
use crate::partitioner::{Assigner, EmptyKey, NullKey, Partitioner, Placement};

#[doc(hidden)]
#[deprecated = "use `UNASSIGNED`"]
pub const UNKEYED: i32 = UNASSIGNED;

#[doc(hidden)]
#[deprecated = "use `NullKey`"]
pub type MissingKey = NullKey;

#[doc(hidden)]
#[deprecated = "use `Unassigned`"]
pub type Unkeyed = Unassigned;

impl Placement {
    #[doc(hidden)]
    #[deprecated = "use `Unassigned`"]
    pub const Unkeyed: Self = Self::Unassigned;
}

impl EmptyKey {
    #[doc(hidden)]
    #[deprecated = "use `Unassigned`"]
    pub const fn Unkeyed(assigner: Assigner) -> Self {
        Self::Unassigned(assigner)
    }
}

impl NullKey {
    #[doc(hidden)]
    #[deprecated = "use `Unassigned`"]
    pub const fn Unkeyed(assigner: Assigner) -> Self {
        Self::Unassigned(assigner)
    }
}

impl ErrorId {
    #[doc(hidden)]
    #[deprecated = "use `Unassigned`"]
    pub const Unkeyed: Self = Self::Unassigned;

    #[doc(hidden)]
    #[deprecated = "use `UnknownUnassigned`"]
    pub const UnknownUnkeyed: Self = Self::UnknownUnassigned;
}

impl Partitioner {
    #[doc(hidden)]
    #[deprecated = "use `null_key`"]
    pub const fn missing_key(&self) -> NullKey {
        self.null_key()
    }
}

impl DropIn {
    #[doc(hidden)]
    #[deprecated = "use `unassigned`"]
    pub const fn unkeyed(&self) -> Unassigned {
        self.unassigned()
    }

    #[doc(hidden)]
    #[deprecated = "use `leaves_null_key`"]
    pub const fn leaves_missing_key(&self) -> bool {
        self.leaves_null_key()
    }
}

/// Converts the name of a null-key policy to the spelling that the deprecated `missing_key` field
/// uses. An assigner gets a prefix, so `sticky` becomes `unkeyed:sticky`.
#[doc(hidden)]
pub fn deprecated_policy(policy: &str) -> String {
    let is_assigner = Assigner::ALL.iter().any(|assigner| assigner.name() == policy);
    if is_assigner { format!("unkeyed:{policy}") } else { policy.into() }
}

/// Returns the imports and functions that the text of a client's setting refers to, if any.
#[doc(hidden)]
#[deprecated = "use the row's typed setting"]
pub fn setting_declarations(setting: &str) -> Option<&'static str> {
    let mut rows = crate::CLIENTS.iter().filter(|row| row.written == setting);
    rows.find_map(|row| row.typed_setting().declarations)
}
