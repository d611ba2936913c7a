//! Why a node has acted, as a caption says it.

use super::Parties;
use crate::names::{Names, as_name, with_article};
use crate::protocol::{Effect, NodeId};
use crate::sim::{Address, Happening, InputKind};
use crate::{Lang, Portray, say, telling, word};

/// A step whose reason a caption needs.
#[non_exhaustive]
pub struct Decision<'a, P: Portray> {
    /// The reason of the effect that is told.
    pub why: &'a P::Reason,
    /// The reasons of all effects of the step.
    pub reasons: &'a [P::Reason],
    /// The node that took the step.
    pub node: NodeId,
    /// That node, and any others that have acted alike.
    pub who: &'a Parties,
    /// Whether a timer started the step.
    pub is_timeout: bool,
    /// Whether a rule that is broken on purpose affects the step.
    pub breaks_rule: bool,
    /// The reader's language.
    pub lang: Lang,
    pub names: &'a dyn Names,
}

impl<P: Portray> Decision<'_, P> {
    /// A node's name, with its article.
    pub fn name(&self, node: NodeId) -> String {
        with_article(Address::Node(node), self.names)
    }
}

/// The start of a sentence, up to the comma before "so".
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Because {
    /// A clause such as `A majority stores it`.
    Fact(String),
    /// A clause whose subject is [`Decision::who`]. The rest of the sentence then has a pronoun.
    Own(String),
    /// A broken rule may make the usual reason untrue, so the step's narration is shown instead.
    Narration,
}

/// What is kept of a node's step to explain it later.
pub(crate) struct Grounds<P: Portray> {
    pub leading: P::Reason,
    reasons: Vec<P::Reason>,
    node: NodeId,
    is_timeout: bool,
    /// Whether an intervention has fired the timer.
    pub is_forced: bool,
    breaks_rule: bool,
}

impl<P: Portray> Grounds<P> {
    pub(crate) fn new(
        party: Option<Address>,
        happening: &Happening<P>,
        effects: &[Effect<P>],
        is_chosen: bool,
        breaks_rule: bool,
    ) -> Option<Self> {
        let is_timeout = matches!(happening, Happening::Input { kind: InputKind::Timer(_), .. });
        Some(Grounds {
            leading: telling::leading_effect(effects)?.why,
            reasons: effects.iter().map(|effect| effect.why).collect(),
            node: party?.node()?,
            is_timeout,
            is_forced: is_timeout && is_chosen,
            breaks_rule,
        })
    }

    pub(super) fn because(&self, why: &P::Reason, who: &Parties, names: &dyn Names) -> Option<Because> {
        let lang = names.lang();
        // The timeout has not elapsed, so a reason that cites it would be untrue.
        if self.is_forced {
            return Some(Because::Fact(say!(lang, "An intervention fires the timer", "定时器被手动触发")));
        }
        let Grounds { node, is_timeout, breaks_rule, .. } = *self;
        P::because(&Decision { why, reasons: &self.reasons, node, who, is_timeout, breaks_rule, lang, names })
    }

    /// The step's outcome with its reason. `None` if only the narration can tell it.
    pub(crate) fn outcome(&self, who: &Parties, names: &dyn Names) -> Option<String> {
        let (lang, because) = (names.lang(), self.because(&self.leading, who, names));
        explained(because, who, lang, &|who| P::outcome(&self.leading, who, lang))
    }
}

/// Joins a reason and the sentence that `claim` writes about `who`.
pub(super) fn explained(
    because: Option<Because>,
    who: &Parties,
    lang: Lang,
    claim: &dyn Fn(&Parties) -> Option<String>,
) -> Option<String> {
    let (reason, claim) = match because {
        None => return claim(who),
        Some(Because::Narration) => return None,
        Some(Because::Fact(reason)) => (reason, claim(who)?),
        Some(Because::Own(reason)) => (reason, claim(&who.pronoun(lang))?),
    };
    // As a name, the conjunction is spaced from Latin text only.
    Some([reason, as_name(word!(lang, ", so ", "，因此")), claim].concat())
}
