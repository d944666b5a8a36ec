/** A browser stub for `node:zlib`, which the virtual shell imports but probes do not need. */
export const constants = {};

const unsupported = () => {
  throw new Error("compressed files cannot be read here");
};

export { unsupported as gunzipSync, unsupported as gzipSync };
