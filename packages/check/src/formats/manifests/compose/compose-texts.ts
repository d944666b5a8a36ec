import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { textAt, type YamlNode, type YamlScalar } from "../../../model/files/yaml-node.ts";
import { type ScriptText, scriptFromScalar } from "../../../model/scripts/script-text.ts";
import { expanded, lostVariables, substitutionOf, variablesSetIn } from "./compose-variables.ts";

/** A text of a service as its container gets it. */
export interface ComposeScript {
  readonly text: ScriptText;
  /** The variables that compose took away. */
  readonly lost: ReturnType<typeof lostVariables>;
}

/** The texts of the files of one project, with their variables replaced. */
export class ComposeTexts {
  readonly #known: ReadonlyMap<string, string>;
  readonly #files = new Map<string, { source: SourceText; positions: SourcePositions }>();

  /** `known` has the variables of `.env`. */
  constructor(known: ReadonlyMap<string, string>) {
    this.#known = known;
  }

  add(source: SourceText): void {
    this.#files.set(source.file, { source, positions: new SourcePositions(source) });
  }

  /** A plain text, such as the name of an image. */
  at(node: YamlNode | undefined, ...path: readonly string[]): string | undefined {
    const text = textAt(node, ...path);
    return text === undefined ? undefined : this.expand(text);
  }

  expand(text: string): string {
    return expanded(text, { known: this.#known, inside: new Set() });
  }

  /** A command or a word of one. `given` are variables that only the container has. */
  script(scalar: YamlScalar, given: Iterable<string> = []): ComposeScript {
    const file = this.#files.get(scalar.position.file);
    if (file === undefined) throw new Error(`${scalar.position.file} is not part of the project`);
    const variables = {
      known: this.#known,
      inside: new Set([...given, ...variablesSetIn(scalar.text)]),
    };
    const { source, positions } = file;
    const substitution = substitutionOf(variables, scalar.position);
    return {
      text: scriptFromScalar(source, positions, scalar, substitution),
      lost: lostVariables(scriptFromScalar(source, positions, scalar), variables),
    };
  }
}
