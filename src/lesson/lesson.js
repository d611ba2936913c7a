// A lesson in the reader's hands: the figure follows the text, and whoever touches it finds the way back.

import { workOffline } from "../offline/page.ts";
import { assignments } from "./assignments.ts";
import { challenges } from "./challenges.js";
import { Comparison } from "./comparison.ts";
import { find } from "./find.js";
import { languages } from "./languages.js";
import { list, sheet } from "./list.js";
import { predictions } from "./predictions.ts";
import { progress } from "./progress.js";
import { projector } from "./projector.js";
import { loadRun } from "./runs.ts";
import { terms } from "./terms.js";
import { views } from "./views.ts";

/** After a change of run, so many steps before the event are played. */
const LEAD_IN_STEPS = 30;

languages();
workOffline();
if (document.querySelector("main.lesson")) lesson();
else if (document.querySelector("main.sheet")) sheet();
else if (document.querySelector("main.find")) find();
else if (document.querySelector("main.teacher")) assignments(document.querySelector(".assign"));
else if (document.querySelector("main.courses")) list();

function lesson() {
  const { lesson: id, captions } = document.querySelector("main.lesson").dataset;
  const article = document.querySelector("article");
  const figure = document.querySelector("lamplight-cluster");
  const aside = figure.closest("aside");
  const site = figure.getAttribute("site");
  // On a narrow screen the cluster covers the upper two thirds.
  const isStacked = matchMedia("(max-width: 60rem)");
  const showViews = views(figure, aside.querySelector(".tabs"), isStacked);
  const comparison = new Comparison(figure, aside);
  const questions = predictions(article, () => writeWalk());
  const places = [...document.querySelectorAll(".place")];
  const walk = document.querySelector(".walk");
  const [back, next] = ["back", "next"].map((name) => walk.querySelector(`[data-walk="${name}"]`));
  const touched = document.querySelector(".touched");
  let current = -1;
  let isTouched = false;
  let shown = "";
  let pointed = "";
  let wishes = Promise.resolve();
  walk.hidden = false;

  const runOf = ({ scenario, seed, settings }) => `${scenario} ${seed ?? ""} ${settings ?? ""}`;

  /** Brings the run to a place; only the last of those that were wished meanwhile. The way from the place before is played. */
  function show(at) {
    const place = places[at];
    const isNext = at === current + 1 && current >= 0 && !isTouched;
    current = at;
    places.forEach((one, index) => one.classList.toggle("current", index === at));
    questions.skipTo(place);
    if (at === places.length - 1) progress.add(id, { read: true });
    move(async () => {
      if (current !== at) return;
      await open(place.dataset);
      await comparison.moveTo(Number(place.dataset.step), async (leader, step) => {
        (await leader.ready()).featured = place.dataset.message && { step, message: Number(place.dataset.message) };
        if (isNext && place.dataset.change) await leader.seek(Math.min(step, Math.max(Number(place.dataset.start), step - LEAD_IN_STEPS)));
        await (isNext && current === at ? (await leader.ready()).playTo(step) : leader.seek(step));
      });
    });
  }

  /** Queues a change of the figure, and cuts a replay short. `data-moving` is set until all changes are through. */
  function move(change) {
    figure.pause().catch(() => {});
    comparison.pause();
    aside.dataset.moving = "true";
    const moved = wishes
      .then(change)
      .catch(() => {})
      .then(() => wishes === moved && delete aside.dataset.moving);
    wishes = moved;
  }

  function writeWalk() {
    const { at, of } = teacher.isOn() ? teacher.where() : { at: current, of: places.length };
    walk.querySelector(".progress").textContent = `${at + 1} / ${of}`;
    back.disabled = at <= 0;
    next.disabled = at >= of - 1 && (teacher.isOn() || !questions.before(article.querySelector(".source")));
    // The narration of a step often says what follows from it.
    aside.classList.toggle("predicting", Boolean(questions.before(places[current + 1] ?? article.querySelector(".source"))));
  }

  /** The lesson's own run, without what the reader did to it. */
  async function open(data) {
    const isChallenge = Boolean(data.goals);
    const run = runOf(data);
    await figure.ready();
    aside.classList.toggle("solving", isChallenge);
    figure.setAttribute("site", isChallenge ? `${site}?${new URLSearchParams({ challenge: `${id}#${data.number}`, ...(data.variant && { variant: data.variant }) })}` : site);
    figure.setAttribute("point", (pointed = data.point ?? ""));
    figure.setAttribute("controls", data.beside ? "transport" : "faults");
    showViews(data.views, isChallenge || (captions !== "off" && !data.beside));
    aside.querySelector(".changed").textContent = data.change ?? "";
    await comparison.open(data.beside && JSON.parse(data.beside));
    if (run !== shown) loadRun(figure, data);
    else if (isTouched || isChallenge) await figure.reset();
    await (await figure.ready()).restrict(isChallenge ? JSON.parse(data.goals).controls : undefined);
    shown = run;
    setTouched(false);
  }

  function setTouched(is) {
    isTouched = is;
    touched.hidden = !is;
  }

  shown = runOf(Object.fromEntries(["scenario", "seed", "settings"].map((name) => [name, figure.getAttribute(name)])));
  figure.addEventListener("intervention", () => setTouched(true));
  touched.querySelector("button").addEventListener("click", () => show(Math.max(0, current)));

  for (const [name, target] of [["to-figure", () => (next.disabled ? back : next)], ["to-text", () => places[current].querySelector(".show")]]) {
    document.getElementById(name).addEventListener("click", (event) => {
      event.preventDefault();
      target().focus();
    });
  }

  // A name in the text highlights its node.
  for (const name of article.querySelectorAll(".node")) {
    for (const event of ["pointerenter", "focus"]) name.addEventListener(event, () => figure.setAttribute("point", name.dataset.node));
    for (const event of ["pointerleave", "blur"]) name.addEventListener(event, () => figure.setAttribute("point", pointed));
  }

  const scrollTo = (element) => {
    isGoing = performance.now();
    element.scrollIntoView({ block: isStacked.matches ? "start" : "center", behavior: matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth" });
  };
  const go = (at) => {
    if (!places[at]) return;
    show(at);
    scrollTo(places[at]);
  };

  // Next stops at an unanswered prediction once. Pressed again, it skips the question.
  let offered;
  function walkBy(by) {
    const question = by > 0 && questions.before(places[current + 1] ?? article.querySelector(".source"));
    if (teacher.isOn()) teacher.turn(by);
    else if (question && question !== offered) scrollTo((offered = question));
    else {
      if (question) questions.skipTo(question.nextElementSibling);
      if (question && questions.before(places[current + 1] ?? article.querySelector(".source"))) walkBy(by);
      else go(current + by);
    }
  }
  // A phone hides the figure's controls until the reader asks for them.
  const controls = walk.querySelector('[data-walk="controls"]');
  controls.addEventListener("click", () => (controls.ariaPressed = String(aside.classList.toggle("has-controls"))));
  back.addEventListener("click", () => walkBy(-1));
  next.addEventListener("click", () => walkBy(1));
  places.forEach((place, at) =>
    place.querySelector(".show").addEventListener("click", (event) => {
      event.preventDefault();
      history.replaceState(null, "", `#${place.id}`);
      // A scroll that is still in progress must not select another step.
      isGoing = performance.now();
      show(at);
    }),
  );

  // The place that the reader's eyes are at: the last one that begins above the middle of the window.
  let isGoing = -Infinity;
  let isAsked = false;
  addEventListener(
    "scroll",
    () => {
      if (isAsked) return;
      isAsked = true;
      requestAnimationFrame(() => {
        isAsked = false;
        // A scroll that a button caused is no wish of its own, and a run that the reader changed stays as it is.
        if (isTouched || teacher.isOn() || performance.now() - isGoing < 1_200) return;
        const middle = isStacked.matches ? aside.getBoundingClientRect().bottom + innerHeight * 0.15 : innerHeight * 0.55;
        const at = places.findLastIndex((place) => !questions.before(place) && place.getBoundingClientRect().top < middle);
        if (at >= 0 && at !== current) show(at);
      });
    },
    { passive: true },
  );

  const teacher = projector({
    article,
    walk,
    current: () => current,
    show: (at, isMeant) => (isMeant ? show(at) : writeWalk()),
    leave: go,
  });

  challenges({
    id,
    figure,
    opened: () => wishes,
    site,
    isShown: (data) => aside.classList.contains("solving") && runOf(data) === shown,
    begin(data) {
      setTouched(true);
      // The run is the reader's from here on.
      move(() => open(data).finally(() => setTouched(true)));
    },
  });
  terms();

  /** An address that names a part of the lesson skips the predictions before it. */
  function follow() {
    // A link from an earlier release may name a step beyond the last one.
    const target = document.getElementById(location.hash.slice(1)) ?? (/^#(p|predict-)\d+$/.test(location.hash) && places.at(-1));
    if (!target || !article.contains(target)) return false;
    questions.skipTo(target);
    const part = target.closest("article > *");
    isGoing = performance.now();
    part.scrollIntoView();
    const at = places.findLastIndex((place) => place === part || place.compareDocumentPosition(part) & Node.DOCUMENT_POSITION_FOLLOWING);
    if (at >= 0) show(at);
    return at >= 0;
  }
  addEventListener("hashchange", follow);
  if (!follow() && places.length) show(0);
}
