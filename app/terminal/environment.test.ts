import { expect, test } from 'vitest';
import { launchAt, launchShell, type LaunchOptions } from './environment.ts';
import { shellFiles } from './shell-files.ts';

const linux: LaunchOptions = {
  shell: { name: 'bash', file: '/bin/bash' },
  folders: { data: '/data', tools: '/tools', labCommand: '/lab.mjs', runtime: '/node' },
  platform: 'linux',
  environment: { PATH: '/usr/bin', KUBECONFIG: '/home/you/.kube/config' },
  access: { name: undefined, kubeconfig: 'lab-kubeconfig', socket: 'socket' },
  cwd: '/work',
  history: '/history',
  nonce: 'nonce',
};
const windows: LaunchOptions = {
  ...linux,
  platform: 'win32',
  folders: { data: 'C:\\data', tools: 'C:\\tools', labCommand: 'C:\\lab.mjs', runtime: 'C:\\Orrery.exe' },
  environment: { Path: 'C:\\Windows', KubeConfig: 'prod', Helm_KubeContext: 'prod', ComSpec: 'C:\\cmd.exe' },
};
const EXEC = ['exec', '-it', '-n', 'default', 'web-0', '-c', 'nginx', '--', 'sh'];

test.each([
  ['node/worker-1', '/data/shell/bin/lab', ['shell', 'worker-1'], linux],
  ['node/worker-1', 'C:\\cmd.exe', ['/d', '/c', 'lab.cmd', 'shell', 'worker-1'], windows],
  ['pod/default/web-0/nginx', '/tools/kubectl', EXEC, linux],
  ['pod/default/web-0/nginx', 'C:\\tools\\kubectl.exe', EXEC, windows],
])('a terminal at %s runs %s', (place, file, args, options) => {
  expect(launchAt(place, options)).toMatchObject({ file, args, environment: { KUBECONFIG: 'lab-kubeconfig' } });
});

test('Windows gets one PATH with our tools first, and no path rewriting in Git Bash', () => {
  const { environment } = launchShell(windows);
  expect(Object.keys(environment).filter((name) => /^path$/i.test(name))).toEqual(['PATH']);
  expect(environment).toMatchObject({
    PATH: 'C:\\data\\shell\\cmd;C:\\tools;C:\\data\\shell\\missing;C:\\Windows',
    MSYS_NO_PATHCONV: '1',
  });
  expect(Object.values(environment)).not.toContain('prod');
});

test('Windows gets batch files for PowerShell and scripts for Git Bash', () => {
  const files = shellFiles(windows.folders, 'win32', []);
  expect(files['cmd/lab.cmd']).toContain('"%ORRERY_RUNTIME%" "%ORRERY_LAB_COMMAND%" %*');
  expect(files['bin/k']).toContain(`exec 'C:/tools/kubectl.exe' "$@"`);
});

test('bash prefers the login profile on macOS only', () => {
  expect(shellFiles(linux.folders, 'darwin', [])['bashrc']).toContain('in .bash_profile');
  expect(shellFiles(linux.folders, 'linux', [])['bashrc']).toContain('in .bashrc');
});

test.each([
  ['darwin', {}, 'en_US.UTF-8'],
  ['linux', { LC_ALL: 'C' }, 'C.UTF-8'],
  ['darwin', { LANG: 'de_DE.UTF-8' }, 'de_DE.UTF-8'],
])('the locale on %s with %o is %s', (platform, given, locale) => {
  const { environment } = launchShell({ ...linux, platform, environment: given });
  expect(environment['LC_ALL'] ?? environment['LANG']).toBe(locale);
});

test('nothing of an AppImage reaches the learner’s own programs', () => {
  const inside = '/tmp/.mount_orreryX';
  const given = {
    HOME: '/home/you',
    APPDIR: inside,
    APPIMAGE: '/home/you/Orrery.AppImage',
    PATH: `${inside}:${inside}/usr/sbin:/usr/bin`,
    LD_LIBRARY_PATH: `${inside}/usr/lib`,
    XDG_DATA_DIRS: `${inside}/usr/share/:/usr/share/`,
  };
  const { environment } = launchShell({ ...linux, environment: given });
  expect(environment).toMatchObject({
    HOME: '/home/you',
    PATH: '/data/shell/bin:/usr/bin',
    XDG_DATA_DIRS: '/data/shell/share:/usr/share/',
  });
  expect(Object.keys(environment).filter((name) => /^(APP|LD_)/.test(name))).toEqual([]);
});

test('Windows PowerShell gets no module folder of PowerShell 7', () => {
  const kept = ['D:\\Modules', 'C:\\Program Files\\WindowsPowerShell\\Modules'];
  const PSModulePath = [
    'C:\\Users\\you\\Documents\\PowerShell\\Modules',
    'c:\\program files\\powershell\\7\\Modules',
    'c:\\program files\\windowsapps\\microsoft.powershell_7.5.0.0_x64__8wekyb3d8bbwe\\Modules',
    ...kept,
  ].join(';');
  const pathOf = (name: 'pwsh' | 'powershell') =>
    launchShell({ ...windows, shell: { name, file: '' }, environment: { PSModulePath } }).environment['PSMODULEPATH'];
  expect(pathOf('powershell')).toBe(kept.join(';'));
  expect(pathOf('pwsh')).toBe(PSModulePath);
});

test('the tmux or screen that started Orrery is unknown to its shells', () => {
  const { environment } = launchShell({ ...linux, environment: { TMUX: '/tmp/tmux-1/default,1,0', STY: '1.main' } });
  expect(Object.keys(environment).filter((name) => /^(TMUX|STY)$/.test(name))).toEqual([]);
});
