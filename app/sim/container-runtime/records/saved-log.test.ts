import { expect, it } from 'vitest';
import { VirtualClock } from '../../../base/clock/index.ts';
import { Timeline } from '../../durability/timeline.ts';
import { valueSize } from '../../etcd/store.ts';
import { LogStore } from '../engine/log-store.ts';
import { NodeRecords } from './node-records.ts';
import { SavedLog } from './saved-log.ts';

it.each(['this is the line with the number ', ''])(
  'keeps the last 1,000 lines of %j, stores little for each, and goes with its container',
  (text) => {
    const clock = new VirtualClock({ start: 0, paused: true });
    const timeline = new Timeline({ startAt: 0 });
    const records = new NodeRecords(timeline, 'node');
    const log = new LogStore(clock);
    new SavedLog(records, 'id').attach(log);
    for (let count = 0; count < 3_000; count++) {
      log.append(count % 3 ? 'stdout' : 'stderr', Buffer.from(`${text}${count}\n`));
      timeline.saveFiles();
    }
    clock.dispose();
    const saved = SavedLog.readAll(records).get('id')!;
    expect(saved.lines).toEqual(log.lines.slice(-1_000));
    expect(records.list('logs').length).toBeLessThan(80);
    expect(Math.max(...timeline.entries.map(({ steps }) => valueSize(steps[0]![1]!.value)))).toBeLessThan(1_000);
    saved.remove();
    timeline.saveFiles();
    expect(records.list('logs')).toEqual([]);
  },
);
