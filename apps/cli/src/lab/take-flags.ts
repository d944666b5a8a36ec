/**
 * Removes leaderlab's own flags, such as `--dir FOLDER`, from the arguments of a program that it
 * imitates. They may be anywhere before `--`.
 */
export function takeFlags<Name extends string>(argv: readonly string[], names: readonly Name[]) {
  const rest = [...argv];
  const values: Partial<Record<Name, string>> = {};
  for (let index = 0; index < rest.length && rest[index] !== "--";) {
    const [, flag, attached] = /^--(\w+)(?:=(.*))?$/s.exec(rest[index] ?? "") ?? [];
    const name = names.find((candidate) => candidate === flag);
    if (name === undefined) {
      index++;
      continue;
    }
    const [, value] = rest.splice(index, attached === undefined ? 2 : 1);
    values[name] = attached ?? value ?? "";
  }
  return { values, rest };
}
