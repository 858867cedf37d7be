//! Handles Ctrl-C while records are read.

use std::sync::atomic::AtomicBool;
use std::sync::{Arc, LazyLock};

use signal_hook::consts::SIGINT;
use signal_hook::flag::{register, register_conditional_shutdown};

use crate::error::EXIT_INTERRUPTED;

/// Returns a flag that Ctrl-C sets. The first call installs the signal handlers.
///
/// Readers stop when the flag is set, so that the command can still report on the records read so
/// far. A second Ctrl-C ends the process at once.
pub(crate) fn ctrl_c_flag() -> &'static AtomicBool {
    static FLAG: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| {
        let flag = Arc::new(AtomicBool::new(false));
        // Errors are ignored: without a handler, Ctrl-C simply ends the process.
        let _ = register_conditional_shutdown(SIGINT, EXIT_INTERRUPTED.into(), Arc::clone(&flag));
        let _ = register(SIGINT, Arc::clone(&flag));
        flag
    });
    &FLAG
}
