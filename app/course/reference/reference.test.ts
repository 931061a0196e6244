import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { Course } from '../course.ts';
import { parsedChapters } from '../loader/testing.ts';
import { docsLinks, writtenEntries } from './documents.ts';
import { Reference } from './reference.ts';

const root = path.resolve('labs');
const course = new Course(root, parsedChapters());
course.dispose();
const { reference } = course;
const chapterIds = course.chapters.map(({ chapter }) => chapter.id);

it.each([
  ['ImagePullBackOff', 'imagepullbackoff'],
  ['crashloop', 'crashloopbackoff'],
  ['crashlopbackoff', 'crashloopbackoff'],
  ['connection refused', 'connection-refused'],
  ['what is a pod', 'term/first-app/Pod'],
  ['logs', 'logs'],
  ['horizontalpod', 'manifest/HorizontalPodAutoscaler'],
  ['quit vim', 'vim'],
  ['follow a request', 'follow-a-request'],
  ['ingress yaml', 'manifest/Ingress'],
  ['Error from server (AlreadyExists): pods "zebra" already exists', 'already-exists'],
])('finds "%s" among the first hits', (query, id) => {
  expect(
    reference
      .search(query)
      .slice(0, 2)
      .map((hit) => hit.id),
  ).toContain(id);
});

it.each(['architecture', 'diagram', 'architecture diagram', 'kubernetes architecture'])(
  'finds the poster first for "%s"',
  (query) => {
    const { id } = reference.search(query)[0]!;
    expect(id).toBe('architecture');
    expect(reference.entry(id)?.blocks.at(-1)).toHaveProperty('figure.title', 'The architecture of Kubernetes');
  },
);

it('finds the chapter that teaches a command', () => {
  expect(reference.search('logs').map(({ chapter }) => chapter)).toContain('pods-and-debugging');
});

it('leads with the everyday answer to "restart my app"', () => {
  expect(reference.search('Restart my app')[0]?.id).toBe('restart-a-pod');
});

it('names a figure that was asked for, and leads to it', () => {
  const [first] = reference.search('Why does a rollout lose requests');
  expect(first).toMatchObject({ chapter: 'change-the-shop', passage: { anchor: 'figure-shutdown-race' } });
});

it('finds every subheading and figure by its title', () => {
  const titles = reference.searchable.flatMap(({ id, landmarks }) => landmarks.map(({ title }) => ({ id, title })));
  expect(titles).not.toEqual([]);
  expect(titles.filter(({ id, title }) => !reference.search(title).some((hit) => hit.id === id))).toEqual([]);
});

it('leads to the sentence that has a word', () => {
  const hit = reference.search('terminationGracePeriodSeconds').find(({ passage }) => passage);
  expect(hit?.passage?.sentence).toContain('terminationGracePeriodSeconds');
});

it('finds nothing for nonsense or an empty query', () => {
  expect([...reference.search('zzzqqq'), ...reference.search(' ')]).toEqual([]);
});

it('has an entry for every topic that an explanation names', () => {
  const folder = path.resolve('app/explain/errors');
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const sources = names.map((name) => readFileSync(path.join(folder, name), 'utf8'));
  const topics = sources.join().match(/(?<=topic: ')[\w-]+/g)!;
  expect(topics.filter((topic) => !reference.entry(topic))).toEqual([]);
});

it('links every chapter to kubernetes.io', () => {
  expect([...docsLinks(root).keys()].sort()).toEqual(chapterIds.toSorted());
});

it('has every entry that a chapter links to, and a link to every primer', () => {
  const text = JSON.stringify(course.chapters.map(({ blocks }) => blocks));
  const linked = [...text.matchAll(/"reference:([\w/-]+)/g)].map(([, id = '']) => id);
  expect(linked.filter((id) => !reference.entry(id))).toEqual([]);
  const primers = [...writtenEntries(root)].filter(({ section }) => section === 'Primers');
  expect(primers).not.toEqual([]);
  expect(primers.filter(({ id }) => !linked.includes(id))).toEqual([]);
});

it('gives each entry an id and a title of its own, and has all that they link to', () => {
  const entries = [...writtenEntries(root)];
  const names = entries.flatMap(({ id, aliases = [] }) => [id, ...aliases]);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  const linked = [...JSON.stringify(entries).matchAll(/"reference:([\w/-]+)/g)].map(([, id = '']) => id);
  expect(linked).not.toEqual([]);
  expect(linked.filter((id) => !reference.entry(id))).toEqual([]);
});

it('answers the same when a part of it was indexed ahead', () => {
  const other = new Reference(root, course.chapters, course.glossary);
  expect([other.indexNext(), other.indexNext()]).toEqual([true, true]);
  expect(other.search('crashlopbackoff')).toEqual(reference.search('crashlopbackoff'));
  expect(other.indexNext()).toBe(false);
});
