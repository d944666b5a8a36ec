import type { TruthTable } from "../../model/check-report.ts";
import type { ComposeService } from "../../model/deployment/compose-project.ts";
import type { PlannedService } from "../../play/services/play-project.ts";

/** Stands for the nodes on other machines. */
const otherNode = "a node elsewhere";

/** More nodes show nothing new. */
const maxNodes = 9;

/** The services whose lnds elect one leader. Settings that are not known count if the services are copies of one. */
export function clusterIn(services: readonly ComposeService[]): readonly ComposeService[] {
  const elected = services.filter(({ election }) => election === "yes");
  if (elected.length > 0) return elected.slice(0, maxNodes);
  const open = services.filter(
    ({ election, hasOtherSettings }) => election === "unknown" && !hasOtherSettings,
  );
  const stemOf = ({ name, image }: ComposeService) => `${name.replace(/\d+/g, "")} ${image}`;
  const isCopy = (one: ComposeService) =>
    open.filter((other) => stemOf(other) === stemOf(one)).length > 1;
  return open.filter(isCopy).slice(0, maxNodes);
}

/** What compose starts, with what the healthchecks said in the lab. */
export function planProject(
  services: readonly ComposeService[],
  tables: readonly TruthTable[],
): readonly PlannedService[] {
  const cluster = clusterIn(services);
  const planned = services.map(({ name, healthcheck, dependsOn, election }): PlannedService => {
    const probe = typeof healthcheck === "string" ? undefined : healthcheck;
    const rows = tables.find((table) => table.probe === probe?.name)?.rows;
    const isNode = cluster.some((one) => one.name === name);
    // What is not known of a healthcheck is no reason to complain.
    const passesIn = rows?.filter(({ verdict }) => verdict !== "no").map(({ state }) => state);
    const isOpen =
      healthcheck === "image" || (probe !== undefined && (election === undefined || !rows));
    return {
      name,
      isNode,
      ...(probe !== undefined &&
        !isOpen &&
        passesIn && { health: { timings: probe.timings, passesIn } }),
      ...(isOpen && { isHealthy: true }),
      dependsOn: dependsOn
        .filter(({ service }) => services.some((one) => one.name === service))
        .map(({ service, until }) => ({ service, until })),
    };
  });
  const isAlone = cluster.length === 1 && cluster[0]?.election === "yes";
  return isAlone ? [...planned, { name: otherNode, isNode: true, dependsOn: [] }] : planned;
}
