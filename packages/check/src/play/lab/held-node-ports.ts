import type { HeldState } from "../../model/check-report.ts";
import type { HeldNodeSlot, HeldPorts } from "./held-node.ts";
import type { Hold } from "./hold-state.ts";
import { placesIn } from "./lnd-folder.ts";

/** Starts holding a state in a new folder, at the given ports or at free ones. */
type StartHold = (
  state: HeldState,
  ports?: HeldPorts,
) => { readonly lndDir: string; readonly hold: Promise<Hold> };

/** Takes ports of this machine, at which one node after another is held. */
export async function takePorts(first: HeldState, start: StartHold): Promise<HeldNodeSlot> {
  const started = start(first);
  let { lndDir } = started;
  let hold = await started.hold;
  let state = first;
  let isReleased = false;
  /** Changes and releases run one after the other. */
  let last = Promise.resolve();
  const next = (work: () => Promise<void>) => {
    const done = last.then(work);
    last = done.catch(() => {});
    return done;
  };
  /** If another program takes the ports in the meantime, nothing of ours listens there any more. */
  const restart = async (wanted: HeldState) => {
    const { ports } = hold;
    await hold.release();
    hold = { ports, release: async () => {} };
    state = "nothing-listening";
    const another = start(wanted, ports);
    hold = await another.hold;
    lndDir = another.lndDir;
  };
  const moveTo = (wanted: HeldState) =>
    next(async () => {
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
      return placesIn(lndDir).certificatePath;
    },
    get macaroonPath() {
      return placesIn(lndDir).macaroonPath;
    },
    moveTo,
    turn: moveTo,
    release: () =>
      next(async () => {
        if (!isReleased) await hold.release();
        isReleased = true;
      }),
  };
}
