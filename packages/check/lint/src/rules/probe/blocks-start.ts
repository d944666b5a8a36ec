import type { CheckRule } from "../rule.ts";

/** PROBE016: Kubernetes does not probe a container until its postStart hook has finished. */
export const blocksStart: CheckRule = {
  id: "PROBE016",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a postStart hook that waits for the election",
  reason:
    "A container counts as started only after its postStart hook has finished. On a standby, a hook that waits for lnd to leave WAITING_TO_START blocks indefinitely, so the probes do not run and the pod does not become ready.",
  advice:
    "Let lnd open its wallet itself (--wallet-unlock-password-file), or do it in a sidecar; a hook must return immediately.",
  example: {
    wrong:
      "postStart: until lncli state | grep -q LOCKED; do sleep 1; done; lncli unlock --stdin < /secrets/password",
    right: "args: [--wallet-unlock-password-file=/secrets/password]",
  },
  explainsTiming: true,
  check: {
    *hook({ probe, standbys }) {
      if (standbys === "none" || probe.verdict("WAITING_TO_START") !== "no") return;
      yield {
        message: "this hook blocks while lnd waits to be elected, so the pod is never started",
        position: probe.position,
      };
    },
  },
};
