import type { RaceRecording } from "@leaderlab/cluster-core/state";
import type { Script } from "./timelines.ts";

const works = (node: string) => ({ kind: "state", node, state: "SERVER_ACTIVE" }) as const;

/** The events of a race in which copy-1 keeps working for a second after copy-2 has taken over. */
export const raceScript: Script = [
  { kind: "nodeStarted", node: "copy-1" },
  { kind: "nodeStarted", node: "copy-2" },
  500,
  works("copy-1"),
  2000,
  { kind: "faultInjected", fault: "f", spec: { kind: "blackhole", link: "copy-1:backend" } },
  5000,
  works("copy-2"),
  6000,
  { kind: "state", node: "copy-1", state: "WAITING_TO_START" },
  9000,
  { kind: "faultUndone", fault: "f" },
];

/** The report of that race, which ran against an external backend. */
export const raceRecording: RaceRecording = {
  version: 1,
  command: ["./worker", "<b>"],
  backend: { name: "127.0.0.1:6379", isBuiltIn: false },
  copies: ["copy-1", "copy-2"],
  seed: 7,
  ttlMs: 3000,
  fromMs: 0,
  toMs: 9000,
  verdict: "fail",
  missing: [],
  faults: [
    {
      kind: "slow",
      target: null,
      fromMs: 1000,
      toMs: 1500,
      title: "Add latency",
      outcome: "No effect",
      status: "passed",
    },
    {
      kind: "cut",
      target: "copy-1",
      fromMs: 2000,
      toMs: 9000,
      title: "Partition copy-1",
      outcome: "Split brain for 1 s",
      status: "failed",
    },
  ],
  findings: [
    {
      kind: "two",
      copies: ["copy-1", "copy-2"],
      fromMs: 5000,
      toMs: 6000,
      title: "Split brain",
      description: "copy-1 and copy-2 both work",
      fault: 1,
      isAccepted: false,
      advice: { likelyCause: "copy-1 has no deadline.", usualFix: "Give it one." },
    },
  ],
  work: [
    { copy: "copy-1", fromMs: 500, toMs: 6000 },
    { copy: "copy-2", fromMs: 5000, toMs: 9000 },
  ],
  keys: [],
  output: [{ copy: "copy-1", atMs: 500, text: "working=true" }],
  sufficientFaults: [1],
  reproduce: "leaderlab race --seed 7 -- ./worker",
};
