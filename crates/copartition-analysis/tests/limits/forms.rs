//! Tests the limits of the search for one id in two key forms, through `split-keys`.

use copartition_analysis::{SplitKeysOptions, SplitTotals};

use super::{TestResult, analyze, count, place, user_keys};

fn split_totals(keys: impl Iterator<Item = impl AsRef<[u8]>>) -> TestResult<SplitTotals> {
    Ok(analyze(SplitKeysOptions::default().start(count(12)?)?, place("murmur2", 12, keys)?)?.totals)
}

#[test]
fn only_keys_of_up_to_4096_bytes_are_compared_by_encoding() -> TestResult {
    for (length, ids) in [(4094, Some(20)), (10_000, None)] {
        let keys =
            (0..20).flat_map(|id| [format!("{id:x>length$}"), format!("\"{id:x>length$}\"")]);
        assert_eq!(split_totals(keys)?.ids_in_two_forms.first().map(|found| found.ids), ids);
    }
    Ok(())
}

#[test]
fn two_padded_spellings_are_compared_only_up_to_128_bytes() -> TestResult {
    for (length, ids) in [(127, Some(20)), (500, None)] {
        let keys = (0..20).flat_map(|id| [format!("{id:x>length$} "), format!("{id:x>length$}\n")]);
        let totals = split_totals(keys.chain(user_keys(0..500)))?;
        let found = totals.ids_in_two_forms.iter().chain(&totals.ids_in_two_spellings).next();
        assert_eq!(found.map(|found| found.ids), ids);
    }
    Ok(())
}

#[test]
fn an_added_field_is_found_only_in_keys_of_up_to_8_fields() -> TestResult {
    for (fields, ids) in [(8, Some(20)), (16, None)] {
        let key = |id: usize, fields: usize| {
            let members: Vec<_> =
                (0..fields).map(|field| format!(r#""f{field}":"value-{field}-{id}""#)).collect();
            format!("{{{}}}", members.join(","))
        };
        let old_keys = (0..20).map(|id| key(id, fields - 1));
        let totals = split_totals(old_keys.chain((0..20).map(|id| key(id, fields))))?;
        assert_eq!(totals.ids_in_two_forms.first().map(|found| found.ids), ids);
    }
    Ok(())
}

#[test]
fn more_than_16_schema_ids_are_taken_for_binary_keys_unless_the_payloads_are_valid() -> TestResult {
    for (schema_ids, length, is_found) in [(16_u8, 17, true), (17, 17, false), (40, 16, true)] {
        // The payload is an Avro string of 8 bytes if it starts with 16. No string starts with 17.
        let keys = (1..=schema_ids).flat_map(|schema_id| {
            user_keys(100..120)
                .map(move |id| [&[0, 0, 0, 0, schema_id, length], id.as_bytes()].concat())
        });
        let totals = split_totals(keys)?;
        assert_eq!(!totals.ids_in_two_forms.is_empty(), is_found);
    }
    Ok(())
}

#[test]
fn the_largest_forms_are_compared_among_more_than_64() -> TestResult {
    for rare_forms in [62, 300] {
        let rare = (0..rare_forms).map(|form| format!(r#"{{"f{form}":"v{form}"}}"#));
        let duplicates = user_keys(0..50).flat_map(|id| [format!("\"{id}\""), id]);
        let totals = split_totals(rare.chain(duplicates))?;
        assert_eq!(totals.ids_in_two_forms.first().map(|found| found.ids), Some(50));
    }
    Ok(())
}

#[test]
#[ignore = "is slow: the suite `scale` runs it"]
fn one_duplicate_is_found_among_all_stored_keys() -> TestResult {
    let forms: [fn(String) -> String; 2] = [|id| format!("\"{id}\""), |id| format!("{id} ")];
    for (later_form, duplicate) in forms.into_iter().zip([123_456, 77]) {
        let later_ids = user_keys(200_000..400_000).chain(user_keys(duplicate..duplicate + 1));
        let totals = split_totals(user_keys(0..200_000).chain(later_ids.map(later_form)))?;
        let found = totals.ids_in_two_forms.first().ok_or("no duplicates")?;
        assert_eq!((found.ids, found.estimated), (1, false));
    }
    Ok(())
}
