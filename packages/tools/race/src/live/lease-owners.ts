import type { ProgramLink } from "@leaderlab/cluster-core";

/** A copy renews its lease every few seconds, so the lease's ID is always in this much of its latest traffic. */
const maxBytesPerCopy = 256 * 1024;
const maxChunksPerCopy = 1000;

interface Chunk {
  readonly bytes: Buffer;
  /** Orders the chunks of all copies. */
  readonly position: number;
}

/** Finds the copy that owns a lease. etcd does not know, but the owner sends the lease's ID before any other copy can learn it. */
export class LeaseOwners {
  readonly #recentRequests = new Map<string, Chunk[]>();
  #chunkCount = 0;

  /** Starts keeping the latest bytes that a copy sends over its link. */
  watch(link: ProgramLink): void {
    const chunks: Chunk[] = [];
    let byteCount = 0;
    this.#recentRequests.set(link.name, chunks);
    const keep = (bytes: Buffer) => {
      chunks.push({ bytes: Buffer.from(bytes), position: this.#chunkCount++ });
      byteCount += bytes.length;
      while (chunks.length > 1 && (byteCount > maxBytesPerCopy || chunks.length > maxChunksPerCopy))
        byteCount -= chunks.shift()?.bytes.length ?? 0;
      return bytes;
    };
    link.addToxic({ changeBytes: keep }, "toServer");
  }

  /**
   * Returns the name of the first copy to send this ID as a number, in JSON or in protobuf. An ID within a key does not
   * count, because the standbys watch a key that can be named after the leader's lease.
   */
  find(lease: bigint): string | undefined {
    const inProtobuf = encodeVarint(lease);
    const inJson = new RegExp(String.raw`"\s*:\s*"?${lease}(?!\d)`);
    const senders = [...this.#recentRequests].flatMap(([copy, chunks]) => {
      const sent = Buffer.concat(chunks.map(({ bytes }) => bytes));
      const offset = Math.max(sent.indexOf(inProtobuf), sent.toString("latin1").search(inJson));
      const chunk = offset < 0 ? undefined : findChunkAt(chunks, offset);
      return chunk === undefined ? [] : { copy, position: chunk.position };
    });
    return senders.toSorted((a, b) => a.position - b.position)[0]?.copy;
  }
}

function findChunkAt(chunks: readonly Chunk[], offset: number): Chunk | undefined {
  let end = 0;
  return chunks.find(({ bytes }) => {
    end += bytes.length;
    return offset < end;
  });
}

function encodeVarint(value: bigint): Buffer {
  const bytes: number[] = [];
  let rest = BigInt.asUintN(64, value);
  for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
  return Buffer.from([...bytes, Number(rest)]);
}
