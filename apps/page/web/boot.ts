import { isFirstVisit } from "./lessons/is-first-visit.ts";
import { LessonProgress } from "./lessons/lesson-progress.ts";

/**
 * A small script that runs before the first paint and before page.js has loaded. It hides the
 * introductory question from returning or deep-linked visitors, and buffers key presses while the
 * page loads.
 */
const { body } = document;
const maxBufferedKeys = 16;
const bufferedKeys: KeyboardEventInit[] = [];
const press = (key: KeyboardEventInit) =>
  body.dispatchEvent(new KeyboardEvent("keydown", { ...key, bubbles: true }));

if (!isFirstVisit(location.hash, new LessonProgress())) body.dataset["screen"] = "loading";
body.toggleAttribute("data-loading", true);

addEventListener("keydown", (event) => {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || !/^([\w +-]|Arrow\w+|Home|End)$/.test(key)) return;
  const keyConsumers = `input, textarea, select, dialog${key === " " ? ", button, summary" : ""}`;
  if ((event.target as Element).closest(keyConsumers) !== null) return;
  if (body.dataset["screen"] === "intro" && body.querySelector(".picked") === null) {
    body.querySelector(`.intro [data-press="${key}" i]`)?.classList.add("picked");
  }
  if (!body.hasAttribute("data-loading")) return;
  event.stopImmediatePropagation();
  if (bufferedKeys.length < maxBufferedKeys) bufferedKeys.push({ key, shiftKey });
});

// The introduction's buttons act as key presses, so that an early click is buffered too.
addEventListener("click", ({ target }) => {
  const key = (target as Element).closest(".intro [data-press]")?.getAttribute("data-press");
  if (typeof key === "string") press({ key });
});

// Discard keys that were meant for the previous screen.
addEventListener("hashchange", () => bufferedKeys.splice(0));

addEventListener("screenloaded", async () => {
  for (const key of bufferedKeys.splice(0)) {
    // Each key acts on what the previous one has rendered.
    await new Promise(requestAnimationFrame);
    press(key);
  }
});
