//! The parser of a subset of PromQL. `docs/reference/protocols/monitoring.md` has the grammar.

use lamplight_protocol::Cause;

use super::metrics::{LABEL_NAMES, METRICS, label_text};

pub(super) const QUERY_BYTES_MAX: usize = 300;
const DEPTH_MAX: u8 = 16;
pub(super) const RANGE_MS_MAX: u64 = 3_600_000;
/// With this many digits, dividing by a power of ten gives the same number as Prometheus's parser.
const DIGITS_MAX: usize = 15;
/// No label has a larger value.
const LABEL_VALUE_MAX: u16 = 503;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Operator {
    Equal,
    NotEqual,
    AtLeast,
    AtMost,
    Greater,
    Less,
    Add,
    Subtract,
    Multiply,
    Divide,
}

const COMPARISONS: &[(&str, Operator)] = &[
    ("==", Operator::Equal),
    ("!=", Operator::NotEqual),
    (">=", Operator::AtLeast),
    ("<=", Operator::AtMost),
    (">", Operator::Greater),
    ("<", Operator::Less),
];
/// From the lowest precedence to the highest.
const OPERATORS: [&[(&str, Operator)]; 3] = [
    COMPARISONS,
    &[("+", Operator::Add), ("-", Operator::Subtract)],
    &[("*", Operator::Multiply), ("/", Operator::Divide)],
];

impl Operator {
    fn is_comparison(self) -> bool {
        COMPARISONS.iter().any(|(_, operator)| *operator == self)
    }

    /// The result of arithmetic. A comparison filters: it yields `kept` or nothing.
    pub(super) fn apply(self, left: f64, right: f64, kept: f64) -> Option<f64> {
        match self {
            Operator::Add => Some(left + right),
            Operator::Subtract => Some(left - right),
            Operator::Multiply => Some(left * right),
            Operator::Divide => Some(left / right),
            Operator::Equal => (left == right).then_some(kept),
            Operator::NotEqual => (left != right).then_some(kept),
            Operator::AtLeast => (left >= right).then_some(kept),
            Operator::AtMost => (left <= right).then_some(kept),
            Operator::Greater => (left > right).then_some(kept),
            Operator::Less => (left < right).then_some(kept),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Aggregation {
    Sum,
    Avg,
    Min,
    Max,
    Count,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Selector {
    pub(super) columns: std::ops::Range<usize>,
    /// A label's position, a value (`None` if no series has it), and whether the two must be equal or differ.
    pub(super) matchers: Vec<(usize, Option<u16>, bool)>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Expr {
    Number(f64),
    Instant(Selector),
    /// `rate` or `increase`.
    Increase {
        selector: Selector,
        range_ms: u64,
        is_rate: bool,
    },
    /// The flags say which labels are in the `by` clause.
    Aggregate(Aggregation, [bool; 3], Box<Expr>),
    Quantile(f64, Box<Expr>),
    Binary(Operator, Box<Expr>, Box<Expr>),
}

/// Why a query is refused.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct SyntaxError {
    pub(crate) english: String,
    pub(crate) chinese: String,
}

impl From<SyntaxError> for Cause {
    fn from(error: SyntaxError) -> Cause {
        Cause::custom(&error.english, &error.chinese)
    }
}

type Parsed<T> = Result<T, SyntaxError>;

impl Expr {
    /// Parses an expression whose value is an instant vector.
    pub(crate) fn parse(text: &str) -> Parsed<Expr> {
        if text.len() > QUERY_BYTES_MAX {
            return Err(SyntaxError {
                english: format!("a query can have at most {QUERY_BYTES_MAX} bytes"),
                chinese: format!("查询最多 {QUERY_BYTES_MAX} 字节"),
            });
        }
        let mut parser = Parser { text, rest: text, depth: 0 };
        parser.advance(0);
        let expr = parser.vector()?;
        if parser.rest.is_empty() {
            Ok(expr)
        } else {
            parser.expected("an operator or the end", "运算符或结尾")
        }
    }

    /// Splits a comparison with a number into what is measured and the threshold.
    pub(crate) fn threshold(&self) -> Option<(&Expr, f64)> {
        match self {
            Expr::Binary(operator, measured, right) if operator.is_comparison() => {
                Some((measured, right.scalar()?))
            }
            _ => None,
        }
    }

    pub(super) fn scalar(&self) -> Option<f64> {
        if let Expr::Number(number) = self { Some(*number) } else { None }
    }
}

struct Parser<'a> {
    text: &'a str,
    /// Never starts with white space.
    rest: &'a str,
    depth: u8,
}

impl<'a> Parser<'a> {
    fn expected<T>(&self, english: &str, chinese: &str) -> Parsed<T> {
        let column = self.text.chars().count() - self.rest.chars().count() + 1;
        Err(SyntaxError {
            english: format!("expected {english} at character {column}"),
            chinese: format!("第 {column} 个字符处应为：{chinese}"),
        })
    }

    fn advance(&mut self, bytes: usize) {
        self.rest = self.rest.get(bytes..).unwrap_or_default().trim_ascii_start();
    }

    fn accept(&mut self, token: &str) -> bool {
        let is_next = self.rest.starts_with(token);
        if is_next {
            self.advance(token.len());
        }
        is_next
    }

    fn require(&mut self, token: &str) -> Parsed<()> {
        if self.accept(token) {
            Ok(())
        } else {
            self.expected(&format!("“{token}”"), &format!("“{token}”"))
        }
    }

    /// The next name, number or duration, which is not consumed.
    fn word(&self) -> &'a str {
        let mut words =
            self.rest.split(|letter: char| !letter.is_ascii_alphanumeric() && !"_.".contains(letter));
        words.next().unwrap_or_default()
    }

    fn vector(&mut self) -> Parsed<Expr> {
        let start = self.rest;
        let expr = self.binary(0)?;
        if expr.scalar().is_some() {
            self.rest = start;
            return self.expected("an expression with a metric", "含有指标的表达式");
        }
        Ok(expr)
    }

    fn binary(&mut self, level: usize) -> Parsed<Expr> {
        let Some(operators) = OPERATORS.get(level) else { return self.operand() };
        let mut left = self.binary(level + 1)?;
        while let Some(&(_, operator)) = operators.iter().find(|(token, _)| self.accept(token)) {
            let start = self.rest;
            let right = self.binary(level + 1)?;
            left = match left.scalar().zip(right.scalar()) {
                None => Expr::Binary(operator, Box::new(left), Box::new(right)),
                Some((a, b)) => match operator.apply(a, b, a).filter(|value| value.is_finite()) {
                    Some(value) if !operator.is_comparison() => Expr::Number(value),
                    _ => {
                        self.rest = start;
                        return self.expected("an expression with a metric", "含有指标的表达式");
                    }
                },
            };
        }
        Ok(left)
    }

    fn operand(&mut self) -> Parsed<Expr> {
        if self.depth == DEPTH_MAX {
            return self.expected("less nesting", "更浅的嵌套");
        }
        self.depth += 1;
        let word = self.word();
        let expr = match word {
            "" if self.accept("(") => {
                let inner = self.binary(0)?;
                self.require(")")?;
                inner
            }
            "" if self.accept("-") => Expr::Number(-self.number()?),
            "rate" | "increase" => self.increase(word)?,
            "histogram_quantile" => self.quantile(word)?,
            "sum" => self.aggregate(word, Aggregation::Sum)?,
            "avg" => self.aggregate(word, Aggregation::Avg)?,
            "min" => self.aggregate(word, Aggregation::Min)?,
            "max" => self.aggregate(word, Aggregation::Max)?,
            "count" => self.aggregate(word, Aggregation::Count)?,
            _ if word.starts_with(|letter: char| letter.is_ascii_digit() || letter == '.') => {
                Expr::Number(self.number()?)
            }
            _ => Expr::Instant(
                self.selector("rate, increase, histogram_quantile, sum, avg, min, max, count, ")?,
            ),
        };
        self.depth -= 1;
        Ok(expr)
    }

    fn number(&mut self) -> Parsed<f64> {
        let word = self.word();
        let (whole, fraction) = word.split_once('.').unwrap_or((word, ""));
        // PromQL reads an integer with a leading zero as octal.
        let is_octal = whole.len() > 1 && whole.starts_with('0');
        match format!("{whole}{fraction}").parse::<u64>() {
            Ok(digits) if word.len() <= DIGITS_MAX && !is_octal => {
                self.advance(word.len());
                Ok(digits as f64 / 10u64.pow(fraction.len() as u32) as f64)
            }
            _ => self.expected("a decimal number such as 0.25", "十进制数，例如 0.25"),
        }
    }

    fn increase(&mut self, name: &str) -> Parsed<Expr> {
        self.advance(name.len());
        self.require("(")?;
        let selector = self.selector("")?;
        self.require("[")?;
        let word = self.word();
        let mut units = [("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)].into_iter();
        let range_ms =
            units.find_map(|(unit, ms)| word.strip_suffix(unit)?.parse::<u64>().ok()?.checked_mul(ms));
        let Some(range_ms @ 1..=RANGE_MS_MAX) = range_ms else {
            return self.expected("a duration from 1ms to 1h, such as 5s", "1ms 到 1h 的时长，例如 5s");
        };
        self.advance(word.len());
        self.require("]")?;
        self.require(")")?;
        Ok(Expr::Increase { selector, range_ms, is_rate: name == "rate" })
    }

    fn quantile(&mut self, name: &str) -> Parsed<Expr> {
        self.advance(name.len());
        self.require("(")?;
        let start = self.rest;
        let quantile = self.number()?;
        if quantile > 1.0 {
            self.rest = start;
            return self.expected("a quantile from 0 to 1", "0 到 1 之间的分位数");
        }
        self.require(",")?;
        let buckets = self.vector()?;
        self.require(")")?;
        Ok(Expr::Quantile(quantile, Box::new(buckets)))
    }

    fn aggregate(&mut self, name: &str, aggregation: Aggregation) -> Parsed<Expr> {
        self.advance(name.len());
        let before = self.grouping()?;
        self.require("(")?;
        let inner = self.vector()?;
        self.require(")")?;
        let by = if before.is_some() { before } else { self.grouping()? };
        Ok(Expr::Aggregate(aggregation, by.unwrap_or_default(), Box::new(inner)))
    }

    fn grouping(&mut self) -> Parsed<Option<[bool; 3]>> {
        if self.word() != "by" {
            return Ok(None);
        }
        self.require("by")?;
        self.require("(")?;
        let mut by = [false; 3];
        while !self.accept(")") {
            if let Some(kept) = by.get_mut(self.label()?.0) {
                *kept = true;
            }
            if !self.rest.starts_with(')') {
                self.require(",")?;
            }
        }
        Ok(Some(by))
    }

    fn label(&mut self) -> Parsed<(usize, &'a str)> {
        let word = self.word();
        let Some(position) = LABEL_NAMES.iter().position(|name| *name == word) else {
            return self.expected("instance, code or le", "instance、code 或 le");
        };
        self.advance(word.len());
        Ok((position, word))
    }

    /// `functions` lists what else could stand here, for the error.
    fn selector(&mut self, functions: &str) -> Parsed<Selector> {
        let word = self.word();
        let Some((_, columns)) = METRICS.into_iter().find(|(name, _)| *name == word) else {
            let known = format!("{functions}{}", METRICS.map(|(name, _)| name).join(", "));
            return self.expected(&format!("one of {known}"), &format!("{known} 之一"));
        };
        self.advance(word.len());
        let mut matchers = Vec::new();
        let has_matchers = self.accept("{");
        while has_matchers && !self.accept("}") {
            matchers.push(self.matcher()?);
            if !self.rest.starts_with('}') {
                self.require(",")?;
            }
        }
        Ok(Selector { columns, matchers })
    }

    fn matcher(&mut self) -> Parsed<(usize, Option<u16>, bool)> {
        let (position, name) = self.label()?;
        let is_equal = !self.accept("!=");
        if is_equal {
            self.require("=")?;
        }
        let quoted =
            ['"', '\''].into_iter().find_map(|quote| self.rest.strip_prefix(quote)?.split_once(quote));
        let Some((text, _)) = quoted.filter(|(text, _)| !text.contains(['\\', '\n'])) else {
            return self.expected("a quoted value without escapes", "带引号且不含转义的值");
        };
        self.advance(text.len() + 2);
        // Prometheus 3 stores the bound 1 as "1.0" (Prometheus 3.0 migration guide, "le and quantile label values").
        let is_whole_bound = |whole: &&str| name == "le" && whole.parse::<u64>().is_ok();
        let text = text.strip_suffix(".0").filter(is_whole_bound).unwrap_or(text);
        Ok((position, (0..=LABEL_VALUE_MAX).find(|value| label_text(name, *value) == text), is_equal))
    }
}
