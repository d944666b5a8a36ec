import { goTrimSpace } from "@leaderlab/golang";
import { parseHex } from "../core/argument.ts";
import type { CommandContext } from "../core/command.ts";
import type { FlagValues } from "../core/flag.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";

/** Reads the payment request from `--pay_req` or the first argument. Throws LncliError. */
export function readPaymentRequest({
  flags,
  args,
}: Pick<CommandContext, "flags" | "args">): string {
  const text = flags.isSet("pay_req") ? flags.string("pay_req") : args[0];
  if (text === undefined) throw new LncliError(lncliTexts.missing("pay_req"));
  return stripLightningPrefix(text);
}

/** Strips a `lightning:` prefix. Mirrors: lncli StripPrefix. */
export function stripLightningPrefix(text: string): string {
  const scheme = "lightning:";
  return goTrimSpace(text.startsWith(scheme) ? text.slice(scheme.length) : text);
}

/** Reads the optional payment address from `--pay_addr` or an argument. Throws LncliError. */
export function readPaymentAddress(flags: FlagValues, argument = ""): Buffer {
  const address = parseHex(flags.isSet("pay_addr") ? flags.string("pay_addr") : argument);
  if (address.length === 0 || address.length === 32) return address;
  throw new LncliError(lncliTexts.paymentAddrLength(address.length));
}
