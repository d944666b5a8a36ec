/**
 * The real lncli's other commands, which fail with a "not simulated" error. A name also covers its
 * subcommands. The value is the method that the command needs and that the simulated lnd
 * does not serve, or null if it has another reason.
 */
export const unsupportedCommands: ReadonlyMap<string, string | null> = new Map([
  ["autopilot disable", "Autopilot/ModifyStatus"],
  ["autopilot enable", "Autopilot/ModifyStatus"],
  ["autopilot query", "Autopilot/QueryScores"],
  ["deletefwdhistory", "Router/DeleteForwardingHistory"],
  ["importmc", "Router/XImportMissionControl"],
  ["loadmc", "Router/XImportMissionControl"],
  ["sendonionmessage", "Lightning/SendOnionMessage"],
  ["setmccfg", "Router/SetMissionControlConfig"],
  ["subscribeonionmessages", "Lightning/SubscribeOnionMessages"],
  ["wallet accounts import", "WalletKit/ImportAccount"],
  ["wallet accounts import-pubkey", "WalletKit/ImportPublicKey"],
  ["wallet removetx", "WalletKit/RemoveTransaction"],
  ["wallet submitpackage", "WalletKit/SubmitPackage"],
  // These subservers are always disabled.
  ["neutrino", null],
  ["tower", null],
  ["wtclient", null],
  // InitWallet is served, but refuses a watch-only wallet.
  ["createwatchonly", null],
  // These call no node.
  ["decryptdebugpackage", null],
  ["fish-completion", null],
  ["generatemanpage", null],
  ["profile", null],
]);
