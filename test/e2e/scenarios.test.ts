import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "@leaderlab/cluster-core";
import { runScenario, scenarioCluster } from "@leaderlab/experiments";
import { namedScenario, type Scenario, scenarioNames } from "@leaderlab/experiments/scenarios";
import { realEtcd, startEtcdTarget, targetName } from "../harness/etcd-target.ts";
import { startSteppedClock } from "../harness/stepped-clock.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** The extra delay to tolerate on a busy machine. */
const slackMs = 10_000;

/** Returns what a scenario's steps do, and to what: `kill lnd`, `blackhole etcd:etcd`, `pay`. */
function listFaultKinds({ steps }: Scenario): readonly string[] {
  return steps.flatMap(({ inject, kill, stop, start, pause, moveLeader, pay }) =>
    Object.entries({ kill, stop, start, pause, moveLeader })
      .flatMap(([action, target]) => (target === undefined ? [] : `${action} ${target}`))
      .concat(
        inject ? `${inject.kind} ${"link" in inject ? inject.link : ""}` : [],
        pay ? "pay" : [],
      )
      .map((kind) => kind.replaceAll(/-\d+/g, "")),
  );
}

const getScenario = (name: string) => namedScenario(name) ?? assert.fail(`no scenario ${name}`);
const socketScenarios = scenarioNames()
  .map(getScenario)
  .filter(({ fabrics = [] }) => fabrics.includes("sockets"));

/** Every scenario runs in memory. These cover each kind of fault, and the recovery, on sockets as well. */
const chosen = [
  "standby-without-member",
  "leader-cut-off",
  "woken-leader-pays",
  "etcd-short-outage",
  "stopped-leader",
  "etcd-frozen-leader",
  "etcd-lock-of-the-dead",
  "etcd-one-link-cut",
  "etcd-planned-handover",
  "etcd-restart-alone",
  "etcd-two-leaders",
].map(getScenario);

/** An external etcd cannot be stopped from here, and has one member. */
const needsOurEtcd = ({ etcdMembers = 1, steps }: Scenario) =>
  etcdMembers > 1 || steps.some(({ inject }) => inject?.kind === "etcdDown");

test("each kind of fault that a named scenario has is run on sockets", () => {
  assert.deepEqual(
    new Set(chosen.flatMap(listFaultKinds)),
    new Set(socketScenarios.flatMap(listFaultKinds)),
  );
});

/** Returns whether a scenario has only etcd's members and clients, and starts no lnd node. */
const isEtcdOnly = ({ startsNodes, steps }: Scenario) =>
  startsNodes === false && !steps.some(({ start }) => String(start).startsWith("lnd-"));

describe(`named scenarios on real sockets, on ${targetName}`, {
  timeout: 280_000,
  concurrency: 4,
}, () => {
  for (const scenario of chosen) {
    if (realEtcd !== undefined && needsOurEtcd(scenario)) continue;
    test(scenario.title, async ({ signal }) => {
      using folder = temporaryFolder();
      await using real =
        realEtcd === undefined ? undefined : await startEtcdTarget(folder.path, { signal });
      const etcd = real && [{ address: real.address, isTls: false, insecureSkipVerify: false }];
      // The scaled clock leaves out only stalls of over a second, and etcd's elections leave less to spare.
      using stepped = isEtcdOnly(scenario) ? startSteppedClock() : undefined;
      await using cluster = await startCluster({
        clock: stepped?.clock ?? createScaledClock(createRealClock()),
        random: createSystemRandom(),
        folder: join(folder.path, "lab"),
        ...scenarioCluster(scenario),
        ...(etcd && { etcd }),
      });
      const { holds, verdicts, missing } = await runScenario(scenario, cluster, { slackMs });
      const wrong = verdicts.filter(({ problem }) => problem !== undefined);
      const said = wrong.map(({ expectation, problem }) => `${expectation}: ${problem}`);
      assert.ok(holds, [...said, ...missing].join("\n"));
    });
  }
});
