import { createHash } from 'node:crypto';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Program } from '../../linux/processes/process.ts';
import { openInputs, readBytes } from '../../userland/tools/input.ts';
import { Call, OpensslError, type Command } from './call.ts';
import { verify, x509Command } from './certificates.ts';
import { client } from './client.ts';
import { keyCommands } from './keys.ts';
import { req } from './requests.ts';

const MOST_RANDOM_BYTES = 65_536;
const DIGEST_NAMES: Readonly<Record<string, string>> = { sha1: 'SHA1', sha256: 'SHA2-256', sha512: 'SHA2-512' };

const rand: Command = {
  options: 'base64 hex out:',
  run(call) {
    const [count = ''] = call.operands;
    if (!/^[1-9]\d*$/.test(count)) throw new OpensslError('rand: Use -help for summary.');
    if (Number(count) > MOST_RANDOM_BYTES)
      throw new NotSimulatedError('limit', 'this many random bytes', 'Read /dev/urandom.');
    const bytes = Buffer.from(Array.from({ length: Number(count) }, () => call.process.world.random.int(256)));
    const base64 = bytes.toString('base64').replace(/.{1,64}/g, '$&\n');
    call.save(call.value('out'), call.has('hex') ? `${bytes.toString('hex')}\n` : call.has('base64') ? base64 : bytes);
    return 0;
  },
};

const digest = (usual: string): Command => ({
  options: Object.keys(DIGEST_NAMES).join(' '),
  async run({ process, given, operands }) {
    const algorithm = given.at(-1)?.[0] ?? usual;
    const { inputs, failed } = openInputs(process, operands);
    for (const { name, input } of inputs) {
      const hash = createHash(algorithm).update(await readBytes(process, input));
      process.print(`${DIGEST_NAMES[algorithm]}(${name === '-' ? 'stdin' : name})= ${hash.digest('hex')}\n`);
    }
    return Number(failed);
  },
});

const COMMANDS: Readonly<Record<string, Command>> = {
  ...keyCommands,
  req,
  x509: x509Command,
  verify,
  s_client: client,
  rand,
  dgst: digest('sha256'),
  sha256: digest('sha256'),
  sha512: digest('sha512'),
  version: {
    options: '',
    run({ process }) {
      process.print('OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)\n');
      return 0;
    },
  },
};

/** Keys, requests and certificates. They are real, so the API server accepts what the cluster's CA signs. */
export const openssl: Program = async (process) => {
  const [, name = ''] = process.argv;
  if (!Object.hasOwn(COMMANDS, name))
    throw new NotSimulatedError('tool', `openssl ${name}`.trim(), `A node has ${Object.keys(COMMANDS).join(', ')}.`);
  try {
    return await COMMANDS[name]!.run(new Call(process, COMMANDS[name]!));
  } catch (error) {
    if (!(error instanceof OpensslError)) throw error;
    process.error(`${error.message}\n`);
    return 1;
  }
};
