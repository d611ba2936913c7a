//! Cumulative distributions as a standalone SVG document. Coordinates are whole tenths of a pixel.

use super::summary::{Sample, Side};
use crate::lang::Lang;
use crate::scene::draw::{Font, Paint};
use crate::scene::ink::escape;
use crate::{say, word};

const WIDTH: u64 = 3_400;
const MARGIN: u64 = 100;
const LEFT: u64 = 460;
const PLOT_WIDTH: u64 = 2_660;
const PLOT_HEIGHT: u64 = 1_700;
const LINE_HEIGHT: u64 = 150;
/// Where the labels of the legend begin.
const LEGEND_LEFT: u64 = 480;
const FONT: Font = Font::regular(110.0);
/// The axis is logarithmic if the longest time is more than this many times the shortest.
const LINEAR_RATIO_MAX: u64 = 20;
/// Lines differ in their dashes as well as their colors.
const LINES: [(Paint, &str); 4] = [
    (Paint::Member, "none"),
    (Paint::Bad, "70 35"),
    (Paint::Good, "18 28"),
    (Paint::Contender, "90 28 18 28"),
];

/// The binary logarithm, with 16 fractional bits. Integers give the same chart natively and in WebAssembly.
fn log2(number: u64) -> u64 {
    let whole = number.max(1).ilog2();
    let mut mantissa = (u128::from(number.max(1)) << 32) >> whole;
    (0..16).fold(u64::from(whole), |bits, _| {
        mantissa = (mantissa * mantissa) >> 32;
        let bit = mantissa >> 33;
        mantissa >>= bit;
        bits << 1 | bit as u64
    })
}

/// 1, 2, 5, 10, 20 and so on.
fn round_numbers() -> impl Iterator<Item = u64> {
    (0..13).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)))
}

struct Axis {
    low_us: u64,
    high_us: u64,
    ticks: Vec<u64>,
}

impl Axis {
    fn covering(shortest_us: u64, longest_us: u64) -> Axis {
        if shortest_us == 0 || longest_us <= shortest_us * LINEAR_RATIO_MAX {
            let step = round_numbers().find(|step| step * 5 >= longest_us).unwrap_or(longest_us);
            let count = longest_us.div_ceil(step).max(1);
            return Axis {
                low_us: 0,
                high_us: step * count,
                ticks: (0..=count).map(|tick| tick * step).collect(),
            };
        }
        let low_us = round_numbers().take_while(|round| *round <= shortest_us).last().unwrap_or(1);
        let high_us = round_numbers().find(|round| *round >= longest_us).unwrap_or(longest_us);
        let mut ticks: Vec<u64> =
            round_numbers().filter(|round| (low_us..=high_us).contains(round)).collect();
        if ticks.len() > 7 {
            ticks.retain(|tick| *tick == 10_u64.pow(tick.ilog10()));
            ticks = ticks.iter().copied().step_by(ticks.len().div_ceil(6)).collect();
        }
        Axis { low_us, high_us, ticks }
    }

    fn is_logarithmic(&self) -> bool {
        self.low_us > 0
    }

    fn x(&self, time_us: u64) -> u64 {
        let scale = |us| if self.is_logarithmic() { log2(us) } else { us };
        let low = scale(self.low_us);
        LEFT + scale(time_us).saturating_sub(low) * PLOT_WIDTH / (scale(self.high_us) - low).max(1)
    }
}

/// A round time, without trailing zeros.
fn tick_text(time_us: u64) -> String {
    let (unit_us, unit) = match time_us {
        0 => return "0".to_owned(),
        1..1_000 => (1, "µs"),
        1_000..1_000_000 => (1_000, "ms"),
        _ => (1_000_000, "s"),
    };
    match time_us % unit_us * 10 / unit_us {
        0 => format!("{} {unit}", time_us / unit_us),
        tenths => format!("{}.{tenths} {unit}", time_us / unit_us),
    }
}

fn text(x: u64, y: u64, attributes: &str, content: &str) -> String {
    format!("<text x=\"{x}\" y=\"{y}\"{attributes}>{}</text>\n", escape(content))
}

/// Writes wrapped lines below `y`, and moves it to the last baseline.
fn paragraph(svg: &mut String, x: u64, y: &mut u64, class: &str, content: &str) {
    for line in FONT.wrap(content, f64::from((WIDTH - MARGIN - x) as u32)) {
        *y += LINE_HEIGHT;
        *svg += &text(x, *y, &format!(" class=\"{class}\""), line);
    }
}

/// The staircase of one side. Censored runs never raise it, so it can end below 100%.
fn staircase(samples: &[Sample], axis: &Axis, bottom: u64) -> String {
    let mut corners: Vec<(u64, u64)> = Vec::new();
    for (count, sample) in (1..).zip(samples.iter().filter(|sample| !sample.is_censored)) {
        // One corner per pixel keeps the document small.
        let x = axis.x(sample.time_us) / 10 * 10;
        corners.pop_if(|(last, _)| *last == x);
        corners.push((x, bottom - count * PLOT_HEIGHT / samples.len() as u64));
    }
    let start = corners.first().map_or(LEFT, |(x, _)| *x);
    let end = samples.last().map_or(LEFT, |sample| axis.x(sample.time_us));
    let steps: String = corners.iter().map(|(x, y)| format!("H{x}V{y}")).collect();
    format!("M{start} {bottom}{steps}H{end}")
}

fn caption(side: &Side, lang: Lang) -> Vec<String> {
    let at = |percent| {
        side.quantiles
            .iter()
            .find(|quantile| quantile.percent == percent)
            .map_or("", |quantile| &quantile.text)
    };
    let (runs, median, most, censored, not_started) =
        (side.runs, at(50), at(100), side.censored, side.not_started);
    let mut lines = vec![say!(
        lang,
        "n = {runs}, median {median}, max {most}",
        "n = {runs}，中位数 {median}，最大值 {most}"
    )];
    lines.extend((censored > 0).then(|| say!(lang, "{censored} censored", "{censored} 次达到上限")));
    lines.extend(
        (not_started > 0).then(|| say!(lang, "{not_started} not started", "{not_started} 次未开始计时")),
    );
    lines
}

fn style_sheet() -> String {
    let theme = |color: fn(Paint) -> &'static str| {
        let [paper, ink, muted, edge] = [Paint::Paper, Paint::Ink, Paint::Muted, Paint::Edge].map(color);
        let line = |(index, (paint, _)): (usize, &(Paint, &str))| {
            format!(".cdf-{index}{{stroke:{}}}", color(*paint))
        };
        let lines: String = LINES.iter().enumerate().map(line).collect();
        format!(
            ".cdf-paper{{fill:{paper}}}.cdf-ink{{fill:{ink}}}.cdf-muted{{fill:{muted}}}.cdf-grid{{stroke:{edge}}}{lines}"
        )
    };
    format!("{}@media (prefers-color-scheme:dark){{{}}}", theme(Paint::light), theme(Paint::dark))
}

pub(super) fn document(title: &str, sides: &[Side], samples: &[Vec<Sample>], lang: Lang) -> String {
    let times = || samples.iter().flatten().map(|sample| sample.time_us);
    let axis = Axis::covering(times().min().unwrap_or(0), times().max().unwrap_or(0));
    let (mut body, mut y) = (String::new(), MARGIN / 2);
    paragraph(&mut body, MARGIN, &mut y, "cdf-ink", title);
    let (top, bottom) = (y + LINE_HEIGHT, y + LINE_HEIGHT + PLOT_HEIGHT);
    let mut grid = String::new();
    for percent in [0, 25, 50, 75, 100] {
        let y = bottom - PLOT_HEIGHT * percent / 100;
        grid += &format!("M{LEFT} {y}h{PLOT_WIDTH}");
        body += &text(LEFT - 50, y + 40, " class=\"cdf-muted\" text-anchor=\"end\"", &format!("{percent}%"));
    }
    let mut free_from = 0;
    for tick in &axis.ticks {
        let x = axis.x(*tick);
        grid += &format!("M{x} {top}V{bottom}");
        let attributes = " class=\"cdf-muted\" text-anchor=\"middle\" font-size=\"100\"";
        let label = tick_text(*tick);
        let half_width = FONT.width(&label) as u64 / 2;
        if x >= free_from + half_width {
            free_from = x + half_width;
            body += &text(x, bottom + LINE_HEIGHT, attributes, &label);
        }
    }
    body += &format!("<path class=\"cdf-grid\" stroke-width=\"8\" d=\"{grid}\"/>\n");
    y = bottom + LINE_HEIGHT + 20;
    let axes = match axis.is_logarithmic() {
        true => word!(
            lang,
            "Share of runs that took at most this long (log time)",
            "耗时不超过该值的运行所占比例（对数横轴）"
        ),
        false => word!(lang, "Share of runs that took at most this long", "耗时不超过该值的运行所占比例"),
    };
    paragraph(&mut body, MARGIN, &mut y, "cdf-muted", axes);
    let mut description = Vec::new();
    for (index, ((side, samples), (_, dashes))) in sides.iter().zip(samples).zip(LINES).enumerate() {
        y += 50;
        let (curve, key_y) = (staircase(samples, &axis, bottom), y + LINE_HEIGHT - 40);
        body += &format!(
            "<path class=\"cdf-{index}\" fill=\"none\" stroke-width=\"18\" stroke-dasharray=\"{dashes}\" d=\"{curve}M{MARGIN} {key_y}h300\"/>\n"
        );
        let caption = caption(side, lang);
        paragraph(&mut body, LEGEND_LEFT, &mut y, "cdf-ink", &side.label);
        for line in &caption {
            paragraph(&mut body, LEGEND_LEFT, &mut y, "cdf-muted", line);
        }
        description.push(format!("{}: {}", side.label, caption.join(", ")));
    }
    let (width, height) = (WIDTH / 10, (y + MARGIN).div_ceil(10) + 2);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {WIDTH} {height}0\" \
         role=\"img\" lang=\"{}\" font-family=\"system-ui, sans-serif\" font-size=\"110\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<style>{}</style>\n\
         <rect class=\"cdf-paper\" width=\"100%\" height=\"100%\"/>\n{body}</svg>\n",
        lang.tag(),
        escape(title),
        escape(&description.join("; ")),
        style_sheet()
    )
}
