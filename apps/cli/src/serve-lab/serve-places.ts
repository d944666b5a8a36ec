import { type HeldLab, startHeldLab } from "@leaderlab/check/lab";
import { ListenError } from "@leaderlab/lnd-sim";
import { type Ending, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { describePlace, type NamedHeldNode, renderPlaces } from "./described-place.ts";
import { startLabControl } from "./lab-control.ts";
import type { ServeLabOptions } from "./serve-lab-options.ts";

/** Holds nodes in the given states until it is asked to stop. */
export async function servePlaces(options: ServeLabOptions, terminal: Terminal): Promise<Ending> {
  const stopped = firstSignal(terminal);
  try {
    await using lab = await startHeldLab({ clock: terminal.clock, random: terminal.random });
    await serve(lab, options, terminal, stopped);
    return { code: 0 };
  } catch (error) {
    const taken = takenPort(error);
    if (taken === undefined) throw error;
    terminal.err(`leaderlab serve-lab: cannot listen on port ${taken}; choose another one\n`);
    return { code: 1 };
  }
}

async function serve(
  lab: HeldLab,
  { places: wanted, slowMs, controlPort, isJson }: ServeLabOptions,
  terminal: Terminal,
  stopped: Promise<unknown>,
): Promise<void> {
  const places: readonly NamedHeldNode[] = await Promise.all(
    wanted.map(async ({ name, state, ports }) => ({
      name,
      place: await lab.hold(state, { ports, slowMs, isStoppable: true }),
    })),
  );
  const onChange = (place: NamedHeldNode) => {
    if (isJson) terminal.out(`${JSON.stringify({ kind: "state", ...describePlace(place) })}\n`);
    else terminal.out(`${place.name} is ${place.place.state}\n`);
  };
  await using control = await startLabControl({ port: controlPort, places, onChange });
  if (isJson) {
    const ready = { kind: "ready", control: control.url, places: places.map(describePlace) };
    terminal.out(`${JSON.stringify(ready)}\n`);
  } else {
    terminal.out(renderPlaces(places));
    terminal.out(`ready: states are changed at ${control.url}/places/NAME; Ctrl-C ends it\n`);
  }
  await stopped;
}

function takenPort(error: unknown): string | undefined {
  if (error instanceof ListenError) return error.place.address.split(":").at(-1);
  const { code, port } = error as NodeJS.ErrnoException & { readonly port?: number };
  return code === undefined || port === undefined ? undefined : `${port} (${code})`;
}
