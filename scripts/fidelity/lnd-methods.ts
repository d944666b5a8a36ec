import type { Endpoint } from "@leaderlab/rpc";
import { getFieldRules } from "../../packages/lnd/lightning/src/fields/refuse-fields.ts";
import { inactiveServices } from "../../packages/lnd/lightning/src/services/inactive-services.ts";
import { listEndpoints } from "../../packages/lnd/lightning/src/services/list-endpoints.ts";
import { codeList, table } from "../reference/markdown.ts";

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
  return `${served.length} methods are served, in ${listFormat.format(services)}.
${listFormat.format(inactive.map(shortService))} fail as they do in lnd when they are disabled.

The following methods are refused. They pass the usual state and macaroon checks, and then fail with UNIMPLEMENTED (501 over REST): ${codeList(refused)}.

A served method can still refuse a rare
combination of fields, or a call that needs a chain if the node has none; the error then ends in "is not simulated". WalletKit.SubmitPackage,
WalletKit.XCreateAccount and the lease fields of 0.21's patch releases are unknown in every version.

A request that sets one of these fields fails with UNIMPLEMENTED:

${table(["methods", "refused fields"], listRefusedFields(served))}

These fields are accepted, but ignored:

${table(["methods", "ignored fields", "why"], listIgnoredFields(served))}`;
}

function listRefusedFields(endpoints: readonly Endpoint[]): readonly (readonly string[])[] {
  const methods = endpoints.flatMap(({ method }) => {
    const fields = getFieldRules(method).flatMap((rule) => rule.refused ?? []);
    return fields.length === 0 ? [] : [{ name: method.name, fields: codeList(fields) }];
  });
  return [...Map.groupBy(methods, ({ fields }) => fields)].map(([fields, group]) => [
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
  return [...Map.groupBy(ignored, ({ reason }) => reason)]
    .filter(([reason]) => !ignoredByLnd.test(reason))
    .map(([reason, group]) => [
      codeList(unique(group.map(({ name }) => name))),
      codeList(unique(group.map(({ field }) => field))),
      reason,
    ]);
}
