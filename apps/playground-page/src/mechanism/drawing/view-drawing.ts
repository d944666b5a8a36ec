import {
  describeOthers,
  type NodeView,
  selectVisibleNodes,
  servesWithoutElection,
  viewNodes,
} from "../../view/node-view.ts";
import {
  type RouteView,
  type ServiceBox,
  viewClients,
  viewDatabase,
  viewRoute,
} from "./client-parts.ts";
import { type DrawingInput, formatLeft, type Part } from "./drawing-input.ts";
import { type KeyPart, viewEtcd, viewKeys, viewMemberParts } from "./etcd-parts.ts";
import { type LinkView, showsKeepAlives, viewLink } from "./link-parts.ts";
import { type NodeBox, viewBox, viewLeaderCheck, viewSession, viewWallet } from "./node-parts.ts";

/** One node with its link and its keys. */
export interface NodeRow extends RouteView {
  readonly box: NodeBox;
  readonly wallet: Part | undefined;
  readonly session: Part | undefined;
  readonly leaderCheck: Part | undefined;
  readonly link: LinkView;
  /** The member at the end of the link. Undefined for a single-member etcd. */
  readonly member: Part | undefined;
  /** Empty without an election. */
  readonly keys: readonly KeyPart[];
}

/** The drawing of a lesson with lnd nodes at one time. */
export interface LndDrawing {
  readonly nodesTitle: string;
  readonly linksTitle: string;
  readonly clients: ServiceBox | undefined;
  readonly rows: readonly NodeRow[];
  /** Summarizes the nodes without a row. */
  readonly others: string | undefined;
  /** Undefined without an election. */
  readonly etcd: Part | undefined;
  /** The members that no row links to. */
  readonly otherMembers: readonly Part[];
  readonly database: ServiceBox | undefined;
}

const minRows = 3;

/** Describes everything that the drawing shows. */
export function viewDrawing(input: DrawingInput): LndDrawing {
  const { state, mechanism, labels } = input;
  const views = viewNodes(state);
  const shown = chooseRows(views, input.parts);
  const members = viewMemberParts(input);
  const hasElection = !state.nodes.some(servesWithoutElection);
  const rows = state.nodes.flatMap((node, index) => {
    const view = views[index];
    if (view === undefined || !shown.has(view)) return [];
    const participant = mechanism?.participants.find(({ name }) => name === node.name);
    const facts = { node, view, participant };
    return {
      ...viewRoute(node.name, input),
      box: viewBox(facts, input),
      wallet: viewWallet(facts, input),
      session: viewSession(facts, input),
      leaderCheck: viewLeaderCheck(facts, input),
      link: viewLink(facts, input),
      member: members.find(({ shows }) => shows === node.member),
      keys: hasElection ? viewKeys(facts, input) : [],
    };
  });
  const others = views.filter((view) => !shown.has(view));
  const everyMs = showsKeepAlives(input) ? mechanism?.keepAliveEveryMs : undefined;
  return {
    nodesTitle: labels?.nodes ?? (views.length === 1 ? "lnd" : "lnd nodes sharing one wallet"),
    linksTitle: everyMs === undefined ? "" : `keep-alives, due every ${formatLeft(everyMs)}`,
    clients: viewClients(input),
    rows,
    others: others.length === 0 ? undefined : describeOthers(others),
    etcd: hasElection ? viewEtcd(input) : undefined,
    otherMembers: members.filter((member) => !rows.some((row) => row.member === member)),
    database: viewDatabase(input),
  };
}

/** Chooses the nodes that the lesson names, and then the most important of the others. */
function chooseRows(views: readonly NodeView[], parts: readonly string[]): ReadonlySet<NodeView> {
  const named = views.filter(({ name }) => parts.some((part) => part.split(".")[0] === name));
  const candidates = new Set([...named, ...selectVisibleNodes(views, undefined)]);
  return new Set([...candidates].slice(0, Math.max(minRows, named.length)));
}

/** Describes the drawing in sentences, for screen readers. */
export function describeDrawing(drawing: LndDrawing): readonly string[] {
  const { clients, rows, others, etcd, otherMembers, database } = drawing;
  const label = (name: string, part?: Part) => part?.text && `${name}: ${part.text}`;
  const describeKey = ({ place, states, text, lease }: KeyPart) => {
    if (place === undefined) return [text, lease.text].filter(Boolean).join(", ");
    return `${states.includes("stale") ? "Stale key" : "Key"}: number ${place} in line, lease: ${lease.text}`;
  };
  return [
    [clients && label(clients.title, clients)],
    ...rows.map(({ box, wallet, session, leaderCheck, link, member, keys, probe, request }) => [
      label(box.shows, box),
      box.note,
      wallet?.text,
      probe?.text,
      label(request?.states.includes("payment") ? "Payment" : "Requests", request),
      label("Session", session),
      leaderCheck?.text,
      label("Link to etcd", link),
      label("Keep-alives", link.keepAlives),
      link.backoff?.text,
      link.watch && `${box.shows} ${link.watch.text}`,
      member && label(`Its member, ${member.shows}`, member),
      ...keys.map(describeKey),
    ]),
    [others],
    [etcd?.text, ...otherMembers.map((member) => label(member.shows, member))],
    [database && label(database.title, database)],
  ]
    .map((phrases) => phrases.filter(Boolean).join(". "))
    .filter((sentence) => sentence !== "")
    .map((sentence) => `${sentence}.`);
}
