---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  progressDeadlineSeconds: 2147483647
  strategy:
    type: Recreate
  selector:
    matchLabels: {app: lnd}
  template:
    metadata:
      labels: {app: lnd}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: lnd}
      terminationGracePeriodSeconds: 90
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.2-beta
          args:
            - --lnddir=/data/lnd
            - --configfile=/config/lnd.conf
            - --db.postgres.dsn=$(POSTGRES_DSN)
            - --bitcoind.rpcpass=$(BITCOIND_PASSWORD)
          envFrom:
            - secretRef: {name: lnd-env}
          ports:
            - {name: grpc, containerPort: 10009}
            - {name: rest, containerPort: 8080}
            - {name: p2p, containerPort: 9735}
          startupProbe:
            tcpSocket: {port: grpc}
            periodSeconds: 5
            failureThreshold: 24
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /v1/state, port: rest}
            timeoutSeconds: 5
          readinessProbe:
            exec:
              command:
                - sh
                - -c
                - |
                  state=$(lncli --lnddir=/data/lnd --tlscertpath=/tls/tls.crt state | jq -r .state)
                  [ "$state" = SERVER_ACTIVE ]
            periodSeconds: 4
            timeoutSeconds: 3
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
            - {name: tls, mountPath: /tls}
            - {name: wallet, mountPath: /wallet}
      volumes:
        - {name: data, emptyDir: {}}
        - {name: config, configMap: {name: lnd-config}}
        - {name: tls, secret: {secretName: lnd-tls}}
        - {name: wallet, secret: {secretName: lnd-wallet}}
