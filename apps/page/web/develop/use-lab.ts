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
import { request } from "../runs/lab-api.ts";
import { afterFrames } from "../ui/frames.ts";

const refreshMs = 1000;

interface LabReading {
  readonly connections: Connections & { readonly unixMs: number };
  readonly network: NetworkStatus;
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
  refresh(): Promise<void>;
}

export const LabContext = createContext<Lab | undefined>(undefined);

/** Returns the lab that the Develop view shows. */
export function useLab(): Lab {
  const lab = useContext(LabContext);
  if (lab === undefined) throw new Error("useLab needs a LabContext");
  return lab;
}

/** Polls the lab while the page is visible. `appName` defaults to the proxy, or else the leader. */
export function usePolledLab(appName: string): { lab: Lab | undefined; isOffline: boolean } {
  const [poll, setPoll] = useState<{ reading: LabReading | undefined; isOffline: boolean }>();
  const { reading, isOffline = false } = poll ?? {};
  const nodes = reading?.connections.nodes ?? [];
  const appConnection =
    nodes.find(({ name }) => name === appName) ??
    nodes.find(({ kind }) => kind === "proxy") ??
    nodes.find(({ isLeader }) => isLeader) ??
    nodes[0];
  const appPeer = appConnection?.kind === "peer" ? appConnection.name : undefined;
  const order = useRef({ sent: 0, shown: 0 });
  const refresh = useCallback(async () => {
    const number = ++order.current.sent;
    const next = await readLab(appPeer).catch(() => undefined);
    if (number < order.current.shown) return;
    order.current.shown = number;
    setPoll((last) => ({ reading: next ?? last?.reading, isOffline: next === undefined }));
  }, [appPeer]);
  useLayoutEffect(() => void refresh(), [refresh]);
  useEffect(() => poll && afterFrames(refreshMs, refresh), [poll, refresh]);

  if (reading === undefined) return { lab: undefined, isOffline };
  const view = viewNetwork(reading.network, { connections: nodes, appConnection, isOffline });
  const peers = nodes.filter(({ kind }) => kind === "peer");
  const cluster = reading.network.nodes.filter(({ isPeer }) => !isPeer);
  const parties = [...peers, ...cluster].map(({ name }) => name);
  const hasChain = reading.connections.height !== null;
  const appNode = view.nodes[0]?.name ?? "lnd";
  return {
    lab: { ...reading, view, isOffline, hasChain, appConnection, appNode, peers, parties, refresh },
    isOffline,
  };
}

/** Reads the lab, with the invoices and payments of `peer` or else of its first node. */
async function readLab(peer: string | undefined): Promise<LabReading> {
  const readDefault = () => request<NetworkStatus>("network");
  const [connections, network, latest, failed] = await Promise.all([
    request<LabReading["connections"]>("connections"),
    // The peer may have been removed since the last reading.
    peer ? request<NetworkStatus>(`network?node=${peer}`).catch(readDefault) : readDefault(),
    request<readonly LabCall[]>("calls"),
    request<readonly LabCall[]>("calls?failed=true"),
  ]);
  const calls = new Map([...failed, ...latest].map((call) => [call.id, call]));
  return {
    connections,
    network: withDisplayNames(network, connections),
    calls: [...calls.values()].sort((a, b) => a.id - b.id),
  };
}
