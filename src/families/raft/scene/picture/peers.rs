//! The nodes on the ring.

use lamplight_protocol::NodeId;
use lamplight_scene::lang::time;
use lamplight_scene::model::Tone;
use lamplight_scene::picture::{Fill, Label, Peer, Subject, Tile};
use lamplight_scene::{Lang, say, word};
use lamplight_sim::Address;

use super::situation::Situation;
use crate::Server;
use crate::protocol::Role;
use crate::scene::{membership, role_text};

pub(super) fn all(now: &Situation<'_>) -> Vec<Peer> {
    now.moment.node_ids().map(|id| peer(now, id)).collect()
}

/// Each node's term, for a disc that is too small for the word.
pub(super) fn terms(now: &Situation<'_>) -> Vec<(Address, Tile)> {
    let badge = |id: NodeId| {
        let term = now.moment.state(id)?.term();
        let tile = Tile::new(term.to_string(), Fill::Filled, Tone::Plain).about(Subject::Term(term));
        Some((id.into(), tile.hint(say!(now.lang, "term {term}", "任期 {term}"))))
    };
    now.moment.node_ids().filter(|_| now.moment.shows("terms")).filter_map(badge).collect()
}

pub(super) fn peer(now: &Situation<'_>, id: NodeId) -> Peer {
    let (lang, node) = (now.lang, now.moment.state(id));
    let (role, tone) = node.map_or((Label::default(), Tone::Absent), |node| role(now, node));
    let detail = node
        .filter(|_| now.moment.shows("terms"))
        .map(Server::term)
        .map(|term| say!(lang, "term {term}", "任期 {term}"));
    let (tag, tag_tone) = now.moment.cluster.node(id).and_then(|node| tag(now, node)).unzip();
    Peer {
        address: Address::Node(id),
        name: Label::of_address(id),
        role,
        detail: Label::or(detail.unwrap_or_default(), ""),
        tone,
        tag: tag.unwrap_or_default().or_else(""),
        tag_tone: tag_tone.unwrap_or(Tone::Plain),
    }
}

pub(super) fn non_member(lang: Lang) -> Label {
    Label::or(word!(lang, "non-member", "非成员"), word!(lang, "outside", "非成员"))
}

fn role(now: &Situation<'_>, node: &Server) -> (Label, Tone) {
    let lang = now.lang;
    let text = role_text(node.role(), lang);
    if node.is_out() {
        return (
            Label::or(word!(lang, "quarantined", "已停用"), word!(lang, "excluded", "已停用")),
            Tone::Bad,
        );
    }
    match (node.role(), membership::nonvoting_role(node, lang)) {
        (Role::Leader, _) if now.is_deposed(node) => {
            (Label::or(word!(lang, "old leader", "旧领导者"), text), Tone::Leader)
        }
        (Role::Leader, _) => (text.into(), Tone::Leader),
        (Role::Candidate, _) => (text.into(), Tone::Contender),
        (Role::PreCandidate, _) => (Label::or(text, word!(lang, "pre-vote", "预投票")), Tone::Contender),
        (Role::Follower, Some((_, Tone::Absent))) => (non_member(lang), Tone::Absent),
        (Role::Follower, Some((text, tone))) => (text.into(), tone),
        (Role::Follower, None) => (text.into(), Tone::Member),
    }
}

/// The most important thing to say about a running node.
fn tag(now: &Situation<'_>, node: &Server) -> Option<(Label, Tone)> {
    let (lang, id) = (now.lang, node.id());
    if node.is_out() {
        return Some((say!(lang, "lost disk: cannot vote", "磁盘丢失：不能投票").into(), Tone::Bad));
    }
    if let Some(newest) = now.newest_of_several_clusters().filter(|_| !node.is_blank()) {
        return Some(match node.cluster() == newest {
            true => (say!(lang, "new cluster", "新集群").into(), Tone::Leader),
            false => (say!(lang, "old cluster", "旧集群").into(), Tone::Contender),
        });
    }
    if let Some(left_us) = lease_left_us(now, node) {
        let tone = if now.is_deposed(node) { Tone::Bad } else { Tone::Leader };
        return Some(match left_us {
            0 => (say!(lang, "lease expired", "租约已到期").into(), Tone::Plain),
            _ => (say!(lang, "lease: {} left", "租约剩余 {}", time(left_us, lang)).into(), tone),
        });
    }
    if now.is_deposed(node) {
        return Some((say!(lang, "replaced, but unaware", "已被取代，尚不知情").into(), now.outdated_tone()));
    }
    if let Some(to) = node.transferring_to() {
        let text = now.moment.label(|names| say!(lang, "handing over to {}", "正移交给 {}", names.of(to)));
        return Some((text, Tone::Leader));
    }
    if let Some((_, received, total)) = node.incoming_snapshot() {
        return Some((
            say!(lang, "snapshot: {received} of {total} bytes", "快照：{received}/{total} 字节").into(),
            Tone::Member,
        ));
    }
    let candidate = now.subject?;
    let has_refused = candidate.votes()?.refused.union(now.refusing(candidate)).contains(id);
    // In a split vote, no candidate is special.
    let is_rival = node.role() == Role::Candidate
        && candidate.role() == Role::Candidate
        && node.term() == candidate.term();
    if has_refused && !is_rival {
        let text = now.moment.label(|names| say!(lang, "refused {}", "拒绝了 {}", names.of(candidate.id())));
        return Some((text, Tone::Plain));
    }
    let is_in_election = candidate.role() == Role::Candidate && node.term() == candidate.term();
    let choice = node.voted_for().filter(|_| is_in_election)?;
    let text = if choice == id {
        say!(lang, "voted for itself", "投给了自己").into()
    } else {
        now.moment.label(|names| say!(lang, "voted for {}", "投给了 {}", names.of(choice)))
    };
    Some((text, Tone::Contender))
}

/// By the leader's own clock.
fn lease_left_us(now: &Situation<'_>, node: &Server) -> Option<u64> {
    let cluster = now.moment.cluster;
    Some(node.lease_expires_us()?.saturating_sub(cluster.host(node.id())?.process_us(cluster.now_us())))
}
