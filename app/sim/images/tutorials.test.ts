import { expect, it, onTestFinished } from 'vitest';
import { TestContainer } from '../container-runtime/engine/testing.ts';
import { findImage } from './catalogue.ts';

const DIGEST = 'sha256:3870522ed937c9efb94bfa31a7eb16009831567a0d4cbe01846fc5486d622655';

it.each([
  [
    'a stand-in',
    `mongo:7 node:20-alpine rabbitmq:3-management php:8.2-apache maven:3.9-eclipse-temurin-17 grafana/grafana mongo@${DIGEST} registry-1.docker.io/bitnami/redis:7.2.4-debian-12-r9 quay.io/jetstack/cert-manager-webhook:v1.16.1 nigelpoulton/k8sbook:hydra-ingress k8spatterns/random-generator:1.0 luksa/kubia:canary node:lts-iron golang:tip php:8-zts`,
  ],
  ['another version', `ubuntu:16.04 postgres:9.4 busybox:1.38.0@${DIGEST} nginx@${DIGEST}`],
  ['a model', `nginx:1.27-alpine3.20 nginx:1.27@${DIGEST} python:3.12-slim-bullseye`],
  [
    'missing',
    `ngnix bitnami/ngnix grafana/grafna prom/promethues gcr.io/kuar-demo/kaurd-amd64:blue grafana/grafana:latset mongo:77 mongo:lates mongo:7-alpin redis:99 nginx:1.161 nginx:1.99-none nginx:constructor nginx@sha256:${'0'.repeat(64)} grafana/grafana:no-such-tag gcr.io/google-samples/kubernetes-bootcamp:v10 registry.k8s.io/kube-scheduler:v1.99.0`,
  ],
])('finds %s', (expected, names) => {
  for (const name of names.split(' ')) {
    const image = findImage(name)?.image;
    const kind = image?.standIn?.modelVersion ? 'another version' : image?.standIn ? 'a stand-in' : 'a model';
    expect(image ? kind : 'missing', name).toBe(expected);
  }
});

const nginxWith = (text: string): string => `echo 'server { ${text} }' > /etc/nginx/conf.d/default.conf; nginx -t`;

it.each([
  ['nginx', 'readlink /var/run', /^\/run\n$/],
  ['alpine', 'touch /var/run/a; ls /run', /^a\n$/],
  ['nginx', 'nginx -t', /^nginx: the configuration file/],
  ['nginx', nginxWith('location / { sub_filter a b; }'), /"sub_filter" is not simulated.*successful/s],
  ['nginx', nginxWith('lisen 80;'), /unknown directive "lisen"/],
  ['nginx', 'curl --socks5 x y', /--socks5 of curl is not simulated/],
  ['nginx', 'ls --author', /--author of ls is not simulated/],
  ['nginx', 'ls --nope', /unrecognized option/],
  ['busybox', 'ls -Y', /invalid option/],
  ['busybox', 'httpd -h /etc; sleep 1; wget --server-response localhost/passwd', /^ {2}HTTP.* 200/m],
  ['nginx', 'curl -sS localhost:PORT; echo $?; curl -s localhost:65536; echo $?', /^3\n3\ncurl: \(3\)/],
  ['busybox', 'wget http://localhost:PORT/a', /bad port 'PORT'/],
  ['busybox', 'telnet localhost PORT', /port PORT of telnet is not simulated/],
  ['nicolaka/netshoot', 'tcpdump -i any; tcpdmp', /tcpdump is not simulated.*tcpdmp: not found/s],
  ['luksa/kubia', 'node -v; node -e 1', /^v\d.*\n.*node is not simulated/],
  [
    'mariadb:11',
    'healthcheck.sh --connect; echo $?; echo {} > /var/lib/mysql/data.json; mariadbd >/dev/null 2>&1 & sleep 1; healthcheck.sh --connect; echo $?',
    /^1\n0\n$/,
  ],
  ['postgres:16', 'pg_restore a', /pg_restore is not simulated/],
  ['kiamol/ch02-hello-kiamol', `ash -c 'id -u; touch /a'; which vi jq`, /^0\n.*vi\n.*jq\n$/],
  ['grafana/grafana', 'id -u', /^1001\n$/],
  ['mongo:7', 'mongosh; echo $?', /^127\n.*mongosh is not simulated/],
  [
    'bitnami/nginx',
    `bash -c '. /opt/bitnami/scripts/libfs.sh; is_dir_empty /mnt && ! is_dir_empty /etc && echo right'`,
    /^right/,
  ],
  ['postgres:16', 'echo a > /p; POSTGRES_PASSWORD_FILE=/p docker-entrypoint.sh postgres', /ready to accept/],
  ['mysql', 'MYSQL_ROOT_PASSWORD=a MYSQL_ROOT_PASSWORD_FILE=/p docker-entrypoint.sh mysqld', /exclusive/],
  ['postgres:16', 'mkdir $PGDATA/lost+found; POSTGRES_PASSWORD=a docker-entrypoint.sh postgres', /is not empty/],
])('%s: %s', async (image, script, expected) => {
  const box = new TestContainer(image);
  onTestFinished(() => box.dispose());
  const { out, err } = await box.sh(script, { advanceMs: 2_000 });
  expect(out + err).toMatch(expected);
});
