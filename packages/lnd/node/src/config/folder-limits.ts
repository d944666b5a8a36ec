/**
 * A node's socket is named after this many hex digits of its public key. The name is short, because
 * the length of socket paths is limited.
 */
export const socketNameDigits = 20;
/** The longest unix socket path that every platform accepts, in bytes. */
const maxPathBytes = 103;
const suffixBytes = "/".length + socketNameDigits + ".new-12345678".length;

/** The longest folder path, in bytes, that leaves room for the socket names. */
export const maxFolderBytes = maxPathBytes - suffixBytes;
