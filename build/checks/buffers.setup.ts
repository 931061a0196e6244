// Where Node's Buffer exists, xterm's grapheme add-on reads its tables from the start of Buffer's shared pool instead of
// from its own slice, and may then never finish loading. The real window has no Buffer.
if ('document' in globalThis) Buffer.poolSize = 0;
