import { openingLesson } from "./opening-lesson.ts";

/** The topics under which lessons are listed, in order. */
export const topics = {
  "split-brain": { title: "Split brain", summary: "Two leaders at the same time" },
  quorum: { title: "Quorum", summary: "When etcd can answer, and when it can't" },
  leases: { title: "Leases", summary: "Who holds the lock, and for how long" },
  fencing: { title: "Fencing", summary: "Making late and repeated writes harmless" },
  probes: { title: "Probes and proxies", summary: "Sending traffic to the right node" },
  lnd: { title: "Running lnd", summary: "Restarts, configs and databases" },
} as const;

/** The name of a topic in a lesson's front matter. */
export type Topic = keyof typeof topics;

/** Lesson 0, which has no question and no file. */
export const basicsLesson = { lesson: "basics", title: "Leader election in one minute" } as const;

/** The questions of the core path, which follow lesson 0. Their order is that of a score's digits. */
export const coreQuestions = [
  { lesson: "crash-or-goodbye", concept: "Leases" },
  { lesson: "two-leaders", concept: "Split brain" },
  { lesson: "half-are-left", concept: "Quorum" },
  { lesson: "timed-out", concept: "Timeouts" },
  { lesson: "which-price", concept: "Consistency" },
  { lesson: "late-write", concept: "Fencing" },
] as const;

/** The names of the lessons on the core path, in order. */
export const corePath: readonly string[] = [basicsLesson, ...coreQuestions].map(
  ({ lesson }) => lesson,
);

/** Lessons that were merged into others. Their links and stored progress still work. */
const mergedLessons = new Map([["200-is-not-ready", "proxy-lies"]]);

/** Returns the current name of a lesson. */
export function resolveLessonName(name: string): string {
  return mergedLessons.get(name) ?? name;
}

/** Returns the next unfinished lesson on the core path, continuing after `current` if it is given. */
export function nextOnPath(finished: ReadonlySet<string>, current?: string): string | undefined {
  const [basics, ...questions] = corePath;
  const isOpen = (name: string) => !finished.has(name) && name !== current;
  // The first screen asks the opening question, so answering it is not a decision to skip lesson 0.
  const hasStarted = questions.some((name) => name !== openingLesson && !isOpen(name));
  if (basics !== undefined && isOpen(basics) && !hasStarted) return basics;
  const later = questions.slice(questions.indexOf(current ?? "") + 1);
  return later.find(isOpen) ?? questions.find(isOpen);
}

/** Whether each question of the core path was guessed correctly on the first attempt. */
export type Score = readonly boolean[];

/** Formats a score for a link, such as `101011`. */
export function formatScore(score: Score): string {
  return score.map(Number).join("");
}

/** Parses the result of `formatScore`. Returns undefined if the text is not a score. */
export function parseScore(text: string): Score | undefined {
  if (text.length !== coreQuestions.length || !/^[01]+$/.test(text)) return undefined;
  return [...text].map((digit) => digit === "1");
}

/** Describes a score, such as `4 of 6`. */
export function describeScore(score: Score): string {
  return `${score.filter(Boolean).length} of ${score.length}`;
}
