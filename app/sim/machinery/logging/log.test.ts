import { expect, it } from 'vitest';
import { klog, logfmt, zapJson, type LogFormat } from './formats.ts';
import { Log } from './log.ts';

function output() {
  const state = { now: Date.UTC(2026, 10, 25, 7), pid: 731 as number | undefined, lines: [] as string[] };
  const write = (line: () => string): void => void state.lines.push(line());
  return Object.assign(state, { output: { clock: { now: () => state.now }, pid: () => state.pid, write } });
}

it.each<[LogFormat, string]>([
  [klog, 'W1125 07:00:00.000000     731 a.go:1] "No \\"luck\\"" err="one\\ntwo" port=80 pods=["a/b"]'],
  [
    zapJson,
    '{"level":"warn","ts":"2026-11-25T07:00:00.000000Z","caller":"a.go:1","msg":"No \\"luck\\"","err":"one\\ntwo","port":80,"pods":["a/b"]}',
  ],
  [logfmt, 'time="2026-11-25T07:00:00.000000000Z" level=warning msg="No \\"luck\\"" err="one\\ntwo" port=80 pods=a/b'],
])('writes an entry as one line of format %#', (format, line) => {
  const to = output();
  const fields = { err: new Error('one\ntwo'), port: 80, pods: ['a/b'], absent: undefined };
  new Log(format).connect(to.output).warning('a.go:1', 'No "luck"', fields);
  expect(to.lines).toEqual([line]);
});

it('writes a lasting error three times, then once a minute, and afresh after a rest', () => {
  const to = output();
  const log = new Log().connect(to.output);
  const failFor = (seconds: number): string[] => {
    for (let second = 0; second < seconds; second++, to.now += 1_000) log.error('a.go:1', 'Failed');
    return to.lines.splice(0).map((line) => line.slice(9, 14));
  };
  expect(failFor(180)).toEqual(['00:00', '00:01', '00:02', '01:02', '02:02']);
  to.now += 120_000;
  expect(failFor(10)).toEqual(['05:00', '05:01', '05:02']);
});

it('gives a new process the lines of its own start, and none of an earlier one', () => {
  const [first, second] = [output(), output()];
  const log = new Log().connect(first.output);
  first.pid = undefined;
  log.info('a.go:1', 'Late');
  log.holdUntilConnected();
  log.info('a.go:1', 'Starting');
  log.v(2)?.info('a.go:1', 'Decided');
  log.connect(second.output);
  expect(first.lines).toEqual([]);
  expect(second.lines).toEqual([expect.stringContaining('"Starting"')]);
});
