//! Reading a condition.

mod field;

use super::problem::{ConditionError, ConditionProblem, Wanted, comparisons, echo};
use super::tokens::{Token, TokenKind, tokens};
use super::{CLAIMS_MAX, Condition, DEPTH_MAX, Letter, Names, Operand, Operator, Test, Tree, Who, Whom};
use crate::facts::{
    FactKind, FactName, FactValue, OF_EVERY_CLIENT, OF_EVERY_CLUSTER, OF_EVERY_NODE, VERBS_OF_EVERY_CLIENT,
    VERBS_OF_EVERY_NODE, Verb, VerbTest,
};
use crate::naming::Naming;
use crate::protocol::NodeId;
use crate::spelling::{duration_us, same_name, whole_number};

type Read<T> = Result<T, ConditionError>;

/// Reads a condition, for what these names stand for.
///
/// # Errors
/// What is wrong with it, and where.
pub fn parse(text: &str, vocabulary: Names<'_>) -> Result<Condition, ConditionError> {
    parse_with_labels(text, vocabulary, &[])
}

/// [`parse`] in a script that has given these labels to nodes.
pub(crate) fn parse_with_labels(text: &str, vocabulary: Names<'_>, labels: &[String]) -> Read<Condition> {
    let mut tokens = tokens(text)?;
    // The Windows command prompt passes single quotes on as part of an argument.
    if let [Token { kind: TokenKind::Quoted, text, at }] = *tokens.as_slice() {
        tokens = super::tokens::tokens(text)?;
        tokens.iter_mut().for_each(|token| token.at += at);
    }
    if tokens.is_empty() {
        return Err(ConditionProblem::Empty.at(1));
    }
    let end = text.chars().count() + 1;
    let mut parser = Parser {
        tokens: &tokens,
        next: 0,
        end,
        vocabulary,
        labels,
        claims: 0,
        tests: Vec::new(),
        letters: Vec::new(),
    };
    let tree = parser.either(0)?;
    if parser.peek().is_some() {
        return Err(parser.unexpected(Wanted::More));
    }
    Ok(Condition { tree, tests: parser.tests, letters: parser.letters, clients: Vec::new() })
}

struct Parser<'t> {
    tokens: &'t [Token<'t>],
    next: usize,
    /// The position behind the last character.
    end: usize,
    vocabulary: Names<'t>,
    labels: &'t [String],
    claims: usize,
    tests: Vec<Test>,
    letters: Vec<Letter>,
}

/// Who is spoken of, and the fact that was named with them.
struct Subject<'t> {
    who: Who,
    of: Whom,
    /// The name behind the full stop, and where it stands.
    fact: Option<(&'t str, usize)>,
}

/// The position of a party, by its name: 0 for `n1`.
fn number_of(name: &str, letter: char) -> Option<u16> {
    let rest = name.strip_prefix([letter, letter.to_ascii_uppercase()])?;
    let digits = Some(rest).filter(|rest| is_number(rest))?;
    // A number that is too large is that of no party.
    Some(digits.parse::<u16>().ok().and_then(|number| number.checked_sub(1)).unwrap_or(u16::MAX))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a fact of one kind can be compared in this way with a fact of another.
fn are_comparable(kind: FactKind, operator: Operator, other: FactKind) -> bool {
    use FactKind as K;
    match (kind, other) {
        (K::Nodes, K::Node) | (K::Names, K::Text) => operator == Operator::Has,
        _ if operator == Operator::Has => false,
        (K::Nodes | K::Names, K::Number) | (K::Word(_), K::Word(_)) => true,
        (K::Nodes | K::Names, _) => kind == other && !operator.orders(),
        _ => kind == other,
    }
}

impl<'t> Parser<'t> {
    fn peek(&self) -> Option<Token<'t>> {
        self.tokens.get(self.next).copied()
    }

    /// The next word, if it is one that is not quoted.
    fn peek_word(&self, ahead: usize) -> Option<&'t str> {
        let token = self.tokens.get(self.next.checked_add(ahead)?)?;
        (token.kind == TokenKind::Word).then_some(token.text)
    }

    /// The next word, quoted or not. Only a name can stand where this is asked, so quotes change nothing.
    fn peek_name(&self) -> Option<&'t str> {
        let token = self.peek()?;
        matches!(token.kind, TokenKind::Word | TokenKind::Quoted).then_some(token.text)
    }

    /// Whether this word comes next, in whatever letters; takes it then.
    fn takes(&mut self, word: &str) -> bool {
        let is_next = self.peek_word(0).is_some_and(|next| next.eq_ignore_ascii_case(word));
        self.next += usize::from(is_next);
        is_next
    }

    fn at(&self) -> usize {
        self.peek().map_or(self.end, |token| token.at)
    }

    fn unexpected(&self, wanted: Wanted) -> ConditionError {
        let found = self.peek().map(|token| echo(token.text));
        ConditionProblem::Unexpected { found, wanted }.at(self.at())
    }

    // ---- and, or, not ----

    fn either(&mut self, depth: u32) -> Read<Tree> {
        self.joined(depth, "or", Parser::both, Tree::Any)
    }

    fn both(&mut self, depth: u32) -> Read<Tree> {
        self.joined(depth, "and", Parser::single, Tree::All)
    }

    /// One part, or several with this word between them.
    fn joined(
        &mut self,
        depth: u32,
        between: &str,
        part: fn(&mut Self, u32) -> Read<Tree>,
        join: fn(Vec<Tree>) -> Tree,
    ) -> Read<Tree> {
        let first = part(self, depth)?;
        let mut parts = vec![first];
        while self.takes(between) {
            parts.push(part(self, depth)?);
        }
        match parts.pop() {
            Some(only) if parts.is_empty() => Ok(only),
            last => {
                parts.extend(last);
                Ok(join(parts))
            }
        }
    }

    fn single(&mut self, depth: u32) -> Read<Tree> {
        let at = self.at();
        let deeper = depth + 1;
        let is_open = self.peek().is_some_and(|token| token.kind == TokenKind::Open);
        let is_not = !is_open && self.takes("not");
        if (is_open || is_not) && deeper > DEPTH_MAX {
            return Err(ConditionProblem::TooDeep { most: DEPTH_MAX }.at(at));
        }
        if is_not {
            return Ok(Tree::Not(Box::new(self.single(deeper)?)));
        }
        if is_open {
            self.next += 1;
            let inside = self.either(deeper)?;
            if self.peek().is_none_or(|token| token.kind != TokenKind::Close) {
                return Err(self.unexpected(Wanted::Closing));
            }
            self.next += 1;
            return Ok(inside);
        }
        self.claims += 1;
        if self.claims > CLAIMS_MAX {
            return Err(ConditionProblem::TooMany { most: CLAIMS_MAX }.at(at));
        }
        self.claim()
    }

    // ---- claims ----

    /// A machine's name can be or start with a word of the language, as `A` and `Time server` do. The word takes precedence.
    fn claim(&mut self) -> Read<Tree> {
        let start = self.next;
        self.claim_by_keyword().or_else(|error| {
            self.next = start;
            let named = self.subject_among(None).and_then(|subject| self.claim_about(subject));
            named.map_err(|other| if other.at > error.at { other } else { error })
        })
    }

    fn claim_by_keyword(&mut self) -> Read<Tree> {
        if self.takes("violated") {
            return Ok(Tree::Violated);
        }
        if self.takes("time") {
            let operator = self.order()?;
            return Ok(Tree::Time(operator, self.duration_us()?));
        }
        if self.takes("step") {
            return Ok(Tree::Step(self.order()?, self.count()?));
        }
        if self.takes("answers") {
            return Ok(Tree::Answers(self.order()?, self.count()?));
        }
        let is_at_rest = self.peek_word(1).is_some_and(|next| next.eq_ignore_ascii_case("rest"));
        if is_at_rest && self.takes("at") {
            self.next += 1;
            return Ok(Tree::AtRest);
        }
        if self.takes("delivers") {
            return self.letter(true);
        }
        if self.takes("sends") {
            return self.letter(false);
        }
        if let Some(tree) = self.group_claim()? {
            return Ok(tree);
        }
        let subject = self.subject()?;
        self.claim_about(subject)
    }

    fn claim_about(&mut self, subject: Subject<'t>) -> Read<Tree> {
        let test = match subject.fact {
            Some((name, at)) => self.comparison(subject.of, name, at)?,
            None => self.verb(subject.of)?,
        };
        self.tests.push(test);
        Ok(Tree::Parties { who: subject.who, test: self.tests.len() - 1 })
    }

    /// A claim about each node of one of a script's groups, or `any node in GROUP …`, also with `every` and `no`.
    fn group_claim(&mut self) -> Read<Option<Tree>> {
        let is = |ahead, words: &[&str]| {
            self.peek_word(ahead).is_some_and(|it| words.iter().any(|word| it.eq_ignore_ascii_case(word)))
        };
        let is_counted = is(0, &["any", "every", "no"]) && is(1, &["node"]) && is(2, &["in", "of"]);
        let (is_every, is_none) = (!is_counted || is(0, &["every"]), is_counted && is(0, &["no"]));
        let name_at = self.next + if is_counted { 3 } else { 0 };
        let Some(&Token { kind: TokenKind::Word | TokenKind::Quoted, text, at }) = self.tokens.get(name_at)
        else {
            return Ok(None);
        };
        let deployment = self.vocabulary.roles.deployment();
        let with_fact = || {
            text.rsplit_once('.').and_then(|(name, fact)| {
                Some((deployment.named(name)?, Some((fact, at + name.chars().count() + 1))))
            })
        };
        let Some((site, fact)) = deployment.named(text).map(|site| (site, None)).or_else(with_fact) else {
            return Ok(None);
        };
        // `east 1` is a node, although `east` is a group.
        let before = self.next;
        if site.nodes().is_empty() || (!is_counted && self.role(self.vocabulary.roles, true).is_some()) {
            self.next = before;
            return Ok(None);
        }
        self.next = name_at + 1;
        let test = match fact {
            Some((name, at)) => self.comparison(Whom::Nodes, name, at)?,
            None => self.verb(Whom::Nodes)?,
        };
        self.tests.push(test);
        let of_node = |node: NodeId| Tree::Parties { who: Who::One(node.0), test: self.tests.len() - 1 };
        let claims = site.nodes().iter().map(of_node).collect();
        Ok(Some(match (is_every, is_none) {
            (true, _) => Tree::All(claims),
            (_, true) => Tree::Not(Box::new(Tree::Any(claims))),
            _ => Tree::Any(claims),
        }))
    }

    /// A comparison of figures.
    fn order(&mut self) -> Read<Operator> {
        match self.peek().map(|token| token.kind) {
            Some(TokenKind::Compare(operator)) => {
                self.next += 1;
                Ok(operator)
            }
            _ => Err(self.unexpected(Wanted::Comparison)),
        }
    }

    /// A duration in one word (`500ms`) or in two (`500 ms`).
    fn duration_us(&mut self) -> Read<u64> {
        let first = self.peek_name().unwrap_or_default();
        let in_two_words = || duration_us(&[first, " ", self.peek_word(1)?].concat());
        let found = duration_us(first).map(|us| (us, 1)).or_else(|| Some((in_two_words()?, 2)));
        let (us, words) = found.ok_or_else(|| self.unexpected(Wanted::Time))?;
        self.next += words;
        Ok(us)
    }

    fn count(&mut self) -> Read<u64> {
        let number = self.peek_name().and_then(whole_number);
        let number = number.ok_or_else(|| self.unexpected(Wanted::Number))?;
        self.next += 1;
        Ok(number)
    }

    fn letter(&mut self, is_delivered: bool) -> Read<Tree> {
        let Some(name) = self.peek_name() else { return Err(self.unexpected(Wanted::Kind)) };
        let known = self.vocabulary.kinds;
        let found = (0_u8..).zip(known).find(|(_, kind)| same_name(kind, name));
        let Some((kind, name)) = found else {
            let problem = ConditionProblem::UnknownKind { name: echo(name), known: known.to_vec() };
            return Err(problem.at(self.at()));
        };
        self.next += 1;
        let mut letter = Letter { is_delivered, kind, name, from: None, to: None };
        loop {
            if letter.to.is_none() && self.takes("to") {
                letter.to = Some(self.node()?);
            } else if letter.from.is_none() && self.takes("from") {
                letter.from = Some(self.node()?);
            } else {
                break;
            }
        }
        self.letters.push(letter);
        Ok(Tree::Letter(self.letters.len() - 1))
    }

    // ---- parties ----

    /// The node that goes by this name.
    fn node_of(&self, name: &str, at: usize) -> Read<Option<NodeId>> {
        let named = self.vocabulary.named.iter().find(|(other, _)| other.eq_ignore_ascii_case(name));
        let number = match named {
            Some((_, node)) => Some(node.0),
            None => number_of(name, 'n'),
        };
        let nodes = self.vocabulary.nodes;
        match number {
            Some(number) if number >= nodes => {
                Err(ConditionProblem::NoSuchNode { name: echo(name), nodes }.at(at))
            }
            number => Ok(number.map(NodeId)),
        }
    }

    /// The node whose role name comes next. Moves to the last word of the name, which may carry a fact if `has_fact`.
    fn role(&mut self, roles: &Naming, has_fact: bool) -> Option<NodeId> {
        let first = self.peek_name()?;
        let words = std::iter::once(first).chain((1..).map_while(|ahead| self.peek_word(ahead)));
        let mut is_over = false;
        let mut words = words
            .map_while(|word| {
                let name = roles.split_fact(word).filter(|_| has_fact).map(|(name, _)| name);
                (!std::mem::replace(&mut is_over, name.is_some())).then(|| name.unwrap_or(word))
            })
            .peekable();
        if words.peek().is_some_and(|first| self.node_of(first, 0) != Ok(None)) {
            return None;
        }
        let found = roles.longest(&mut words);
        let (node, count) = found.filter(|(node, _)| node.0 < self.vocabulary.nodes)?;
        self.next += count - 1;
        Some(node)
    }

    /// The node that comes next, by any name. Moves to the last word of the name.
    fn next_node(&mut self, name: &str) -> Read<Option<NodeId>> {
        Ok(self.node_of(name, self.at())?.or_else(|| self.role(self.vocabulary.roles, false)))
    }

    /// `leader of`, and then a replica group or one of its members. Moves to the last word, as [`Self::role`] does.
    fn group_leader(&mut self, has_fact: bool) -> Read<Option<Who>> {
        let is = |ahead, wanted| self.peek_word(ahead).is_some_and(|word| word.eq_ignore_ascii_case(wanted));
        if !is(0, "leader") || !is(1, "of") {
            return Ok(None);
        }
        self.next += 2;
        let roles = self.vocabulary.roles;
        let name = self.peek_name().and_then(|word| word.split('.').next()).unwrap_or_default();
        let member = self
            .node_of(name, self.at())?
            .or_else(|| self.role(roles, has_fact))
            .or_else(|| self.role(&roles.groups(), has_fact));
        let group =
            member.and_then(|node| roles.group_of(node)).ok_or_else(|| self.unexpected(Wanted::Node))?;
        Ok(Some(Who::LeaderOf(group)))
    }

    /// `leader` or a label. Every other name takes precedence.
    fn variable(&self, name: &str) -> Option<Who> {
        if name.eq_ignore_ascii_case("leader") {
            return Some(Who::Leader);
        }
        let label = self.labels.iter().position(|label| same_name(label, name))?;
        u8::try_from(label).ok().map(Who::Label)
    }

    fn node(&mut self) -> Read<Who> {
        // An article is nothing but polite: `to the coordinator`.
        let start = self.next;
        let is_name = self.role(self.vocabulary.roles, false).is_some();
        self.next = start;
        if !is_name {
            self.takes("the");
        }
        let Some(name) = self.peek_name() else { return Err(self.unexpected(Wanted::Node)) };
        let node = match self.group_leader(false)? {
            None => self.next_node(name)?.map(|node| Who::One(node.0)).or_else(|| self.variable(name)),
            leader => leader,
        };
        let node = node.ok_or_else(|| self.unexpected(Wanted::Node))?;
        self.next += 1;
        Ok(node)
    }

    fn subject(&mut self) -> Read<Subject<'t>> {
        let is_article = |word: &str| word.eq_ignore_ascii_case("a") || word.eq_ignore_ascii_case("the");
        if self.peek_word(0).is_some_and(is_article) {
            self.next += 1;
        }
        let counted = |operator, parser: &mut Self| -> Read<Option<Who>> {
            let number = parser.count_of_parties()?;
            Ok(Some(Who::Count(operator, number)))
        };
        let who = if self.takes("any") || self.takes("some") {
            Some(Who::Count(Operator::AtLeast, 1))
        } else if self.takes("every") || self.takes("all") {
            Some(Who::Every)
        } else if self.takes("no") {
            Some(Who::Count(Operator::Is, 0))
        } else if self.takes("exactly") || self.peek_word(0).is_some_and(is_number) {
            counted(Operator::Is, self)?
        } else if self.takes("at") {
            let operator = match (self.takes("least"), self.takes("most")) {
                (true, _) => Operator::AtLeast,
                (_, true) => Operator::AtMost,
                _ => return Err(self.unexpected(Wanted::Word("least"))),
            };
            counted(operator, self)?
        } else {
            None
        };
        self.subject_among(who)
    }

    /// The noun after a quantifier, or else a name.
    fn subject_among(&mut self, who: Option<Who>) -> Read<Subject<'t>> {
        let role = match who {
            None => {
                self.group_leader(true)?.or_else(|| Some(Who::One(self.role(self.vocabulary.roles, true)?.0)))
            }
            Some(_) => None,
        };
        let Some(Token { kind: TokenKind::Word | TokenKind::Quoted, text, at }) = self.peek() else {
            let wanted = if who.is_some() { Wanted::Noun } else { Wanted::Claim };
            return Err(self.unexpected(wanted));
        };
        let (name, fact) = match self.vocabulary.roles.split_fact(text) {
            Some((name, fact)) => (name, Some((fact, at + name.chars().count() + 1))),
            None => (text, None),
        };
        let is = |words: &[&str]| words.iter().any(|word| name.eq_ignore_ascii_case(word));
        let (who, of) = match who {
            Some(who) if is(&["node", "nodes"]) => (who, Whom::Nodes),
            Some(who) if is(&["client", "clients"]) => (who, Whom::Clients),
            Some(_) => return Err(self.unexpected(Wanted::Noun)),
            None if is(&["cluster"]) => (Who::One(0), Whom::Cluster),
            None if is(&["majority"]) => (Who::Majority, Whom::Nodes),
            None => match role {
                Some(who) => (who, Whom::Nodes),
                None => self.party(name, at)?,
            },
        };
        self.next += 1;
        Ok(Subject { who, of, fact })
    }

    /// How many of some parties.
    fn count_of_parties(&mut self) -> Read<u16> {
        let number = self.peek_word(0).filter(|word| is_number(word)).and_then(|word| word.parse().ok());
        let number = number.ok_or_else(|| self.unexpected(Wanted::Number))?;
        self.next += 1;
        Ok(number)
    }

    fn party(&self, name: &str, at: usize) -> Read<(Who, Whom)> {
        if let Some(node) = self.node_of(name, at)? {
            return Ok((Who::One(node.0), Whom::Nodes));
        }
        let clients = self.vocabulary.clients;
        match number_of(name, 'c').or_else(|| Some(self.vocabulary.roles.client(name)?.0)) {
            Some(number) if number >= clients => {
                Err(ConditionProblem::NoSuchClient { name: echo(name), clients }.at(at))
            }
            Some(number) => Ok((Who::One(number), Whom::Clients)),
            None => Ok((self.variable(name).ok_or_else(|| self.unexpected(Wanted::Claim))?, Whom::Nodes)),
        }
    }

    // ---- what is said of them ----

    /// The facts of such parties.
    fn facts(&self, of: Whom) -> impl Iterator<Item = FactName> + 't {
        let (common, own): (&[FactName], &[FactName]) = match of {
            Whom::Nodes => (OF_EVERY_NODE, self.vocabulary.facts),
            Whom::Clients => (OF_EVERY_CLIENT, &[]),
            Whom::Cluster => (OF_EVERY_CLUSTER, self.vocabulary.cluster),
        };
        common.iter().chain(own).copied()
    }

    /// What is said of such parties.
    fn verbs(&self, of: Whom) -> impl Iterator<Item = &'static Verb> + use<> {
        let (common, own): (&[Verb], &[Verb]) = match of {
            Whom::Nodes => (VERBS_OF_EVERY_NODE, self.vocabulary.verbs),
            Whom::Clients => (VERBS_OF_EVERY_CLIENT, &[]),
            Whom::Cluster => (&[], &[]),
        };
        common.iter().chain(own)
    }

    fn fact_named(&self, of: Whom, name: &str, at: usize) -> Read<FactName> {
        self.facts(of).find(|fact| same_name(fact.key, name)).ok_or_else(|| {
            let known = self.facts(of).map(|fact| fact.key).collect();
            ConditionProblem::UnknownFact { name: echo(name), known }.at(at)
        })
    }

    fn comparison(&mut self, of: Whom, name: &str, at: usize) -> Read<Test> {
        let fact = self.fact_named(of, name, at)?;
        let place = self.at();
        let operator = match self.peek().map(|token| token.kind) {
            Some(TokenKind::Compare(operator)) => {
                self.next += 1;
                operator
            }
            _ if self.takes(Operator::Has.text()) => Operator::Has,
            _ if fact.kind == FactKind::Flag => {
                let value = Operand::Value(FactValue::Flag(true));
                return Ok(Test { of, fact: fact.key, field: None, operator: Operator::Is, value });
            }
            _ => return Err(self.unexpected(Wanted::Comparison)),
        };
        let known = comparisons(fact.kind);
        let not_comparable = ConditionProblem::NotComparable { fact: fact.key, how: operator.text(), known };
        if let ConditionProblem::NotComparable { known, .. } = &not_comparable
            && !known.contains(&operator.text())
        {
            return Err(not_comparable.at(place));
        }
        let value_at = self.at();
        let value = self.operand(fact, operator)?;
        // Nothing is larger than `none`, and nothing smaller.
        if value == Operand::Value(FactValue::None) && operator.orders() {
            let problem = ConditionProblem::Unexpected {
                found: Some("none".to_owned()),
                wanted: Wanted::Value(fact.kind),
            };
            return Err(problem.at(value_at));
        }
        Ok(Test { of, fact: fact.key, field: None, operator, value })
    }

    /// What a fact is compared with.
    fn operand(&mut self, fact: FactName, operator: Operator) -> Read<Operand> {
        let start = self.next;
        if let Some(other) = self.other_fact(fact, operator)? {
            return Ok(other);
        }
        self.next = start;
        let takes_node = are_comparable(fact.kind, operator, FactKind::Node);
        let variable = self.peek_name().filter(|_| takes_node).and_then(|name| self.variable(name));
        match (self.value(fact, operator), variable) {
            (Err(_), Some(who)) => {
                self.next = start + 1;
                Ok(Operand::Node(who))
            }
            (value, _) => value.map(Operand::Value),
        }
    }

    /// A fact of one party, if that comes next. Otherwise the caller restores the position.
    fn other_fact(&mut self, fact: FactName, operator: Operator) -> Read<Option<Operand>> {
        let Some(first) = self.peek().filter(|token| token.kind == TokenKind::Word) else { return Ok(None) };
        let Ok(Subject {
            who: who @ (Who::One(_) | Who::Leader | Who::LeaderOf(_) | Who::Label(_)),
            of,
            fact: Some((name, at)),
        }) = self.subject()
        else {
            return Ok(None);
        };
        let other = match self.fact_named(of, name, at) {
            // A value such as `n1.example` is text.
            Err(_) if are_comparable(fact.kind, operator, FactKind::Text) => return Ok(None),
            other => other?,
        };
        if !are_comparable(fact.kind, operator, other.kind) {
            let (found, wanted) = (Some(echo(first.text)), Wanted::Value(fact.kind));
            return Err(ConditionProblem::Unexpected { found, wanted }.at(first.at));
        }
        Ok(Some(Operand::Fact { who, of, fact: other.key, field: None }))
    }

    fn value(&mut self, fact: FactName, operator: Operator) -> Read<FactValue> {
        let wanted = Wanted::Value(fact.kind);
        let Some(token) = self.peek() else { return Err(self.unexpected(wanted)) };
        let is_quoted = token.kind == TokenKind::Quoted;
        if !is_quoted && token.kind != TokenKind::Word {
            return Err(self.unexpected(wanted));
        }
        let text = token.text;
        let word = text.to_ascii_lowercase();
        let number =
            || text.parse().ok().or_else(|| whole_number(text)?.try_into().ok()).map(FactValue::Number);
        let value = match fact.kind {
            FactKind::Text => match text {
                "none" if !is_quoted => Some(FactValue::None),
                text => Some(FactValue::Text(text.to_owned())),
            },
            FactKind::Names if operator == Operator::Has => Some(FactValue::Text(text.to_owned())),
            FactKind::Flag => match word.as_str() {
                "yes" | "true" => Some(FactValue::Flag(true)),
                "no" | "false" => Some(FactValue::Flag(false)),
                _ => None,
            },
            FactKind::Nodes if operator == Operator::Has => self.next_node(text)?.map(FactValue::Node),
            _ if word == "none" => Some(FactValue::None),
            FactKind::Number | FactKind::Nodes | FactKind::Names => number(),
            FactKind::Node => self.next_node(text)?.map(FactValue::Node),
            FactKind::Ballot => match text.split_once('.') {
                Some((round, node)) => match round.parse() {
                    Ok(round) => self.node_of(node, token.at)?.map(|node| FactValue::Ballot(round, node)),
                    Err(_) => None,
                },
                None => None,
            },
            FactKind::Word(known) => {
                let Some(word) = known.iter().find(|word| same_name(word, text)) else {
                    let (fact, name, known) = (fact.key, echo(text), known.to_vec());
                    return Err(ConditionProblem::UnknownWord { fact, name, known }.at(token.at));
                };
                Some(FactValue::Word(word))
            }
        };
        let value = value.ok_or_else(|| self.unexpected(wanted))?;
        self.next += 1;
        Ok(value)
    }

    /// How many words this form of a verb takes up here; `None` where something else stands.
    fn length_of(&self, form: &str) -> Option<usize> {
        let mut length = 0;
        for word in form.split(' ') {
            self.peek_word(length).filter(|next| next.eq_ignore_ascii_case(word))?;
            length += 1;
        }
        Some(length)
    }

    fn verb(&mut self, of: Whom) -> Read<Test> {
        if let Some(test) = self.field_test(of)? {
            return Ok(test);
        }
        let at = self.at();
        let spoken = self.verbs(of).filter_map(|verb| {
            let length = self.length_of(verb.one).max(self.length_of(verb.many))?;
            Some((length, verb))
        });
        if let Some((length, verb)) = spoken.max_by_key(|(length, _)| *length) {
            self.next += length;
            return self.test_of(of, verb);
        }
        if self.takes("is") || self.takes("are") {
            let article = ["a", "an", "the"].into_iter().any(|article| self.takes(article));
            // Of a word that several facts can be, the first one is meant.
            let found = self.peek_name().and_then(|word| {
                self.facts(of).find_map(|fact| match fact.kind {
                    FactKind::Word(known) => {
                        let word = known.iter().find(|known| same_name(known, word))?;
                        Some((fact.key, *word))
                    }
                    _ => None,
                })
            });
            if let Some((fact, word)) = found {
                self.next += 1;
                let value = Operand::Value(FactValue::Word(word));
                return Ok(Test { of, fact, field: None, operator: Operator::Is, value });
            }
            self.next -= 1 + usize::from(article);
        }
        let mut known: Vec<&'static str> = self.verbs(of).map(|verb| verb.one).collect();
        known.dedup();
        let is_verb = |token: &Token<'_>| token.kind == TokenKind::Word;
        let words = self.tokens.get(self.next..).unwrap_or_default();
        let name: Vec<&str> =
            words.iter().take_while(|token| is_verb(token)).take(3).map(|t| t.text).collect();
        if name.is_empty() || known.is_empty() {
            let wanted = if known.is_empty() { Wanted::Fact } else { Wanted::Word("is") };
            return Err(self.unexpected(wanted));
        }
        Err(ConditionProblem::UnknownVerb { name: echo(&name.join(" ")), known }.at(at))
    }

    fn test_of(&mut self, of: Whom, verb: &Verb) -> Read<Test> {
        let Some(fact) = self.facts(of).find(|fact| fact.key == verb.fact) else {
            return Err(self.unexpected(Wanted::Claim));
        };
        let is_list = matches!(fact.kind, FactKind::Nodes | FactKind::Names);
        let (operator, value) = match verb.test {
            VerbTest::Is(word) => (Operator::Is, Operand::Value(FactValue::Word(word))),
            VerbTest::Flag(flag) => (Operator::Is, Operand::Value(FactValue::Flag(flag))),
            VerbTest::Some if of == Whom::Clients => (Operator::AtLeast, Operand::Response),
            VerbTest::Some => (Operator::AtLeast, Operand::Value(FactValue::Number(1))),
            VerbTest::Object => {
                let operator = if is_list { Operator::Has } else { Operator::Is };
                (operator, self.operand(fact, operator)?)
            }
        };
        Ok(Test { of, fact: fact.key, field: None, operator, value })
    }
}
