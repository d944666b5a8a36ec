const noTransfer = "a member that was frozen does not stand for election when it goes on";

/** The facts that do not hold on our etcd, by incident, each with the reason. */
export const differences: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "MoveLeader names a frozen member": {
    "the named member takes the lead after all when it goes on": noTransfer,
    "it can be played to its end": noTransfer,
  },
};
