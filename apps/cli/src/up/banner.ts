import { dirname } from "node:path";
import type { ClusterSnapshot, Peer } from "@leaderlab/cluster";
import type { Style } from "../terminal/style.ts";
import { defaultWebPort } from "./up-options.ts";

/** The content of the start-up block. */
export interface BannerFacts {
  readonly version: string;
  readonly readyInMs: number;
  readonly snapshot: ClusterSnapshot;
  /** Undefined with `--no-web`. */
  readonly webUrl: string | undefined;
  /** Where `leaderlab time` and others reach the cluster. */
  readonly apiUrl: string;
  /** Nodes outside of the cluster. */
  readonly peers: readonly Peer[];
  readonly isOwnEtcd: boolean;
  readonly isOwnPostgres: boolean;
  readonly electionPrefix: string;
  /** Whether single keys work: on a terminal. */
  readonly hasKeys: boolean;
}

/** The start-up block: every address, and what to try next. */
export function renderBanner(facts: BannerFacts, style: Style): string {
  const { snapshot, webUrl, apiUrl } = facts;
  const arrow = style.good("➜");
  const kind = facts.isOwnEtcd ? "in memory, gone when this stops" : "yours";
  const places = [
    ...(webUrl === undefined
      ? [`  ${arrow}  ${style.bold("API")}     ${style.accent(`${apiUrl}api/`)}`]
      : [
          `  ${arrow}  ${style.bold("Page")}    ${style.accent(webUrl)}`,
          `  ${arrow}  ${style.bold("Learn")}   ${style.accent(`${webUrl}learn/`)}  ${style.dim("lessons, in a cluster that runs in your browser")}`,
        ]),
    ...snapshot.etcdEndpoints.map((endpoint, index) => {
      const name = (snapshot.members[index]?.name ?? "etcd").padEnd(6);
      return `  ${arrow}  ${style.bold(name)}  ${style.accent(endpoint)}  ${style.dim(kind)}`;
    }),
    ...postgresLine(snapshot, facts, style),
    ...proxyLines(snapshot, style),
    ...ttlLine(snapshot, style),
    `  ${arrow}  ${style.bold("Time")}    ${timeWords(facts, style)}`,
  ];
  const heading = `  ${style.bold(style.good("leaderlab"))} ${facts.version}  ready in ${style.bold(`${Math.round(facts.readyInMs)} ms`)}`;
  return [
    "",
    heading,
    "",
    ...places,
    "",
    ...nodeTable(facts, style),
    "",
    `  ${style.bold("Try next")}`,
    ...nextCommands(facts).map((command) => `    ${command}`),
    "",
    `  ${style.dim(`${keysLine(facts)}Ctrl-C stops everything.`)}`,
    "",
    "",
  ].join("\n");
}

function ttlLine({ nodes, sessionTtlSeconds }: ClusterSnapshot, style: Style): string[] {
  if (nodes.length === 0) return [];
  const words =
    "of the election session: a killed leader is replaced within that (lnd's default: 90 s)";
  return [
    `  ${style.good("➜")}  ${style.bold("TTL")}     ${sessionTtlSeconds} s  ${style.dim(words)}`,
  ];
}

function keysLine({ hasKeys, webUrl }: BannerFacts): string {
  if (!hasKeys) return "";
  return `${webUrl === undefined ? "" : "o opens the page, "}k kills the leader, h helps; `;
}

/** A command for this playground, which it finds by itself only at the default port. */
function labCommand(words: string, { apiUrl }: BannerFacts): string {
  const isDefault = new URL(apiUrl).port === `${defaultWebPort}`;
  return `leaderlab ${words}${isDefault ? "" : ` --api ${apiUrl}`}`;
}

function timeWords(facts: BannerFacts, style: Style): string {
  const { snapshot, isOwnEtcd } = facts;
  const { speed } = snapshot.time;
  const hint = isOwnEtcd
    ? `${labCommand("time pause", facts)}, or step, advance 60s, speed 10`
    : "fixed: an external etcd runs in real time";
  const words = speed === 0 ? "stopped" : speed === 1 ? "real" : `${speed} × real time`;
  return `${words}  ${style.dim(hint)}`;
}

function postgresLine(
  { postgres }: ClusterSnapshot,
  { isOwnPostgres }: BannerFacts,
  style: Style,
): string[] {
  if (postgres === null) return [];
  const kind = isOwnPostgres ? "the nodes' state, in memory, gone when this stops" : "yours";
  return [
    `  ${style.good("➜")}  ${style.bold("State")}   ${style.accent(postgres)}  ${style.dim(kind)}`,
  ];
}

function proxyLines({ proxy }: ClusterSnapshot, style: Style): string[] {
  if (proxy === null) return [];
  const line = (title: string, address: string, words: string) =>
    `  ${style.good("➜")}  ${style.bold(title.padEnd(7))} ${style.accent(address)}  ${style.dim(words)}`;
  return [
    line(
      "Proxy",
      `https://${proxy.restAddress}`,
      `gRPC ${proxy.grpcAddress}: to the node that leads`,
    ),
    line("", `http://${proxy.adminAddress}`, "/leader /ready /live /metrics, grpc.health.v1"),
  ];
}

function nodeTable({ snapshot: { nodes }, peers }: BannerFacts, style: Style): string[] {
  if (nodes.length === 0) return ["  No nodes: this etcd is for your own programs."];
  const rows = [...nodes, ...peers].map((node) => [
    node.name,
    `https://${node.restAddress}`,
    node.rpcAddress,
    dirname(node.tlsCertPath),
  ]);
  const head = ["node", "REST", "gRPC", "tls.cert, tls.key"];
  const widths = head.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)),
  );
  const line = (cells: readonly string[]) =>
    `  ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ")}`.trimEnd();
  const [first] = nodes;
  const macaroons =
    first === undefined
      ? ""
      : dirname(first.macaroonPath).slice(dirname(first.tlsCertPath).length + 1);
  return [
    style.dim(line(head)),
    ...rows.map(line),
    style.dim(`  Macaroons are in ${macaroons} below it, once a node has led.`),
    ...(peers.length === 0
      ? []
      : [
          style.dim(
            `  ${peers.map(({ name }) => name).join(", ")}: not in the cluster, on one chain with it.`,
          ),
        ]),
  ];
}

function nextCommands(facts: BannerFacts): string[] {
  const { snapshot, apiUrl, peers, electionPrefix } = facts;
  const [first] = snapshot.nodes;
  const [peer] = peers;
  const endpoints = snapshot.etcdEndpoints.join(",");
  if (first === undefined) {
    return [
      `etcdctl --endpoints=${endpoints} put key value`,
      `curl -H Content-Type:application/json -d '{"name":"worker-1"}' ${apiUrl}api/programs`,
      `npx --no ${labCommand("fault blackhole --link worker-1:etcd", facts)}`,
    ];
  }
  const lncli = ({ tlsCertPath, rpcAddress }: { tlsCertPath: string; rpcAddress: string }) =>
    `npx --no leaderlab lncli --network=regtest --lnddir=${dirname(tlsCertPath)} --rpcserver=${rpcAddress}`;
  return [
    `curl -sk https://${first.restAddress}/v1/state`,
    `etcdctl --endpoints=${endpoints} get --prefix ${electionPrefix}/`,
    ...(peer === undefined
      ? []
      : [
          `${lncli(first)} addinvoice 1000`,
          `${lncli(peer)} payinvoice --force PAYMENT_REQUEST`,
          `npx --no ${labCommand("mine 6", facts)}`,
        ]),
    `curl -X POST ${apiUrl}api/nodes/${first.name}/kill`,
  ];
}
