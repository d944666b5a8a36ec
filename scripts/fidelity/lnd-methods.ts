import type { Endpoint } from "@leaderlab/rpc";
import { getFieldRules } from "../../packages/lnd-lightning/src/fields/refuse-fields.ts";
import { inactiveServices } from "../../packages/lnd-lightning/src/services/inactive-services.ts";
import { listEndpoints } from "../../packages/lnd-lightning/src/services/list-endpoints.ts";
import { codeList, groupBy, table } from "../reference/markdown.ts";

/** The reason for each refused method. The first entry that matches a method applies. */
const refusals: readonly { readonly calls: RegExp; readonly reason: string }[] = [
  { calls: /OnionMessage/, reason: "onions are not simulated" },
  { calls: /RemoveTransaction/, reason: "every transaction confirms, whatever its fee" },
  { calls: /LocalChanAlias/, reason: "a channel's alias is fixed" },
  { calls: /WalletKit\.Import/, reason: "all keys are derived from the wallet's seed" },
  {
    calls: /MissionControl/,
    reason: "mission control has lnd's defaults, and learns only from the node's own payments",
  },
  { calls: /^Autopilot\./, reason: "channels are never opened automatically" },
  { calls: /Delete/, reason: "a lab's history is short, and is deleted with the lab" },
];

/** Matches the reasons of the fields that lnd ignores too, which are no difference. */
const ignoredByLnd = /^(output only|(fails )?as in lnd[,;]|lnd (ignores|does not read))/;

const listFormat = new Intl.ListFormat("en-GB");
const shortService = (service: string) => service.replace(/^\w+\./, "");
const fullName = ({ service, method }: Endpoint) => `${shortService(service)}.${method.name}`;
const unique = (names: readonly string[]) => [...new Set(names)];

/** Renders the methods and request fields that do not simply work. */
export function renderLndMethods(): string {
  const inactive = inactiveServices.map(({ service }) => service);
  const endpoints = listEndpoints().filter(({ service }) => !inactive.includes(service));
  const served = endpoints.filter(({ handler }) => handler !== undefined);
  const refused = endpoints.filter(({ handler }) => handler === undefined).map(fullName);
  const services = unique(endpoints.map(({ service }) => shortService(service)));
  const refusedRows = groupBy(refused, getRefusalReason).map(([reason, names]) => [
    codeList(names),
    reason,
  ]);
  return `${served.length} methods are served, in ${listFormat.format(services)}.
${listFormat.format(inactive.map(shortService))} fail as they do in lnd when they are disabled.

A refused method passes the usual state and macaroon checks, and then fails with UNIMPLEMENTED (501 over REST). A served one can still refuse a rare
combination of fields, or a call that needs a chain if the node has none; the error then ends in "is not simulated". WalletKit.SubmitPackage,
WalletKit.XCreateAccount and the lease fields of 0.21's patch releases are unknown in every version.

${table(["refused methods", "why"], refusedRows)}

A request that sets one of these fields fails with UNIMPLEMENTED:

${table(["methods", "refused fields"], listRefusedFields(served))}

These fields are accepted, but ignored:

${table(["methods", "ignored fields", "why"], listIgnoredFields(served))}`;
}

function getRefusalReason(name: string): string {
  const reason = refusals.find(({ calls }) => calls.test(name))?.reason;
  if (reason === undefined) throw new Error(`${name} is refused. Add its reason to \`refusals\`.`);
  return reason;
}

function listRefusedFields(endpoints: readonly Endpoint[]): readonly (readonly string[])[] {
  const methods = endpoints.flatMap(({ method }) => {
    const fields = getFieldRules(method).flatMap((rule) => rule.refused ?? []);
    return fields.length === 0 ? [] : [{ name: method.name, fields: codeList(fields) }];
  });
  return groupBy(methods, ({ fields }) => fields).map(([fields, group]) => [
    codeList(group.map(({ name }) => name)),
    fields,
  ]);
}

function listIgnoredFields(endpoints: readonly Endpoint[]): readonly (readonly string[])[] {
  const ignored = endpoints.flatMap(({ method }) =>
    getFieldRules(method)
      .flatMap((rule) => Object.entries(rule.noEffect ?? {}))
      .map(([field, reason = ""]) => ({ name: method.name, field, reason })),
  );
  return groupBy(ignored, ({ reason }) => reason)
    .filter(([reason]) => !ignoredByLnd.test(reason))
    .map(([reason, group]) => [
      codeList(unique(group.map(({ name }) => name))),
      codeList(unique(group.map(({ field }) => field))),
      reason,
    ]);
}
