import { test } from "node:test";
import { clusterManifest, toShell } from "@leaderlab/check-formats/testing";
import { assertRows } from "@leaderlab/check-model/testing";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkFile } from "../../pipeline/project/check-paths.ts";

test("only a wait for the workload's own Service or pods is a deadlock", async () => {
  const deps = { clock: createRealClock(), random: createSystemRandom(), hasNoScenarios: true };
  const isDeadlock = async (host: string) => {
    const wait = `until lncli --rpcserver=${host}:10009 state | grep -q SERVER_ACTIVE; do sleep 1; done`;
    const text = clusterManifest({
      pod: `initContainers: [{name: wait, ${toShell(wait)}}]`,
      objects: [
        "{apiVersion: v1, kind: Service, metadata: {name: own, namespace: own}, spec: {selector: {app: lnd}}}",
      ],
    });
    const { findings } = await checkFile({ file: "lnd.yaml", text }, { ...deps, hasNoFixes: true });
    return findings.some(({ rule }) => rule === "START007");
  };
  await assertRows(isDeadlock, [
    ["own", true],
    ["own.own.svc.cluster.local", true],
    ["lnd-0.own", true],
    ["lnd-0.own.own.svc", true],
    ["$HOSTNAME.own", true],
    ["bob.own.svc", false],
    ["bob.own", false],
    ["own.other.svc", false],
    ["lnd-0.own.other.svc", false],
  ]);
});
