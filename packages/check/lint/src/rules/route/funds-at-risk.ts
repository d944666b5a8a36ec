import { type Facts, findUnpersistedData } from "@leaderlab/check-facts";
import { mainNames } from "@leaderlab/check-formats";
import {
  baseName,
  type DeclaredNode,
  findLastEntry,
  isEnabled,
  peerPort,
} from "@leaderlab/check-model";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { checkMainnetNodes, isOnMainnet } from "./mainnet-nodes.ts";

const allowCreate = "wallet-unlock-allow-create";
const skipMigration = "db.skip-native-sql-migration";

/** ROUTE014: the settings that the operator's handbook forbids. */
export const fundsAtRisk: CheckRule = {
  id: "ROUTE014",
  family: "route",
  impact: { consequence: "lost-funds" },
  title: "a setting that puts mainnet funds at risk",
  reason: `With ${allowCreate}, anyone who reaches a node that finds no wallet can create one from their own seed. With ${skipMigration}, lnd forgets every payment, so an app can pay twice. Promoting an asynchronous replica of Postgres can lose commits, and lnd may then publish an old channel state. A container loses its wallet and its channels when it is removed, unless they are on a persistent volume, in Postgres or in etcd.`,
  advice: "Remove the option.",
  example: { wrong: `${skipMigration}=true`, right: "db.use-native-sql=true" },
  isUnsimulated: true,
  check: {
    *deployment(facts) {
      yield* checkMainnetNodes(facts, (node) => checkWalletCreation(node, facts));
      yield* checkMainnetNodes(facts, checkMigration);
      yield* checkMainnetNodes(facts, (node) => checkDataDirectory(node, facts));
      for (const { group, links } of facts.routes) {
        const position = links.find((link) => link.kind === "database")?.asyncReplicasAt;
        if (position === undefined || !group.nodes.some(isOnMainnet)) continue;
        yield {
          about: { name: group.subject },
          message:
            "the replicas of its Postgres are asynchronous, so promoting one can lose a channel's funds",
          advice: "Set spec.postgresql.synchronous, as docs/guides/kubernetes.md describes.",
          position,
        };
      }
    },
  },
};

/** Matches loopback, a Unix socket, and a bare port, which lnd opens on localhost. */
const localAddress = /^(?:tcp[46]?:\/\/)?(?:localhost\b|127\.|\[?::1\b|unix|\d+$)/;

function* checkWalletCreation(node: DeclaredNode, { deployment }: Facts): Iterable<RuleMatch> {
  const listeners = isEnabled(node, "norest") ? ["rpclisten"] : ["rpclisten", "restlisten"];
  const open = listeners.find((option) => {
    const entries = node.entries.filter(({ name }) => name === option);
    const flags = entries.filter(({ isFlag }) => isFlag);
    // A flag replaces the lines of lnd.conf.
    return (flags.length > 0 ? flags : entries).some(({ value }) => !localAddress.test(value));
  });
  if (!isEnabled(node, allowCreate) || open === undefined) return;
  const isClustered = node.effective?.election === "yes";
  const compose = deployment.hosts?.find(({ name }) => name === node.subject)?.compose;
  const isUnpublished =
    !compose?.networkMode && compose?.ports.every(({ port }) => port === peerPort);
  if (isUnpublished && !isClustered) return;
  const uncertainty = isClustered ? undefined : { condition: "others can reach that address" };
  yield {
    message: `${allowCreate} lets anyone who reaches ${open} create a wallet from their own seed, if the node ever finds none`,
    advice: "Remove the option, and create the wallet once, with lnd on loopback.",
    impact: { consequence: "lost-funds", uncertainty },
    position: findLastEntry(node.entries, allowCreate)?.position,
  };
}

function* checkMigration(node: DeclaredNode): Iterable<RuleMatch> {
  if (!isEnabled(node, skipMigration)) return;
  const isIdle = node.effective?.database?.usesNativeSql === false;
  const condition = "you turn on db.use-native-sql";
  yield {
    message: `${skipMigration} makes lnd forget every payment and invoice when it moves to native SQL`,
    impact: { consequence: "lost-funds", uncertainty: isIdle ? { condition } : undefined },
    position: findLastEntry(node.entries, skipMigration)?.position,
  };
}

/** Returns the main Compose file, if it may give volumes to a service of a file that was read alone. */
function findBaseFile({ launch, subject }: DeclaredNode, { deployment, settings }: Facts) {
  const isMain = mainNames.includes(baseName(launch?.position.file ?? ""));
  if (deployment.project === undefined || isMain) return undefined;
  const words = ["volumes", subject.replace(/^.* /, "")];
  return mainNames.find((name) => words.every((word) => settings.readFile?.(name)?.includes(word)));
}

function* checkDataDirectory(node: DeclaredNode, facts: Facts): Iterable<RuleMatch> {
  // A cluster needs a shared database, which a volume cannot replace.
  if (node.effective?.election === "yes") return;
  // The part that was not judged may have the volume, and already keeps the project from passing.
  if (facts.deployment.project !== undefined && facts.deployment.unjudged?.length) return;
  const found = findUnpersistedData(node, facts.deployment.infrastructure);
  if (found === undefined) return;
  const { dataDir = "its data directory" } = found;
  const unread = findBaseFile(node, facts);
  yield {
    message: `lnd keeps its wallet and channels in ${dataDir}, which is on no persistent volume, so removing the container loses them`,
    advice: `Copy the data out of any running container first. Then mount a named volume or a volume claim at ${dataDir.replace(/(?<=.)\/data$/, "")}, or set --lnddir to where one is mounted.`,
    ...(unread && { impact: { consequence: "lost-funds", uncertainty: { unread } } }),
    position: node.launch?.position,
  };
}
