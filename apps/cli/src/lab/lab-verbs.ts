import { fundVerb, mineVerb } from "./chain-verbs.ts";
import { etcdVerb } from "./etcd-verb.ts";
import { faultsVerb, faultVerb, healVerb } from "./fault-verbs.ts";
import { invariantsVerb } from "./invariants-verb.ts";
import { nodeVerb } from "./node-verb.ts";
import { timeVerb } from "./time-verb.ts";

/** The commands that control a running playground, by name. */
export const labVerbs = {
  kill: nodeVerb(
    "kill",
    "Kills a node, like kill -9. It cannot resign, so its lease has to expire.",
  ),
  stop: nodeVerb(
    "stop",
    "Stops a node gracefully, like SIGTERM. A leader resigns; a standby's key stays until its lease expires.",
  ),
  start: nodeVerb("start", "Starts a stopped node. It joins the back of the election queue."),
  restart: nodeVerb("restart", "Stops a node if it is running, then starts it again."),
  pause: nodeVerb("pause", "Pauses a node's process, like SIGSTOP."),
  resume: nodeVerb("resume", "Resumes a paused node, like SIGCONT."),
  fault: faultVerb,
  faults: faultsVerb,
  heal: healVerb,
  invariants: invariantsVerb,
  time: timeVerb,
  mine: mineVerb,
  fund: fundVerb,
  "etcd-stop": etcdVerb("stop", "Stops the lab's etcd abruptly, like a crash. Its data is kept."),
  "etcd-start": etcdVerb(
    "start",
    "Restarts the lab's etcd. As in real etcd, every lease is reset to its full TTL.",
  ),
} as const;

export type LabVerbName = keyof typeof labVerbs;
