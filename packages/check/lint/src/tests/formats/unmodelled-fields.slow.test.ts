import assert from "node:assert/strict";
import { test } from "node:test";
import { readManifest } from "@leaderlab/check-formats";
import { assertRows } from "@leaderlab/check-model/testing";
import { judgeFile } from "../../analysis/judge-file.ts";
import { kubernetesCluster, parallel, probe, service } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";

type Source = ReturnType<typeof kubernetesCluster>;

/** Lists the fields that are named as not simulated. Those that prevent a verdict end with `?`. */
async function listNamedFields(source: Source): Promise<readonly string[]> {
  const { notices, unjudged = [] } = await judgeFile(source, { contract: "serving" });
  const toField = ({ message }: { message: string }) =>
    /^(\w+) is not simulated/.exec(message)?.[1] ?? [];
  return [...notices.flatMap(toField), ...unjudged.flatMap(toField).map((field) => `${field}?`)];
}

const withPod = (pod: string) => kubernetesCluster(ready, { pod: `${pod}, ` });
const withContainer = (field: string) => kubernetesCluster(`${ready}, ${field}`);
const withService = (field: string) =>
  kubernetesCluster(ready, { objects: [service(`${field}, `)] });
const antiAffinity = (strength: string) =>
  withPod(`affinity: {podAntiAffinity: {${strength}DuringSchedulingIgnoredDuringExecution: [{}]}}`);

test("a field that the simulation leaves out is named, unless it has its default value", () =>
  assertRows(listNamedFields, [
    [antiAffinity("required"), ["podAntiAffinity"]],
    [antiAffinity("preferred"), []],
    [withPod("nodeSelector: {disk: ssd}"), ["nodeSelector"]],
    [withPod("nodeSelector: {}"), []],
    [withContainer("lifecycle: {postStart: {sleep: {seconds: 60}}}"), ["postStart"]],
    [withContainer("lifecycle: {preStop: {httpGet: {port: 8080}}}"), ["httpGet"]],
    [withContainer(probe("tcpSocket: {host: other, port: 10009}", "liveness")), ["host?"]],
    [withService("internalTrafficPolicy: Local"), ["internalTrafficPolicy?"]],
    [withService("type: LoadBalancer, externalTrafficPolicy: Local"), ["externalTrafficPolicy"]],
    [withService("sessionAffinity: ClientIP"), ["sessionAffinity"]],
    [withService("type: ClusterIP, internalTrafficPolicy: Cluster, sessionAffinity: None"), []],
  ]));

test("the pods of a StatefulSet are numbered from ordinals.start", () => {
  const source = kubernetesCluster(ready, {
    spec: `replicas: 2, ordinals: {start: 5}, ${parallel}`,
  });
  const [node] = readManifest(source).nodes ?? [];
  assert.equal(node?.launch?.processes(1).main.env.get("HOSTNAME"), "lnd-6");
});
