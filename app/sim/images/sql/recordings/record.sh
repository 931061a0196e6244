#!/bin/sh
# record.sh NAME CLIENT...: gives each line of NAME.sql to a real server's client, which must use an empty database `shop`.
#   record.sh postgres psql -qtA shop -c
#   record.sh mariadb mariadb --skip-print-query-on-error -N shop -e
name=$(dirname "$0")/$1
shift
while read -r sql; do
  echo "> $sql"
  "$@" "$sql" 2>&1
done < "$name.sql" > "$name.txt"
