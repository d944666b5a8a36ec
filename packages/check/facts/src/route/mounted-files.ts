import type { Deployment, LndLaunch, Position, ScriptText } from "@leaderlab/check-model";
import { createTopology } from "./entry/topology.ts";
import { checksPeerPorts, tracePools } from "./entry/trace-pools.ts";
import { groupNodes } from "./node-groups.ts";

/** Returns a position in each file that a deployment uses for options, entrypoints, probes or proxies. */
export function locateMountedFiles(deployment: Deployment): readonly Position[] {
  const { nodes = [], containers } = deployment;
  const proxies = listRoutedPools(deployment).map(({ proxy }) => proxy);
  const scripts = [
    ...nodes.flatMap(({ launch }) => (launch === undefined ? [] : listEntrypoints(launch))),
    ...containers.flatMap(({ probes }) => probes.flatMap(({ script }) => script?.text ?? [])),
  ];
  return [
    ...nodes.flatMap(({ launch, entries }) => (launch ? entries.map((item) => item.position) : [])),
    ...scripts.map((script) => script.position([0, script.text.length])),
    ...new Set(proxies.flatMap(({ files }) => files)),
  ];
}

/** Returns the positions of the health checks that find the leader by its peer port. */
export function locatePeerChecks(deployment: Deployment): readonly Position[] {
  return listRoutedPools(deployment)
    .filter(checksPeerPorts)
    .map(({ pool }) => pool.check.position);
}

function listRoutedPools(deployment: Deployment) {
  return groupNodes(deployment).flatMap((group) => tracePools(createTopology(group, deployment)));
}

function listEntrypoints(launch: LndLaunch): readonly ScriptText[] {
  const { argv, readFile } = launch.processes(0).main;
  return argv
    .flatMap((word) => word.match(/\/[\w./-]+/g) ?? [])
    .flatMap((path) => readFile(path)?.text ?? [])
    .filter(({ text }) => text.startsWith("#!"));
}
