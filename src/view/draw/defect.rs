//! The ways in which a picture can mislead at some size. [`StageLayout::defects`](crate::StageLayout::defects) finds them.

use crate::kit::picture::Subject;
use crate::sim::Address;
use crate::{Lang, say, word};

#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Defect {
    /// A straight line leads around the wall from one side to the other, or the wall divides one side.
    WallDoesNotSeparate(Address, Address),
    WallCrossesMachine(Address),
    WallCrossesCell,
    WallCrossesLabel(String),
    /// A partition has neither a wall nor marked sides.
    PartitionIsUnmarked,
    LabelCoversMachine(String, Address),
    LabelsOverlap(String, String),
    LabelIsCut(String),
    LabelIsOutside(String),
    NotDrawn(Subject),
    /// A row has this many tiles that are neither drawn nor counted.
    Uncounted(Address, usize),
}

impl Defect {
    /// A sentence for the author of a figure. `name` gives a machine's name.
    pub fn text(&self, name: &dyn Fn(Address) -> String, lang: Lang) -> String {
        match self {
            Defect::WallDoesNotSeparate(one, other) => {
                let (one, other) = (name(*one), name(*other));
                say!(
                    lang,
                    "The wall misplaces {one} relative to {other}.",
                    "分区墙没有正确表示 {one} 与 {other} 的关系。"
                )
            }
            Defect::WallCrossesMachine(machine) => {
                say!(lang, "A wall crosses {}.", "分区墙穿过了 {}。", name(*machine))
            }
            Defect::WallCrossesCell => say!(lang, "A wall crosses a cell.", "分区墙穿过了一个格子。"),
            Defect::WallCrossesLabel(text) => {
                say!(lang, "A wall crosses “{text}”.", "分区墙穿过了“{text}”。")
            }
            Defect::PartitionIsUnmarked => say!(lang, "The partition is not drawn.", "网络分区没有画出来。"),
            Defect::LabelCoversMachine(text, machine) => {
                say!(lang, "“{text}” covers {}.", "“{text}”遮住了 {}。", name(*machine))
            }
            Defect::LabelsOverlap(one, other) => {
                say!(lang, "“{one}” overlaps “{other}”.", "“{one}”与“{other}”重叠。")
            }
            Defect::LabelIsCut(text) => {
                say!(lang, "“{text}” is cut off. Use a shorter text.", "“{text}”被截断了。请使用更短的文本。")
            }
            Defect::LabelIsOutside(text) => {
                say!(lang, "“{text}” is outside the stage.", "“{text}”超出了画面。")
            }
            Defect::NotDrawn(subject) => {
                let (kind, own) = match subject {
                    Subject::Machine(machine) => (word!(lang, "machine", "机器"), name(*machine)),
                    Subject::Entry(_) => (word!(lang, "entry", "条目"), subject.to_string()),
                    Subject::Term(_) => (word!(lang, "term", "任期"), subject.to_string()),
                    Subject::Ballot { .. } => (word!(lang, "ballot", "编号"), subject.to_string()),
                    Subject::Key(_) => (word!(lang, "key", "键"), subject.to_string()),
                };
                say!(
                    lang,
                    "The stop cites the {kind} {own}, which is not drawn.",
                    "讲解点提到的{kind} {own} 没有画出来。"
                )
            }
            Defect::Uncounted(machine, count) => say!(
                lang,
                "The row of {} leaves out {count} of its cells without a mark.",
                "{} 那一行省略了 {count} 个格子，却没有标记。",
                name(*machine)
            ),
        }
    }
}
