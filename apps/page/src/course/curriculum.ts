import { profiles } from "@leaderlab/lnd-timing";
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

/**
 * The questions of the core path, which follow lesson 0. Each lesson starts from the cluster that
 * the previous one left, and its fix adds `part`, for the reason in `why`. Their order is that of a
 * score's digits.
 */
export const coreQuestions = [
  {
    lesson: "proxy-lies",
    day: "Monday",
    part: "Readiness probe",
    why: "It passes only SERVER_ACTIVE, so customers reach the leader and never a standby.",
  },
  {
    lesson: "crash-or-goodbye",
    day: "Tuesday",
    part: `${profiles.withHandover.ttlSeconds} s lease`,
    why: "If the leader's machine is lost, payments resume in a minute, or later with a long history.",
  },
  {
    lesson: "two-leaders",
    day: "Wednesday",
    part: "Watchdog",
    why: "It kills a leader that is partitioned from etcd, before a second one is elected.",
  },
  {
    lesson: "postgres-has-no-lock",
    day: "Thursday",
    part: "Postgres, beside etcd",
    why: "Postgres holds the data, because it can be fenced. Only etcd can elect the leader.",
  },
  {
    lesson: "frozen",
    day: "Friday",
    part: "Fence",
    why: "Postgres serves only the newest leader, so one that wakes up can't overwrite a channel.",
  },
  {
    lesson: "pay-again",
    day: "Saturday",
    part: "Handover",
    why: "When only lnd crashes or stops, its watchdog ends the lease, so nobody waits for it.",
  },
] as const;

/** The core paths of earlier versions, newest first. Stored progress may have a score for them. */
export const formerCorePaths: readonly (readonly string[])[] = [
  [
    "crash-or-goodbye",
    "pay-again",
    "two-leaders",
    "proxy-lies",
    "postgres-has-no-lock",
    "three-leaders",
  ],
  ["crash-or-goodbye", "pay-again", "two-leaders", "half-are-left", "etcd-away", "three-leaders"],
  ["crash-or-goodbye", "two-leaders", "half-are-left", "timed-out", "which-price", "late-write"],
];

/** The names of the lessons on the core path, in order. */
export const corePath: readonly string[] = [basicsLesson, ...coreQuestions].map(
  ({ lesson }) => lesson,
);

/** Lessons that were merged into others. Their links and stored progress still work. */
export const mergedLessons: ReadonlyMap<string, string> = new Map([
  ["200-is-not-ready", "proxy-lies"],
  ["clock-skew", "crash-or-goodbye"],
  ["lease-after-restart", "lock-of-six-seconds"],
  ["locked-unlocked", "documented-probe"],
  ["two-addresses", "two-leaders"],
  ["wrong-second", "timed-out"],
]);

/** The names that links use for lessons whose own name would be the answer. */
const neutralNames: ReadonlyMap<string, string> = new Map([["three-leaders", "bad-timing"]]);

/** Returns the lesson that a name in a link or in stored progress refers to. */
export function resolveLessonName(name: string): string {
  const [original] = [...neutralNames].find(([, neutral]) => neutral === name) ?? [];
  return original ?? mergedLessons.get(name) ?? name;
}

/** Returns the URL fragment of a lesson's question, without the `#`. */
export function lessonHash(name: string): string {
  return `lesson=${neutralNames.get(name) ?? name}`;
}

/** Returns the next unfinished lesson on the core path, continuing after `current` if it is given. */
export function nextOnPath(finished: ReadonlySet<string>, current?: string): string | undefined {
  const [basics, ...questions] = corePath;
  const isOpen = (name: string) => !finished.has(name) && name !== current;
  // Earlier versions stored the first screen's guess, which is no decision to skip lesson 0.
  const hasStarted = questions.some((name) => name !== openingLesson && !isOpen(name));
  if (basics !== undefined && isOpen(basics) && !hasStarted) return basics;
  const later = questions.slice(questions.indexOf(current ?? "") + 1);
  return later.find(isOpen) ?? questions.find(isOpen);
}

/** Whether each first guess on the core path was correct. A skipped question is left out. */
export type Score = readonly boolean[];

/** Formats a score for a link, such as `101011`. */
export function formatScore(score: Score): string {
  return score.map(Number).join("");
}

/** Parses the result of `formatScore`. Returns undefined if the text is not a score. */
export function parseScore(text: string): Score | undefined {
  if (text.length > coreQuestions.length || !/^[01]+$/.test(text)) return undefined;
  return [...text].map((digit) => digit === "1");
}

/** Describes a score, such as `4 of 6`. */
export function describeScore(score: Score): string {
  return `${score.filter(Boolean).length} of ${score.length}`;
}
