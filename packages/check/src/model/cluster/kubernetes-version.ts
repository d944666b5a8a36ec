/**
 * How StatefulSets count pods that are not ready in a rolling update. `one by one`: up to 1.34, and again in 1.35.4 and
 * 1.36. `within a budget`: 1.35.0 to 1.35.3, where unready old pods use up maxUnavailable. `unready first`: from 1.37 on.
 */
export type KubernetesVersion = "one by one" | "within a budget" | "unready first";

/** The newest version that behaves like those that most clusters run. */
export const defaultKubernetesVersion = "1.34";

/** Whether a text is a version of Kubernetes that can be played. */
export const isKubernetesVersion = (text: string) => kubernetesVersion(text) !== undefined;

/** What a version such as `1.35` or `v1.37.2` does; undefined when the text is not a version. */
export function kubernetesVersion(text: string): KubernetesVersion | undefined {
  const [, major, minor, patch = "0"] = /^v?(\d+)\.(\d+)(?:\.(\d+))?(?:[-+].*)?$/.exec(text) ?? [];
  if (major !== "1" || minor === undefined) return undefined;
  if (Number(minor) >= 37) return "unready first";
  return Number(minor) === 35 && Number(patch) < 4 ? "within a budget" : "one by one";
}
