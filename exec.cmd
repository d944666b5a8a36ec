@rem The npm scripts use the `exec` of POSIX shells, so that signals reach Node. This file stands in for it in cmd.exe.
@%*
