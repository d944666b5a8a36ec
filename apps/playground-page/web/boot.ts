import { LessonProgress } from "./lessons/lesson-progress.ts";

/**
 * A small script that runs before the page is painted and before page.js is there. It hides the first visit's question
 * from readers who came for something else, and holds keys back while the body is busy loading.
 */
const { body, documentElement } = document;
const maxHeldKeys = 16;
const held: KeyboardEventInit[] = [];
const press = (key: KeyboardEventInit) =>
  body.dispatchEvent(new KeyboardEvent("keydown", { ...key, bubbles: true }));

const isFirstVisit =
  location.hash === "" &&
  documentElement.dataset["opens"] !== "live" &&
  new LessonProgress().isNewReader;
if (!isFirstVisit) body.dataset["screen"] = "loading";
body.toggleAttribute("data-loading", true);

addEventListener("keydown", (event) => {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || !/^([\w +-]|Arrow\w+|Home|End)$/.test(key)) return;
  const owners = `input, textarea, select, dialog${key === " " ? ", button, summary" : ""}`;
  if ((event.target as Element).closest(owners) !== null) return;
  if (body.dataset["screen"] === "intro" && body.querySelector(".picked") === null) {
    body.querySelector(`.intro [data-press="${key}" i]`)?.classList.add("picked");
  }
  if (!body.hasAttribute("data-loading")) return;
  event.stopImmediatePropagation();
  if (held.length < maxHeldKeys) held.push({ key, shiftKey });
});

// The buttons of the first visit act as keys, so that an early click is held back too.
addEventListener("click", ({ target }) => {
  const key = (target as Element).closest(".intro [data-press]")?.getAttribute("data-press");
  if (typeof key === "string") press({ key });
});

// Keys that were meant for one screen must not act on the next.
addEventListener("hashchange", () => held.splice(0));

addEventListener("screenloaded", () => {
  for (const key of held.splice(0)) press(key);
});
