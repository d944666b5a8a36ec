import type { WatchEvent, WatchResponse } from "../common/responses.ts";
import { emptyResponseWireBytes, eventWireBytes, responseWireBytes } from "./wire-size.ts";

/**
 * Splits a response into fragments whose wire size is below `maxBytes`. All but the last have
 * `fragment` set. An event is never split, so a fragment with a single event may exceed the limit.
 *
 * Mirrors: sendFragments in etcd server/etcdserver/api/v3rpc/watch.go.
 */
export function splitIntoFragments(response: WatchResponse, maxBytes: number): WatchResponse[] {
  if (response.events.length < 2 || responseWireBytes(response) < maxBytes) return [response];
  const parts: WatchEvent[][] = [];
  const emptyBytes = emptyResponseWireBytes(response);
  let [part, bytes]: [WatchEvent[], number] = [[], emptyBytes];
  for (const event of response.events) {
    const eventBytes = eventWireBytes(event);
    if (part.length > 0 && bytes + eventBytes >= maxBytes) {
      parts.push(part);
      [part, bytes] = [[], emptyBytes];
    }
    part.push(event);
    bytes += eventBytes;
  }
  const marked = parts.map((events) => ({ ...response, events, fragment: true }));
  return [...marked, { ...response, events: part }];
}
