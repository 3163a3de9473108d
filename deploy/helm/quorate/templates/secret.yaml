{{- if not .Values.auth.existingSecret }}
{{- $before := (lookup "v1" "Secret" .Release.Namespace (include "quorate.secret" .)).data | default dict }}
{{- $metrics := get $before "metrics-password" | b64dec | default (randAlphaNum 40) }}
{{- $users := printf "user metrics on #%s +info\n" (sha256sum $metrics) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "quorate.secret" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  annotations:
    # The volumes outlast the release, and the cluster in them knows these passwords.
    helm.sh/resource-policy: keep
type: Opaque
data:
  password: {{ get $before "password" | default (randAlphaNum 40 | b64enc) | quote }}
  cluster.secret: {{ get $before "cluster.secret" | default (randAlphaNum 40 | b64enc) | quote }}
  metrics-user: {{ b64enc "metrics" | quote }}
  metrics-password: {{ b64enc $metrics | quote }}
  users.acl: {{ get $before "users.acl" | default (b64enc $users) | quote }}
{{- end }}
