import { type HeldLab, startHeldLab } from "@leaderlab/check-held-nodes";
import { ListenError } from "@leaderlab/lnd-node";
import { CommandError } from "@leaderlab/options";
import { wrapText } from "@leaderlab/text";
import { type ExitStatus, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { describeNode, type NamedHeldNode, renderNodeTable } from "./describe-node.ts";
import { startLabControl } from "./lab-control.ts";
import type { ServeLabOptions } from "./serve-lab-options.ts";

/** Holds nodes in the requested states until the process receives a signal. */
export async function serveNodes(
  options: ServeLabOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const stopped = firstSignal(terminal);
  try {
    await using lab = await startHeldLab({ clock: terminal.clock, random: terminal.random });
    await serve(lab, options, terminal, stopped);
    return { code: 0 };
  } catch (error) {
    const port = findUnavailablePort(error);
    if (port === undefined) throw error;
    throw new CommandError(`cannot listen on port ${port}; choose another one`);
  }
}

async function serve(
  lab: HeldLab,
  { nodes: requested, slowMs, controlPort, isJson }: ServeLabOptions,
  terminal: Terminal,
  stopped: Promise<unknown>,
): Promise<void> {
  const nodes: readonly NamedHeldNode[] = await Promise.all(
    requested.map(async ({ name, state, ports }) => ({
      name,
      slot: await lab.hold(state, { ports, slowMs, isStoppable: true }),
    })),
  );
  const onChange = (node: NamedHeldNode) => {
    if (isJson) terminal.out(`${JSON.stringify({ kind: "state", ...describeNode(node) })}\n`);
    else terminal.out(`${node.name} is ${node.slot.state}\n`);
  };
  await using control = await startLabControl({ port: controlPort, nodes, onChange });
  if (isJson) {
    const ready = { kind: "ready", control: control.url, places: nodes.map(describeNode) };
    terminal.out(`${JSON.stringify(ready)}\n`);
  } else {
    terminal.out(renderNodeTable(nodes, terminal.columns));
    terminal.out(
      wrapText(
        `ready: POST to ${control.url}/places/NAME to change a state; press Ctrl-C to stop\n`,
        terminal.columns,
      ),
    );
  }
  await stopped;
}

function findUnavailablePort(error: unknown): string | undefined {
  if (error instanceof ListenError) return error.place.address.split(":").at(-1);
  const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  return code === undefined || port === undefined ? undefined : `${port} (${code})`;
}
