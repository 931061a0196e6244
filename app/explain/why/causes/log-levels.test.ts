import { expect, test } from 'vitest';
import { levelOf } from './log-levels.ts';

test.each([
  ['INFO:root:connection refused', 'info'],
  ['[2027-01-04 10:00:00 +0000] [1] [INFO] Booting', 'info'],
  ['postgresql 10:00:00.00 INFO  ==> starting', 'info'],
  ['2027-01-04 10:00:00,123 - app.db - MainThread - WARNING - slow', 'warning'],
  ['10:00:00.123 [main] WARN  com.example.App - slow', 'warning'],
  ['W, [2027-01-04T10:00:00 #1]  WARN -- : slow', 'warning'],
  ['[2027-01-04T10:00:00Z WARN  app] slow', 'warning'],
  ['[10:00:00 WRN] slow', 'warning'],
  ['WARN[0000] slow', 'warning'],
  ['initdb: warning: slow', 'warning'],
  ['(node:1) Warning: slow', 'warning'],
  ['Jan 04 10:00:00 host app[1]: WARN slow', 'warning'],
  ['{"level":40,"msg":"slow"}', 'warning'],
  ['W0104 10:00:00.000000       1 main.go:1] ERROR slow', 'warning'],
  ['{"msg":"bad \\"level\\":\\"info\\"","level":"error"}', 'error'],
  ['time="2027-01-04 10:00" msg="bad level=debug" level=error', 'error'],
  ['Error: [debug] is unknown', 'error'],
  ['nginx: [emerg] unknown directive', 'fatal'],
  ['2027-01-04 10:00:00.000 UTC [1] FATAL:  bad', 'fatal'],
  ['panic: bad', 'fatal'],
  ['2027-01-04T10:00:00.000Z\tinfo\tmain.go:1\tconnection refused', 'info'],
  ['1.7990568e+09 warn slow', 'warning'],
  ['{"t":{"$date":"2027-01-04T10:00:00.000+00:00"},"s":"I",  "c":"NETWORK","msg":"Error receiving request"}', 'info'],
  ['{"t":{"$date":"2027-01-04T10:00:00.000+00:00"},"s":"F",  "c":"CONTROL","msg":"bad"}', 'fatal'],
  ['2027-01-04 10:00:00.000 UTC [27] LOG:  invalid record length at 0/1: wanted 24, got 0', 'info'],
])('%s has the level %s', (line, level) => expect(levelOf(line)).toBe(level));

test.each([
  'failed to get server info: dial tcp db:5432: connect: connection refused',
  '2027/01/04 10:00:00 send trace: connection refused',
  'cannot parse section [debug] of the file',
  'missing DEBUG variable',
  '2027-01-04 10:00:00.000 UTC [1] LOG:  could not bind IPv4 address "0.0.0.0": Address already in use',
  'cannot open the LOG:  no such file',
  'cannot set the log level: debug is not allowed',
  'cannot apply the setting level=info',
  '{"msg":"the [info] table is missing"}',
  'msg="cannot read INFO file"',
])('%s has none', (line) => expect(levelOf(line)).toBeUndefined());
