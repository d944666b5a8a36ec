import type { Schema } from "@leaderlab/proto";

/**
 * Restricts a server to a subset of the API in the .proto files, for example to imitate an older
 * version.
 */
export interface ApiView {
  /** The fields and enum values that exist in the server's JSON. Default: all of them. */
  readonly schema?: Schema;
  /** Whether the error for an invalid JSON value names only its type, as older protojson does. */
  readonly omitsFieldInErrors?: boolean;
  /**
   * Called when a client uses a method (`/pkg.Service/Method`), route (`GET /path`) or JSON field
   * (`pkg.Message.field`) that the server lacks. `name` is untrusted client input.
   */
  readonly onUnknown?: (kind: "method" | "route" | "field", name: string) => void;
}
