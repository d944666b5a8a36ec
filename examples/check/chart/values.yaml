replicas: 3
image: lightninglabs/lnd:v0.21.2-beta
# A standby is never ready, so a rolling update waits for it forever. OnDelete works.
updateStrategy: RollingUpdate
