//! Puts the facts that a caption quotes, such as `{n2.balance}`, into its text. Any other braces stay.

use lamplight_scenario::script::Guide;

use crate::Lang;
use crate::facts::FactValue;
use crate::narration::named;
use crate::sim::Address;
use crate::workbench::Workbench;

pub(super) fn fill(guide: &mut Guide, run: &mut dyn Workbench) {
    let cursor = run.cursor();
    for stop in &mut guide.stops {
        let step = stop.step;
        for caption in stop.captions_mut() {
            caption.fill(&mut |name| {
                run.seek(step);
                value(name, run)
            });
        }
    }
    run.seek(cursor);
}

fn value(name: &str, run: &dyn Workbench) -> Option<String> {
    let (party, key) = name.rsplit_once('.')?;
    let node = run.naming().find(party).map(Address::Node);
    let is_meant = |address: Address| Some(address) == node || address.to_string() == party;
    let facts = match party {
        "cluster" => run.cluster_facts(),
        _ => run.facts().into_iter().find(|(address, _)| is_meant(*address))?.1,
    };
    Some(match facts.into_iter().find(|fact| fact.key == key)?.value {
        FactValue::Text(text) => text,
        nodes @ (FactValue::Node(_) | FactValue::Nodes(_)) => {
            named(nodes.to_string(), &run.naming().names(Lang::En))
        }
        value => value.to_string(),
    })
}
