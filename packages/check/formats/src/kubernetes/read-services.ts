import {
  type DisruptionBudget,
  itemsAt,
  type LabelExpression,
  nodeAt,
  type Service,
  SourceError,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { readBooleanField } from "./check-fields.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { countAt } from "./read-control.ts";
import { textsAt } from "./read-pods.ts";
import { findUnmodelledRouting } from "./unmodelled-fields.ts";

export function readService(root: YamlNode, writer: ObjectWriter): Service {
  const ports = itemsAt(root, "spec", "ports");
  return {
    ...writer.describeObject(root, "ports"),
    selector: textsAt(root, "spec", "selector"),
    isHeadless: textAt(root, "spec", "clusterIP") === "None",
    publishesNotReady: readBooleanField(nodeAt(root, "spec"), "publishNotReadyAddresses"),
    selectorPosition: (nodeAt(root, "spec", "selector") ?? root).position,
    isExternal: /^(?:LoadBalancer|NodePort)$/.test(textAt(root, "spec", "type") ?? ""),
    unmodelled: findUnmodelledRouting(nodeAt(root, "spec")),
    ports: ports.map((item) => {
      const target = nodeAt(item, "targetPort") ?? nodeAt(item, "port") ?? item;
      return {
        name: textAt(item, "name"),
        port: Number(textAt(item, "port")),
        target: textAt(target) ?? "",
        position: target.position,
      };
    }),
  };
}

export function readBudget(root: YamlNode, writer: ObjectWriter): DisruptionBudget {
  const spec = nodeAt(root, "spec");
  const minAvailable = countAt(spec, "minAvailable");
  const maxUnavailable = countAt(spec, "maxUnavailable");
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    throw new SourceError(
      "the API server refuses a budget with both minAvailable and maxUnavailable: remove one",
      spec?.position,
    );
  }
  const selector = nodeAt(spec, "selector");
  // An empty selector selects every pod, except in policy/v1beta1.
  const selectsPods =
    selector?.kind === "map" &&
    (selector.entries.length > 0 || textAt(root, "apiVersion") !== "policy/v1beta1");
  return {
    ...writer.describeObject(root, "selector"),
    selector: textsAt(spec, "selector", "matchLabels"),
    ...(selectsPods && {
      expressions: itemsAt(spec, "selector", "matchExpressions").map(readExpression),
    }),
    ...(minAvailable !== undefined && { minAvailable }),
    ...(maxUnavailable !== undefined && { maxUnavailable }),
    evictsUnready: textAt(spec, "unhealthyPodEvictionPolicy") === "AlwaysAllow",
  };
}

function readExpression(node: YamlNode): LabelExpression {
  const operators = ["In", "NotIn", "Exists", "DoesNotExist"] as const;
  const operator = operators.find((name) => name === textAt(node, "operator"));
  if (operator === undefined)
    throw new SourceError(`operator must be one of ${operators.join(", ")}`, node.position);
  return {
    key: textAt(node, "key") ?? "",
    operator,
    values: itemsAt(node, "values").map((item) => textAt(item) ?? ""),
  };
}
