import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { TestProcess } from "../../harness/child-process.ts";
import { freePort } from "../../harness/free-port.ts";
import type { HeldLink } from "./held-link.ts";
import type { MemberSettings, SpareMember } from "./member-cluster.ts";
import { PeerRelay } from "./peer-relay.ts";

export interface RealMemberOptions {
  /** The path of the etcd binary. */
  readonly program: string;
  readonly number: number;
  /** The folder for the member's data. */
  readonly folder: string;
  readonly clock: Clock;
  /** Finds the link to the member at the other end of a connection. */
  readonly linkOf: (to: number, remotePort: number) => HeldLink | undefined;
  readonly signal: AbortSignal;
  readonly settings: MemberSettings;
}

/** A real etcd process behind a relay that can partition it from other members. */
export class RealMember implements SpareMember, AsyncDisposable {
  readonly number: number;
  readonly name: string;
  readonly endpoint: string;
  readonly metricsUrl: string;
  readonly peerUrl: string;
  readonly #options: RealMemberOptions;
  readonly #relay: PeerRelay;
  readonly #memberPort: number;
  #process: TestProcess | undefined;
  /** The value of `--initial-cluster`. */
  #cluster = "";
  #clusterState: "new" | "existing" = "new";

  private constructor(
    options: RealMemberOptions,
    ports: readonly [number, number, number, number],
  ) {
    const [client, metrics, peer, memberPort] = ports;
    const { number, linkOf } = options;
    this.#options = options;
    this.number = number;
    this.name = `etcd-${number}`;
    this.endpoint = `http://127.0.0.1:${client}`;
    this.metricsUrl = `http://127.0.0.1:${metrics}`;
    this.peerUrl = `http://127.0.0.1:${peer}`;
    this.#memberPort = memberPort;
    this.#relay = new PeerRelay({
      port: peer,
      memberPort,
      linkOf: (remotePort) => linkOf(number, remotePort),
    });
  }

  /** Allocates the member's ports without starting it. */
  static async plan(options: RealMemberOptions): Promise<RealMember> {
    const ports = [await freePort(), await freePort(), await freePort(), await freePort()] as const;
    return new RealMember(options, ports);
  }

  /** The process ID, or undefined before the first start. */
  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /** Sets the initial cluster. Call this before the first start. */
  join(members: readonly SpareMember[], state: "new" | "existing"): void {
    this.#cluster = members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
    this.#clusterState = state;
  }

  get log(): string {
    return this.#process?.output ?? "";
  }

  async wipe(): Promise<void> {
    await this.kill();
    rmSync(join(this.#options.folder, this.name), { recursive: true, force: true });
  }

  async start(initialClusterState = this.#clusterState): Promise<void> {
    this.#clusterState = initialClusterState;
    await this.#relay.open();
    const { program, folder, signal } = this.#options;
    const started = new TestProcess([program, ...this.#flags()], {
      name: this.name,
      cwd: folder,
      signal,
    });
    this.#process = started;
    void started.ended.then(() => this.#relay.close());
    await started.line(/now serving peer\/client\/metrics/);
  }

  async kill(): Promise<void> {
    await this.#process?.kill("SIGKILL");
  }

  async stop(): Promise<void> {
    await this.#running.kill("SIGTERM");
  }

  async ended(): Promise<void> {
    const { code, signal } = await this.#running.ended;
    if (code !== 0) throw new Error(`${this.name} ended with ${code ?? signal}`);
  }

  pause(): void {
    process.kill(this.#running.pid, "SIGSTOP");
  }

  resume(): void {
    process.kill(this.#running.pid, "SIGCONT");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    this.#relay.close();
  }

  get #running(): TestProcess {
    if (this.#process === undefined) throw new Error(`${this.name} was not started`);
    return this.#process;
  }

  #flags(): string[] {
    const {
      quotaBytes = 0,
      heartbeatIntervalMs = 100,
      electionTimeoutMs = 1000,
    } = this.#options.settings;
    return [
      `--name=${this.name}`,
      `--data-dir=${this.name}`,
      `--listen-client-urls=${this.endpoint}`,
      `--advertise-client-urls=${this.endpoint}`,
      `--listen-metrics-urls=${this.metricsUrl}`,
      `--listen-peer-urls=http://127.0.0.1:${this.#memberPort}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      `--initial-cluster=${this.#cluster}`,
      `--initial-cluster-state=${this.#clusterState}`,
      `--quota-backend-bytes=${quotaBytes}`,
      `--heartbeat-interval=${heartbeatIntervalMs}`,
      `--election-timeout=${electionTimeoutMs}`,
      "--unsafe-no-fsync",
    ];
  }
}
