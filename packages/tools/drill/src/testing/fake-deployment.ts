import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { electionOptions, type LndState } from "@leaderlab/lnd-timing";
import { CallError, type Endpoint } from "../endpoints/endpoint.ts";
import type { Command, Deployment, DrillOptions, DrillReport } from "../model.ts";
import { runDrill } from "../run-drill.ts";

const timeoutMs = 60_000;
const ttlMs = 10_000;
const takeoverMs = 4000;
const soundTimings = electionOptions({
  ttlSeconds: ttlMs / 1000,
  leaderCheck: { intervalMs: 3000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 },
});

/** A node whose fields a test changes to plant a defect. */
export class FakeNode {
  state: LndState | "down" | "frozen" = "WAITING_TO_START";
  /** The state in which a takeover ends. */
  finalState: FakeNode["state"] = "SERVER_ACTIVE";
  killCount = 0;
  reachesEtcd = true;
  certificate = "shared";
  publicKey = "key";
  network = "regtest";
  version = "0.22.0-beta commit=v0.22.0-beta";
  config: Record<string, string> | undefined = { "db.backend": "etcd" };
  invoices = [{ add_index: 1, r_hash: Buffer.from("first"), state: "SETTLED" }];
  /** The indexes of the payments that have succeeded. */
  payments: number[] = [];
  acceptsMacaroon = true;
  /** Whether each channel is active, by its channel point. */
  channels: Record<string, boolean> = {};
  encryptsTlsKey = false;
  /** Whether a new connection to its own address hangs. */
  dropsConnection = () => false;
  /** Runs before each authenticated call, which it can delay or fail. */
  onRead: (() => unknown) | undefined;
  /** The streams through the proxy, and those to its own address. */
  readonly streams: (() => void)[] = [];
  readonly directStreams: (() => void)[] = [];
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** An election queue, a supervisor and a proxy on a virtual clock. */
export class FakeDeployment {
  readonly clock = createVirtualClock();
  readonly abortController = new AbortController();
  readonly nodes: FakeNode[];
  /** The commands that have run, such as `stop lnd-1`. */
  readonly commands: string[] = [];
  restarts = true;
  /** How long after a stop the next node is elected. */
  electionMs = ttlMs;
  /** The methods that the macaroon does not permit. */
  denied: string[] = [];
  trusted = ["shared"];
  route = (_protocol: string) => this.nodes.find(({ state }) => state === "SERVER_ACTIVE");
  stop: ((node: FakeNode) => unknown) | undefined = (node) => this.kill(node);
  restore: ((node: FakeNode) => void) | undefined;
  readFence: Deployment["readFence"];
  /** The leader, and then the standbys. */
  #queue: FakeNode[];

  constructor(count = 2) {
    this.nodes = Array.from({ length: count }, (_, index) => new FakeNode(`lnd-${index + 1}`));
    this.#queue = [...this.nodes];
    this.node(1).state = "SERVER_ACTIVE";
  }

  node(number: number): FakeNode {
    return this.nodes[number - 1] as FakeNode;
  }

  kill(node: FakeNode): void {
    this.freeze(node);
    node.state = "down";
    node.killCount += 1;
    this.endStreams(node);
    for (const end of node.directStreams.splice(0)) end();
    if (this.restarts) this.clock.setTimer(1000, () => this.start(node));
  }

  freeze(node: FakeNode): void {
    const wasLeader = this.#queue[0] === node;
    node.state = "frozen";
    this.#queue = this.#queue.filter((other) => other !== node && other.reachesEtcd);
    if (wasLeader)
      this.clock.setTimer(this.electionMs, () => this.#queue[0] && this.elect(this.#queue[0]));
  }

  endStreams(node: FakeNode): void {
    for (const end of node.streams.splice(0)) end();
  }

  start(node: FakeNode): void {
    node.state = "WAITING_TO_START";
    this.#queue.push(node);
  }

  elect(node: FakeNode): void {
    if (node.state !== "WAITING_TO_START") return;
    node.state = "LOCKED";
    this.clock.setTimer(takeoverMs, () => {
      if (node.state === "LOCKED") node.state = node.finalState;
    });
  }

  async drill(options: Partial<DrillOptions> = {}, nodes = this.nodes): Promise<DrillReport> {
    const { clock } = this;
    const deployment = {
      clients: (["REST", "gRPC"] as const).map((protocol) =>
        this.#createEndpoint(protocol, "lnd", () => this.route(protocol)),
      ),
      nodes: nodes.map((node) => ({
        name: node.name,
        grpc: this.#createEndpoint("gRPC", node.name, () => node),
        rest: undefined,
      })),
      stop: this.stop && this.#toCommand("stop", this.stop),
      restore: this.restore && this.#toCommand("restore", this.restore),
      readFence: this.readFence,
    };
    const { signal } = this.abortController;
    const hooks = { onFinding() {}, onProgress() {} };
    const random = createSeededRandom(1);
    let isDone = false;
    const report = runDrill(deployment, { clock, random, timeoutMs, signal, ...hooks, ...options });
    const finish = () => {
      isDone = true;
    };
    report.then(finish, finish);
    while (!isDone) await clock.advance(1000);
    return report;
  }

  #toCommand(name: string, run: (node: FakeNode) => unknown): Command {
    return async (leader) => {
      this.commands.push(`${name} ${leader}`);
      const failure = await run(this.nodes.find((node) => node.name === leader) as FakeNode);
      return typeof failure === "string" ? failure : undefined;
    };
  }

  #createEndpoint(
    protocol: Endpoint["protocol"],
    host: string,
    find: () => FakeNode | undefined,
  ): Endpoint {
    const connect = async (signal: AbortSignal) => {
      const node = find();
      if (host === node?.name && node.dropsConnection()) await this.clock.sleep(timeoutMs, signal);
      do await this.clock.sleep(node?.state === "frozen" ? 500 : 1, signal);
      while (node?.state === "frozen");
      if (node === undefined || node.state === "down") throw new Error("ECONNREFUSED");
      return node;
    };
    return {
      protocol,
      host,
      address: `${host}:1`,
      getState: async (signal) => {
        const { state, certificate, encryptsTlsKey } = await connect(signal);
        const isTemporary = encryptsTlsKey && state !== "SERVER_ACTIVE";
        const fingerprint = isTemporary ? "temporary" : certificate;
        const verify = () => (this.trusted.includes(fingerprint) ? undefined : "not trusted");
        return { state: state as LndState, certificate: { fingerprint, isTemporary, verify } };
      },
      async openStream(signal) {
        const node = await connect(signal);
        const streams = host === node.name ? node.directStreams : node.streams;
        return { ended: new Promise((resolve) => streams.push(resolve)) };
      },
      read: async (method, request, signal, ready) => {
        const node = await connect(signal);
        const { killCount } = node;
        if (ready !== undefined) await ready.then(() => connect(signal));
        if (node.killCount !== killCount) throw new Error("ECONNRESET");
        await node.onRead?.();
        const { name, publicKey, network, version, config, invoices } = node;
        if (!node.acceptsMacaroon) throw new CallError("verification failed: signature mismatch");
        if (this.denied.includes(method)) throw new CallError("permission denied");
        if (method === "GetDebugInfo" && config === undefined)
          throw new CallError("unknown method");
        const { reversed, index_offset = 0, max_payments } = request as Record<string, number>;
        const above = node.payments.filter((index) => index > index_offset);
        const page = reversed ? above.slice(-Number(max_payments)) : above.slice(0, max_payments);
        const payments = page.map((index) => ({ payment_index: index, payment_hash: `${index}` }));
        const channels = Object.entries(node.channels);
        return {
          identity_pubkey: publicKey,
          chains: [{ network }],
          version,
          num_active_channels: channels.filter(([, active]) => active).length,
          num_inactive_channels: channels.filter(([, active]) => !active).length,
          channels: channels.map(([channel_point, active]) => ({ channel_point, active })),
          config: { "cluster.id": name, ...soundTimings, ...config },
          invoices,
          payments,
        } as never;
      },
    };
  }
}
