import type { Schema } from "@leaderlab/proto";

/** For a server that has only a part of the API in the .proto files, such as an older version. */
export interface ApiView {
  /** The fields and enum values that its JSON has. Default: all. */
  readonly schema?: Schema;
  /**
   * Called with what a client asks for and the server lacks: `/pkg.Service/Method`, `GET /path`, or
   * `pkg.Message.field` in JSON. The name is the client's text.
   */
  readonly onUnknown?: (kind: "method" | "route" | "field", name: string) => void;
}
