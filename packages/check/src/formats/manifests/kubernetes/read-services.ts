import type { DisruptionBudget, Service } from "../../../model/deployment/workload.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { countAt } from "./read-control.ts";
import { textsAt } from "./read-pods.ts";

/** Reads a Service's selector and ports. */
export function readService(root: YamlNode, writer: ObjectWriter): Service {
  const ports = itemsAt(root, "spec", "ports");
  return {
    ...writer.describeObject(root, "ports"),
    selector: textsAt(root, "spec", "selector"),
    isHeadless: textAt(root, "spec", "clusterIP") === "None",
    publishesNotReady: textAt(root, "spec", "publishNotReadyAddresses") === "true",
    targets: ports.flatMap((port) => textAt(port, "targetPort") ?? textAt(port, "port") ?? []),
  };
}

/** Reads a PodDisruptionBudget. */
export function readBudget(root: YamlNode, writer: ObjectWriter): DisruptionBudget {
  const spec = nodeAt(root, "spec");
  const [minAvailable, maxUnavailable] = [
    countAt(spec, "minAvailable"),
    countAt(spec, "maxUnavailable"),
  ];
  return {
    ...writer.describeObject(root, "selector"),
    selector: new Map([
      ...textsAt(spec, "selector", "matchLabels"),
      ...itemsAt(spec, "selector", "matchExpressions").flatMap(toLabel),
    ]),
    ...(minAvailable !== undefined && { minAvailable }),
    ...(maxUnavailable !== undefined && { maxUnavailable }),
    evictsUnready: textAt(spec, "unhealthyPodEvictionPolicy") === "AlwaysAllow",
  };
}

/**
 * Converts a single-valued expression such as `{key: app, operator: In, values: [lnd]}` to a label.
 */
function toLabel(expression: YamlNode): readonly (readonly [string, string])[] {
  const key = textAt(expression, "key");
  const [value, ...others] = itemsAt(expression, "values").map((item) => textAt(item));
  const hasSingleValue = textAt(expression, "operator") === "In" && others.length === 0;
  return hasSingleValue && key !== undefined && value !== undefined ? [[key, value]] : [];
}
