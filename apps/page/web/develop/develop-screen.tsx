import { describeRestart } from "../../src/develop/connection.ts";
import { describeAppNode, lacksBitcoind } from "../../src/develop/network-view.ts";
import { Screen } from "../screens/screen.tsx";
import { useFields } from "../ui/use-fields.ts";
import { BitcoindNotice } from "./bitcoind-notice.tsx";
import { NetworkCard } from "./graph/network-card.tsx";
import { ActivityLists } from "./lists/activity-lists.tsx";
import { type ConnectProps, defaultConnectSettings } from "./panel/connection.tsx";
import { SidePanel } from "./panel/side-panel.tsx";
import { usePanel } from "./panel/use-panel.ts";
import { TestPayments } from "./test-payments.tsx";
import { type Lab, LabContext, useLab, usePolledLab } from "./use-lab.ts";

/** The live lab's Develop view: connect an app, change its network, and watch what it does. */
export function DevelopScreen() {
  const [settings, bind] = useFields(defaultConnectSettings);
  const { lab, isOffline } = usePolledLab(settings.name);
  return (
    <Screen name="Develop" layout="develop" title="Develop" isLoading={!lab && !isOffline}>
      <main class="solo">
        <div class="develop">
          <LabContext value={lab}>
            {lab && <Workspace settings={settings} bind={bind} />}
            {!lab && isOffline && (
              <div class="work">
                <Title lab={undefined} />
              </div>
            )}
          </LabContext>
        </div>
      </main>
    </Screen>
  );
}

function Workspace(connect: Omit<ConnectProps, "node">) {
  const lab = useLab();
  const panel = usePanel();
  const node = lab.appConnection;
  const openChannelTo = (to: string) =>
    panel.showForm({ form: "openChannel", from: lab.appNode, to });
  return (
    <>
      <div class="work">
        <Title lab={lab} />
        {!lab.isOffline && lab.view.nodes.some(lacksBitcoind) && <BitcoindNotice />}
        {lab.view.nodes.length > 0 ? (
          <NetworkCard panel={panel} />
        ) : (
          <p class="card">This lab has no Lightning nodes. Start it with --nodes 1 or --peer.</p>
        )}
        {node && <ActivityLists onOpenChannel={openChannelTo} />}
      </div>
      {node && <SidePanel panel={panel} connect={{ ...connect, node }} />}
    </>
  );
}

function Title({ lab }: { lab: Lab | undefined }) {
  const { advice, command } = describeRestart(lab?.connections.dir);
  const isOnline = lab !== undefined && !lab.isOffline;
  return (
    <div class="title">
      <h1>{isOnline ? describeAppNode(lab.view, lab.calls) : "The lab is offline."}</h1>
      <p class="quiet" role="status">
        {isOnline ? (
          `Simulated lnd on ${lab.appConnection?.network ?? "regtest"}. No real funds.`
        ) : (
          <>
            {advice} <code>{command}</code>
          </>
        )}
      </p>
      {isOnline && lab.appConnection && <TestPayments />}
    </div>
  );
}
