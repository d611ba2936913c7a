//! The headline of a transaction on which an operator has made a guess that is right or unchecked.

use lamplight_scene::model::Tone;
use lamplight_scene::names::Names;
use lamplight_scene::say;

use super::focus::Focus;
use super::verdict::Verdict;
use crate::protocol::Outcome;
use crate::scene::beats::transaction_name;
use crate::scene::roles;

pub(super) fn verdict(focus: &Focus<'_>, names: &dyn Names) -> Option<Verdict> {
    let guess = focus.guesses.first().filter(|guess| !focus.is_wrong(guess))?;
    let lang = names.lang();
    let t = transaction_name(focus.t, lang);
    let bank = names.of(guess.site);
    let coordinator = roles::coordinator(names);
    if focus.committed.is_empty() && focus.aborted.is_empty() {
        let text = match guess.guessed {
            Outcome::Commit => {
                say!(lang, "An operator committed {t} at {bank}.", "运维人员在 {bank} 上提交了 {t}。")
            }
            Outcome::Abort => {
                say!(lang, "An operator rolled back {t} at {bank}.", "运维人员在 {bank} 上回滚了 {t}。")
            }
        };
        let detail = say!(
            lang,
            "That is a guess: {coordinator} may have decided otherwise.",
            "这只是猜测：{coordinator}可能作出了相反的决定。"
        );
        let is_another_blocked = !focus.in_doubt.is_empty() && focus.book.is_none();
        return Some(Verdict {
            text,
            tone: if is_another_blocked { Tone::Bad } else { Tone::Contender },
            detail,
        });
    }
    let text = match guess.guessed {
        Outcome::Commit => say!(
            lang,
            "{t} committed, so the guess at {bank} was right.",
            "{t} 已提交，{bank} 上的猜测是对的。"
        ),
        Outcome::Abort => say!(
            lang,
            "{t} aborted, so the guess at {bank} was right.",
            "{t} 已中止，{bank} 上的猜测是对的。"
        ),
    };
    Some(Verdict::new(text, Tone::Good))
}
