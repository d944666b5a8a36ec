const noTransfer = "a member that was frozen does not stand for election when it goes on";

/** Facts that are not so on ours, by incident, and why. */
export const differences: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "MoveLeader names a frozen member": {
    "the named member takes the lead after all when it goes on": noTransfer,
    "it can be played to its end": noTransfer,
  },
};
