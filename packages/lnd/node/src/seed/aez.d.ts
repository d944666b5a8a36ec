/** Types for the parts of the `aez` package (AEZ v5) that we use. The package ships no types. */
declare module "aez" {
  const aez: {
    /**
     * `additionalData` is a list of byte strings, and `tau` is the length of the authentication
     * tag.
     */
    encrypt(
      key: Buffer,
      nonce: Buffer | null,
      additionalData: readonly Buffer[],
      tau: number,
      plaintext: Buffer,
    ): Buffer;
    /** Returns null if the key or the additional data is wrong. */
    decrypt(
      key: Buffer,
      nonce: Buffer | null,
      additionalData: readonly Buffer[],
      tau: number,
      ciphertext: Buffer,
    ): Buffer | null;
  };
  export = aez;
}
