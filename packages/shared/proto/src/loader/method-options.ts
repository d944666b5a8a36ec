import type { HttpBinding, MethodKind } from "../codec/service-definition.ts";

type HttpRule = Record<string, unknown>;

const verbs = ["get", "post", "put", "delete", "patch"] as const;

/** Returns the streaming kind of a method that proto-loader has loaded. */
export function getMethodKind(method: {
  readonly requestStream: boolean;
  readonly responseStream: boolean;
}): MethodKind {
  if (method.requestStream) return method.responseStream ? "bidi" : "clientStream";
  return method.responseStream ? "serverStream" : "unary";
}

/** Extracts the HTTP bindings from a method's `google.api.http` option. */
export function parseBindings(options: object): HttpBinding[] {
  const rule = (options as Record<string, HttpRule | undefined>)["(google.api.http)"];
  if (rule === undefined) return [];
  // The parser returns a single additional binding as an object, and several as an array.
  const additional = [rule["additional_bindings"] ?? []].flat() as HttpRule[];
  return [rule, ...additional].map(parseRule);
}

function parseRule(rule: HttpRule): HttpBinding {
  for (const verb of verbs) {
    const path = rule[verb];
    if (typeof path !== "string") continue;
    return { verb: verb.toUpperCase() as HttpBinding["verb"], path, hasBody: rule["body"] === "*" };
  }
  throw new Error(`a google.api.http rule has no path: ${JSON.stringify(rule)}`);
}
