//! Passes the OAuth tokens that `--token-command` prints to librdkafka.

use std::ffi::CString;

use copartition_login::{ClientConfig, Token};
use rdkafka_sys as librdkafka;
use rdkafka_sys::rd_kafka_resp_err_t::RD_KAFKA_RESP_ERR_NO_ERROR;

use super::error_buffer::ErrorBuffer;

/// Sets a client's token, or the reason why there is none. In both cases librdkafka calls the
/// refresh callback again later.
///
/// # Safety
///
/// `client` must be a live librdkafka handle.
pub(super) unsafe fn set_token(
    client: *mut librdkafka::rd_kafka_t,
    config: &ClientConfig,
    token: Result<Token, String>,
) {
    let to_c_string = |text: &str| CString::new(text).unwrap_or_default();
    // librdkafka takes the SASL extensions as one array of alternating names and values.
    let extension_strings: Vec<_> =
        config.sasl_extensions().flat_map(<[_; 2]>::from).map(to_c_string).collect();
    let mut extensions: Vec<_> = extension_strings.iter().map(|string| string.as_ptr()).collect();

    let result = token.and_then(|token| {
        let (value, mut error_buffer) = (to_c_string(&token.value), ErrorBuffer::new());
        // SAFETY: the caller guarantees a live client. All strings are C strings that outlive the
        // call, which copies them, and the buffer has `ErrorBuffer::SIZE` bytes.
        let error_code = unsafe {
            librdkafka::rd_kafka_oauthbearer_set_token(
                client,
                value.as_ptr(),
                token.lifetime_end_ms,
                // librdkafka uses the principal only in messages. The broker reads the token's.
                c"".as_ptr(),
                extensions.as_mut_ptr(),
                extensions.len(),
                error_buffer.as_mut_ptr(),
                ErrorBuffer::SIZE,
            )
        };
        if error_code == RD_KAFKA_RESP_ERR_NO_ERROR {
            Ok(())
        } else {
            Err(error_buffer.to_message())
        }
    });
    if let Err(error) = result {
        let error = to_c_string(&error);
        // SAFETY: the caller guarantees a live client. `error` is a C string that outlives the
        // call, which copies it.
        unsafe { librdkafka::rd_kafka_oauthbearer_set_token_failure(client, error.as_ptr()) };
    }
}
