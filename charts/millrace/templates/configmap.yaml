{{- $brokers := list }}
{{- if gt (int .Values.replicas) 1 }}
{{- range until (int .Values.replicas) }}
{{- $brokers = append $brokers (printf "%s-%d.%s:5701" (include "millrace.fullname" $) . (include "millrace.brokerDomain" $)) }}
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "millrace.metadata" (list . "") | nindent 2 }}
data:
  {{- include "millrace.files" . | nindent 2 }}
  {{- /* Not part of the pods' checksum: running brokers need no new list, so scaling restarts none. */}}
  brokers: {{ join "," $brokers | quote }}
