apiVersion: v1
kind: Service
metadata: {name: lnd}
spec: {selector: {app: lnd}, ports: [{port: 10009}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  serviceName: lnd
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: lnd}}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      initContainers:
      - name: gate
        image: leaderlab
        restartPolicy: Always
        args: [proxy, "--node=127.0.0.1:10009", "--admin=0.0.0.0:9110"]
        readinessProbe: {httpGet: {path: /ready, port: 9110}}
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.20.0-beta
        args: [--rpclisten=0.0.0.0, --restlisten=0.0.0.0, --cluster.enable-leader-election]
