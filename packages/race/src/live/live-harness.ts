import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { type Cluster, startCluster } from "@leaderlab/cluster";
import { RaceError } from "../model/race-error.ts";
import type { LineSign } from "../model/work-lines.ts";
import type { EtcdControl, Harness } from "../schedule/harness.ts";
import { RaceRecord } from "../schedule/race-record.ts";
import { measureLag } from "../verdict/lag.ts";
import { EtcdObserver } from "./etcd-observer.ts";
import { waitUntilGone } from "./process-tree.ts";
import { ProgramCopy, type RacedProgram } from "./program-copy.ts";
import { startReportServer } from "./report-server.ts";
import { retryWhilePortInUse } from "./retry-port.ts";

export interface LiveHarnessOptions {
  readonly etcdMembers: number;
  readonly clock: Clock;
  /** The lines that are recorded as work events, if any. */
  readonly lines?: LineSign | undefined;
  /** Called for each line that a copy prints. */
  readonly onLine?: ((copy: string, line: string) => void) | undefined;
}

/** The harness for real programs. It runs etcd in this process, and gives each copy its own link to etcd. */
export interface LiveHarness extends Harness {
  readonly cluster: Cluster;
  readonly copies: readonly ProgramCopy[];
  /** `hasKey` throws while etcd is down. */
  readonly etcd: EtcdControl & { hasKey(key: string): boolean };
  /** Adds a copy without starting it. */
  addCopy(program: RacedProgram): Promise<ProgramCopy>;
  /** Kills every copy, then stops etcd. */
  close(): Promise<void>;
}

/** Starts etcd and the LAB_WORK server. If that fails, nothing is left running. */
export async function startLiveHarness({
  etcdMembers,
  clock,
  lines,
  onLine,
}: LiveHarnessOptions): Promise<LiveHarness> {
  const observer = new EtcdObserver();
  const getEtcdVersion = () => observer.readVersion();
  const cluster = await startCluster({
    nodes: 0,
    etcdMembers,
    onEtcdCore: (core) => observer.attach(core),
  });
  const record = new RaceRecord(clock);
  const reportServer = await startReportServer(record, getEtcdVersion).catch(async (error) => {
    await cluster.stop();
    throw error;
  });
  const stopMeasuring = measureLag(clock, (lateMs) => record.noteLag(lateMs));
  const copies: ProgramCopy[] = [];
  let copyCount = 0;
  let root: string | undefined;
  let isClosed = false;
  return {
    cluster,
    record,
    copies,
    etcd: controlEtcd(cluster, observer, clock),
    async addCopy(program) {
      if (isClosed)
        throw new RaceError("the race has been stopped. Call startRace to start another.");
      const name = `copy-${++copyCount}`;
      root ??= mkdtempSync(join(tmpdir(), "leaderlab-race-"));
      const folder = join(root, name);
      mkdirSync(folder);
      const copy = new ProgramCopy({
        name,
        program,
        cluster,
        record,
        clock,
        folder,
        lines,
        getEtcdVersion,
        link: await cluster.openProgramLink(name),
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
      await cluster.stop();
      await waitUntilGone(
        copies.flatMap(({ orphans }) => orphans),
        clock,
      );
      try {
        if (root !== undefined) rmSync(root, { recursive: true, force: true });
      } catch {
        // A leftover temporary folder must not prevent the verdict from being reported.
      }
    },
  };
}

function controlEtcd({ etcd }: Cluster, observer: EtcdObserver, clock: Clock): LiveHarness["etcd"] {
  return {
    members: etcd.members.map((member) => ({
      name: member.name,
      kill: () => member.kill(),
      start: () => retryWhilePortInUse(() => member.start(), clock),
    })),
    get hasWrites() {
      return observer.readVersion().revision > 1;
    },
    listLeaseTtls() {
      try {
        return etcd.store.leases().map(({ grantedTtlSeconds }) => grantedTtlSeconds * 1000);
      } catch {
        // etcd is down or is electing a leader.
        return [];
      }
    },
    hasKey: (key) => etcd.store.list(key).some((found) => found.key === key),
    stop: () => etcd.stop(),
    start: () => retryWhilePortInUse(() => etcd.start(), clock),
  };
}
