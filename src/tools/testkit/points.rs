//! Each scenario shows its point soon: played as a reader plays it, at the speed that the page begins with.

use lamplight_scene::{Command, Lang, Player, Portray};

use crate::{open, scenarios};

/// A frame of a screen, in µs.
const FRAME_US: u64 = 16_667;
/// When the point has to be there, in µs of real time.
const POINT_US_MAX: u64 = 60_000_000;
/// Among how many steps a moment is looked for.
const STEPS_MAX: u32 = 6_000;

/// After how much real time a reader who plays a scenario has seen each of these steps.
fn seen_after<P: Portray>(id: &str, steps: [Option<u32>; 4], lang: Lang) -> [Option<u64>; 4] {
    let mut player = Player::new(open::<P>(id));
    player.apply(Command::Play, lang).unwrap();
    let (mut real_us, mut seen) = (0, [None; 4]);
    while real_us < POINT_US_MAX
        && player.is_playing()
        && steps.iter().zip(&seen).any(|(step, at)| step.is_some() && at.is_none())
    {
        player.tick(FRAME_US);
        real_us += FRAME_US;
        for (step, at) in steps.iter().zip(&mut seen) {
            if at.is_none() && step.is_some_and(|step| player.bench().cursor() >= step) {
                *at = Some(real_us);
            }
        }
    }
    seen
}

/// Every scenario names its point, reaches it in time, and has a milestone there. Writes a table to `folder`.
pub fn check<P: Portray>(folder: &str) {
    let named: Vec<&str> = P::POINTS.iter().map(|(id, _)| *id).collect();
    assert_eq!(scenarios::<P>(), named);
    let mut wrong = Vec::new();
    let seconds =
        |real_us: Option<u64>| real_us.map_or("–".to_owned(), |us| format!("{:.1}", us as f64 / 1e6));
    // `scripts/test` collects it in its logs.
    let mut table =
        "| scenario | message | leader | command | point | step | what is said there |\n".to_owned();
    table.push_str("|---|---|---|---|---|---|---|\n");
    for (id, point) in P::POINTS {
        let mut bench = open::<P>(id);
        let mut first = |text: &str| {
            let condition = bench.condition(text).unwrap_or_else(|error| panic!("{id}: {error}"));
            bench.until(&condition, 1, STEPS_MAX)
        };
        let steps =
            ["any node.up and step >= 2", "cluster.leader != none", "answers >= 1", point].map(&mut first);
        let Some(step) = steps[3] else { panic!("{id} never comes to its point: {point}") };
        bench.seek(step - 1);
        let mut player = Player::new(bench);
        player.apply(Command::Point(Some(step)), Lang::En).unwrap();
        player.apply(Command::Milestone { forward: true }, Lang::En).unwrap();
        let has_milestone = player.bench().cursor() == step;
        for lang in [Lang::En, Lang::Zh] {
            let seen = seen_after::<P>(id, steps, lang);
            let told = player.bench_mut().sentence(step, lang).unwrap().text;
            table.push_str(&format!("| {id} | {} | {step} | {told} |\n", seen.map(seconds).join(" | ")));
            if seen[3].is_none_or(|point| point > POINT_US_MAX) || !has_milestone {
                wrong.push(format!("{id}: after {} s, milestone: {has_milestone}: {told}", seconds(seen[3])));
            }
        }
    }
    std::fs::write(format!("{folder}/points-{}.md", P::NAME), table).unwrap();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
