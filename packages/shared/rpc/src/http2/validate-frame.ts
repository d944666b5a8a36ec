import type { Frame } from "./frame-reader.ts";
import { ConnectionError, frameTypes } from "./frames.ts";

interface FrameRule {
  /** Whether the frame needs a nonzero stream ID. Undefined if it may have either. */
  readonly needsStream?: boolean;
  readonly minBytes: number;
  readonly maxBytes?: number;
}

const { headers, data, priority, reset, settings, pushPromise, ping, goAway, windowUpdate } =
  frameTypes;

/** The constraints on each frame type. */
const rules: Readonly<Record<number, FrameRule>> = {
  [data]: { needsStream: true, minBytes: 0 },
  [headers]: { needsStream: true, minBytes: 0 },
  [priority]: { needsStream: true, minBytes: 5, maxBytes: 5 },
  [reset]: { needsStream: true, minBytes: 4, maxBytes: 4 },
  [settings]: { needsStream: false, minBytes: 0 },
  [pushPromise]: { needsStream: true, minBytes: 4 },
  [ping]: { needsStream: false, minBytes: 8, maxBytes: 8 },
  [goAway]: { needsStream: false, minBytes: 8 },
  [windowUpdate]: { minBytes: 4, maxBytes: 4 },
};

/**
 * Throws ConnectionError if a frame's size or stream ID is invalid for its type. Mirrors: the frame
 * parsers in Go's x/net/http2.
 */
export function validateFrame({ type, stream, payload }: Frame): void {
  const rule = rules[type];
  if (rule === undefined) return;
  const { needsStream, minBytes, maxBytes = Number.POSITIVE_INFINITY } = rule;
  if (needsStream !== undefined && needsStream !== (stream !== 0)) {
    throw new ConnectionError(`invalid stream ID ${stream} for frame type ${type}`);
  }
  if (payload.length < minBytes || payload.length > maxBytes) {
    throw new ConnectionError(`invalid length ${payload.length} for frame type ${type}`);
  }
}
