"""A Sphinx extension. It loads Lamplight, and replaces each `lamplight` code block with its figure's first picture and captions."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path
from typing import Any

from docutils import nodes
from lamplight_stills import Stills, remove_unpublished

OUT = "_static/lamplight"
CAPTION = re.compile(r'<span role="listitem">(.*?)</span>')


def _replace_blocks(app: Any, doctree: Any, page: str) -> None:
    blocks = [block for block in doctree.findall(nodes.literal_block) if block.get("language") == "lamplight"]
    if not blocks:
        return
    stills = Stills(Path(app.confdir, OUT), app.config.language or "en")
    for block in blocks:
        element = stills.element(block.astext())
        if element is None:
            continue
        if app.builder.format == "html":
            block.replace_self(nodes.raw("", element, format="html"))
        else:
            items = [nodes.list_item("", nodes.paragraph(text=unescape(text))) for text in CAPTION.findall(element)]
            block.replace_self([nodes.enumerated_list("", *items)] if items else [])
    if app.builder.format == "html":
        depth = app.builder.get_target_uri(page).partition("#")[0].count("/")
        doctree += nodes.raw("", stills.preloads("../" * depth + OUT), format="html")


def _finish(app: Any, _error: object) -> None:
    if getattr(app.builder, "out_suffix", "").endswith("html"):
        remove_unpublished(Path(app.outdir), OUT)


def setup(app: Any) -> dict[str, bool]:
    app.add_js_file("lamplight/lamplight.js", type="module")
    app.add_css_file("lamplight/lamplight.css")
    app.connect("doctree-resolved", _replace_blocks)
    app.connect("build-finished", _finish)
    return {"parallel_read_safe": True, "parallel_write_safe": True}
