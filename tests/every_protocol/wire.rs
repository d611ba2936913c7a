//! What a page sees through the wire is what the run is, for each protocol.

use lamplight::scene::registry::PROTOCOLS;
use lamplight::scene::{catalogue, open};
use lamplight_scene::draw::{self, View};
use lamplight_scene::workbench::Layouts;
use lamplight_scene::{Command, Lang, Player, Selection};
use lamplight_sim::Address;
use lamplight_wire::{PanelsWanted, Viewport};

use super::common::{now, open_in, remote};

#[test]
fn what_is_seen_through_the_wire_is_what_the_run_is() {
    let remote = remote();
    for card in lamplight_testkit::soak::scenarios(catalogue(Lang::En), |card| &card.id) {
        open_in(&remote, &card.id);
        let mut player = Player::new(open(&card.id).ok().unwrap());
        for lang in Lang::ALL {
            for command in [Command::SeekTo(150), Command::Milestone { forward: true }, Command::Step(-3)] {
                let far = now(remote.apply(command.clone(), false, true, lang)).unwrap();
                player.set_glides(false);
                // The engine has recorded the start already.
                let near = player.apply(command, lang).unwrap();
                assert_eq!(far.cursor, near.cursor, "{}", card.id);
            }
            let bench = player.bench_mut();
            let cursor = bench.cursor();
            assert_eq!(remote.state().cursor, cursor, "{}", card.id);
            assert_eq!(now(remote.stage(lang)), Some(bench.stage(lang)), "{}", card.id);
            assert_eq!(now(remote.told(true, lang)).unwrap().sentence, bench.sentence(cursor, lang));
            assert_eq!(now(remote.metrics()), Some(bench.metrics()));
            assert_eq!(now(remote.conditions()), bench.conditions());
            assert_eq!(now(remote.introduction(lang)).0.as_deref(), bench.look_for(lang));
            assert_eq!(now(remote.branches()), Some(bench.branches()));
            assert_eq!(now(remote.space_time(0, 400_000, 500)), Some(bench.space_time(0, 400_000, 500)));
            let node = Selection::Party(Address::Node(lamplight_protocol::NodeId(0)));
            let wanted = PanelsWanted {
                circle: true,
                story: vec![(1, cursor)],
                table: Some(0),
                pending: Some(50),
                inspect: vec![Selection::Message(lamplight_sim::EventId(u32::MAX)), node],
                lang,
            };
            let (panels, circle) = now(remote.panels(wanted)).unwrap();
            assert_eq!(panels.story, vec![bench.sentences(1, cursor, lang)]);
            let tables = lamplight_scene::names::named_tables(bench.tables(0, lang), &bench.naming(), lang);
            assert_eq!(panels.tables.unwrap(), tables);
            assert_eq!(panels.pending.unwrap(), bench.pending(50, lang));
            assert_eq!(panels.inspected.map(|(_, fields)| fields), bench.inspect_folded(node, lang));
            assert_eq!(
                circle.map(|circle| circle.figure(lang)),
                bench.circle().map(|circle| circle.figure(lang))
            );
            let why = now(remote.why(cursor, None, true, true, lang)).unwrap();
            assert_eq!(why.causes, bench.causes(cursor, lang));
            assert_eq!(why.cone, Some(bench.cone(cursor)));
            assert_eq!(why.spots, Some(bench.source(cursor)));
            assert_eq!(
                (now(remote.digest()), now(remote.link())),
                (bench.digest(), bench.link()),
                "{}",
                card.id
            );
        }
        assert_eq!(remote.fault(), None);
    }
}

#[test]
fn a_display_list_crosses_the_wire_unchanged() {
    let large = "protocol raft\nnodes 13\ncrash n1\nwait 1s".to_owned();
    let first_scenarios = PROTOCOLS.iter().map(|protocol| protocol.scenarios(Lang::En).remove(0).id);
    for source in first_scenarios.chain([large.clone()]) {
        for is_panel in [false, true] {
            let remote = remote();
            remote.set_viewport(Viewport { size: (900.0, 450.0), is_panel, ..Viewport::default() });
            open_in(&remote, &source);
            now(remote.apply(Command::SeekTo(60), false, true, Lang::En)).unwrap();
            // The first came with the reply to the command, and the second is asked for.
            let [shown, again] = [(); 2].map(|()| now(remote.shown(Lang::En)).unwrap());
            assert_eq!(shown, again, "{source}");
            assert_eq!(shown.is_picture, !(is_panel && source == large), "{source}");

            let mut run = open(&source).ok().unwrap();
            let cursor = run.seek(remote.state().cursor);
            let mut view = View::new(900.0, 450.0, Lang::En);
            (view.composed, view.is_panel, view.has_controls) = (true, is_panel, !is_panel);
            view.acting = run.sentence(cursor, Lang::En).and_then(|sentence| sentence.address);
            let layouts = if is_panel { Layouts::PictureUnlessLarge } else { Layouts::Picture };
            assert_eq!(*shown.list, draw::stage(&run.frame_for(layouts, Lang::En), &view), "{source}");
            let messages = now(remote.traffic()).unwrap();
            assert!(
                shown
                    .list
                    .layers
                    .iter()
                    .any(|it| it.key == messages.key && it.items.len() == messages.items.len()),
                "{source}"
            );
        }
    }
}
