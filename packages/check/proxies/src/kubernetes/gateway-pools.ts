import {
  findEntry,
  itemsAt,
  nodeAt,
  numberAt,
  type ProxiedPool,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { timeoutOrDefault } from "../common/time-span.ts";
import { getName, type ListObjects, toProxyObject, toServicePool } from "./objects.ts";

/** Returns whether a gateway terminates a route's TLS, or a policy may change what reaches its backend. */
function isIntercepted(root: YamlNode, backend: YamlNode, listObjects: ListObjects): boolean {
  const parents = itemsAt(root, "spec", "parentRefs");
  const terminatesTls = (parent: YamlNode) =>
    listObjects(/^Gateway$/)
      .filter((gateway) => getName(gateway) === textAt(parent, "name"))
      .flatMap((gateway) => itemsAt(gateway, "spec", "listeners"))
      .filter((item) => [undefined, textAt(item, "name")].includes(textAt(parent, "sectionName")))
      .some(
        (item) =>
          textAt(item, "protocol") === "TLS" && textAt(item, "tls", "mode") !== "Passthrough",
      );
  const targets = [
    `${textAt(root, "kind")} ${getName(root)}`,
    `Service ${textAt(backend, "name")}`,
    ...parents.map((parent) => `Gateway ${textAt(parent, "name")}`),
  ];
  const mayApply = (policy: YamlNode) =>
    itemsAt(policy, "spec", "targetSelectors").length > 0 ||
    [nodeAt(policy, "spec", "targetRef"), ...itemsAt(policy, "spec", "targetRefs")].some((target) =>
      targets.includes(`${textAt(target, "kind")} ${textAt(target, "name")}`),
    );
  return parents.some(terminatesTls) || listObjects(/Policy$/).some(mayApply);
}

/** Returns a pool for each backend of a Gateway API route. */
export function gatewayPools(root: YamlNode, listObjects: ListObjects): readonly ProxiedPool[] {
  const protocol = /^(HTTP|GRPC|TLS|TCP)Route$/.exec(textAt(root, "kind") ?? "")?.[1];
  if (protocol === undefined) return [];
  return itemsAt(root, "spec", "rules").flatMap((rule) => {
    const backends = itemsAt(rule, "backendRefs").filter((item) => numberAt(item, "weight") !== 0);
    const idleLimits = ["request", "backendRequest"].flatMap((key) => {
      const entry = findEntry(nodeAt(rule, "timeouts"), key);
      if (entry === undefined) return [];
      const limit = timeoutOrDefault(`timeouts.${key}`, textAt(entry.value), 0);
      return [{ ...limit, position: entry.keyPosition, passesPings: false }];
    });
    const isStream = (protocol === "TLS" || protocol === "TCP") && backends.length === 1;
    return backends.map((backend) => ({
      ...toServicePool(root, backend, numberAt(backend, "port")),
      object: toProxyObject(root, isStream && !isIntercepted(root, backend, listObjects)),
      idleLimits,
      fixes: { PROXY004: { advice: "Set that timeout to 0s." } },
    }));
  });
}
