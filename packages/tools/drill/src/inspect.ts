/** Checks a deployment at rest: before the first failover, and after each. */
import { causes } from "./causes.ts";
import { type Channels, readChannels } from "./channels.ts";
import { type Endpoint, isMacaroonError } from "./endpoints/endpoint.ts";
import { DrillEnd, fail } from "./model.ts";
import { describeError, Monitor } from "./monitor.ts";
import type { Observer } from "./observer.ts";
import { checkSameLine, parseRelease } from "./releases.ts";
import type { Steadiness } from "./steady-state.ts";
import { findLostData, readWalletData, type WalletData } from "./wallet-data.ts";

/** What a leader says about itself. */
interface Identity {
  readonly publicKey: string | undefined;
  readonly network: string | undefined;
  readonly release: string | undefined;
  /** Undefined if GetDebugInfo failed, for the reason in `configError`. */
  readonly config: Readonly<Record<string, string>> | undefined;
  readonly configError?: string;
}

export interface Inspection extends Identity {
  readonly leader: Monitor;
  readonly fingerprint: string | undefined;
  readonly data: WalletData;
  readonly channels: Channels;
}

/** Throws a DrillEnd unless one node serves, the others wait, and clients reach only that one. */
export async function inspect(
  observer: Observer,
  { leader, problem }: Steadiness,
  earlier: readonly Inspection[] = [],
): Promise<Inspection> {
  if (leader === undefined) throw problem;
  // A wrong port or certificate explains why clients fail, so these come first.
  await checkRestPorts(observer);
  checkCertificates(observer, leader);
  if (problem !== undefined) throw problem;
  const fingerprint = getCertificate(leader)?.fingerprint;
  const { identity, ...stored } = await readLeader(observer, leader, earlier.at(-1));
  checkConfig(leader, identity);
  for (const other of earlier) if (other.leader !== leader) compareConfigs(leader, identity, other);
  if (observer.nodes.length > 0) await checkClientsReach(observer, leader, identity);
  return { leader, fingerprint, ...stored, ...identity };
}

async function checkRestPorts({ deployment, options }: Observer): Promise<void> {
  for (const { name, rest } of deployment.nodes) {
    if (rest === undefined) continue;
    const probe = () => new Monitor(rest, options.clock, name).probe(options.signal);
    // One lost probe is tolerated, as in a steady deployment.
    const error = (await probe()).error && (await probe()).error;
    if (error === undefined) continue;
    throw fail("nodes", `${name} answers gRPC, but not REST at ${rest.address} (${error})`, {
      likelyCause: "Its restlisten is another address. By default, lnd listens on localhost only.",
      repair: "Correct restlisten. If the node has no REST over TLS, write --node NAME=HOST:GRPC.",
    });
  }
}

const getCertificate = ({ samples }: Monitor) =>
  samples.findLast(({ certificate }) => certificate)?.certificate;

/** Where TLS passes through the proxy, clients will be shown each node's certificate in turn. */
function checkCertificates({ nodes, clients }: Observer, leader: Monitor): void {
  const hosts = clients.map(({ endpoint }) => endpoint.host);
  const isTrusted = (node: Monitor) =>
    [node.endpoint.host, ...hosts].some((host) => getCertificate(node)?.verify(host) === undefined);
  const passedThrough = clients.filter(
    (client) => getCertificate(client)?.fingerprint === getCertificate(leader)?.fingerprint,
  );
  // A standby with a temporary certificate is checked once it leads.
  const permanent = nodes.filter((node) => !getCertificate(node)?.isTemporary);
  for (const node of new Set([leader, ...permanent])) {
    const verify = ({ endpoint }: Monitor) => getCertificate(node)?.verify(endpoint.host);
    const rejecting = node === leader ? undefined : passedThrough.find(verify);
    if (rejecting !== undefined) {
      const message = `${rejecting.name} would reject ${node.name}: ${verify(rejecting)}`;
      throw fail("certificate", message, causes.certificate);
    }
    if (isTrusted(node)) continue;
    throw new DrillEnd("inconclusive", {
      check: "certificate",
      message: `the macaroon was not sent to ${node.endpoint.address}: ${verify(node)}`,
      repair: getCertificate(node)?.isTemporary
        ? "Use a host name. With tlsencryptkey, lnd shows a temporary certificate at its IP address."
        : "Pass lnd's tls.cert as --cert. If there are several certificates, concatenate them.",
    });
  }
}

async function identify(observer: Observer, endpoint: Endpoint): Promise<Identity> {
  const { identity_pubkey, chains, version } = await observer.read(endpoint, "GetInfo", {});
  const debugInfo = await observer.read(endpoint, "GetDebugInfo", {}).then(
    ({ config }) => ({ config }),
    (error) => ({ config: undefined, configError: describeError(error) }),
  );
  const network = chains?.[0]?.network;
  return { publicKey: identity_pubkey, network, release: parseRelease(version), ...debugInfo };
}

/** Reads the leader's identity and data, and compares them with those of the previous leader. */
async function readLeader(observer: Observer, { name, endpoint }: Monitor, previous?: Inspection) {
  const differs = (message: string) => fail("data", `${name} ${message}`, causes.ownDatabase);
  try {
    const identity = await identify(observer, endpoint);
    if (previous !== undefined && identity.publicKey !== previous.publicKey)
      throw differs(`has a different public key from ${previous.leader.name}`);
    // An older release can fail to list the data, so this comes first.
    if (previous !== undefined)
      checkSameLine({ name, ...identity }, { name: previous.leader.name, ...previous });
    const lost = previous && (await findLostData(observer, endpoint, previous.data));
    if (lost) throw differs(`lacks what ${previous.leader.name} had stored: ${lost}`);
    const data = await readWalletData(observer, endpoint, identity.config);
    return { identity, data, channels: await readChannels(observer, endpoint) };
  } catch (error) {
    observer.options.signal.throwIfAborted();
    if (error instanceof DrillEnd) throw error;
    const reason = describeError(error);
    const isRejected = isMacaroonError(error);
    if (previous !== undefined && isRejected)
      throw differs(`rejects the macaroon that ${previous.leader.name} accepted: ${reason}`);
    throw new DrillEnd(previous === undefined ? "inconclusive" : "fail", {
      check: isRejected ? "macaroon" : "data",
      message: `a call to ${endpoint.address} failed: ${reason}`,
      repair: isRejected
        ? "Pass this cluster's readonly.macaroon as --macaroon."
        : "Read that node's log, and check its database.",
    });
  }
}

function compareConfigs({ name }: Monitor, { config }: Identity, other: Inspection): void {
  const getBoth = (key: string) => [config?.[key], other.config?.[key]];
  const [id, otherId] = getBoth("cluster.id");
  if (id !== undefined && id === otherId)
    throw fail("nodes", `${name} has the same cluster.id as ${other.leader.name}`, causes.sameId);
  const [isOpen, wasOpen] = getBoth("no-macaroons").map((value) => value === "true");
  if (isOpen === wasOpen) return;
  throw fail("macaroon", `${isOpen ? name : other.leader.name} does not check macaroons`, {
    repair: "Stop it now, and remove no-macaroons from its settings.",
  });
}

function checkConfig({ nodeName: name }: Monitor, { config }: Identity): void {
  const backend = config?.["db.backend"];
  if (backend === "bolt" || backend === "sqlite") {
    const message = `${name} keeps its data in ${backend}`;
    throw fail("data", message, causes.localDatabase);
  }
  if (config?.["cluster.enable-leader-election"] === "false") {
    const repair = "Set cluster.enable-leader-election on every node.";
    throw fail("nodes", `${name} has leader election off`, { repair });
  }
}

/** GetInfo does not say which node has answered, but `cluster.id` in GetDebugInfo does. */
async function checkClientsReach(observer: Observer, leader: Monitor, expected: Identity) {
  const getId = ({ config }: Identity) => config?.["cluster.id"];
  for (const { name, endpoint } of observer.clients) {
    const actual = await identify(observer, endpoint).catch((error) => {
      throw fail(
        "routing",
        `GetInfo works on ${leader.name}, but fails for ${name}: ${describeError(error)}`,
        {
          likelyCause: "The proxy does not pass the macaroon on, or leads to another cluster.",
          repair: "Check the proxy's headers and its addresses.",
        },
      );
    });
    const hasIds = getId(actual) !== undefined && getId(expected) !== undefined;
    if (!hasIds) observer.notTested.add(`which serving node ${name} reach`);
    const isOtherNode = hasIds && getId(actual) !== getId(expected);
    if (actual.publicKey === expected.publicKey && !isOtherNode) continue;
    const message = `${name} reach a serving node that is not ${leader.name}`;
    throw fail("routing", message, causes.otherLeader);
  }
}
