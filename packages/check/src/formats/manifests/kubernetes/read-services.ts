import type { DisruptionBudget, Service } from "../../../model/deployment/workload.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { countAt } from "./read-control.ts";
import { textsAt } from "./read-pods.ts";

/** A Service; it leads to the pods that its selector matches. */
export function readService(root: YamlNode, writer: ObjectWriter): Service {
  const ports = itemsAt(root, "spec", "ports");
  return {
    ...writer.objectOf(root, "ports"),
    selector: textsAt(root, "spec", "selector"),
    isHeadless: textAt(root, "spec", "clusterIP") === "None",
    publishesNotReady: textAt(root, "spec", "publishNotReadyAddresses") === "true",
    targets: ports.flatMap((port) => textAt(port, "targetPort") ?? textAt(port, "port") ?? []),
  };
}

/** A PodDisruptionBudget. */
export function readBudget(root: YamlNode, writer: ObjectWriter): DisruptionBudget {
  const spec = nodeAt(root, "spec");
  const [minAvailable, maxUnavailable] = [
    countAt(spec, "minAvailable"),
    countAt(spec, "maxUnavailable"),
  ];
  return {
    ...writer.objectOf(root, "selector"),
    selector: new Map([
      ...textsAt(spec, "selector", "matchLabels"),
      ...itemsAt(spec, "selector", "matchExpressions").flatMap(onlyValue),
    ]),
    ...(minAvailable !== undefined && { minAvailable }),
    ...(maxUnavailable !== undefined && { maxUnavailable }),
    evictsUnready: textAt(spec, "unhealthyPodEvictionPolicy") === "AlwaysAllow",
  };
}

/** The label that `{key: app, operator: In, values: [lnd]}` asks for. */
function onlyValue(expression: YamlNode): readonly (readonly [string, string])[] {
  const key = textAt(expression, "key");
  const [value, ...others] = itemsAt(expression, "values").map((one) => textAt(one));
  const isOne = textAt(expression, "operator") === "In" && others.length === 0;
  return isOne && key !== undefined && value !== undefined ? [[key, value]] : [];
}
