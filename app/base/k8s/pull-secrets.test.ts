import { expect, test } from 'vitest';
import { loginsFor, readPullSecret } from './pull-secrets.ts';

const LOGIN = { username: 'me', password: 'right' };

function read(auths: object | null): ReturnType<typeof readPullSecret> {
  const data = { '.dockerconfigjson': btoa(JSON.stringify({ auths })) };
  return readPullSecret({ type: 'kubernetes.io/dockerconfigjson', data });
}

test.each([
  ['r.example', 'r.example/team/app:v1', true],
  ['https://r.example/v2/', 'r.example/team/app:v1', true],
  ['https://r.example/v2', 'r.example/team/app:v1', false],
  ['r.example/te', 'r.example/team/app:v1', true],
  ['r.example/team/app', 'r.example/team/app@sha256:ab', true],
  ['r.example/other', 'r.example/team/app:v1', false],
  ['r.example/team/app:v1', 'r.example/team/app:v1', false],
  ['r.example/*', 'r.example/app', false],
  ['r.example:443', 'r.example/app', false],
  ['r.example:5000', 'r.example:5000/app', true],
  ['*.example', 'r.example/app', true],
  ['e*-*1.example', 'eu-west1.example/app', true],
  ['*.example', 'eu.r.example/app', false],
  ['r.*', 'r.example:5000/app', false],
  ['https://index.docker.io/v1/', 'me/app', true],
  ['docker.io/library', 'nginx', true],
  ['registry-1.docker.io', 'me/app', false],
  ['https://index.docker.io/v1/', 'r.example/app', false],
])('a login for %s is used for %s: %s', (server, image, isUsed) => {
  expect(loginsFor(image, read({ [server]: LOGIN }).logins).length > 0).toBe(isUsed);
});

test('the most specific server is tried first', () => {
  const { logins } = read({ 'r.example': LOGIN, 'r.example/team': LOGIN });
  expect(loginsFor('r.example/team/app', logins).map(({ server }) => server)).toEqual(['r.example/team', 'r.example']);
});

test('auth overrides the user name and the password, and must be readable', () => {
  const withAuth = (auth: string): ReturnType<typeof read> => read({ 'r.example': { ...LOGIN, auth } });
  expect(withAuth(btoa('me:old:one')).logins).toMatchObject([{ password: 'old:one', isOverridden: true }]);
  expect(withAuth('').logins).toMatchObject([LOGIN]);
  expect(withAuth(btoa('token')).error).toContain('unable to parse auth field');
  expect(withAuth('me:right').error).toBe('illegal base64 data at input byte 2');
  expect(read(null)).toEqual({ logins: [] });
});
