import type { HeldState } from "../../model/check-report.ts";
import type { HeldNodeSlot, HeldPorts } from "./held-node.ts";
import type { HeldProcess } from "./hold-state.ts";
import { clientPaths } from "./lnd-folder.ts";

/** Starts a node in a new folder and holds it in a state, on the given ports or on free ones. */
type StartHold = (
  state: HeldState,
  ports?: HeldPorts,
) => { readonly lndDir: string; readonly hold: Promise<HeldProcess> };

/** Creates a slot: a pair of ports on which one node after another can be held. */
export async function createSlot(first: HeldState, start: StartHold): Promise<HeldNodeSlot> {
  const started = start(first);
  let { lndDir } = started;
  let hold = await started.hold;
  let state = first;
  let isReleased = false;
  /** Serializes state changes and the release. */
  let last = Promise.resolve();
  const enqueue = (work: () => Promise<void>) => {
    const done = last.then(work);
    last = done.catch(() => {});
    return done;
  };
  /**
   * Restarts the node on the same ports. If another program takes them in between, the slot is left
   * with nothing listening.
   */
  const restart = async (wanted: HeldState) => {
    const { ports } = hold;
    await hold.release();
    hold = { ports, release: async () => {} };
    state = "nothing-listening";
    const replacement = start(wanted, ports);
    hold = await replacement.hold;
    lndDir = replacement.lndDir;
  };
  const moveTo = (wanted: HeldState) =>
    enqueue(async () => {
      if (isReleased) throw new Error("the node has been released");
      if (wanted === state) return;
      if (!((await hold.goOn?.(wanted)) ?? false)) await restart(wanted);
      state = wanted;
    });
  return {
    get state() {
      return state;
    },
    get ports() {
      return hold.ports;
    },
    get guises() {
      return hold.guises ?? [];
    },
    get lndDir() {
      return lndDir;
    },
    get certificatePath() {
      return clientPaths(lndDir).certificatePath;
    },
    get macaroonPath() {
      return clientPaths(lndDir).macaroonPath;
    },
    moveTo,
    turn: moveTo,
    release: () =>
      enqueue(async () => {
        if (!isReleased) await hold.release();
        isReleased = true;
      }),
  };
}
