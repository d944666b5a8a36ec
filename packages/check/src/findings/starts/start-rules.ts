import type { Rule } from "../../model/rule.ts";

/** Rules about how compose and systemd start nodes, and about invalid lnd options. */
export const startRules = {
  START002: {
    family: "start",
    severity: "error",
    title: "a service that waits for the health of a container without a healthcheck",
    reason:
      "Compose refuses to wait for `service_healthy` when a container has no healthcheck, and lnd's own image has none.",
    advice:
      "Depend on `service_started`. A node without an election can have a healthcheck instead: timeout 4 lncli state | grep -q SERVER_ACTIVE.",
    example: {
      wrong:
        "lnd: {image: lightninglabs/lnd}\napp: {depends_on: {lnd: {condition: service_healthy}}}",
      right:
        'lnd:\n  image: lightninglabs/lnd\n  healthcheck: {test: ["CMD-SHELL", "lncli state | grep -q SERVER_ACTIVE"]}\napp: {depends_on: {lnd: {condition: service_healthy}}}',
    },
  },
  START003: {
    family: "start",
    severity: "error",
    title: "a service that waits for the health of a standby",
    reason:
      "Only the leader serves, so a healthcheck that asks for that fails on every standby. Compose gives up as soon as one of the containers that a service depends on is unhealthy.",
    advice:
      "Depend on a proxy that finds the leader, such as `leaderlab proxy`, or on `service_started`, and let the app wait for a leader.",
    example: {
      wrong:
        "app:\n  depends_on:\n    lnd-1: {condition: service_healthy}\n    lnd-2: {condition: service_healthy}",
      right: "app:\n  depends_on: [lnd-1, lnd-2, leader-proxy]",
    },
  },
  START004: {
    family: "start",
    severity: "error",
    title: "systemd kills healthy nodes",
    reason:
      "With Type=notify a service counts as started once it reports readiness, which lnd does only after winning the election. A standby never reports it, so systemd kills it after TimeoutStartSec. The same happens to an ExecStartPost that waits for a leader. With Type=forking systemd waits for lnd to fork, which it never does; and lnd never sends the pings that WatchdogSec expects.",
    advice: "Use Type=simple, or TimeoutStartSec=infinity with Type=notify.",
    example: {
      wrong: "Type=notify\nTimeoutStartSec=1200",
      right: "Type=notify\nTimeoutStartSec=infinity",
    },
  },
  START005: {
    family: "start",
    severity: "warning",
    title: "a node that loses leadership is not restarted",
    reason:
      "A leader that cannot confirm that it still leads stops, with exit code 0. Neither Restart=on-failure nor Docker's on-failure starts it again. An etcd outage can therefore take down every node.",
    advice: "Use Restart=always for systemd, and restart: unless-stopped for compose.",
    example: { wrong: "Restart=on-failure", right: "Restart=always" },
  },
  START006: {
    family: "start",
    severity: "error",
    title: "an option that lnd refuses",
    reason:
      "lnd refuses to start when its command line or lnd.conf has an option or a section that its version does not know, an option in the wrong section, or a value that it cannot use.",
    advice: "Compare the option with `lnd --help` and sample-lnd.conf of your version.",
    example: { wrong: "db.etcd.certfile=/etcd.pem", right: "db.etcd.cert_file=/etcd.pem" },
  },
  START007: {
    family: "start",
    severity: "error",
    title: "a pod that waits for its own lnd before it starts lnd",
    reason:
      "The kubelet starts lnd only after every init container has ended and every native sidecar has passed its startup probe. If one of them waits for that lnd, the pod never starts.",
    advice: "Move the wait into an ordinary container of the pod, or into the pod of the client.",
    example: {
      wrong: "initContainers: [{command: [sh, -c, 'until lncli state; do sleep 1; done']}]",
      right:
        "containers: [{name: lnd}, {command: [sh, -c, 'until lncli state; do sleep 1; done; …']}]",
    },
  },
  START008: {
    family: "start",
    severity: "warning",
    title: "a shell that does not pass SIGTERM on to lnd",
    reason:
      "Only a container's main process gets SIGTERM. If that is a shell which runs lnd as its child, lnd is killed after the grace period without resigning, and the next node waits until the leader's session has expired.",
    advice:
      "Start lnd with exec, and not in a pipeline or in the background. Or forward the signal with a trap.",
    example: { wrong: "sh -c 'lnd | tee lnd.log'", right: "sh -c 'exec lnd'" },
  },
} as const satisfies { readonly [id: string]: Rule };
