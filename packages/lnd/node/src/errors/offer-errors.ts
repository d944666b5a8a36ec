import { codedError, goError } from "./error-definition.ts";

/** lnd's errors about BOLT 12 offers, observed on v0.22.0. */
export const offerErrors = {
  offersDisabled: codedError(
    "FAILED_PRECONDITION",
    "BOLT 12 offers are disabled: start lnd with --protocol.bolt12-offers and --db.use-native-sql",
  ),
  offerDescriptionMissing: codedError(
    "INVALID_ARGUMENT",
    "an offer with an amount requires a description",
  ),
  offerPathsUnwanted: codedError(
    "INVALID_ARGUMENT",
    "an offer with public_node_id has no blinded paths to configure",
  ),
  offerPathConfig: codedError(
    "INVALID_ARGUMENT",
    (reason: string) => `invalid offer path config: ${reason}`,
  ),
  offerExpiryPassed: codedError("INVALID_ARGUMENT", "absolute expiry is not in the future"),
  noOfferPaths: goError(
    "build offer paths: build message paths: could not find any routes to self for blinded message path construction",
  ),
  offerDescriptionInvalid: goError(
    "encode offer: validate offer: invalid UTF-8: offer_description",
  ),
  offerUndecodable: codedError("INVALID_ARGUMENT", (reason: string) => `decode offer: ${reason}`),
  createdOfferUndecodable: goError((reason: string) => `decode offer: ${reason}`),
  offerTooLarge: codedError("INVALID_ARGUMENT", "offer string is too large"),
  offerExists: codedError("ALREADY_EXISTS", "persist offer: offer already exists"),
  offerHashLength: codedError("INVALID_ARGUMENT", "offer_hash must be 32 bytes"),
  offerNotFound: codedError("NOT_FOUND", "offer not found"),
} as const;
