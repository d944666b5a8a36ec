import { type HeldLab, listenOn } from "@leaderlab/check-held-nodes";
import type { Probe } from "@leaderlab/check-model";
import type { RunSettings } from "../common/run-settings.ts";
import { execVariants, runExec } from "../real-shell/exec-probe.ts";
import { ExecSandbox } from "../real-shell/exec-sandbox.ts";
import { getRunTimeout } from "./truth-table.ts";

/** Reruns a command against a stub listener, and returns whether the command connected to it. */
export async function reachesNode(
  probe: Probe,
  lab: HeldLab,
  settings: RunSettings,
): Promise<boolean> {
  if (probe.action.kind !== "exec") return true;
  const { command } = probe.action;
  const shells = [settings.shells?.[0] ?? "dash"];
  const [variant = { spaces: 2 }] = execVariants(command, shells, settings.lncli !== undefined);
  const node = await lab.node("SERVER_ACTIVE");
  await using sandbox = await ExecSandbox.open(settings);
  let hasConnected = false;
  const { port, stop } = await listenOn(0, (socket) => {
    hasConnected = true;
    socket.destroy();
  });
  try {
    const target = { node, ports: { rest: port, rpc: port }, isLoop: probe.role === "waiter" };
    const limitMs = getRunTimeout(probe, settings);
    await runExec(sandbox, command, { ...target, variant, limitMs }, settings);
    return hasConnected;
  } finally {
    await stop();
  }
}
