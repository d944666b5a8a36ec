import { type Range, SourceError, SourcePositions, type SourceText } from "@leaderlab/check-model";
import { Arg, Copy, DockerfileParser, From, Healthcheck, type Instruction } from "dockerfile-ast";
import { interpolate } from "../common/compose-variables.ts";

/** A build stage, including what it inherits from the stages that it is built on. */
export interface Stage {
  /** The image at the root of its chain of FROM instructions. */
  readonly image: string;
  /** The text of its RUN instructions, with their here-documents. */
  readonly runs: string;
  /** The sources and the destination of each COPY and ADD instruction. */
  readonly copies: readonly (readonly string[])[];
  /** The files that `COPY <<EOF` creates: the range of their content, by destination path. */
  readonly inlineFiles: ReadonlyMap<string, Range>;
  /** The shell that runs commands in shell form, as set by SHELL. */
  readonly shell: readonly string[];
  readonly healthcheck?: Healthcheck;
  readonly instructions: readonly Instruction[];
}

/** A position as the parser reports it: lines and characters count from 0. */
type ParserPosition = ReturnType<Instruction["getRange"]>["start"];

/** Converts one of the parser's ranges to offsets. */
export function toOffsets(
  positions: SourcePositions,
  { start, end }: { readonly start: ParserPosition; readonly end: ParserPosition },
): Range {
  const toOffset = ({ line, character }: ParserPosition) =>
    positions.offsetOf(line + 1, character + 1);
  return [toOffset(start), toOffset(end)];
}

/** Parsing time grows faster than the number of lines. Real Dockerfiles have a few hundred. */
const maxLines = 10_000;

/**
 * Parses a Dockerfile and returns the stage that `docker build` produces by default. `givenArgs`
 * replace the defaults of its ARG instructions.
 */
export function readFinalStage(source: SourceText, givenArgs?: ReadonlyMap<string, string>): Stage {
  const positions = new SourcePositions(source);
  if (source.text.split("\n").length > maxLines) {
    throw new SourceError(
      `${source.file} has more than ${maxLines} lines: check its HEALTHCHECK with --command`,
    );
  }
  const stages = new Map<string, Stage>();
  const buildArgs = new Map<string, string>();
  let stage = emptyStage("");
  let name: string | undefined;
  for (const instruction of DockerfileParser.parse(source.text).getInstructions()) {
    if (instruction instanceof From) {
      const image = interpolate(instruction.getImage() ?? "", {
        knownValues: buildArgs,
        containerOnly: new Set(),
      });
      // Stage names are case-insensitive.
      stage = stages.get(image.toLowerCase()) ?? emptyStage(image);
      name = instruction.getBuildStage()?.toLowerCase() ?? "";
    } else if (name !== undefined) {
      const instructions = [...stage.instructions, instruction];
      stage = applyInstruction({ ...stage, instructions }, instruction, positions);
    } else if (instruction instanceof Arg) {
      // Only the arguments before the first stage are in scope in FROM.
      for (const property of instruction.getProperties()) {
        const value = givenArgs?.get(property.getName()) ?? property.getValue();
        if (value !== null) buildArgs.set(property.getName(), value);
      }
    }
    if (name) stages.set(name, stage);
  }
  return stage;
}

function emptyStage(image: string): Stage {
  const shell = ["/bin/sh", "-c"];
  return { image, runs: "", copies: [], inlineFiles: new Map(), shell, instructions: [] };
}

function applyInstruction(
  stage: Stage,
  instruction: Instruction,
  positions: SourcePositions,
): Stage {
  if (instruction instanceof Healthcheck) return { ...stage, healthcheck: instruction };
  const args = () => instruction.getArguments().map((argument) => argument.getValue());
  switch (instruction.getKeyword()) {
    case "RUN":
      return { ...stage, runs: `${stage.runs}\n${instruction.getTextContent()}` };
    case "SHELL":
      return { ...stage, shell: parseExecForm(args().join(" ")) ?? stage.shell };
    case "COPY":
    case "ADD": {
      const [heredoc] = instruction instanceof Copy ? instruction.getHeredocs() : [];
      const content = heredoc?.getContentRange();
      if (content == null) {
        return { ...stage, copies: [...stage.copies, parseExecForm(args().join(" ")) ?? args()] };
      }
      const destination = args().find((word) => !word.startsWith("<<")) ?? "";
      const path = destination.endsWith("/") ? destination + heredoc?.getName() : destination;
      const inlineFiles = new Map(stage.inlineFiles).set(path, toOffsets(positions, content));
      return { ...stage, inlineFiles };
    }
    default:
      return stage;
  }
}

/** Parses arguments in exec form, such as `["lncli", "state"]`. Returns undefined for the shell form. */
export function parseExecForm(text: string): readonly string[] | undefined {
  if (!text.startsWith("[")) return undefined;
  try {
    const list: unknown = JSON.parse(text);
    const isStrings = Array.isArray(list) && list.every((word) => typeof word === "string");
    return isStrings && list.length > 0 ? list : undefined;
  } catch {
    return undefined;
  }
}
