apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  serviceName: {{ .Release.Name }}-headless
  replicas: {{ .Values.replicaCount }}
  podManagementPolicy: Parallel
  # A standby is never Ready, so a rolling update would stall. Delete the
  # standbys first and the leader last.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app: {{ .Release.Name }}
    spec:
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: {{ .Release.Name }}
      containers:
        - name: lnd
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          args:
            - --bitcoin.mainnet
            - --bitcoin.node=bitcoind
            - --bitcoind.rpchost={{ .Values.bitcoindHost }}:8332
            - --bitcoind.rpcuser=lnd
            - --bitcoind.zmqpubrawblock=tcp://{{ .Values.bitcoindHost }}:28332
            - --bitcoind.zmqpubrawtx=tcp://{{ .Values.bitcoindHost }}:28333
            - --bitcoind.rpcpass=$(BITCOIND_RPCPASS)
            - --listen=0.0.0.0:9735
            - --rpclisten=0.0.0.0:10009
            - --restlisten=0.0.0.0:8080
            - --tlscertpath=/tls/tls.crt
            - --tlskeypath=/tls/tls.key
            - --wallet-unlock-password-file=/secrets/wallet-password
            - --wallet-unlock-allow-create
            - --db.backend=etcd
            - --db.etcd.host={{ .Values.etcd.endpoint }}
            - --db.etcd.cert_file=/etcd-tls/tls.crt
            - --db.etcd.key_file=/etcd-tls/tls.key
            - --db.etcd.namespace={{ .Values.etcd.namespace }}
            - --cluster.enable-leader-election
            - --cluster.id=$(POD_NAME)
            - --cluster.etcd-election-prefix={{ .Values.election.prefix }}
            - --cluster.leader-session-ttl={{ .Values.election.sessionTTL }}
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: BITCOIND_RPCPASS
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.existingSecret }}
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
                - /bin/bash
                - -c
                - >-
                  set -o pipefail; wget -qO- --no-check-certificate https://localhost:8080/v1/state | jq -r .state | grep -Ex '{{ join "|" .Values.readiness.states }}'
            periodSeconds: {{ .Values.readiness.periodSeconds }}
            timeoutSeconds: 2
            failureThreshold: 3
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
            - name: data
              mountPath: /root/.lnd
      volumes:
        - name: tls
          secret:
            secretName: {{ .Release.Name }}-tls
        - name: secrets
          secret:
            secretName: {{ .Values.existingSecret }}
        - name: etcd-tls
          secret:
            secretName: lnd-etcd-client
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 5Gi
