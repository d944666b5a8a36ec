apiVersion: v1
kind: Service
metadata:
  name: lnd-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: lnd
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
