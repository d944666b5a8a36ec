import { goError } from "./error-definition.ts";

/** Errors that only older versions of lnd return. From the source of v0.18.3. */
export const versionErrors = {
  timeoutUnspecified: goError("timeout_seconds must be specified"),
  oneBlockTarget: goError("confirmation target must be greater than 1"),
  activeHtlcs: goError("cannot co-op close channel with active htlcs"),
  channelAndChannels: goError("outgoing_chan_id and outgoing_chan_ids are mutually exclusive"),
  partsNeedV2: goError("for multi-part payments, use SendPaymentV2"),
  legacyAddressLength: goError("invalid payment address length"),
  legacyKeyLength: goError("invalid key length"),
  legacyRouteMissing: goError("unable to send, no route provided"),
} as const;
