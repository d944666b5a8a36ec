import { goError } from "./error-definition.ts";

/**
 * lnd's errors about invalid seed words. All were observed on v0.20.1, and the first also on
 * master.
 */
export const seedErrors = {
  /** A missing word is printed as an empty string, as in lnd. The index starts at 0. */
  unknownSeedWord: goError(
    (word: string, index: number) =>
      `word ${word} isn't a part of default word list (index=${index})`,
  ),
  wrongSeedVersion: goError("wrong seed version"),
  wrongSeedChecksum: goError("mnemonic phrase checksum doesn't match"),
  wrongSeedPassphrase: goError("invalid passphrase"),
} as const;
