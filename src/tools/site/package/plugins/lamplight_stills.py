"""Reads what `npx lamplight figures` has prepared for the code blocks of a site."""

from __future__ import annotations

import json
from hashlib import sha256
from html import escape
from html.parser import HTMLParser
from pathlib import Path


def _digest(source: str) -> str:
    return sha256(" ".join(source.split()).encode()).hexdigest()


class Stills:
    def __init__(self, out: Path, lang: str) -> None:
        """Raises FileNotFoundError, with the command to run, if `out` is not prepared."""
        path = out / "stills.json"
        if not path.is_file():
            raise FileNotFoundError(f"{path} is missing. Run `npx lamplight figures` with `--out {out}` before the build.")
        prepared = json.loads(path.read_text(encoding="utf-8"))
        self._modules: list[str] = prepared["modules"]
        self._fences = prepared["fences"]
        self._lang = "zh" if lang.lower().startswith("zh") else "en"

    def element(self, script: str) -> str | None:
        """The HTML that replaces a code block. None if the block has changed since the command ran."""
        fence = self._fences.get(_digest(script))
        if fence is None:
            return None
        attributes = {**fence["attributes"], "data-script": fence["script"]}
        written = "".join(f' {name}="{escape(value)}"' for name, value in attributes.items())
        return f"<lamplight-cluster{written}>{fence[self._lang]}</lamplight-cluster>"

    def preloads(self, out_url: str) -> str:
        """Links that let a page with a figure fetch Lamplight's modules in one round trip."""
        return "".join(f'<link rel="modulepreload" href="{escape(out_url)}/{name}">' for name in self._modules)


class _Figures(HTMLParser):
    """Collects the digest of everything in a page that may be a figure's source."""

    def __init__(self) -> None:
        super().__init__()
        # A built-in scenario has no source of the author's.
        self.digests = {_digest("")}
        self._text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "lamplight-cluster":
            self.digests |= {_digest(value) for _, value in attrs if value}
        elif tag in ("script", "pre"):
            self._text = ""

    def handle_data(self, data: str) -> None:
        self._text += data

    def handle_endtag(self, tag: str) -> None:
        if tag in ("script", "pre"):
            self.digests.add(_digest(self._text))


def remove_unpublished(site: Path, out: str) -> None:
    """Removes the files that no page of a built site needs, such as those of a page that the configuration excludes."""
    stills = site / out / "stills.json"
    if not stills.is_file():
        return
    published: set[str] = set()
    for page in site.rglob("*.*html"):
        html = page.read_text(encoding="utf-8", errors="replace") if page.is_file() else ""
        if "<lamplight-cluster" in html or "language-lamplight" in html:
            figures = _Figures()
            figures.feed(html)
            published |= figures.digests
    for path, owners in json.loads(stills.read_text(encoding="utf-8"))["owners"].items():
        if published.isdisjoint(owners):
            (site / out / path).unlink(missing_ok=True)
    stills.unlink()
