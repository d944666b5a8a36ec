import type { LabCall, NetworkStatus } from "@leaderlab/cluster";
import type { Connections, NodeConnection } from "../../src/develop/connection.ts";
import { apiAddress, toSentence } from "../runs/live-lab.ts";

/** The lab gives up on an operation after 30 s, so this only ends requests to a lab that hangs. */
const timeoutMs = 45_000;
const refreshMs = 1000;

/** The lab rejected a request or did not respond. `reason` and `code` are set for a payment. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  reason: string | undefined;
  code: string | undefined;
}

/** Sends a request to the lab's API. The method defaults to POST if there is a body, or else GET. */
export async function request<Reply>(
  path: string,
  body?: object,
  method = body ? "POST" : "GET",
): Promise<Reply> {
  const headers = { "Content-Type": "application/json" };
  const init = { method, ...(body && { headers, body: JSON.stringify(body) }) };
  let response: Response;
  let reply: { readonly error?: string; readonly reason?: string; readonly code?: string | null };
  try {
    response = await fetch(`${apiAddress}${path}`, {
      ...init,
      signal: AbortSignal.timeout(timeoutMs),
    });
    reply = await response.json();
  } catch {
    throw new ApiError("The lab is not responding. Start it with leaderlab up.");
  }
  if (response.ok) return reply as Reply;
  const error = new ApiError(toSentence(reply.error ?? `the lab returned ${response.status}`));
  throw Object.assign(error, { reason: reply.reason, code: reply.code ?? undefined });
}

/** The state of the running lab, which the Develop view polls while it is visible. */
export class LabModel {
  connections: (Connections & { readonly unixMs: number }) | undefined;
  network: NetworkStatus | undefined;
  /** Returns the node that the app uses, whose invoices and payments are listed. Default: the first. */
  getAppNode: () => string | undefined = () => undefined;
  /** The latest calls and the latest failed ones, oldest first. */
  calls: readonly LabCall[] = [];
  /** Why the lab cannot be reached, or an empty string. */
  problem = "";
  /** Redraws the view. */
  readonly invalidate: () => void;
  #nextRefreshMs = 0;
  #latestRefresh = 0;

  constructor(invalidate: () => void) {
    this.invalidate = invalidate;
  }

  get peers(): readonly NodeConnection[] {
    return this.connections?.nodes.filter(({ kind }) => kind === "peer") ?? [];
  }

  /** The names that can pay and be paid: the peers, then `lnd` for the cluster. */
  get parties(): readonly string[] {
    const hasCluster = this.connections?.nodes.some(({ kind }) => kind === "node");
    return [...this.peers.map(({ name }) => name), ...(hasCluster ? ["lnd"] : [])];
  }

  /** Refreshes the state if it is due. Call this on every frame. */
  tick(): void {
    if (performance.now() >= this.#nextRefreshMs) void this.refresh();
  }

  async refresh(): Promise<void> {
    const refresh = ++this.#latestRefresh;
    this.#nextRefreshMs = Infinity;
    try {
      const state = await Promise.all([
        request<LabModel["connections"]>("connections"),
        this.#readNetwork(),
        request<readonly LabCall[]>("calls"),
        request<readonly LabCall[]>("calls?failed=true"),
      ]);
      if (refresh !== this.#latestRefresh) return;
      const [connections, network, latest, failed] = state;
      const calls = new Map([...failed, ...latest].map((call) => [call.id, call]));
      this.connections = connections;
      this.network = network;
      this.calls = [...calls.values()].sort((a, b) => a.id - b.id);
      this.problem = "";
    } catch (error) {
      if (refresh !== this.#latestRefresh) return;
      this.problem = (error as Error).message;
    }
    this.#nextRefreshMs = performance.now() + refreshMs;
    this.invalidate();
  }

  /** The name of the app's node in `network`. */
  get appNode(): string {
    const name = this.getAppNode();
    const nodes = this.network?.nodes ?? [];
    return (nodes.find((node) => node.name === name) ?? nodes[0])?.name ?? "lnd";
  }

  #readNetwork(): Promise<NetworkStatus> {
    const readDefault = () => request<NetworkStatus>("network");
    const peer = this.peers.find(({ name }) => name === this.getAppNode());
    if (peer === undefined) return readDefault();
    // The peer may have been removed since the last refresh.
    return request<NetworkStatus>(`network?node=${peer.name}`).catch(readDefault);
  }
}

/** The progress and result of what a card is doing. A card does one thing at a time. */
export class CardAction {
  isBusy = false;
  /** The confirmation of the last action, or an empty string. */
  message = "";
  error: ApiError | undefined;
  readonly #model: LabModel;

  constructor(model: LabModel) {
    this.#model = model;
  }

  /** Forgets the result of the last action. */
  clear(): void {
    this.message = "";
    this.error = undefined;
  }

  /** Runs `work`, which resolves with its confirmation, and then refreshes the view. */
  async run(work: () => Promise<string>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.clear();
    this.#model.invalidate();
    try {
      this.message = await work();
    } catch (error) {
      this.error = error as ApiError;
    }
    this.isBusy = false;
    await this.#model.refresh();
  }
}
