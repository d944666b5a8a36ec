import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { CommandContext } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printReply } from "../core/print-reply.ts";
import { paymentTable } from "./payment-table.ts";

/** The ANSI sequence that moves up one line and erases it. */
const eraseLine = "\u001b[1A\u001b[2K";

/**
 * Shows a payment's progress, as JSON or as a table that is redrawn in place, and returns the final
 * update. Rejects if the stream fails. Mirrors: lncli PrintLivePayment.
 */
export async function showLivePayment(
  { connection, terminal }: Pick<CommandContext, "connection" | "terminal">,
  payments: AsyncIterable<lnd.Payment>,
  { isJson, signal }: { readonly isJson: boolean; readonly signal: AbortSignal },
): Promise<lnd.Payment> {
  const aliases = new Map<string, string>();
  const getAlias = async (pub_key: string) => {
    const alias = aliases.get(pub_key) ?? (await lookUpAlias(connection, pub_key, signal));
    aliases.set(pub_key, alias);
    return alias;
  };
  let printedLines: number | undefined;
  for await (const payment of payments) {
    if (isJson) {
      if (printedLines !== undefined) terminal.out("\n");
      printedLines = 0;
      printReply(terminal, "lnrpc.Payment", payment);
    } else {
      const table = await paymentTable(payment, getAlias);
      terminal.out(`${eraseLine.repeat(printedLines ?? 0)}${table}`);
      printedLines = table.split("\n").length - 1;
    }
    if (payment.status !== "IN_FLIGHT" && payment.status !== "INITIATED") return payment;
  }
  throw new LncliError(lncliTexts.endOfInput);
}

/** Looks up a node's alias, falling back to the start of its public key. */
async function lookUpAlias(
  connection: CommandContext["connection"],
  pub_key: string,
  signal: AbortSignal,
): Promise<string> {
  try {
    const { node } = await connection.unary(lnd.lightning.methods.GetNodeInfo, { pub_key }, signal);
    return node?.alias ?? pub_key.slice(0, 6);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return pub_key.slice(0, 6);
  }
}
