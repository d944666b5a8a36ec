apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lnd
spec:
  serviceName: lnd-headless
  replicas: 2
  podManagementPolicy: Parallel
  # A standby is never Ready, so a rolling update would stall. Delete the
  # standbys first and the leader last.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app: lnd
  template:
    metadata:
      labels:
        app: lnd
    spec:
      terminationGracePeriodSeconds: 180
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
            - --cluster.id=$(POD_NAME)
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BITCOIND_RPCPASS
              valueFrom:
                secretKeyRef:
                  name: lnd-secrets
                  key: bitcoind-password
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
                  lncli --tlscertpath=/tls/tls.crt state | grep -q SERVER_ACTIVE
            periodSeconds: 4
            timeoutSeconds: 3
            failureThreshold: 2
          startupProbe:
            httpGet:
              scheme: HTTPS
              path: /v1/state
              port: rest
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              scheme: HTTPS
              path: /v1/state
              port: rest
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 4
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
            name: lnd
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
