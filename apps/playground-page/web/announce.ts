import { make, part } from "./elements.ts";

/** A screen reader hears at most one sentence in this time. */
const quietMs = 5000;

const region = make("p", { class: "unseen", "aria-live": "polite", "data-part": "spoken" });
part("headline").after(region);
let latest = "";
let isQuiet = false;

/** Reads a sentence aloud if it is new. Of several in quick succession, the first and the last are read. */
export function announce(sentence: string): void {
  latest = sentence;
  if (isQuiet || region.textContent === sentence) return;
  region.textContent = sentence;
  isQuiet = true;
  afterFrames(quietMs, () => {
    isQuiet = false;
    announce(latest);
  });
}

/** Calls back with the first frame that is drawn after a delay. */
export function afterFrames(delayMs: number, callback: () => void): void {
  const dueMs = performance.now() + delayMs;
  const check = (nowMs: number) => (nowMs >= dueMs ? callback() : requestAnimationFrame(check));
  requestAnimationFrame(check);
}
