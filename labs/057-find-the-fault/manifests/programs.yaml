# What the learner's files leave out. A set-up builds no image, so the two programs come from a ConfigMap.
apiVersion: v1
kind: Secret
metadata: { name: db, namespace: shop }
stringData: { DB_PASSWORD: practice-4172 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: programs, namespace: shop }
data:
  serve: |
    trap 'exit 0' TERM
    mkdir -p /tmp/www/cgi-bin
    echo ok > /tmp/www/healthz
    cat "/programs/$1" > /tmp/www/cgi-bin/index.cgi
    chmod 755 /tmp/www/cgi-bin/index.cgi
    echo "Listening on port $2"
    httpd -f -p "$2" -h /tmp/www &
    wait $!
  start-orders: |
    echo "Starting release $RELEASE"
    exec sh /programs/serve orders "$PORT"
  orders: |
    #!/bin/sh
    if list=$(wget -qO- -T 2 --header "X-Password: $DB_PASSWORD" "http://$DB_HOST/?$QUERY_STRING" 2>&1); then
      [ -z "$QUERY_STRING" ] || echo "Took an order: $QUERY_STRING" >&2
      printf 'Content-Type: text/plain\r\n\r\nFruit shop, release %s\n%s\n' "$RELEASE" "$list"
    else
      echo "error: the request to the database failed: ${list#wget: }" >&2
      printf 'Status: 500 Internal Server Error\r\nContent-Type: text/plain\r\n\r\nSorry, something went wrong.\n'
    fi
  start-db: |
    mkdir -p /data
    touch /data/orders
    echo "Loaded $(grep -c . /data/orders) orders from /data/orders"
    exec sh /programs/serve db 8080
  db: |
    #!/bin/sh
    if [ "$HTTP_X_PASSWORD" != "$DB_PASSWORD" ]; then
      echo "Refused a client: wrong password" >&2
      printf 'Status: 401 Unauthorized\r\n\r\n'
      exit
    fi
    case "$QUERY_STRING" in buy=?*) echo "${QUERY_STRING#buy=}" >> /data/orders ;; esac
    printf 'Content-Type: text/plain\r\n\r\nOrders so far: %s\n' "$(grep -c . /data/orders)"
    cat /data/orders
