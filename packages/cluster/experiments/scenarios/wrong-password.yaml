# yaml-language-server: $schema=./scenario.schema.json
version: 3
scenario: wrong-password
title: With a wrong unlock password, supervised followers crash-loop through the leadership and none serves
nodes: 3
ttl: 3s
wrongPassword: [lnd-2, lnd-3]
supervised: true
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - kill: lnd-1
  - await: { kind: exited, node: lnd-2 }
  - await: { kind: exited, node: lnd-3 }
  - await: { kind: exited, node: lnd-2 }
  - await: { kind: exited, node: lnd-3 }
expect:
  - event:
      kind: exited
      node: lnd-2
      code: 1
      message: >-
        error creating wallet config: error unlocking wallet with password from file: invalid passphrase for master
        public key
  - event: { kind: resigned, node: lnd-2 }
  - never: { kind: state, node: lnd-2, state: UNLOCKED }
  - never: { kind: state, node: lnd-3, state: UNLOCKED }
  - event: { kind: windowOpened, window: noLeader }
