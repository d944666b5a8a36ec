import { test } from "node:test";
import { createRealClock, createSystemRandom } from "@leaderlab/clock";
import { checkFile } from "../../check/project/check-paths.ts";
import { kubernetesCluster, readinessCheck } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { assertRows } from "../../testing/assert-rows.ts";
import { clusterManifest, toShell } from "../../testing/cluster-manifest.ts";

const waitLoop = JSON.stringify(`until ${readinessCheck}; do sleep 1; done`);

const waiter = `{name: wait, image: lightninglabs/lnd, command: [sh, -c, ${waitLoop}]}`;

testAdvice("START007", [
  {
    ...kubernetesCluster(ready, { pod: `initContainers: [${waiter}], ` }),
    follow: {
      says: ["an ordinary container of the pod"],
      edit: [
        [`initContainers: [${waiter}], `, ""],
        ["containers: [", `containers: [${waiter},`],
      ],
    },
  },
]);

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
