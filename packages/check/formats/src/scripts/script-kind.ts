import type { FileKind } from "@leaderlab/check-model";
import { readScriptFile } from "./read-script-file.ts";

export function hasShellShebang(text: string): boolean {
  return /^#!.*\b(sh|bash|dash|ash)\b/.test(text);
}

export const scriptKind: FileKind = {
  name: "script",
  recognises: ({ file, text }) =>
    !/\.(ya?ml|json|toml|cfg|conf)$/.test(file) &&
    /\b(lncli|curl|nc|grep|jq|pidof|pgrep|grpc_health_probe)\b/.test(text),
  read: readScriptFile,
};
