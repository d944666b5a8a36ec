import {
  baseName,
  cleanPath,
  isOfficialImage,
  resolvePath,
  unknownValue,
} from "@leaderlab/check-model";
import { Copy, Env } from "dockerfile-ast";
import { parseExecForm, type Stage } from "./final-stage.ts";

interface ImageCopy {
  /** Its path in the build context. Undefined if it comes from another stage or a here-document. */
  readonly source: string | undefined;
  readonly destination: string;
}

/** The container settings that a Dockerfile defines. */
export interface ImageConfig {
  /** Undefined if it is inherited from an unknown base image. */
  readonly entrypoint: readonly string[] | undefined;
  readonly cmd: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly workdir: string;
  readonly user: string;
  /** The COPY and ADD entries, in reverse order. */
  readonly copies: readonly ImageCopy[];
}

const plainImage =
  /^(?:docker\.io\/)?(?:library\/)?(?:alpine|debian|ubuntu|golang|scratch)(?:[:@]|$)/;

/** Applies a stage's ENTRYPOINT, CMD, ENV, WORKDIR, USER, COPY and ADD instructions. */
export function readImageConfig({ image, instructions, shell }: Stage): ImageConfig {
  let entrypoint: ImageConfig["entrypoint"];
  if (isOfficialImage(image)) entrypoint = ["lnd"];
  else if (plainImage.test(image)) entrypoint = [];
  let cmd: readonly string[] = [];
  let workdir = "/";
  let user = "root";
  const env = new Map<string, string>();
  const copies: ImageCopy[] = [];
  for (const instruction of instructions) {
    const keyword = instruction.getKeyword();
    const words = instruction.getArguments().map((argument) => argument.getValue());
    const text = words.join(" ");
    const execForm = /^\[\s*\]$/.test(text) ? [] : parseExecForm(text);
    if (keyword === "ENTRYPOINT") entrypoint = execForm ?? [...shell, text];
    else if (keyword === "CMD") cmd = execForm ?? [...shell, text];
    else if (keyword === "USER") user = text;
    else if (keyword === "WORKDIR") workdir = resolvePath(workdir, text);
    else if (instruction instanceof Env) {
      for (const property of instruction.getProperties()) {
        const [name, value] = [property.getName(), property.getValue() ?? ""];
        // A build argument may have any value.
        env.set(name, value.includes("$") ? unknownValue(name) : value);
      }
    } else if (keyword === "COPY" || keyword === "ADD") {
      const paths = execForm ?? words;
      const destination = resolvePath(workdir, paths.at(-1) ?? "");
      const isOutsideContext =
        instruction instanceof Copy && (instruction.getFromFlag() !== null || text.includes("<<"));
      for (const source of paths.slice(0, -1)) {
        const inFolder = resolvePath(destination, baseName(cleanPath(source)));
        const copy = { source: isOutsideContext ? undefined : source };
        copies.unshift({ ...copy, destination }, { ...copy, destination: inFolder });
      }
    }
  }
  return { entrypoint, cmd, env, workdir, user, copies };
}
