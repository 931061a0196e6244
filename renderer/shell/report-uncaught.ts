// An error that nobody caught may have ended what the learner asked for, so it is shown as well as logged.
import { UNCAUGHT_NOTICE } from '../../app/shared/defect.ts';
import { RequestError } from '../bridge/bridge.ts';
import { isCancellation } from '../state/cancellation.ts';
import { notices } from '../state/notices.svelte.ts';

function report(event: Event, error: unknown): void {
  // Chromium's own warnings, such as that of a ResizeObserver, come without an error.
  if (!(error instanceof Error)) return;
  // The app's log gets the console's errors, where Chromium reports an uncaught one without its stack.
  if (error.stack?.includes(error.message)) {
    event.preventDefault();
    console.error(`Uncaught ${error.stack}`);
  }
  if (isCancellation(error)) return;
  if (error instanceof RequestError) notices.showFailure(error);
  else notices.show(UNCAUGHT_NOTICE);
}

window.addEventListener('error', (event) => report(event, event.error));
window.addEventListener('unhandledrejection', (event) => report(event, event.reason));
