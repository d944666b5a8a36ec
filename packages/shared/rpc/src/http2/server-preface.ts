import {
  defaultFrameBytes,
  defaultWindowBytes,
  frameOf,
  frameTypes,
  settingIds,
  uint32,
} from "./frames.ts";

/** The limits that a server advertises. */
export interface PrefaceLimits {
  readonly windowBytes: number;
  readonly maxConcurrentStreams?: number;
}

/**
 * Builds the server's connection preface: its SETTINGS, followed by a WINDOW_UPDATE for the
 * connection.
 */
export function buildServerPreface({ windowBytes, maxConcurrentStreams }: PrefaceLimits): Buffer {
  const settings = [
    [settingIds.maxFrameSize, defaultFrameBytes],
    ...(maxConcurrentStreams === undefined
      ? []
      : [[settingIds.maxConcurrentStreams, maxConcurrentStreams]]),
    [settingIds.initialWindowSize, windowBytes],
  ] as const;
  const payload = Buffer.concat(
    settings.map(([id = 0, value = 0]) => Buffer.concat([Buffer.from([0, id]), uint32(value)])),
  );
  const frames = [frameOf({ type: frameTypes.settings, stream: 0 }, payload)];
  const increment = windowBytes - defaultWindowBytes;
  if (increment > 0)
    frames.push(frameOf({ type: frameTypes.windowUpdate, stream: 0 }, uint32(increment)));
  return Buffer.concat(frames);
}
