import type { Position } from "../findings/finding.ts";

/** A Kubernetes Role or ClusterRole. */
export interface RbacRole {
  /** The role's kind and name, such as `Role labeler`. */
  readonly name: string;
  readonly isAggregated: boolean;
  readonly rules: readonly {
    readonly apiGroups: readonly string[];
    readonly resources: readonly string[];
    readonly verbs: readonly string[];
    readonly position: Position;
  }[];
  readonly position: Position;
}

/** A RoleBinding or ClusterRoleBinding. */
export interface RbacBinding {
  readonly role: string;
  readonly subjects: readonly {
    readonly kind: string;
    readonly name: string;
    readonly namespace: string | undefined;
  }[];
}
