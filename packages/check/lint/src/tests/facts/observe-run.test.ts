import assert from "node:assert/strict";
import { test } from "node:test";
import { observeRun, planClusters } from "@leaderlab/check-facts";
import { readManifest } from "@leaderlab/check-formats";
import { resolveWithDefaults } from "@leaderlab/check-formats/testing";
import type { ClusterResult } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { buildVerdicts, summarizeSurvival } from "../../results/cluster-results.ts";
import { judgeFacts } from "../../testing/judge-facts.ts";

const object = (kind: string, spec: string, name = "a") =>
  `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`;
const elects = "--cluster.enable-leader-election";
const workload = (kind: string, spec: string, { name = "a", args = elects } = {}) =>
  object(
    kind,
    `template: {metadata: {labels: {app: lnd}}, spec: {containers: [{name: lnd, args: [${args}]}]}}, ${spec}`,
    name,
  );
const selecting = (kind: string, spec: string, name?: string) =>
  object(
    kind,
    `selector: ${kind === "Service" ? "{app: lnd}" : "{matchLabels: {app: lnd}}"}, ${spec}`,
    name,
  );
const set = workload("StatefulSet", "replicas: 3, serviceName: a");

async function plansOf(documents: readonly string[]) {
  const objects =
    (await resolveWithDefaults(readManifest({ file: "f", text: documents.join("\n---\n") })))
      .kubernetes ?? assert.fail();
  return { objects, clusters: planClusters(objects, new Map(), { contract: "serving" }) };
}

type Changes = { readonly [Part in keyof ClusterResult]?: Partial<ClusterResult[Part]> };

/** Explains a run in which everything went well, except for these changes. */
async function explained(documents: readonly string[], changes: Changes) {
  const {
    objects,
    clusters: [cluster = assert.fail()],
  } = await plansOf(documents);
  const part = { lanes: [{ name: "0/2 gets traffic", segments: [] }], outageMs: 2000 };
  const good = {
    start: { ...part, created: [3], services: [], ready: 1 },
    update: {
      ...part,
      workloads: [],
      replacedAllAtOnce: false,
      ready: cluster.workloads[0]?.replicas,
    },
    ...{ standbyDrain: part, leaderDrain: part, failover: { ...part, hasRecovered: true } },
  };
  const parts = Object.entries(good).map(([name, fields]) => {
    const changed = changes[name as keyof Changes];
    return [name, name in changes && changed === undefined ? undefined : { ...fields, ...changed }];
  });
  const run = Object.fromEntries(parts) as ClusterResult;
  const { findings, violations } = await judgeFacts({
    clusters: [observeRun(cluster, run, objects)],
  });
  return {
    findings,
    verdicts: buildVerdicts(cluster, run, violations),
    survival: summarizeSurvival(cluster, run, violations),
  };
}

/** `RULE SEVERITY: START OF THE MESSAGE → EDITS` */
const summary = async ([documents, changes]: readonly [readonly string[], Changes]) =>
  (await explained(documents, changes)).findings
    .map(({ rule, severity, message, edits = [] }) => {
      const written = edits.map(({ text }) => text.replace(/^, |, $/g, "")).join(" ");
      return `${rule} ${severity}: ${message.split(/[:,]/)[0]} → ${written}`;
    })
    .join("\n");

test("workloads form one cluster if they share an election, up to twelve nodes", async () => {
  const clustersOf = async (documents: string[]) =>
    (await plansOf(documents)).clusters
      .map(
        ({ workloads, election }) =>
          `${workloads.map(({ name }) => name.at(-1)).join("")} ${election}`,
      )
      .join();
  const sized = (name: string, replicas: number, args = elects) =>
    workload("StatefulSet", `replicas: ${replicas}`, { name, args });
  await assertRows(clustersOf, [
    [[sized("a", 6), sized("b", 6)], "ab yes"],
    [[sized("a", 12), sized("b", 1), sized("c", 13), sized("d", 0)], "a yes,b yes"],
    [[sized("a", 1), sized("a", 1)], "a yes,a yes"],
    [[sized("a", 1), sized("b", 1, `${elects}, --db.etcd.host=b`)], "a yes,b yes"],
    [[sized("a", 2, "")], ""],
    [
      [sized("a", 2, ""), sized("b", 1, ""), sized("c", 2, ""), selecting("Service", "")],
      "a unknown,c unknown",
    ],
  ]);
  const budget = selecting("PodDisruptionBudget", "maxUnavailable: 1");
  const headless = (name: string) => selecting("Service", "clusterIP: None", name);
  const others = [
    budget,
    budget,
    object("PodDisruptionBudget", "", "b"),
    headless("a"),
    headless("b"),
  ];
  const { plan } = (await plansOf([set, ...others])).clusters[0] ?? assert.fail();
  assert.deepEqual(plan.budgets, [{ workloads: [0], maxUnavailable: 1, evictsUnready: false }]);
  assert.deepEqual(plan.services, [{ workloads: [0], publishesNotReady: false }]);
});

test("an update that stalls or stops the cluster is explained, with the fields that end it", async () => {
  const free = "podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}";
  const byHand = workload("StatefulSet", `replicas: 3, ${free}`);
  const deployment = (replicas: number) => workload("Deployment", `replicas: ${replicas}`);
  const left = (count: number, outdatedStandbys: number) => ({
    update: { workloads: [{ outdatedPods: count, outdatedStandbys }] },
  });
  const outage = (outageMs: number, replacedAllAtOnce = false) => ({
    update: { outageMs, replacedAllAtOnce },
  });
  const never = "ROLLOUT002 error: a rolling update never finishes →";
  const withTtl = (seconds: number, field = "") =>
    workload("StatefulSet", `replicas: 3, ${field}`, {
      args: `${elects}, --cluster.leader-session-ttl=${seconds}`,
    });
  const tooFast = "ROLLOUT004 note: during an update no node serves for about 1 min in one run →";
  const atOnce = "an update replaces all pods at once →";
  await assertRows(summary, [
    [
      [[set], { start: { created: [2] } }],
      `ROLLOUT001 error: only 2 of 3 pods are ever created → ${free}`,
    ],
    [[[set], { start: { created: [2], ready: 0 } }], ""],
    [[[set], left(2, 1)], `${never} ${free}`],
    [[[deployment(1)], left(1, 0)], `${never} strategy: {type: Recreate}`],
    [[[deployment(3)], left(3, 2)], `${never} `],
    [[[set], left(1, 0)], `ROLLOUT003 warning: a rolling update replaces every standby → ${free}`],
    [
      [[set], { update: { ready: 1 } }],
      "ROLLOUT008 note: 2 of 3 pods are not ready after an update → ",
    ],
    [[[byHand], { update: { ready: 1, outageMs: 90_000 } }], ""],
    [[[set], outage(45_000)], ""],
    [[[deployment(1)], outage(90_000)], ""],
    [
      [[set], outage(45_001)],
      "ROLLOUT004 note: during an update no node serves for about 50 s in one run → minReadySeconds: 100",
    ],
    [[[withTtl(180)], outage(60_000)], `${tooFast} minReadySeconds: 190`],
    [[[withTtl(60)], outage(60_000)], `${tooFast} minReadySeconds: 70`],
    [[[withTtl(60, "minReadySeconds: 80")], outage(60_000)], `${tooFast} `],
    [[[set], outage(90_000, true)], `ROLLOUT004 note: ${atOnce} ${free}`],
    [[[byHand], outage(90_000, true)], `ROLLOUT004 note: ${atOnce} `],
    [[[deployment(3)], outage(90_000, true)], `ROLLOUT004 note: ${atOnce} `],
  ]);
  const [one, three, ofSet] = await Promise.all(
    [deployment(1), deployment(3), set].map(
      async (text) => (await explained([text], left(1, 1))).findings[0],
    ),
  );
  assert.match(
    `${one?.message} ${one?.advice}`,
    /its pod keeps the old .* Set strategy: \{type: Recreate\}\.$/,
  );
  assert.match(
    `${three?.message} ${three?.advice}`,
    /1 of 3 pods keep the old .* Use a StatefulSet with /,
  );
  assert.match(ofSet?.advice ?? "", /^Set podManagementPolicy/);
});

test("a drain that hangs is blamed on the budget, and traffic to standbys on the Service", async () => {
  const hangs = { outcome: "hangs" } as const;
  const budget = (field: string) => [set, selecting("PodDisruptionBudget", `${field}: 1`)];
  const service = (spec: string) => [set, selecting("Service", spec)];
  const reached = (count: number) => ({ start: { services: [{ standbys: 2, reached: count }] } });
  const drain = "ROLLOUT005 error: kubectl drain never finishes on";
  await assertRows(summary, [
    [[budget("minAvailable"), { leaderDrain: hangs }], `${drain} the leader's machine → `],
    [[budget("minAvailable"), { standbyDrain: hangs }], `${drain} a standby's machine → `],
    [
      [budget("maxUnavailable"), { standbyDrain: hangs, leaderDrain: hangs }],
      `${drain} any machine that runs lnd → `,
    ],
    [[service("clusterIP: None"), reached(2)], ""],
    [[service("clusterIP: None"), reached(0)], "ROLLOUT007 note: 2 standbys have no DNS name → "],
    [[service("publishNotReadyAddresses: true"), reached(0)], ""],
    [
      [service("publishNotReadyAddresses: true"), reached(1)],
      "ROLLOUT006 error: it sends clients to standbys too → ",
    ],
  ]);
  const unprobed = (await explained(service(""), { start: { ...reached(2).start, created: [1] } }))
    .findings;
  assert.deepEqual(
    unprobed.map(({ rule }) => rule),
    ["PROBE015"],
  );
  assert.match(
    unprobed[0]?.edits?.[0]?.text ?? "",
    /SERVER_ACTIVE"\]\}, periodSeconds: 5, timeoutSeconds: 5\}$/,
  );
});

test("a cluster survives what has no error, and a warning takes the place of the outage", async () => {
  const answers = async ([text, changes]: readonly [string, Changes]) => {
    const { survival, verdicts } = await explained([text], changes);
    for (const { holds, demands } of verdicts)
      assert.deepEqual([demands[0]?.holds, demands[0]?.detail === ""], [holds, holds]);
    const details = survival.answers.map(
      ({ holds, detail }) =>
        `${holds ? "+" : "-"}${detail.replace(" (one run)", "").split(" ").slice(-3).join(" ")}`,
    );
    return `${verdicts.map(({ holds }) => (holds ? "+" : "-")).join("")} ${details.join(", ")}`;
  };
  await assertRows(answers, [
    [
      [set, { update: { workloads: [{ outdatedPods: 1, outdatedStandbys: 0 }] } }],
      "+++++ +about 2 s, +it is deleted, +about 2 s",
    ],
    [
      [set, { start: { created: [2] }, failover: { hasRecovered: false } }],
      "-+++- -pod became ready, -standby never is, +about 2 s",
    ],
    [
      [set, { start: { ready: 0 } }],
      "----- -ever became ready, -ever became ready, -ever became ready",
    ],
    [
      [workload("ReplicaSet", ""), { failover: undefined, standbyDrain: undefined }],
      "++ -only one node, +about 2 s",
    ],
  ]);
  assert.equal((await explained([set], {})).verdicts[0]?.lanes[0]?.name, "a-2 gets traffic");
});
