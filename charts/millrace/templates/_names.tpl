{{- define "millrace.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{/* Short enough for the suffixes of pods, services and controller revisions. */}}
{{- define "millrace.fullname" -}}
{{- $name := include "millrace.name" . }}
{{- $full := .Values.fullnameOverride | default (contains $name .Release.Name | ternary .Release.Name (printf "%s-%s" .Release.Name $name)) }}
{{- if gt (len $full) 48 }}
{{- $full = printf "%s-%s" ($full | trunc 39 | trimSuffix "-") ($full | sha256sum | trunc 8) }}
{{- end }}
{{- $full }}
{{- end }}

{{- define "millrace.selector" -}}
app.kubernetes.io/name: {{ include "millrace.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "millrace.labels" -}}
{{ include "millrace.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The start of an object's metadata. Takes the root context, a suffix for the name, and optionally more labels. */}}
{{- define "millrace.metadata" -}}
{{- $ := first . -}}
name: {{ include "millrace.fullname" $ }}{{ index . 1 }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- mergeOverwrite (include "millrace.labels" $ | fromYaml) (slice . 2 | first | default dict) | toYaml | nindent 2 }}
{{- end }}

{{- define "millrace.serviceHost" -}}
{{ include "millrace.fullname" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* A broker's host name is its pod name in this domain. */}}
{{- define "millrace.brokerDomain" -}}
{{ include "millrace.fullname" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "millrace.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (.Values.serviceAccount.create | ternary (include "millrace.fullname" .) "default") }}
{{- end }}

{{- define "millrace.image" -}}
{{- with .Values.image }}
{{- .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{- define "millrace.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "millrace.fullname" .)) }}
{{- end }}

{{- define "millrace.authSecret" -}}
{{ .Values.auth.existingSecret | default (printf "%s-admin" (include "millrace.fullname" .)) }}
{{- end }}

{{- define "millrace.protocol" -}}
{{ if .Values.auth.enabled }}SASL_{{ end }}{{ .Values.tls.enabled | ternary "SSL" "PLAINTEXT" }}
{{- end }}

{{- define "millrace.scheme" -}}
{{ .Values.tls.enabled | ternary "https" "http" }}
{{- end }}
