import type {
  CommandNode,
  PipelineNode,
  SimpleCommandNode,
  StatementNode,
} from "../machine/just-bash.ts";
import type { CommandUse } from "../machine/machine.ts";

/** Determines for each command of a script whether its exit code is tested and its output is read. */
export function analyzeUses(
  statements: readonly StatementNode[],
): ReadonlyMap<SimpleCommandNode, CommandUse> {
  const uses = new Map<SimpleCommandNode, CommandUse>();
  new UseAnalyzer(uses).visitList(statements, { isTested: true, isRead: false });
  return uses;
}

class UseAnalyzer {
  readonly #uses: Map<SimpleCommandNode, CommandUse>;

  constructor(uses: Map<SimpleCommandNode, CommandUse>) {
    this.#uses = uses;
  }

  visitList(statements: readonly StatementNode[], use: CommandUse): void {
    for (const [index, { pipelines }] of statements.entries()) {
      const isTested = pipelines.length > 1 || (use.isTested && index === statements.length - 1);
      for (const pipeline of pipelines) this.#visitPipeline(pipeline, { ...use, isTested });
    }
  }

  #visitPipeline({ commands, negated }: PipelineNode, use: CommandUse): void {
    for (const [index, command] of commands.entries()) {
      const isLast = index === commands.length - 1;
      const isTested = isLast && (use.isTested || negated);
      this.#visitCommand(command, { isTested, isRead: use.isRead || !isLast });
    }
  }

  #visitCommand(node: CommandNode, use: CommandUse): void {
    const testedUse = { ...use, isTested: true };
    switch (node.type) {
      case "SimpleCommand":
        this.#uses.set(node, use);
        break;
      case "If":
        for (const { condition, body } of node.clauses) {
          this.visitList(condition, testedUse);
          this.visitList(body, use);
        }
        if (node.elseBody !== null) this.visitList(node.elseBody, use);
        break;
      case "While":
      case "Until":
        this.visitList(node.condition, testedUse);
        this.visitList(node.body, { ...use, isTested: false });
        break;
      case "For":
      case "CStyleFor":
      case "Group":
      case "Subshell":
        this.visitList(node.body, use);
        break;
      case "Case":
        for (const { body } of node.items) this.visitList(body, use);
        break;
      case "FunctionDef":
        this.#visitCommand(node.body, testedUse);
        return;
    }
    this.#visitSubstitutions(node, use);
  }

  #visitSubstitutions(value: unknown, use: CommandUse): void {
    if (typeof value !== "object" || value === null) return;
    const { type } = value as { readonly type?: string };
    if (type === "Statement") return;
    if (type === "CommandSubstitution" || type === "ProcessSubstitution") {
      const { body } = value as { readonly body: { readonly statements: StatementNode[] } };
      this.visitList(body.statements, { isTested: use.isTested, isRead: true });
      return;
    }
    for (const part of Object.values(value)) this.#visitSubstitutions(part, use);
  }
}
