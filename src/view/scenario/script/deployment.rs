//! The header lines that describe an author's own system: `group`, `rtt`, `replicas across` and `word`.

use super::report::{Parsed, ScriptError};
use super::statement::Parser;
use super::text::first_quoted;
use super::words::{Words, echo};
use crate::condition::Names;
use crate::naming::{CommandWords, Deployment, LabelWords, NAME_CHARS_MAX, OwnNoun, RoundTrip, Site};
use crate::overrides::Given;
use crate::plan::{CLIENT_KINDS, Machine, Party};
use crate::protocol::NodeId;
use crate::spelling::{same_name, unquote};
use crate::{say, word};

const GROUP_KEYWORDS: [&str; 4] = ["group", "region", "zone", "rack"];
/// The roles that conditions and pictures name differently, each with the picture's noun.
const ROLE_NOUNS: [(&str, &str); 1] = [("participant", "bank")];
const SITES_MAX: usize = 12;
const WORDS_MAX: usize = 48;
/// Each direction between two machines is one action of the setup, and one step of the run.
const LINKED_MAX: usize = 25;

/// Whether this is such a line. Their first words are not reserved, because an older script may use them as names.
pub(super) fn is_line(mut words: Words<'_>) -> bool {
    let is_quoted = |words: &Words<'_>| words.rest.starts_with(['"', '“']);
    match words.take().to_ascii_lowercase().as_str() {
        "rtt" => true,
        "replicas" => words.takes("across"),
        "word" => !words.take().is_empty() && is_quoted(&words),
        first => GROUP_KEYWORDS.contains(&first) && (is_quoted(&words) || first == "group"),
    }
}

/// Reads the lines in order, once the machines have their names.
pub(super) fn parse(lines: &[Words<'_>], machine: &dyn Machine, clients: u16) -> Parsed<Deployment> {
    let parser = Parser::new(machine, Names { clients, ..machine.names() });
    let mut deployment = Deployment::default();
    for mut words in lines.iter().copied() {
        match words.take().to_ascii_lowercase().as_str() {
            "rtt" => read_round_trip(words.with_example("rtt us-east us-west 65ms"), &mut deployment)?,
            "replicas" => read_placement(words.with_example("replicas across groups"), machine, &deployment)?,
            "word" => read_words(
                words.with_example(r#"word put "publish {1}" "confirmed""#),
                machine,
                &mut deployment,
            )?,
            _ => read_site(words.with_example(r#"group "us-east" n1 n2"#), &parser, &mut deployment)?,
        }
    }
    Ok(deployment)
}

fn read_site<'t>(mut words: Words<'t>, parser: &Parser<'_, 't>, deployment: &mut Deployment) -> Parsed<()> {
    let (start, lang) = (words, words.lang);
    let name = first_quoted(&mut words, NAME_CHARS_MAX)?;
    if deployment.position(&name).is_some() || parser.has_meaning(&name, lang) {
        return Err(start.invalid(say!(lang, "`{name}` already has a meaning.", "`{name}` 已有其他含义。")));
    }
    if deployment.sites.len() == SITES_MAX {
        return Err(start.invalid(say!(
            lang,
            "A script has at most {SITES_MAX} groups.",
            "一个脚本最多有 {SITES_MAX} 个分组。"
        )));
    }
    let (index, mut members) = (deployment.sites.len(), Vec::new());
    while members.is_empty() || !words.rest.is_empty() {
        let at = words;
        // `east 1` is a node, although `east` is a group.
        if let Some(inner) = deployment.position(unquote(words.peek())).filter(|_| !parser.is_party(words)) {
            let has_inner = deployment.has_inner(inner);
            let Some(site) = deployment.sites.get_mut(inner).filter(|it| !has_inner && it.outer.is_none())
            else {
                return Err(nesting_error(at, has_inner));
            };
            site.outer = Some(index);
            members.extend(&site.members);
            words.take();
            continue;
        }
        match parser.party(&mut words)? {
            Some(Party::Fixed(member))
                if !members.contains(&member) && deployment.site_of(member).is_none() =>
            {
                members.push(member)
            }
            Some(_) => {
                return Err(at.expected(word!(lang, "a machine that is in no group yet", "尚未分组的机器")));
            }
            None => {
                let wanted = word!(
                    lang,
                    "a node, a client or a group from an earlier line",
                    "节点、客户端或前面定义的分组"
                );
                return Err(parser.no_party(at, wanted));
            }
        }
    }
    deployment.sites.push(Site { name, members, outer: None });
    Ok(())
}

fn nesting_error(at: Words<'_>, has_inner: bool) -> Box<ScriptError> {
    let (name, lang) = (echo(at.peek()), at.lang);
    let cause = match has_inner {
        true => say!(
            lang,
            "`{name}` contains groups, and groups nest only one level.",
            "`{name}` 已包含分组，而分组只能嵌套一层。"
        ),
        false => say!(lang, "`{name}` is already in a group.", "`{name}` 已属于另一个分组。"),
    };
    at.with_example(r#"region "us-east" zone-a zone-b"#).invalid(cause)
}

/// It has become a setting by now: see [`racks`].
fn read_placement(mut words: Words<'_>, machine: &dyn Machine, deployment: &Deployment) -> Parsed<()> {
    if machine.field_kind("racks").is_none() {
        let message = say!(
            words.lang,
            "Only `consistent-hashing` chooses where a key's replicas go.",
            "只有 `consistent-hashing` 会选择键的副本位置。"
        );
        let remedy = say!(words.lang, "Remove this line.", "请删除这一行。");
        return Err(words.error(message, remedy));
    }
    if deployment.sites.is_empty() {
        let message = say!(words.lang, "No `group` line is above this one.", "这一行之前没有 `group` 行。");
        return Err(words.with_example(r#"group "rack-a" n1 n2"#).invalid(message));
    }
    words.take();
    words.choose(&["groups", "regions", "zones", "racks"], "`groups`")?;
    words.end()
}

/// The value of the store's option `racks`, for this `replicas across` line. A node that is in no group is a rack of its own.
pub(super) fn racks(mut line: Words<'_>, names: Names<'_>) -> Given {
    let deployment = names.roles.deployment();
    let is_outer = line.takes("replicas") && line.takes("across") && line.takes("regions");
    let rack = |node: NodeId| {
        let Some(site) = deployment.site_of(node.into()) else { return node.to_string() };
        site.outer
            .filter(|_| is_outer)
            .and_then(|outer| deployment.sites.get(outer))
            .unwrap_or(site)
            .name
            .clone()
    };
    Given::Value((0..names.nodes).map(NodeId).map(rack).collect())
}

fn read_round_trip(mut words: Words<'_>, deployment: &mut Deployment) -> Parsed<()> {
    let (start, lang) = (words, words.lang);
    let site = |words: &mut Words<'_>| {
        let (at, name) = (*words, unquote(words.take()));
        deployment.position(name).ok_or_else(|| {
            let known = Vec::from_iter(deployment.sites.iter().map(|site| site.name.as_str()));
            let message = say!(
                lang,
                "No `group` line above defines `{}`.",
                "前面没有定义 `{}` 的 `group` 行。",
                echo(name)
            );
            if known.is_empty() {
                at.with_example(r#"group "us-east" n1 n2"#).invalid(message)
            } else {
                at.error(message, at.suggest(name, &known))
            }
        })
    };
    let first = site(&mut words)?;
    words.takes("and");
    let second = site(&mut words)?;
    let trip = RoundTrip { between: [first.min(second), first.max(second)], us: words.delay_us()? };
    words.end()?;
    if deployment
        .sites
        .iter()
        .filter(|site| site.outer.is_none())
        .map(|site| site.members.len())
        .sum::<usize>()
        > LINKED_MAX
    {
        return Err(start.error(
            say!(
                lang,
                "With `rtt`, the groups have at most {LINKED_MAX} machines.",
                "使用 `rtt` 时，各分组最多共有 {LINKED_MAX} 台机器。"
            ),
            String::new(),
        ));
    }
    deployment.round_trips.retain(|other| other.between != trip.between);
    deployment.round_trips.push(trip);
    Ok(())
}

/// An unquoted first word is a command, a message kind or a noun, if there is one of that name. Anything else is a label.
fn read_words(mut words: Words<'_>, machine: &dyn Machine, deployment: &mut Deployment) -> Parsed<()> {
    let Deployment { messages, commands, nouns, labels, .. } = deployment;
    if messages.len() + commands.len() + nouns.len() + labels.len() == WORDS_MAX {
        return Err(words.expected(word!(words.lang, "fewer `word` lines", "更少的 `word` 行")));
    }
    let (line, is_quoted) = (words.line(), words.rest.starts_with(['"', '“']));
    let ours = if is_quoted { first_quoted(&mut words, NAME_CHARS_MAX)? } else { words.take().to_owned() };
    let is_meant = |name: &str| !is_quoted && same_name(name, &ours);
    let is_noun =
        |noun: &str| is_meant(noun) || ROLE_NOUNS.iter().any(|(role, own)| *own == noun && is_meant(role));
    let kinds = [machine.names().kinds, &CLIENT_KINDS].concat();
    // A command and a message can differ only in their case, as `read` and `Read` do.
    let verb =
        machine.command_verbs().into_iter().find(|verb| is_meant(verb) && !kinds.contains(&ours.as_str()));
    let mut next = || (!words.rest.is_empty()).then(|| first_quoted(&mut words, NAME_CHARS_MAX)).transpose();
    if let Some(verb) = verb {
        let (command, response, entry) = (next()?.unwrap_or_default(), next()?, next()?);
        commands.insert(0, CommandWords { verb, command, response, entry });
    } else if let Some(kind) = kinds.iter().find(|kind| is_meant(kind)) {
        messages.insert(0, ((*kind).to_owned(), replacement(&mut words)?));
    } else if let Some(noun) = machine.nouns().iter().find(|noun| is_noun(noun.singular)) {
        let singular = next()?.unwrap_or_default();
        let plural = next()?.unwrap_or_else(|| format!("{singular}s"));
        nouns.insert(0, OwnNoun { replaces: noun.singular.to_owned(), singular, plural });
    } else {
        labels.insert(0, LabelWords { line, ours, theirs: replacement(&mut words)? });
    }
    words.end()
}

/// Takes a text in quotes, which may be empty.
fn replacement(words: &mut Words<'_>) -> Parsed<String> {
    if words.takes("\"\"") { Ok(String::new()) } else { first_quoted(words, NAME_CHARS_MAX) }
}
