//! Tests `parse_settings`, which lists the settings of a configuration file: each syntax and text
//! encoding, error messages, and the limits against files that would exhaust memory.

use copartition_analysis::FileSetting;
use copartition_input::parse_settings;

/// Parses a file, and returns each setting as `dotted.name=value`, or else the error as one line. A
/// setting without a value gives only its name.
fn parse_to_lines(name: &str, text: impl AsRef<[u8]>) -> Vec<String> {
    let to_line = |setting: &FileSetting| {
        setting
            .value_text()
            .map_or(setting.dotted_name(), |text| format!("{}={text}", setting.dotted_name()))
    };
    match parse_settings(name, text.as_ref()) {
        Ok(settings) => settings.iter().map(to_line).collect(),
        Err(error) => vec![error.to_string()],
    }
}

#[test]
fn each_syntax_gives_the_same_settings_under_any_name_and_encoding() {
    let files = [
        ("a.properties", "# caf\u{e9}\na.b.c = 1\na.d true\n"),
        ("a.json", "// .NET allows this.\n{\"a\": {\"b:c\": 1, \"e\": null,\n\"d\": true,}}\n"),
        ("a.yml", "a:\n  b:\n    c: 1 # one\n  d: 'true'\n"),
        ("a.yml", "a:\n- {key: b.c, value: 1}\n- name: d\n  value: true\n"),
        ("a.toml", "# caf\u{e9}\n[a]\nb = {c = 1} # one\nd = 'true'\n"),
        ("a.ini", "; caf\u{e9}\n[a]\nb.c = 1\nd: true\n"),
        (".env", "export a.b.c=1 # one\nexport a.d=\"true\"\n"),
    ];
    for (name, text) in files {
        let latin1 = text.chars().map(|character| character as u8).collect();
        let with_bom = format!("\u{feff}{text}");
        let utf16_le = with_bom.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let utf16_be = with_bom.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let texts = [text.into(), text.replace('\n', "\r"), text.replace('\n', "\r\n"), with_bom];
        for bytes in texts.map(String::into_bytes).into_iter().chain([latin1, utf16_le, utf16_be]) {
            for name in [name, "stdin"] {
                assert_eq!(
                    parse_to_lines(name, &bytes),
                    ["a.b.c=1", "a.d=true"],
                    "{name}: {bytes:?}"
                );
            }
        }
    }
}

#[test]
fn a_name_in_latin_1_is_refused_with_its_line_but_a_value_or_a_comment_is_not() {
    let files: [(&str, &[u8]); 5] = [
        ("a.properties", b"# caf\xe9\ncaf\xe9=1\n"),
        ("a.json", b"{\n\"caf\xe9\": 1}\n"),
        ("a.yml", b"a:\n  caf\xe9: 1\n"),
        ("a.toml", b"[a]\n'caf\xe9' = 1\n"),
        (".env", b"A=1\nCAF\xc9=1\n"),
    ];
    for (name, bytes) in files {
        let error = parse_settings(name, bytes).err().map(|error| error.to_string());
        let expected = format!("{name}:2: the line is not UTF-8 text: save the file as UTF-8");
        assert_eq!(error, Some(expected));
    }
    assert_eq!(parse_to_lines("a.properties", b"a=caf\xe9\n"), ["a=caf\u{fffd}"]);
    assert_eq!(parse_to_lines("a.yml", b"a: 1 # caf\xe9\n"), ["a=1"]);
    assert_eq!(parse_to_lines("a.properties", "a=\u{fffd}\n"), ["a=\u{fffd}"]);
}

#[test]
fn utf_16_without_a_mark_and_utf_32_are_refused() {
    let text = "partitioner=murmur2\n";
    let utf16_le: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let utf16_be = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
    let utf32 =
        format!("\u{feff}{text}").chars().flat_map(|c| u32::from(c).to_le_bytes()).collect();
    for bytes in [utf16_le, utf16_be, utf32] {
        let error = parse_settings("a.properties", &bytes).err().map(|error| error.to_string());
        assert!(error.is_some_and(|error| error.ends_with("save it as UTF-8")), "{bytes:?}");
    }
}

#[test]
fn yaml_merge_keys_documents_and_embedded_files_are_flattened() {
    let merged = "x: &x {a: 1, b: {c: 2}}\ny:\n  <<: *x\n  b: {d: 3}\n---\nz:\n";
    assert_eq!(
        parse_to_lines("a.yml", merged),
        ["x.a=1", "x.b.c=2", "y.b.d=3", "y.a=1", "document2.z"]
    );
    let config_map = "data:\n  a.properties: |\n    b=1\n    c=2\n";
    assert_eq!(
        parse_to_lines("a.yml", config_map),
        ["data.a.properties.b=1", "data.a.properties.c=2"]
    );
}

/// YAML 1.2 requires more indentation in these texts. The expected values are those of libyaml.
#[test]
fn yaml_brackets_and_quoted_values_may_continue_under_their_key() {
    for (text, expected) in [
        ("a:\n  b: [\n    x,\n    y\n  ]\n", &["a.b.0=x", "a.b.1=y"][..]),
        ("a:\n  b: {\n  c: x\n  }\n", &["a.b.c=x"]),
        ("a:\n  b: \"x\n  y\"\n", &["a.b=x y"]),
        ("a:\n  - 'x\n  y'\n", &["a.0=x y"]),
    ] {
        assert_eq!(parse_to_lines("a.yml", text), expected, "{text}");
    }
}

#[test]
fn a_yaml_block_value_ends_with_a_line_break_only_if_the_file_has_one() {
    assert_eq!(parse_to_lines("a.yml", "a: |\n  x\n"), ["a=x\n"]);
    assert_eq!(parse_to_lines("a.yml", "a: |\n  x"), ["a=x"]);
}

#[test]
fn yaml_may_have_64_levels() {
    let in_brackets = |depth| format!("{}x{}", "[".repeat(depth), "]".repeat(depth));
    let after_dashes = |depth| format!("{}x", "- ".repeat(depth));
    for nest in [in_brackets, after_dashes] {
        assert!(parse_settings("a.yml", nest(64).as_bytes()).is_ok());
        for depth in [65, 10_000] {
            let error = parse_to_lines("a.yml", nest(depth)).concat();
            assert!(error.contains("limit of 64 levels"), "{depth}: {error}");
        }
    }
}

#[test]
fn env_files_keep_variables_unexpanded_and_accept_unquoted_values() {
    assert_eq!(parse_to_lines(".env", "A_B=${PATH}\nC=\"1\n2\"\n"), ["A_B=${PATH}", "C=1\n2"]);
    assert_eq!(parse_to_lines(".env", "A_B=it's a\nC=1\n"), ["A_B=it's a", "C=1"]);
}

#[test]
fn a_syntax_error_has_the_line_number_but_not_the_possibly_secret_text() {
    for (name, text, expected) in [
        ("a.json", "{\n\"a\": secret}", "a.json:2: file must be valid JSON: "),
        ("a.yml", "a: 1\nb: secret: c\n", "a.yml:2: file must be valid YAML: "),
        ("a.toml", "a = 1\nb = secret\n", "a.toml:2: file must be valid TOML: "),
        // An INI error points to the header of the section (line 2) with the invalid line (3).
        ("a.ini", "[a]\n[b]\n= secret\n", "a.ini:2: file must be valid INI"),
        ("a.properties", "a=1\nsecret\n", "a.properties:2: line must have the form name=value"),
    ] {
        let actual = parse_to_lines(name, text).concat();
        assert!(actual.starts_with(expected) && !actual.contains("secret"), "{actual}");
    }
}

#[test]
fn excessive_aliases_nesting_and_tokens_are_rejected() {
    // Each of the 60 anchors refers twice to the previous one, so it expands to twice the size.
    let doubling_chain = |value_for: fn(usize) -> String| {
        (0..60).map(|n| format!("a{0}: &a{0} {1}\n", n + 1, value_for(n))).collect::<String>()
    };
    let lists = doubling_chain(|n| format!("[*a{n}, *a{n}]"));
    let merges = doubling_chain(|n| format!("{{<<: [*a{n}, *a{n}]}}"));
    let long = format!("a: &a {}\nb: [{}]", "x".repeat(1 << 16), "*a,".repeat(100));
    for (name, text, expected) in [
        ("a.yml", format!("a0: &a0 x\n{lists}"), "limit of 10000 settings"),
        ("a.yml", format!("a0: &a0 {{x: 1}}\n{merges}"), "limit of 10000 settings"),
        ("a.yml", long, "limit of 4194304 bytes"),
        ("a.yml", "a: &a [*a]".into(), "inside its own anchor"),
        ("a.yml", "- ".repeat(10_000), "limit of 64 levels"),
        ("a.yml", format!("[{}", "a,".repeat(1 << 20)), "limit of 500000 tokens"),
        ("a.json", format!("[{}", "1,".repeat(1 << 20)), "limit of 500000 tokens"),
        ("a.toml", "a.".repeat(1 << 20), "limit of 500000 tokens"),
        ("a.toml", format!("a = {}", "[".repeat(10_000)), "must be valid TOML"),
        ("a.toml", format!("{}a = 1", "a.".repeat(10_000)), "must be valid TOML"),
        ("a.ini", "[a]\n".repeat(20_000), "limit of 10000 settings"),
        ("a.json", "[".repeat(10_000), "nesting depth"),
    ] {
        let actual = parse_to_lines(name, text).concat();
        assert!(actual.contains(expected), "{expected}: {actual}");
    }
}

#[test]
fn a_file_may_have_10000_settings() {
    for (name, separator) in [("a.yml", ": "), ("a.properties", "="), ("a.toml", " = ")] {
        let text = |count| (0..count).map(|n| format!("a{n}{separator}1\n")).collect::<String>();
        assert_eq!(parse_to_lines(name, text(10_000)).len(), 10_000, "{name}");
        assert!(parse_to_lines(name, text(10_001)).concat().contains("limit of 10000 settings"));
    }
}

#[test]
fn the_error_for_a_placeholder_of_maven_names_the_built_file() {
    for line in ["version: @project.version@", "caf\u{e9}: [a, @project.name@]"] {
        let error = parse_to_lines("application.yml", format!("info:\r\n  {line}\r\n")).concat();
        assert!(
            error.starts_with("application.yml:2: ") && error.ends_with("target/classes"),
            "{error}"
        );
    }
    assert!(!parse_to_lines("a.yml", "a: 'b@c\n").concat().contains("Maven"));
    assert_eq!(parse_to_lines("a.yml", "a: '@project.version@'"), ["a=@project.version@"]);
}

#[test]
fn only_spring_reads_plain_yes_and_no_as_booleans() {
    let values = "a: [yes, On, NO, off, 'yes', yES]\n";
    let read = |text: String| parse_to_lines("a.yml", text).join(" ");
    assert!(read(values.into()).starts_with("a.0=yes a.1=On a.2=NO a.3=off a.4=yes a.5=yES"));
    for spring in ["spring: {b: 1}", "---\nspring.b: 1"] {
        let expected = "a.0=true a.1=true a.2=false a.3=false a.4=yes a.5=yES";
        assert!(read(format!("{values}{spring}")).starts_with(expected));
    }
}
