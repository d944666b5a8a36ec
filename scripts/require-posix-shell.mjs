// Runs before the npm scripts that use `exec`, which lets Ctrl-C and npm's signals reach Node
// directly. cmd.exe and PowerShell have no `exec`, but Git Bash as npm's script-shell does.
import { exitOnWindows } from "./install.mjs";

const isPosixShell = /(^|[\\/])(ba|da|z)?sh(\.exe)?$/i.test(
  process.env["npm_config_script_shell"] ?? "",
);
if (!isPosixShell) exitOnWindows("this npm script needs a POSIX shell");
