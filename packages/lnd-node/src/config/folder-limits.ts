/** Enough of a public key to distinguish the nodes of a lab, and short: a socket's path is limited. */
export const nameDigits = 20;
/** The smallest limit of any system for a socket's path, in bytes. */
const maxPathBytes = 103;
const suffixBytes = "/".length + nameDigits + ".new-12345678".length;

/** The longest folder path, in bytes, that leaves room for the names of sockets. */
export const maxFolderBytes = maxPathBytes - suffixBytes;
