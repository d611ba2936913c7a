//! Says which rule is broken on purpose.

use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Block, Label, Text};
use lamplight_scene::{Lang, Portray, say, word};
use serde::Serialize;

use super::note::Verdict;

/// How many columns of text fit in the verdict's two lines on a phone. A Chinese character takes two.
const NARROW_COLUMNS: usize = 90;

/// Adds the first broken rule. Where there is room for one sentence, harm is explained by the rule.
pub(crate) fn disclose<P: Portray>(verdict: Verdict, break_rules: &impl Serialize, lang: Lang) -> Verdict {
    let Some(rule) = first_broken::<P>(break_rules, lang) else { return verdict };
    let Verdict { mut title, tone, reason } = verdict;
    let bug = say!(lang, "Deliberate bug: {rule}", "故意引入的缺陷：{rule}");
    let text = say!(lang, "{} {bug}", "{}{bug}", reason.text);
    let columns: usize = bug.chars().map(|letter| if letter.is_ascii() { 1 } else { 2 }).sum();
    let short = if tone == Tone::Bad && columns <= NARROW_COLUMNS {
        bug
    } else {
        let plain = title.short.unwrap_or(title.text);
        title = Label::or(say!(lang, "{plain} (deliberate bug on)", "{plain}（有故意引入的缺陷）"), plain);
        reason.short.unwrap_or(reason.text)
    };
    Verdict::new(title, tone, Label::or(text, short))
}

pub(super) fn line<P: Portray>(break_rules: &impl Serialize, lang: Lang) -> Option<Block> {
    let rule = first_broken::<P>(break_rules, lang)?;
    let label = Label::or(
        say!(lang, "Deliberate bug: {rule}", "故意引入的缺陷：{rule}"),
        word!(lang, "A deliberate bug is on.", "有故意引入的缺陷。"),
    );
    Some(Text::new(label).tone(Tone::Bad).block())
}

fn first_broken<P: Portray>(break_rules: &impl Serialize, lang: Lang) -> Option<&'static str> {
    // The rules of both protocols serialize as a map that has only the broken ones.
    let broken = serde_json::to_value(break_rules).ok()?;
    let rule = P::RULES.iter().find(|rule| broken.get(rule.name).is_some())?;
    Some(match rule.name {
        "tell_own_abort_before_durable" => word!(
            lang,
            "a bank tells others of its abort before saving it.",
            "银行在中止记录落盘前就告知其他银行。"
        ),
        "abort_without_ballot" => word!(
            lang,
            "a leader that times out tells the client “abort” by itself.",
            "领导者超时后不询问接受者就自行中止，并告知客户端。"
        ),
        name => P::rule_text(name, lang).unwrap_or(rule.meaning).trim(),
    })
}
