import { parseEtcdEndpoints } from "@leaderlab/lab-core/options";
import { knownPrefixes } from "@leaderlab/leader-proxy";
import { UsageError } from "@leaderlab/options";
import { etcdUrlsFlag, etcdUserFlag, readEtcdUser } from "../command-line/etcd-user.ts";
import { anyString, type FlagValues, flag, toggle } from "../command-line/flag.ts";
import { readPem } from "../files/read-pem.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** The flags with which `leaderlab proxy` watches the election. */
export const etcdFlags = {
  etcd: etcdUrlsFlag(
    "Route only to the winner of the election in this etcd, and to no node until that election is found. Repeat for each member. Without it, traffic goes to the serving node that became ready last.",
  ),
  "etcd-prefix": flag({
    placeholder: "P",
    help: `lnd's --cluster.etcd-election-prefix. Default: whichever of ${knownPrefixes.join(", ")} has the nodes' keys.`,
    read: anyString,
  }),
  "etcd-namespace": flag({
    placeholder: "N",
    help: "lnd's --db.etcd.namespace. Default: none.",
    read: anyString,
  }),
  "etcd-user": etcdUserFlag,
  "etcd-ca": flag({
    placeholder: "FILE",
    help: "etcd's CA certificate. Default: ETCDCTL_CACERT.",
    read: readPem,
  }),
  "etcd-cert": flag({
    placeholder: "FILE",
    help: "The client certificate for etcd. Default: ETCDCTL_CERT.",
    read: readPem,
  }),
  "etcd-key": flag({
    placeholder: "FILE",
    help: "That certificate's private key. Default: ETCDCTL_KEY.",
    read: readPem,
  }),
  "etcd-insecure-skip-verify": toggle("Do not verify etcd's TLS certificate."),
};

/** What the command line says about the etcd that holds the election. */
export interface ProxyEtcd {
  /** The `host:port` of each member. */
  readonly endpoints: readonly string[];
  /** Undefined for plain text. */
  readonly tls: EtcdTls | undefined;
  /** Whether every member was written with `http://`, which overrides the variables for TLS. */
  readonly isExplicitlyPlain: boolean;
  readonly userName: string | undefined;
  readonly prefix: string | undefined;
  readonly namespace: string | undefined;
}

interface EtcdTls {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
  readonly insecureSkipVerify: boolean;
}

const tlsFlags = ["etcd-ca", "etcd-cert", "etcd-key", "etcd-insecure-skip-verify"] as const;
const tlsVariables = { ca: "ETCDCTL_CACERT", cert: "ETCDCTL_CERT", key: "ETCDCTL_KEY" } as const;

/** Returns undefined without `--etcd`. Throws a UsageError if the flags conflict. */
export function readEtcdOptions(values: FlagValues<typeof etcdFlags>): ProxyEtcd | undefined {
  const given = Object.entries(values).flatMap(([name, value]) =>
    name.startsWith("etcd-") && value !== undefined && value !== false ? name : [],
  );
  const urls = values.etcd.flatMap((text) => text.split(","));
  if (urls.length === 0) {
    if (given.length > 0) throw new UsageError(`--${given[0]} requires --etcd`);
    return undefined;
  }
  const endpoints = parseEtcdEndpoints(values.etcd);
  const isTls = endpoints.some((endpoint) => endpoint.isTls);
  if (isTls && !endpoints.every((endpoint) => endpoint.isTls)) {
    throw new UsageError("--etcd takes members that are all https, or all http");
  }
  const tlsFlag = tlsFlags.find((name) => given.includes(name));
  if (!isTls && tlsFlag !== undefined) throw needsHttps(`--${tlsFlag}`);
  const { "etcd-ca": ca, "etcd-cert": cert, "etcd-key": key } = values;
  const insecureSkipVerify = values["etcd-insecure-skip-verify"];
  return {
    endpoints: endpoints.map(({ address }) => address),
    tls: isTls
      ? { insecureSkipVerify, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) }
      : undefined,
    isExplicitlyPlain: urls.every((url) => url.trim().startsWith("http://")),
    userName: values["etcd-user"],
    prefix: values["etcd-prefix"],
    namespace: values["etcd-namespace"],
  };
}

/** Completes the flags with etcdctl's variables, as `watchdog.env` has them. Throws a UsageError. */
export function readEtcdCredentials(etcd: ProxyEtcd, env: Terminal["env"]) {
  return { tls: readTls(etcd, env), user: readEtcdUser(etcd.userName, env) };
}

function readTls({ tls, isExplicitlyPlain }: ProxyEtcd, env: Terminal["env"]): EtcdTls | undefined {
  if (tls === undefined) {
    const variable = Object.values(tlsVariables).find((name) => env[name]);
    if (variable !== undefined && !isExplicitlyPlain) throw needsHttps(variable);
    return undefined;
  }
  const [ca, cert, key] = (["ca", "cert", "key"] as const).map((name) => {
    const path = env[tlsVariables[name]];
    return tls[name] ?? (path ? readPem(path, `etcd-${name} (${tlsVariables[name]})`) : undefined);
  });
  if ((cert === undefined) !== (key === undefined)) {
    throw new UsageError(
      "--etcd-cert and --etcd-key must be given together, as must ETCDCTL_CERT and ETCDCTL_KEY",
    );
  }
  return { ...tls, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
}

function needsHttps(setting: string): UsageError {
  return new UsageError(`${setting} needs https:// before each member in --etcd`);
}
