apiVersion: v1
kind: Service
metadata:
  name: {{ include "lnd.fullname" . }}
spec:
  selector:
    app: {{ include "lnd.fullname" . }}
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
