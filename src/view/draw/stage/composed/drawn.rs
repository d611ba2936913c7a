//! Records which marks a picture has drawn, so that the key can tell them from those that are absent.

use crate::kit::picture::{Fill, Label, Symbol, Tile};
use crate::model::Tone;

#[derive(Default)]
pub(super) struct Drawn {
    symbols: Vec<Symbol>,
    /// The eras that have a settled tile, in order. The key calls them committed.
    eras: Vec<u64>,
    pub latest_era: Option<u64>,
    /// Set by a part that draws marks without recording them.
    pub is_incomplete: bool,
}

impl Drawn {
    pub(super) fn add(&mut self, symbol: Symbol) {
        let symbol = general(&symbol);
        if !self.symbols.contains(&symbol) {
            self.symbols.push(symbol);
        }
    }

    pub(super) fn add_tile(&mut self, tile: &Tile, tone: Tone) {
        self.add(Symbol::Tile(tile.fill, tone));
        let Tone::Era(era) = tone else { return };
        self.latest_era = self.latest_era.max(Some(era));
        if tile.fill != Fill::Outlined
            && let Err(at) = self.eras.binary_search(&era)
        {
            self.eras.insert(at, era);
        }
    }

    /// The latest eras, oldest first.
    pub(super) fn eras(&self, count: usize) -> &[u64] {
        self.eras.get(self.eras.len().saturating_sub(count)..).unwrap_or_default()
    }

    /// Whether an entry explains something that is drawn. A mark without an entry of its own counts for a similar one.
    pub(super) fn shows(&self, symbol: &Symbol, key: &[(Symbol, Label)]) -> bool {
        let symbol = general(symbol);
        let is_similar = |drawn: &Symbol| match (drawn, &symbol) {
            (Symbol::Tile(a, a_tone), Symbol::Tile(b, b_tone)) => {
                a_tone == b_tone || (a == b && *b_tone == Tone::Plain)
            }
            (Symbol::Glyph(a, _), Symbol::Glyph(b, _)) => a == b,
            (Symbol::Pointer(a, _), Symbol::Pointer(b, _)) => a == b,
            _ => false,
        };
        let has_entry = |drawn: &Symbol| key.iter().any(|(known, _)| general(known) == *drawn);
        self.is_incomplete
            || matches!(&symbol, Symbol::Sample(text) | Symbol::Corner(text) if !text.is_empty())
            || self.symbols.iter().any(|drawn| *drawn == symbol || (is_similar(drawn) && !has_entry(drawn)))
    }
}

/// One entry stands for all eras, and one for all owners.
fn general(symbol: &Symbol) -> Symbol {
    match symbol {
        Symbol::Tile(fill, Tone::Era(_)) => Symbol::Tile(*fill, Tone::Era(0)),
        Symbol::Tile(fill, Tone::Owner(_)) => Symbol::Tile(*fill, Tone::Owner(0)),
        other => other.clone(),
    }
}
