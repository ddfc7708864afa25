{{- include "namesrv.completeValues" . -}}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "namesrv.metadata" (list $ "" dict) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "namesrv.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9876}]
      from:
        - podSelector:
            matchLabels:
              {{- include "namesrv.selector" . | nindent 14 }}
    {{- /* A rule with an empty list of peers would allow all peers. */}}
    {{- with .Values.networkPolicy.from }}
    - ports: [{port: 9876}]
      from: {{ toJson . }}
    {{- end }}
    {{- with .Values.networkPolicy.metricsFrom }}
    - ports: [{port: 9557}]
      from: {{ toJson . }}
    {{- end }}
    {{- range $port := include "namesrv.viewPorts" . | fromYamlArray }}
    {{- with $.Values.networkPolicy.viewsFrom }}
    - ports:
        - port: {{ $port }}
      from: {{ toJson . }}
    {{- end }}
    {{- end }}
{{- end }}
