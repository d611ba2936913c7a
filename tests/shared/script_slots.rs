//! Slots, controls and `if` follow the same rules for lines, names, quotes and words as the rest of a script.

use lamplight_lang::Lang;
use lamplight_scenario::script::{ControlValue, Slot, Style, Variation, without_comments};
use lamplight_scene::registry::run_script_with;
use lamplight_scene::script::{Report, ScriptError};

use crate::support::PROTOCOLS;

fn run_with(body: &str, slots: &[Slot]) -> Report {
    let script = format!("protocol raft\nnodes 3\n{body}");
    run_script_with(PROTOCOLS, &script, Variation { slots, ..Variation::default() }, Lang::En)
}

#[track_caller]
fn passes(body: &str, slots: &[Slot]) -> Report {
    let report = run_with(body, slots);
    assert_eq!(report.error, None, "{body}");
    assert_eq!(report.expectations.iter().find(|it| !it.holds), None, "{body}");
    report
}

#[track_caller]
fn error(body: &str) -> ScriptError {
    run_with(body, &[]).error.unwrap()
}

fn caption(report: &Report) -> Vec<(String, Style)> {
    let pieces = report.guide.stops.last().unwrap().caption(Lang::En).pieces();
    pieces.into_iter().map(|piece| (piece.text, piece.style)).collect()
}

/// Whether the guarded line runs.
#[track_caller]
fn holds(declaration: &str, guard: &str) -> bool {
    passes(&format!("{declaration}\n{guard}say \"Kept.\""), &[]).guide.stops.len() == 1
}

const WRITE_AND_READ: &str = r#"slot value = hello
c1 put x {Value}
c1 get x
expect c1 was answered
expect now c1.result = {value} and c1.result = "{VALUE}"
say "*x* is {value}, read as {c1.result}, like {value}."
"#;

#[test]
fn a_slot_takes_any_word_and_the_word_stays_text() {
    let words = [
        "hello",
        "नमस्ते",
        "🙂",
        "a，b",
        "a=b",
        "f(x)",
        "#1",
        "*a*",
        "`",
        "{value}",
        "{c1.asked}",
        "<b>",
        "x|y",
    ];
    for word in words {
        let expected = [
            ("x".to_owned(), Style::Strong),
            (format!(" is {word}, read as {word}, like {word}."), Style::Plain),
        ];
        let chosen = Slot { name: "value".to_owned(), value: word.to_owned() };
        assert_eq!(caption(&passes(WRITE_AND_READ, &[chosen])), expected);
        assert_eq!(caption(&passes(&WRITE_AND_READ.replace("hello", &format!("\"{word}\"")), &[])), expected);
    }
}

#[test]
fn a_value_cannot_become_script_text() {
    for word in ["", "a b", "a\ncrash n1", "\"", "a”", "a\\"] {
        let chosen = Slot { name: "value".to_owned(), value: word.to_owned() };
        assert_eq!(passes(WRITE_AND_READ, &[chosen]).guide.slots[0].value, "hello", "{word}");
    }
}

#[test]
fn a_word_control_keeps_any_word_in_its_script() {
    let script = "protocol raft\rcontrol word w \"Word\" = a\rsay \"{w}\"";
    let run = |text: &str| run_script_with(PROTOCOLS, text, Variation::default(), Lang::En);
    let changed = run(script).guide.controls[0].script_with(script, &ControlValue::Text("#*1*".to_owned()));
    assert_eq!(caption(&run(&changed)), [("#*1*".to_owned(), Style::Plain)]);
}

#[test]
fn line_ends_blank_lines_and_comments_are_the_same_everywhere() {
    let body = "control choice who \"Who?\" = 2\n\noption \"First\" = n1\n// a note\n  # another\noption \"Second\" = n2 # more\n\
        slot v = a\ncrash {who}\nexpect now n2 is down\nsay \"{v}\"\n";
    for end in ["\n", "\r", "\r\n"] {
        let report = passes(&body.replace('\n', end), &[]);
        assert_eq!((report.guide.controls[0].options.len(), report.guide.stops[0].line), (2, 12), "{end:?}");
    }
}

#[test]
fn a_guard_compares_whole_words() {
    let key = "slot key = user:42";
    for guard in [
        "if {key} is user:42: ",
        "IF {Key} IS a, user:42 : ",
        "if {key} is \"user:42\"：",
        "if {key} is {key}: ",
    ] {
        assert!(holds(key, guard), "{guard}");
    }
    for guard in ["if {key} is user: ", "if {key} is USER:42: ", "if {key} is user:42: if {key} is a:"] {
        assert!(!holds(key, guard), "{guard}");
    }
    let drink = "control choice d \"Drink\" = 2\noption \"coffee\"\noption \"green tea\"\noption \"none\" =";
    assert!(holds(drink, "if {d} is \"green tea\": ") && holds(drink, "if {d} is coffee tea:"));
    assert!(!holds(drink, "if {d} is coffee:") && !holds(drink, "if {d} is \"\": "));
}

#[test]
fn a_mistake_is_an_error_at_its_own_column() {
    let control = "control choice m \"Move\"\noption \"a\"\noption \"b\"\n";
    for (body, line, column, text) in [
        ("c1 put {key} 1\nslot key = x".to_owned(), 4, 1, "Line 3 already uses `{key}`"),
        ("slot key = x\nslot KEY = y".to_owned(), 4, 1, "a new name"),
        ("slot key = x\nif {key} is x crash n1".to_owned(), 4, 23, "`:`"),
        ("slot key = x\nif {kye} is x: crash n1".to_owned(), 4, 4, "`{key}`"),
        ("slot node = n1\npause {node} n9".to_owned(), 4, 14, "`n9` does not exist"),
        (format!("{control}if {{m}} is b: if {{m}} is c: crash n1"), 6, 24, "an option's text"),
        (format!("{control}if {{m}} is a: crsh n1"), 6, 14, "`crash`"),
    ] {
        let error = error(&body);
        assert!((error.line, error.column) == (line, column) && error.text.contains(text), "{body}: {error}");
    }
}

#[test]
fn guards_and_insertions_are_bounded() {
    let nested = format!("slot a = x\n{}heal", "if {a} is x: ".repeat(50_000));
    assert!(error(&nested).text.contains("at most 8 `if`"));
    let option = format!("option \"a\" = {}\n", "x".repeat(200));
    let large = format!("control switches a \"A\" = 1 2 3\n{}{}", option.repeat(3), "{a}".repeat(300_000));
    assert!(error(&large).text.contains("more than 1 MiB"));
}

#[test]
fn repeating_a_part_does_not_count_toward_a_limit() {
    passes(&"show none\nshow log terms\nhide key\nwait 1ms\nsay \"A\"\n".repeat(40), &[]);
}

#[test]
fn removing_comments_keeps_the_statements_and_their_lines() {
    let script =
        "# secret\r\nprotocol raft # secret\r// secret\n\nc1 put a#1 \"b #2\"　＃ secret\nsay \"#3\"";
    assert_eq!(without_comments(script), "\nprotocol raft\n\n\nc1 put a#1 \"b #2\"\nsay \"#3\"");
}
