import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  namedScenario,
  runScenario,
  type Scenario,
  scenarioCluster,
  scenarioNames,
  startCluster,
} from "@leaderlab/cluster";
import { realEtcd, startEtcdTarget, targetName } from "../harness/etcd-target.ts";
import { startSteppedClock } from "../harness/stepped-clock.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** The extra delay to tolerate, because all scenarios run concurrently. */
const slackMs = 10_000;

/** The scenarios that run on sockets. An external etcd cannot be stopped from here, and has one member. */
const names = scenarioNames().filter((name) => {
  const { steps = [], etcdMembers = 1, fabrics = [] } = namedScenario(name) ?? {};
  const isOurs = etcdMembers > 1 || steps.some(({ inject }) => inject?.kind === "etcdDown");
  return fabrics.includes("sockets") && (realEtcd === undefined || !isOurs);
});

/** Returns whether a scenario has only etcd's members and clients, and starts no lnd node. */
const isEtcdOnly = ({ startsNodes, steps }: Scenario) =>
  startsNodes === false && !steps.some(({ start }) => String(start).startsWith("lnd-"));

describe(`the named scenarios on real sockets, on ${targetName}`, {
  timeout: 280_000,
  concurrency: 4,
}, () => {
  for (const name of names) {
    const scenario = namedScenario(name);
    assert.ok(scenario);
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
