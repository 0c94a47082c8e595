{{/* What the broker's container and the init container share. */}}
{{- define "millrace.container" -}}
image: {{ include "millrace.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  {{- toYaml .Values.securityContext | nindent 2 }}
resources:
  {{- toYaml .Values.resources | nindent 2 }}
{{- end }}

{{/* OpenShift rejects IDs outside the range of the namespace. IDs other than the image's are the operator's choice. */}}
{{- define "millrace.podSecurityContext" -}}
{{- $context := .Values.podSecurityContext | default dict }}
{{- $mode := toString .Values.openShift }}
{{- if or (eq $mode "true") (and (ne $mode "false") (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  {{- range $key := list "runAsUser" "runAsGroup" "fsGroup" }}
    {{- if eq (get $context $key | int) 10001 }}{{ $context = omit $context $key }}{{ end }}
  {{- end }}
{{- end }}
{{- toYaml $context }}
{{- end }}

{{/* The input of files/start.sh. */}}
{{- define "millrace.env" -}}
- {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- {name: BROKER_DOMAIN, value: {{ include "millrace.brokerDomain" . }}}
- {name: BROKER_LIST, valueFrom: {configMapKeyRef: {name: {{ include "millrace.fullname" . }}, key: brokers}}}
- {name: SECURITY_PROTOCOL, value: {{ include "millrace.protocol" . }}}
{{- with .Values.external }}
{{- if .enabled }}
{{- if .host }}
- {name: EXTERNAL_HOST, value: {{ quote .host }}}
{{- else }}
- {name: EXTERNAL_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
{{- end }}
{{- if eq .type "NodePort" }}
- {name: FIRST_NODE_PORT, value: "{{ int .firstNodePort }}"}
{{- else }}
- {name: EXTERNAL_PORT, value: "{{ int .port }}"}
{{- end }}
{{- end }}
{{- end }}
{{- if not (or (and .Values.auth.enabled .Values.auth.acls) (hasKey (.Values.config | default dict) "authorizer.class.name")) }}
{{- /* Not in the config file, which the pods of the previous version also read during a rollout. */}}
- {name: MILLRACE_AUTHORIZER_CLASS_NAME, value: none}
{{- end }}
{{- if .Values.declared }}
- {name: MILLRACE_APPLY, value: /etc/millrace/config/resources.yaml}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* Secrets have mode 0440, which is 288, and belong to the pod's fsGroup. */}}
{{- define "millrace.volumes" -}}
- {name: config, configMap: {name: {{ include "millrace.fullname" . }}}}
- {name: run, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
- {name: tmp, emptyDir: {}}
{{- if .Values.tls.enabled }}
- name: tls
  secret:
    secretName: {{ include "millrace.tlsSecret" . | quote }}
    defaultMode: 288
    items:
      - {key: tls.crt, path: tls.crt}
      - {key: tls.key, path: tls.key}
      {{- with .Values.tls.existingSecret | empty | ternary "ca.crt" .Values.tls.caKey }}
      - {key: {{ quote . }}, path: ca.crt}
      {{- end }}
{{- end }}
{{- if and .Values.clusterTls.enabled (gt (int .Values.replicas) 1) }}
- name: cluster-tls
  secret:
    secretName: {{ .Values.clusterTls.existingSecret | default (print (include "millrace.fullname" .) "-cluster-tls") | quote }}
    defaultMode: 288
{{- end }}
{{- if .Values.auth.enabled }}
- name: auth
  secret:
    secretName: {{ include "millrace.authSecret" . | quote }}
    defaultMode: 288
    items:
      - {key: {{ quote .Values.auth.passwordKey }}, path: password}
{{- end }}
{{- if .Values.rack.enabled }}
- name: api
  projected:
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 600}
      - configMap: {name: kube-root-ca.crt}
{{- end }}
{{- range $index, $name := .Values.extraSecrets }}
- {name: secret-{{ $index }}, secret: {secretName: {{ quote $name }}, defaultMode: 288}}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "millrace.scheduling" -}}
{{- $brokers := dict "matchLabels" (include "millrace.selector" . | fromYaml) }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $brokers }}
{{- $affinity := .Values.affinity | default dict | deepCopy }}
{{- if hasKey $affinity "podAntiAffinity" }}
{{- else if eq .Values.podAntiAffinity "required" }}
  {{- $_ := set $affinity "podAntiAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $term)) }}
{{- else }}
  {{- $_ := set $affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $term))) }}
{{- end }}
{{- /* With racks, the spread is required, which also keeps brokers off nodes without the label. */}}
{{- $spread := dict "maxSkew" 1 "labelSelector" $brokers "topologyKey" .Values.rack.nodeLabel
  "whenUnsatisfiable" (.Values.rack.enabled | ternary "DoNotSchedule" "ScheduleAnyway") }}
{{- $spec := dict "affinity" $affinity "topologySpreadConstraints" (.Values.topologySpreadConstraints | default (list $spread)) }}
{{- range $key := list "nodeSelector" "tolerations" "priorityClassName" }}
  {{- with get $.Values $key }}{{ $_ := set $spec $key . }}{{ end }}
{{- end }}
{{- toYaml $spec }}
{{- end }}
