import { sendDefectsTo } from '../../shared/defect.ts';
import type { Log } from './index.ts';

/**
 * Logs defects, and what nobody caught. Without a listener, Electron versions differ on whether a rejection ends the
 * process; with this one it never does. An uncaught exception still has its default effect.
 */
export function logUnhandled(log: Log): void {
  sendDefectsTo((stack) => log.error(stack));
  process.on('unhandledRejection', (reason) => log.error('Unhandled rejection:', reason));
  process.on('uncaughtExceptionMonitor', (error) => log.error('Uncaught exception:', error));
}
