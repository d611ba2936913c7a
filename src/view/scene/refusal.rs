//! Whether a node refused an operator's request.

use crate::detail::Detail;
use crate::lang::Lang;
use crate::names::{self, Names, Roles};
use crate::narration;
use crate::portray::Portray;
use crate::say;
use crate::sim::{ClusterSetup, Happening, InputKind};

/// The node's reason, if this step handed it an operation that it refused or ignored.
pub(crate) fn refusal<P: Portray>(step: &Detail<P>, setup: &ClusterSetup<P>, lang: Lang) -> Option<String> {
    named_refusal(step, &Roles::in_cluster(setup, lang))
}

pub(crate) fn named_refusal<P: Portray>(step: &Detail<P>, names: &dyn Names) -> Option<String> {
    let lang = names.lang();
    let is_operation = matches!(step.happening, Happening::Input { kind: InputKind::Operation, .. });
    let node = step.party.filter(|_| is_operation)?.node()?;
    let refusal = step.effects.iter().find(|effect| P::refuses_operation(&effect.why));
    let is_ignored = step.effects.is_empty() && step.before == step.after;
    (refusal.is_some() || is_ignored).then(|| {
        names::sentence(names, &|names| {
            let reason = || refusal.map(|effect| narration::reason(&effect.why, node, step, names));
            narration::step(step, names).or_else(reason).unwrap_or_else(|| {
                say!(
                    lang,
                    "{} ignores it in its current state.",
                    "{} 在当前状态下忽略该命令。",
                    names.of(node)
                )
            })
        })
    })
}
