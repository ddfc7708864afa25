{{- include "namesrv.completeValues" . -}}
{{- include "namesrv.checkUpgrade" . -}}
{{- $secrets := dict "acl" .Values.acl.secretName "peers" .Values.peers.secretName "tls" .Values.tls.secretName -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "namesrv.metadata" (list $ "" dict) | nindent 2 }}
spec:
  serviceName: {{ include "namesrv.name" . }}
  replicas: {{ .Values.replicas }}
  # Name servers do not depend on each other. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # Brokers cache the address of a pod for 30 seconds, and register every 30 seconds. Kubernetes 1.33 ignores this
  # delay with the policy Parallel, which is immutable. A new pod is still safe, because it loads the routes of a peer.
  minReadySeconds: 60
  selector:
    matchLabels:
      {{- include "namesrv.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "namesrv.selector" . | nindent 8 }}
      annotations:
        checksum/settings: {{ include "namesrv.properties" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # The variables of a service with a name such as namesrv-conf would be read as settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      securityContext: {{ toJson .Values.podSecurityContext }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "namesrv.selector" . | nindent 20 }}
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    {{- include "namesrv.selector" . | nindent 20 }}
        {{- end }}
      containers:
        - name: namesrv
          image: {{ include "namesrv.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [nameserver, -c, /etc/namesrv/config/namesrv.properties]
          env:
            {{- include "namesrv.env" . | trim | nindent 12 }}
          ports:
            - {name: main, containerPort: 9876}
            - {name: metrics, containerPort: 9557}
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                command: [sleep, "5"]
          resources: {{ include "namesrv.resources" . }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: logs, mountPath: /home/rocketmq/logs}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/namesrv/config}
            {{- range $name, $secret := $secrets }}
            {{- if $secret }}
            - name: {{ $name }}
              {{- if eq $name "peers" }}
              mountPath: /home/rocketmq/rocketmq-current/conf/tools.yml
              subPath: tools.yml
              {{- else }}
              mountPath: /etc/namesrv/{{ $name }}
              {{- end }}
            {{- end }}
            {{- end }}
      volumes:
        {{- if not .Values.persistence.enabled }}
        - {name: data, emptyDir: {}}
        {{- end }}
        - {name: logs, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - name: config
          configMap:
            name: {{ include "namesrv.name" . }}
        {{- range $name, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $name }}
          secret:
            secretName: {{ quote $secret }}
            defaultMode: 288 # octal 0440
            {{- if eq $name "peers" }}
            # Reports a missing key, for which subPath would mount an empty directory.
            items: [{key: tools.yml, path: tools.yml}]
            {{- end }}
        {{- end }}
        {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ trimPrefix "-" . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote .Values.persistence.size }}
  {{- end }}
