/** What the shell for probes imports from `node:zlib`: browsers have no such programs. */
export const constants = {};

const refuse = () => {
  throw new Error("compressed files cannot be read here");
};

export { refuse as gunzipSync, refuse as gzipSync };
