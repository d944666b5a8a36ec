import type { FieldValues, KubernetesObject, Workload } from "@leaderlab/check-model";

/** Returns the fields that report a match at a Kubernetes object. */
export const atObject = (about: KubernetesObject) => ({ about, position: about.position });

/** Returns the fields that stop a StatefulSet's pods from waiting for each other. */
export function parallelFields({ control }: Workload): FieldValues {
  if (control.kind !== "StatefulSet") return {};
  return {
    ...(!control.isParallel && { podManagementPolicy: "Parallel" }),
    ...(control.update !== "OnDelete" && { updateStrategy: { type: "OnDelete" } }),
  };
}
