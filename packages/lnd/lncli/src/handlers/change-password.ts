import * as lnd from "@leaderlab/proto/lnd";
import { checkSaveTo, storeOrPrintMacaroon } from "../core/admin-macaroon.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { Prompt } from "../core/prompt.ts";

/** `lncli changepassword` sets a new password for a locked wallet and unlocks it. */
export const runChangePassword: CommandHandler = async (call) => {
  const { terminal, flags, connection } = call;
  const signal = terminal.cancelOnSignal();
  const prompt = new Prompt(terminal, signal);
  const current_password = await prompt.askHidden("Input current wallet password: ");
  const new_password = await prompt.askHidden("Input new wallet password: ");
  const confirmation = await prompt.askHidden("Confirm new wallet password: ");
  if (!confirmation.equals(new_password)) throw new LncliError(lncliTexts.newPasswordMismatch);
  checkSaveTo(call);
  const request = {
    current_password,
    new_password,
    stateless_init: flags.boolean("stateless_init"),
    new_macaroon_root_key: flags.boolean("new_mac_root_key"),
  };
  const { ChangePassword } = lnd.walletUnlocker.methods;
  const reply = await connection.unary(ChangePassword, request, signal);
  storeOrPrintMacaroon(call, reply.admin_macaroon);
};
