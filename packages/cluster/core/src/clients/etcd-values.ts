import { type Compare, type EtcdClient, toBytes } from "@leaderlab/election-core";

/** The details of a response, apart from its status code. */
export interface ResponseDetails {
  /** The key's value, or null if the key does not exist. */
  readonly value?: string | null;
  /** The key's actual value, if it did not match the expected one. */
  readonly found?: string | null;
  /** Set if the write was rejected by fencing, because the client had lost its lock. */
  readonly isFencedOff?: true;
}

/** Reads a key. */
export async function getValue(
  client: EtcdClient,
  { get: key, serializable = false }: { readonly get: string; readonly serializable?: boolean },
  signal: AbortSignal,
): Promise<ResponseDetails> {
  return { value: (await read(client, { key, serializable }, signal)).value };
}

/** Writes a key, provided that it has the expected value and all `fence` comparisons succeed. */
export async function putValue(
  client: EtcdClient,
  write: { readonly put: string; readonly value: string; readonly expects?: string },
  signal: AbortSignal,
  fence: readonly Compare[],
): Promise<ResponseDetails> {
  const { put, value, expects } = write;
  const key = toBytes(put);
  const success = [{ kind: "put", request: { key, value: toBytes(value) } } as const];
  if (expects === undefined) {
    const { succeeded } = await client.txn({ compare: fence, success, failure: [] }, signal);
    return succeeded ? {} : { isFencedOff: true };
  }
  const before = await read(client, { key: put, serializable: false }, signal);
  if (before.value !== expects) return { found: before.value };
  const compare = [
    ...fence,
    { key, target: "mod", result: "equal", operand: before.modRevision } as const,
  ];
  const { succeeded } = await client.txn({ compare, success, failure: [] }, signal);
  if (succeeded) return {};
  const after = await read(client, { key: put, serializable: false }, signal);
  return after.modRevision === before.modRevision ? { isFencedOff: true } : { found: after.value };
}

async function read(
  client: EtcdClient,
  { key, serializable }: { readonly key: string; readonly serializable: boolean },
  signal: AbortSignal,
) {
  const { kvs } = await client.get({ key: toBytes(key), serializable }, signal);
  const [kv] = kvs;
  const value = kv === undefined ? null : Buffer.from(kv.value).toString("utf8");
  return { value, modRevision: kv?.modRevision ?? 0 };
}
