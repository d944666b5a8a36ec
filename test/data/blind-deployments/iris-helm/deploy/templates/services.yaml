apiVersion: v1
kind: Service
metadata:
  name: {{ include "lnd.fullname" . }}-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: {{ include "lnd.fullname" . }}
  ports:
  - name: grpc
    port: 10009
    targetPort: grpc
  - name: rest
    port: 8080
    targetPort: rest
  - name: p2p
    port: 9735
    targetPort: p2p
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "lnd.fullname" . }}
spec:
  type: {{ .Values.service.type }}
  selector:
    app.kubernetes.io/instance: {{ include "lnd.fullname" . }}
  ports:
  - name: grpc
    port: 10009
    targetPort: grpc
  - name: rest
    port: 8080
    targetPort: rest
  - name: p2p
    port: 9735
    targetPort: p2p
