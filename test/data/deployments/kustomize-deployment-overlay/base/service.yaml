---
apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  type: ClusterIP
  selector: {app: lnd}
  ports:
    - {name: grpc, port: 10009}
    - {name: rest, port: 8080}
    - {name: p2p, port: 9735}
