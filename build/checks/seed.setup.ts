// A property test without a seed of its own draws the same values in every run. `npm test -- --seed N` draws others.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['ORRERY_TEST_SEED'] ?? 1) });
