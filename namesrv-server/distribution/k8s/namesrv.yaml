# Three name servers. Configure all three addresses in brokers and clients, not the name of the service, because each broker
# must register with every name server:
#     ns-0.ns:9876;ns-1.ns:9876;ns-2.ns:9876
apiVersion: v1
kind: Service
metadata:
  name: ns
  labels:
    app: namesrv
spec:
  clusterIP: None
  # Brokers must find a pod that is not ready, because the pod may be waiting for their registrations.
  publishNotReadyAddresses: true
  selector:
    app: namesrv
  ports:
    - name: main
      port: 9876
    - name: metrics
      port: 9557
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ns
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: namesrv
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ns
  labels:
    app: namesrv
spec:
  serviceName: ns
  replicas: 3
  # A pod that cannot start must not block the others. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # Brokers cache the address of a pod for 30 seconds, and register every 30 seconds. Needs Kubernetes 1.34.
  minReadySeconds: 60
  selector:
    matchLabels:
      app: namesrv
  template:
    metadata:
      labels:
        app: namesrv
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9557"
    spec:
      # Otherwise Kubernetes defines environment variables for each service. The variables of a service with a name such as
      # namesrv-conf would be read as settings.
      enableServiceLinks: false
      # With enableShutdownGracefully, this time must exceed shutdownWaitTimeSeconds by 20.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        fsGroup: 3000
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: namesrv
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app: namesrv
      containers:
        - name: namesrv
          # Build it with share/docker/Dockerfile.
          image: namesrv:3.2.0
          env:
            # The volume keeps routes, events, the key/value configuration and settings that were changed at runtime.
            - name: JAVA_OPT
              value: -Duser.home=/data
            # A new pod loads the routes of another one, and is not ready while only other pods have brokers.
            - name: NAMESRV_CONF_BOOTSTRAP_PEERS
              value: ns:9876
            # A new pod keeps these routes until the brokers have found its new address.
            - name: NAMESRV_DEFAULT_REPAIR_FROM_PEERS
              value: "true"
            - name: NAMESRV_LOG_FORMAT
              value: stdout
            - name: NAMESRV_LOG_DIR
              value: /home/rocketmq/logs
          ports:
            - name: main
              containerPort: 9876
            - name: metrics
              containerPort: 9557
          startupProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: ["sleep", "5"]
          resources:
            requests:
              cpu: 100m
              memory: 384Mi
            limits:
              memory: 768Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: logs
              mountPath: /home/rocketmq/logs
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: logs
          emptyDir: {}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
