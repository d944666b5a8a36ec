import { dirname, join } from "node:path";
import { type ClusterNode, type ClusterSnapshot, walletPassword } from "@leaderlab/cluster-core";
import type { NodeDetails } from "@leaderlab/lab-core";
import { defaultWebPort, loopback } from "@leaderlab/lab-core/options";
import { allowsDirectPayments, type LightningNetwork } from "@leaderlab/lnd-lightning";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { grantedTtlMs } from "@leaderlab/lnd-timing";
import { toGrpcHost } from "@leaderlab/rpc";
import { formatTable, program, quoteForShell } from "@leaderlab/text";
import type { Style } from "../terminal/style.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";

/** The data shown in the startup banner. */
export interface BannerInfo {
  readonly version: string;
  readonly readyInMs: number;
  readonly snapshot: ClusterSnapshot;
  /** Undefined with `--no-web`. */
  readonly webUrl: string | undefined;
  /** The URL that commands such as `leaderlab time` use to reach the cluster. */
  readonly apiUrl: string;
  /** The URL of bitcoind's JSON-RPC, if it is served. */
  readonly bitcoindUrl?: string | undefined;
  /** Nodes outside the cluster. */
  readonly peers: readonly Pick<ClusterNode, "name" | "rpcAddress" | "certPath" | "macaroonPath">[];
  /** The nodes, then the peers. */
  readonly nodes: readonly Pick<NodeDetails, "name" | "version" | "restUrl">[];
  readonly logsFolder: string;
  readonly envPath: string;
  readonly isDetached: boolean;
  readonly isVerbose: boolean;
  readonly lightning: LightningNetwork;
  /** Whether the lab has a channel, or opens one as soon as a node serves. */
  readonly hasChannels: boolean;
  readonly isEmbeddedEtcd: boolean;
  /** Names the real lnd that the nodes run. Undefined if they are simulated. */
  readonly realProgram?: string;
  readonly hasFence?: boolean;
  readonly hasWatchdog?: boolean;
  readonly hasHandover?: boolean;
  readonly hasSeed?: boolean;
  readonly electionPrefix: string;
  /** Whether keyboard shortcuts are available, which requires a TTY. */
  readonly hasKeys: boolean;
  /** The IP address that the nodes listen on. Default: loopback. */
  readonly listen?: string;
  /** The lab's folder as the user wrote it. Undefined without `--dir`. */
  readonly stored?: {
    readonly dir: string;
    readonly isNew: boolean;
    /** Whether commands find this folder without `--dir`. */
    readonly isProjectLab?: boolean;
  };
  /** The value of LEADERLAB_API, which may point to another lab. */
  readonly envApi?: string | undefined;
  /** Whether the working directory has a lab, which commands prefer while it runs. */
  readonly hasProjectLab?: boolean;
  readonly isLocked?: boolean;
}

/** Renders the startup banner: the page, what to try next, and the addresses. */
export function renderBanner(info: BannerInfo, style: Style, columns?: number): string {
  const { snapshot, webUrl, apiUrl, isVerbose } = info;
  const wrap = (text: string) => wrapColumns(text, columns);
  const format = ([title, location, text]: Row) =>
    wrap(
      `  ${style.good("➜")}  ${style.bold(title.padEnd(7))} ${style.accent(location)}${text ? `  ${style.dim(text)}` : ""}`,
    );
  const storage = info.stored === undefined ? "in memory, discarded on exit" : "in memory";
  const rows: readonly Row[] = [
    ...folderRows(info),
    ...snapshot.etcdEndpoints.map(
      (endpoint, index): Row => [
        snapshot.members[index]?.name ?? "etcd",
        endpoint,
        info.isEmbeddedEtcd ? storage : "external",
      ],
    ),
    ...chosenRows(info),
    ...(isVerbose || info.isDetached ? logRows(info) : []),
    ...(isVerbose ? detailRows(info) : []),
  ];
  const more = isVerbose || info.isDetached ? "" : " --verbose shows more addresses and events.";
  return [
    "",
    `  ${style.bold(style.good("leaderlab"))} ${info.version}  ready in ${style.bold(`${Math.round(info.readyInMs)} ms`)}`,
    "",
    format(webUrl === undefined ? ["API", `${apiUrl}api/`] : ["Web UI", webUrl]),
    "",
    `  ${style.bold("Try next")}`,
    ...(info.isLocked
      ? [`    echo ${walletPassword} | ${lncliCommand("lnd", info)} unlock --stdin`]
      : []),
    ...nextCommands(info).map((command) => `    ${command}`),
    "",
    ...rows.map(format),
    ...nodeTable(info, style, columns).map(wrap),
    "",
    wrap(`  ${style.dim(`${formatShortcutHint(info)}${describeStop(info)}${more}`)}`),
    "",
    "",
  ].join("\n");
}

/** A line of the banner. `location` is an address, a path or a value. */
type Row = readonly [title: string, location: string, text?: string];

function folderRows({ stored, envPath, snapshot, realProgram }: BannerInfo): Row[] {
  const [first, standby] = snapshot.nodes;
  const isPinned = standby !== undefined && snapshot.proxy === null;
  const remark = isPinned
    ? `connects your app to ${first?.name} only; with --proxy, it follows the leader`
    : `connection details for your app${stored === undefined ? "" : "; more in lab.json"}`;
  if (stored === undefined) return [["Env", envPath, remark]];
  const kept = stored.isNew ? "created; it survives restarts" : "reopened; --fresh starts over";
  const state = realProgram === undefined ? kept : "the nodes' data is discarded on exit";
  return [
    ["Lab", stored.dir, state],
    ["Env", join(stored.dir, ".env"), remark],
  ];
}

/** Lists what the flags, or a stored lab's settings, have changed from the defaults. */
function chosenRows(info: BannerInfo): Row[] {
  const { snapshot, nodes, peers, listen = loopback, isVerbose } = info;
  const { postgres, proxy, time } = snapshot;
  const rows: Row[] = [];
  if (info.realProgram !== undefined) rows.push(["lnd", info.realProgram, "on regtest, with btcd"]);
  else if (isVerbose || nodes.some(({ version }) => version !== latestRelease.version))
    rows.push(...versionRows(info));
  const certificates = info.hasSeed
    ? "with --seed, the certificates include host.docker.internal, and an address only if you name it"
    : "the nodes' certificates include it, and host.docker.internal";
  if (listen !== loopback) rows.push(["Listen", listen, certificates]);
  if (snapshot.postgresStatus === "external") rows.push(["State", postgres ?? "", "external"]);
  else if (postgres !== null && info.stored)
    rows.push(["State", "Postgres", "simulated, with its data in the lab's folder"]);
  else if (postgres !== null)
    rows.push(["State", postgres, "the nodes' state, in memory, discarded on exit"]);
  if (info.isLocked) rows.push(["Wallet", "locked", "each new leader waits for the password"]);
  if (info.hasFence)
    rows.push(["Fence", "on", "the database serves only the node that opened it last"]);
  if (info.hasWatchdog)
    rows.push([
      "Guard",
      info.hasHandover ? "watchdog with handover" : "watchdog",
      "kills a node that has lost its election key, or is about to",
    ]);
  if (proxy !== null) {
    const restUrl = `${nodes[0]?.restUrl.split(":")[0]}://${proxy.restAddress}`;
    rows.push([
      "Proxy",
      restUrl,
      `gRPC ${toGrpcHost(proxy.grpcAddress ?? "")}; routes to the leader`,
    ]);
    rows.push(["", `http://${proxy.adminAddress}`, "/leader /ready /live /metrics, gRPC health"]);
  }
  if ((isVerbose && info.realProgram === undefined) || time.speed !== 1) rows.push(timeRow(info));
  if (isVerbose || peers.length > 0) rows.push(...paymentRows(info));
  return rows;
}

function logRows({ nodes, stored, logsFolder }: BannerInfo): Row[] {
  if (nodes.length === 0) return [];
  return [["Logs", stored ? join(stored.dir, "logs") : logsFolder, "one file per node"]];
}

/** Lists what only `--verbose` shows. */
function detailRows(info: BannerInfo): Row[] {
  const { webUrl, bitcoindUrl } = info;
  const rows: Row[] = [];
  if (webUrl !== undefined)
    rows.push(["Learn", `${webUrl}learn/`, "lessons that run in your browser"]);
  if (bitcoindUrl !== undefined)
    rows.push([
      "Chain",
      bitcoindUrl,
      `bitcoind's JSON-RPC: ${labCommand("bitcoin-cli", info)} help`,
    ]);
  return [...rows, ...ttlRows(info.snapshot)];
}

function versionRows({ nodes }: BannerInfo): Row[] {
  const [first] = nodes;
  if (first === undefined) return [];
  const others = nodes.filter(({ version }) => version !== first.version);
  const exceptions = others.map(({ name, version }) => `${name} runs ${version}; `).join("");
  return [["lnd", first.version, `${exceptions}--lnd-version selects another`]];
}

function describeStop(info: BannerInfo): string {
  if (!info.isDetached) return "Ctrl-C stops everything.";
  return `It runs in the background. \`${labCommand("status", info)}\` shows it, and \`${labCommand("down", info)}\` stops it.`;
}

/** Says how payments work in a lab that has no channel yet. */
function paymentRows(info: BannerInfo): Row[] {
  const { lightning, snapshot, peers } = info;
  if (info.hasChannels || snapshot.nodes.length + peers.length === 0) return [];
  const [mode, text] = allowsDirectPayments(lightning)
    ? ["directly", "unlike in lnd, any amount arrives until a channel opens"]
    : [
        "over channels",
        `there is none yet: use \`${labCommand("open-channel", info)}\`, or pass --direct-payments`,
      ];
  return [["Pay", mode, text]];
}

function ttlRows({ nodes, sessionTtlSeconds, etcdEndpoints }: ClusterSnapshot): Row[] {
  if (nodes.length === 0 || etcdEndpoints.length === 0) return [];
  const grantedSeconds = grantedTtlMs({ ttlSeconds: sessionTtlSeconds }) / 1000;
  const remark =
    grantedSeconds > sessionTtlSeconds
      ? `etcd's minimum; lnd asks for ${sessionTtlSeconds} s`
      : "lnd's default: 90 s";
  const text = `longest wait for a dead leader's lease (${remark})`;
  return [["TTL", `${grantedSeconds} s`, text]];
}

function formatShortcutHint({ hasKeys, webUrl, snapshot }: BannerInfo): string {
  if (!hasKeys) return "";
  const kill = snapshot.etcdEndpoints.length === 0 ? "" : "k kills the leader, ";
  return `${webUrl === undefined ? "" : "o opens the web UI, "}${kill}h shows help; `;
}

/** Formats a command for this lab, with `--dir` or `--api` where needed. */
export function labCommand(
  text: string,
  info: Pick<BannerInfo, "apiUrl" | "stored" | "envApi" | "hasProjectLab">,
): string {
  const { apiUrl, stored, envApi, hasProjectLab } = info;
  const isOnDefaultPort = new URL(apiUrl).port === `${defaultWebPort}`;
  const isFound = stored ? stored.isProjectLab : envApi || (isOnDefaultPort && !hasProjectLab);
  if (isFound && (!envApi || envApi === apiUrl)) return `${program} ${text}`;
  return `${program} ${text} ${stored ? `--dir ${quoteForShell(stored.dir)}` : `--api ${apiUrl}`}`;
}

/** Always names the node, because lncli would otherwise prefer a real one in ~/.lnd. */
function lncliCommand(node: string, info: BannerInfo): string {
  return labCommand(`lncli --node ${node}`, info);
}

function timeRow(info: BannerInfo): Row {
  const { snapshot, isEmbeddedEtcd } = info;
  const { speed } = snapshot.time;
  const hint = isEmbeddedEtcd
    ? labCommand(speed === 0 ? "time resume" : "time pause", info)
    : "fixed: an external etcd runs in real time";
  const text = speed === 0 ? "stopped" : speed === 1 ? "real" : `${speed} × real time`;
  return ["Time", text, hint];
}

function nodeTable(info: BannerInfo, style: Style, columns = Infinity): string[] {
  const {
    snapshot: { nodes },
    peers,
    stored,
  } = info;
  const all = [...nodes.map((node) => ({ ...node, certPath: node.tlsCertPath })), ...peers];
  const [first] = all;
  if (first === undefined)
    return [`  No nodes: this ${stored ? "bitcoind" : "etcd"} is for your own programs.`];
  const rows = all.map((node, index) => [
    node.name,
    info.nodes[index]?.restUrl ?? "",
    toGrpcHost(node.rpcAddress),
    dirname(node.certPath),
  ]);
  const head = ["node", "REST", "gRPC", "tls.cert, tls.key"];
  const [heading = "", ...body] = formatTable(head, rows, columns - 2).map((row) => `  ${row}`);
  const table = [style.dim(heading), ...body];
  if (stored !== undefined || nodes.length === 0 || !info.isVerbose) return table;
  const macaroons = dirname(first.macaroonPath).slice(dirname(first.certPath).length + 1);
  return [
    ...table,
    `  ${style.dim(`A node that has led has macaroons in its subfolder ${macaroons}.`)}`,
    ...(peers.length === 0
      ? []
      : [
          style.dim(
            `  ${peers.map(({ name }) => name).join(", ")}: outside the cluster, on the same chain.`,
          ),
        ]),
  ];
}

function nextCommands(info: BannerInfo): string[] {
  const { snapshot, apiUrl, peers, electionPrefix } = info;
  if (info.stored !== undefined) return storedLabCommands(info);
  const [first] = snapshot.nodes;
  const [peer] = peers;
  const endpoints = snapshot.etcdEndpoints.join(",");
  if (first === undefined && peer !== undefined) {
    return [labCommand("mine 6", info), labCommand(`fund ${peer.name} 1btc`, info)];
  }
  if (first === undefined) {
    return [
      `etcdctl --endpoints=${endpoints} put key value`,
      `curl -H Content-Type:application/json -d '{"name":"worker-1"}' ${apiUrl}api/programs`,
      labCommand("fault partition --link worker-1:etcd", info),
    ];
  }
  return [
    ...(peer === undefined ? [] : paymentCommands(peer.name, "lnd", info)),
    `${labCommand(`kill ${first.name}`, info)}    # and watch ${info.webUrl ? "the web UI" : "the events below"}`,
    ...(info.isVerbose
      ? [
          `curl -sk ${info.nodes[0]?.restUrl}/v1/state`,
          `etcdctl --endpoints=${endpoints} get --prefix ${electionPrefix}/`,
        ]
      : []),
  ];
}

function storedLabCommands(info: BannerInfo): string[] {
  if (info.nodes.length === 0)
    return ["mine 6", "add-peer alice"].map((text) => labCommand(text, info));
  const payer = info.peers[info.snapshot.nodes.length === 0 ? 1 : 0];
  const payee = info.snapshot.nodes.length === 0 ? info.peers[0]?.name : "lnd";
  return [...paymentCommands(payer?.name, payee ?? "lnd", info), labCommand("mine 6", info)];
}

/** Returns the commands with which `payer` pays an invoice, over a new channel if it needs one. */
function paymentCommands(payer: string | undefined, payee: string, info: BannerInfo): string[] {
  const invoice = `${lncliCommand(payee, info)} addinvoice 1000`;
  if (payer === undefined) return [invoice];
  const canPay = info.hasChannels || allowsDirectPayments(info.lightning);
  return [
    ...(canPay
      ? []
      : [`fund ${payer} 1btc`, `open-channel ${payer} ${payee} 1000000`].map((text) =>
          labCommand(text, info),
        )),
    invoice,
    labCommand("pay PAYMENT_REQUEST", info),
  ];
}
