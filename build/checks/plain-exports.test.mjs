import { expect, it } from 'vitest';
import * as clock from '../../app/base/clock/index.ts';

it('reaches a re-exported name without a getter', () => {
  expect(Object.getOwnPropertyDescriptor(clock, 'RealClock')).toMatchObject({ value: clock.RealClock });
});
