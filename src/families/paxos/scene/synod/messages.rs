//! The fields of the Synod's messages.

use lamplight_scene::Lang;
use lamplight_scene::model::Field;
use lamplight_scene::word;

use super::proposal_text;
use crate::protocol::synod::Message;

pub(super) fn fields(message: &Message, lang: Lang) -> Vec<Field> {
    let ballot_name = word!(lang, "ballot", "提案编号");
    let ballot = |ballot: &dyn ToString| Field::shown(ballot_name, ballot.to_string());
    match message {
        Message::Prepare { ballot: asked } => vec![ballot(asked)],
        Message::Promise { ballot: promised, accepted } => {
            let accepted = accepted.as_ref().map_or_else(|| "–".to_owned(), proposal_text);
            vec![
                ballot(promised),
                Field::shown(word!(lang, "accepted", "已接受"), accepted).hint(word!(
                    lang,
                    "the highest-numbered proposal this acceptor has accepted",
                    "该接受者接受过的编号最高的提案"
                )),
            ]
        }
        Message::Accept(proposal) | Message::Accepted(proposal) | Message::Chosen(proposal) => {
            vec![ballot(&proposal.ballot), Field::shown(word!(lang, "value", "值"), &*proposal.value)]
        }
        Message::Refused { ballot: refused, promised } => {
            vec![ballot(refused), Field::shown(word!(lang, "promised", "已承诺"), promised.to_string())]
        }
        Message::Ask { undecided } => vec![
            Field::shown(
                word!(lang, "needs new ballot", "请求新提案"),
                if *undecided { word!(lang, "yes", "是") } else { word!(lang, "no", "否") },
            )
            .hint(word!(
                lang,
                "the learner has seen votes but no quorum, so it needs a new ballot to learn the outcome",
                "学习者见到的票数未达到法定人数，需要新一轮提案来确定结果"
            )),
        ],
    }
}
