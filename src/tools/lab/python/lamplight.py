"""A node that runs in lock step with Lamplight's simulator. Needs Python 3.9 or later.

    from lamplight import Message, node

    @node.on("echo")
    def echo(request: Message) -> None:
        node.reply(request, {"type": "echo_ok", "echo": request.body["echo"]})

    node.run()

Run it with `lamplight lab echo --lock-step -- python3 echo.py`. A seed repeats only if the program takes time from
`node` and randomness from `random`, and uses no threads, files or `asyncio`. `print` writes to standard error.

SPDX-License-Identifier: MIT OR Apache-2.0
"""

from __future__ import annotations

import json
import random
import sys
from collections import deque
from collections.abc import Callable, Coroutine, Generator, Mapping
from typing import Any, Generic, NamedTuple, TypeVar

__all__ = ["Body", "Future", "Message", "Node", "node"]

Body = dict[str, Any]
_T = TypeVar("_T")
_Handler = TypeVar("_Handler", bound="Callable[[Message], object]")
_TIMERS_MAX = 1024
_USAGE = "Start this program with: lamplight lab WORKLOAD --lock-step -- COMMAND"

# The coroutines that can continue in this step.
_ready: deque[Callable[[], None]] = deque()


class Message(NamedTuple):
    """A message as in Maelstrom. Its body has a `type`."""

    src: str
    dest: str
    body: Body


class Future(Generic[_T]):
    """A result that an `async` function can await."""

    def __init__(self) -> None:
        self._result: tuple[_T] | None = None
        self._waiters: list[Callable[[], None]] = []

    def resolve(self, value: _T) -> None:
        """Sets the result. Only the first call counts."""
        if self._result is None:
            self._result = (value,)
            _ready.extend(self._waiters)

    def __await__(self) -> Generator[Future[_T], None, _T]:
        while self._result is None:
            yield self
        return self._result[0]


class Node:
    """This process's node: its `id`, all `ids`, its `peers`, and the `records` that its disk held at this start."""

    def __init__(self, start: Body) -> None:
        self.id: str = start["id"]
        self.ids: list[str] = start["ids"]
        self.peers: list[str] = [other for other in self.ids if other != self.id]
        self.records: list[Any] = [json.loads(record) for record in start["records"]]
        self._now_us: int = 0
        self._handlers: dict[str, Callable[[Message], object]] = {}
        self._timers: dict[int, tuple[Callable[[], object], int | None]] = {}
        self._calls: dict[int, Callable[[Body | None], None]] = {}
        self._syncs: dict[int, Future[None]] = {}
        self._last_id = 0
        # A response to a call from before a crash must not match a new call.
        self._last_call: int = start["seed"] * 100_000
        self._view: Callable[[], Mapping[str, object]] = dict
        self._effects: list[str] = []
        self._lines: list[int] = []
        self._output, sys.stdout = sys.stdout, sys.stderr
        random.seed(start["seed"])

    def on(self, kind: str) -> Callable[[_Handler], _Handler]:
        """Decorates the handler of a message type. It may be `async`."""

        def register(handler: _Handler) -> _Handler:
            self._handlers[kind] = handler
            return handler

        return register

    def send(self, dest: str, body: Body) -> None:
        """Sends a message to a node or a service. It may be lost."""
        if not isinstance(body.get("type"), str):
            raise TypeError('a body needs a "type"')
        self._emit("send", dest=dest, body=body)

    def reply(self, request: Message, body: Body) -> None:
        """Responds to a client's request or a node's message."""
        number = request.body.get("msg_id")
        self.send(request.src, body if number is None else {**body, "in_reply_to": number})

    def rpc(self, dest: str, body: Body, timeout_ms: float = 100) -> Future[Body | None]:
        """Sends a request now. The result is the body of the response, or None after the timeout."""
        self._last_call += 1
        number = self._last_call
        future: Future[Body | None] = Future()

        def finish(response: Body | None) -> None:
            del self._calls[number]
            self.clear_timer(timer)
            future.resolve(response)

        self.send(dest, {**{name: value for name, value in body.items() if name != "in_reply_to"}, "msg_id": number})
        timer = self.set_timeout(lambda: finish(None), timeout_ms)
        self._calls[number] = finish
        return future

    def now(self) -> float:
        """Virtual milliseconds since this process started."""
        return self._now_us / 1000

    def sleep(self, ms: float) -> Future[None]:
        """Resolves after so much virtual time."""
        future: Future[None] = Future()
        self.set_timeout(lambda: future.resolve(None), ms)
        return future

    def set_timeout(self, callback: Callable[[], object], ms: float) -> int:
        """Calls a function once, and returns the timer's ID."""
        return self._set_timer(callback, ms, repeats=False)

    def set_interval(self, callback: Callable[[], object], ms: float) -> int:
        """Calls a function repeatedly, and returns the timer's ID."""
        return self._set_timer(callback, ms, repeats=True)

    def clear_timer(self, timer: int) -> None:
        """Cancels a timeout or an interval."""
        if self._timers.pop(timer, None):
            self._emit("cancel", id=timer)

    def append(self, record: object) -> None:
        """Writes JSON to the disk. A crash may lose it until a later `sync` has resolved."""
        self._emit("append", record=record)

    def sync(self) -> Future[None]:
        """Resolves when all records so far are durable."""
        self._last_id += 1
        self._emit("sync", id=self._last_id)
        return self._syncs.setdefault(self._last_id, Future())

    def show(self, view: Callable[[], Mapping[str, object]]) -> None:
        """Draws the fields that this function returns after each step."""
        self._view = view

    def log(self, *values: object) -> None:
        """Sets the sentence of this step."""
        self._emit("log", text=" ".join(map(str, values)))

    def spawn(self, coroutine: Coroutine[Any, Any, _T]) -> Future[_T]:
        """Starts a coroutine without waiting for it."""
        result: Future[_T] = Future()

        def resume() -> None:
            try:
                awaited = coroutine.send(None)
            except StopIteration as stop:
                result.resolve(stop.value)
                return
            if not isinstance(awaited, Future):
                raise TypeError("only Lamplight's futures can be awaited")
            awaited._waiters.append(resume)

        _ready.append(resume)
        return result

    def run(self) -> None:
        """Handles inputs until the run ends. Call it last."""
        try:
            self._finish_step()
            for line in sys.stdin.buffer:
                result = self._dispatch(json.loads(line))
                if isinstance(result, Coroutine):
                    self.spawn(result)
                self._finish_step()
        except Exception as error:
            self._report(error)

    def _set_timer(self, callback: Callable[[], object], ms: float, repeats: bool) -> int:
        if len(self._timers) == _TIMERS_MAX:
            raise RuntimeError(f"more than {_TIMERS_MAX} timers and RPCs are pending")
        after_us = round(1000 * min(max(ms, 1), 3_600_000))
        self._last_id += 1
        self._timers[self._last_id] = (callback, after_us if repeats else None)
        self._emit("timer", id=self._last_id, after_us=after_us)
        return self._last_id

    def _emit(self, kind: str, **fields: object) -> None:
        frame = sys._getframe()
        while frame.f_back and frame.f_globals is globals():
            frame = frame.f_back
        # It is encoded now, because the program may change the value later in the step.
        self._effects.append(_encode({kind: fields}))
        self._lines.append(frame.f_lineno)

    def _dispatch(self, event: Body) -> object:
        self._now_us = event["now"]
        if "timer" in event:
            callback, every_us = self._timers[event["timer"]]
            if every_us is None:
                del self._timers[event["timer"]]
            else:
                self._emit("timer", id=event["timer"], after_us=every_us)
            return callback()
        if "synced" in event:
            self._syncs.pop(event["synced"]).resolve(None)
            return None
        body = event["body"]
        if body.get("in_reply_to") in self._calls:
            self._calls[body["in_reply_to"]](body)
        elif body["type"] in self._handlers:
            return self._handlers[body["type"]](Message(event["src"], self.id, body))
        # A late or duplicated response is normal. So is a response to `send`, for which nothing waits.
        elif "in_reply_to" not in body and not body["type"].endswith("_ok"):
            raise LookupError(f"no handler for {body['type']!r}; add one with @node.on")
        return None

    def _finish_step(self) -> None:
        while _ready:
            _ready.popleft()()
        effects, view = ",".join(self._effects), _encode(dict(self._view()))
        print(f'{{"effects":[{effects}],"lines":{self._lines},"view":{view}}}', file=self._output, flush=True)
        self._effects, self._lines = [], []

    def _report(self, error: Exception) -> None:
        # Importing it earlier would slow down every start.
        import traceback

        traceback.print_exc()
        frames = traceback.walk_tb(error.__traceback__)
        lines = [0, *(line for frame, line in frames if frame.f_globals["__name__"] == "__main__")]
        exception = {"text": f"{type(error).__name__}: {error}", "line": lines[-1]}
        print(_encode({"effects": [], "error": exception}), file=self._output, flush=True)


def _as_list(value: object) -> list[Any]:
    if isinstance(value, (set, frozenset)):
        return sorted(value)
    raise TypeError(f"a {type(value).__name__} cannot be written as JSON")


def _connect() -> Node:
    try:
        return Node(json.loads(b"" if sys.stdin.isatty() else sys.stdin.buffer.readline())["start"])
    except (ValueError, KeyError):
        sys.exit(_USAGE)


_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False, default=_as_list).encode
node = _connect()
