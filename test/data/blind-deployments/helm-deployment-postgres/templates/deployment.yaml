apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "lnd.fullname" . }}
spec:
  replicas: {{ .Values.replicas }}
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: {{ include "lnd.fullname" . }}
  template:
    metadata:
      annotations:
        checksum/config: {{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}
      labels:
        app: {{ include "lnd.fullname" . }}
    spec:
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: {{ include "lnd.fullname" . }}
      containers:
        - name: lnd
          image: {{ .Values.image }}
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
                  name: {{ .Values.secretName }}
                  key: bitcoind-password
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.secretName }}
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
                  wget -qO- --no-check-certificate https://localhost:8080/v1/state | grep -q SERVER_ACTIVE
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 1
          livenessProbe:
            httpGet:
              scheme: HTTPS
              path: /v1/state
              port: rest
            periodSeconds: 20
            timeoutSeconds: 5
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
            secretName: {{ .Values.tlsSecretName }}
        - name: secrets
          secret:
            secretName: {{ .Values.secretName }}
        - name: etcd-tls
          secret:
            secretName: lnd-etcd-client
        - name: config
          configMap:
            name: {{ include "lnd.fullname" . }}
        - name: data
          emptyDir: {}
