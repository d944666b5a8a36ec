import { rmSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import type { EtcdEndpoint } from "@leaderlab/cluster-core";
import { etcdLimits, type ManagedMember } from "@leaderlab/cluster-core/runtime";
import { FaultError } from "@leaderlab/cluster-faults";
import * as etcd from "@leaderlab/proto/etcd";
import { type Program, toFailure } from "@leaderlab/real-lnd/programs";
import { type MemberCall, MemberClient } from "./member-client.ts";
import { type Peer, type PeerLinks, toPeerUrl } from "./peer-links.ts";
import { loopback, type RealDeps, type ServerHooks } from "./real-deps.ts";

export interface RealMemberOptions extends Peer, ServerHooks {
  readonly clientPort: number;
  readonly peerLinks: PeerLinks;
  /** The scenario's etcd flags. */
  readonly flags: readonly string[];
  /** All members, including this one. */
  readonly members: readonly RealMember[];
  readonly onChange: (member: RealMember) => void;
}

/** How long a member may take to exit after SIGTERM, or to hand over its leadership. */
const actionTimeoutMs = 60_000;
const roleLine = /\b([0-9a-f]+) became (?:follower|pre-candidate|candidate|leader) at term (\d+)/;
const leaderLine =
  /raft\.node: \w+ (?:elected leader (\w+)|changed leader from \w+ to (\w+)|lost leader \w+) at term (\d+)/;

/** One etcd process. Its view of the leader is read from raft's log lines. */
export class RealMember implements ManagedMember {
  readonly name: string;
  readonly endpoint: EtcdEndpoint;
  isRunning = false;
  isPaused = false;
  term = 0;
  /** Whether the member has no data, because it is new or has been wiped. */
  isBlank = true;
  readonly #deps: RealDeps;
  readonly #options: RealMemberOptions;
  #program: Program | undefined;
  /** Resolves when the exit has been recorded. */
  #ended: Promise<void> | undefined;
  #unfollow = () => {};
  #isExitExpected = false;
  /** Raft's IDs, in hexadecimal. */
  #id: string | undefined;
  #leaderId: string | undefined;

  constructor(deps: RealDeps, options: RealMemberOptions) {
    this.#deps = deps;
    this.#options = options;
    this.name = options.name;
    const address = `${loopback}:${options.clientPort}`;
    this.endpoint = { address, isTls: false, insecureSkipVerify: false };
  }

  get leader(): string | null {
    if (this.#leaderId === undefined) return null;
    return this.#options.members.find((member) => member.#id === this.#leaderId)?.name ?? null;
  }

  /** Resolves when the member accepts connections, which it does even without a quorum. */
  async start(): Promise<void> {
    if (this.isRunning) return;
    const { launcher, monitor, programs } = this.#deps;
    const { folder, members, clientPort, onStart, onChange } = this.#options;
    const program = await launcher.launch({
      log: this.name,
      command: [...programs.etcd, ...this.#flags()],
      cwd: members.length > 1 ? folder : undefined,
      onLine: (line) => this.#readLine(line),
    });
    this.#program = program;
    this.#ended = program.exited.then((code) => {
      // The timeline has an event for a member that exits on its own, but none for a whole etcd.
      if (this.isRunning && !this.#isExitExpected && members.length === 1)
        this.#deps.abort(toFailure(`etcd exited on its own with code ${code}`, program));
      this.#markStopped();
    });
    this.isBlank = false;
    await this.#options.peerLinks.listen(this.name);
    await launcher.awaitReady(this.name, program, () => acceptsConnections(clientPort));
    this.isRunning = true;
    this.#isExitExpected = false;
    this.#unfollow = monitor.follow(this.endpoint.address);
    onChange(this);
    await onStart(this.endpoint.address);
  }

  /** Waits until the member serves linearizable reads. */
  async awaitQuorum(): Promise<void> {
    if (this.#program === undefined) return;
    const request = { key: Buffer.from("health") };
    await this.#deps.launcher.awaitReady(this.name, this.#program, () =>
      this.#call(1000, (rpc) => rpc.unary(etcd.kv.methods.Range, request)).then(
        (response) => response !== undefined,
        () => false,
      ),
    );
  }

  async kill(): Promise<void> {
    this.#program?.signal("SIGKILL");
    this.#markStopped();
    await this.#ended;
  }

  async stop(): Promise<void> {
    if (!this.isRunning || this.#ended === undefined) return;
    // etcd waits for open streams, so the lab's own watch would prolong the shutdown.
    this.#unfollow();
    this.#options.onStop(this.endpoint.address);
    this.#isExitExpected = true;
    this.#program?.signal("SIGTERM");
    this.resume();
    await withTimeout(this.#deps.clock, actionTimeoutMs, this.#ended).catch(ignoreTimeout);
    if (this.isRunning) throw new FaultError(`${this.name} did not exit after SIGTERM; kill it`);
  }

  async wipe(): Promise<void> {
    await this.kill();
    rmSync(join(this.#options.folder, "data"), { recursive: true, force: true });
    this.isBlank = true;
    if (this.#options.members.every(({ isBlank }) => isBlank)) this.#deps.monitor.forgetRevision();
  }

  pause(): void {
    this.#setPaused(true);
  }

  resume(): void {
    this.#setPaused(false);
  }

  async moveLeader(): Promise<void> {
    const { clock } = this.#deps;
    const findLeader = () =>
      this.#options.members.find((member) => member.leader === member.name && !member.isPaused);
    if (this.isRunning) await poll(clock, findLeader, { timeoutMs: actionTimeoutMs });
    const leader = findLeader();
    if (!this.isRunning || leader === undefined)
      throw new FaultError(`${this.name} cannot become the leader: it is down, or has no quorum`);
    if (leader === this) return;
    const request = { targetID: BigInt(`0x${this.#id}`).toString() };
    const response = await leader.#call(actionTimeoutMs, (rpc, settings) =>
      rpc.unary(etcd.maintenance.methods.MoveLeader, request, settings),
    );
    if (response === undefined) throw new FaultError(`${this.name} did not become the leader`);
  }

  async #call<T>(timeoutMs: number, send: MemberCall<T>): Promise<T | undefined> {
    const client = new MemberClient(this.endpoint.address);
    return withTimeout(this.#deps.clock, timeoutMs, client.call(send))
      .catch(ignoreTimeout)
      .finally(() => client.close());
  }

  #flags(): readonly string[] {
    const { name, folder, peerPort, members, flags } = this.#options;
    const clientUrl = `http://${this.endpoint.address}`;
    const listenUrl = `http://${loopback}:${peerPort}`;
    const advertise = (member: string) => (members.length > 1 ? toPeerUrl(member) : listenUrl);
    return [
      `--name=${name}`,
      `--data-dir=${join(folder, "data")}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--listen-peer-urls=${listenUrl}`,
      `--initial-advertise-peer-urls=${advertise(name)}`,
      `--initial-cluster=${members.map((member) => `${member.name}=${advertise(member.name)}`)}`,
      `--max-txn-ops=${etcdLimits.maxTxnOps}`,
      `--max-request-bytes=${etcdLimits.maxRequestBytes}`,
      ...flags,
    ];
  }

  #readLine(line: string): void {
    this.#id ??= roleLine.exec(line)?.[1];
    const match = leaderLine.exec(line);
    if (match === null) return;
    this.#leaderId = match[1] ?? match[2];
    this.term = Number(match[3]);
    if (this.isRunning) this.#options.onChange(this);
  }

  #setPaused(isPaused: boolean): void {
    if (!this.isRunning || this.isPaused === isPaused) return;
    this.isPaused = isPaused;
    this.#program?.signal(isPaused ? "SIGSTOP" : "SIGCONT");
    this.#options.onChange(this);
  }

  #markStopped(): void {
    this.#leaderId = undefined;
    this.#options.peerLinks.shut(this.name);
    if (!this.isRunning) return;
    this.isRunning = false;
    this.isPaused = false;
    this.#unfollow();
    this.#options.onStop(this.endpoint.address);
    this.#options.onChange(this);
  }
}

function acceptsConnections(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, loopback, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}
