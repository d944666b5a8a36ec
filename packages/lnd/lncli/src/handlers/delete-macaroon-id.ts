import { parseUnsigned } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli deletemacaroonid` */
export const runDeleteMacaroonId = callAndPrint(
  ({ lightning }) => lightning.methods.DeleteMacaroonID,
  ({ args, showHelp }) => {
    const [idText = "", ...others] = args;
    if (args.length === 0 || others.length > 0) return showHelp();
    const id = parseUnsigned(idText, () => lncliTexts.rootKeyIdNotPositive);
    if (idText === "0") throw new LncliError(lncliTexts.defaultRootKeyId);
    return { root_key_id: String(id) };
  },
);
