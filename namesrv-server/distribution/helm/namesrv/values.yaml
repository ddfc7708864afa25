# A section or single value that is null has its default, and so has an empty text. A list or map that is null is empty.

# Number of name servers. Every broker must list all of them in namesrvAddr.
replicas: 3
# DNS domain of the cluster, for the addresses of the pods.
clusterDomain: cluster.local

image:
  # Name of the image, optionally with its tag or digest. Build it with share/docker/Dockerfile.
  repository: namesrv
  # Tag of the image. The default is the appVersion of the chart.
  tag: ""
  # Always, IfNotPresent or Never.
  pullPolicy: IfNotPresent
  # Secrets for a private registry, for example [{name: registry}].
  pullSecrets: []

# Settings from docs/configuration.md, for example {orderMessageEnable: true}. Lists can be YAML lists, or blocks with
# one entry per line. A change restarts the pods.
settings: {}
# Additional JVM options.
javaOptions: ""
# Format of the log on standard output: stdout (text) or json.
logFormat: stdout
# Additional environment variables, for example NAMESRV_CONF_ADMIN_TOKEN from a secret. JAVA_OPT adds to the chart's options.
extraEnv: []

# CPU and memory of a pod. The heap is half of the memory limit, but at most 1 GiB. A smaller limit lowers these requests.
resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 768Mi}}
# Security context of the pods. Set fsGroup to null if the platform assigns it, as OpenShift does.
podSecurityContext: {runAsNonRoot: true, fsGroup: 3000, seccompProfile: {type: RuntimeDefault}}
# Additional annotations of the pods.
podAnnotations: {}
# Labels of the nodes on which the pods can run.
nodeSelector: {}
# Taints that the pods tolerate.
tolerations: []
# Affinity of the pods. Empty: the pods prefer different nodes and zones.
affinity: {}
# Time for a pod to stop. With enableShutdownGracefully, it must exceed shutdownWaitTimeSeconds by 20.
terminationGracePeriodSeconds: 60
# Number of pods that draining nodes can evict at the same time.
maxUnavailable: 1

peers:
  # Sets comparePeers to all pods (2 to 15), so that they compare their routes and a new pod loads them from a peer.
  # Also sets repairFromPeers, unless settings has it, so that a new pod keeps the routes until the brokers find its address.
  enabled: true
  # Secret with accessKey and secretKey in the key tools.yml. Required for peers if acl.secretName is set.
  # Restart the pods after you change this account.
  secretName: ""

persistence:
  # Stores routes, events, key/value settings and settings changed at run time in a volume. If false, they are lost with the pod.
  # If peers.enabled is false too, set settings.needWaitForService=true. Otherwise, a rolling update can replace all pods
  # before the brokers have registered.
  enabled: true
  # Size of each volume. To change a value of this section later, see docs/install.md.
  size: 1Gi
  # Storage class. Empty: the default of the cluster. "-": no class, for volumes that already exist.
  storageClass: ""

tls:
  # Secret with the keys tls.crt and tls.key. Empty: the server creates a certificate that clients cannot verify.
  secretName: ""
  # permissive: connections with and without TLS. enforcing: only TLS. disabled: no TLS.
  # With enforcing and peers.enabled, all outgoing connections use TLS, so brokers must accept TLS to get notifications.
  mode: permissive
  # Client certificates: none, optional or require. They are verified with the key ca.crt of the secret.
  # With require, outgoing TLS connections trust only ca.crt. They present tls.crt, which must allow client authentication.
  clientAuth: none

acl:
  # Secret with the accounts file in the key namesrv_acl.yml. Empty: requests need no account.
  secretName: ""

addressViews:
  # Address views, as in docs/views.md. Changes take effect without a restart.
  views: []
  # Type of the service for the ports of the views: ClusterIP, NodePort or LoadBalancer.
  serviceType: ClusterIP
  # Annotations of this service, for example for an internal load balancer.
  serviceAnnotations: {}

networkPolicy:
  # Allows incoming connections only from the name servers of this release and from the following peers.
  enabled: false
  # Peers of port 9876: brokers, clients and tools. Default: the pods in this namespace. Empty: none.
  from: [{podSelector: {}}]
  # Peers of the ports of the address views. Empty: none.
  viewsFrom: [{podSelector: {}}]
  # Peers of the metrics port. Default: the pods in all namespaces. Empty: none.
  metricsFrom: [{namespaceSelector: {}}]

serviceMonitor:
  # Creates a ServiceMonitor for the Prometheus Operator.
  enabled: false
  # Time between two scrapes.
  interval: 30s
  # Labels by which Prometheus selects the ServiceMonitor.
  labels: {}

prometheusRule:
  # Creates a PrometheusRule with the alerts. They cover all name servers, so enable it in one release per Prometheus.
  enabled: false
  # Labels by which Prometheus selects the rules.
  labels: {}

grafanaDashboard:
  # Creates a ConfigMap with the dashboard.
  enabled: false
  # Labels by which the sidecar of Grafana finds the ConfigMap.
  labels: {grafana_dashboard: "1"}
