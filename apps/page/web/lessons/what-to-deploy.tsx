import { toConfLines } from "@leaderlab/lnd-timing";
import { coreQuestions, lessonHash } from "../../src/course/curriculum.ts";
import { deployment, deploymentGuides, deploymentLimits } from "../../src/course/deployment.ts";
import { hasManual } from "../screens/host.ts";
import { CopyButton } from "../ui/copy-button.tsx";
import type { Course } from "./course.ts";
import { FinishedCluster } from "./finished-cluster.tsx";

/** The end of the core path: its cluster, why each part is there, how to get it, and its limits. */
export function WhatToDeploy({ course }: { course: Course }) {
  return (
    <div class="deploy">
      <section aria-label="The cluster and its parts">
        <FinishedCluster />
        <ol class="parts">
          {coreQuestions.map(({ lesson, part, why }, index) => (
            <li key={lesson}>
              <span class="part-number">{index + 1}</span>
              <p>
                <a href={`#${lessonHash(lesson)}`} title={`Lesson: ${course.titleOf(lesson)}`}>
                  {part}
                </a>
                {`. ${why}`}
              </p>
            </li>
          ))}
        </ol>
        <p>
          <strong>A real cluster belongs on Postgres.</strong> Most lessons keep the data in etcd,
          as lnd's guide does. But lnd will deprecate that, and no tool moves data out of etcd. The
          election stays there.
        </p>
        <p>
          <strong>One part is up to your app:</strong> it must retry a payment with the same
          invoice, so that it never pays twice.
        </p>
      </section>
      <div>
        <Setup />
        <section class="limits" aria-labelledby="limits">
          <h2 id="limits">What it doesn't survive</h2>
          <ul>
            {deploymentLimits.map(({ cause, effect }) => (
              <li key={cause}>
                <strong>{cause}</strong> {effect}
              </li>
            ))}
          </ul>
        </section>
      </div>
    </div>
  );
}

function Setup() {
  return (
    <section aria-labelledby="setup">
      <h2 id="setup">Set it up</h2>
      <Snippet name="the command" text={deployment.command}>
        This command writes all six parts for Kubernetes, on the test network signet. You provide
        etcd, Postgres and a Bitcoin node (bitcoind).
      </Snippet>
      <Snippet name="the settings" text={toConfLines(deployment.options).join("\n")}>
        It sets the lease, and the leader check that backs up the watchdog. Don't use them without
        the other parts.
      </Snippet>
      <Snippet name="the probe" text={deployment.probe}>
        {`It includes a readiness probe like this one, with timeoutSeconds: ${deployment.probeTimeoutSeconds}.`}
      </Snippet>
      <p class="guides">
        <span>These guides have every step, beginning with how to install leaderlab:</span>
        {deploymentGuides.map(({ name, title }) => (
          // Without the manual, the site has these guides as plain text.
          <a key={name} href={hasManual ? `manual/guides/${name}.html` : `${name}.txt`}>
            {title}
          </a>
        ))}
      </p>
    </section>
  );
}

function Snippet({ name, text, children }: { name: string; text: string; children: string }) {
  return (
    <div class="snippet-row">
      <p>{children}</p>
      <pre class={text.includes("\n[") ? "sections" : undefined}>
        {/* A line break inside a flag would make it look like two. */}
        {text.split(/(\s)/).map((word, index) => (
          <span key={index} class={index % 2 === 0 ? "term" : undefined}>
            {word}
          </span>
        ))}
      </pre>
      <CopyButton text={text}>
        Copy<span class="unseen"> {name}</span>
      </CopyButton>
    </div>
  );
}
