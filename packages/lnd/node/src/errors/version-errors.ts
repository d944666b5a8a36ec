import { goError } from "./error-definition.ts";

/** Errors that only older versions of lnd return. */
export const versionErrors = {
  timeoutUnspecified: goError("timeout_seconds must be specified"),
  oneBlockTarget: goError("confirmation target must be greater than 1"),
  activeHtlcs: goError("cannot co-op close channel with active htlcs"),
  channelAndChannels: goError("outgoing_chan_id and outgoing_chan_ids are mutually exclusive"),
  twoByteRates: goError("either SatPerByte or SatPerVByte should be set, but not both"),
  twoBumpRates: goError("either SatPerByte or SatPerVbyte should be set, but not both"),
  legacyChannelType: goError(
    "the legacy commitment type is deprecated, new channels must use the static remote key commitment type or later",
  ),
  narrowFeeRatioRange: goError(
    (ratio: string) => `maxFeeRatio must be between 0.00 and 1.00 got ${ratio}`,
  ),
  partsNeedV2: goError("for multi-part payments, use SendPaymentV2"),
  legacyAddressLength: goError("invalid payment address length"),
  legacyKeyLength: goError("invalid key length"),
  legacyRouteMissing: goError("unable to send, no route provided"),
} as const;
