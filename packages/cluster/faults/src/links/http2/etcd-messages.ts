import type { Direction } from "../../common/toxic.ts";
import type { Classify } from "./grpc-message-filter.ts";

/** Which direction of an etcd stream to inspect, and how to classify its messages. */
export interface RelevantMessages {
  readonly direction: Direction;
  readonly classify: Classify;
}

/** Protobuf field numbers in etcd's messages. */
const leaseIdField = 1;
const eventsField = 11;

/** Protobuf's wire types, which are the low three bits of a field's tag. */
const wireTypes = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 };
const maxVarintBytes = 10;

/**
 * Reads a protobuf varint and returns its value and end offset, or undefined if it is truncated.
 */
function readVarint(bytes: Buffer, offset: number): { value: bigint; end: number } | undefined {
  let value = 0n;
  for (let index = offset; index < Math.min(bytes.length, offset + maxVarintBytes); index++) {
    const byte = bytes[index] ?? 0;
    value |= BigInt(byte & 0x7f) << BigInt(7 * (index - offset));
    if (byte < 0x80) return { value: BigInt.asUintN(64, value), end: index + 1 };
  }
  return undefined;
}

/**
 * Yields the fields found in a possibly incomplete message. It stops at a protobuf group, which
 * etcd does not use.
 */
function* readFields(bytes: Buffer): Generator<{ readonly field: number; readonly value: bigint }> {
  for (let offset = 0; offset < bytes.length;) {
    const tag = readVarint(bytes, offset);
    if (tag === undefined) return;
    const field = Number(tag.value >> 3n);
    const wireType = Number(tag.value & 7n);
    const startsWithVarint =
      wireType === wireTypes.varint || wireType === wireTypes.lengthDelimited;
    const number = startsWithVarint ? readVarint(bytes, tag.end) : undefined;
    if (wireType === wireTypes.varint && number === undefined) return;
    yield { field, value: number?.value ?? 0n };
    if (wireType === wireTypes.varint) offset = number?.end ?? bytes.length;
    else if (wireType === wireTypes.lengthDelimited && number !== undefined)
      offset = number.end + Number(number.value);
    else if (wireType === wireTypes.fixed64) offset = tag.end + 8;
    else if (wireType === wireTypes.fixed32) offset = tag.end + 4;
    else return;
  }
}

/** Classifies a LeaseKeepAliveRequest. A missing lease ID is 0. */
const keepAlive: Classify = (head, isComplete) => {
  if (!isComplete) return "unknown";
  const id = [...readFields(head)].find(({ field }) => field === leaseIdField);
  return { kind: "keepAlive", lease: id?.value ?? 0n };
};

/** Classifies a WatchResponse. Create, cancel and progress responses carry no events. */
const watchEvents: Classify = (head, isComplete) => {
  for (const { field } of readFields(head)) {
    if (field === eventsField) return { kind: "watchEvents" };
  }
  return isComplete ? "other" : "unknown";
};

/** The etcd streams that faults can act on, by gRPC path. */
export const relevantStreams: ReadonlyMap<string, RelevantMessages> = new Map([
  ["/etcdserverpb.Lease/LeaseKeepAlive", { direction: "toServer", classify: keepAlive }],
  ["/etcdserverpb.Watch/Watch", { direction: "toClient", classify: watchEvents }],
]);
