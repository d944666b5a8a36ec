import type { NodeView } from "./node-view.ts";

/**
 * The node, member or program that the fault buttons act on. It follows the leader until the user
 * chooses another, and again once the chosen node has died.
 */
export class Selection {
  #name = "lnd-1";
  /** The state in which the user chose it. Undefined while it follows the leader. */
  #chosenWhile: "running" | "dead" | undefined;

  get name(): string {
    return this.#name;
  }

  choose(name: string, nodes: readonly NodeView[]): void {
    this.#name = name;
    const isDead = nodes.find((node) => node.name === name)?.appearance === "dead";
    this.#chosenWhile = isDead ? "dead" : "running";
  }

  /** Forgets the user's choice, and follows the leader again. */
  release(): void {
    this.#follow("");
  }

  /** Moves on to the leader if it is due. `names` is everything that can be selected. */
  update(names: readonly string[], nodes: readonly NodeView[]): void {
    const leader = nodes.find(({ appearance }) => ["leads", "failing"].includes(appearance));
    // While a lab starts, its members appear before its nodes.
    const isStandIn =
      this.#chosenWhile === undefined && !nodes.some(({ name }) => name === this.#name);
    if (!names.includes(this.#name) || (isStandIn && nodes.length > 0))
      this.#follow(leader?.name ?? names[0] ?? this.#name);
    const node = nodes.find(({ name }) => name === this.#name);
    if (node === undefined) return;
    if (this.#chosenWhile === "dead" && node.appearance !== "dead") this.#chosenWhile = "running";
    if (leader !== undefined && this.#isDue(node)) this.#follow(leader.name);
  }

  #isDue({ appearance, queuePosition, isPartitioned }: NodeView): boolean {
    // A dead node stays selected while its key still holds up the failover.
    if (appearance === "dead") return this.#chosenWhile !== "dead" && queuePosition === 0;
    // A frozen or partitioned node stays selected, because its buttons undo the fault.
    return this.#chosenWhile === undefined && appearance === "waits" && !isPartitioned;
  }

  #follow(name: string): void {
    this.#name = name;
    this.#chosenWhile = undefined;
  }
}
