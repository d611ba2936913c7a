use super::*;

/// How long a frame lasts on most screens.
const FRAME_MS: f64 = 1000.0 / 60.0;

/// A page whose run plays.
#[derive(Default)]
struct Page {
    pacing: Pacing,
    now_ms: f64,
    /// How many frames it had, and how many of them were late.
    frames: u32,
    late: u32,
    /// The parts that were drawn, and when.
    drawn: Vec<(f64, Part)>,
}

impl Page {
    /// Plays for so many seconds on a machine that needs so long for a frame in which this part is drawn, or none.
    fn play(&mut self, seconds: f64, frame_ms: impl Fn(Option<Part>) -> f64) {
        self.drawn.clear();
        (self.frames, self.late) = (0, 0);
        let until_ms = self.now_ms + seconds * 1000.0;
        while self.now_ms < until_ms {
            self.pacing.begin_frame(self.now_ms);
            // A crowded stage in which something happens all the time.
            assert!(self.pacing.defer_stage(CROWD + 1));
            let part = self.pacing.next_part(self.now_ms, false);
            self.drawn.extend(part.map(|part| (self.now_ms, part)));
            self.pacing.end_frame(part.is_some());
            let taken_ms = frame_ms(part);
            self.frames += 1;
            self.late += u32::from(taken_ms > FRAME_MS_LATE);
            self.now_ms += taken_ms;
        }
    }

    /// How long it was from one part to the next, the longest time in ms.
    fn wait_ms_max(&self) -> f64 {
        self.drawn.windows(2).map(|pair| pair[1].0 - pair[0].0).fold(0.0, f64::max)
    }

    fn count(&self, part: Part) -> usize {
        self.drawn.iter().filter(|(_, drawn)| *drawn == part).count()
    }
}

/// A machine that is quick enough for every part.
fn quick(_: Option<Part>) -> f64 {
    FRAME_MS
}

/// A machine without a graphics card.
fn slow(part: Option<Part>) -> f64 {
    if part.is_some() { 3.0 * FRAME_MS } else { FRAME_MS }
}

#[test]
fn time_passes_only_between_frames_that_follow_each_other() {
    let mut pacing = Pacing::default();
    assert_eq!(pacing.begin_frame(5_000.0), 0, "nothing moved before the first frame");
    assert_eq!(pacing.begin_frame(5_016.5), 16_500);
    assert_eq!(pacing.begin_frame(5_016.0), 0, "some clocks go back a little");
    pacing.rest();
    assert_eq!(pacing.begin_frame(90_000.0), 0, "somebody read for a while");
}

#[test]
fn late_frames_make_parts_wait_up_to_a_limit_and_quick_ones_let_them_recover() {
    let mut page = Page::default();
    page.play(2.0, quick);
    let usual_ms = page.wait_ms_max();
    assert!((PART_MS..PART_MS + FRAME_MS).contains(&usual_ms), "{usual_ms}");

    page.play(20.0, slow);
    let longest_ms = page.wait_ms_max();
    let limit_ms = STRETCH_MAX * PART_MS;
    assert!((limit_ms - FRAME_MS..limit_ms + 3.0 * FRAME_MS).contains(&longest_ms), "{longest_ms}");

    page.play(15.0, quick);
    page.play(2.0, quick);
    assert!((page.wait_ms_max() - usual_ms).abs() < 1.0, "{}", page.wait_ms_max());
}

#[test]
fn where_one_part_is_slow_about_one_frame_in_a_hundred_is_late() {
    let mut page = Page::default();
    let slow_table = |part| if part == Some(Part::Table) { 3.0 * FRAME_MS } else { FRAME_MS };
    page.play(60.0, slow_table);
    page.play(300.0, slow_table);
    let share = f64::from(page.late) / f64::from(page.frames);
    assert!((0.008..0.012).contains(&share), "{share}");
}

#[test]
fn parts_do_not_wait_for_frames_that_were_late_without_them() {
    let mut page = Page::default();
    page.play(20.0, |part| if part.is_none() { 1.5 * FRAME_MS } else { FRAME_MS });
    assert!(page.wait_ms_max() < PART_MS + 1.5 * FRAME_MS, "{}", page.wait_ms_max());
}

#[test]
fn every_part_gets_its_turn_and_the_stage_most_often() {
    let mut page = Page::default();
    page.play(30.0, quick);
    let rounds = page.count(Part::Table);
    assert!(rounds > 40, "{rounds}");
    for (part, turns) in [(Part::Stage, 4), (Part::Sentence, 3), (Part::Side, 1), (Part::Causes, 1)] {
        assert!(page.count(part).abs_diff(turns * rounds) <= turns, "{part:?}: {}", page.count(part));
    }
}

#[test]
fn a_part_with_nothing_new_leaves_its_turn_to_the_next() {
    let mut pacing = Pacing::default();
    let mut now_ms = 1_000.0;
    let mut parts = |turns, is_asking| -> Vec<Part> {
        let next = |_| {
            now_ms += PART_MS;
            pacing.next_part(now_ms, is_asking).unwrap()
        };
        (0..turns).map(next).collect()
    };
    // The stage is not crowded, and the last search for causes still goes on.
    let others = [Part::Sentence, Part::Table, Part::Sentence, Part::Side, Part::Sentence];
    assert_eq!(parts(10, true), [others, others].concat());
    // It has ended, so there is a new one. After one more round it is too early for the next, after two it is not.
    assert_eq!(parts(1, false), [Part::Causes]);
    assert_eq!(parts(10, false), [others, others].concat());
    assert_eq!(parts(1, false), [Part::Causes]);
}

#[test]
fn only_a_crowded_stage_waits_unless_the_machine_is_slow() {
    let mut pacing = Pacing::default();
    assert!(!pacing.defer_stage(CROWD));
    assert!(!pacing.is_stage_old());
    assert!(pacing.defer_stage(CROWD + 1));
    assert!(pacing.is_stage_old());
    assert_eq!(pacing.next_part(1_000.0, false), Some(Part::Stage));
    assert!(!pacing.is_stage_old());

    let mut page = Page::default();
    page.play(20.0, slow);
    assert!(page.pacing.defer_stage(1));
}

#[test]
fn messages_of_a_stage_that_waits_are_painted_every_other_frame() {
    let mut pacing = Pacing::default();
    assert!(!pacing.next_crowd(1_000.0), "the stage is as it should be");
    pacing.defer_stage(CROWD + 1);
    let frames = [0.0, 1.0, 2.0, 3.0].map(|frame| pacing.next_crowd(1_000.0 + frame * FRAME_MS));
    assert_eq!(frames, [true, false, true, false]);
    pacing.stage_drawn();
    assert!(!pacing.next_crowd(2_000.0));
}

#[test]
fn what_takes_long_is_asked_for_more_rarely() {
    /// How many frames go by after causes were looked for that long.
    fn frames_after(taken_ms: f64) -> usize {
        let mut pacing = Pacing::default();
        pacing.asked(0.0, taken_ms);
        (1..).take_while(|frame| !pacing.may_ask(f64::from(*frame) * FRAME_MS)).count()
    }
    assert_eq!([1.0, 2.0, 5.0, 10.0, 20.0].map(frames_after), [0, 0, 5, 23, 95]);
    assert!(frames_after(500.0) <= 120, "a stall pauses the search for at most two seconds");
}

/// Somebody drags the needle: it moves just before every frame. Returns what was drawn, and when.
fn drag(pacing: &mut Pacing, frames: u32, is_wide: bool) -> Vec<(f64, Columns)> {
    let mut drawn = Vec::new();
    let mut is_asked = false;
    for frame in 1..=frames {
        let now_ms = f64::from(frame) * FRAME_MS;
        if std::mem::take(&mut is_asked) {
            match pacing.panels_due(now_ms, is_wide) {
                PanelsDue::Now(columns) => {
                    pacing.panels_drawn(columns, now_ms + 1.0);
                    assert_eq!(pacing.old_columns(), [columns == Columns::Side, columns == Columns::Middle]);
                    is_asked = pacing.page_drawn(now_ms + 2.0);
                    drawn.push((now_ms, columns));
                }
                PanelsDue::NextFrame => is_asked = true,
                PanelsDue::Later | PanelsDue::None => {}
            }
        }
        pacing.changed(now_ms + 10.0, true);
        is_asked |= pacing.page_drawn(now_ms + 11.0);
    }
    drawn
}

#[test]
fn columns_alternate_while_somebody_drags_the_needle() {
    let mut pacing = Pacing::default();
    let drawn = drag(&mut pacing, 120, true);
    // The first move is not known to be a drag yet.
    let (first, rest) = drawn.split_first().unwrap();
    assert_eq!(first.1, Columns::All);
    assert!(rest.len() > 10, "{rest:?}");
    let turns = [Columns::Middle, Columns::Side].into_iter().cycle();
    assert!(rest.iter().map(|(_, columns)| *columns).eq(turns.take(rest.len())), "{rest:?}");
    let is_paced = |pair: &[(f64, Columns)]| pair[1].0 - pair[0].0 >= PANELS_MS / 2.0;
    assert!(drawn.windows(2).all(is_paced), "{drawn:?}");
}

#[test]
fn one_column_is_drawn_half_as_often_as_two() {
    let drawn = drag(&mut Pacing::default(), 120, false);
    assert!((7..=8).contains(&drawn.len()), "{drawn:?}");
    assert!(drawn.iter().all(|(_, columns)| *columns == Columns::All));
    assert!(drawn.windows(2).all(|pair| pair[1].0 - pair[0].0 >= PANELS_MS));
}

#[test]
fn panels_that_take_long_are_drawn_less_often_while_somebody_drags_the_needle() {
    let mut pacing = Pacing::default();
    pacing.changed(0.0, true);
    assert_eq!(pacing.panels_due(100.0, true), PanelsDue::Now(Columns::All));
    pacing.panels_drawn(Columns::All, 100.0);
    assert!(!pacing.page_drawn(101.0 + PANELS_SLOW_MS));
    let mut drawn = Vec::new();
    for at_ms in (1_000..4_000).step_by(40).map(f64::from) {
        pacing.changed(at_ms, true);
        if let PanelsDue::Now(columns) = pacing.panels_due(at_ms + 20.0, true) {
            pacing.panels_drawn(columns, at_ms + 20.0);
            pacing.page_drawn(at_ms + 21.0 + PANELS_SLOW_MS);
            drawn.push(at_ms);
        }
    }
    assert!((3..=4).contains(&drawn.len()), "{drawn:?}");
    assert!(drawn.windows(2).all(|pair| pair[1] - pair[0] >= SLOW_PANELS_MS / 2.0), "{drawn:?}");
}

#[test]
fn moves_are_a_drag_only_if_they_follow_each_other_quickly() {
    /// What the frame after the last of these changes is used for, where panels were drawn a short time before.
    fn due_after(changes: &[(f64, bool)]) -> PanelsDue {
        let mut pacing = Pacing::default();
        pacing.panels_drawn(Columns::All, 999.0);
        for (at_ms, has_moved) in changes {
            pacing.changed(*at_ms, *has_moved);
        }
        pacing.panels_due(1_100.0, true)
    }
    let all = PanelsDue::Now(Columns::All);
    assert_eq!(due_after(&[(1_000.0, true), (1_050.0, true)]), PanelsDue::Later);
    assert_eq!(due_after(&[(1_000.0, true), (1_090.0, true)]), all, "two presses of a key");
    assert_eq!(due_after(&[(1_000.0, true), (1_002.0, true), (1_005.0, true)]), all, "one wish");
    assert_eq!(due_after(&[(1_000.0, false), (1_050.0, true)]), all, "something was chosen, then it moved");
}

#[test]
fn why_a_step_happened_is_shown_with_its_panels_unless_somebody_would_wait_for_it() {
    let mut pacing = Pacing::default();
    pacing.changed(1_000.0, true);
    assert!(pacing.explains_at_once());
    pacing.changed(1_050.0, true);
    assert!(!pacing.explains_at_once(), "somebody drags the needle");
    pacing.changed(2_000.0, true);
    assert!(pacing.explains_at_once());
    pacing.explained(EXPLAIN_MS_QUICK + 1.0);
    assert!(!pacing.explains_at_once(), "the panels would be late");
    pacing.explained(1.0);
    assert!(pacing.explains_at_once(), "it is quick again");
}

#[test]
fn panels_that_take_long_do_not_make_a_held_key_look_like_single_presses() {
    let mut pacing = Pacing::default();
    pacing.changed(1_000.0, true);
    assert_eq!(pacing.panels_due(1_016.0, true), PanelsDue::Now(Columns::All));
    pacing.panels_drawn(Columns::All, 1_017.0);
    // The browser lays them out for 100 ms. The key is still down, and is heard as soon as that is over.
    pacing.changed(1_117.0, true);
    assert_eq!(pacing.panels_due(1_133.0, true), PanelsDue::Later);
    // Whoever waits that long after the browser is done presses it anew.
    pacing.changed(1_200.0, true);
    assert_eq!(pacing.panels_due(1_216.0, true), PanelsDue::Now(Columns::All));
}

#[test]
fn panels_let_a_new_stage_be_shown_first_but_not_for_ever() {
    let mut pacing = Pacing::default();
    let mut now_ms = 1_000.0;
    for _ in 0..2 {
        let mut next = || {
            now_ms += 200.0;
            // In each of these frames the stage is drawn once more, after the frame began.
            pacing.changed(now_ms + 1.0, true);
            pacing.page_drawn(now_ms + 2.0);
            pacing.panels_due(now_ms, true)
        };
        for _ in 0..FRAMES_WAITED_MAX {
            assert_eq!(next(), PanelsDue::NextFrame);
        }
        assert_eq!(next(), PanelsDue::Now(Columns::All));
        pacing.panels_drawn(Columns::All, now_ms + 3.0);
        pacing.has_time(now_ms + 16.0);
    }
}

#[test]
fn a_page_at_rest_asks_for_one_frame_more_and_then_for_none() {
    let mut pacing = Pacing::default();
    pacing.changed(1_000.0, true);
    assert_eq!(pacing.old_columns(), [true, true]);
    assert!(pacing.page_drawn(1_001.0), "the panels have to follow");
    assert_eq!(pacing.panels_due(1_016.0, true), PanelsDue::Now(Columns::All));
    pacing.panels_drawn(Columns::All, 1_017.0);
    assert_eq!(pacing.old_columns(), [false, false]);
    assert!(!pacing.page_drawn(1_020.0), "they did");
}

#[test]
fn where_all_panels_are_new_a_frame_is_for_the_diagram() {
    let mut pacing = Pacing::default();
    // The needle was dragged, and the page drawn after the next frame began. Then somebody opened another panel, which
    // brings all of them up to date.
    pacing.changed(1_000.0, true);
    pacing.changed(1_020.0, true);
    pacing.page_drawn(1_021.0);
    pacing.panels_drawn(Columns::All, 1_022.0);
    for frame_ms in [1_016.0, 1_033.0] {
        assert_eq!(pacing.panels_due(frame_ms, true), PanelsDue::None);
        assert!(pacing.page_drawn(frame_ms + 10.0), "whatever is drawn next may concern the diagram");
    }
}
