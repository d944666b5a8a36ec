apiVersion: v1
kind: ConfigMap
metadata:
  namespace: lightning
  name: haproxy
data:
  haproxy.cfg: |
    global
        log stdout format raw local0
        maxconn 4000

    resolvers kube
        parse-resolv-conf
        hold valid 5s

    defaults
        mode tcp
        log global
        timeout connect 3s
        timeout client 12h
        timeout server 12h
        default-server resolvers kube init-addr last,libc,none

    listen rest
        bind :8080
        option httpchk GET /v1/state
        http-check expect string SERVER_ACTIVE
        server lnd-0 lnd-0.lnd-headless.lightning.svc.cluster.local:8080 check check-ssl verify none inter 2s fall 2 rise 1 on-marked-down shutdown-sessions
        server lnd-1 lnd-1.lnd-headless.lightning.svc.cluster.local:8080 check check-ssl verify none inter 2s fall 2 rise 1 on-marked-down shutdown-sessions

    listen grpc
        bind :10009
        server lnd-0 lnd-0.lnd-headless.lightning.svc.cluster.local:10009 track rest/lnd-0 on-marked-down shutdown-sessions
        server lnd-1 lnd-1.lnd-headless.lightning.svc.cluster.local:10009 track rest/lnd-1 on-marked-down shutdown-sessions

    listen p2p
        bind :9735
        server lnd-0 lnd-0.lnd-headless.lightning.svc.cluster.local:9735 track rest/lnd-0 on-marked-down shutdown-sessions
        server lnd-1 lnd-1.lnd-headless.lightning.svc.cluster.local:9735 track rest/lnd-1 on-marked-down shutdown-sessions
---
apiVersion: apps/v1
kind: Deployment
metadata:
  namespace: lightning
  name: haproxy
spec:
  replicas: 2
  selector:
    matchLabels:
      app: haproxy
  template:
    metadata:
      labels:
        app: haproxy
    spec:
      containers:
        - name: haproxy
          image: haproxy:2.6
          ports:
            - name: p2p
              containerPort: 9735
            - name: grpc
              containerPort: 10009
            - name: rest
              containerPort: 8080
          readinessProbe:
            tcpSocket:
              port: rest
          volumeMounts:
            - name: config
              mountPath: /usr/local/etc/haproxy
      volumes:
        - name: config
          configMap:
            name: haproxy
---
apiVersion: v1
kind: Service
metadata:
  namespace: lightning
  name: lnd
spec:
  selector:
    app: haproxy
  ports:
    - name: p2p
      port: 9735
      targetPort: p2p
    - name: grpc
      port: 10009
      targetPort: grpc
    - name: rest
      port: 8080
      targetPort: rest
