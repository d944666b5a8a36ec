/** A browser stub for `node:zlib`, which the virtual shell and lncli import but probes do not need. */
export const constants = {};

const unsupported = () => {
  throw new Error("compressed files cannot be read here");
};

export { unsupported as brotliCompressSync, unsupported as gunzipSync, unsupported as gzipSync };
