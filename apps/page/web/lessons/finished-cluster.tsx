import { coreQuestions } from "../../src/course/curriculum.ts";
import { classes } from "../ui/classes.ts";

type CoreLesson = (typeof coreQuestions)[number]["lesson"];

const description =
  "A proxy probes three machines, and sends customers to the leader. Each machine runs lnd under a watchdog with the handover. All of them hold a lease in etcd, and only the leader passes the fence of Postgres.";

/** The cluster that the core path builds. Each part has the number of the lesson that added it. */
export function FinishedCluster() {
  return (
    <div class="finished" role="img" aria-label={description}>
      <div class="tier">
        <b>Proxy</b> sends customers to the node that passes the <Part lesson="proxy-lies" />
      </div>
      {["lnd-1", "lnd-2", "lnd-3"].map((name, index) => (
        <div key={name} class={classes("machine", index === 0 && "leading")}>
          <p>
            <b>{name}</b> {index === 0 ? "leader" : "standby"}
          </p>
          <Part lesson="two-leaders" />
          <Part lesson="pay-again" />
        </div>
      ))}
      <div class="tier data">
        <Part lesson="frozen" />
        <Part lesson="postgres-has-no-lock" name="Postgres" />
        <span>holds the data</span>
      </div>
      <div class="tier election">
        <Part lesson="crash-or-goodbye" />
        <b>etcd, three members</b>
        <span>elects the leader</span>
      </div>
    </div>
  );
}

function Part({ lesson, name }: { lesson: CoreLesson; name?: string }) {
  const index = coreQuestions.findIndex((question) => question.lesson === lesson);
  return (
    <span class="cluster-part">
      <span class="part-number">{index + 1}</span>
      {name ?? coreQuestions[index]?.part}
    </span>
  );
}

/** The parts that the cluster has after a lesson of the core path, ending with the new one. */
export function PartsSoFar({ lesson }: { lesson: string }) {
  const count = coreQuestions.findIndex((question) => question.lesson === lesson) + 1;
  return (
    <p class="parts-so-far">
      <span class="quiet">The cluster so far:</span>
      {coreQuestions.slice(0, count).map((question) => (
        <Part key={question.lesson} lesson={question.lesson} />
      ))}
    </p>
  );
}
