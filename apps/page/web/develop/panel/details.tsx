import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { pluralize } from "@leaderlab/text";
import { useRef } from "preact/hooks";
import { isServing, type NodeConnection } from "../../../src/develop/connection.ts";
import { findSelection } from "../../../src/develop/network-selection.ts";
import { abbreviate, type ChannelView, type NodeView } from "../../../src/develop/network-view.ts";
import { clusterName } from "../../../src/view/money-view.ts";
import { toSentence } from "../../../src/view/to-sentence.ts";
import { Button } from "../../ui/button.tsx";
import { CopyButton } from "../../ui/copy-button.tsx";
import { Fact } from "../../ui/fact.tsx";
import type { Report } from "../lab-action.tsx";
import { closeChannel, mine, startNode, stopNode } from "../lab-commands.ts";
import { useLab } from "../use-lab.ts";
import { ChannelList } from "./channel-list.tsx";
import type { Panel } from "./use-panel.ts";

const sat = (amount: number) => `${formatSatoshis(amount)} sat`;

/** The selected node or channel. It stays mounted behind a form, whose opener may be in it. */
export function SelectionDetails({ panel }: { panel: Panel }) {
  const { view, isOffline, appConnection } = useLab();
  const heading = useRef<HTMLHeadingElement>(null);
  const { node, channel } = findSelection(view, panel.selection);
  // Each command of a channel removes its own button, so the focus moves to the heading.
  const run = (command: () => Promise<Report>) => {
    heading.current?.focus();
    void panel.action.run(command);
  };
  return (
    <fieldset disabled={isOffline} hidden={panel.requested.form !== undefined}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {channel ? `${channel.from} – ${channel.to}` : node?.name}
        </h2>
        <p class="quiet">{node ? summarizeNode(node, appConnection) : channel?.summary}</p>
      </header>
      {node && <NodeDetails key={node.name} node={node} panel={panel} />}
      {node && <ChannelList node={node} onSelect={panel.select} />}
      {channel && <ChannelDetails channel={channel} panel={panel} run={run} />}
    </fieldset>
  );
}

function summarizeNode({ isOwn, details, status }: NodeView, app: NodeConnection | undefined) {
  if (isOwn && status === "ready" && app?.kind === "node" && !isServing(app))
    return `Ready, but not at your app’s address, which is ${app.name}’s.`;
  const role = isOwn ? "Your app’s node" : details?.isPeer === false ? "Your node" : "A peer";
  return `${role}. ${toSentence(status === "unknown" ? "state unknown" : status)}`;
}

function NodeDetails({ node, panel }: { node: NodeView; panel: Panel }) {
  const { hasChain, network } = useLab();
  const { name, status, details, instances } = node;
  if (details === undefined) return null;
  const { pubkey, onChain, canSend, canReceive, peers } = details;
  const versions = new Set(instances.map(({ version }) => version));
  const unknown = `Unknown while ${status === "locked" ? "locked" : "offline"}`;
  const balances = [onChain === null ? unknown : sat(onChain.confirmed)];
  if (onChain?.unconfirmed) balances.push(`${sat(onChain.unconfirmed)} unconfirmed`);
  // Instances and balances change by the second, so old values would mislead.
  const isCurrent = status !== "unknown";
  const describeLimit = (amount: number) =>
    network.allowsDirectPayments && details.isOnline
      ? "Any amount, until a channel opens"
      : sat(amount);
  const [verb, command] = status === "stopped" ? ["Start", startNode] : ["Stop", stopNode];
  return (
    <>
      <dl class="properties">
        {pubkey !== null && <IdFact name="Pubkey" label="Copy pubkey" id={pubkey} />}
        <Fact name="Version">
          {[...versions].join(" and ")}, {network.isReal ? "real" : "simulated"}
        </Fact>
        {isCurrent && instances.length > 1 && (
          <Fact name="Instances">
            {instances.map((each) => `${each.name}: ${each.role?.toLowerCase()}`).join("\n")}
          </Fact>
        )}
        {isCurrent && hasChain && (
          <>
            <Fact name="On-chain">
              {balances.join("\n")}
              <Button class="text-button" onClick={() => panel.showForm({ form: "fund", name })}>
                Fund
              </Button>
            </Fact>
            <Fact name="Can send">{describeLimit(canSend)}</Fact>
            <Fact name="Can receive">{describeLimit(canReceive)}</Fact>
            <Fact name="Peers">{peers.join(", ") || "None"}</Fact>
          </>
        )}
      </dl>
      <div class="row actions">
        {hasChain && (
          <Button onClick={() => panel.showForm({ form: "openChannel", from: name })}>
            Open channel
          </Button>
        )}
        <Button data-deed={verb} onClick={() => panel.action.run(() => command(node))}>
          {verb}
        </Button>
        {details.isPeer && (
          <Button onClick={() => panel.showForm({ form: "removeNode", name })}>Remove</Button>
        )}
      </div>
    </>
  );
}

interface ChannelDetailsProps {
  readonly channel: ChannelView;
  readonly panel: Panel;
  readonly run: (command: () => Promise<Report>) => void;
}

function ChannelDetails({ channel, panel, run }: ChannelDetailsProps) {
  const { channelPoint, id, from, to, capacity, fromBalance, toBalance, status, blocksLeft } =
    channel;
  const inFlight = channel.htlcs.map((htlc) => `${sat(htlc.satoshis)} from ${htlc.from}`);
  const fees = capacity - fromBalance - toBalance - channel.inFlight;
  const side = useLab().view.nodes.find(({ name }) => name === panel.selection.node);
  // The lab knows your end of a channel only by the cluster's name.
  const end = side?.details?.isPeer ? side.name : clusterName;
  const closer = side?.details?.isOnline ? end : undefined;
  const close = (isForced: boolean) => run(() => closeChannel(channel, isForced, closer));
  return (
    <>
      <dl class="properties">
        <Fact name="Capacity">{sat(capacity)}</Fact>
        <Fact name={`${from} has`}>{sat(fromBalance)}</Fact>
        <Fact name={`${to} has`}>{sat(toBalance)}</Fact>
        <Fact name="In flight">{inFlight.join("\n") || "Nothing"}</Fact>
        {status !== "closing" && <Fact name="Kept for fees">{sat(fees)}</Fact>}
        <Fact name="Opened by">
          <Button class="text-button" onClick={() => panel.select({ node: from })}>
            {from}
          </Button>
        </Fact>
        <IdFact name="Point" label="Copy channel point" id={channelPoint} />
        {id !== null && <IdFact name="ID" label="Copy channel ID" id={id} />}
      </dl>
      <div class="row actions">
        {blocksLeft > 0 && (
          <Button onClick={() => run(() => mine(blocksLeft))}>
            Mine {pluralize(blocksLeft, "block")}
          </Button>
        )}
        {status === "open" && <Button onClick={() => close(false)}>Close</Button>}
        {status !== "closing" && <Button onClick={() => close(true)}>Force close</Button>}
      </div>
      {status !== "closing" && closer && (
        <p class="quiet">{side?.name} would be the side that closes it.</p>
      )}
    </>
  );
}

function IdFact({ name, label, id }: { name: string; label: string; id: string }) {
  return (
    <Fact name={name}>
      <code title={id}>{abbreviate(id, 18)}</code>
      <CopyButton class="text-button" label={label} text={id}>
        Copy
      </CopyButton>
    </Fact>
  );
}
