{{- include "namesrv.completeValues" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "namesrv.metadata" (list $ "" dict) | nindent 2 }}
data:
  # Broker pods can read this key into the variable NAMESRV_ADDR.
  namesrvAddr: {{ include "namesrv.addresses" . | quote }}
  namesrv.properties: |
    {{- include "namesrv.properties" . | trim | nindent 4 }}
  views.yml: |
    {{- dict "views" .Values.addressViews.views | toYaml | nindent 4 }}
