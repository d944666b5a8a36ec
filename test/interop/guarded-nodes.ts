import { symlinkSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { TestProcess } from "../harness/child-process.ts";
import { startEtcdProcess } from "../harness/etcd-target.ts";
import { Etcdctl } from "../harness/etcdctl.ts";
import { freePort } from "../harness/free-port.ts";
import { keyPair } from "../harness/key-pair.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { newPeer } from "../harness/lnd-command.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { GuardedProcess } from "../real-cluster/guarded-process.ts";

interface NodeOptions {
  /** The default is so long that only the test ends a lease. */
  readonly ttl?: number;
  readonly port?: number;
  readonly flags?: readonly string[];
  /** A command that runs lnd's command line. */
  readonly wrapper?: readonly string[];
  /** A program for Node that runs in place of `leaderlab lnd`. */
  readonly program?: string;
  readonly env?: Readonly<Record<string, string>>;
}

const toUrl = (port: number, isSecure: boolean) => `http${isSecure ? "s" : ""}://127.0.0.1:${port}`;

/** Returns functions that start guarded nodes, by default on the etcd at `etcdPort`. */
export function prepareGuardedNodes(t: TestContext, etcdPort: number, isSecure = false) {
  const folder = temporaryFolder();
  const processes: TestProcess[] = [];
  t.after(async () => {
    await Promise.all(processes.map((one) => one.kill("SIGKILL")));
    folder[Symbol.dispose]();
  });
  // The handover needs a binary of this name.
  const binary = join(folder.path, "lnd");
  symlinkSync(process.execPath, binary);

  /** Starts lnd under the watchdog. Its `ended` resolves once every process of both is gone. */
  const start = async (id: string, options: NodeOptions = {}) => {
    const {
      ttl = 600,
      port = etcdPort,
      flags = ["--db.etcd.disabletls"],
      wrapper = [],
      program,
      env,
    } = options;
    const { restPort, rpcPort } = await newPeer();
    const node = new GuardedProcess(
      id,
      [
        ...wrapper,
        ...[binary, ...(program ? ["--eval", program, "--"] : [leaderlabBin, "lnd"])],
        `--lnddir=${join(folder.path, `${restPort}`)}`,
        ...["--bitcoin.regtest", "--bitcoin.node=nochainbackend", "--nolisten"],
        ...[`--restlisten=127.0.0.1:${restPort}`, `--rpclisten=127.0.0.1:${rpcPort}`],
        ...["--cluster.enable-leader-election", `--cluster.id=${id}`],
        ...[`--cluster.leader-session-ttl=${ttl}`, `--db.etcd.host=127.0.0.1:${port}`, ...flags],
      ],
      { ETCDCTL_ENDPOINTS: toUrl(port, isSecure), WATCHDOG_START_TIMEOUT: "200", ...env },
    );
    processes.push(node);
    return node;
  };

  /** Starts a node, and waits until the watchdog has found its key. */
  const campaign = async (id: string, options?: NodeOptions) => {
    const node = await start(id, options);
    const { key, lease } = await node.awaitKey();
    return { node, key, lease, ...node.findChildren() };
  };
  return { folder: folder.path, processes, start, campaign };
}

/** Starts an etcd, and returns functions that start guarded nodes on it. */
export async function setUpGuardedNodes(t: TestContext, isSecure = false) {
  const etcdPort = await freePort();
  const { folder, processes, start, campaign } = prepareGuardedNodes(t, etcdPort, isSecure);
  const tls = await keyPair(folder, "lnd");
  const url = toUrl(etcdPort, isSecure);
  const etcdFlags = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`];
  if (isSecure) {
    etcdFlags.push(`--cert-file=${tls.certFile}`, `--key-file=${tls.keyFile}`);
    etcdFlags.push(`--trusted-ca-file=${tls.certFile}`, "--client-cert-auth", "--bcrypt-cost=4");
  }
  const etcd = await startEtcdProcess(etcdFlags, { cwd: folder });
  processes.push(etcd);
  const etcdctl = new Etcdctl({ endpoint: url, signal: t.signal });
  return { folder, start, campaign, etcd, etcdctl, etcdPort, url, tls };
}
