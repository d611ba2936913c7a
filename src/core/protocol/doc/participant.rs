// The impl of `participant.md`, for the other examples to include.

use lamplight_protocol::wal::Recovered;
use lamplight_protocol::*;

/// A node that keeps, in memory, the highest number that a client has sent it.
#[derive(Clone, PartialEq, Debug)]
struct Max(u32);

impl Participant for Max {
    type Options = ();
    type Message = ();
    type Timer = ();
    type Record = ();
    type Command = u32;
    type Answer = u32;
    type Operation = ();
    /// Whether the command raised the maximum.
    type Reason = bool;
    type Monitor = Monotonic;

    const NAME: &'static str = "max";
    const MESSAGE_KINDS: &'static [&'static str] = &[];
    const TIMERS: &'static [&'static str] = &[];

    fn format(_: Setup<()>) -> Vec<()> {
        Vec::new()
    }

    fn start(_: Setup<()>, _: Recovered<()>, _: &mut Surroundings, _: &mut Effects<Self>) -> Self {
        Max(0)
    }

    fn handle(&mut self, _: Setup<()>, input: Input<Self>, _: &mut Surroundings, effects: &mut Effects<Self>) {
        if let Input::Request { client, request, command } = input {
            let is_raised = command > self.0;
            self.0 = self.0.max(command);
            effects.reply(client, request, self.0, is_raised);
        }
    }

    fn message_kind(_: &()) -> u8 {
        0
    }

    fn timer_index(_: ()) -> u8 {
        0
    }

    fn disposition(_: &u32) -> Disposition {
        Disposition::Done
    }
}
