//! The significance levels of the inference.
//!
//! A p-value is the probability that a fit is a coincidence. A fit is accepted if its p-value is at
//! most one of these limits. Raising a limit names a partitioner from fewer keys, and names a wrong
//! partitioner more often. Lowering a limit leaves more small topics without a result.

/// The largest p-value (probability of a coincidence) at which a common client's fit is accepted.
///
/// With six partitions, five keys that all fit `crc32` are enough, and four are not.
pub const MAX_P_VALUE: f64 = 0.01;

/// The largest p-value at which a rarely used rule or a custom formula is accepted.
///
/// There are many rare rules. Of the topics that send five keys round-robin to nine partitions, one
/// in 2,000 fits a rare rule. At this limit, such a fit needs six keys.
pub(super) const MAX_RARE_P_VALUE: f64 = 1e-4;

/// The largest p-value at which a hypothesis is accepted for only some of a topic's records (a
/// *component* of a *mixture*), or a producer is said to use a single partition or round robin.
///
/// A mixture means that producers disagree, which needs stronger evidence than one partitioner that
/// explains every key.
pub(super) const MAX_COMPONENT_P_VALUE: f64 = 1e-6;
