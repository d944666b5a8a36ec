import type { ParsedScenario } from "../scenario.ts";
import { buildScenario } from "./run-until.ts";

const serves = (node: string) => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const ended = (node: string, method: string, code: string) => ({
  kind: "callEnded",
  node,
  method,
  code,
});
const credentials = ["--db.etcd.user=lnd", "--db.etcd.pass=first-secret"];

/** The number of etcd members, and the processes to wipe. */
const wipes = [
  [1, "etcd"],
  [3, "etcd"],
  [2, "etcd-1", "etcd-2"],
] as const;

function define(title: string, fields: object): ParsedScenario {
  return buildScenario({ title, ttl: "30s", ...fields });
}

/** Short scenarios that must pass in memory and on sockets. */
export const stepCases: readonly ParsedScenario[] = [
  define("a revoked lease and a deleted key elect the next nodes, and violate no invariant", {
    nodes: 3,
    steps: [
      { await: serves("lnd-1") },
      { admin: { action: "revokeLease", node: "lnd-1" } },
      { await: serves("lnd-2") },
      { admin: { action: "deleteKey", node: "lnd-2" } },
      { await: serves("lnd-3") },
    ],
    expect: [
      { event: { kind: "leaseExpired", node: "lnd-1", removedBy: "revokeLease" } },
      { event: { kind: "leaseExpired", node: "lnd-2", removedBy: "deleteKey" } },
    ],
  }),
  define(
    "under NOSPACE writes fail and reads succeed, until the alarm is cleared on every member",
    {
      nodes: 1,
      etcdMembers: 3,
      steps: [
        { await: serves("lnd-1") },
        { admin: { action: "raiseAlarm" }, call: { node: "lnd-1", method: "AddInvoice" } },
        { await: { kind: "callEnded" }, call: { node: "lnd-1", method: "GetInfo" } },
        { await: { kind: "callEnded" }, admin: { action: "compact" } },
        { admin: { action: "disarmAlarm" }, call: { node: "lnd-1", method: "AddInvoice" } },
        { await: { kind: "callEnded" } },
      ],
      expect: [
        {
          order: [
            ended("lnd-1", "AddInvoice", "UNKNOWN"),
            ended("lnd-1", "GetInfo", "OK"),
            ended("lnd-1", "AddInvoice", "OK"),
          ],
        },
      ],
    },
  ),
  ...[1, 3].map((etcdMembers) =>
    define(
      `with auth on ${etcdMembers} member(s), only a node with the current password gets through`,
      {
        etcdMembers,
        lnd: { "lnd-1": credentials },
        startsNodes: false,
        steps: [
          { admin: { action: "addUser", user: "lnd", password: "first-secret" } },
          { admin: { action: "enableAuth" } },
          { start: "lnd-2" },
          { await: { kind: "exited", node: "lnd-2" }, start: "lnd-1" },
          { await: serves("lnd-1") },
          { admin: { action: "changePassword", user: "lnd", password: "second-secret" } },
          { call: { node: "lnd-1", method: "AddInvoice" } },
          { await: { kind: "callEnded" }, admin: { action: "disableAuth" } },
          { call: { node: "lnd-1", method: "AddInvoice" } },
          { await: { kind: "callEnded" } },
        ],
        expect: [
          {
            event: {
              kind: "exited",
              node: "lnd-2",
              code: 1,
              message: "etcdserver: user name is empty",
            },
          },
          { event: { kind: "queued", node: "lnd-1" } },
          { order: [ended("lnd-1", "AddInvoice", "UNKNOWN"), ended("lnd-1", "AddInvoice", "OK")] },
        ],
      },
    ),
  ),
  define(
    "a node without a password file stays LOCKED until it is unlocked, and a terminated one restarts",
    {
      noPasswordFile: ["lnd-2"],
      supervised: true,
      restartDelay: "100ms",
      steps: [
        { await: serves("lnd-1"), terminate: "lnd-1" },
        { await: { kind: "state", node: "lnd-2", state: "LOCKED" } },
        { after: "1s", unlock: "lnd-2" },
        { await: serves("lnd-2") },
      ],
      expect: [
        { event: { kind: "nodeStarted", node: "lnd-1" }, times: 2 },
        { order: [{ kind: "callSent", method: "UnlockWallet" }, serves("lnd-2")] },
      ],
    },
  ),
  ...wipes.map(([etcdMembers, ...names]) =>
    define(
      `after a wipe of ${names.join(" and ")} (${etcdMembers} in all), the next leader finds no wallet, and gets none`,
      {
        nodes: 1,
        etcdMembers,
        steps: [
          { await: serves("lnd-1"), kill: "lnd-1" },
          ...names.map((wipe) => ({ wipe })),
          { start: "etcd" },
          { wipe: "lnd-1" },
          { start: "lnd-1" },
          { await: { kind: "state", state: "NON_EXISTING" } },
          { after: "500ms" },
        ],
        expect: [
          { event: { kind: "leaseExpired", removedBy: "wipe" } },
          { event: { kind: "queued" }, times: 2 },
          { state: { "lnd-1": "NON_EXISTING" } },
        ],
      },
    ),
  ),
  define("a call waits while etcd is paused, and a hung shutdown can be killed", {
    nodes: 1,
    steps: [
      { await: serves("lnd-1"), pause: "etcd" },
      { call: { node: "lnd-1", method: "GetInfo", deadline: "200ms" } },
      { await: { kind: "callEnded" }, call: { node: "lnd-1", method: "GetInfo" } },
      { after: "200ms", resume: "etcd" },
      { await: { kind: "callEnded" }, terminate: "etcd" },
      { after: "200ms", kill: "etcd" },
      { terminate: "lnd-1" },
      { after: "200ms", kill: "lnd-1" },
    ],
    expect: [
      {
        order: [
          ended("lnd-1", "GetInfo", "DEADLINE_EXCEEDED"),
          { kind: "etcdResumed" },
          ended("lnd-1", "GetInfo", "OK"),
          { kind: "etcdStopped" },
          { kind: "stopping" },
          { kind: "killed" },
        ],
      },
    ],
  }),
];
