//! The last argument of a function, `{ name: value }`. All its properties are optional.
//! `#[napi(object)]` would ignore a misspelled one.

use std::ffi::CStr;

use copartition::Error;
use napi::bindgen_prelude::{
    JsObjectValue, JsValue, KeyCollectionMode, KeyConversion, KeyFilter, ValueType,
};

use crate::convert::error::CallError;
use crate::convert::type_error::type_error;
use crate::convert::value::Value;

/// The options of one call.
pub(crate) enum OptionsReader<'env> {
    /// The caller passed none.
    Undefined,
    /// A dry run, in which every option is missing. It collects the names that the function reads.
    Names(Vec<&'static CStr>),
    /// The caller's object.
    Given(Value<'env>),
}

impl<'env> OptionsReader<'env> {
    /// Reads the options with `read`. It first runs without any, to list the valid names: so each
    /// name is written once.
    ///
    /// # Errors
    ///
    /// `key_type` if they are not an object, or have another name, which is usually misspelled.
    pub(crate) fn read<T>(
        value: Value<'env>,
        read: impl Fn(&mut Self) -> Result<T, CallError>,
    ) -> Result<T, CallError> {
        if value.as_defined()?.is_none() {
            return read(&mut Self::Undefined);
        }
        let mut listing = Self::Names(Vec::new());
        read(&mut listing)?;
        if let Self::Names(names) = listing {
            refuse_unknown_names(value, &names)?;
        }
        read(&mut Self::Given(value))
    }

    /// Calls `read` with an option and its name; `None` if it is missing. May run the user's code (a
    /// getter).
    pub(crate) fn get<T>(
        &mut self,
        name: &'static CStr,
        read: impl FnOnce(Value<'env>, &'static str) -> Result<T, CallError>,
    ) -> Result<Option<T>, CallError> {
        self.get_value(name)?
            .map(|value| read(value, name.to_str().unwrap_or_default()))
            .transpose()
    }

    /// Returns an option without checking it.
    pub(crate) fn get_value(
        &mut self,
        name: &'static CStr,
    ) -> Result<Option<Value<'env>>, CallError> {
        match self {
            Self::Undefined => {}
            Self::Names(names) => names.push(name),
            Self::Given(options) => return options.get_property(name)?.as_defined(),
        }
        Ok(None)
    }

    /// Reads a boolean that is false by default.
    pub(crate) fn get_flag(&mut self, name: &'static CStr) -> Result<bool, CallError> {
        let read =
            |it: Value<'_>, name| it.as_bool()?.ok_or_else(|| type_error(name, "a boolean", it));
        Ok(self.get(name, read)?.unwrap_or_default())
    }
}

fn refuse_unknown_names(options: Value<'_>, names: &[&CStr]) -> Result<(), CallError> {
    if options.value_type()? != ValueType::Object {
        return Err(type_error("options", "an object", options));
    }
    // An array of ids in place of the options would be read as empty options.
    if options.as_object().is_array()? {
        return Err(Error::argument_type("options", "an object", "array").into());
    }
    let own = options.as_object().get_all_property_names(
        KeyCollectionMode::OwnOnly,
        KeyFilter::Enumerable,
        KeyConversion::NumbersToStrings,
    )?;
    let own =
        Value::new(options.env, own)?.map_elements(Value::to_string_lossy)?.unwrap_or_default();
    let known: Vec<_> = names.iter().map(|name| name.to_string_lossy()).collect();
    match own.into_iter().flatten().find(|name| !known.contains(&name.as_str().into())) {
        None => Ok(()),
        Some(other) => {
            let wanted = format!("an object of {}", known.join(", "));
            Err(Error::argument_type("options", &wanted, format_args!("one with {other:?}")).into())
        }
    }
}
