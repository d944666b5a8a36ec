apiVersion: apps/v1
kind: Deployment
metadata: {name: lnd}
spec:
  strategy: {type: Recreate}
  replicas: 3
  selector: {matchLabels: {app: lnd}}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.20.0-beta
        args: [--cluster.enable-leader-election, --db.backend=etcd, --db.etcd.host=etcd:2379]
        readinessProbe: {exec: {command: [sh, -c, "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}, timeoutSeconds: 5}
