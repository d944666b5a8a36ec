import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type LabOptions, launchLabWith } from "@leaderlab/lab-core";
import { labDefaults } from "@leaderlab/lab-core/options";

/** A call that waits for 60 s then takes about two. */
const hurriedSpeed = 30;

/**
 * Starts a lab as `startLab` does. Once it warns of an obstacle, what it takes for real time runs
 * faster until `slowDown` is called, so that a test need not sit through the timeout.
 */
export async function startHurriedLab(options: LabOptions) {
  const clock = createScaledClock(createRealClock());
  const warnings: string[] = [];
  const lab = await launchLabWith(options, {
    defaults: labDefaults.test,
    clock,
    random: createSystemRandom(),
    spell: String,
    isUnattended: true,
    warn(message) {
      warnings.push(message);
      if (message.startsWith("still waiting")) clock.setSpeed(hurriedSpeed);
    },
  });
  return Object.assign(lab, { warnings, slowDown: () => clock.setSpeed(1) });
}

export type HurriedLab = Awaited<ReturnType<typeof startHurriedLab>>;
