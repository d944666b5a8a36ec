apiVersion: apps/v1
kind: Deployment
metadata:
  name: lnd
spec:
  replicas: 2
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: lnd
  template:
    metadata:
      labels:
        app: lnd
    spec:
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: lnd
      containers:
        - name: lnd
          image: lightninglabs/lnd:v0.19.3-beta
          args:
            - --configfile=/config/lnd.conf
          env:
            - name: BITCOIND_RPCPASS
              valueFrom:
                secretKeyRef:
                  name: lnd-secrets
                  key: bitcoind-password
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: lnd-secrets
                  key: postgres-password
            - name: SSL_CERT_FILE
              value: /etcd-tls/ca.crt
          ports:
            - name: p2p
              containerPort: 9735
            - name: grpc
              containerPort: 10009
            - name: rest
              containerPort: 8080
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - >-
                  lncli --tlscertpath=/tls/tls.crt state | jq -e '.state == "SERVER_ACTIVE"'
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          livenessProbe:
            httpGet:
              scheme: HTTPS
              path: /v1/state
              port: rest
            periodSeconds: 15
            timeoutSeconds: 5
            failureThreshold: 8
          resources:
            requests:
              cpu: 500m
              memory: 2Gi
          volumeMounts:
            - name: tls
              mountPath: /tls
              readOnly: true
            - name: secrets
              mountPath: /secrets
              readOnly: true
            - name: etcd-tls
              mountPath: /etcd-tls
              readOnly: true
            - name: config
              mountPath: /config
              readOnly: true
            - name: data
              mountPath: /root/.lnd
      volumes:
        - name: tls
          secret:
            secretName: lnd-tls
        - name: secrets
          secret:
            secretName: lnd-secrets
        - name: etcd-tls
          secret:
            secretName: lnd-etcd-client
        - name: config
          configMap:
            name: lnd-config
        - name: data
          emptyDir: {}
