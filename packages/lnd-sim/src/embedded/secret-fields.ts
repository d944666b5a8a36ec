/** Fields that hold passwords, seeds, keys or macaroons. Recorded calls never contain them. */
export const secretFields: ReadonlySet<string> = new Set([
  "admin_macaroon",
  "aezeed_passphrase",
  "cipher_seed_mnemonic",
  "current_password",
  "enciphered_seed",
  "extended_master_key",
  "macaroon",
  "macaroon_root_key",
  "new_password",
  "seed_entropy",
  // Middleware messages contain macaroons too, in metadata and in encoded messages.
  "raw_macaroon",
  "metadata_pairs",
  "request",
  "response",
  "feedback",
  "wallet_password",
]);
