//! Settings: how the page looks and speaks. They hold at once, and are remembered.

use yew::prelude::*;

use super::DialogFrame;
use crate::lang::Units;
use crate::scene::Lang;
use crate::ui::ask::{Ask, Ui};
use crate::ui::canvas::is_painted_here;
use crate::ui::prefs::{self, Movement, Prefs, Theme};
use crate::ui::words;
use crate::word;

/// What the dialog is drawn from.
#[derive(Properties, PartialEq)]
pub(crate) struct SettingsProps {
    /// Language and wishes.
    pub ui: Ui,
    /// What holds now.
    pub prefs: Prefs,
}

/// The dialog.
#[component]
pub(crate) fn SettingsDialog(props: &SettingsProps) -> Html {
    let (ui, prefs, lang) = (&props.ui, props.prefs, props.ui.lang);
    let system = word!(lang, "System default", "跟随系统");
    let languages = [(Lang::En, "English"), (Lang::Zh, "中文")];
    let languages = languages.map(|(choice, name)| (choice.with_units(lang.units), name));
    let themes = [
        (Theme::System, system),
        (Theme::Light, word!(lang, "Light", "浅色")),
        (Theme::Dark, word!(lang, "Dark", "深色")),
    ];
    let movements = [
        (Movement::System, system),
        (Movement::Reduced, word!(lang, "Reduced", "减弱")),
        (Movement::Full, word!(lang, "Full", "完整")),
    ];
    let paces =
        [(true, word!(lang, "Fast-forward", "快进")), (false, word!(lang, "Play in full", "完整播放"))];
    let steppings =
        [(true, word!(lang, "Beat by beat", "逐段")), (false, word!(lang, "Every step", "每一步"))];
    let units = [(Units::Auto, word!(lang, "Automatic", "自动")), (Units::Ms, "ms"), (Units::Us, "µs")];
    let units = units.map(|(choice, name)| (lang.with_units(choice), name));
    html! {
        <DialogFrame ui={ui.clone()} title={word!(lang, "Settings", "设置")}>
            { group(ui, "language", word!(lang, "Language", "语言"), None, lang, &languages, Ask::Lang) }
            { group(ui, "theme", word!(lang, "Theme", "主题"), None, prefs.theme, &themes, Ask::Theme) }
            { group(ui, "motion", word!(lang, "Motion", "动态效果"),
                Some(word!(lang, "With reduced motion, messages jump instead of gliding.", "选择“减弱”后，消息不再有移动动画。")),
                prefs.movement, &movements, Ask::Movement) }
            { group(ui, "pace", word!(lang, "Idle periods in Inspect", "调试模式下的空闲时段"),
                Some(word!(lang, "Periods in which nothing new happens. Playback does not fast-forward while one of your commands is waiting for a response.",
                    "没有新情况发生的时段。你发出的命令在等待响应时不会快进。")),
                prefs.hurries, &paces, Ask::Hurries) }
            { group(ui, "units", word!(lang, "Time unit", "时间单位"),
                Some(word!(lang, "Automatic picks a suitable unit for each virtual time.", "选择“自动”时，单位随时间长短而定。")),
                lang, &units, Ask::Lang) }
            { group(ui, "stepping", word!(lang, "Stepping in Watch", "演示模式下的步进方式"),
                Some(word!(lang, "A beat is one round of messages, or one fault. Inspect always stops at every step.",
                    "一轮消息或一次故障算作一段。调试模式总是在每一步停下。")),
                prefs.skips_routine, &steppings, Ask::SkipsRoutine) }
            if !prefs::can_remember() { <p class="hint">{ words::forgets(lang) }</p> }
            if is_painted_here() { <p class="hint">{ words::paints_itself(lang) }</p> }
        </DialogFrame>
    }
}

/// One question with a few answers side by side, of which one holds.
fn group<T: Copy + PartialEq + 'static>(
    ui: &Ui,
    name: &'static str,
    legend: &'static str,
    hint: Option<&'static str>,
    chosen: T,
    choices: &[(T, &'static str)],
    ask: fn(T) -> Ask,
) -> Html {
    let hint_id = format!("{name}-hint");
    html! {
        <fieldset class="choices" aria-describedby={hint.map(|_| hint_id.clone())}>
            <legend>{ legend }</legend>
            <div class="segments">
                for (choice, label) in choices {
                    <label key={*label}>
                        <input type="radio" {name} class="visually-hidden" checked={*choice == chosen} onchange={ui.on(ask(*choice))} />
                        <span>{ *label }</span>
                    </label>
                }
            </div>
            if let Some(hint) = hint { <p class="hint" id={hint_id}>{ hint }</p> }
        </fieldset>
    }
}
