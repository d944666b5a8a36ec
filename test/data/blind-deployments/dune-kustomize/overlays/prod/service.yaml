apiVersion: v1
kind: Service
metadata:
  name: lnd
spec:
  type: LoadBalancer
