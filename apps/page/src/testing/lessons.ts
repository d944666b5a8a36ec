import { timelineEventLine, timelineHeaderLine } from "@leaderlab/cluster-core/state";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { type Lesson, readLesson } from "../lessons/lesson.ts";
import { buildTimeline, type Script } from "./timelines.ts";

/** A small valid lesson, in which a node is killed. */
export const lessonHeader = {
  lesson: "small",
  topic: "leases",
  title: "T",
  idea: "I",
  scenario: {
    version: 1,
    lndVersion: latestRelease.version,
    nodes: 2,
    steps: [{ after: "2s", kill: "lnd-1" }, { await: { kind: "elected", node: "lnd-2" } }],
    expect: [],
  },
  question: { stopAt: { kind: "killed" }, ask: "?", click: { kind: "elected" } },
  task: {
    ask: "!",
    change: {
      ttl: { label: "L", choices: ["3s", { says: "long", value: "9s" }] },
      "healthCheck.attempts": { label: "A", choices: [1, 2] },
      readiness: { label: "R", write: "a command" },
    },
    pass: [
      { says: "G", when: [{ event: { kind: "elected", node: "lnd-2" }, within: ["0s", "6s"] }] },
    ],
    solution: {},
  },
};

/** Returns that lesson with some fields replaced. The front matter is JSON, which is valid YAML. */
export function lessonWith(changes: object = {}, text = ""): Lesson {
  return readLesson(
    `---\n${JSON.stringify({ ...lessonHeader, ...changes })}\n---\n${text}`,
    "x.md",
  );
}

/** Returns the timeline file for a script. */
export function timelineFile(script: Script, options?: Readonly<Record<string, unknown>>): string {
  return (
    timelineHeaderLine(options && { options }) +
    buildTimeline(...script)
      .map(timelineEventLine)
      .join("")
  );
}
