import { LndError } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";
import { channelFields } from "./channel-fields.ts";
import type { MethodFieldRule } from "./field-rules.ts";
import { nodeFields } from "./node-fields.ts";
import { paymentFields } from "./payment-fields.ts";
import { listPopulatedFields } from "./set-fields.ts";

const allRules = [...nodeFields, ...paymentFields, ...channelFields];

/** Returns the field rules for a method. */
export function getFieldRules({ path }: MethodDefinition): readonly MethodFieldRule[] {
  return allRules.filter(({ method }) => method.path === path);
}

/** Wraps an endpoint so that it rejects requests that set an unsupported field. */
export function refuseFields(endpoint: Endpoint, rules = getFieldRules(endpoint.method)): Endpoint {
  const refused = new Set(rules.flatMap((rule) => rule.refused ?? []));
  if (refused.size === 0) return endpoint;
  const { name, requestType } = endpoint.method;
  return mapMessages(endpoint, () => ({
    request(request) {
      for (const { path, field, value } of listPopulatedFields(requestType, request)) {
        const names = field.kind === "enum" ? [path, `${path}=${value}`] : [path];
        const found = names.find((name) => refused.has(name));
        if (found !== undefined) throw new LndError("notSimulated", `${name} with ${found}`);
      }
      return request;
    },
  }));
}
