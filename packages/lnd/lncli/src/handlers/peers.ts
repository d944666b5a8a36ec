import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

/** `lncli connect` */
export const runConnect = callAndPrint(
  ({ lightning }) => lightning.methods.ConnectPeer,
  ({ flags, args }) => {
    const [pubkey, host, ...extra] = (args[0] ?? "").split("@");
    if (pubkey === undefined || host === undefined || extra.length > 0) {
      throw new LncliError(lncliTexts.peerAddress);
    }
    const timeout = String(flags.duration("timeout") / 1_000_000_000n);
    return { addr: { pubkey, host }, perm: flags.boolean("perm"), timeout };
  },
);

/** `lncli disconnect` */
export const runDisconnect = callAndPrint(
  ({ lightning }) => lightning.methods.DisconnectPeer,
  ({ flags, args }) => {
    const pub_key = flags.isSet("node_key") ? flags.string("node_key") : args[0];
    if (pub_key === undefined) throw new LncliError(lncliTexts.missing("pubkey"));
    return { pub_key };
  },
);
