//! Claims about the fields of a lab's program: `n1 shows count >= 2`, `c1 got value = tea`.

use super::{Parser, Read, Subject};
use crate::condition::problem::Wanted;
use crate::condition::tokens::TokenKind;
use crate::condition::{Operand, Operator, Test, Who, Whom};
use crate::facts::{FactKind, FactValue, SHOWN_FIELDS};
use crate::spelling::whole_number;

impl Parser<'_> {
    /// The test of a field, if one comes next.
    pub(super) fn field_test(&mut self, of: Whom) -> Read<Option<Test>> {
        let Some((fact, path)) = self.field(of)? else { return Ok(None) };
        let operator = if self.takes(Operator::Has.text()) { Operator::Has } else { self.order()? };
        let value = self.field_operand(operator)?;
        Ok(Some(Test { of, fact, field: Some(path), operator, value }))
    }

    /// The fact to report if the claim fails, and the field's path.
    fn field(&mut self, of: Whom) -> Read<Option<(&'static str, String)>> {
        let has_fields = self.vocabulary.facts.iter().any(|fact| fact.key == SHOWN_FIELDS);
        let fact = match of {
            Whom::Nodes if has_fields && (self.takes("shows") || self.takes("show")) => SHOWN_FIELDS,
            Whom::Clients if has_fields && self.takes("got") => "result",
            _ => return Ok(None),
        };
        let path = self.peek_name().ok_or_else(|| self.unexpected(Wanted::Value(FactKind::Text)))?;
        self.next += 1;
        Ok(Some((fact, path.to_owned())))
    }

    fn field_operand(&mut self, operator: Operator) -> Read<Operand> {
        let start = self.next;
        if self.peek().is_some_and(|token| token.kind == TokenKind::Word)
            && let Ok(Subject { who: who @ (Who::One(_) | Who::Leader | Who::Label(_)), of, fact: None }) =
                self.subject()
            && let Some((fact, path)) = self.field(of)?
        {
            return Ok(Operand::Fact { who, of, fact, field: Some(path) });
        }
        self.next = start;
        let text = self.peek_name().ok_or_else(|| self.unexpected(Wanted::Value(FactKind::Text)))?;
        let value = if operator.orders() {
            let number = text.parse().ok().or_else(|| whole_number(text)?.try_into().ok());
            FactValue::Number(number.ok_or_else(|| self.unexpected(Wanted::Number))?)
        } else {
            FactValue::Text(text.to_owned())
        };
        self.next += 1;
        Ok(Operand::Value(value))
    }
}
