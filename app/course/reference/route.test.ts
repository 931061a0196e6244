import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { REFERENCE_SEARCH, ROUTE_PAGE } from '../../contracts/lab/reference.ts';
import { withoutFolded, withoutRoute } from '../../shared/book/quoted-route.ts';
import { blocksOf, htmlOfText } from '../loader/text.ts';
import { plainText, routeEntry } from './documents.ts';
import { Reference } from './reference.ts';

const [appSide = '', clusterSide = ''] = routeEntry().blocks.map((block) => ('html' in block ? block.html : ''));
const wordsOf = (html: string): string => plainText([{ type: 'html', html }]);
const questionsIn = (html: string): string[] => html.match(/(?<=<span class="title">)[^<]+\?/g) ?? [];
const commandsIn = (html: string): string[] => html.match(/(?<=<code[^>]*>)kubectl [^<]+/g) ?? [];
const BEYOND_NAMESPACE = /data-machine|kube-system|describe node|get nodes|-A\b/;

describe('the page', () => {
  it('asks the same five questions on both sides', () => {
    expect(questionsIn(appSide)).toHaveLength(5);
    expect(questionsIn(clusterSide)).toEqual(questionsIn(appSide));
  });

  it('stays short', () => {
    expect(wordsOf(appSide).split(' ').length).toBeLessThan(350);
    expect(wordsOf(clusterSide).split(' ').length).toBeLessThan(600);
  });

  it('on its first side, stays in one namespace, changes nothing and blames no component', () => {
    expect(appSide).not.toMatch(BEYOND_NAMESPACE);
    expect(wordsOf(appSide)).not.toMatch(/scheduler|controller|kubelet|kube-proxy|etcd|CoreDNS/);
    const reads = /^kubectl (get|describe|logs|diff|config get-contexts|rollout status|exec POD -- (curl|env))\b/;
    expect(commandsIn(appSide).length).toBeGreaterThan(5);
    expect(commandsIn(appSide).filter((command) => !reads.test(command))).toEqual([]);
  });

  it('links only to entries that exist, to the search and to its second side', () => {
    const reference = new Reference(path.resolve('labs'), [], []);
    const links = (appSide + clusterSide).match(/(?<=href=")[^"]+/g) ?? [];
    const noEntries = links.filter((link) => !reference.entry(link.replace('reference:', '')));
    expect(noEntries).toEqual([ROUTE_PAGE.clusterLink, `reference:${REFERENCE_SEARCH}`]);
    expect(clusterSide).toContain(`id="${ROUTE_PAGE.clusterLink.slice(1)}"`);
    expect(reference.entry(REFERENCE_SEARCH)).toBeUndefined();
  });
});

describe('::route', () => {
  it.each(['::route', '::route{with=nothing}', '::route{with=suspects}', '::route{with=commands}'])(
    '%s shows only the questions, and leads to the page',
    (line) => {
      const html = htmlOfText(line);
      expect(questionsIn(withoutFolded(html))).toEqual(questionsIn(appSide));
      expect(commandsIn(withoutFolded(html))).toEqual([]);
      expect(html).toContain('href="reference:troubleshooting"');
      expect(blocksOf(`:::debrief\n${line}\n:::`)).toMatchObject([{ html: expect.stringContaining('Was it stored?') }]);
      expect(withoutRoute(html)).toBe('');
    },
  );

  it('leaves the namespace only when it comes with the suspects', () => {
    expect(htmlOfText('::route')).not.toMatch(BEYOND_NAMESPACE);
    expect(htmlOfText('::route{with=suspects}')).toContain('<code data-machine="any-node">crictl ps -a');
  });

  it('opens one question', () => {
    const shown = withoutFolded(htmlOfText('::route{open=3}'));
    expect(commandsIn(shown)).toEqual(['kubectl describe pod POD']);
    expect(shown).toContain('<a href="reference:pending">Pending</a>');
  });

  it('lets two pictures of a chapter each have a question open', () => {
    const groups = htmlOfText('::route{open=4}\n\n::route{open=4}').match(/(?<=<details open name=")[^"]+/g);
    expect(new Set(groups).size).toBe(2);
  });

  it('adds a namespace to the commands that take one', () => {
    const commands = commandsIn(htmlOfText('::route{namespace=shop}\n\n::route{with=suspects namespace=shop}'));
    expect(commands).toContain('kubectl exec POD -n shop -- env');
    expect(commands.filter((command) => !/ -n \S+/.test(command))).toEqual([
      'kubectl config get-contexts',
      'kubectl get nodes',
      'kubectl describe node NODE',
    ]);
    expect(commands.filter((command) => / -n .* -n /.test(command))).toEqual([]);
  });

  it('shows where it stopped, and keeps the line as text', () => {
    const html = htmlOfText('::route{stopped=3 line="Node: <none> *1* :part[x]"}');
    expect(html.match(/(?<=>)(yes|no|not asked)(?=<)/g)).toEqual(['yes', 'yes', 'no', 'not asked', 'not asked']);
    expect(html).toContain('<samp>Node: &#x3C;none> *1* :part[x]</samp>');
  });

  it.each([
    ['with=more', 'nothing, commands, suspects'],
    ['open=6', 'from 1 to 5'],
    ['open', 'from 1 to 5'],
    ['stopped=0 line=x', 'from 1 to 5'],
    ['stopped=2', 'where it stopped'],
    ['line=x', 'where it stopped'],
    ['stopped=2 line=x open=2', 'where it stopped'],
    ['with=nothing open=1', 'nothing to open'],
    ['namespace="a; b"', 'no namespace'],
  ])('names the line of {%s}', (attributes, reason) => {
    expect(() => blocksOf(`Text.\n\n::route{${attributes}}`)).toThrow(new RegExp(`^line 3: .*${reason}`));
  });
});
