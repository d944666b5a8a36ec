---
apiVersion: v1
kind: ConfigMap
metadata:
  name: lnd-proxy
  namespace: payments
data:
  haproxy.cfg: |
    global
        maxconn 2000
    resolvers kube
        parse-resolv-conf
        hold valid 5s
    defaults
        mode tcp
        timeout connect 3s
        timeout client 12h
        timeout server 12h
        timeout check 2s
    frontend lnd
        bind :10009
        bind :8080
        bind :9735
        default_backend leader
    backend leader
        option httpchk GET /v1/state
        http-check expect rstring (RPC|SERVER)_ACTIVE
        default-server check port 8080 check-ssl verify none inter 2s fall 2 rise 1 on-marked-down shutdown-sessions resolvers kube init-addr none
        server lnd-0 lnd-0.lnd-nodes.payments.svc.cluster.local
        server lnd-1 lnd-1.lnd-nodes.payments.svc.cluster.local
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd-proxy
  namespace: payments
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels: {app: lnd-proxy}
  template:
    metadata:
      labels: {app: lnd-proxy}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: lnd-proxy}
      containers:
        - name: haproxy
          image: haproxy:3.0-alpine
          readinessProbe:
            tcpSocket: {port: 10009}
            initialDelaySeconds: 10
          volumeMounts: [{name: config, mountPath: /usr/local/etc/haproxy}]
      volumes:
        - {name: config, configMap: {name: lnd-proxy}}
---
apiVersion: v1
kind: Service
metadata:
  name: lnd
  namespace: payments
spec:
  selector: {app: lnd-proxy}
  ports:
    - {name: grpc, port: 10009}
    - {name: rest, port: 8080}
    - {name: p2p, port: 9735}
