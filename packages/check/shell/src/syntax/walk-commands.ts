import type { Block, ShellCommand } from "@leaderlab/check-model";

/** Yields every command of the blocks, including nested ones but not those in `$(…)`. */
export function* walkCommands(...blocks: readonly Block[]): Iterable<ShellCommand> {
  for (const { items } of blocks) {
    for (const item of items) yield* walk(item);
  }
}

function* walk(command: ShellCommand): Iterable<ShellCommand> {
  yield command;
  for (const part of childCommands(command)) yield* walk(part);
}

/** Returns a command's direct children in order, not including those in `$(…)`. */
export function childCommands(command: ShellCommand): readonly ShellCommand[] {
  switch (command.kind) {
    case "simple":
      return [];
    case "pipeline":
      return command.commands;
    case "and-or":
      return [command.first, ...command.rest.map((next) => next.command)];
    case "background":
      return [command.command];
    case "function":
      return [command.body];
    case "if": {
      const { clauses, otherwise } = command;
      const clauseCommands = clauses.flatMap(({ condition, body }) => [
        ...condition.items,
        ...body.items,
      ]);
      return [...clauseCommands, ...(otherwise?.items ?? [])];
    }
    case "loop":
      return [...command.condition.items, ...command.body.items];
    case "group":
    case "for":
      return command.body.items;
    case "case":
      return command.clauses.flatMap(({ body }) => body.items);
  }
}
