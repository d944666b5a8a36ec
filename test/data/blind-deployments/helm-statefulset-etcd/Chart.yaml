apiVersion: v2
name: lnd-cluster
description: lnd with leader election and its data in etcd
type: application
version: 0.4.1
appVersion: v0.19.3-beta
