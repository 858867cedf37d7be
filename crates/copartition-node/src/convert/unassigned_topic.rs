//! Stores an [`UnassignedTopic`] in the `BigUint64Array` that JavaScript keeps for each topic.
//!
//! One Node-API call gives access to a whole typed array, whereas a plain array would take one call
//! to read each field and one to write it.

use copartition::assign::UnassignedTopic;
use napi::sys;

use crate::convert::error::CallError;
use crate::convert::value::Value;

/// Calls `update` with the topic in the array `state`, and stores its changes there.
///
/// # Safety
///
/// `update` must not run JavaScript, because the array is borrowed meanwhile.
#[inline]
pub(crate) unsafe fn update<T>(
    state: Value<'_>,
    update: impl FnOnce(&mut UnassignedTopic) -> T,
) -> Result<T, CallError> {
    // SAFETY: the borrow must be exclusive, and no JavaScript may run during it. Only this function
    // borrows the array, and the caller guarantees that `update` runs no JavaScript.
    let [counter, sticky, sticky_until] = (unsafe { state.borrow_output::<u64>() })? else {
        return Err(CallError::NodeApi(sys::Status::napi_invalid_arg));
    };

    let mut topic = UnassignedTopic {
        counter: *counter as u32,
        sticky: *sticky as u32,
        sticky_until: *sticky_until,
    };
    let result = update(&mut topic);

    *counter = topic.counter.into();
    *sticky = topic.sticky.into();
    *sticky_until = topic.sticky_until;
    Ok(result)
}
