// The app runs this before it creates a cluster, and when it needs kind and finds none. Installers bring their own.
import { fail } from '../fail.mjs';
import { ensureKind } from './programs.mjs';

await ensureKind().catch(fail);
