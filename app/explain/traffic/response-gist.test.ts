import { expect, test } from 'vitest';
import { gistOfResponse } from './response-gist.ts';

const shop = (html: string): string =>
  `<!doctype html><title>Fruit shop</title>\n<body style='margin: auto'>\n<h1>Fruit shop</h1>\n${html}\n<hr><a href='/'>Catalogue</a>`;

test.each([
  [shop('<p>Orders are unavailable: DB_HOST is not set</p>'), 'Orders are unavailable: DB_HOST is not set'],
  [shop('<p>Cannot reach <b>db</b>\n  as &quot;shop&quot;</p>'), 'Cannot reach db as "shop"'],
  [shop('<script>onerror = fail</script><!-- error --><p>Apples</p>'), undefined],
  [
    '<html>\r\n<head><title>404 Not Found</title></head>\r\n<body>\r\n<center><h1>404 Not Found</h1></center>\r\n<hr><center>nginx/1.27.5</center>',
    '404 Not Found',
  ],
  ['<title>Error</title><h1>Error</h1><pre>Cannot GET /api</pre>', 'Cannot GET /api'],
  ['\nout of ink\nsince Monday\n', 'out of ink'],
  ['{\n  "path": "/",\n  "error": "a < b"\n}', '"error": "a < b"'],
  [' \n', undefined],
  ['x'.repeat(500), 'x'.repeat(120)],
])('%j is quoted as %j', (body, gist) => {
  expect(gistOfResponse(body)).toBe(gist);
});
