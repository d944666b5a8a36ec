/**
 * How a Kubernetes version treats unready pods in the rolling update of a StatefulSet.
 *
 * - `one by one`: up to 1.34, from 1.35.4, and 1.36.
 * - `within a budget`: 1.35.0 to 1.35.3, where unready old pods count against maxUnavailable.
 * - `unready first`: from 1.37.
 */
export type KubernetesVersion = "one by one" | "within a budget" | "unready first";

/** The version that is simulated by default, which is the current release. */
export const defaultKubernetesVersion = "1.38";

/** Returns whether a string is a Kubernetes version that can be simulated. */
export const isKubernetesVersion = (text: string) => kubernetesVersion(text) !== undefined;

/** Returns the rollout behaviour of a version such as `1.35` or `v1.37.2`, or undefined if it is invalid. */
export function kubernetesVersion(text: string): KubernetesVersion | undefined {
  const [, major, minor, patch = "0"] = /^v?(\d+)\.(\d+)(?:\.(\d+))?(?:[-+].*)?$/.exec(text) ?? [];
  if (major !== "1" || minor === undefined) return undefined;
  if (Number(minor) >= 37) return "unready first";
  return Number(minor) === 35 && Number(patch) < 4 ? "within a budget" : "one by one";
}
