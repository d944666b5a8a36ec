import type { Member } from "@leaderlab/etcd-core";

/** Returns a member's key in etcd's database: its id in hex. */
export function memberKey(id: bigint): Buffer {
  return Buffer.from(id.toString(16));
}

/**
 * Encodes a member as JSON. The id is spliced in by hand, because JSON.stringify cannot write a
 * 64-bit integer.
 */
export function encodeMember(member: Member): Buffer {
  const { id, name, peerUrls, clientUrls, isLearner } = member;
  const rest = JSON.stringify({
    peerURLs: peerUrls,
    ...(isLearner && { isLearner }),
    ...(name !== "" && { name }),
    ...(clientUrls.length > 0 && { clientURLs: clientUrls }),
  });
  return Buffer.from(`{"id":${id},${rest.slice(1)}`);
}

/** Parses a stored member; the id comes from the key. Throws an Error if it is invalid. */
export function decodeMember(key: Uint8Array, value: Uint8Array): Member {
  const parsed: unknown = JSON.parse(Buffer.from(value).toString());
  const fields = (parsed ?? {}) as { readonly [name: string]: unknown };
  return {
    id: BigInt(`0x${Buffer.from(key).toString()}`),
    name: String(fields["name"] ?? ""),
    peerUrls: toStrings(fields["peerURLs"]),
    clientUrls: toStrings(fields["clientURLs"]),
    isLearner: fields["isLearner"] === true,
  };
}

function toStrings(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}
