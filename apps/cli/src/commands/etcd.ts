import { runEtcd as runEtcdProcess } from "@leaderlab/etcd-server";
import { ReadyFile } from "../files/ready-file.ts";
import { trimMemoryWhenIdle } from "../process/idle-memory.ts";
import { type ExitStatus, exitBySignal, firstSignal, type Terminal } from "../terminal/terminal.ts";

/**
 * Runs `leaderlab etcd`: a standalone etcd-compatible server with etcd's flags, logs and exit
 * codes.
 */
export function runEtcd(argv: readonly string[], terminal: Terminal): Promise<ExitStatus> {
  const { clock, random, env: variables } = terminal;
  const stopTrimming = trimMemoryWhenIdle({ clock });
  return runEtcdProcess(argv, {
    variables,
    clock,
    random,
    out: (text) => terminal.out(text),
    err: (text) => terminal.err(text),
    openReadyFile(path) {
      const file = new ReadyFile(path);
      terminal.onExit(() => file.remove());
      return file;
    },
    startControlled: async (etcd) => {
      const { startControlledEtcd } = await import("../etcd/start-controlled-etcd.ts");
      return startControlledEtcd(etcd, terminal);
    },
    // Saving a large store's snapshot can take longer than the usual shutdown timeout.
    untilSignal: () => firstSignal(terminal, { exitStatus: exitBySignal, disableTimeout: true }),
  }).finally(stopTrimming);
}
