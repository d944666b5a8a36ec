import { isShuttingDown, type KeyState, viewMembers } from "@leaderlab/cluster-core/state";
import { type MemberLink, viewMemberLinks } from "../../view/member-links.ts";
import {
  describeOthers,
  type NodeView,
  selectVisibleNodes,
  viewNodes,
} from "../../view/node-view.ts";
import { viewChannelAndPeer, viewChannelCopy } from "./channel-parts.ts";
import { type RequestPart, viewClients, viewRequest } from "./client-parts.ts";
import { type DatabaseBox, viewDatabase, viewWrite } from "./database-parts.ts";
import {
  type DrawingInput,
  formatLeft,
  hasElection,
  type Part,
  type ServiceBox,
} from "./drawing-input.ts";
import { type KeyPart, viewEtcd, viewKeys, viewMemberParts } from "./etcd-parts.ts";
import { type LinkView, viewLink } from "./link-parts.ts";
import { type NodeBox, viewBox, viewLeaderCheck, viewSession, viewWallet } from "./node-parts.ts";
import { viewRecordAndPayee } from "./payment-parts.ts";
import { type ProbePart, viewProbe } from "./probe-parts.ts";
import { viewWatchdog } from "./watchdog-parts.ts";

/** One node with its link and its keys. */
export interface NodeRow {
  /** Whether the lesson never names the node. A short window then reduces it to one line. */
  readonly isMinor: boolean;
  /** Undefined if the node gets no traffic. */
  readonly request: RequestPart | undefined;
  readonly probe: ProbePart | undefined;
  readonly box: NodeBox;
  /** The node's watchdog, if the cluster has one. */
  readonly watchdog: Part | undefined;
  readonly wallet: Part | undefined;
  readonly channelCopy: Part | undefined;
  readonly session: Part | undefined;
  readonly leaderCheck: Part | undefined;
  /** Undefined if etcd is not drawn. */
  readonly link: LinkView | undefined;
  readonly write: Part | undefined;
  /** Whether it serves without a key, and has not yet tried a late write. */
  readonly canWriteLate: boolean;
  /** The member at the end of the link. Undefined for a single-member etcd. */
  readonly member: Part | undefined;
  /** Empty without an election, and if the lesson names no key or lease. */
  readonly keys: readonly KeyPart[];
}

/** The drawing of a cluster at one time. */
export interface LndDrawing {
  readonly isWhole: boolean;
  /** Whether the drawing animates a live lab's keep-alives and requests. */
  readonly isLive: boolean;
  readonly nodesTitle: string;
  readonly linksTitle: string;
  readonly clients: ServiceBox | undefined;
  readonly rows: readonly NodeRow[];
  /** Summarizes the nodes without a row. */
  readonly others: string | undefined;
  /** Undefined if neither keys nor members are drawn. */
  readonly etcd: Part | undefined;
  /** The members that no row links to. */
  readonly otherMembers: readonly Part[];
  /** The details behind the keys. Undefined in a lesson. */
  readonly election:
    | { readonly queue: readonly KeyState[]; readonly ttlSeconds: number }
    | undefined;
  readonly memberLinks: readonly MemberLink[];
  readonly database: DatabaseBox | undefined;
  /** The peer that the nodes pay in a lesson, preceded by its channel if the lesson draws that. */
  readonly peers: readonly ServiceBox[];
}

const minRows = 3;

/** Describes everything that the drawing shows. */
export function viewDrawing(input: DrawingInput): LndDrawing {
  const { state, mechanism, labels, shown } = input;
  const views = viewNodes(state);
  const visible = chooseRows(views, input);
  const hasDetails = shown.has("details");
  const members = viewMemberParts(input);
  const hasKeys = shown.has("key") && (!hasDetails || hasElection(input));
  const etcd = hasKeys || members.length > 0 ? viewEtcd(input) : undefined;
  const [contents, ...peers] = viewLessonData(input);
  const database = shown.has("database") ? { ...viewDatabase(input), ...contents } : undefined;
  const rows = state.nodes.flatMap((node, index) => {
    const view = views[index];
    if (view === undefined || !visible.has(view)) return [];
    const participant = mechanism?.participants.find(({ name }) => name === node.name);
    const facts = { node, view, participant };
    return {
      isMinor: !hasDetails && !shown.has(view.name),
      request: viewRequest(node.name, input),
      probe: viewProbe(node, input),
      box: viewBox(facts, input),
      watchdog: viewWatchdog(facts, input),
      wallet: viewWallet(facts, input),
      channelCopy: viewChannelCopy(node.name, input),
      session: viewSession(facts, input),
      leaderCheck: viewLeaderCheck(facts, input),
      link: etcd && viewLink(facts, input),
      canWriteLate: view.appearance === "keyless" && !node.lateWrite && !isShuttingDown(node),
      write: database && viewWrite(node, input),
      member: members.find(({ shows }) => shows === node.member),
      keys: hasKeys ? viewKeys(facts, input) : [],
    };
  });
  const others = views.filter((view) => !visible.has(view));
  return {
    isWhole: hasDetails,
    isLive: input.live !== undefined,
    nodesTitle:
      labels?.nodes ?? (views.length === 1 ? "your node" : "lnd nodes sharing one wallet"),
    linksTitle: describeLinks(input),
    clients: viewClients(input),
    rows,
    others: others.length === 0 ? undefined : describeOthers(others),
    etcd,
    otherMembers: members.filter((member) => !rows.some((row) => row.member === member)),
    election: hasDetails
      ? { queue: state.queue, ttlSeconds: input.leases.ttlMs / 1000 }
      : undefined,
    memberLinks: shown.has("raft") ? viewMemberLinks(state, viewMembers(state)) : [],
    database,
    peers,
  };
}

/** Returns the heading of the links to etcd. In Live, it is omitted if etcd's members leave no room. */
function describeLinks(input: DrawingInput): string {
  const { live, state, shown, mechanism } = input;
  if (live) return hasElection(input) && state.members.length === 0 ? "keep-alives" : "";
  const everyMs = shown.has("keepAlive") ? mechanism?.keepAliveEveryMs : undefined;
  return everyMs === undefined ? "" : `keep-alives, due every ${formatLeft(everyMs)}`;
}

/** Returns the contents of the database that a lesson is about, followed by what is behind it. */
function viewLessonData(input: DrawingInput): readonly ServiceBox[] {
  if (input.shown.has("channel")) return viewChannelAndPeer(input);
  return input.shown.has("app") ? viewRecordAndPayee(input) : [];
}

/** Chooses the nodes that the lesson names, and then the most important of the others. */
function chooseRows(views: readonly NodeView[], input: DrawingInput): ReadonlySet<NodeView> {
  const named = views.filter(({ name }) => input.shown.has(name));
  const candidates = new Set([...named, ...selectVisibleNodes(views, ...(input.pinned ?? []))]);
  if (input.shown.has("details")) return candidates;
  return new Set([...candidates].slice(0, Math.max(minRows, named.length)));
}

/** Describes the drawing in sentences, for screen readers. */
export function describeDrawing(drawing: LndDrawing): readonly string[] {
  const { clients, rows, others, etcd, otherMembers, database, peers } = drawing;
  const label = (name: string, part?: Part) => part?.text && `${name}: ${part.text}`;
  const describeBox = (box: ServiceBox) => [
    label(box.title, box),
    box.subtitle,
    ...(box.entries ?? []),
  ];
  const describeKey = ({ place, states, text, lease }: KeyPart) => {
    if (place === undefined) return [text, lease.text].filter(Boolean).join(", ");
    return `${states.includes("stale") ? "Stale key" : "Key"}: number ${place} in line, lease: ${lease.text}`;
  };
  return [
    clients ? describeBox(clients) : [],
    ...rows.map(({ box, session, leaderCheck, link, member, keys, probe, request, ...row }) => [
      label(box.shows, box),
      box.note,
      label("Watchdog", row.watchdog),
      row.wallet?.text,
      row.channelCopy?.text,
      label("Probe", probe),
      label("Requests", request),
      label("Session", session),
      leaderCheck?.text,
      label("Link to etcd", link),
      label("Keep-alives", link?.keepAlives),
      link?.backoff?.text,
      link?.watch && `${box.shows} ${link.watch.text}`,
      member && label(`Its member, ${member.shows}`, member),
      label("Database", row.write),
      ...keys.map(describeKey),
    ]),
    [others],
    [etcd?.text, ...otherMembers.map((member) => label(member.shows, member))],
    database ? describeBox(database) : [],
    ...peers.map(describeBox),
  ]
    .map((phrases) => phrases.filter(Boolean).join(". "))
    .filter((sentence) => sentence !== "")
    .map((sentence) => `${sentence}.`);
}
