import { apiStatus, lndVersions, methodKey } from "@leaderlab/proto/lnd-history";
import type { Endpoint } from "@leaderlab/rpc";
import { getFieldRules } from "../../packages/lnd-lightning/src/fields/refuse-fields.ts";
import { inactiveServices } from "../../packages/lnd-lightning/src/services/inactive-services.ts";
import { listEndpoints } from "../../packages/lnd-lightning/src/services/list-endpoints.ts";
import { lndRefusals } from "./differences.ts";
import { codeList, table } from "./markdown.ts";

const meanings = {
  served: "every request field works, or is listed as having no effect",
  partial: "a request that sets a listed field fails with UNIMPLEMENTED and the field's name",
  inactive: "fails as it does in lnd when the subsystem is disabled",
  refused: "fails with UNIMPLEMENTED",
};

/** Renders a summary, followed by a table of methods for each service. */
export function renderLndMethods(): string {
  const endpoints = listEndpoints();
  const summary = Object.entries(meanings).map(([status, meaning]) => {
    const { length } = endpoints.filter((endpoint) => getSupport(endpoint).status === status);
    return [status, String(length), meaning];
  });
  const tables = [...new Set(endpoints.map(({ service }) => service))].map((service) => {
    const rows = endpoints.filter((endpoint) => endpoint.service === service).map(toRow);
    return `#### ${service}\n\n${table(["method", "REST", "status", "notes"], rows.sort())}`;
  });
  return [table(["status", "methods", "meaning"], summary), ...tables].join("\n\n");
}

function toRow(endpoint: Endpoint): readonly string[] {
  const { name, bindings, path } = endpoint.method;
  const { status, notes } = getSupport(endpoint);
  const routes = bindings.map(
    (route) => `${route.verb} ${route.path.replaceAll(/\{[\w.]+\}/g, "…")}`,
  );
  const versions = lndVersions.filter(
    (version) => apiStatus(methodKey(path), version) !== "absent",
  );
  const since = versions[0] === lndVersions[0] ? [] : [`Since ${versions[0]}.`];
  const until = versions.includes("master") ? [] : [`Up to ${versions.at(-1)}.`];
  return [codeList([name]), codeList(routes), status, [...since, ...until, ...notes].join(" ")];
}

/**
 * Returns how far a method is supported. Throws if a refused method has no reason in `lndRefusals`.
 */
function getSupport({ service, method, handler }: Endpoint): {
  status: keyof typeof meanings;
  notes: readonly string[];
} {
  if (inactiveServices.some((inactive) => inactive.service === service))
    return { status: "inactive", notes: [] };
  if (handler === undefined) {
    const name = `${service.split(".")[1]}.${method.name}`;
    const reason = lndRefusals.find(({ calls }) => calls.test(name))?.reason;
    if (reason === undefined) throw new Error(`lndRefusals gives no reason for ${name}`);
    return {
      status: "refused",
      notes: [`${reason.replace(/^./, (first) => first.toUpperCase())}.`],
    };
  }
  const rules = getFieldRules(method);
  const refused = rules.flatMap((rule) => rule.refused ?? []);
  const accepted = rules.flatMap((rule) => Object.entries(rule.noEffect ?? {}));
  const notes = [...new Set(accepted.map(([, reason]) => reason))].map((reason) => {
    const fields = accepted.filter(([, text]) => text === reason).map(([field]) => field);
    return `No effect: ${codeList(fields)} (${reason}).`;
  });
  if (refused.length === 0) return { status: "served", notes };
  return { status: "partial", notes: [`Refused: ${codeList(refused)}.`, ...notes] };
}
