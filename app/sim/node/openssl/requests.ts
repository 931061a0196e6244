// `openssl req`: certificate requests and self-signed certificates.
import 'reflect-metadata';
import type { KeyObject } from 'node:crypto';
import * as x509 from '@peculiar/x509';
import { issueAs } from '../../controllers/csr-signing/certificate.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { integer, sequence, signedPem, tagged } from '../../machinery/credentials/der.ts';
import { readLine } from '../../userland/tools/input.ts';
import { OpensslError, pemBlock, type Call, type Command } from './call.ts';
import { nameOf, requestText } from './certificate-text.ts';
import { loadKey, newKey, publicKeyOf, saveKey } from './keys.ts';

const DAY_MS = 86_400_000;
const MOST_DAYS = 365_000;
/** PKCS #9: extensionRequest */
const EXTENSION_REQUEST = Buffer.from('06092a864886f70d01090e', 'hex');
/** The attribute, its question, and what an empty answer stands for. */
const QUESTIONS = [
  ['C', 'Country Name (2 letter code)', 'AU'],
  ['ST', 'State or Province Name (full name)', 'Some-State'],
  ['L', 'Locality Name (eg, city)', ''],
  ['O', 'Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
  ['OU', 'Organizational Unit Name (eg, section)', ''],
  ['CN', 'Common Name (e.g. server FQDN or YOUR name)', ''],
  ['E', 'Email Address', ''],
] as const;
const NAME_TYPES: Readonly<Record<string, 'dns' | 'ip' | 'email' | 'url'>> = {
  DNS: 'dns',
  IP: 'ip',
  email: 'email',
  URI: 'url',
};

async function subjectOf(call: Call): Promise<Buffer> {
  const text = call.value('subj');
  const parts: Record<string, string[]>[] = [];
  if (text === undefined) {
    for (const [type, question, usual] of QUESTIONS) {
      call.process.error(`${question} [${usual}]:`);
      const answer = (await readLine(call.process.stdin))?.trim();
      if (answer === undefined) throw new OpensslError('Error making certificate request');
      if (answer !== '.' && (answer || usual)) parts.push({ [type]: [answer || usual] });
    }
  } else if (!text.startsWith('/')) {
    throw new OpensslError(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  }
  for (const part of text?.split(/(?<!\\)\//).filter(Boolean) ?? []) {
    const [given = '', value] = part.split(/=(.*)/s);
    const type = given === 'emailAddress' ? 'E' : given;
    if (value === undefined)
      throw new OpensslError(`req: Missing '=' after RDN type string '${given}' in subject name string`);
    if (QUESTIONS.some(([known]) => known === type)) parts.push({ [type]: [value.replace(/\\(.)/g, '$1')] });
    else call.process.error(`req: Skipping unknown subject name attribute "${given}"\n`);
  }
  return Buffer.from(new x509.Name(parts).toArrayBuffer());
}

/** @param line `subjectAltName=DNS:web,IP:10.0.0.1` */
export function extensionOf(line: string): x509.Extension {
  const [name = '', value = ''] = line.split(/=(.*)/s).map((part) => part.trim());
  const items = value.split(/\s*,\s*/);
  if (name === 'basicConstraints') return new x509.BasicConstraintsExtension(/CA:true/i.test(value), undefined, true);
  if (name === 'extendedKeyUsage' && items.every((item) => item === 'serverAuth' || item === 'clientAuth'))
    return new x509.ExtendedKeyUsageExtension(items.map((item) => x509.ExtendedKeyUsage[item]));
  if (name !== 'subjectAltName')
    throw new NotSimulatedError(
      'flag',
      `the extension ${line}`,
      'Use subjectAltName, extendedKeyUsage or basicConstraints.',
    );
  return new x509.SubjectAlternativeNameExtension(
    items.map((item) => {
      const [type = '', text] = item.split(/:(.*)/s);
      if (!text || !Object.hasOwn(NAME_TYPES, type)) throw new OpensslError(`Error checking extension ${line}`);
      return { type: NAME_TYPES[type]!, value: text };
    }),
  );
}

/** From now, for `-days`. */
export function validityOf(call: Call, leastDays = 1): { notBefore: number; notAfter: number; serialNumber: bigint } {
  const { clock, ids } = call.process.world;
  const days = Number(call.value('days') ?? 30);
  if (!Number.isInteger(days) || days < leastDays || days > MOST_DAYS)
    throw new OpensslError(`Can't parse "${call.value('days')}" as a number of days`);
  return { notBefore: clock.now(), notAfter: clock.now() + days * DAY_MS, serialNumber: BigInt(`0x1${ids.hex(39)}`) };
}

export const loadRequest = (call: Call): Promise<x509.Pkcs10CertificateRequest> =>
  call.load(
    call.value('in'),
    'X509 request',
    (text) => new x509.Pkcs10CertificateRequest(pemBlock(text, 'CERTIFICATE REQUEST')),
  );

async function keyFor(call: Call): Promise<KeyObject> {
  if (call.has('key')) return loadKey(call, call.value('key'));
  if (!call.has('nodes') && !call.has('noenc'))
    throw new NotSimulatedError('flag', 'a key with a pass phrase', 'Add -noenc.');
  const key = newKey(call, call.value('newkey') ?? 'rsa');
  saveKey(call, call.value('keyout') ?? 'privkey.pem', key);
  return key;
}

async function create(call: Call): Promise<string> {
  const key = await keyFor(call);
  const [subject, publicKey] = [await subjectOf(call), publicKeyOf(key)];
  const extensions = call.values('addext').map(extensionOf);
  if (call.has('x509')) {
    const isDecided = extensions.some((extension) => extension instanceof x509.BasicConstraintsExtension);
    if (!isDecided) extensions.unshift(extensionOf('basicConstraints=CA:TRUE'));
    return issueAs(subject, key, { ...validityOf(call), subject, publicKey, extensions });
  }
  const wanted = sequence(...extensions.map(({ rawData }) => Buffer.from(rawData)));
  const attributes = extensions.length > 0 ? sequence(EXTENSION_REQUEST, tagged(0x31, wanted)) : Buffer.alloc(0);
  return signedPem('CERTIFICATE REQUEST', sequence(integer(0n), subject, publicKey, tagged(0xa0, attributes)), key);
}

export const req: Command = {
  options: 'new x509 key: newkey: pkeyopt: keyout: nodes noenc subj: addext: days: sha256 in: out: text subject noout',
  async run(call) {
    if (['new', 'newkey', 'x509'].some((name) => call.has(name))) {
      if (call.has('in'))
        throw new NotSimulatedError('flag', 'openssl req -x509 -in', 'Use openssl x509 -req -signkey.');
      call.save(call.value('out'), await create(call));
      return 0;
    }
    const request = await loadRequest(call);
    const shown = [
      call.has('text') ? requestText(request) : '',
      call.has('subject') ? `subject=${nameOf(request.subject)}\n` : '',
      call.has('noout') ? '' : `${request.toString('pem')}\n`,
    ];
    call.save(call.value('out'), shown.join(''));
    return 0;
  },
};
