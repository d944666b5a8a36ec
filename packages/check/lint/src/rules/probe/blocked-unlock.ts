import type { CheckRule } from "../rule.ts";

const wait = (states: string) => `until lncli state | grep -qw ${states}; do sleep 1; done`;

/** PROBE026: lnd serves only after the unlock, so a script cannot wait for that first. */
export const blockedUnlock: CheckRule = {
  id: "PROBE026",
  family: "probe",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "nothing else unlocks the wallet" },
  },
  title: "a script that waits for lnd to serve before it unlocks the wallet",
  reason:
    "lnd stays in LOCKED until its wallet is unlocked. A script that first waits for SERVER_ACTIVE, or for getinfo to succeed, never reaches its unlock.",
  advice:
    "Before the unlock, query the state and accept LOCKED too: `grep -qw -e LOCKED -e SERVER_ACTIVE`. Wait for SERVER_ACTIVE alone only after it.",
  example: {
    wrong: `${wait("SERVER_ACTIVE")}\nlncli unlock --stdin < /secrets/password`,
    right: `${wait("-e LOCKED -e SERVER_ACTIVE")}\nlncli unlock --stdin < /secrets/password`,
  },
  check: {
    *probe({ probe: { blockedUnlock } }) {
      if (blockedUnlock === undefined) return;
      yield {
        message:
          "this wait never ends while the wallet is locked, so the unlock after it never runs",
        position: blockedUnlock.position,
      };
    },
  },
};
