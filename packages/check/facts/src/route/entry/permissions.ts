import {
  type DeployedProgram,
  hasPlaceholder,
  type Infrastructure,
  type RbacBinding,
} from "@leaderlab/check-model";
import { mayShareNamespace } from "./select-pods.ts";
import type { Mistake } from "./topology.ts";

type Subject = RbacBinding["subjects"][number];

const mayInclude = (items: readonly string[], wanted: string) =>
  items.some((item) => item === wanted || item === "*" || hasPlaceholder(item));

/**
 * Explains why a container may not patch pods. Returns undefined unless the files bind its
 * ServiceAccount and have every role that may apply to it.
 */
export function findMissingPermission(
  { subject, serviceAccount, namespace, text, env }: DeployedProgram,
  { roles = [], bindings = [] }: Infrastructure,
): Mistake | undefined {
  // With other credentials or a subresource, these RBAC rules may not apply.
  if (env.has("KUBECONFIG") || /kubeconfig|--(?:token|as|subresource)\b|\/status\b/i.test(text))
    return undefined;
  const isAccount = (item: Subject) =>
    item.kind === "ServiceAccount" && item.name === serviceAccount;
  const mayApply = (item: Subject) =>
    isAccount(item) ||
    hasPlaceholder(item.name) ||
    /^system:(?:authenticated|serviceaccounts)\b/.test(item.name) ||
    (item.kind === "User" && item.name.endsWith(`:${serviceAccount}`));
  const accountBinding = bindings.find(({ subjects }) =>
    subjects.some((item) => isAccount(item) && mayShareNamespace(item.namespace, namespace)),
  );
  const role = roles.find(({ name }) => name === accountBinding?.role);
  const rolesPerBinding = bindings
    .filter(({ subjects }) => subjects.some(mayApply))
    .map((binding) => roles.filter(({ name }) => name === binding.role));
  if (role === undefined || rolesPerBinding.some((found) => found.length === 0)) return undefined;
  const podRules = rolesPerBinding
    .flat()
    .flatMap(({ name, rules }) => rules.map((rule) => ({ ...rule, name })))
    .filter((rule) => mayInclude(rule.apiGroups, "") && mayInclude(rule.resources, "pods"));
  const mayPatch =
    podRules.some(({ verbs }) => mayInclude(verbs, "patch")) ||
    rolesPerBinding.flat().some(({ isAggregated }) => isAggregated);
  if (mayPatch) return undefined;
  const { name, position } = podRules[0] ?? role;
  return {
    message: `${subject} runs as ServiceAccount ${serviceAccount}, whose roles do not let it patch pods`,
    advice: `Give ${name} the rule {apiGroups: [""], resources: [pods], verbs: [get, patch]}.`,
    position,
  };
}
