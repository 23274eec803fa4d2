global:
  checkNewVersion: false
entryPoints:
  web:
    address: ":80"
providers:
  swarm:
    network: portal_front
    exposedByDefault: false
    refreshSeconds: 10s
