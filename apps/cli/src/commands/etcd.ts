import { runEtcd as runEtcdProcess } from "@leaderlab/etcd-server";
import { ReadyFile } from "../files/ready-file.ts";
import { saveMemoryAtRest } from "../process/idle-memory.ts";
import { bySignal, type Ending, firstSignal, type Terminal } from "../terminal/terminal.ts";

/** `leaderlab etcd`: the etcd-compatible server alone, with etcd's flags, log lines and exit codes. */
export function runEtcd(argv: readonly string[], terminal: Terminal): Promise<Ending> {
  const { clock, random, env: variables } = terminal;
  const stopSaving = saveMemoryAtRest({ clock });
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
    // Writing the snapshot of a large store takes a while.
    untilSignal: () => firstSignal(terminal, { ending: bySignal, isPatient: true }),
  }).finally(stopSaving);
}
