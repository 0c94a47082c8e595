{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "millrace.metadata" (list . "" .Values.serviceMonitor.labels) | nindent 2 }}
spec:
  # The headless service also lists the brokers that are not ready.
  selector:
    matchLabels:
      {{- include "millrace.selector" . | nindent 6 }}
      app.kubernetes.io/component: headless
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      scheme: {{ include "millrace.scheme" . }}
      {{- if .Values.tls.enabled }}
      tlsConfig:
        serverName: {{ include "millrace.fullname" . }}-0.{{ include "millrace.brokerDomain" . }}
        {{- with .Values.tls.existingSecret | empty | ternary "ca.crt" .Values.tls.caKey }}
        ca:
          secret: {name: {{ include "millrace.tlsSecret" $ | quote }}, key: {{ quote . }}}
        {{- end }}
      {{- end }}
      {{- with .Values.serviceMonitor.basicAuthSecret }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: millrace}
        # The default is the pod's address, which changes with every restart.
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
