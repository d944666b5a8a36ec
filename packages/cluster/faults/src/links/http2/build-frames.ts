import { defaultFrameBytes, flags, frameOf, frameTypes, uint32 } from "@leaderlab/rpc/http2";

/**
 * Splits a payload into DATA frames. Returns no frames if it is empty and does not end the stream.
 */
export function buildDataFrames(stream: number, payload: Buffer, endsStream: boolean): Buffer[] {
  if (payload.length === 0 && !endsStream) return [];
  const frames: Buffer[] = [];
  let offset = 0;
  do {
    const part = payload.subarray(offset, offset + defaultFrameBytes);
    offset += part.length;
    const isLast = offset >= payload.length;
    const flag = isLast && endsStream ? flags.endStream : 0;
    frames.push(frameOf({ type: frameTypes.data, flag, stream }, part));
  } while (offset < payload.length);
  return frames;
}

/** In HTTP/2, stream 0 stands for the whole connection. */
const connectionStream = 0;

/** Builds the WINDOW_UPDATE frames that refund `bytes` of credit to a stream and its connection. */
export function buildWindowUpdates(stream: number, bytes: number): Buffer {
  const { windowUpdate: type } = frameTypes;
  return Buffer.concat(
    [stream, connectionStream].map((id) => frameOf({ type, stream: id }, uint32(bytes))),
  );
}
