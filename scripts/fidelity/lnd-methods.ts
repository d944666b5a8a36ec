import type { Endpoint } from "@leaderlab/rpc";
import { getFieldRules } from "../../packages/lnd/lightning/src/fields/refuse-fields.ts";
import { inactiveServices } from "../../packages/lnd/lightning/src/services/inactive-services.ts";
import { listEndpoints } from "../../packages/lnd/lightning/src/services/list-endpoints.ts";
import { codeList, table } from "../reference/markdown.ts";

/** Matches the reasons of the fields that lnd ignores too, which are no difference. */
const ignoredByLnd = /^(output only|(fails )?as in lnd[,;]|lnd (ignores|does not read))/;

const inactive = inactiveServices.map(({ service }) => service);
const listFormat = new Intl.ListFormat("en-GB");
const shortService = (service: string) => service.replace(/^\w+\./, "");
const fullName = ({ service, method }: Endpoint) => `${shortService(service)}.${method.name}`;
const unique = (names: readonly string[]) => [...new Set(names)];

/** Renders the methods and request fields that are refused. */
export function renderLndMethods(): string {
  const endpoints = listActiveEndpoints();
  const served = endpoints.filter(({ handler }) => handler !== undefined);
  const refused = endpoints.filter(({ handler }) => handler === undefined).map(fullName);
  const services = unique(endpoints.map(({ service }) => shortService(service)));
  return `${served.length} methods are served, in ${listFormat.format(services)}.
${listFormat.format(inactive.map(shortService))} fail as they do in lnd when they are disabled.

These methods fail with UNIMPLEMENTED, or 501 over REST: ${codeList(refused)}.

A served method can still refuse a rare combination of fields. A node without a chain also refuses calls that need one. Both errors end in "is not simulated".

A request that sets one of these fields fails with UNIMPLEMENTED:

${table(["methods", "refused fields"], listRefusedFields(served))}`;
}

/** Renders the request fields that lnd reads, but that a simulated node ignores. */
export function renderIgnoredFields(): string {
  const served = listActiveEndpoints().filter(({ handler }) => handler !== undefined);
  return table(["methods", "ignored fields", "why"], listIgnoredFields(served));
}

function listActiveEndpoints(): readonly Endpoint[] {
  return listEndpoints().filter(({ service }) => !inactive.includes(service));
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
