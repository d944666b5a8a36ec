import { type AppliedToxic, FaultError, type Undo } from "../common/fault-kind.ts";
import { formatLinkName, isLinkMeant } from "../common/link-name.ts";
import type { Link } from "./link.ts";

/** Every link of a cluster, by name. */
export class LinkRegistry {
  readonly #links: Link[] = [];

  /** The link names, in the order in which they were added. */
  get names(): readonly string[] {
    return this.#links.map(({ name }) => formatLinkName(name));
  }

  add(link: Link): void {
    this.#links.push(link);
  }

  remove(link: Link): void {
    const index = this.#links.indexOf(link);
    if (index >= 0) this.#links.splice(index, 1);
  }

  /**
   * Adds a toxic to every matching link. If none matches, it throws a FaultError that lists the
   * links, followed by `otherLinks`.
   */
  addToxic({ link: selector, direction, toxic }: AppliedToxic, otherLinks = ""): Undo {
    const links = this.#links.filter(({ name }) => isLinkMeant(name, selector));
    if (links.length === 0) {
      const { names } = this;
      const hint = names.length === 0 ? "there are no links" : `there are ${names.join(", ")}`;
      throw new FaultError(`unknown link ${formatLinkName(selector)}; ${hint}${otherLinks}`);
    }
    const applied = { toxic, direction };
    for (const link of links) link.check(applied);
    const undos = links.map((link) => link.addToxic(applied));
    return async () => {
      for (const undo of undos) await undo();
    };
  }

  /** The total number of bytes received on all links. */
  get traffic(): number {
    return this.#links.reduce((sum, { traffic }) => sum + traffic, 0);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#links.map((link) => link.stop()));
  }
}
