import { type HeldState, heldStates } from "@leaderlab/check-model";
import { is } from "@leaderlab/options";
import { PortReservations } from "@leaderlab/rpc/ports";
import pLimit from "p-limit";
import type { HeldNodeSlot, HeldPorts } from "./held-node.ts";
import type { HeldProcess } from "./hold-state.ts";
import { clientPaths } from "./lnd-folder.ts";

type StartHold = (
  state: HeldState,
  ports: HeldPorts,
) => { readonly lndDir: string; readonly heldProcess: Promise<HeldProcess> };

/** Creates a slot, which is a fixed pair of ports whose node can be replaced. A port of 0 picks a free one. */
export async function createSlot(
  initialState: HeldState,
  requestedPorts: HeldPorts,
  start: StartHold,
): Promise<HeldNodeSlot> {
  const reservations = new PortReservations();
  const resolvePort = async (port: number) => port || (await reservations.reserve("127.0.0.1"));
  try {
    const ports = {
      rest: await resolvePort(requestedPorts.rest),
      rpc: await resolvePort(requestedPorts.rpc),
    };
    return await startSlot(initialState, ports, start, reservations);
  } catch (error) {
    reservations.release();
    throw error;
  }
}

async function startSlot(
  initialState: HeldState,
  ports: HeldPorts,
  start: StartHold,
  reservations: PortReservations,
): Promise<HeldNodeSlot> {
  const initialNode = start(initialState, ports);
  let { lndDir } = initialNode;
  let heldProcess = await initialNode.heldProcess;
  let state = initialState;
  let isReleased = false;
  /** Serializes state changes and the release. */
  const enqueue = pLimit(1);
  const restart = async (targetState: HeldState) => {
    await heldProcess.release();
    heldProcess = { ports, release: async () => {} };
    state = "nothing-listening";
    const replacement = start(targetState, ports);
    heldProcess = await replacement.heldProcess;
    lndDir = replacement.lndDir;
  };
  const moveTo = (targetState: HeldState) =>
    enqueue(async () => {
      if (isReleased) throw new Error("the node has been released");
      if (targetState === state) return;
      const hasAdvanced = await heldProcess.advanceTo?.(targetState);
      if (!hasAdvanced) await restart(targetState);
      state = targetState;
    });
  return {
    get state() {
      return state;
    },
    get ports() {
      return heldProcess.ports;
    },
    get guises() {
      return heldProcess.guises ?? [];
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
    moveTo: async (targetState) => moveTo(is.oneOf(heldStates)(targetState, "moveTo: the state")),
    release: () =>
      enqueue(async () => {
        reservations.release();
        if (!isReleased) await heldProcess.release();
        isReleased = true;
      }),
  };
}
