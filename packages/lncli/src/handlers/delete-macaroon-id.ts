import { parseUnsigned } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli deletemacaroonid` */
export const runDeleteMacaroonId = callAndPrint(
  ({ lightning }) => lightning.methods.DeleteMacaroonID,
  ({ args, showHelp }) => {
    const [number = "", ...others] = args;
    if (args.length === 0 || others.length > 0) return showHelp();
    const id = parseUnsigned(number, () => lncliTexts.rootKeyIdNotPositive);
    if (number === "0") throw new LncliError(lncliTexts.defaultRootKeyId);
    return { root_key_id: String(id) };
  },
);
