import { once } from "node:events";
import { mkdirSync, readdirSync } from "node:fs";
import { connect, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { TestProcess } from "../harness/child-process.ts";
import { Etcdctl } from "../harness/etcdctl.ts";
import { parts } from "../harness/required-part.ts";

/** The faults that can be injected into a member. A member that is `cut off` still answers its clients. */
export const memberFaults = ["down", "stopped", "cut off", "disk hung"] as const;
export type MemberFault = (typeof memberFaults)[number];

/**
 * A member of a real etcd cluster. Its peer URL is a Unix socket with a relative path, so each
 * member can have its own relay to each other member, in its working directory.
 */
export class EtcdMember implements AsyncDisposable {
  readonly name: string;
  readonly url: string;
  readonly etcdctl: Etcdctl;
  readonly #folder: string;
  readonly #disposed = new AbortController();
  readonly #relays: Server[] = [];
  readonly #sockets = new Set<Socket>();
  #members: readonly EtcdMember[] = [];
  #program: string = parts.etcd.program;
  #flags: readonly string[] = [];
  #process: TestProcess | undefined;
  #tracer: TestProcess | undefined;
  #fault: MemberFault | undefined;

  constructor(name: string, port: number, folder: string) {
    this.name = name;
    this.url = `http://127.0.0.1:${port}`;
    this.etcdctl = new Etcdctl({ endpoint: this.url, signal: this.#disposed.signal });
    this.#folder = join(folder, name);
    mkdirSync(this.#folder);
  }

  get isHealthy(): boolean {
    return this.#fault === undefined;
  }

  get peerUrl(): string {
    return `unix://${this.name}:1`;
  }

  /** Starts the member for the first time, with `flags` after its own. `members` includes it. */
  async join(members: readonly EtcdMember[], flags: readonly string[] = []): Promise<void> {
    this.#members = [...members];
    this.#flags = flags;
    for (const peer of members) {
      if (peer === this) continue;
      // A link is set up by whichever of its two members joins first.
      if (peer.#members.includes(this)) continue;
      await this.#startRelay(peer);
      await peer.#startRelay(this);
    }
    this.#start();
  }

  /** Returns whether the member believes that it is etcd's leader. */
  async isLeader(): Promise<boolean> {
    const { stdout } = await this.etcdctl.run(["endpoint", "status", "--write-out=json"]);
    const status = JSON.parse(stdout || "[]")[0]?.Status;
    return status !== undefined && status.leader === status.header.member_id;
  }

  /** Starts a fault. A hung disk blocks the member's next write to its log. */
  async inject(fault: MemberFault): Promise<void> {
    const pid = this.#process?.pid;
    if (pid === undefined) throw new Error(`${this.name} has not been started.`);
    this.#fault = fault;
    if (fault === "down") await this.#process?.kill("SIGKILL");
    if (fault === "stopped") process.kill(pid, "SIGSTOP");
    if (fault !== "disk hung") return;
    const wal = join(this.#folder, "data", "member", "wal");
    const files = readdirSync(wal).filter((file) => file.endsWith(".wal"));
    this.#tracer = new TestProcess([
      parts.strace.program,
      ...["-f", "-o", "/dev/null", "-p", `${pid}`],
      ...files.flatMap((file) => ["-P", join(wal, file)]),
      ...["-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=1800s"],
    ]);
    await this.#tracer.line(/attached/);
  }

  /** Wakes a member that is `stopped`. */
  resume(): void {
    if (this.#process !== undefined) process.kill(this.#process.pid, "SIGCONT");
    this.#fault = undefined;
  }

  /** Ends any fault by restarting the member, without waiting for it to catch up. */
  async restart(): Promise<void> {
    await this.#kill();
    this.#fault = undefined;
    this.#start();
  }

  /** Stops the member gracefully, and starts `program` on its data, without waiting for it. */
  async upgrade(program: string): Promise<void> {
    await this.#process?.kill("SIGTERM");
    this.#program = program;
    await this.restart();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#disposed.abort();
    await this.#kill();
    for (const relay of this.#relays) relay.close();
  }

  async #kill(): Promise<void> {
    await Promise.all([this.#process?.kill("SIGKILL"), this.#tracer?.kill("SIGKILL")]);
    for (const socket of this.#sockets) socket.destroy();
  }

  #start(): void {
    const cluster = this.#members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
    const { peerUrl } = this;
    this.#process = new TestProcess(
      [
        this.#program,
        ...[`--name=${this.name}`, "--data-dir=data", `--initial-cluster=${cluster}`],
        ...[`--listen-client-urls=${this.url}`, `--advertise-client-urls=${this.url}`],
        ...[`--listen-peer-urls=${peerUrl}`, `--initial-advertise-peer-urls=${peerUrl}`],
        ...this.#flags,
      ],
      { name: this.name, cwd: this.#folder },
    );
  }

  /** Relays this member's connections to `peer`, and drops their data while either is cut off. */
  async #startRelay(peer: EtcdMember): Promise<void> {
    const forward = (source: Socket, sink: Socket) => {
      for (const sockets of [this.#sockets, peer.#sockets]) {
        sockets.add(source);
        source.on("close", () => sockets.delete(source));
      }
      source.on("data", (data) => {
        if (this.#fault !== "cut off" && peer.#fault !== "cut off") sink.write(data);
      });
      source.on("error", () => {}).on("close", () => sink.destroy());
    };
    const relay = createServer((client) => {
      const server = connect(join(peer.#folder, `${peer.name}:1`));
      forward(client, server);
      forward(server, client);
    });
    this.#relays.push(relay);
    await once(relay.listen(join(this.#folder, `${peer.name}:1`)), "listening");
  }
}
