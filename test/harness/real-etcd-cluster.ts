import { etcd } from "@leaderlab/proto";
import { createRpcClient } from "@leaderlab/rpc/client";
import { TestProcess } from "./child-process.ts";
import { freePort } from "./free-port.ts";
import { parts } from "./required-part.ts";

/** A member of a real etcd cluster. */
export interface RealMember {
  readonly process: TestProcess;
  /** `https://127.0.0.1:PORT` */
  readonly endpoint: string;
}

/** A real three-member etcd cluster with TLS and password authentication. */
export interface RealEtcdCluster extends AsyncDisposable {
  readonly members: readonly RealMember[];
  /** `NAME:PASSWORD` */
  readonly user: string;
}

const names = ["etcd-1", "etcd-2", "etcd-3"] as const;

/** Starts a cluster in `folder` and enables auth. */
export async function startRealEtcdCluster(folder: string): Promise<RealEtcdCluster> {
  const planned = [];
  for (const name of names) {
    const peer = `http://127.0.0.1:${await freePort()}`;
    planned.push({ name, peer, endpoint: `https://127.0.0.1:${await freePort()}` });
  }
  const all = planned.map(({ name, peer }) => `${name}=${peer}`).join();
  const members = planned.map(({ name, peer, endpoint }) => {
    const flags = [
      `--name=${name}`,
      `--data-dir=${folder}/${name}`,
      "--auto-tls",
      `--listen-client-urls=${endpoint}`,
      `--advertise-client-urls=${endpoint}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${all}`,
      "--max-txn-ops=16384",
      "--max-request-bytes=104857600",
    ];
    return { endpoint, process: new TestProcess([parts.etcd.program, ...flags], { name }) };
  });
  await Promise.all(members.map(({ process }) => process.line(/ready to serve client requests/)));
  await addUser(members[0]?.endpoint ?? "");
  return {
    members,
    user: "lab:secret",
    [Symbol.asyncDispose]: async () => {
      await Promise.all(members.map(({ process }) => process.kill("SIGKILL")));
    },
  };
}

async function addUser(endpoint: string): Promise<void> {
  const client = createRpcClient(new URL(endpoint).host, { insecureSkipVerify: true });
  const { methods } = etcd.auth;
  try {
    for (const [name, password] of [
      ["root", "root"],
      ["lab", "secret"],
    ] as const) {
      await client.unary(methods.UserAdd, { name, password });
      await client.unary(methods.UserGrantRole, { user: name, role: "root" });
    }
    await client.unary(methods.AuthEnable, {});
  } finally {
    client.close();
  }
}
