//! The step that Inspect narrates while it plays. Steps pass too quickly to be read, so each sentence stays for a while.

/// How long a sentence is shown at least, in µs of real time.
const READ_US: u64 = 900_000;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Reading {
    step: u32,
    left_us: u64,
    /// The latest step since then that is worth a stop.
    next: Option<u32>,
}

impl Reading {
    /// A run begins to play at this step, whose sentence has been read.
    pub(super) fn from(step: u32) -> Reading {
        Reading { step, left_us: 0, next: None }
    }

    /// Shows this step's sentence now.
    pub(super) fn tell(&mut self, step: u32) {
        *self = Reading { step, left_us: READ_US, next: None };
    }

    pub(super) fn step(&self) -> u32 {
        self.step
    }

    /// Real time goes by, and the run comes to `cursor`. `stop` is the last step worth a stop that it passes on the way.
    pub(super) fn go_on(&mut self, elapsed_us: u64, cursor: u32, stop: Option<u32>) {
        self.next = stop.or(self.next);
        self.left_us = self.left_us.saturating_sub(elapsed_us);
        if self.left_us == 0 {
            self.tell(self.next.unwrap_or(cursor));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_stays_to_be_read_and_is_followed_by_the_latest_stop() {
        let mut reading = Reading::from(0);
        let told = [1, 2, 3, 4, 5, 6, 7].map(|cursor| {
            reading.go_on(READ_US / 3, cursor, [2, 3].contains(&cursor).then_some(cursor));
            reading.step()
        });
        assert_eq!(told, [1, 1, 1, 3, 3, 3, 7]);
    }
}
