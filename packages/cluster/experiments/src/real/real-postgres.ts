import { chmodSync, chownSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ignoreTimeout, withTimeout } from "@leaderlab/clock";
import { type ManagedPostgres, PostgresLinks } from "@leaderlab/cluster-core/runtime";
import { FaultError, type Undo } from "@leaderlab/cluster-faults";
import {
  type Environment,
  type LaunchOptions,
  type Program,
  startTimeoutMs,
  toFailure,
} from "@leaderlab/real-lnd/programs";
import { findFreePort } from "@leaderlab/rpc/ports";
import type { PostgresPrograms } from "./find-programs.ts";
import { loopback, type RealDeps } from "./real-deps.ts";

/** Postgres refuses to run as root, so root runs it as `nobody`. */
const nobody = { uid: 65_534, gid: 65_534 };

const toDsn = (port: number) => `postgres://lnd@${loopback}:${port}/postgres?sslmode=disable`;

/** A real Postgres server, with a link from each node. */
export class RealPostgres implements ManagedPostgres {
  readonly dsn: string;
  /** Holds the password, which keeps the machine's other users out and is on no command line. */
  readonly clientEnv: Environment;
  readonly links: PostgresLinks;
  readonly #deps: RealDeps;
  readonly #programs: PostgresPrograms;
  readonly #port: number;
  readonly #folder: string;
  readonly #account: Pick<LaunchOptions, "user" | "cwd">;
  #server: Program | undefined;
  #isExitExpected = false;

  private constructor(deps: RealDeps, programs: PostgresPrograms, port: number) {
    this.#deps = deps;
    this.links = new PostgresLinks(deps);
    this.#programs = programs;
    this.#port = port;
    this.dsn = toDsn(port);
    const password = Buffer.from(deps.random.nextBytes(16)).toString("hex");
    this.clientEnv = { PGPASSWORD: password };
    this.#folder = join(deps.folder, "postgres");
    const user = process.getuid?.() === 0 ? nobody : undefined;
    this.#account = { user, cwd: "/" };
    mkdirSync(this.#folder, { mode: 0o700 });
    const passwordFile = join(this.#folder, "password");
    writeFileSync(passwordFile, password, { mode: 0o600 });
    if (user === undefined) return;
    chmodSync(deps.folder, 0o711);
    for (const path of [passwordFile, this.#folder]) chownSync(path, user.uid, user.gid);
  }

  /** Creates a database and starts its server. Rejects with a RealRunError if either fails. */
  static async start(deps: RealDeps, programs: PostgresPrograms): Promise<RealPostgres> {
    const postgres = new RealPostgres(deps, programs, await findFreePort());
    await postgres.start();
    return postgres;
  }

  /** Returns the DSN that leads over a node's link. */
  async connect(node: string): Promise<string> {
    return toDsn(await this.links.relay(node, this.#port));
  }

  async start(): Promise<void> {
    const { launcher } = this.#deps;
    const data = join(this.#folder, "data");
    // The log is read in English.
    const options = { ...this.#account, env: { LC_ALL: "C", HOME: this.#folder } };
    if (!existsSync(data)) {
      const auth = ["--auth=password", `--pwfile=${join(this.#folder, "password")}`];
      const args = ["-D", data, "--username=lnd", "--encoding=UTF8", "--no-sync", ...auth];
      await launcher.run({ ...options, command: [this.#programs.initdb, ...args] });
    }
    // Nothing is created outside the data folder, and the data need not survive a power failure.
    const settings = [
      `listen_addresses=${loopback}`,
      `port=${this.#port}`,
      "unix_socket_directories=",
      "dynamic_shared_memory_type=mmap",
      "logging_collector=off",
      "fsync=off",
    ];
    let isReady = false;
    const server = await launcher.launch({
      ...options,
      log: "postgres",
      command: [...this.#programs.server, "-D", data, ...settings.flatMap((text) => ["-c", text])],
      // Unlike SIGKILL, this lets the server release its shared memory.
      closeSignal: "SIGQUIT",
      onLine: (line) => {
        isReady ||= line.includes("ready to accept connections");
      },
    });
    await launcher.awaitReady("Postgres", server, () => isReady);
    this.#server = server;
    this.#isExitExpected = false;
    void server.exited.then((code) => {
      if (!this.#isExitExpected)
        this.#deps.abort(toFailure(`Postgres exited on its own with code ${code}`, server));
    });
    await this.links.open();
  }

  kill(): Promise<void> {
    return this.#end("SIGKILL");
  }

  stop(): Promise<void> {
    return this.#end("SIGINT");
  }

  pause(): void {
    this.#server?.signal("SIGSTOP");
  }

  resume(): void {
    this.#server?.signal("SIGCONT");
  }

  async wipe(): Promise<void> {
    rmSync(join(this.#folder, "data"), { recursive: true, force: true });
  }

  /** Takes the lock in a psql session, which then idles until it is killed. */
  async lockTable(table: string): Promise<Undo> {
    const { launcher } = this.#deps;
    const statements = ["BEGIN", `LOCK TABLE "${table}"`, "\\! echo locked; exec sleep 86400"];
    const args = ["-Xq", "-v", "ON_ERROR_STOP=1", ...statements.flatMap((text) => ["-c", text])];
    const command = [this.#programs.psql ?? "psql", ...args, this.dsn];
    const session = await launcher.launch({ command, env: this.clientEnv });
    const unlock = async () => {
      session.signal("SIGKILL");
      await session.exited;
    };
    try {
      await launcher.awaitReady("psql", session, () => session.lines.includes("locked"));
      return unlock;
    } catch {
      await unlock();
      throw new FaultError(`${table} cannot be locked: ${session.lines[0] ?? "it is in use"}`);
    }
  }

  close(): Promise<void> {
    this.resume();
    return this.#end("SIGQUIT");
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    this.#isExitExpected = true;
    server.signal(signal);
    const code = await withTimeout(this.#deps.clock, startTimeoutMs, server.exited).catch(
      ignoreTimeout,
    );
    if (code === undefined) throw new FaultError(`Postgres did not exit after ${signal}`);
    this.#server = undefined;
    this.links.shut();
  }
}
