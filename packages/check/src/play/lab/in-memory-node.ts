import type { PortInMemory } from "@leaderlab/lncli";
import { stateTable } from "@leaderlab/lnd-timing";
import { answerInMemory, plainHttpRefusal } from "@leaderlab/rpc";
import type { HeldState } from "../../model/check-report.ts";
import { clientFiles } from "./client-files.ts";
import type { HeldPorts } from "./held-node.ts";
import { runPlayedLncli } from "./played-lncli.ts";
import { hostName, type PlayedMachine } from "./played-machine.ts";
import type {
  HttpReply,
  HttpRequest,
  LncliCallOptions,
  PlayedNode,
  ProgramEnd,
} from "./played-node.ts";

/** What clients find at an open port where lnd does not answer. */
const brokenPorts: { readonly [S in HeldState]?: "closed" | "silent" | "garbage" } = {
  "nothing-listening": "closed",
  hanging: "silent",
  "stopped-leader": "silent",
  garbage: "garbage",
};

/** The steps in which time passes for a node while a client waits, and for how long it does. */
const stepMs = 200;
const patienceMs = 30_000;

/** The port for other nodes, 9735 by default; undefined: none. */
function peerPortOf(flags: readonly string[]): number | undefined {
  if (flags.includes("--nolisten")) return undefined;
  const [given] = flags.flatMap((flag) => /^--listen=.*:(\d+)$/.exec(flag)?.[1] ?? []);
  return Number(given ?? 9735);
}

/** What a node in memory is made of. */
export interface InMemoryNodeParts {
  readonly machine: PlayedMachine;
  readonly files: Map<string, Uint8Array>;
  /** lnd's flags in the deployment. */
  readonly flags: readonly string[];
}

/** A node whose clients are in this process. */
export class InMemoryNode implements PlayedNode {
  readonly state: HeldState;
  readonly #parts: InMemoryNodeParts;

  constructor(state: HeldState, parts: InMemoryNodeParts) {
    this.state = state;
    this.#parts = parts;
  }

  get ports(): HeldPorts {
    const { rest, rpc } = this.#parts.machine.config;
    const portOf = ([place]: readonly object[]) =>
      place !== undefined && "port" in place ? Number(place.port) : 0;
    return { rest: portOf(rest.listeners), rpc: portOf(rpc.listeners) };
  }

  get files(): ReadonlyMap<string, Uint8Array> {
    return this.#parts.files;
  }

  async rest(request: HttpRequest): Promise<HttpReply> {
    const { clock, config, handleRest } = this.#parts.machine;
    const found = this.#portAt(request.port ?? this.ports.rest);
    if (found === "closed") return "refused";
    if (found !== "rest") return found === "silent" ? found : "garbage";
    if (request.isTls !== config.rest.isTls) {
      return request.isTls ? "garbage" : { ...plainHttpRefusal, headers: [] };
    }
    const response = answerInMemory(handleRest, request);
    const tookMs = await this.#finish(response.completed);
    response.close();
    if (!response.headersSent) return "silent";
    const { status, headers, body } = response;
    const date = ["Date", new Date(clock.unixNow()).toUTCString()] as const;
    return { status, headers: [...headers, date], body, tookMs };
  }

  connects(port: number): boolean {
    return this.#portAt(port) !== "closed";
  }

  lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramEnd> {
    const { machine, files, flags } = this.#parts;
    const { clock, config, router, certificate } = machine;
    return runPlayedLncli(argv, options, {
      clock,
      files: clientFiles({ files, config }, flags, options.readFile),
      node: {
        router,
        name: hostName,
        isTrustedBy: (pem) => pem.includes(Buffer.from(certificate)),
        portAt: (port) => this.#portAt(port),
      },
      finish: (work) => this.#finish(work),
    });
  }

  #portAt(port: number): PortInMemory {
    const { config, isListening, lndState } = this.#parts.machine;
    const isOneOf = (places: readonly object[]) =>
      places.some((place) => "port" in place && place.port === port);
    const isRpc = isOneOf(config.rpc.listeners);
    const isPeer =
      port === peerPortOf(this.#parts.flags) && stateTable[lndState].allows === "everything";
    if (!isListening || !(isRpc || isPeer || isOneOf(config.rest.listeners))) return "closed";
    return brokenPorts[this.state] ?? (isRpc ? "grpc" : isPeer ? "garbage" : "rest");
  }

  /**
   * Lets time pass for the node until the work is done, and then until its client has gone on; resolves with how long
   * the work took, which is infinite when it never ends.
   */
  async #finish(work: Promise<unknown>): Promise<number> {
    const { clock } = this.#parts.machine;
    const startMs = clock.now();
    let tookMs = Number.POSITIVE_INFINITY;
    const done = () => {
      tookMs = clock.now() - startMs;
    };
    work.then(done, done);
    await clock.advance(0);
    do await clock.advance(stepMs);
    while (tookMs > patienceMs && clock.now() - startMs < patienceMs);
    return tookMs;
  }
}
