//! Gives librdkafka the tokens of `--token-command`.

use std::ffi::CString;

use copartition_login::{ClientConfig, Token};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::RD_KAFKA_RESP_ERR_NO_ERROR;

use super::error_buffer::ErrorBuffer;

/// Sets a client's token, or the reason why there is none. librdkafka asks again in both cases.
///
/// # Safety
///
/// The client is live.
pub(super) unsafe fn set_token(
    client: *mut librdkafka::rd_kafka_t,
    config: &ClientConfig,
    token: Result<Token, String>,
) {
    let c_text = |text: &str| CString::new(text).unwrap_or_default();
    let words: Vec<_> = config.sasl_extensions().flat_map(<[_; 2]>::from).map(c_text).collect();
    let mut extensions: Vec<_> = words.iter().map(|word| word.as_ptr()).collect();
    let set = token.and_then(|token| {
        let (value, mut why) = (c_text(&token.value), ErrorBuffer::new());
        // SAFETY: the client is live, all texts end with a NUL, and librdkafka copies them.
        let failed = unsafe {
            librdkafka::rd_kafka_oauthbearer_set_token(
                client,
                value.as_ptr(),
                token.lifetime_end_ms,
                // The principal is only for messages. The broker takes it from the token.
                c"".as_ptr(),
                extensions.as_mut_ptr(),
                extensions.len(),
                why.as_mut_ptr(),
                ErrorBuffer::SIZE,
            )
        };
        if failed == RD_KAFKA_RESP_ERR_NO_ERROR { Ok(()) } else { Err(why.to_message()) }
    });
    if let Err(why) = set {
        let why = c_text(&why);
        // SAFETY: the client is live, and librdkafka copies the text.
        unsafe { librdkafka::rd_kafka_oauthbearer_set_token_failure(client, why.as_ptr()) };
    }
}
