import type { HeldState } from "@leaderlab/check-model";
import type { PortInMemory } from "@leaderlab/lncli";
import { stateTable } from "@leaderlab/lnd-timing";
import { answerInMemory, plainHttpRefusal } from "@leaderlab/rpc";
import { clientFiles } from "./client-files.ts";
import type { HeldPorts } from "./held-node.ts";
import { runLncliInMemory } from "./in-memory-lncli.ts";
import { hostName, type SimulatedHost } from "./simulated-host.ts";
import type {
  HttpReply,
  HttpRequest,
  LncliCallOptions,
  ProgramResult,
  SimulatedNode,
} from "./simulated-node.ts";

/** What clients find on lnd's ports in the states where lnd does not answer. */
const brokenPorts: { readonly [S in HeldState]?: "closed" | "silent" | "garbage" } = {
  "nothing-listening": "closed",
  hanging: "silent",
  "stopped-leader": "silent",
  garbage: "garbage",
};

/** While a client waits, the node's clock advances in these steps, up to `maxWaitMs`. */
const stepMs = 200;
const maxWaitMs = 30_000;

/** Returns the peer-to-peer port, 9735 by default, or undefined with `--nolisten`. */
function getPeerPort(flags: readonly string[]): number | undefined {
  if (flags.includes("--nolisten")) return undefined;
  const [listenPort] = flags.flatMap((flag) => /^--listen=.*:(\d+)$/.exec(flag)?.[1] ?? []);
  return Number(listenPort ?? 9735);
}

export interface InMemoryNodeOptions {
  readonly host: SimulatedHost;
  readonly files: Map<string, Uint8Array>;
  readonly flags: readonly string[];
}

/** A node that clients in this process call directly, without sockets. */
export class InMemoryNode implements SimulatedNode {
  readonly state: HeldState;
  readonly #options: InMemoryNodeOptions;

  constructor(state: HeldState, options: InMemoryNodeOptions) {
    this.state = state;
    this.#options = options;
  }

  get ports(): HeldPorts {
    const { rest, rpc } = this.#options.host.config;
    const firstPort = ([listener]: readonly object[]) =>
      listener !== undefined && "port" in listener ? Number(listener.port) : 0;
    return { rest: firstPort(rest.listeners), rpc: firstPort(rpc.listeners) };
  }

  get files(): ReadonlyMap<string, Uint8Array> {
    return this.#options.files;
  }

  async rest(request: HttpRequest): Promise<HttpReply> {
    const { clock, config, handleRest } = this.#options.host;
    const portKind = this.#getPortKind(request.port ?? this.ports.rest);
    if (portKind === "closed") return "refused";
    if (portKind !== "rest") return portKind === "silent" ? portKind : "garbage";
    if (request.isTls !== config.rest.isTls) {
      return request.isTls ? "garbage" : { ...plainHttpRefusal, headers: [] };
    }
    const response = answerInMemory(handleRest, request);
    const tookMs = await this.#runToCompletion(response.completed);
    response.close();
    if (!response.headersSent) return "silent";
    const { status, headers, body } = response;
    const date = ["Date", new Date(clock.unixNow()).toUTCString()] as const;
    return { status, headers: [...headers, date], body, tookMs };
  }

  connects(port: number): boolean {
    return this.#getPortKind(port) !== "closed";
  }

  lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramResult> {
    const { host, files, flags } = this.#options;
    const { clock, config, router, certificate } = host;
    return runLncliInMemory(argv, options, {
      clock,
      files: clientFiles({ files, config }, flags, options.readFile),
      node: {
        router,
        name: hostName,
        isTrustedBy: (pem) => pem.includes(Buffer.from(certificate)),
        portAt: (port) => this.#getPortKind(port),
      },
      finish: (work) => this.#runToCompletion(work),
    });
  }

  #getPortKind(port: number): PortInMemory {
    const { config, isListening, lndState } = this.#options.host;
    const includesPort = (addresses: readonly object[]) =>
      addresses.some((listener) => "port" in listener && listener.port === port);
    const isRpc = includesPort(config.rpc.listeners);
    const isPeer =
      port === getPeerPort(this.#options.flags) && stateTable[lndState].allows === "everything";
    if (!isListening || !(isRpc || isPeer || includesPort(config.rest.listeners))) return "closed";
    // The peer protocol is garbage to an HTTP or gRPC client.
    return brokenPorts[this.state] ?? (isRpc ? "grpc" : isPeer ? "garbage" : "rest");
  }

  /**
   * Advances the node's clock until the work is done and its client has continued. Resolves with
   * the virtual time that the work took, or Infinity if it never finishes.
   */
  async #runToCompletion(work: Promise<unknown>): Promise<number> {
    const { clock } = this.#options.host;
    const startMs = clock.now();
    let tookMs = Number.POSITIVE_INFINITY;
    const done = () => {
      tookMs = clock.now() - startMs;
    };
    work.then(done, done);
    await clock.advance(0);
    do await clock.advance(stepMs);
    while (tookMs > maxWaitMs && clock.now() - startMs < maxWaitMs);
    return tookMs;
  }
}
