# Changes every value of the chart, except peers.enabled and persistence.enabled, on which other values depend.
replicas: 5
clusterDomain: example.test
image: {repository: mq/namesrv, tag: "2", pullPolicy: Always, pullSecrets: [{name: registry}]}
settings: {orderMessageEnable: true, brokerExpiredTimeMillis: 1200000, brokerAllowCidrs: "10.2.0.0/16,10.3.0.0/16"}
javaOptions: -Xmx1g
logFormat: json
extraEnv: [{name: TZ, value: UTC}]
resources: {limits: {memory: 2Gi}}
podSecurityContext: {fsGroup: 4000}
podAnnotations: {team: mq}
nodeSelector: {pool: mq}
tolerations: [{key: mq, operator: Exists}]
affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
terminationGracePeriodSeconds: 90
maxUnavailable: 2
peers: {enabled: true, secretName: peer-account}
persistence: {enabled: true, size: 2Gi, storageClass: fast}
tls: {secretName: certificate, mode: enforcing, clientAuth: require}
acl: {secretName: accounts}
addressViews:
  views:
    - {name: external, port: 9877, pattern: "{broker}-{id}.example.test:{port}"}
    - {name: office, networks: [192.168.0.0/16], brokers: {broker-a: {"0": "gateway.example.test:30911"}}}
  serviceType: LoadBalancer
  serviceAnnotations: {scheme: internal}
networkPolicy:
  enabled: true
  from: [{podSelector: {matchLabels: {team: mq}}}]
  viewsFrom: [{ipBlock: {cidr: 192.0.2.0/24}}]
  metricsFrom: []
serviceMonitor: {enabled: true, interval: 10s, labels: {release: prometheus}}
prometheusRule: {enabled: true, labels: {release: prometheus}}
grafanaDashboard: {enabled: true, labels: {folder: mq}}
