apiVersion: v1
kind: Service
metadata:
  {{- include "millrace.metadata" (list . "-headless" (dict "app.kubernetes.io/component" "headless")) | nindent 2 }}
spec:
  clusterIP: None
  # Brokers become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector:
    {{- include "millrace.selector" . | nindent 4 }}
  ports:
    - {name: kafka, port: 9092, targetPort: kafka, appProtocol: tcp}
    - {name: http, port: 8080, targetPort: http, appProtocol: {{ include "millrace.scheme" . }}}
    - {name: cluster, port: 5701, targetPort: cluster, appProtocol: tcp}
    - {name: replication, port: 5702, targetPort: replication, appProtocol: tcp}
    - {name: messages, port: 5703, targetPort: messages, appProtocol: tcp}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "millrace.metadata" (list . "") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "millrace.selector" . | nindent 4 }}
  ports:
    - {name: kafka, port: 9092, targetPort: kafka, appProtocol: tcp}
    - {name: http, port: 8080, targetPort: http, appProtocol: {{ include "millrace.scheme" . }}}
{{- $external := .Values.external }}
{{- if $external.enabled }}
{{- range $id := until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "millrace.metadata" (list $ (printf "-external-%d" $id)) | nindent 2 }}
  {{- with $external.annotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ quote $key }}: {{ replace "{id}" (toString $id) $value | quote }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $external.type }}
  # A broker can lead partitions before its pod is ready.
  publishNotReadyAddresses: true
  {{- if or (eq $external.type "LoadBalancer") (not $external.host) }}
  # Preserves client addresses for ACLs and connection limits.
  externalTrafficPolicy: Local
  {{- end }}
  {{- if eq $external.type "LoadBalancer" }}
  {{- with $external.loadBalancerClass }}
  loadBalancerClass: {{ quote . }}
  {{- end }}
  {{- with $external.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  {{- end }}
  selector:
    {{- include "millrace.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "millrace.fullname" $ }}-{{ $id }}
  ports:
    - name: external
      port: {{ int $external.port }}
      targetPort: external
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add $external.firstNodePort $id }}
      {{- end }}
{{- end }}
{{- end }}
