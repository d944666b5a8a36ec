import { make, part } from "./elements.ts";

/** The minimum interval between screen reader announcements. */
const throttleMs = 5000;

const liveRegion = make("p", { class: "unseen", "aria-live": "polite", "data-part": "spoken" });
part("headline").after(liveRegion);
let latestSentence = "";
let isThrottled = false;

/**
 * Announces a sentence to screen readers if it has changed. If several arrive in quick succession,
 * only the first and last are announced.
 */
export function announce(sentence: string): void {
  latestSentence = sentence;
  if (isThrottled || liveRegion.textContent === sentence) return;
  liveRegion.textContent = sentence;
  isThrottled = true;
  afterFrames(throttleMs, () => {
    isThrottled = false;
    announce(latestSentence);
  });
}

/** Calls back on the first animation frame after a delay. */
export function afterFrames(delayMs: number, callback: () => void): void {
  const dueMs = performance.now() + delayMs;
  const check = (nowMs: number) => (nowMs >= dueMs ? callback() : requestAnimationFrame(check));
  requestAnimationFrame(check);
}
