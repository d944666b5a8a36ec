import type { LabCall, NetworkStatus } from "@leaderlab/lnd-sim";
import { createContext } from "preact";
import {
  useCallback,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "preact/hooks";
import type { Connections, NodeConnection } from "../../src/develop/connection.ts";
import { withDisplayNames } from "../../src/develop/display-names.ts";
import { type NetworkView, viewNetwork } from "../../src/develop/network-view.ts";
import { type ApiError, request } from "../runs/lab-api.ts";
import { type LiveSnapshot, summarizeConditions } from "../runs/live-lab.ts";
import { afterFrames } from "../ui/frames.ts";

const refreshMs = 1000;

interface LabReading {
  readonly connections: Connections & { readonly unixMs: number };
  readonly network: NetworkStatus;
  readonly snapshot: LiveSnapshot;
  /** Changes with anything that can be the cause of a refusal. */
  readonly conditions: string;
  /** The latest calls and the latest failed ones, oldest first. */
  readonly calls: readonly LabCall[];
}

/** The running lab, as it was when it last responded. */
export interface Lab extends LabReading {
  readonly view: NetworkView;
  readonly isOffline: boolean;
  /** Without a chain, there are no channels and no funds. */
  readonly hasChain: boolean;
  /** The process or proxy that the app uses. Undefined in a lab without nodes. */
  readonly appConnection: NodeConnection | undefined;
  /** The name of the app's node in `network`. */
  readonly appNode: string;
  readonly peers: readonly NodeConnection[];
  /** The names of the possible payers and payees: the peers, then the cluster. */
  readonly parties: readonly string[];
  /** Reads the lab again, and resolves with its latest `conditions`. */
  refresh(): Promise<string | undefined>;
}

export const LabContext = createContext<Lab | undefined>(undefined);

/** Returns the lab that the Develop view shows. */
export function useLab(): Lab {
  const lab = useContext(LabContext);
  if (lab === undefined) throw new Error("useLab needs a LabContext");
  return lab;
}

/** The last reading, and why the latest attempt brought none, if it did not. */
interface Poll {
  readonly reading?: LabReading | undefined;
  readonly failure?: ApiError | undefined;
}

/** Polls the lab while the page is visible. `appName` defaults to the address in the lab's `.env`. */
export function usePolledLab(appName: string) {
  const [poll, setPoll] = useState<Poll>();
  const { reading, failure } = poll ?? {};
  const isOffline = failure !== undefined;
  const nodes = reading?.connections.nodes ?? [];
  // The proxy comes first, and then the first node.
  const appConnection = nodes.find(({ name }) => name === appName) ?? nodes[0];
  const appPeer = appConnection?.kind === "peer" ? appConnection.name : undefined;
  const order = useRef({ sent: 0, shown: 0, reading });
  const refresh = useCallback(async () => {
    const number = ++order.current.sent;
    const next: Poll = await readLab(appPeer).then(
      (reading) => ({ reading }),
      (failure: ApiError) => ({ failure }),
    );
    if (number > order.current.shown) {
      order.current.shown = number;
      order.current.reading = next.reading ?? order.current.reading;
      setPoll({ ...next, reading: order.current.reading });
    }
    return order.current.reading?.conditions;
  }, [appPeer]);
  useLayoutEffect(() => void refresh(), [refresh]);
  useEffect(() => poll && afterFrames(refreshMs, refresh), [poll, refresh]);

  if (reading === undefined) return { lab: undefined, failure };
  const view = viewNetwork(reading.network, { connections: nodes, appConnection, isOffline });
  const peers = nodes.filter(({ kind }) => kind === "peer");
  const cluster = reading.network.nodes.filter(({ isPeer }) => !isPeer);
  const parties = [...peers, ...cluster].map(({ name }) => name);
  const hasChain = reading.connections.height !== null;
  const appNode = view.nodes[0]?.name ?? "lnd";
  const lab: Lab = {
    ...reading,
    view,
    isOffline,
    hasChain,
    appConnection,
    appNode,
    peers,
    parties,
    refresh,
  };
  return { lab, failure };
}

/** Reads the lab, with the invoices and payments of `peer` or else of its first node. */
async function readLab(peer: string | undefined): Promise<LabReading> {
  const readDefault = () => request<NetworkStatus>("network");
  const [connections, network, snapshot, latest, failed] = await Promise.all([
    request<LabReading["connections"]>("connections"),
    // The peer may have been removed since the last reading.
    peer ? request<NetworkStatus>(`network?node=${peer}`).catch(readDefault) : readDefault(),
    request<LiveSnapshot>("snapshot"),
    request<readonly LabCall[]>("calls?messages=false"),
    request<readonly LabCall[]>("calls?failed=true&messages=false"),
  ]);
  const calls = new Map([...failed, ...latest].map((call) => [call.id, call]));
  const conditions = [
    summarizeConditions(snapshot),
    ...connections.nodes.map((node) => [node.lacksBitcoind, node.lacksPostgres]),
    ...network.channels.map(({ status, isActive }) => [status, isActive]),
  ];
  return {
    connections,
    snapshot,
    conditions: conditions.join(),
    network: withDisplayNames(network, connections),
    calls: [...calls.values()].sort((a, b) => a.id - b.id),
  };
}
