import { join } from "node:path";
import { startEtcdProcess } from "../../harness/etcd-target.ts";
import { freePort } from "../../harness/free-port.ts";
import { keyPair } from "../../harness/key-pair.ts";
import { parts } from "../../harness/required-part.ts";
import type { Resources } from "../environment.ts";

/** Starts a real etcd whose certificate is not in the system's trust store, and that requires a client's. */
export async function startPrivateEtcd({ folder, defer }: Resources) {
  const { certFile, keyFile } = await keyPair(folder, "etcd");
  const host = `127.0.0.1:${await freePort()}`;
  const flags = [
    ...[`--listen-client-urls=https://${host}`, `--advertise-client-urls=https://${host}`],
    ...[`--cert-file=${certFile}`, `--key-file=${keyFile}`, `--trusted-ca-file=${certFile}`],
    ...["--client-cert-auth", `--data-dir=${join(folder, "private-etcd")}`],
  ];
  defer(await startEtcdProcess(flags, {}, parts.etcd.program));
  const lndFlags = [`host=${host}`, `cert_file=${certFile}`, `key_file=${keyFile}`];
  return { caFile: certFile, lndFlags: lndFlags.map((flag) => `--db.etcd.${flag}`) };
}
