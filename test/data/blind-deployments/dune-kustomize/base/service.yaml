apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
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
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: lnd
spec:
  secretName: lnd-tls
  dnsNames:
  - lnd
  - localhost
  - ln.dune.example.com
  issuerRef:
    kind: ClusterIssuer
    name: internal-ca
