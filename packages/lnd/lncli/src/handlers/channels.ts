import { parseHex } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";
import { printChannels } from "./print-channels.ts";

const publicKeyDigits = 66;

/**
 * Parses a node's public key from 66 hex digits. Throws LncliError. Mirrors: lnd
 * route.NewVertexFromStr.
 */
export function parsePublicKey(text: string, formatError = (reason: string) => reason): Buffer {
  const length = Buffer.byteLength(text);
  if (length !== publicKeyDigits)
    throw new LncliError(formatError(lncliTexts.vertexLength(length)));
  return parseHex(text, formatError);
}

/** `lncli listchannels` */
export const runListChannels = callAndPrint(
  ({ lightning }) => lightning.methods.ListChannels,
  ({ flags }) => {
    const peer = flags.string("peer");
    return {
      active_only: flags.boolean("active_only"),
      inactive_only: flags.boolean("inactive_only"),
      public_only: flags.boolean("public_only"),
      private_only: flags.boolean("private_only"),
      peer: peer === "" ? Buffer.alloc(0) : parsePublicKey(peer, lncliTexts.invalidPeer),
      peer_alias_lookup: !flags.boolean("skip_peer_alias_lookup"),
    };
  },
  printChannels,
);

/** `lncli pendingchannels` */
export const runPendingChannels = callAndPrint(
  ({ lightning }) => lightning.methods.PendingChannels,
  ({ flags }) => ({ include_raw_tx: flags.boolean("include_raw_tx") }),
);

/** `lncli listpeers` */
export const runListPeers = callAndPrint(
  ({ lightning }) => lightning.methods.ListPeers,
  ({ flags }) => ({ latest_error: !flags.isSet("list_errors") }),
);

/** `lncli describegraph` */
export const runDescribeGraph = callAndPrint(
  ({ lightning }) => lightning.methods.DescribeGraph,
  ({ flags }) => ({
    include_unannounced: flags.boolean("include_unannounced"),
    include_auth_proof: flags.boolean("include_auth_proof"),
  }),
);
