//! Handles Ctrl-C while records are read.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, LazyLock};

use signal_hook::consts::SIGINT;
use signal_hook::flag::{register, register_conditional_shutdown};

/// Makes the first Ctrl-C end the reading, so that there is an answer about what was read. The second one
/// ends the process.
pub(crate) fn ctrl_c_flag() -> &'static AtomicBool {
    static STOPPED: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| {
        let stopped = Arc::new(AtomicBool::new(false));
        // Without a handler, Ctrl-C ends the process as ever.
        let _ = register_conditional_shutdown(SIGINT, 130, Arc::clone(&stopped));
        let _ = register(SIGINT, Arc::clone(&stopped));
        stopped
    });
    &STOPPED
}
