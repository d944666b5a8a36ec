import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import type { Cluster, Timeline } from "@leaderlab/cluster-core";
import { requirePosix } from "@leaderlab/files/system";
import { waitUntilGone } from "@leaderlab/processes";
import { RaceError } from "../model/race-error.ts";
import type { WorkMarkers } from "../model/work-lines.ts";
import type { Harness } from "../schedule/harness.ts";
import { RaceRecord } from "../schedule/race-record.ts";
import { measureLag } from "../verdict/lag.ts";
import { startBuiltInEtcd } from "./built-in-etcd.ts";
import { connectBackend } from "./connect-backend.ts";
import type { LockServer } from "./lock-server.ts";
import { ProgramCopy } from "./program-copy.ts";
import { checkProgram, type RacedProgram } from "./raced-program.ts";
import { startReportServer } from "./report-server.ts";

export interface LiveHarnessOptions {
  readonly etcdMembers: number;
  /** The `HOST:PORT` of the user's server. Default: an etcd in this process. */
  readonly backend?: string | undefined;
  readonly clock: Clock;
  /** The lines that are recorded as work events, if any. */
  readonly lines?: WorkMarkers | undefined;
  /** Called for each line that a copy prints. */
  readonly onLine?: ((copy: string, line: string) => void) | undefined;
}

/** The harness for real programs. It gives each copy its own link to the server. */
export interface LiveHarness extends Harness {
  /** The built-in etcd. Reading it throws a RaceError if the race has a backend. */
  readonly cluster: Cluster;
  readonly timeline: Timeline;
  readonly copies: readonly ProgramCopy[];
  readonly etcd: LockServer["etcd"];
  /** Adds a copy without starting it. */
  addCopy(program: RacedProgram): Promise<ProgramCopy>;
  /** Kills every copy, then closes the links and stops the built-in etcd. */
  close(): Promise<void>;
}

/** Starts etcd or connects to the backend, and starts the LAB_WORK server. If that fails, nothing is left running. */
export async function startLiveHarness(options: LiveHarnessOptions): Promise<LiveHarness> {
  requirePosix("a race");
  const { backend, clock, lines, onLine } = options;
  const server = await openServer(options);
  const record = new RaceRecord(clock);
  const reportServer = await startReportServer(record, server.readVersion).catch(async (error) => {
    await server.stop();
    throw error;
  });
  const copies: ProgramCopy[] = [];
  const stopMeasuring = measureLag(
    clock,
    (lateMs) => record.noteLag(lateMs),
    () => Math.max(0, ...copies.map((copy) => copy.takeCpuWaitMs())),
  );
  let copyCount = 0;
  let root: string | undefined;
  let isClosed = false;
  return {
    get cluster() {
      if (server.cluster !== undefined) return server.cluster;
      throw new RaceError("a race with a backend has no cluster. Use the link of a copy instead.");
    },
    timeline: server.timeline,
    backend,
    record,
    copies,
    etcd: server.etcd,
    async addCopy(program) {
      if (isClosed)
        throw new RaceError("the race has been stopped. Call startRace to start another.");
      checkProgram(program, backend);
      const name = `copy-${++copyCount}`;
      root ??= mkdtempSync(join(tmpdir(), "leaderlab-race-"));
      const folder = join(root, name);
      mkdirSync(folder);
      const copy = new ProgramCopy({
        name,
        program,
        server,
        record,
        clock,
        folder,
        lines,
        link: await server.openProgramLink(name),
        workUrl: reportServer.register(name),
        onLine: (line) => onLine?.(name, line),
      });
      copies.push(copy);
      return copy;
    },
    async close() {
      isClosed = true;
      stopMeasuring();
      await Promise.all(copies.map((copy) => copy.kill()));
      await reportServer.close();
      await server.stop();
      await waitUntilGone(
        copies.flatMap(({ orphans }) => orphans),
        clock,
      );
      if (root !== undefined) removeFolder(root);
    },
  };
}

async function openServer({
  backend,
  etcdMembers,
  clock,
}: LiveHarnessOptions): Promise<LockServer> {
  if (backend === undefined) return startBuiltInEtcd(etcdMembers);
  if (etcdMembers === 1) return connectBackend(backend, clock);
  throw new RaceError(
    "etcdMembers applies only to the built-in etcd. Leave it out, or the backend.",
  );
}

function removeFolder(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // A leftover temporary folder must not prevent the verdict from being reported.
  }
}
