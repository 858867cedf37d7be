//! Reads configuration files of each syntax, and refuses hostile ones.

use copartition_analysis::FileSetting;
use copartition_input::parse_settings;

fn read(name: &str, text: impl AsRef<[u8]>) -> Vec<String> {
    let line = |it: &FileSetting| {
        it.value_text().map_or(it.dotted_name(), |text| format!("{}={text}", it.dotted_name()))
    };
    match parse_settings(name, text.as_ref()) {
        Ok(settings) => settings.iter().map(line).collect(),
        Err(why) => vec![why.to_string()],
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
        let latin1 = text.chars().map(|c| c as u8).collect();
        let marked = format!("\u{feff}{text}");
        let little = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let texts = [text.into(), text.replace('\n', "\r"), text.replace('\n', "\r\n"), marked];
        for bytes in texts.map(String::into_bytes).into_iter().chain([latin1, little, big]) {
            for name in [name, "stdin"] {
                assert_eq!(read(name, &bytes), ["a.b.c=1", "a.d=true"], "{name}: {bytes:?}");
            }
        }
    }
}

#[test]
fn yaml_has_merges_documents_and_whole_files_as_values() {
    let merged = "x: &x {a: 1, b: {c: 2}}\ny:\n  <<: *x\n  b: {d: 3}\n---\nz:\n";
    assert_eq!(read("a.yml", merged), ["x.a=1", "x.b.c=2", "y.b.d=3", "y.a=1", "document2.z"]);
    let map = "data:\n  a.properties: |\n    b=1\n    c=2\n";
    assert_eq!(read("a.yml", map), ["data.a.properties.b=1", "data.a.properties.c=2"]);
}

#[test]
fn variables_are_not_filled_in_and_docker_needs_no_quotes() {
    assert_eq!(read(".env", "A_B=${PATH}\nC=\"1\n2\"\n"), ["A_B=${PATH}", "C=1\n2"]);
    assert_eq!(read(".env", "A_B=it's a\nC=1\n"), ["A_B=it's a", "C=1"]);
}

#[test]
fn an_error_has_the_line_but_not_its_text() {
    for (name, text, expected) in [
        ("a.json", "{\n\"a\": secret}", "a.json:2: file must be valid JSON: "),
        ("a.yml", "a: 1\nb: secret: c\n", "a.yml:2: file must be valid YAML: "),
        ("a.toml", "a = 1\nb = secret\n", "a.toml:2: file must be valid TOML: "),
        ("a.ini", "[a]\n[b]\n= secret\n", "a.ini:2: file must be valid INI"),
        ("a.properties", "a=1\nsecret\n", "a.properties:2: line must be name=value"),
    ] {
        let got = read(name, text).concat();
        assert!(got.starts_with(expected) && !got.contains("secret"), "{got}");
    }
}

#[test]
fn aliases_and_nesting_cannot_take_all_memory() {
    let doubled = |each: fn(usize) -> String| {
        (0..60).map(|n| format!("a{0}: &a{0} {1}\n", n + 1, each(n))).collect::<String>()
    };
    let lists = doubled(|n| format!("[*a{n}, *a{n}]"));
    let merges = doubled(|n| format!("{{<<: [*a{n}, *a{n}]}}"));
    let long = format!("a: &a {}\nb: [{}]", "x".repeat(1 << 16), "*a,".repeat(100));
    for (name, text, expected) in [
        ("a.yml", format!("a0: &a0 x\n{lists}"), "at most 1000 settings"),
        ("a.yml", format!("a0: &a0 {{x: 1}}\n{merges}"), "at most 1000 settings"),
        ("a.yml", long, "at most 4194304 bytes"),
        ("a.yml", "a: &a [*a]".into(), "inside its own anchor"),
        ("a.yml", "- ".repeat(10_000), "at most 64 levels"),
        ("a.yml", format!("[{}", "a,".repeat(1 << 20)), "at most 200000 words and signs"),
        ("a.json", format!("[{}", "1,".repeat(1 << 20)), "at most 200000 words and signs"),
        ("a.toml", "a.".repeat(1 << 20), "at most 200000 words and signs"),
        ("a.toml", format!("a = {}", "[".repeat(10_000)), "must be valid TOML"),
        ("a.toml", format!("{}a = 1", "a.".repeat(10_000)), "must be valid TOML"),
        ("a.ini", "[a]\n".repeat(10_000), "at most 1000 settings"),
        ("a.json", "[".repeat(10_000), "nesting depth"),
    ] {
        let got = read(name, text).concat();
        assert!(got.contains(expected), "{expected}: {got}");
    }
}
