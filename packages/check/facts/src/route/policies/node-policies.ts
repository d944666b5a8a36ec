import {
  type DeployedProgram,
  hasPlaceholder,
  type Infrastructure,
  isIpAddress,
  type ResolvedLink,
} from "@leaderlab/check-model";
import { type Address, isLocalHost, parseDsn, parseEtcdHost } from "../addresses.ts";
import { brokenLink } from "../create-link.ts";
import { dialServer } from "../dial-server.ts";
import { getValue, type Member } from "../members.ts";
import { detectServer, identifyServer, listClientPorts, type ServerKind } from "../servers.ts";
import {
  allowsAnywhere,
  type Block,
  chooseAlternative,
  createNetwork,
  findCertain,
  listBlocks,
  listDnsBlocks,
  listPortBlocks,
  toPod,
} from "./find-block.ts";

/** Breaks an election or database link if the NetworkPolicies keep a node from its server. */
export function applyNodePolicies(
  link: ResolvedLink,
  members: readonly Member[],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const { kind, defects = [] } = link;
  if (kind !== "election" && kind !== "database") return link;
  const isAlreadyBroken =
    (kind === "election" && link.sharedIds !== undefined) ||
    defects.some(({ uncertainty }) => uncertainty === undefined);
  if (infrastructure === undefined || isAlreadyBroken) return link;
  const server = kind === "election" ? "etcd" : "Postgres";
  const blocks = members.map((member) =>
    findCertain(listServerBlocks(member, server, infrastructure)),
  );
  const index = blocks.findIndex(Boolean);
  const [member, block] = [members[index], blocks[index]];
  if (member === undefined || block === undefined) {
    const assumption = `A NetworkPolicy limits the nodes' egress, and ${server} is not in the files, so they do not show that it is allowed.`;
    return members.some((item) => mayBeBlocked(item, server, infrastructure))
      ? { ...link, assumption }
      : link;
  }
  const broken = brokenLink(kind, {
    ...block,
    text: `${server} blocked by ${block.policy}`,
    member,
    misconfigurations:
      kind === "election" ? blocks.map((item) => ({ isPartitioned: Boolean(item) })) : undefined,
  });
  return { ...broken, defects: [...(broken.defects ?? []), ...defects] };
}

/** Lists what keeps the nodes from etcd and Postgres, or may keep them. */
export function listNodeBlocks(
  members: readonly Member[],
  infrastructure: Infrastructure,
): readonly Block[] {
  return members.flatMap((member) =>
    (["etcd", "Postgres"] as const).flatMap((kind) =>
      listServerBlocks(member, kind, infrastructure),
    ),
  );
}

/** Returns whether the policies allow only certain destinations, and the server is not in the files. */
function mayBeBlocked(member: Member, kind: ServerKind, infrastructure: Infrastructure): boolean {
  const egress = findEgress(member, kind, infrastructure);
  return (
    egress !== undefined &&
    egress.server === undefined &&
    !allowsAnywhere(egress.from, egress.address.port, egress.network)
  );
}

function findEgress(member: Member, kind: ServerKind, infrastructure: Infrastructure) {
  const network = createNetwork(infrastructure);
  const address = findAddress(member, kind);
  if (!network || !member.program || !address || isLocalHost(address.host)) return undefined;
  const from = toPod(member.program, infrastructure.programs);
  return { network, address, from, ...dialServer(member, kind, address, infrastructure) };
}

function findAddress(member: Member, kind: ServerKind): Address | undefined {
  if (kind === "etcd") return parseEtcdHost(getValue(member, "db.etcd.host") ?? "");
  return getValue(member, "db.backend") === "postgres"
    ? parseDsn(getValue(member, "db.postgres.dsn") ?? "", member.env)
    : undefined;
}

function listServerBlocks(
  member: Member,
  kind: ServerKind,
  infrastructure: Infrastructure,
): readonly Block[] {
  const { programs } = infrastructure;
  const egress = findEgress(member, kind, infrastructure);
  if (egress === undefined) return [];
  const { network, address, from, server, key } = egress;
  // The members of one etcd cluster may be separate workloads, and one of them is enough.
  const servers = programs.filter(
    (item) => server !== undefined && detectServer(item) === kind && identifyServer(item) === key,
  );
  const alternatives =
    server === undefined
      ? [listPortBlocks(from, kind, listOutsidePorts(kind, address, infrastructure), network)]
      : servers.flatMap((item) =>
          listPorts(item, address).map((port) =>
            listBlocks({ from, to: toPod(item, programs), port, protocol: "TCP" }, network),
          ),
        );
  const isName = !isIpAddress(address.host) && !hasPlaceholder(address.host);
  return [...chooseAlternative(alternatives), ...(isName ? listDnsBlocks(from, network) : [])];
}

function listPorts(server: DeployedProgram, { port }: Address): readonly (number | undefined)[] {
  const declared = [...(server.namedPorts?.values() ?? [])];
  return listClientPorts(server) ?? [declared.find((item) => item === port)];
}

/** The ports of etcd and its proxy, and of Postgres, PgBouncer, StackGres, Pgpool and Patroni's HAProxy. */
const commonPorts = { etcd: [2379, 23790], Postgres: [5432, 6432, 7432, 9999, 5000] };

/**
 * Returns the ports at which a connection to a server outside the files may arrive, the dialed one
 * first. A policy applies after a Service has mapped the port. An unknown port is undefined.
 */
function listOutsidePorts(
  kind: ServerKind,
  { host, port }: Address,
  { services }: Infrastructure,
): readonly (number | undefined)[] {
  // A Service is dialed as NAME, NAME.NAMESPACE or NAME.NAMESPACE.svc.
  const mayBeService = /\.svc\b/.test(host) || host.split(".").length <= 2;
  if (!mayBeService) return [port];
  const target = services.find(({ name }) => name === host.split(".")[0])?.ports.get(port ?? 0);
  return target === undefined ? [port, ...commonPorts[kind]] : [Number(target) || undefined];
}
