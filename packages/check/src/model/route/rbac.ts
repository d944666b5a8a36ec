import type { Position } from "../finding.ts";

/** A Kubernetes Role or ClusterRole. */
export interface RbacRole {
  /** The role's kind and name, such as `Role labeler`. */
  readonly name: string;
  /** Whether it also gets the rules of other ClusterRoles. */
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
  /** The `name` of its role. */
  readonly role: string;
  readonly subjects: readonly {
    readonly kind: string;
    readonly name: string;
    readonly namespace: string | undefined;
  }[];
}
