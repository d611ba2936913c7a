//! Draws detection time against false positives as an SVG that is legible on a phone.

use std::fmt::Write;

use lamplight_scene::{Lang, word};

pub(crate) const DETECTORS: [&str; 5] = ["heartbeat", "phi", "swim", "lifeguard", "phi-akka"];
/// Each detector's color and marker. The colors stay distinct with color blindness.
const STYLES: [(&str, &str); 5] = [
    ("#555555", "m-3,-3h6v6h-6z"),
    ("#0072b2", "m0,-4.5l4.5,4.5l-4.5,4.5l-4.5,-4.5z"),
    ("#d55e00", "m0,-4.5l4.5,8h-9z"),
    ("#007a58", "m-3.5,0a3.5,3.5 0 1 0 7,0a3.5,3.5 0 1 0 -7,0z"),
    ("#a8478a", "m0,4.5l4.5,-8h-9z"),
];

#[derive(Clone, Copy)]
pub(crate) struct Point {
    pub seconds: f64,
    pub per_minute: f64,
}

fn x(seconds: f64) -> f64 {
    assert!((0.0..=2.5).contains(&seconds), "{seconds} s is off the axis");
    52.0 + 116.0 * seconds
}

/// A logarithmic axis, with a separate row for zero.
fn y(per_minute: f64) -> f64 {
    assert!(per_minute <= 20_000.0, "{per_minute} per minute is off the axis");
    if per_minute == 0.0 { 280.0 } else { 212.0 - 33.0 * per_minute.log10() }
}

pub(crate) fn svg(title: &str, curves: &[Vec<Point>; 5], lang: Lang) -> String {
    let mut svg = String::from(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"360\" height=\"326\" viewBox=\"0 0 360 326\" \
         font-family=\"sans-serif\" font-size=\"12\" fill=\"#222\">\n\
         <rect width=\"360\" height=\"326\" rx=\"8\" fill=\"#fff\"/>\n",
    );
    let mut texts = String::new();
    let mut text = |x: f64, y: f64, anchor: &str, text: &str| {
        writeln!(texts, r#"<text x="{x:.1}" y="{y:.1}" text-anchor="{anchor}">{text}</text>"#).unwrap();
    };
    let mut path = |data: &str, stroke: &str, fill: &str| {
        writeln!(svg, r#"<path d="{data}" stroke="{stroke}" stroke-width="1.3" fill="{fill}"/>"#).unwrap();
    };
    let axis = word!(lang, ": false positives per minute", "：每分钟误报次数");
    text(180.0, 19.0, "middle", &format!(r#"<tspan font-weight="bold">{title}</tspan>{axis}"#));
    text(197.0, 317.0, "middle", word!(lang, "mean detection time, s", "平均检测时间（s）"));
    for rate in [0.0, 0.1, 1.0, 10.0, 100.0, 1_000.0, 10_000.0] {
        path(&format!("M52,{:.1}H342", y(rate)), "#e2e2e2", "none");
        text(46.0, y(rate) + 4.0, "end", &rate.to_string());
    }
    for seconds in [0.0, 0.5, 1.0, 1.5, 2.0, 2.5] {
        path(&format!("M{:.1},70V280", x(seconds)), "#e2e2e2", "none");
        text(x(seconds), 299.0, "middle", &seconds.to_string());
    }
    let names = [
        word!(lang, "fixed timeout", "固定超时"),
        word!(lang, "φ accrual", "φ 累积"),
        "SWIM",
        "Lifeguard",
        word!(lang, "φ with Akka’s pause", "φ，采用 Akka 的停顿"),
    ];
    for (((curve, (color, marker)), name), (left, top)) in curves.iter().zip(STYLES).zip(names).zip([
        (18.0, 37.0),
        (126.0, 37.0),
        (212.0, 37.0),
        (280.0, 37.0),
        (126.0, 55.0),
    ]) {
        let points: Vec<_> =
            curve.iter().map(|point| format!("{:.1},{:.1}", x(point.seconds), y(point.per_minute))).collect();
        path(&format!("M{}", points.join("L")), color, "none");
        let markers = points.iter().map(|point| format!("M{point}{marker}")).collect::<String>();
        path(&format!("{markers}M{left},{top}{marker}"), "none", color);
        text(left + 9.0, top + 4.0, "start", name);
    }
    svg + &texts + "</svg>\n"
}
