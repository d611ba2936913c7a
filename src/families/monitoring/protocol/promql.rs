//! A subset of PromQL, which `docs/reference/protocols/monitoring.md` describes.
//!
//! [`guard`] screens the tokens of a query, `promql-parser` parses them and checks their types, and [`convert`] turns
//! its syntax tree into an [`Expr`].

mod convert;
mod guard;
mod selector;

use lamplight_protocol::Problem;

pub(crate) use self::selector::Selector;
use super::metrics::{LabelSet, Labels};

pub(super) const QUERY_BYTES_MAX: usize = 300;
const DEPTH_MAX: usize = 16;
pub(super) const RANGE_MS_MAX: u64 = 3_600_000;
/// What can start an operand besides a metric, for the error.
const FUNCTIONS: &str = "rate, increase, irate, *_over_time, absent, histogram_quantile, \
                         sum, avg, min, max, count, ";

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

const OPERATORS: [(&str, Operator); 10] = [
    ("==", Operator::Equal),
    ("!=", Operator::NotEqual),
    (">=", Operator::AtLeast),
    ("<=", Operator::AtMost),
    (">", Operator::Greater),
    ("<", Operator::Less),
    ("+", Operator::Add),
    ("-", Operator::Subtract),
    ("*", Operator::Multiply),
    ("/", Operator::Divide),
];
const SET_OPERATORS: [(&str, SetOperator); 3] =
    [("or", SetOperator::Or), ("and", SetOperator::And), ("unless", SetOperator::Unless)];

impl Operator {
    fn is_comparison(self) -> bool {
        !matches!(self, Operator::Add | Operator::Subtract | Operator::Multiply | Operator::Divide)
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

    /// The result of a comparison with `bool`: 1 or 0.
    pub(super) fn truth(self, left: f64, right: f64) -> f64 {
        self.apply(left, right, 1.0).unwrap_or(0.0)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SetOperator {
    And,
    Or,
    Unless,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Aggregation {
    Sum,
    Avg,
    Min,
    Max,
    Count,
}

/// A function of the samples that one series has in a range.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum RangeFunction {
    Rate,
    Increase,
    Irate,
    Aggregate(Aggregation),
    Last,
    Present,
    Stddev,
    Stdvar,
    Quantile(f64),
}

const RANGE_FUNCTIONS: [(&str, RangeFunction); 12] = [
    ("rate", RangeFunction::Rate),
    ("increase", RangeFunction::Increase),
    ("irate", RangeFunction::Irate),
    ("sum_over_time", RangeFunction::Aggregate(Aggregation::Sum)),
    ("avg_over_time", RangeFunction::Aggregate(Aggregation::Avg)),
    ("min_over_time", RangeFunction::Aggregate(Aggregation::Min)),
    ("max_over_time", RangeFunction::Aggregate(Aggregation::Max)),
    ("count_over_time", RangeFunction::Aggregate(Aggregation::Count)),
    ("last_over_time", RangeFunction::Last),
    ("present_over_time", RangeFunction::Present),
    ("stddev_over_time", RangeFunction::Stddev),
    ("stdvar_over_time", RangeFunction::Stdvar),
];

const OTHER_FUNCTIONS: [&str; 4] = ["absent", "absent_over_time", "histogram_quantile", "quantile_over_time"];

const AGGREGATIONS: [(&str, Aggregation); 5] = [
    ("sum", Aggregation::Sum),
    ("avg", Aggregation::Avg),
    ("min", Aggregation::Min),
    ("max", Aggregation::Max),
    ("count", Aggregation::Count),
];

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Expr {
    Number(f64),
    Instant(Selector),
    Range {
        function: RangeFunction,
        selector: Selector,
        range_ms: u64,
    },
    /// Has one element with these labels if the operand has none.
    Absent(Labels, Box<Expr>),
    /// The result keeps the labels in the set.
    Aggregate(Aggregation, LabelSet, Box<Expr>),
    Quantile(f64, Box<Expr>),
    Binary(Operator, Box<Expr>, Box<Expr>),
    /// A comparison with `bool`.
    Truth(Operator, Box<Expr>, Box<Expr>),
    Set(SetOperator, Box<Expr>, Box<Expr>),
}

/// Why a query is refused.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct SyntaxError {
    pub(crate) english: String,
    pub(crate) chinese: String,
}

impl From<SyntaxError> for Problem {
    fn from(error: SyntaxError) -> Problem {
        Problem::custom(&error.english, &error.chinese)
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
        let screened = guard::screen(text)?;
        let tree = promql_parser::parser::parse(&screened.text).map_err(|detail| SyntaxError {
            english: format!("the query has a syntax or type error: {detail}"),
            chinese: format!("查询有语法或类型错误：{detail}"),
        })?;
        convert::convert(&tree, text, screened)
    }

    /// Whether the query names the label `job`, and so sees it.
    pub(super) fn sees_job(&self) -> bool {
        match self {
            Expr::Number(_) => false,
            Expr::Instant(selector) | Expr::Range { selector, .. } => selector.sees_job,
            Expr::Absent(_, inner) | Expr::Aggregate(.., inner) | Expr::Quantile(_, inner) => {
                inner.sees_job()
            }
            Expr::Binary(_, left, right) | Expr::Truth(_, left, right) | Expr::Set(_, left, right) => {
                left.sees_job() || right.sees_job()
            }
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

fn lookup<T: Copy>(table: &[(&str, T)], name: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == name).map(|(_, value)| *value)
}

/// A position in a query, at which an error can be reported.
#[derive(Clone, Copy)]
struct Place<'a> {
    query: &'a str,
    /// In bytes.
    offset: usize,
}

impl Place<'_> {
    fn column(self) -> usize {
        self.query.get(..self.offset).unwrap_or_default().chars().count() + 1
    }

    fn expected<T>(self, english: &str, chinese: &str) -> Parsed<T> {
        let column = self.column();
        Err(SyntaxError {
            english: format!("expected {english} at character {column}"),
            chinese: format!("第 {column} 个字符处应为：{chinese}"),
        })
    }

    fn unsupported<T>(self, english: &str, chinese: &str) -> Parsed<T> {
        let column = self.column();
        Err(SyntaxError {
            english: format!("{english} at character {column} is not supported"),
            chinese: format!("第 {column} 个字符处不支持：{chinese}"),
        })
    }

    fn expected_metric<T>(self) -> Parsed<T> {
        self.expected("an expression with a metric", "含有指标的表达式")
    }

    fn expected_number<T>(self) -> Parsed<T> {
        self.expected("a decimal number such as 0.25", "十进制数，例如 0.25")
    }

    fn too_deep<T>(self) -> Parsed<T> {
        self.expected("less nesting", "更浅的嵌套")
    }
}
