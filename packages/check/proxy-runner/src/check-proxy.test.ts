import assert from "node:assert/strict";
import { test } from "node:test";
import type { RequirementId } from "@leaderlab/check-model";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { ProxyCheck } from "./check-proxy.ts";
import { labScenarios } from "./lab-scenarios.ts";
import type { ProxySession } from "./proxy-session.ts";

const { steady, graceful } = labScenarios;

/** Plays two scenarios on fake clusters. `miss` gets a cluster's number and its scenarios so far. */
async function check(miss: (cluster: number, titles: readonly string[]) => RequirementId | false) {
  const clusters: string[][] = [];
  const lines: string[] = [];
  const startSession = async (): Promise<ProxySession> => {
    const titles: string[] = [];
    const cluster = clusters.push(titles);
    return {
      async play({ title }, subject) {
        titles.push(title);
        const id = miss(cluster, titles);
        const demands = id === false ? [] : [{ id, name: id, holds: false, detail: "missed" }];
        const verdict = { scenario: title, subject, holds: !id, demands, measures: [], lanes: [] };
        return { verdict, wasRouted: true };
      },
      waitForLeader: async () => true,
      waitForRecovery: async () => true,
      stop: async () => {},
    };
  };
  const options = {
    clock: createVirtualClock(),
    random: createSeededRandom(1),
    proxy: { kind: "running", endpoints: {}, backends: [] },
    subject: "proxy",
    scenarios: ["steady", "graceful"],
    onScenario: (line: string) => lines.push(line),
  } as const;
  const verdicts = await new ProxyCheck(options, startSession).run();
  const missed = verdicts.flatMap(({ demands }) => demands.map(({ id }) => id));
  return { clusters, missed, counts: lines.map((line) => /\[(\d)/.exec(line)?.[1]).join("") };
}

test("a scenario that load has disturbed is repeated after the same scenarios", async () => {
  const { clusters, missed, counts } = await check(
    (cluster, { length }) => length === 2 && (cluster === 1 ? "lab-health" : "closes-streams"),
  );
  const both = [steady.title, graceful.title];
  assert.deepEqual([clusters, missed, counts], [[both, both], ["closes-streams"], "0112"]);
});

test("a replay that load disturbs too keeps the earlier verdict, and a new cluster decides", async () => {
  const { missed, counts } = await check(
    (cluster, { length }) => (cluster === 2 || length === 2) && "lab-health",
  );
  assert.deepEqual([missed, counts], [[], "0112"]);
});
