import {
  type DeployedProgram,
  type Host,
  type Infrastructure,
  memoize,
  type Position,
  type VerifyingClient,
} from "@leaderlab/check-model";
import type { EntryContext } from "./backends.ts";
import { lookUpInCompose } from "./compose-dns.ts";
import { lookUpInKubernetes } from "./kubernetes-dns.ts";
import { selectPods } from "./select-pods.ts";
import { type Endpoint, type Lookup, stripKind } from "./topology.ts";
import type { Entry } from "./trace-entry.ts";
import { findApi, findPoolsAt } from "./trace-pools.ts";

interface ClientAddress {
  readonly program: DeployedProgram;
  readonly setting: string;
  readonly host: string;
  readonly port: number;
  readonly position: Position;
}

/** Matches unlockers, monitors and clients that find the leader themselves. They may dial standbys. */
const standbyAwareClient =
  /unlock|initwallet|\bstate\b|WAITING_TO_START|getent|nslookup|\bdig\b|exporter|monitor|lndmon|prometheus|discover|leaderlab/i;
/** Matches settings that skip or change host name verification, such as `--insecure` or `curl -k`. */
const overridesVerification =
  /insecure|(?:skip|no|disable)\w{0,6}.?(?:verif|tls|ssl)|verify\w*[= ](?:false|0|no)|unauthorized|server.?name|target.?name|override|authority|\bsni\b|_sni\b|\s-[a-z]*k[a-z]*\s/i;

const toSearchText = ({ subject, image, text, env }: DeployedProgram) =>
  [subject, image, text, ...[...env].map((pair) => pair.join("="))].join("\n");

/** Follows the addresses that the containers in the files dial, and reports those that lead to standbys. */
export function applyClients(
  entry: Entry,
  context: EntryContext,
  infrastructure: Infrastructure | undefined,
): Entry {
  const dials = (infrastructure?.programs ?? [])
    .filter((program) => program.runs !== "hook" && !standbyAwareClient.test(toSearchText(program)))
    .flatMap(listAddresses)
    .map((dial) => ({ ...dial, ...lookUp(dial, context) }))
    .filter(({ endpoints }) => endpoints.length > 0);
  const pools = [...entry.pools.keys()];
  const isNode = (item: Endpoint) =>
    findApi(item, context) !== undefined && findPoolsAt(item, pools).length === 0;
  const passesTls = (item: Endpoint) =>
    findPoolsAt(item, pools).length > 0 &&
    pools.every(({ pool }) => [pool, ...pool.servers].every(({ transport }) => !transport));
  const standbyDials = dials.filter(({ service, endpoints }) => {
    const balancesOverNodes =
      service !== undefined && endpoints.length > 1 && endpoints.every(isNode);
    if (!balancesOverNodes) return false;
    // If readiness is meant to find the leader, the probe or the Service gets the finding instead.
    const isJudgedElsewhere =
      entry.readinessServices.includes(service) ||
      entry.frontDefects.some(({ subject }) => subject === service.name);
    if (isJudgedElsewhere) return false;
    const selectsLeader = selectPods(service, context).leaderLabel !== undefined;
    return !selectsLeader && context.includesStandbys(service);
  });
  const defects = standbyDials.map(({ program: { subject }, setting, host, position, service }) => {
    const front = entry.fronts.find((item) => item.service !== service)?.service;
    return {
      subject,
      uncertainty: { condition: "that client does not find the leader itself" },
      message: `${subject} dials ${host} (${setting}), and ${service?.name} includes standbys, which serve no requests`,
      advice: `Dial ${front?.name ?? "a Service or proxy that leads only to the leader"}.`,
      position,
    };
  });
  const clients = dials
    .filter(
      (dial) =>
        !standbyDials.includes(dial) &&
        dial.endpoints.every((endpoint) => isNode(endpoint) || passesTls(endpoint)),
    )
    .flatMap((dial) => toVerifyingClient(dial) ?? []);
  return entry.fronts.length > 0
    ? { ...entry, clients, frontDefects: [...entry.frontDefects, ...defects] }
    : { ...entry, clients, backendDefects: [...entry.backendDefects, ...defects] };
}

/** Lists the addresses in variables and flags, such as `LND=lnd:10009` or `LND_HOST` with `LND_PORT`. */
function listAddresses(program: DeployedProgram): readonly ClientAddress[] {
  const { env, text, envPositions } = program;
  // Matches `--name=value` and `-name "value"`.
  const flags = [...text.matchAll(/(?:^|\s)(--?\w[\w.-]*)[= ]["']?([^\s"'-][^\s"']*)/g)];
  const settings = new Map([
    ...env,
    ...flags.map(([, name = "", value = ""]) => [name, value] as const),
  ]);
  const dials = [...settings].flatMap(([setting, value]): readonly ClientAddress[] => {
    // Matches `[SCHEME://]HOST[:PORT][/PATH]`.
    const [, host, explicitPort] =
      /^(?:(?:https|grpcs?):\/\/)?([a-z][\w.-]*?)\.?(?::(\d+))?(?:\/\S*)?$/i.exec(value) ?? [];
    const portSetting = setting.replace(/(?:host(?:name)?|addr(?:ess)?|server)$/i, (word) =>
      word === word.toUpperCase() ? "PORT" : "port",
    );
    const port = Number(explicitPort ?? settings.get(portSetting));
    // In `lnd-$i.lnd`, the name `lnd` is only the domain of the pods' names.
    if (host === undefined || !port || text.includes(`.${host}`)) return [];
    const position = envPositions?.get(setting) ?? program.position;
    return [{ program, setting, host, port, position }];
  });
  return dials.filter((dial) => dial === dials.find(({ host }) => host === dial.host));
}

/** Resolves an address, unless the container belongs to a node or a proxy, or dials one particular pod. */
const indexByName = memoize((hosts: readonly Host[]) => Map.groupBy(hosts, ({ name }) => name));

function lookUp({ program, host, port }: ClientAddress, context: EntryContext): Lookup {
  const unresolved = { endpoints: [] };
  const clientHost = indexByName(context.hosts).get(program.owner)?.[0];
  if (clientHost !== undefined && (context.nodes.has(clientHost) || clientHost.proxies.length > 0))
    return unresolved;
  if (clientHost?.compose !== undefined) return lookUpInCompose(host, port, clientHost, context);
  const [node] = context.nodes.keys();
  if (node?.pod === undefined) return unresolved;
  // A job has no host, and only the namespace matters for a Service's name.
  const from: Host = { ...node, pod: { ...node.pod, namespace: program.namespace } };
  const found = lookUpInKubernetes(host, port, from, context);
  return found.service && stripKind(found.service) === host.split(".")[0] ? found : unresolved;
}

/** Returns the client if it uses TLS and nothing suggests that it skips host name verification. */
function toVerifyingClient({ program, setting, host }: ClientAddress): VerifyingClient | undefined {
  const text = [toSearchText(program), ...program.mountPaths].join("\n");
  const isVerified = setting === "LNCLI_RPCSERVER" && /\blncli\b/.test(program.text);
  if (overridesVerification.test(text) || !(isVerified || /cert|\.crt\b|tls/i.test(text)))
    return undefined;
  return { subject: program.subject, host, isVerified };
}
