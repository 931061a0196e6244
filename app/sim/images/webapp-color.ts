import { keptValue } from '../linux/processes/kept-memory.ts';
import type { Process } from '../linux/processes/process.ts';
import { pythonDate } from '../userland/dates.ts';
import { image, tags } from './image.ts';
import { pythonImage } from './python.ts';
import { flag, httpUntilTold, plain } from './until-told.ts';

const COLORS: Readonly<Record<string, string>> = {
  red: '#e74c3c',
  green: '#16a085',
  blue: '#2980b9',
  blue2: '#30336b',
  pink: '#be2edd',
  darkblue: '#130f40',
  yellow: '#fff380',
};

/** A page in a colour that is an argument, a variable or chance: KodeKloud's lessons about commands and ConfigMaps. */
function app(process: Process): Promise<number> | number {
  const { world, argv, env } = process;
  const supported = Object.keys(COLORS).join(',');
  const [argument, variable] = [flag(argv, '--color'), env['APP_COLOR']];
  const drawn = keptValue<string | undefined>(process, 'webapp-color', undefined);
  const color =
    argument ?? variable ?? (drawn.value ??= Object.keys(COLORS)[world.random.int(Object.keys(COLORS).length)]!);
  process.print(
    ` This is a sample web application that displays a colored background. \n A color can be specified in two ways. \n\n 1. As a command line argument with --color as the argument. Accepts one of ${supported} \n 2. As an Environment variable APP_COLOR. Accepts one of ${supported} \n 3. If none of the above then a random color is picked from the above list. \n Note: Command line argument precedes over environment variable.\n\n\n`,
  );
  if (argument !== undefined)
    process.print(
      `Color from command line argument =${argument}\n${variable ? `A color was set through environment variable -${variable}. However, color from command line argument takes precendence.\n` : ''}`,
    );
  else
    process.print(
      variable === undefined
        ? `No command line argument or environment variable. Picking a Random Color =${color}\n`
        : `No Command line argument. Color from environment variable =${variable}\n`,
    );
  if (!COLORS[color])
    return (process.print(`Color not supported. Received '${color}' expected one of ${supported}\n`), 1);
  process.print(
    ' * Serving Flask app "app" (lazy loading)\n * Environment: production\n   WARNING: This is a development server. Do not use it in a production deployment.\n   Use a production WSGI server instead.\n * Debug mode: off\n * Running on http://0.0.0.0:8080/ (Press CTRL+C to quit)\n',
  );
  process.settle(24, 0.5);
  return httpUntilTold(process, 8080, ({ method, path }, remote) => {
    const found = path.split('?')[0] === '/';
    process.error(
      `${remote.split(':')[0]} - - [${pythonDate(world.clock.now())}] "${method} ${path} HTTP/1.1" ${found ? 200 : 404} -\n`,
    );
    if (!found)
      return plain('<!doctype html>\n<html lang=en>\n<title>404 Not Found</title>\n<h1>Not Found</h1>\n', 404, {
        'Content-Type': 'text/html; charset=utf-8',
      });
    return plain(
      `<!doctype html>\n<title>Hello from Flask</title>\n<body style="background: ${COLORS[color]};"></body>\n<div style="color: #e4e4e4; text-align: center">\n  <h1>Hello from ${world.hostname}!</h1>\n</div>\n`,
      200,
      { 'Content-Type': 'text/html; charset=utf-8' },
    );
  });
}

const { withVersion: _, ...python } = pythonImage;

export const webappColor = image({
  ...python,
  repository: 'docker.io/kodekloud/webapp-color',
  tags: {
    ...tags('1', 33_000_000, ['latest', 'v1']),
    ...tags('2', 33_000_000, ['v2']),
    ...tags('3', 33_000_000, ['v3']),
  },
  entrypoint: ['python', 'app.py'],
  command: [],
  workingDir: '/opt',
  programs: { '/usr/local/bin/python': app },
});
