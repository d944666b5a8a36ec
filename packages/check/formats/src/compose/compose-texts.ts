import {
  type ScriptText,
  SourcePositions,
  type SourceText,
  scriptFromScalar,
  textAt,
  type YamlNode,
  type YamlScalar,
} from "@leaderlab/check-model";
import {
  createSubstitution,
  findUnescapedVariables,
  interpolate,
  listAssignedVariables,
} from "../common/compose-variables.ts";

/** A command from a compose file after variable interpolation. */
export interface ComposeScript {
  readonly text: ScriptText;
  /** The shell variables that compose's interpolation replaced with an empty string. */
  readonly unescapedVariables: ReturnType<typeof findUnescapedVariables>;
}

/** Reads strings from a compose project's files, with variables interpolated. */
export class ComposeInterpolator {
  readonly #knownValues: ReadonlyMap<string, string>;
  readonly #files = new Map<string, { source: SourceText; positions: SourcePositions }>();

  constructor(knownValues: ReadonlyMap<string, string>) {
    this.#knownValues = knownValues;
  }

  add(source: SourceText): void {
    this.#files.set(source.file, { source, positions: new SourcePositions(source) });
  }

  at(node: YamlNode | undefined, ...path: readonly string[]): string | undefined {
    const text = textAt(node, ...path);
    return text === undefined ? undefined : this.expand(text);
  }

  expand(text: string): string {
    return interpolate(text, { knownValues: this.#knownValues, containerOnly: new Set() });
  }

  /**
   * Interpolates a command or one of its arguments. `containerVariables` names the variables that
   * exist only in the container.
   */
  script(scalar: YamlScalar, containerVariables: Iterable<string> = []): ComposeScript {
    const file = this.#files.get(scalar.position.file);
    if (file === undefined) throw new Error(`${scalar.position.file} is not part of the project`);
    const variables = {
      knownValues: this.#knownValues,
      containerOnly: new Set([...containerVariables, ...listAssignedVariables(scalar.text)]),
    };
    const { source, positions } = file;
    const substitution = createSubstitution(variables, scalar.position);
    return {
      text: scriptFromScalar(source, positions, scalar, substitution),
      unescapedVariables: findUnescapedVariables(
        scriptFromScalar(source, positions, scalar),
        variables,
      ),
    };
  }
}
