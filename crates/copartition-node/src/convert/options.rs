//! Reads the options object that is the last argument of many functions, such as
//! `{ keyFormat: 'long' }`.
//!
//! Every option may be left out, but an unknown option is an error. `#[napi(object)]` would
//! silently ignore a misspelled one.

use std::ffi::CStr;

use copartition::Error;
use napi::bindgen_prelude::{
    JsObjectValue, JsValue, KeyCollectionMode, KeyConversion, KeyFilter, ValueType,
};

use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;

/// Reads an options object by calling `read`, which asks the [`OptionsReader`] for each option.
///
/// If the caller passed options, `read` runs twice. The first run is a dry run in which every
/// option is unset. It collects the valid names, so that no function has to list them separately.
///
/// # Errors
///
/// Fails with the code `key_type` if `options` is neither an object nor undefined, or if it has a
/// property that `read` does not ask for.
pub(crate) fn read_options<'env, T>(
    options: Value<'env>,
    read: impl Fn(&mut OptionsReader<'env>) -> Result<T, CallError>,
) -> Result<T, CallError> {
    if options.is_undefined()? {
        return read(&mut OptionsReader::Undefined);
    }

    let mut dry_run = OptionsReader::DryRun(Vec::new());
    read(&mut dry_run)?;
    if let OptionsReader::DryRun(known_names) = dry_run {
        validate_options(options, &known_names)?;
    }

    read(&mut OptionsReader::Object(options))
}

/// Gives access to the options of one call. See [`read_options`].
pub(crate) enum OptionsReader<'env> {
    /// The caller passed no options, so every option is unset.
    Undefined,
    /// Reports every option as unset, and records the names that were asked for.
    DryRun(Vec<&'static CStr>),
    /// Reads the options from the caller's object.
    Object(Value<'env>),
}

impl<'env> OptionsReader<'env> {
    /// Converts the option `name` with `convert`, which gets the value and the option's name.
    /// Returns `None` if the option is unset. May run the user's code (a getter).
    pub(crate) fn get<T>(
        &mut self,
        name: &'static CStr,
        convert: impl FnOnce(Value<'env>, &'static str) -> Result<T, CallError>,
    ) -> Result<Option<T>, CallError> {
        let Some(value) = self.get_value(name)? else { return Ok(None) };
        convert(value, name.to_str().unwrap_or_default()).map(Some)
    }

    /// Returns the option `name` unconverted, or `None` if it is unset. May run the user's code (a
    /// getter).
    pub(crate) fn get_value(
        &mut self,
        name: &'static CStr,
    ) -> Result<Option<Value<'env>>, CallError> {
        match self {
            Self::Undefined => Ok(None),
            Self::DryRun(known_names) => {
                known_names.push(name);
                Ok(None)
            }
            Self::Object(options) => options.get_property(name)?.as_defined(),
        }
    }

    /// Returns the boolean option `name`, or false if it is unset.
    pub(crate) fn get_flag(&mut self, name: &'static CStr) -> Result<bool, CallError> {
        let flag = self.get(name, |value, name| {
            value.as_bool()?.ok_or_else(|| type_error(name, "a boolean", value))
        })?;
        Ok(flag.unwrap_or(false))
    }
}

/// Fails unless `options` is an object whose own enumerable properties are all in `known_names`.
fn validate_options(options: Value<'_>, known_names: &[&CStr]) -> Result<(), CallError> {
    if options.value_type()? != ValueType::Object {
        return Err(type_error("options", "an object", options));
    }
    // Without this check, an array of ids in place of the options would be read as empty options.
    if options.as_object().is_array()? {
        return Err(Error::argument_type("options", "an object", "array").into());
    }
    // A promise has no properties of its own, so a forgotten `await` would give empty options too.
    if options.get_property(c"then")?.value_type()? == ValueType::Function {
        return Err(Error::argument_type("options", "an object", "a promise: await it").into());
    }

    let own_names = options.as_object().get_all_property_names(
        KeyCollectionMode::OwnOnly,
        KeyFilter::Enumerable,
        KeyConversion::NumbersToStrings,
    )?;
    let own_names = Value::new(&options.env, own_names)?.map_elements(Value::to_string_lossy)?;
    let known_names: Vec<_> = known_names.iter().map(|name| name.to_string_lossy()).collect();

    // `flatten` skips the property keys that are symbols.
    for name in own_names.unwrap_or_default().into_iter().flatten() {
        if !known_names.contains(&name.as_str().into()) {
            let expected = format!("an object of {}", known_names.join(", "));
            let actual = format!("one with {name:?}");
            return Err(Error::argument_type("options", &expected, actual).into());
        }
    }
    Ok(())
}
