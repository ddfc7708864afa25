{{/* The name of the objects. Kubernetes appends 11 characters to the name of a StatefulSet in a label of at most 63. */}}
{{- define "namesrv.name" -}}
{{ ternary .Release.Name (printf "%s-namesrv" .Release.Name) (contains "namesrv" .Release.Name) | trunc 52 | trimSuffix "-" }}
{{- end }}

{{- define "namesrv.selector" -}}
app.kubernetes.io/name: namesrv
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{/* The metadata of an object. Arguments: the root context, a suffix for the name, and additional labels. */}}
{{- define "namesrv.metadata" -}}
{{- $root := index . 0 -}}
name: {{ include "namesrv.name" $root }}{{ index . 1 }}
namespace: {{ quote $root.Release.Namespace }}
labels:
  {{- include "namesrv.selector" $root | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $root.Release.Service }}
  {{- with index . 2 }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The addresses of all pods, as the value of namesrvAddr. */}}
{{- define "namesrv.addresses" -}}
{{- $name := include "namesrv.name" . }}
{{- range $i := until (int .Values.replicas) }}
{{- if $i }};{{ end }}{{ $name }}-{{ $i }}.{{ $name }}.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}:9876
{{- end }}
{{- end }}

{{/* Why the chart does not set comparePeers; empty if it does. */}}
{{- define "namesrv.noPeersReason" -}}
{{- if not .Values.peers.enabled -}}
peers.enabled is false
{{- else if hasKey .Values.settings "comparePeers" -}}
settings.comparePeers is set
{{- else if or (lt (int .Values.replicas) 2) (gt (int .Values.replicas) 15) -}}
replicas is not between 2 and 15
{{- else if and .Values.acl.secretName (not .Values.peers.secretName) -}}
acl.secretName is set without peers.secretName
{{- end }}
{{- end }}

{{/* The ports of the address views, as a YAML list. No pod would start with a port that is used twice. */}}
{{- define "namesrv.viewPorts" -}}
{{- $used := list "9876" "9557" (ternary .Values.settings.adminPort 19876 (hasKey .Values.settings "adminPort") | toString) }}
{{- range .Values.addressViews.views }}
{{- with .port }}
{{- if has (toString .) $used }}
{{- fail (printf "addressViews.views: port %v is already in use" .) }}
{{- end }}
{{- $used = append $used (toString .) }}
- {{ . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The properties file. Settings that are changed at run time go to the volume, because a ConfigMap is read-only. */}}
{{- define "namesrv.properties" -}}
{{- $fixed := dict "listenPort" 9876 "metricsPort" 9557 "metricsBindAddress" "0.0.0.0"
      "configStorePath" "/data/namesrv/namesrv.properties" "addressViewsFile" "/etc/namesrv/config/views.yml"
      "aclEnable" (not (empty .Values.acl.secretName)) "aclFile" (and .Values.acl.secretName "/etc/namesrv/acl/namesrv_acl.yml") }}
{{- range $key, $value := $fixed }}
{{ $key }}={{ $value }}
{{- end }}
{{- if not (include "namesrv.noPeersReason" .) }}
comparePeers={{ include "namesrv.addresses" . }}
{{- if not (hasKey .Values.settings "repairFromPeers") }}
repairFromPeers=true
{{- end }}
{{- end }}
{{- range $key, $value := .Values.settings }}
{{- if hasKey $fixed $key }}
{{- fail (printf "settings.%s: the chart manages this setting" $key) }}
{{- end }}
{{- if or (hasSuffix "AllowCidrs" $key) (eq $key "proxyProtocolFrom") }}
{{ $key }}={{ include "namesrv.networks" (list $key $value) }}
{{- else }}
{{ $key }}={{ include "namesrv.text" $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "namesrv.javaOptions" -}}
-Duser.home=/data
-Dtls.server.mode={{ .Values.tls.mode }}
{{- if .Values.tls.secretName }}
-Dtls.test.mode.enable=false
-Dtls.server.certPath=/etc/namesrv/tls/tls.crt
-Dtls.server.keyPath=/etc/namesrv/tls/tls.key
{{- end }}
{{- if ne .Values.tls.clientAuth "none" }}
{{- $_ := required "tls.clientAuth requires tls.secretName" .Values.tls.secretName }}
-Dtls.server.need.client.auth={{ .Values.tls.clientAuth }}
-Dtls.server.authClient=true
-Dtls.server.trustCertPath=/etc/namesrv/tls/ca.crt
{{- end }}
{{- /* Pods with peers must meet their own requirements for clients. The options also apply to connections to brokers. */}}
{{- $hasPeers := or (not (include "namesrv.noPeersReason" .)) .Values.settings.comparePeers .Values.settings.bootstrapPeers }}
{{- if and $hasPeers (eq .Values.tls.mode "enforcing") }}
-Dtls.enable=true
{{- if eq .Values.tls.clientAuth "require" }}
-Dtls.client.certPath=/etc/namesrv/tls/tls.crt
-Dtls.client.keyPath=/etc/namesrv/tls/tls.key
-Dtls.client.authServer=true
-Dtls.client.trustCertPath=/etc/namesrv/tls/ca.crt
{{- end }}
{{- end }}
{{- end }}

{{/* A file that the build copies from share/ into the chart. Arguments: the root context and the path. */}}
{{- define "namesrv.sharedFile" -}}
{{ (first .).Files.Get (last .) | required (printf "%s is missing: use the chart in the distribution" (last .)) }}
{{- end }}
