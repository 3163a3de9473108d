# For clients: any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 6379, targetPort: client}
    {{- if .Values.sentinel }}
    - {name: sentinel, port: 26379, targetPort: sentinel}
    {{- end }}
---
# Gives each pod its name. The nodes must find each other before they can be ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}-nodes
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "quorate.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "quorate.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 6379, targetPort: client}
    - {name: direct, port: 7379, targetPort: direct}
    - {name: admin, port: 8379, targetPort: admin}
    - {name: peer, port: 16379, targetPort: peer}
    {{- if .Values.sentinel }}
    - {name: sentinel, port: 26379, targetPort: sentinel}
    {{- end }}
