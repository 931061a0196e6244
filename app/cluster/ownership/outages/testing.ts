// The races around a control plane that stops answering, which a real node shows only by chance.
import { mkdtempSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { RealClock } from '../../../base/clock/index.ts';
import { setDisposableTracker } from '../../../base/lifecycle/index.ts';
import { Connection, readCredentials, type Exchange } from '../../kube-client/connection.ts';
import type { References } from '../dependents.ts';
import { Ownership } from '../ownership.ts';
import { CONTROL_PLANE, FakeSwitches } from '../switches/testing.ts';
import { ONE, operation, TWO } from '../terminals/testing.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

interface Subject {
  outsideKubeconfig(): string;
  readonly folder: string;
  readonly references: References;
}

export function itOpensAfterOutages(subject: Subject): void {
  describe('around an outage', () => {
    let direct: Connection;
    let ownership: Ownership;
    let switches: FakeSwitches;
    let notices: string[];
    let beforeRequest: (exchange: Exchange) => void;
    const exists = async (name: string): Promise<boolean> =>
      (await direct.open({ method: 'GET', path: `${CONFIG_MAPS}/${name}` })).resume().statusCode === 200;
    const create = (name: string, signal?: AbortSignal): Promise<unknown> => {
      const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
      return ownership.channel.open({ method: 'POST', path: CONFIG_MAPS, body, signal });
    };

    beforeEach(async () => {
      setDisposableTracker(undefined);
      const credentials = readCredentials(readFileSync(subject.outsideKubeconfig(), 'utf8'));
      direct = new Connection(credentials, 'test');
      switches = new FakeSwitches();
      notices = [];
      beforeRequest = () => {};
      ownership = new Ownership({
        kubeconfigPath: path.join(mkdtempSync(path.join(subject.folder, 'outage-')), 'terminal'),
        credentials,
        identity: 'test',
        references: subject.references,
        components: switches,
        clock: new RealClock(),
        prompter: { ask: () => Promise.resolve(false), notify: ({ id }) => notices.push(id) },
        connection: {
          async open(exchange) {
            beforeRequest(exchange);
            return direct.open(exchange);
          },
          dispose: () => direct.dispose(),
        },
      });
      await ownership.enter(ONE, operation);
    });
    afterEach(async () => {
      await ownership.clearAll(operation);
      ownership.dispose();
    });

    it('returns an object that was created while the control plane still counted as off', async () => {
      switches.stop(CONTROL_PLANE);
      await create('late');
      beforeRequest = () => expect(switches.switchedOff()).toEqual([]);
      await ownership.enter(TWO, operation);
      expect(await exists('late')).toBe(false);
      await ownership.enter(ONE, operation);
      expect([await exists('late'), switches.switchedOff()]).toEqual([true, [CONTROL_PLANE]]);
    });

    it('drops a creation whose client gave up before the server answered again', async () => {
      const client = new AbortController();
      beforeRequest = () => client.abort();
      await expect(create('cancelled', client.signal)).rejects.toThrow('aborted');
      expect(await exists('cancelled')).toBe(false);
    });

    it('opens although a component cannot be stopped again', async () => {
      switches.stop('kubelet/removed');
      await ownership.enter(TWO, operation);
      switches.stop = () => expect.unreachable('There is no such node.');
      await ownership.enter(ONE, operation);
      expect(notices).toEqual(['not-stopped']);
    });

    it('records what is created after a return has failed', async () => {
      await create('saved');
      await ownership.enter(TWO, operation);
      beforeRequest = ({ path: at }) => expect(at).not.toContain('/saved');
      await expect(ownership.enter(ONE, operation)).rejects.toThrow('/saved');
      beforeRequest = () => {};
      await create('meanwhile');
      await ownership.enter(ONE, operation);
      expect((await ownership.preview(operation)).deleted).toEqual(['ConfigMap meanwhile', 'ConfigMap saved']);
    });
  });
}
