"""A hook for MkDocs 1.6. It loads Lamplight, and replaces each `lamplight` code block with its figure's first picture and captions."""

from __future__ import annotations

import re
from html import escape, unescape
from pathlib import Path
from typing import Any

from lamplight_stills import Stills, remove_unpublished
from mkdocs.config.config_options import ExtraScriptValue
from mkdocs.exceptions import PluginError
from mkdocs.utils import get_relative_url

OUT = "lamplight"
BLOCK = re.compile(r'<pre[^>]*><code class="language-lamplight">(.*?)</code></pre>', re.DOTALL)


def _code_block(source: str, *_arguments: object, **_options: object) -> str:
    return f'<pre><code class="language-lamplight">{escape(source)}</code></pre>'


def on_config(config: Any) -> None:
    if f"{OUT}/lamplight.js" not in map(str, config.extra_javascript):
        script = ExtraScriptValue(f"{OUT}/lamplight.js")
        script.type = "module"
        config.extra_javascript.append(script)
    config.extra_css.append(f"{OUT}/lamplight.css")
    # SuperFences drops the language of a block that it has no formatter for.
    if "pymdownx.superfences" in config.markdown_extensions:
        fences = config.mdx_configs.setdefault("pymdownx.superfences", {}).setdefault("custom_fences", [])
        fences.append({"name": "lamplight", "class": "lamplight", "format": _code_block})


def on_page_content(html: str, page: Any, config: Any, **_others: object) -> str:
    if not BLOCK.search(html):
        return html
    try:
        stills = Stills(Path(config.docs_dir, OUT), str(config.theme.get("language") or config.theme.locale))
    except FileNotFoundError as error:
        raise PluginError(str(error)) from error
    figures = BLOCK.sub(lambda block: stills.element(unescape(block[1])) or block[0], html)
    return figures + stills.preloads(get_relative_url(OUT, page.url))


def on_post_build(config: Any) -> None:
    remove_unpublished(Path(config.site_dir), OUT)
