//! Links whose contents are the point of a picture.

use super::Composed;
use super::arrows::arrowhead;
use crate::kit::traffic::{ARRIVED, Progress, Traffic, Travel};
use crate::list::Item;
use crate::model::{Fate, Stage};
use crate::palette::Paint;
use crate::path::Path;

impl Composed {
    pub(super) fn channel_bands(&self) -> impl Iterator<Item = Item> {
        self.picture.channels.iter().filter_map(|&(from, to, tone)| {
            let route = self.route(from, to)?;
            let band =
                Item::path(Path::through(route.iter().copied())).stroke(Paint::line(tone), 9.0).opacity(0.25);
            Some(
                Item::group([band].into_iter().chain(arrowhead(&route, Paint::line(tone))).collect())
                    .class("channel"),
            )
        })
    }

    /// In a still picture with channels, each link's messages are spread along it in their order of arrival.
    pub(super) fn queued(&self, traffic: &Traffic, stage: &Stage) -> Option<Traffic> {
        self.picture.channels.first().filter(|_| traffic.shot.is_none())?;
        let mut traffic = traffic.clone();
        for &(from, to) in &self.picture.links {
            let queue =
                stage.messages.iter().filter(|it| (it.from, it.to) == (from, to) && it.fate != Fate::Lost);
            let queue = Vec::from_iter(queue.map(|it| (it.fate == Fate::Held, it.due_us, it.id)));
            for token in traffic.tokens.iter_mut().filter(|_| queue.len() > 1) {
                let Some(own) = queue.iter().find(|it| it.2 == token.id) else { continue };
                let behind = queue.iter().filter(|other| *other > own).count();
                token.travel = Travel::resting(
                    (usize::from(ARRIVED) * (2 * behind + 1) / (2 * queue.len())) as Progress,
                );
            }
        }
        Some(traffic)
    }
}
