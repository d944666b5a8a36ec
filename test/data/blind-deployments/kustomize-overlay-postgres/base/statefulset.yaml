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
          image: lightninglabs/lnd:v0.19.2-beta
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
                  lncli --tlscertpath=/tls/tls.crt state | grep -Eq '(RPC|SERVER)_ACTIVE'
            periodSeconds: 5
            timeoutSeconds: 4
            failureThreshold: 2
          livenessProbe:
            tcpSocket:
              port: grpc
            initialDelaySeconds: 20
            periodSeconds: 20
            failureThreshold: 6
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
