{{/*
Generated secrets keep their content across upgrades. A certificate is issued again, by the same CA, when its names change.
The key of the CA is in a secret of its own, which no pod mounts. Takes the root context, a suffix and the DNS names and IP addresses.
*/}}
{{- define "millrace.certificate" -}}
{{- $ := first . }}
{{- $suffix := index . 1 }}
{{- $names := list }}
{{- $addresses := list }}
{{- $recorded := list }}
{{- range last . }}
  {{- if regexMatch "^[0-9]+(\\.[0-9]+){3}$|:" . }}
    {{- $addresses = append $addresses . }}
    {{- $recorded = append $recorded (print "IP:" .) }}
  {{- else }}
    {{- $names = append $names . }}
    {{- $recorded = append $recorded . }}
  {{- end }}
{{- end }}
{{- $name := print (include "millrace.fullname" $) $suffix }}
{{- $days := 3650 }}
{{- $ca := dict }}
{{- with (lookup "v1" "Secret" $.Release.Namespace (print $name "-ca")).data }}
  {{- $ca = buildCustomCert (get . "tls.crt") (get . "tls.key") }}
{{- else }}
  {{- $ca = genCA (print $name " CA") $days }}
{{- end }}
{{- $old := lookup "v1" "Secret" $.Release.Namespace $name }}
{{- $data := $old.data | default dict }}
{{- if or (ne (get $data "ca.crt") (b64enc $ca.Cert)) (ne (dig "metadata" "annotations" "millrace.io/names" "" $old) (join "," $recorded)) }}
  {{- $issued := genSignedCert $name $addresses $names $days $ca }}
  {{- $data = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $issued.Cert) "tls.key" (b64enc $issued.Key) }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "millrace.metadata" (list $ (print $suffix "-ca")) | nindent 2 }}
type: kubernetes.io/tls
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "millrace.metadata" (list $ $suffix) | nindent 2 }}
  annotations:
    millrace.io/names: {{ join "," $recorded | quote }}
type: kubernetes.io/tls
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}

{{- $fullname := include "millrace.fullname" . }}
{{- $brokerNames := list (print "*." (include "millrace.brokerDomain" .)) }}
{{- if and .Values.tls.enabled (not .Values.tls.existingSecret) }}
  {{- $short := printf "%s.%s" $fullname .Release.Namespace }}
  {{- $names := concat $brokerNames (list $fullname $short (print $short ".svc") (include "millrace.serviceHost" .) "localhost") (.Values.tls.extraNames | default list) }}
  {{- if .Values.external.enabled }}
    {{- range until (int .Values.replicas) }}
      {{- $names = append $names (replace "{id}" (toString .) $.Values.external.host) }}
    {{- end }}
  {{- end }}
  {{- include "millrace.certificate" (list . "-tls" (uniq $names)) }}
{{- end }}
{{- if and .Values.clusterTls.enabled (not .Values.clusterTls.existingSecret) (gt (int .Values.replicas) 1) }}
  {{- include "millrace.certificate" (list . "-cluster-tls" $brokerNames) }}
{{- end }}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- $old := lookup "v1" "Secret" .Release.Namespace (include "millrace.authSecret" .) }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "millrace.metadata" (list . "-admin") | nindent 2 }}
data:
  {{ .Values.auth.passwordKey | quote }}: {{ dig "data" .Values.auth.passwordKey (randAlphaNum 32 | b64enc) $old }}
{{- end }}
