{{/* The broker's config file: the production defaults, overridden by the value "config". */}}
{{- define "millrace.properties" -}}
{{- $protocol := include "millrace.protocol" . }}
{{- $configs := dict
  "listener.security.protocol.map" (printf "INTERNAL:%s,EXTERNAL:%s" $protocol $protocol)
  "disk.min.free.bytes" (div (include "millrace.volumeBytes" . | int64) 50) }}
{{- if gt (int .Values.replicas) 1 }}
  {{- /* The name keeps releases apart when a pod gets an address that a broker of another release had. */}}
  {{- $configs = merge $configs (dict
    "cluster.name" (printf "%s.%s" (include "millrace.fullname" .) .Release.Namespace)
    "replication.port" 5702
    "cluster.messages.port" 5703
    "default.replication.factor" 3
    "min.insync.replicas" 2) }}
  {{- if .Values.clusterTls.enabled }}
    {{- $_ := set $configs "cluster.tls.keystore.location" "/etc/millrace/cluster-tls" }}
    {{- $_ := set $configs "cluster.tls.truststore.location" "/etc/millrace/cluster-tls/ca.crt" }}
  {{- else if .Values.auth.enabled }}
    {{- $_ := set $configs "security.open.acknowledged" true }}
  {{- end }}
{{- end }}
{{- if .Values.tls.enabled }}
  {{- /* Kubernetes decides who may change the secret, and a renewal must not be rejected for its names. */}}
  {{- $configs = merge $configs (dict "ssl.keystore.location" "/etc/millrace/tls" "http.tls" true
    "ssl.allow.dn.changes" true "ssl.allow.san.changes" true) }}
{{- end }}
{{- if .Values.auth.enabled }}
  {{- $configs = merge $configs (dict "http.login" true "audit.to" "topic") }}
  {{- if not .Values.tls.enabled }}
    {{- $_ := set $configs "sasl.enabled.mechanisms" "SCRAM-SHA-512,SCRAM-SHA-256,PLAIN" }}
  {{- end }}
  {{- if .Values.auth.acls }}
    {{- $_ := set $configs "authorizer.class.name" "org.apache.kafka.metadata.authorizer.StandardAuthorizer" }}
    {{- $_ := set $configs "super.users" (prepend (.Values.auth.superUsers | default list) "User:admin" | join ";") }}
  {{- end }}
  {{- if and .Values.serviceMonitor.enabled (not .Values.serviceMonitor.basicAuthSecret) (ne (toString (get (.Values.config | default dict) "http.metrics.open")) "true") }}
    {{- fail "Prometheus cannot log in. Set serviceMonitor.basicAuthSecret, or set http.metrics.open: true in config to show the names of topics and groups to everyone." }}
  {{- end }}
{{- end }}
{{- range $key, $value := .Values.config }}
  {{- if and (eq $key "balance") (kindIs "bool" $value) }}
    {{- /* Helm reads an unquoted on or off as a boolean. */}}
    {{- $value = $value | ternary "on" "off" }}
  {{- end }}
  {{- $_ := set $configs $key $value }}
{{- end }}
{{- range $key, $value := $configs }}
{{ $key }}={{ include "millrace.configValue" $value | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r" }}
{{- end }}
{{- end }}

{{/* Helm reads every number as a float and would print 604800000 as 6.048e+08. JSON prints all its digits. */}}
{{- define "millrace.configValue" -}}
{{- if kindIs "slice" . }}
  {{- range $index, $item := . }}{{ if $index }},{{ end }}{{ include "millrace.configValue" $item }}{{ end }}
{{- else if kindIs "string" . }}
  {{- . }}
{{- else }}
  {{- toJson . }}
{{- end }}
{{- end }}

{{- define "millrace.volumeBytes" -}}
{{- $size := .Values.persistence.size }}
{{- $units := dict "M" 1e6 "G" 1e9 "T" 1e12 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- mulf (regexFind "^[0-9.]+" $size) (get $units (regexFind "[A-Za-z]+$" $size)) | int64 }}
{{- end }}

{{/* The files whose change restarts the brokers. */}}
{{- define "millrace.files" -}}
{{- $files := (.Files.Glob "files/*.sh").AsConfig | fromYaml }}
{{- range $name, $script := $files }}
  {{- /* Git on Windows can check the scripts out with CRLF. */}}
  {{- $_ := set $files $name (replace "\r\n" "\n" $script) }}
{{- end }}
{{- $_ := set $files "millrace.properties" (printf "%s\n" (include "millrace.properties" . | trimPrefix "\n")) }}
{{- with .Values.declared }}
  {{- $_ := set $files "resources.yaml" (printf "%s\n" (toYaml .)) }}
{{- end }}
{{- toYaml $files }}
{{- end }}
