# A real program is inside its image. In the container's command, `describe` would show the answers.
apiVersion: v1
kind: ConfigMap
metadata: { name: api-program, namespace: default }
immutable: true
data:
  api.sh: |
    echo "api 2.4 is starting"
    if [ -z "$DB_HOST" ]; then
      echo "fatal: DB_HOST is not set" >&2
      exit 3
    fi
    echo "connected to $DB_HOST"
    trap 'exit 0' TERM
    while true; do sleep 1; done
