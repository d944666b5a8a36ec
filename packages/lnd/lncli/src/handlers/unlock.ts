import { parseGoInteger } from "@leaderlab/golang";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { Prompt } from "../core/prompt.ts";

/**
 * `lncli unlock` waits for the LOCKED state, unlocks the wallet, and waits until it is unlocked. A
 * follower does not reach LOCKED until it is elected. Mirrors: lncli unlock since lnd 0.21.
 */
export const runUnlock: CommandHandler = async (call) => {
  const { terminal, flags, connection } = call;
  const signal = terminal.cancelOnSignal();
  const wallet_password = await readPassword(call, new Prompt(terminal, signal));
  const recovery_window = recoveryWindow(call);
  await waitForState(call, signal, ["LOCKED"]);
  const request = {
    wallet_password,
    recovery_window,
    stateless_init: flags.boolean("stateless_init"),
  };
  await connection.unary(lnd.walletUnlocker.methods.UnlockWallet, request, signal);
  await waitForState(call, signal, unlockedStates);
  terminal.out("\nlnd successfully unlocked!\n");
};

const unlockedStates: readonly lnd.WalletState[] = ["UNLOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"];

/**
 * Prompts for the password, or reads it from standard input if `--stdin` is given, even as
 * `--stdin=false`.
 */
async function readPassword({ flags }: CommandContext, prompt: Prompt): Promise<Buffer> {
  if (!flags.isSet("stdin")) return prompt.askHidden("Input wallet password: ");
  const line = await prompt.readLine();
  return Buffer.from(line.toString("latin1").replace(/^[\r\n]+|[\r\n]+$/g, ""), "latin1");
}

/** Reads the recovery window from its flag or the first argument, truncated to 32 bits as in Go. */
function recoveryWindow({ flags, args }: CommandContext): number {
  if (flags.isSet("recovery_window")) {
    return Number(BigInt.asIntN(32, flags.integer("recovery_window")));
  }
  const [text] = args;
  if (text === undefined) return 0;
  try {
    const window = parseGoInteger(text, { isSigned: true, bits: 64, anyBase: false });
    return Number(BigInt.asIntN(32, window));
  } catch (error) {
    throw new LncliError((error as Error).message);
  }
}

/**
 * Waits indefinitely for one of `targetStates`, printing every state that the node reports.
 * Returns at once if the node has no State service.
 */
async function waitForState(
  { connection, terminal }: CommandContext,
  signal: AbortSignal,
  targetStates: readonly lnd.WalletState[],
): Promise<void> {
  try {
    const states = connection.serverStream(lnd.state.methods.SubscribeState, {}, signal);
    for await (const { state } of states) {
      terminal.out(`wallet state: ${state}\n`);
      if (targetStates.includes(state)) return;
      if (state === "NON_EXISTING") throw new LncliError(lncliTexts.notInitialized);
      if (unlockedStates.includes(state)) throw new LncliError(lncliTexts.alreadyUnlocked);
    }
  } catch (error) {
    const lacksStateService =
      error instanceof RpcError && (error.code === "UNIMPLEMENTED" || error.code === "UNAVAILABLE");
    if (lacksStateService) return;
    throw error;
  }
  throw new LncliError(lncliTexts.shutDownEarly);
}
