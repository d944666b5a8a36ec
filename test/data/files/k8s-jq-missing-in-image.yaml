apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd
  replicas: 3
  selector:
    matchLabels: {app: lnd}
  template:
    metadata:
      labels: {app: lnd}
    spec:
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.10.4-beta
        readinessProbe:
          exec:
            command: [sh, -c, "lncli state | jq -e '.state == \"SERVER_ACTIVE\"'"]
