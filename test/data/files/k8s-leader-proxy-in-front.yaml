apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  serviceName: lnd-nodes
  replicas: 3
  minReadySeconds: 100
  selector: {matchLabels: {app: lnd}}
  template:
    metadata: {labels: {app: lnd}}
    spec:
      containers:
      - name: lnd
        image: lightninglabs/lnd:v0.20.0-beta
        args: [--rpclisten=0.0.0.0, --restlisten=0.0.0.0, --cluster.enable-leader-election, --db.backend=etcd, --db.etcd.host=etcd:2379]
        readinessProbe: {exec: {command: [sh, -c, "timeout 4 lncli state >/dev/null"]}, timeoutSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: lnd-nodes}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: lnd}, ports: [{port: 10009}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: lnd-proxy}
spec:
  replicas: 2
  selector: {matchLabels: {app: lnd-proxy}}
  template:
    metadata: {labels: {app: lnd-proxy}}
    spec:
      containers:
      - name: proxy
        image: leaderlab
        args: [proxy, --node, "lnd-0.lnd-nodes:10009", --node, "lnd-1.lnd-nodes:10009", --node, "lnd-2.lnd-nodes:10009", --grpc, "0.0.0.0:10009", --admin, "0.0.0.0:9110"]
        readinessProbe: {httpGet: {path: /live, port: 9110}}
---
apiVersion: v1
kind: Service
metadata: {name: lnd}
spec: {selector: {app: lnd-proxy}, ports: [{port: 10009}]}
