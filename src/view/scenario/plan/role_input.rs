//! Role names in the commands and operations that a person types.

use super::Action;
use crate::naming::Naming;

impl Naming {
    /// Parses an action's command or operation. Protocols read only addresses, so a text that is refused as typed is tried
    /// again with addresses for its role names.
    pub fn parse<T, E>(&self, action: Action, parse: &dyn Fn(Action) -> Result<T, E>) -> Result<T, E> {
        match (self.with_addresses(&action), parse(action)) {
            (Some(addressed), Err(why)) => parse(addressed).or(Err(why)),
            (_, parsed) => parsed,
        }
    }

    /// A client's command has keys and values, so there a name counts only after `@`.
    fn with_addresses(&self, action: &Action) -> Option<Action> {
        Some(match action {
            Action::Command { client, command } => {
                Action::Command { client: *client, command: self.addressed(command, &['@'])? }
            }
            Action::Operation { node, operation } => {
                Action::Operation { node: *node, operation: self.addressed(operation, &['@', ' ', ','])? }
            }
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::naming::tests::example;
    use crate::protocol::{ClientId, NodeId};

    #[test]
    fn keys_and_values_of_a_command_stay_text() {
        let command = |text: &str| Action::Command { client: ClientId(0), command: text.to_owned() };
        let typed = command("write database@broker 2 database; read x@Broker3");
        assert_eq!(example().with_addresses(&typed), Some(command("write database@n2 database; read x@n3")));
        assert_eq!(example().with_addresses(&command("put database broker 2")), None);
        let operation = |text: &str| Action::Operation { node: NodeId(0), operation: text.to_owned() };
        assert_eq!(example().with_addresses(&operation("resolve broker 3")), Some(operation("resolve n3")));
    }
}
