import { describeRestart } from "../../src/develop/connection.ts";
import { describeService } from "../../src/develop/describe-service.ts";
import { type ApiError, stalledLab } from "../runs/lab-api.ts";
import { Screen } from "../screens/screen.tsx";
import { useFields } from "../ui/use-fields.ts";
import { WithCode } from "../ui/with-code.tsx";
import { NetworkCard } from "./graph/network-card.tsx";
import { ActivityLists } from "./lists/activity-lists.tsx";
import { Notices } from "./notices.tsx";
import { type ConnectProps, defaultConnectSettings } from "./panel/connection.tsx";
import { SidePanel } from "./panel/side-panel.tsx";
import { usePanel } from "./panel/use-panel.ts";
import { TestPayments } from "./test-payments.tsx";
import { type Lab, LabContext, useLab, usePolledLab } from "./use-lab.ts";

/** The live lab's Develop view: connect an app, change its network, and watch what it does. */
export function DevelopScreen() {
  const [settings, bind] = useFields(defaultConnectSettings);
  const { lab, failure } = usePolledLab(settings.name);
  return (
    <Screen name="Develop" layout="develop" title="Develop" isLoading={!lab && !failure}>
      <main class="solo">
        <div class="develop">
          <LabContext value={lab}>
            {lab && <Workspace settings={settings} bind={bind} failure={failure} />}
            {!lab && failure && (
              <div class="work">
                <Title lab={undefined} failure={failure} />
              </div>
            )}
          </LabContext>
        </div>
      </main>
    </Screen>
  );
}

function Workspace(props: Omit<ConnectProps, "node"> & { failure: ApiError | undefined }) {
  const { failure, ...connect } = props;
  const lab = useLab();
  const panel = usePanel();
  const node = lab.appConnection;
  const openChannelTo = (to: string) =>
    panel.showForm({ form: "openChannel", from: lab.appNode, to });
  return (
    <>
      <div class="work">
        <Title lab={lab} failure={failure} />
        {!lab.isOffline && <Notices />}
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

function Title({ lab, failure }: { lab: Lab | undefined; failure: ApiError | undefined }) {
  const restart = describeRestart(lab?.connections.dir);
  const { title, advice } =
    failure?.noReply === "timeout"
      ? stalledLab
      : { title: "The lab is offline.", advice: `${restart.advice} \`${restart.command}\`` };
  const isOnline = lab !== undefined && !lab.isOffline;
  return (
    <div class="title">
      <h1>{isOnline ? describeService(lab) : title}</h1>
      <p class="quiet" role="status">
        {isOnline ? (
          `${lab.network.isReal ? "Real" : "Simulated"} lnd on ${lab.appConnection?.network ?? "regtest"}. No real funds.`
        ) : (
          <WithCode text={advice} />
        )}
      </p>
      {lab?.appConnection && <TestPayments />}
    </div>
  );
}
