import { SecretMasker } from "@leaderlab/secrets";
import type { RacedProgram } from "../live/raced-program.ts";

/** Returns a masker that knows the secrets in a program's arguments, environment and templates. */
export function createProgramMasker(
  { command, env, templates = [] }: RacedProgram,
  inheritedEnv: Readonly<Record<string, string | undefined>>,
): SecretMasker {
  const masker = new SecretMasker({ isGreedy: true });
  const toAssignments = (variables: typeof inheritedEnv = {}) =>
    Object.entries(variables).map(([name, value = ""]) => `${name}=${value}`);
  masker.learnCommand(command);
  masker.learnCommand([...toAssignments(env), ...toAssignments(inheritedEnv)]);
  for (const { text } of templates) masker.learn(text);
  return masker;
}
