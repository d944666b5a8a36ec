apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  selector:
    app: lnd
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
---
apiVersion: v1
kind: Service
metadata:
  name: lnd-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: lnd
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
