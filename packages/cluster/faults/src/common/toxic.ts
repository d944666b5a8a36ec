import type { Random } from "@leaderlab/clock";

/** The direction on a link: the client is the side that opened the connection. */
export type Direction = "toServer" | "toClient";

/** The decoded content of a chunk, if it is an etcd gRPC message that the link can read. */
export type ChunkContent =
  { readonly kind: "keepAlive"; readonly lease: bigint } | { readonly kind: "watchEvents" };

/** A unit of data in transit on a connection: a run of bytes, or one message. */
export interface LinkChunk {
  readonly direction: Direction;
  /** The chunk's size on the wire, in bytes. */
  readonly byteLength: number;
  /** The current time on the link's clock, in milliseconds. */
  readonly nowMs: number;
  /** Absent if the content is unknown or irrelevant to faults. */
  readonly content?: ChunkContent;
}

/**
 * What to do with a chunk: pass it on, delay it (and everything behind it), hold it until the toxic
 * is removed, drop it (whole messages only), or reset the connection.
 */
export type Verdict = "pass" | { readonly delayMs: number } | "hold" | "lose" | "reset";

/**
 * Returns the verdict on each chunk of one connection. It is called in order, for both directions.
 */
export type Judge = (chunk: LinkChunk) => Verdict;

/**
 * A fault applied to a link, as in Toxiproxy. It works on sockets and in memory. The link calls
 * `openJudge` once per connection, including connections that are already open.
 */
export interface Toxic {
  /**
   * Creates the function that decides what happens to each chunk of one connection.
   * If it is absent, every chunk passes. The link supplies the
   * randomness, so that runs are reproducible.
   */
  readonly openJudge?: (random: Random) => Judge;
  /**
   * The delay that the judge adds to every chunk, in milliseconds, if it is always the same.
   * @internal
   */
  readonly constantDelayMs?: number;
  /** Whether to reset open connections when the toxic is added, and new ones as they are opened. */
  readonly resetsConnections?: boolean;
  /**
   * Whether to close the server's side of the connections that are open when the toxic is added.
   * Their clients are reset when it is removed. Only supported on sockets.
   */
  readonly closesServerSide?: boolean;
  /** Whether new connections are accepted and then left hanging. Default: false. */
  readonly holdsNewConnections?: boolean;
  /** How long to delay a FIN, in milliseconds. */
  readonly closeDelayMs?: number;
  /** Modifies a chunk's bytes as it enters the link. Only supported on sockets. */
  readonly changeBytes?: (bytes: Buffer, random: Random) => Buffer;
  /** Whether the toxic needs `LinkChunk.content`, which is not available over TLS. */
  readonly readsContent?: boolean;
  /** Called when the toxic resets or holds a connection, or delays a FIN. */
  readonly onHit?: () => void;
}

/**
 * Combines several verdicts on one chunk. A reset wins over a drop, and a drop over a hold;
 * otherwise the delays are summed.
 */
export function strictest(verdicts: readonly Verdict[]): Verdict {
  for (const verdict of ["reset", "lose", "hold"] as const) {
    if (verdicts.includes(verdict)) return verdict;
  }
  const delayMs = verdicts.reduce(
    (sum, verdict) => sum + (typeof verdict === "object" ? verdict.delayMs : 0),
    0,
  );
  return delayMs === 0 ? "pass" : { delayMs };
}
